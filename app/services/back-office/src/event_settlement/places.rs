//! The price categories, areas and days of an event, with their capacity, their holds and the rows of their sales.
//!
//! Tickets are counted from the orders, and unsold is what the plan has room for beside them, so reservations change
//! nothing. Areas share places, so the capacity of several is what they can sell together, as in
//! [`sale::events::areas::total`].

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};

use api_types::event_settlement::{SettlementDay, SettlementGroup, SettlementHold, SettlementPlaces, SettlementRow};
use api_types::problem::Problem;
use base::Context;
use base::halls::Places;
use catalogue::Day;
use ledger::SectionNo;
use ledger::events::{ALL_PERCENT, Layout};
use ledger::seats::{Counts, SeatStatus};
use sale::events::browse::{counts_by_section, shards};
use sale::vouchers::text::name_without_code;

use super::sales::{Sales, Sold};
use crate::lists::money::whole;
use crate::lists::query::{category, type_of};

pub struct Capacities<'a> {
    places: &'a Places<'a>,
    sales: &'a Sales,
    /// Blocked seats and imported tickets by section.
    blocked: Vec<u32>,
    /// The seats of named blocks by section and name, without those that were sold or reserved nevertheless.
    holds: BTreeMap<SectionNo, BTreeMap<&'a str, u32>>,
}

impl<'a> Capacities<'a> {
    pub fn read(context: &Context, places: &'a Places<'a>, sales: &'a Sales) -> Result<Self, Problem> {
        let record = places.record();
        let mut holds = BTreeMap::<_, BTreeMap<_, _>>::new();
        for shard in shards(record) {
            for block in &record.details.blocks {
                context.read_seats(shard, record.plan.event, |seats, _| {
                    for (section, seat) in block.seats() {
                        let status = seats.section(section).and_then(|it| it.state_of(seat));
                        if status == Some(SeatStatus::Blocked) {
                            *holds.entry(section).or_default().entry(&*block.name).or_default() += 1;
                        }
                    }
                })?;
            }
        }
        let by_section = counts_by_section(context, record)?;
        Ok(Self {
            places,
            sales,
            blocked: by_section.iter().map(|it| it.blocked as u32).collect(),
            holds,
        })
    }

    fn sections(&self) -> impl Iterator<Item = SectionNo> + use<> {
        (0..).map(SectionNo).take(self.blocked.len())
    }

    /// A section's places with its valid tickets, before shared capacities limit them.
    fn counts(&self, section: SectionNo) -> Counts {
        let at = usize::from(section.0);
        let layout = &self.places.record().plan.sections[at].layout;
        let for_sale = match layout {
            Layout::Seated(_) => layout.capacity().saturating_sub(self.blocked[at]),
            // The plan already lacks the places of imported tickets.
            Layout::Standing { capacity } => *capacity,
        };
        let sales = self.sales.sections.get(&section);
        let sold = sales.map_or(0, |it| it.tickets_sold() + it.complimentary.tickets);
        Counts {
            available: for_sale.saturating_sub(sold),
            sold,
            ..Counts::default()
        }
    }

    /// The groups that admit visitors, and the extras. The categories of the hall come first, the best one at the top.
    pub fn groups(&self) -> (Vec<SettlementGroup>, Vec<SettlementGroup>) {
        let (places, record) = (self.places, self.places.record());
        let mut categories = BTreeMap::<_, Vec<SectionNo>>::new();
        for section in self.sections().filter(|it| record.plan.area(*it).is_none()) {
            let key = (places.zone(section), category(places, section));
            categories.entry(key).or_default().push(section);
        }
        let mut categories = Vec::from_iter(categories);
        categories.sort_by_key(|((zone, _), sections)| (*zone, sections.first().copied()));
        let categories = categories.into_iter();
        let of_hall = |((zone, name), sections): ((u8, String), Vec<SectionNo>)| SettlementGroup {
            name,
            zone: record.details.chart.map(|_| zone),
            night: None,
            places: self.places_of(&sections),
            rows: self.rows(&sections, ""),
        };
        let (mut groups, mut extras) = (Vec::from_iter(categories.map(of_hall)), Vec::new());
        for area in &record.details.areas {
            let is_listed = |at: &usize| *at < area.tiers.len();
            let tiers = area.all_tiers().enumerate();
            let tiers = tiers.filter(|(at, it)| is_listed(at) || self.sales.sections.contains_key(&it.section));
            let sections = Vec::from_iter(area.sections());
            let mut group = SettlementGroup {
                name: area.name.clone(),
                places: self.places_of(&sections),
                rows: tiers.flat_map(|(_, it)| self.rows(&[it.section], &it.name)).collect(),
                ..SettlementGroup::default()
            };
            if area.is_extra() {
                (group.places.capacity, group.places.unsold) = (0, 0);
                group.places.holds.clear();
                extras.push(group);
            } else {
                groups.push(group);
            }
        }
        (groups, extras)
    }

    pub fn admissions(&self) -> SettlementPlaces {
        let plan = &self.places.record().plan;
        self.places_of(&Vec::from_iter(self.sections().filter(|it| !plan.is_extra(*it))))
    }

    /// Places of a day that no area can sell count as unsold.
    pub fn days(&self) -> Vec<SettlementDay> {
        let details = &self.places.record().details;
        let day = |day: &Day| {
            let areas = details.areas.iter();
            let own = areas.filter(|it| !it.is_extra() && it.days.contains(&day.name));
            let mut places = self.places_of(&Vec::from_iter(own.flat_map(|it| it.sections())));
            let unsellable = day.capacity?.saturating_sub(places.capacity);
            places.capacity += unsellable;
            places.unsold += unsellable;
            let name = day.name.clone();
            Some(SettlementDay { name, places })
        };
        details.days.iter().filter_map(day).collect()
    }

    fn places_of(&self, sections: &[SectionNo]) -> SettlementPlaces {
        let (mut places, mut blocked) = (SettlementPlaces::default(), 0u32);
        let mut holds = BTreeMap::<&str, u32>::new();
        for section in sections {
            blocked += self.blocked[usize::from(section.0)];
            for (name, seats) in self.holds.get(section).into_iter().flatten() {
                *holds.entry(name).or_default() += seats;
            }
            if let Some(sales) = self.sales.sections.get(section) {
                places.sold += sales.tickets_sold();
                places.complimentary += sales.complimentary.tickets;
                places.complimentary_scanned += sales.complimentary.scanned;
            }
        }
        let unnamed = blocked.saturating_sub(holds.values().sum());
        holds.extend((unnamed > 0).then_some(("", unnamed)));
        let (plan, own) = (&self.places.record().plan, BTreeSet::from_iter(sections));
        let unsold = plan.places_left(|it| self.counts(it), ALL_PERCENT, |it| own.contains(&it));
        let capacity = holds.values().sum::<u32>() + places.complimentary + places.sold + unsold;
        let hold = |(name, seats): (&str, u32)| SettlementHold {
            name: name.to_owned(),
            seats,
        };
        SettlementPlaces {
            capacity,
            holds: holds.into_iter().map(hold).collect(),
            unsold,
            ..places
        }
    }

    /// By ticket type, the highest price first. Sections without a sale have one row with their present price.
    fn rows(&self, sections: &[SectionNo], tier: &str) -> Vec<SettlementRow> {
        let Some(&first) = sections.first() else {
            return Vec::new();
        };
        let mut rows = BTreeMap::<_, Sold>::new();
        let sales = sections.iter().filter_map(|it| self.sales.sections.get(it));
        for (&(ticket_type, price, discount), sold) in sales.flat_map(|it| &it.sold) {
            let row = rows.entry((ticket_type, Reverse(price), discount)).or_default();
            row.tickets += sold.tickets;
            row.scanned += sold.scanned;
            row.parts.add(&sold.parts);
        }
        if let Some(plan) = self.places.record().plan.section(first).filter(|_| rows.is_empty()) {
            rows.insert((0, Reverse(plan.price), None), Sold::default());
        }
        let rules = &self.places.record().plan.rules;
        let name = |voucher: u16| rules.voucher(voucher).map(|it| name_without_code(rules, it));
        let rows = rows.into_iter();
        rows.map(|((ticket_type, Reverse(price), discount), sold)| SettlementRow {
            tier: tier.to_owned(),
            ticket_type: type_of(self.places, first, ticket_type),
            discount: discount.map(|it| name(it).unwrap_or_default()),
            price: Some(whole(price.0)),
            sold: sold.tickets,
            scanned: sold.scanned,
            amounts: sold.parts.amounts(),
        })
        .collect()
    }
}
