//! Seat maps, read from the local replicas.
//!
//! No decision depends on a map: a hold checks the seats again.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use api_types::events::SeatQuery;
use api_types::problem::{Code, Problem};
use base::SaleContext;
use base::context::replicas::linearizable;
use catalogue::{EventRecord, text};
use ledger::events::Audience;
use ledger::seats::{Counts, SeatStatus, SeatsView, Section, Shape};
use ledger::{SeatNo, SectionNo};
use serde_json::{Value, json};
use sha2::{Digest, Sha256};

use super::browse::shards;

/// The lower bound of a seat map's field `age_ms`, which says by how many milliseconds the map may be out of date.
/// Healthy replicas lag by less than this bound, so they all report the same `age_ms` and produce identical seat maps.
const AGE_MS_MIN: u64 = 256;

/// Sections that a stream can name. `web/assets/shop/seat-updates.js` has the same number.
const STREAM_SECTIONS_MAX: usize = 100;

/// The states of an event's seats.
pub struct SeatMap {
    /// The map's cache tag: a hash over the revisions of its sections.
    pub tag: String,
    /// How far, at most, the seat map lags behind the current state, in milliseconds. The value is rounded up to a
    /// power of two, so that many requests can share one cached map.
    pub age_ms: u64,
    pub document: Value,
}

/// The states of the sections in the previous map of an event, with their revisions and whether they were kept for the
/// waiting list. Few sections change from one map to the next, and reading a stadium's seats would hold the ledger's
/// lock for most of a map's time.
#[derive(Default)]
pub struct KnownStates(BTreeMap<SectionNo, ((u64, bool), Arc<str>)>);

impl KnownStates {
    fn of(&mut self, section: &Section, is_kept: bool) -> Arc<str> {
        let (number, version) = (section.key().section, (section.revision(), is_kept));
        if let Some((_, states)) = self.0.get(&number).filter(|known| known.0 == version) {
            return states.clone();
        }
        // With `collect`, which asks for one cell at a time, a stadium takes several times as long.
        let mut states = Vec::new();
        let push = |status| states.push(letter(status, is_kept) as u8);
        section.states().for_each(push);
        let states: Arc<str> = String::from_utf8(states).expect("the letters are ASCII").into();
        self.0.insert(number, (version, states.clone()));
        states
    }
}

/// The section of this name. A hidden area is as unknown as one that does not exist.
fn public_section(record: &EventRecord, name: &str) -> Option<SectionNo> {
    record.section_no(name).filter(|it| is_public(record, *it))
}

/// Looks up the section to which a request limits the seat map; `None` if the request names none and wants all
/// sections.
pub fn find_section(record: &EventRecord, name: Option<&str>) -> Result<Option<SectionNo>, Problem> {
    let unknown = || Problem::new(Code::SECTION_UNKNOWN, "no such section").at("section");
    name.map(|name| public_section(record, name).ok_or_else(unknown))
        .transpose()
}

/// Looks up the sections to which a request limits a stream; `None` if it wants all sections.
pub fn find_sections(record: &EventRecord, query: &SeatQuery) -> Result<Option<BTreeSet<SectionNo>>, Problem> {
    let Some(list) = &query.sections else {
        let only = find_section(record, query.section.as_deref())?;
        return Ok(only.map(|section| BTreeSet::from([section])));
    };
    let invalid = || {
        let detail = format!("expected a JSON array of 1 to {STREAM_SECTIONS_MAX} names, and no `section` beside it");
        Problem::new(Code::QUERY_INVALID, detail).at("sections")
    };
    // Not separated by commas, because a name can contain one.
    let names: Vec<String> = serde_json::from_str(list).map_err(|_| invalid())?;
    if query.section.is_some() || !(1..=STREAM_SECTIONS_MAX).contains(&names.len()) {
        return Err(invalid());
    }
    let unknown = || Problem::new(Code::SECTION_UNKNOWN, "no such section").at("sections");
    let sections = names.iter().map(|name| public_section(record, name));
    let sections: Option<BTreeSet<SectionNo>> = sections.collect();
    sections.map(Some).ok_or_else(unknown)
}

/// If `consistency` asks for a linearizable read, waits until the event's replicas have caught up.
pub async fn catch_up(context: &SaleContext, record: &EventRecord, consistency: Option<&str>) -> Result<(), Problem> {
    if linearizable(consistency)? {
        let deadline = context.config.limits.deadline;
        for shard in shards(record) {
            context.backend.catch_up(shard, deadline).await?;
        }
    }
    Ok(())
}

/// Rounds the time by which a replica lags behind up to a power of two. The seat map reports this value, so rounding
/// makes the map identical for many requests, which can then share one cached copy.
fn age_bound(age_ms: u64) -> u64 {
    age_ms.clamp(AGE_MS_MIN, 1 << 40).next_power_of_two()
}

/// Computes a seat map's cache tag, which is a hash over the revisions of the map's sections.
struct Tag(Sha256);

impl Tag {
    fn new() -> Self {
        Self(Sha256::new())
    }

    fn add(&mut self, section: &Section, is_kept: bool) {
        self.0.update(section.key().section.0.to_be_bytes());
        self.0.update(section.revision().to_be_bytes());
        if is_kept {
            self.0.update(b"kept");
        }
    }

    fn finish(self) -> String {
        text::hex(&self.0.finalize()[..10])
    }
}

/// Returns the cache tag of an event's current seat map, and the age of the map's data in milliseconds. The map itself
/// is not built.
pub fn current_tag(
    context: &SaleContext,
    record: &EventRecord,
    only: Option<SectionNo>,
) -> Result<(String, u64), Problem> {
    let (mut tag, mut age_ms) = (Tag::new(), 0);
    for_each_section(context, record, only, |_, section, freshness| {
        tag.add(section, is_kept(record, section));
        age_ms = age_ms.max(freshness.age_ms);
    })?;
    Ok((tag.finish(), age_bound(age_ms)))
}

/// Whether maps and streams have this section.
pub fn is_public(record: &EventRecord, section: SectionNo) -> bool {
    let area = record.plan.area(section);
    area.is_none_or(|it| it.audience == Audience::Public)
}

/// Calls `visit` for each public section of an event, or just for the section `only` if it is given. The sequence of
/// the sections is the same on every node.
fn for_each_section(
    context: &SaleContext,
    record: &EventRecord,
    only: Option<SectionNo>,
    mut visit: impl FnMut(SeatsView<'_>, &Section, catalogue::backend::Freshness),
) -> Result<(), Problem> {
    let owner = only
        .and_then(|section| record.plan.section(section))
        .map(|plan| plan.shard);
    let mut visited = 0;
    for shard in shards(record)
        .into_iter()
        .filter(|shard| owner.is_none_or(|owner| owner == *shard))
    {
        context.read_seats(shard, record.plan.event, |seats, freshness| {
            for section in seats.sections() {
                let number = section.key().section;
                visited += usize::from(only.is_none_or(|only| only == number));
                if only.map_or_else(|| is_public(record, number), |only| only == number) {
                    visit(seats, section, freshness);
                }
            }
        })?;
    }
    let wanted = if only.is_some() { 1 } else { record.plan.sections.len() };
    if visited < wanted {
        return Err(Problem::new(Code::NOT_READY, "the event is being installed"));
    }
    Ok(())
}

/// Builds the seat map of an event. If `only` names a section, the map contains just that section.
pub fn read(
    context: &SaleContext,
    record: &EventRecord,
    only: Option<SectionNo>,
    known: &mut KnownStates,
) -> Result<SeatMap, Problem> {
    let mut tag = Tag::new();
    let (mut revision, mut index, mut age_ms) = (0u64, 0u64, 0u64);
    // Copied under the lock of the ledger, and encoded afterwards.
    let mut sections: Vec<SectionCopy> = Vec::new();
    for_each_section(context, record, only, |seats, section, freshness| {
        tag.add(section, is_kept(record, section));
        revision += section.revision();
        index = index.max(freshness.index);
        age_ms = age_ms.max(freshness.age_ms);
        sections.push(SectionCopy::of(seats, section, is_kept(record, section), known));
    })?;
    let age_ms = age_bound(age_ms);
    sections.sort_by_key(|section| section.number);
    let sections: Vec<Value> = sections.into_iter().map(|section| section.encode(record)).collect();
    let event_id = text::id(record.plan.event.0);
    let mut document = json!({"event_id": event_id, "revision": revision, "index": index, "age_ms": age_ms});
    // `json!` would copy them.
    document["sections"] = sections.into();
    Ok(SeatMap {
        tag: tag.finish(),
        age_ms,
        document,
    })
}

/// A copy of the state of a section that the seat map shows.
struct SectionCopy {
    number: SectionNo,
    revision: u64,
    shape: Shape,
    counts: Counts,
    /// The state of each seat as one character, such as `A` for available; empty in a standing section.
    states: Arc<str>,
    /// The seats that are listed for resale; an entry is `None` for a standing place.
    resold: Vec<Option<SeatNo>>,
}

impl SectionCopy {
    fn of(seats: SeatsView<'_>, section: &Section, is_kept: bool, known: &mut KnownStates) -> Self {
        Self {
            resold: seats.seats_on_sale(section.key().section).collect(),
            number: section.key().section,
            revision: section.revision(),
            shape: section.shape(),
            counts: shown_counts(section.counts(), is_kept),
            states: known.of(section, is_kept),
        }
    }

    fn encode(self, record: &EventRecord) -> Value {
        let name = record.section_name(self.number);
        let mut section = match self.shape {
            Shape::Seated { rows, seats_per_row } => json!({
                "name": name, "kind": "seated", "revision": self.revision,
                "rows": rows, "seats_per_row": seats_per_row, "states": &*self.states,
            }),
            Shape::Standing => standing(name, self.revision, self.counts),
        };
        let seats: Vec<u16> = self.resold.iter().flatten().map(|seat| seat.0).collect();
        match (seats.len(), self.resold.len()) {
            (_, 0) => {}
            (0, places) => section["resold_places"] = json!(places),
            _ => section["resold"] = json!(seats),
        }
        section
    }
}

/// Whether the available seats of a section are kept for the waiting list. Other buyers see them as held.
fn is_kept(record: &EventRecord, section: &Section) -> bool {
    let kept = record.plan.rules.kept_sections();
    kept.contains(&section.key().section)
}

pub fn shown_counts(counts: Counts, is_kept: bool) -> Counts {
    if is_kept {
        Counts {
            available: 0,
            held: counts.held + counts.available,
            ..counts
        }
    } else {
        counts
    }
}

/// The JSON of a standing section in the seat map. It has only counts, because there are no numbered seats.
pub fn standing(name: &str, revision: u64, counts: Counts) -> Value {
    json!({
        "name": name, "kind": "standing", "revision": revision,
        "available": counts.available, "held": counts.held + counts.pinned, "sold": counts.sold,
    })
}

/// The character for a seat's state in the seat map. `status` is `None` for a cell without a seat. Pinned seats, and
/// seats kept for the waiting list, are shown as held.
pub fn letter(status: Option<SeatStatus>, is_kept: bool) -> char {
    match status {
        None => '-',
        Some(SeatStatus::Available) if is_kept => 'H',
        Some(SeatStatus::Available) => 'A',
        Some(SeatStatus::Held | SeatStatus::Pinned) => 'H',
        Some(SeatStatus::Sold) => 'S',
        Some(SeatStatus::Blocked) => 'B',
    }
}
