//! Changes of a seat map as server-sent events.
//!
//! One task per event compares the seat map with its previous state and broadcasts the differences to all streams of
//! the event: every 100 ms, or less often if the node has more than a thousand streams. It ends with the last stream. A
//! stream that falls behind is asked to load the map again, so a slow client delays no other.

use std::collections::HashMap;
use std::sync::Arc;
use std::time::Duration;

use api_types::problem::{Code, Problem};
use axum::response::Response;
use bytes::Bytes;
use catalogue::{EventRecord, seat_ids};
use futures::future::select_all;
use futures::stream::unfold;
use http::request::Parts;
use ledger::seats::{Section, Shape};
use ledger::{SeatNo, SectionNo, ShardId};
use people::HouseId;
use sale::events::browse::shards;
use sale::events::seat_map::{is_public, letter, shown_counts, standing};
use serde_json::{Value, json};
use tokio::sync::broadcast;
use tokio::sync::broadcast::error::RecvError;
use tokio::time::{Instant, sleep, timeout};

use super::broadcasts::Update;
use crate::AppState;
use crate::event_stream::{KEEP_ALIVE_INTERVAL, OpenStream, event_stream};

const COMPARE_INTERVAL: Duration = Duration::from_millis(100);

const KEEP_ALIVE: Bytes = Bytes::from_static(b": keep-alive\n\n");

const RELOAD: Bytes = Bytes::from_static(b"event: reload\ndata: {}\n\n");

/// Opens a stream of the changes of an event, or of one of its sections.
pub fn open(
    state: &AppState,
    record: Arc<EventRecord>,
    only: Option<SectionNo>,
    request: &Parts,
) -> Result<Response, Problem> {
    // An archived event changes only after its restore, and a stream must not keep its file in memory.
    let state = &state.live();
    let open_stream = OpenStream::new(state, Some(HouseId(record.organizer)), request)?;
    let broadcasts = &state.sale.seat_maps.broadcasts;
    let updates = broadcasts.subscribe(record.plan.event, || {
        let comparison = Comparison::new(state.clone(), record)?;
        state.tasks.spawn(comparison.run()).map_err(|_| {
            let detail = "too many background tasks; poll the map instead";
            Problem::new(Code::OVERLOADED, detail)
        })
    })?;
    // A client that reconnects has missed changes, and none are stored.
    let first = match request.headers.contains_key("last-event-id") {
        true => RELOAD,
        false => Bytes::from_static(b": open\n\n"),
    };
    let frames = unfold(
        (updates, open_stream),
        move |(mut updates, open_stream)| async move {
            let frame = next_frame(&mut updates, only).await?;
            Some((frame, (updates, open_stream)))
        },
    );
    Ok(event_stream(state.backend.clone(), first, frames))
}

/// `None` when the broadcast has ended.
async fn next_frame(
    updates: &mut broadcast::Receiver<Update>,
    only: Option<SectionNo>,
) -> Option<Bytes> {
    loop {
        match updates.recv().await {
            Ok(Update::Changes { all, by_section }) => {
                let Some(only) = only else {
                    if all.is_empty() {
                        continue;
                    }
                    return Some(all);
                };
                let mut changes = by_section.iter();
                if let Some((_, frame)) = changes.find(|(section, _)| *section == only) {
                    return Some(frame.clone());
                }
            }
            Ok(Update::KeepAlive) => return Some(KEEP_ALIVE),
            Err(RecvError::Lagged(_)) => return Some(RELOAD),
            Err(RecvError::Closed) => return None,
        }
    }
}

/// Compares an event's seat map with its previous state.
struct Comparison {
    state: AppState,
    record: Arc<EventRecord>,
    /// Each shard with the log index at the last comparison.
    shards: Vec<(ShardId, u64)>,
    previous: HashMap<SectionNo, SectionState>,
}

/// A section at the last comparison.
struct SectionState {
    revision: u64,
    /// Whether its free seats are for the people on the standby list.
    is_kept: bool,
    /// Seat letters.
    states: Vec<u8>,
}

impl Comparison {
    fn new(state: AppState, record: Arc<EventRecord>) -> Result<Self, Problem> {
        let shards = shards(&record).into_iter().map(|shard| (shard, 0));
        let mut comparison = Self {
            shards: shards.collect(),
            state,
            record,
            previous: HashMap::new(),
        };
        // The first comparison only stores the present state.
        comparison.changes()?;
        Ok(comparison)
    }

    async fn run(mut self) {
        let event = self.record.plan.event;
        let state = self.state.clone();
        let broadcasts = &state.sale.seat_maps.broadcasts;
        let mut keep_alive_at = Instant::now() + KEEP_ALIVE_INTERVAL;
        while !broadcasts.remove_if_unused(event) {
            let shards = self.shards.iter();
            let applied =
                shards.map(|&(shard, index)| state.backend.seats_changed(shard, event, index));
            let idle_time_max = keep_alive_at.saturating_duration_since(Instant::now());
            if timeout(idle_time_max, select_all(applied)).await.is_ok() {
                sleep(COMPARE_INTERVAL).await;
                let Ok(changes) = self.changes() else {
                    // The node has lost its replica. Without a sender the streams end.
                    return broadcasts.remove(event);
                };
                if !changes.is_empty() {
                    broadcasts.send(event, update(&self.record, changes)).await;
                }
            }
            // Sent at regular times, because a stream of one section gets no changes of the others.
            if Instant::now() >= keep_alive_at {
                broadcasts.send(event, Update::KeepAlive).await;
                keep_alive_at = Instant::now() + KEEP_ALIVE_INTERVAL;
            }
        }
    }

    /// The changes since the last comparison.
    fn changes(&mut self) -> Result<Vec<(SectionNo, Bytes)>, Problem> {
        let (event, mut changes) = (self.record.plan.event, Vec::new());
        // Areas can be added while streams are open. Their shards are among the known ones.
        if let Some(record) = self.state.backend.event(event) {
            self.record = record;
        }
        for (shard, index) in &mut self.shards {
            let (record, previous) = (&self.record, &mut self.previous);
            *index = self.state.read_seats(*shard, event, |seats, freshness| {
                let kept = seats.standby_sections();
                for section in seats.sections() {
                    let is_kept = kept.contains(&section.key().section);
                    changes.extend(section_change(record, section, is_kept, previous));
                }
                freshness.index
            })?;
        }
        Ok(changes)
    }
}

fn update(record: &EventRecord, changes: Vec<(SectionNo, Bytes)>) -> Update {
    let public = changes.iter().filter(|(it, _)| is_public(record, *it));
    let frames: Vec<&[u8]> = public.map(|(_, frame)| &frame[..]).collect();
    Update::Changes {
        all: frames.concat().into(),
        by_section: changes.into(),
    }
}

fn section_change(
    record: &EventRecord,
    section: &Section,
    is_kept: bool,
    previous: &mut HashMap<SectionNo, SectionState>,
) -> Option<(SectionNo, Bytes)> {
    let number = section.key().section;
    // The shard can have a new section before this node's catalogue.
    record.plan.section(number)?;
    let name = record.section_name(number);
    let before = previous.get(&number);
    let revision = section.revision();
    if before.is_some_and(|before| (before.revision, before.is_kept) == (revision, is_kept)) {
        return None;
    }
    let letters = section.states().map(|state| letter(state, is_kept) as u8);
    let states: Vec<u8> = letters.collect();
    let data = match section.shape() {
        Shape::Standing => {
            let counts = shown_counts(section.counts(), is_kept);
            let mut counts = standing(name, revision, counts);
            counts["section"] = json!(name);
            Some(counts)
        }
        Shape::Seated { seats_per_row, .. } => {
            let pairs = before
                .iter()
                .flat_map(|it| &it.states)
                .zip(&states)
                .enumerate();
            let changes: Vec<Value> = pairs
                .filter(|(_, (old, new))| old != new)
                .map(|(at, (_, new))| {
                    let seat = seat_ids::seat_id(name, seats_per_row, SeatNo(at as u16));
                    json!([seat, char::from(*new).to_string()])
                })
                .collect();
            // Empty when a seat was held and released between two comparisons.
            (!changes.is_empty())
                .then(|| json!({"section": name, "revision": revision, "changes": changes}))
        }
    };
    let current = SectionState {
        revision,
        is_kept,
        states,
    };
    previous.insert(number, current);
    let frame = format!("event: seats\nid: {revision}\ndata: {}\n\n", data?);
    Some((number, frame.into()))
}
