//! Choice of a reservation's seats from the local replicas. Only the ledger decides whether it gets them.

use std::collections::BTreeSet;

use api_types::problem::{Code, Problem};
use base::Context;
use catalogue::EventRecord;
use ledger::events::{Area, Layout, SectionPlan};
use ledger::limits::SECTIONS_PER_EVENT_MAX;
use ledger::seats::SeatStatus;
use ledger::{SeatNo, SectionNo};
use probes::planted;
use sale::events::browse::ledger_counts;
use sale::reserve::named_seat;
use sale::reserve::tiers::{office_places, present_tier};
use serde_json::json;

use super::together::Cells;

/// Without a number in a standing section.
pub type Seat = (SectionNo, Option<SeatNo>);

pub enum Wish {
    Named(Vec<Seat>),
    /// The best seats together in one of these sections; in any if there is none.
    Together(BTreeSet<SectionNo>),
    /// These seats, and adjacent ones for further tickets.
    Resized(Vec<Seat>),
    /// As `Resized`, for seats that the reservation no longer has. They must be on sale.
    Again(Vec<Seat>),
    /// As `Resized` if that is possible, and otherwise as `Together` in the same sections of the hall.
    Similar(Vec<Seat>),
}

impl Wish {
    /// `None` if the request names neither seats nor sections.
    pub fn read(
        record: &EventRecord,
        seat_ids: &[String],
        sections: &[String],
        count: usize,
    ) -> Result<Option<Self>, Problem> {
        match (seat_ids.len(), sections.len()) {
            (0, 0) => Ok(None),
            (0, ..=SECTIONS_PER_EVENT_MAX) => {
                let unknown = || Problem::new(Code::SECTION_UNKNOWN, "no such section").at("sections");
                let known = sections.iter().map(|name| record.section_no(name).ok_or_else(unknown));
                Ok(Some(Self::Together(known.collect::<Result<_, _>>()?)))
            }
            (named, 0) if named == count => Ok(Some(Self::Named(read_seats(record, seat_ids)?))),
            (_, 0) => Err(Problem::field(
                "seat_ids",
                format!("{count} seats, one for each ticket"),
            )),
            _ => Err(Problem::field(
                "sections",
                "either sections of the event, or `seat_ids`",
            )),
        }
    }
}

fn read_seats(record: &EventRecord, ids: &[String]) -> Result<Vec<Seat>, Problem> {
    let mut seats = Vec::new();
    for (number, id) in ids.iter().enumerate() {
        let field = || format!("seat_ids[{number}]");
        let unknown = || Problem::new(Code::SEAT_UNKNOWN, "no such seat").at(field());
        let (section, seat) = named_seat(record, id).ok_or_else(unknown)?;
        if seats.contains(&(section, Some(seat))) {
            return Err(Problem::field(field(), "this seat is listed twice"));
        }
        seats.push((section, Some(seat)));
    }
    Ok(seats)
}

pub struct Search<'a> {
    pub context: &'a Context,
    pub record: &'a EventRecord,
    /// The seats that the reservation has at this event. They count as available.
    pub own: &'a [Seat],
    /// The seats of the lines that stay at this event, also of an expired reservation. Their tiers are agreed.
    pub agreed: &'a [Seat],
    /// Number of the seats that the wish is for.
    pub count: usize,
}

impl Search<'_> {
    /// The seats for the wish and the places `kept`, grouped by section. Extras come last.
    pub fn choose(&self, wish: &Wish, kept: &[Seat]) -> Result<Vec<Seat>, Problem> {
        let found = match wish {
            Wish::Named(seats) => Some(seats.clone()),
            Wish::Together(sections) => self.together(sections)?,
            Wish::Resized(seats) => self.resized(seats)?,
            Wish::Again(seats) => match self.resized(seats)? {
                Some(same) if !self.are_available(&same)? => {
                    let detail = "the seats are no longer available; name others, or sections";
                    return Err(Problem::new(Code::SEAT_TAKEN, detail));
                }
                same => same,
            },
            Wish::Similar(seats) => match self.resized(seats)? {
                Some(same) if self.are_available(&same)? => Some(same),
                _ if seats.iter().any(|it| self.record.plan.area(it.0).is_some()) => None,
                _ => self.together(&seats.iter().map(|seat| seat.0).collect())?,
            },
        };
        let detail = "not that many seats are available together";
        let mut seats = found.ok_or_else(|| Problem::new(Code::NOT_ENOUGH_SEATS, detail))?;
        seats.extend_from_slice(kept);
        self.choose_tiers(&mut seats, &self.kept_tiers(wish)?)?;
        // Lines keep their sequence, because a promo code with a limit counts for the first ones.
        seats.sort_by_key(|&(section, _)| {
            let earlier = self.agreed.iter().position(|it| it.0 == section);
            (
                self.record.plan.is_extra(section),
                earlier.unwrap_or(usize::MAX),
                section,
            )
        });
        Ok(seats)
    }

    /// The agreed places that their tiers can still give. An expired reservation has released its places, and others
    /// may have bought the rest of the tier since.
    ///
    /// # Errors
    /// `SEAT_TAKEN` with the present tier, if a renewal that names no seats would cost another price.
    fn kept_tiers(&self, wish: &Wish) -> Result<Vec<Seat>, Problem> {
        let (record, mut kept) = (self.record, self.agreed.to_vec());
        planted!(ChangeLosesPrice => kept.clear());
        if !self.own.is_empty() || kept.is_empty() {
            return Ok(kept);
        }
        let counts = ledger_counts(self.context, record)?;
        let needed = |tier| self.agreed.iter().filter(|it| it.0 == tier).count();
        let is_lost = |&(tier, _): &Seat| {
            let available = counts.get(usize::from(tier.0)).map_or(0, |it| it.available);
            record.plan.area(tier).is_some() && available < needed(tier) as u64
        };
        if let (Wish::Again(_), Some(&(tier, _))) = (wish, kept.iter().find(|it| is_lost(it))) {
            let detail = "the agreed tier is sold out; name sections to renew at the present prices";
            let problem = Problem::new(Code::SEAT_TAKEN, detail).with("area", record.product_name(tier));
            let next = present_tier(self.context, record, tier, needed(tier))?;
            let offer = json!({"section": record.section_name(next), "price": self.plan(next).price.0});
            return Err(if next == tier {
                problem
            } else {
                problem.with("next_tier", offer)
            });
        }
        kept.retain(|it| !is_lost(it));
        Ok(kept)
    }

    /// The places `kept` stay in their tiers, also in a closed area. Further ones get the present tier.
    fn choose_tiers(&self, seats: &mut [Seat], kept: &[Seat]) -> Result<(), Problem> {
        for area in &self.record.details.areas {
            let is_tier = |seat: &Seat| area.sections().any(|it| it == seat.0);
            let mut wanted = seats.iter_mut().filter(|it| is_tier(it));
            for (own, seat) in kept.iter().filter(|it| is_tier(it)).zip(&mut wanted) {
                *seat = *own;
            }
            let further: Vec<_> = wanted.collect();
            if let Some(named) = further.first() {
                let tier = present_tier(self.context, self.record, named.0, further.len())?;
                further.into_iter().for_each(|it| it.0 = tier);
            }
        }
        Ok(())
    }

    fn together(&self, wanted: &BTreeSet<SectionNo>) -> Result<Option<Vec<Seat>>, Problem> {
        let all = (0..).map(SectionNo).take(self.record.plan.sections.len());
        let mut sections: Vec<_> = all
            .filter(|it| {
                if wanted.is_empty() {
                    self.record.plan.area(*it).is_none_or(Area::is_public_admission)
                } else {
                    wanted.contains(it)
                }
            })
            .collect();
        let rank = |section: &SectionNo| {
            let plan = self.plan(*section);
            (
                matches!(plan.layout, Layout::Standing { .. }),
                self.record.seat_rank(plan.tier, plan.price),
            )
        };
        sections.sort_by_key(rank);
        for equal in sections.chunk_by(|one, next| rank(one) == rank(next)) {
            let mut blocks = Vec::new();
            for &section in equal {
                if self.available(section)? < self.count {
                    continue;
                }
                let Some(cells) = self.cells(section, &[])? else {
                    return Ok(Some(vec![(section, None); self.count]));
                };
                blocks.extend(cells.block(self.count).map(|block| (block, section)));
            }
            if let Some((block, section)) = blocks.into_iter().min() {
                return Ok(Some(
                    block.cells.into_iter().map(|cell| seat_at(section, cell)).collect(),
                ));
            }
        }
        Ok(None)
    }

    fn resized(&self, present: &[Seat]) -> Result<Option<Vec<Seat>>, Problem> {
        let mut seats = present.to_vec();
        let sections: BTreeSet<SectionNo> = seats.iter().map(|seat| seat.0).collect();
        for section in sections.into_iter().rev() {
            let Some(cells) = self.cells(section, &[])? else {
                seats.resize(self.count, (section, None));
                break;
            };
            while seats.len() < self.count
                && let Some(cell) = cells.adjacent(&cells_in(&seats, section))
            {
                seats.push(seat_at(section, cell));
            }
        }
        Ok((seats.len() == self.count).then_some(seats))
    }

    fn are_available(&self, seats: &[Seat]) -> Result<bool, Problem> {
        let mut seats = seats.to_vec();
        seats.sort_unstable();
        for part in seats.chunk_by(|one, next| one.0 == next.0) {
            let section = part[0].0;
            let usable = match self.cells(section, part)? {
                Some(cells) => cells_in(part, section)
                    .iter()
                    .filter(|at| cells.usable.get(**at) == Some(&true))
                    .count(),
                None => self.available(section)?,
            };
            if usable < part.len() {
                return Ok(false);
            }
        }
        Ok(true)
    }

    fn plan(&self, section: SectionNo) -> &SectionPlan {
        self.record.plan.section(section).expect("a section of the event")
    }

    fn available(&self, section: SectionNo) -> Result<usize, Problem> {
        if let Some(area) = self.record.details.area_of(section) {
            let own = self.own.iter().filter(|seat| area.sections().any(|it| it == seat.0));
            let places = office_places(area, &ledger_counts(self.context, self.record)?);
            return Ok(own.count() + places as usize);
        }
        let own = self.own.iter().filter(|seat| seat.0 == section).count();
        let (shard, event) = (self.plan(section).shard, self.record.plan.event);
        self.context.read_seats(shard, event, |seats, _| {
            own + seats.section(section).map_or(0, |it| it.counts().available as usize)
        })
    }

    /// `None` for a standing section. Wheelchair spaces are usable only if they are `wanted`, or the reservation has
    /// them.
    fn cells(&self, section: SectionNo, wanted: &[Seat]) -> Result<Option<Cells>, Problem> {
        let (plan, event) = (self.plan(section), self.record.plan.event);
        let Layout::Seated(grid) = &plan.layout else {
            return Ok(None);
        };
        let mut usable: Vec<bool> = self.context.read_seats(plan.shard, event, |seats, _| {
            let states = seats.section(section).into_iter().flat_map(|it| it.states());
            states.map(|state| state == Some(SeatStatus::Available)).collect()
        })?;
        let spaces = grid
            .accessible
            .iter()
            .filter(|seat| !wanted.contains(&(section, Some(**seat))));
        let own = cells_in(self.own, section).into_iter().map(|cell| (cell, true));
        for (cell, is_usable) in spaces.map(|seat| (usize::from(seat.0), false)).chain(own) {
            if let Some(known) = usable.get_mut(cell) {
                *known = is_usable;
            }
        }
        Ok(Some(Cells {
            usable,
            per_row: grid.seats_per_row.into(),
            best_row: grid.best_row.into(),
        }))
    }
}

fn seat_at(section: SectionNo, cell: usize) -> Seat {
    (section, Some(SeatNo(cell as u16)))
}

fn cells_in(seats: &[Seat], section: SectionNo) -> Vec<usize> {
    let numbers = seats.iter().filter(|seat| seat.0 == section).filter_map(|seat| seat.1);
    numbers.map(|number| usize::from(number.0)).collect()
}
