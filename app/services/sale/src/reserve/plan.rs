//! Planning of a hold: turns a request into the legs of an order. A request for the best available seats becomes
//! several attempts, one per shard.
//!
//! The shard with the best available seats, as far as this node knows, is tried first. Among equally good shards, the
//! buyer's home shard is preferred. A retry with the same `Idempotency-Key` may therefore choose a different shard than
//! the original request did. The retry then finds the existing order by trying all possible attempts
//! (`super::attempts`).

use std::collections::{BTreeMap, BTreeSet};

use api_types::problem::{Code, Problem};
use api_types::reserve::{BestAvailable, ReserveRequest, StandingWant};
use base::SaleContext;
use catalogue::EventRecord;
use catalogue::seat_ids::{parse_seat_id, seat_no};
use ledger::command::{LegWant, Want};
use ledger::events::{ALL_PERCENT, Grid, Layout, SectionPlan};
use ledger::limits::{LEGS_PER_ORDER_MAX, SEATS_PER_LEG_MAX, SEATS_PER_ORDER_MAX, SECTIONS_PER_EVENT_MAX};
use ledger::outcome::Rejection;
use ledger::seat_list::SeatList;
use ledger::{Money, SeatNo, SectionNo, ShardId};

use super::Seed;
use super::others::{Search, best_wants};
use super::refusal::problem_of;
use crate::events::areas::is_public_admission;
use crate::events::browse::counts_by_section;
use crate::events::tour::available_below;

/// Most attempts for one request for the best seats. Each attempt asks one shard.
pub(crate) const ATTEMPTS_MAX: usize = 16;

pub struct Plan {
    /// The attempts to hold seats, in the order in which they are tried. Each attempt lists the seats to request,
    /// grouped by section.
    pub attempts: Vec<Vec<LegWant>>,
    /// Whether the buyer has asked for the best available seats. If so, and a shard has too few seats, the plan's next
    /// choice of sections is tried.
    pub best_available: bool,
    /// All choices of sections that an earlier request with the same idempotency key may have made. A retry uses them
    /// to find that request's order, because the available seats may have changed since.
    pub possible: Vec<Vec<LegWant>>,
}

impl Plan {
    /// The seats that the first attempt requests, grouped by section; empty if there is no attempt.
    pub fn first_legs(&self) -> &[LegWant] {
        self.attempts.first().map_or(&[], Vec::as_slice)
    }

    /// The shard of the first leg of the first attempt; `None` if there is no attempt.
    pub(super) fn first_shard(&self) -> Option<ShardId> {
        self.attempts.iter().flatten().next().map(|leg| leg.shard)
    }
}

pub(crate) fn plan(
    context: &SaleContext,
    record: &EventRecord,
    request: &ReserveRequest,
    seed: &Seed,
    ceiling_percent: u8,
) -> Result<Plan, Problem> {
    // Before anything is looked up: places and standing sections are compared with those of up to 2,000 sections.
    let best_sections = request.best_available.as_ref();
    let best_sections = best_sections.map_or(0, |best| best.sections.len());
    for (field, length, max) in [
        ("seat_ids", request.seat_ids.len(), usize::from(SEATS_PER_ORDER_MAX)),
        ("general_admission", request.general_admission.len(), LEGS_PER_ORDER_MAX),
        ("best_available.sections", best_sections, SECTIONS_PER_EVENT_MAX),
    ] {
        if length > max {
            return Err(Problem::field(field, format!("at most {max} entries")));
        }
    }
    let named = !request.seat_ids.is_empty() || !request.general_admission.is_empty();
    match &request.best_available {
        Some(_) if named => Err(Problem::field(
            "best_available",
            "either best_available, or seat_ids and general_admission",
        )),
        Some(best) => best_attempts(context, record, best, seed, ceiling_percent),
        None if !named => Err(Problem::field(
            "seat_ids",
            "seat_ids, general_admission or best_available is needed",
        )),
        None => Ok(Plan {
            attempts: vec![named_legs(record, &request.seat_ids, &request.general_admission)?],
            best_available: false,
            possible: Vec::new(),
        }),
    }
}

/// Plans a box office request. Unlike [`plan`], it allows the best available seats together with places in areas.
pub(super) fn for_office(
    context: &SaleContext,
    record: &EventRecord,
    request: &ReserveRequest,
    seed: &Seed,
) -> Result<Plan, Problem> {
    let is_area = |want: &StandingWant| {
        let section = record.section_no(&want.section);
        section.is_some_and(|it| record.plan.area(it).is_some())
    };
    let (mut request, mut beside) = (request.clone(), Vec::new());
    let areas = &mut request.general_admission;
    if request.best_available.is_some() && areas.len() < LEGS_PER_ORDER_MAX && areas.iter().all(is_area) {
        beside = named_legs(record, &[], &std::mem::take(areas))?;
    }
    let mut plan = plan(context, record, &request, seed, ALL_PERCENT)?;
    for legs in plan.attempts.iter_mut().chain(&mut plan.possible) {
        legs.extend_from_slice(&beside);
    }
    Ok(plan)
}

/// The shard would refuse the seat of an imported ticket too, but previews and forms do not ask it.
pub(super) fn refuse_imported(record: &EventRecord, section: SectionNo, seat: SeatNo) -> Result<(), Problem> {
    if record.details.is_imported_seat((section, seat)) {
        Err(problem_of(Rejection::SeatNotAvailable { section, seat }, record))
    } else {
        Ok(())
    }
}

/// Groups the requested seats into one leg for each section, and a further one whenever that is full. Seats and
/// sections keep the sequence in which the request names them.
fn named_legs(record: &EventRecord, seat_ids: &[String], standing: &[StandingWant]) -> Result<Vec<LegWant>, Problem> {
    let mut sections: Vec<(SectionNo, SeatList)> = Vec::new();
    for (number, id) in seat_ids.iter().enumerate() {
        let field = || format!("seat_ids[{number}]");
        let unknown = || Problem::new(Code::SEAT_UNKNOWN, "no such seat").at(field());
        let (name, row, seat) = parse_seat_id(id).ok_or_else(unknown)?;
        // Most requests list the seats of one section together. The last section is tried before all are
        // searched.
        let last = sections.last().map(|(section, _)| *section);
        let section = last
            .filter(|section| record.section_name(*section) == name)
            .or_else(|| record.section_no(name))
            .ok_or_else(unknown)?;
        let plan = record.plan.section(section).ok_or_else(unknown)?;
        let Layout::Seated(Grid {
            rows, seats_per_row, ..
        }) = plan.layout
        else {
            return Err(Problem::new(Code::SEAT_UNKNOWN, "this section has no numbered seats").at(field()));
        };
        let seat = seat_no(rows, seats_per_row, row, seat).ok_or_else(unknown)?;
        refuse_imported(record, section, seat).map_err(|why| why.at(field()))?;
        let has_seat = |(known, list): &(SectionNo, SeatList)| *known == section && list.as_slice().contains(&seat);
        if sections.iter().any(has_seat) {
            return Err(Problem::field(field(), "this seat is listed twice"));
        }
        let last = sections.iter().rposition(|(known, _)| *known == section);
        if !last.is_some_and(|at| sections[at].1.push(seat)) {
            let list = SeatList::new(&[seat]).expect("one seat fits");
            let at = last.map_or(sections.len(), |at| at + 1);
            sections.insert(at, (section, list));
        }
    }
    let mut legs: Vec<LegWant> = Vec::with_capacity(sections.len());
    for (section, seats) in sections {
        let shard = record.plan.section(section).expect("found above").shard;
        legs.push(LegWant {
            shard,
            want: Want::Seats { section, seats },
        });
    }
    for (number, want) in standing.iter().enumerate() {
        let field = |name: &str| format!("general_admission[{number}].{name}");
        let section = record
            .section_no(&want.section)
            .ok_or_else(|| Problem::new(Code::SECTION_UNKNOWN, "no such section").at(field("section")))?;
        let plan = record
            .plan
            .section(section)
            .expect("`section_no` returns only sections of the plan");
        let Layout::Standing { .. } = plan.layout else {
            return Err(Problem::field(
                field("section"),
                "this section has numbered seats; list them in seat_ids",
            ));
        };
        if !(1..=SEATS_PER_ORDER_MAX).contains(&u16::from(want.count)) {
            return Err(Problem::field(field("count"), format!("1 to {SEATS_PER_ORDER_MAX}")));
        }
        if legs
            .iter()
            .any(|leg| matches!(leg.want, Want::Standing { section: known, .. } if known == section))
        {
            return Err(Problem::field(field("section"), "this section is listed twice"));
        }
        legs.push(LegWant {
            shard: plan.shard,
            want: Want::Standing {
                section,
                count: want.count,
            },
        });
    }
    within_legs_max(legs)
}

pub(super) fn within_legs_max(legs: Vec<LegWant>) -> Result<Vec<LegWant>, Problem> {
    if legs.len() > LEGS_PER_ORDER_MAX {
        let detail = format!(
            "seats of at most {LEGS_PER_ORDER_MAX} sections; a section counts once for every {SEATS_PER_LEG_MAX} numbered seats"
        );
        return Err(Problem::new(Code::TOO_MANY_SEATS, detail).at("seat_ids"));
    }
    Ok(legs)
}

/// The sort key of a section in the search for the best seats; lower is better. See [`EventRecord::seat_rank`].
type Rank = (u64, u64);

/// A seated section that matches a request for the best available seats, with its rank and its shard.
struct Candidate {
    rank: Rank,
    section: SectionNo,
    shard: ShardId,
}

fn best_attempts(
    context: &SaleContext,
    record: &EventRecord,
    best: &BestAvailable,
    seed: &Seed,
    ceiling_percent: u8,
) -> Result<Plan, Problem> {
    if !(1..=SEATS_PER_ORDER_MAX).contains(&u16::from(best.count)) {
        return Err(Problem::field(
            "best_available.count",
            format!("1 to {SEATS_PER_ORDER_MAX}"),
        ));
    }
    let except = excepted_seats(record, best)?;
    let mut candidates = candidates(record, best)?;
    if candidates.is_empty() && best.sections.is_empty() && !best.accessible {
        return Ok(Plan {
            attempts: standing_attempts(context, record, best, seed)?,
            best_available: true,
            possible: Vec::new(),
        });
    }
    // If nothing else is left, the ledger refuses the request, and remembers that.
    let is_open = |candidate: &Candidate| !is_for_standby(record, candidate.section);
    if candidates.iter().any(is_open) {
        candidates.retain(is_open);
    }
    candidates.sort_by_key(|candidate| (candidate.rank, candidate.section));
    if !except.is_empty() {
        if ceiling_percent < ALL_PERCENT {
            let counts = counts_by_section(context, record)?;
            candidates.sort_by_key(|it| {
                available_below(&counts[usize::from(it.section.0)], ceiling_percent) < best.count.into()
            });
        }
        let sections = candidates.iter();
        let sections: Vec<_> = sections.map(|known| (known.shard, known.section)).collect();
        let search = Search {
            sections: &sections,
            count: best.count,
            accessible: best.accessible,
            except: &except,
        };
        return Ok(Plan {
            attempts: search.attempts(context, record)?,
            best_available: true,
            possible: Vec::new(),
        });
    }
    // Each shard with the rank of its best section.
    let mut shards: Vec<(ShardId, Rank, Vec<SectionNo>)> = Vec::new();
    for candidate in &candidates {
        match shards.iter_mut().find(|(shard, ..)| *shard == candidate.shard) {
            Some((_, _, sections)) => sections.push(candidate.section),
            None => shards.push((candidate.shard, candidate.rank, vec![candidate.section])),
        }
    }
    let count = shards.len().max(1);
    let offset = seed.shard_offset();
    let rotated = |shard: ShardId| (usize::from(shard.0) + offset) % count;
    let leg = |(shard, _, sections): &(ShardId, Rank, Vec<SectionNo>)| {
        let shard = *shard;
        let wants = best_wants(sections, best.count, best.accessible);
        Vec::from_iter(wants.map(|want| LegWant { shard, want }))
    };
    let possible = if seed.keyed {
        shards.iter().map(leg).collect()
    } else {
        Vec::new()
    };
    let mut ranked: Vec<_> = shards
        .into_iter()
        .map(|shard| {
            let free = match count {
                // There is nothing to compare.
                1 => Free::Unknown,
                _ => best_free(context, record, &shard, best),
            };
            ((free, (shard.0 != seed.home, rotated(shard.0))), shard)
        })
        .collect();
    ranked.sort_by_key(|(rank, _)| *rank);
    // Shards that seem to be full are left out, but one shard is always asked. A repetition must not get seats that the
    // first request did not ask for, so with a key all are asked.
    if !seed.keyed {
        let promising = ranked.partition_point(|((free, _), _)| *free != Free::None);
        ranked.truncate(promising.max(1));
    }
    ranked.truncate(ATTEMPTS_MAX);
    Ok(Plan {
        attempts: ranked.iter().map(|(_, shard)| leg(shard)).collect(),
        best_available: true,
        possible,
    })
}

/// Whether a section's available seats are kept for the people on the waiting list.
fn is_for_standby(record: &EventRecord, section: SectionNo) -> bool {
    record.plan.rules.standby_sections.contains(&section)
}

/// Converts a seat id, which names a section, a row and a seat, into section and seat numbers. The result is `None` if
/// the id is malformed, or the event has no such numbered seat.
pub fn named_seat(record: &EventRecord, id: &str) -> Option<(SectionNo, SeatNo)> {
    let (name, row, seat) = parse_seat_id(id)?;
    let section = record.section_no(name)?;
    let Layout::Seated(grid) = &record.plan.section(section)?.layout else {
        return None;
    };
    let seat = seat_no(grid.rows, grid.seats_per_row, row, seat)?;
    Some((section, seat))
}

fn excepted_seats(record: &EventRecord, best: &BestAvailable) -> Result<BTreeSet<(SectionNo, SeatNo)>, Problem> {
    let max = usize::from(SEATS_PER_ORDER_MAX);
    if best.except.len() > max {
        let detail = format!("at most {max} entries");
        return Err(Problem::field("best_available.except", detail));
    }
    let seats = best.except.iter().enumerate().map(|(number, id)| {
        let field = format!("best_available.except[{number}]");
        named_seat(record, id).ok_or_else(|| Problem::new(Code::SEAT_UNKNOWN, "no such seat").at(field))
    });
    seats.collect()
}

/// Plans a request for the best available tickets when no seated section matches it. Returns one hold attempt for each
/// general admission section that may have enough places, the best section first.
///
/// Events that earlier releases have created keep the order of attempts of those releases: sections in the buyer's home
/// shard come last. A request that is repeated after an upgrade then makes the same attempts.
fn standing_attempts(
    context: &SaleContext,
    record: &EventRecord,
    best: &BestAvailable,
    seed: &Seed,
) -> Result<Vec<Vec<LegWant>>, Problem> {
    let numbered = (0..).map(SectionNo).zip(&record.plan.sections);
    let counts = if record.details.areas.is_empty() {
        Vec::new()
    } else {
        counts_by_section(context, record)?
    };
    let has_places = |(section, plan): &(SectionNo, &SectionPlan)| {
        let counts = counts.get(usize::from(section.0));
        matches!(plan.layout, Layout::Standing { capacity } if capacity >= u32::from(best.count))
            && is_public_admission(record, *section, context.backend.now())
            && (plan.area.is_none() || counts.is_some_and(|it| it.available >= best.count.into()))
            && best.max_price.is_none_or(|max| plan.price <= Money(max))
    };
    let mut areas: Vec<_> = numbered.filter(has_places).collect();
    let is_open = |(section, _): &(SectionNo, &SectionPlan)| !is_for_standby(record, *section);
    if areas.iter().any(is_open) {
        areas.retain(is_open);
    }
    areas.sort_by_key(|(section, plan)| {
        let is_home = plan.shard == seed.home;
        let is_last = is_home && !record.plan.rules.claimed_homes;
        (is_last, record.seat_rank(plan.tier, plan.price), !is_home, *section)
    });
    let leg = |(section, plan): (SectionNo, &SectionPlan)| {
        let count = best.count;
        let want = Want::Standing { section, count };
        vec![LegWant {
            shard: plan.shard,
            want,
        }]
    };
    Ok(areas.into_iter().take(ATTEMPTS_MAX).map(leg).collect())
}

fn candidates(record: &EventRecord, best: &BestAvailable) -> Result<Vec<Candidate>, Problem> {
    // One walk over the event's sections, because both lists can have thousands of names.
    let names: BTreeSet<&str> = best.sections.iter().map(String::as_str).collect();
    let sections = record
        .section_names
        .iter()
        .zip(0..)
        .map(|(name, number)| (&**name, SectionNo(number)));
    let known: BTreeMap<&str, SectionNo> = sections.filter(|(name, _)| names.contains(name)).collect();
    let mut wanted = BTreeSet::new();
    for (number, name) in best.sections.iter().enumerate() {
        let field = || format!("best_available.sections[{number}]");
        let section = *known
            .get(name.as_str())
            .ok_or_else(|| Problem::new(Code::SECTION_UNKNOWN, "no such section").at(field()))?;
        let seated = record
            .plan
            .section(section)
            .is_some_and(|plan| matches!(plan.layout, Layout::Seated(_)));
        if !seated {
            return Err(Problem::field(field(), "this section has no numbered seats"));
        }
        wanted.insert(section);
    }
    let is_candidate = |section: SectionNo, plan: &SectionPlan| {
        let has_kind = match &plan.layout {
            Layout::Seated(Grid { accessible, .. }) => !best.accessible || !accessible.is_empty(),
            Layout::Standing { .. } => false,
        };
        has_kind
            && plan.layout.capacity() >= u32::from(best.count)
            && best.max_price.is_none_or(|max| plan.price <= Money(max))
            && (wanted.is_empty() || wanted.contains(&section))
    };
    let numbered = record.plan.sections.iter().enumerate();
    Ok(numbered
        .map(|(number, plan)| (SectionNo(number as u16), plan))
        .filter(|(section, plan)| is_candidate(*section, plan))
        .map(|(section, plan)| Candidate {
            rank: record.seat_rank(plan.tier, plan.price),
            section,
            shard: plan.shard,
        })
        .collect())
}

/// The quality of a shard's best available seats, according to this node's replica. A value that sorts lower is better.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Free {
    /// The shard has suitable seats. The fields are the rank of the seats' section, and the seats' distance from the
    /// best seats of the hall. The distance is rounded, so that shards with similar seats count as equal and share the
    /// requests.
    Seats(Rank, usize),
    /// It is unknown whether the shard has suitable seats. Either this node could not read the shard, or the search was
    /// skipped because the shard is the only candidate.
    Unknown,
    None,
}

/// Granularity with which seats are compared by their distance from the hall's best seats. The unit is half a seat's
/// width, and the value equals one row or two seats.
const SIMILAR_DISTANCE: usize = 4;

fn best_free(
    context: &SaleContext,
    record: &EventRecord,
    (shard, _, sections): &(ShardId, Rank, Vec<SectionNo>),
    best: &BestAvailable,
) -> Free {
    let event = record.plan.event;
    match context.read_seats(*shard, event, |seats, _| {
        let first_leg = best.count.min(SEATS_PER_LEG_MAX as u8);
        seats.best_free(sections, first_leg, best.accessible)
    }) {
        Ok(Some((tier, price, distance))) => Free::Seats(record.seat_rank(tier, price), distance / SIMILAR_DISTANCE),
        Ok(None) => Free::None,
        Err(_) => Free::Unknown,
    }
}
