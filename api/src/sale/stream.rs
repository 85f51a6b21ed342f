//! Changes of a seat map as server-sent events.
//!
//! One task per event compares the seat map with its previous state and broadcasts the differences to all streams of
//! the event: every 100 ms, or less often if the node has more than a thousand streams. It ends with the last stream. A
//! stream that falls behind is asked to load the map again, so a slow client delays no other.
//!
//! A stream can begin with a snapshot of that previous state, to which its changes apply exactly. A map that is loaded
//! separately can be older, if another node answers, or show a hold that begins and ends between two comparisons. No
//! change would correct either.

use std::collections::{BTreeSet, HashMap};
use std::sync::Arc;
use std::time::Duration;

use api_types::events::SeatQuery;
use api_types::problem::{Code, Problem};
use axum::response::Response;
use bytes::Bytes;
use catalogue::{EventRecord, seat_ids};
use futures::future::select_all;
use futures::stream::{StreamExt, iter, unfold};
use http::request::Parts;
use ledger::seats::{Section, Shape};
use ledger::{SeatNo, SectionNo, ShardId};
use people::HouseId;
use sale::events::browse::shards;
use sale::events::seat_map::{find_sections, is_public, letter, shown_counts, standing};
use serde_json::{Value, json};
use tokio::sync::broadcast;
use tokio::sync::broadcast::error::RecvError;
use tokio::time::{Instant, sleep, timeout};

use super::broadcasts::{Snapshot, Update};
use crate::AppState;
use crate::event_stream::{KEEP_ALIVE_INTERVAL, OpenStream, event_stream};

const COMPARE_INTERVAL: Duration = Duration::from_millis(100);

const KEEP_ALIVE: Bytes = Bytes::from_static(b": keep-alive\n\n");

const RELOAD: Bytes = Bytes::from_static(b"event: reload\ndata: {}\n\n");

/// Opens a stream of the changes of an event, or of some of its sections.
pub fn open(
    state: &AppState,
    record: Arc<EventRecord>,
    query: &SeatQuery,
    request: &Parts,
) -> Result<Response, Problem> {
    let only = find_sections(&record, query)?;
    // An archived event changes only after its restore, and a stream must not keep its file in memory.
    let state = &state.live();
    let open_stream = OpenStream::new(state, Some(HouseId(record.organizer)), request)?;
    let broadcasts = &state.sale.seat_maps.broadcasts;
    let (updates, snapshot) = broadcasts.subscribe(record.plan.event, |snapshot| {
        let comparison = Comparison::new(state.clone(), record.clone(), snapshot)?;
        state.tasks.spawn(comparison.run()).map_err(|_| {
            let detail = "too many background tasks; poll the map instead";
            Problem::new(Code::OVERLOADED, detail)
        })
    })?;
    let start = if query.snapshot == Some(true) {
        // Read after subscribing, so that a change can be repeated, but not missed.
        snapshot_event(&snapshot, &record, only.as_ref())?
    } else {
        Vec::new()
    };
    // A client that reconnects has missed changes, and none are stored.
    let first = if start.is_empty() && request.headers.contains_key("last-event-id") {
        RELOAD
    } else {
        Bytes::from_static(b": open\n\n")
    };
    let changes = unfold(
        (updates, only, open_stream),
        |(mut updates, only, open_stream)| async move {
            let frame = next_frame(&mut updates, only.as_ref()).await?;
            Some((frame, (updates, only, open_stream)))
        },
    );
    let frames = iter(start).chain(changes);
    Ok(event_stream(state.backend.clone(), first, frames))
}

/// The parts of the event `snapshot`. They are not joined, because slow clients would each keep a copy in memory.
fn snapshot_event(
    snapshot: &Snapshot,
    record: &EventRecord,
    only: Option<&BTreeSet<SectionNo>>,
) -> Result<Vec<Bytes>, Problem> {
    let numbers = (0..record.plan.sections.len()).map(|number| SectionNo(number as u16));
    let wanted = numbers.filter(|it| only.map_or_else(|| is_public(record, *it), |only| only.contains(it)));
    let missing = || Problem::new(Code::NOT_READY, "the event is being installed");
    let lines = snapshot.lines();
    let mut parts = vec![Bytes::from_static(b"event: snapshot\n")];
    for section in wanted {
        match lines.get(&section) {
            Some(line) => parts.push(line.clone()),
            // A new area. The first comparison that finds it sends its whole counts as a change.
            None if record.plan.area(section).is_some() => {}
            None => return Err(missing()),
        }
    }
    parts.push(Bytes::from_static(b"\n"));
    Ok(parts)
}

/// `None` when the broadcast has ended.
async fn next_frame(updates: &mut broadcast::Receiver<Update>, only: Option<&BTreeSet<SectionNo>>) -> Option<Bytes> {
    loop {
        match updates.recv().await {
            Ok(Update::Changes { all, by_section }) => {
                let frame = only.map_or(all, |only| join(&by_section, |it| only.contains(&it)));
                if !frame.is_empty() {
                    return Some(frame);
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
    /// Each shard with the log index at the last comparison of all its sections.
    shards: Vec<(ShardId, u64)>,
    previous: HashMap<SectionNo, SectionState>,
    snapshot: Arc<Snapshot>,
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
    fn new(state: AppState, record: Arc<EventRecord>, snapshot: Arc<Snapshot>) -> Result<Self, Problem> {
        let shards = shards(&record).into_iter().map(|shard| (shard, 0));
        let mut comparison = Self {
            shards: shards.collect(),
            state,
            record,
            previous: HashMap::new(),
            snapshot,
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
            let applied = shards.map(|&(shard, index)| state.backend.seats_changed(shard, event, index));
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
            // Sent at regular times, because a stream of some sections gets no changes of the others.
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
            let (record, previous, snapshot) = (&self.record, &mut self.previous, &self.snapshot);
            let compared = self.state.read_seats(*shard, event, |seats, freshness| {
                let (kept, mut knows_all) = (seats.standby_sections(), true);
                for section in seats.sections() {
                    knows_all &= record.plan.section(section.key().section).is_some();
                    let is_kept = kept.contains(&section.key().section);
                    changes.extend(section_change(record, section, is_kept, previous, snapshot));
                }
                knows_all.then_some(freshness.index)
            })?;
            // No change of the shard follows when the catalogue gets a new section, so it is compared again until then.
            *index = compared.unwrap_or(*index);
        }
        Ok(changes)
    }
}

fn update(record: &EventRecord, mut changes: Vec<(SectionNo, Bytes)>) -> Update {
    // An area can be hidden after a stream has named it.
    changes.retain(|(section, _)| is_public(record, *section));
    Update::Changes {
        all: join(&changes, |_| true),
        by_section: changes.into(),
    }
}

/// The changes of the wanted sections in one frame.
fn join(changes: &[(SectionNo, Bytes)], is_wanted: impl Fn(SectionNo) -> bool) -> Bytes {
    let wanted = changes.iter().filter(|(section, _)| is_wanted(*section));
    let frames: Vec<&[u8]> = wanted.map(|(_, frame)| &frame[..]).collect();
    frames.concat().into()
}

fn section_change(
    record: &EventRecord,
    section: &Section,
    is_kept: bool,
    previous: &mut HashMap<SectionNo, SectionState>,
    snapshot: &Snapshot,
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
    let (whole, data) = match section.shape() {
        Shape::Standing => {
            let counts = shown_counts(section.counts(), is_kept);
            let mut counts = standing(name, revision, counts);
            counts["section"] = json!(name);
            (counts.clone(), Some(counts))
        }
        Shape::Seated { seats_per_row, .. } => {
            let pairs = before.iter().flat_map(|it| &it.states).zip(&states).enumerate();
            let changes: Vec<Value> = pairs
                .filter(|(_, (old, new))| old != new)
                .map(|(at, (_, new))| {
                    let seat = seat_ids::seat_id(name, seats_per_row, SeatNo(at as u16));
                    json!([seat, char::from(*new).to_string()])
                })
                .collect();
            let whole = json!({
                "name": name, "kind": "seated", "revision": revision,
                "seats_per_row": seats_per_row, "states": String::from_utf8_lossy(&states),
            });
            // Empty when a seat was held and released between two comparisons.
            let data =
                (!changes.is_empty()).then(|| json!({"section": name, "revision": revision, "changes": changes}));
            (whole, data)
        }
    };
    let line = format!("data: {whole}\n");
    snapshot.lines().insert(number, line.into());
    let current = SectionState {
        revision,
        is_kept,
        states,
    };
    previous.insert(number, current);
    let frame = format!("event: seats\nid: {revision}\ndata: {}\n\n", data?);
    Some((number, frame.into()))
}
