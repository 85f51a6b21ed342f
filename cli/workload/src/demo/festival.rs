//! `usher demo --festival`: three days whose capacities day tickets and passes share, in price tiers and with extras.
//!
//! The audit (P1) compares the buyers' requests and paid orders with the capacities that the demo has asked for. It
//! does not use the cluster's pools.

use std::collections::BTreeMap;
use std::sync::{Mutex, MutexGuard, PoisonError};

use api_types::events::{Area, AreaKind, CountsView, CreateRequest, Day, EventView, PriceTier};
use api_types::problem::Code;
use ops::verify::online::{ClientOrder, OrderOutcome, Promise, VerificationReport};
use serde::Serialize;

use super::Options;
use super::seat_choice::SeatRequest;
use super::stadium::demo_event;
use crate::client::now_ms;
use crate::client::open_event::rfc3339;
use crate::random::Rng;

pub const DAYS: [&str; 3] = ["Friday", "Saturday", "Sunday"];
const HOUR_MS: i64 = 3_600_000;
/// Share of the orders that ask for each extra.
const EXTRA_PERCENT: u8 = 30;

/// Places by the name of their section.
type Places = BTreeMap<String, u64>;

pub struct Festival {
    /// Those of the days come first.
    limits: Vec<Limit>,
    /// The sections of tickets.
    admissions: Vec<String>,
    /// The places of all requests that were sent and not refused. The cluster cannot have taken more.
    requested: Mutex<Places>,
}

/// The capacity of a day, an area or a tier.
struct Limit {
    name: String,
    capacity: u64,
    sections: Vec<String>,
}

#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct LimitReport {
    pub name: String,
    pub capacity: u64,
    pub sold: u64,
}

/// The event, with `options.seats` places on each day.
pub fn event(options: &Options) -> CreateRequest {
    let part = |divisor: u32| Some((options.seats / divisor).max(1));
    let tier = |name: &str, price, quantity| PriceTier {
        name: Some(name.to_owned()),
        price,
        quantity,
        ..PriceTier::default()
    };
    let area = |name: &str, days: &[&str], capacity, tiers| Area {
        name: name.to_owned(),
        days: days.iter().map(|it| (*it).to_owned()).collect(),
        capacity,
        tiers,
        ..Area::default()
    };
    let extra = |name, capacity, price| Area {
        kind: AreaKind::Extra,
        needs_ticket: true,
        ..area(name, &[], capacity, vec![tier("Regular", price, None)])
    };
    let tickets = DAYS.map(|day| {
        area(
            day,
            &[day],
            None,
            vec![tier("Early", 5_900, part(20)), tier("Regular", 6_900, None)],
        )
    });
    let tiers = vec![
        tier("Early", 9_900, part(20)),
        tier("Regular", 12_900, part(10)),
        tier("Late", 14_900, None),
    ];
    let others = [
        area("Weekend", &DAYS, part(2), tiers),
        extra("Camping", part(5), 1_500),
        extra("Parking", part(10), 1_000),
    ];
    let now = now_ms();
    let days = (30..).zip(DAYS).map(|(number, name)| Day {
        name: name.to_owned(),
        starts_at: rfc3339(now + 24 * number * HOUR_MS),
        ends_at: rfc3339(now + (24 * number + 14) * HOUR_MS),
        capacity: Some(options.seats),
    });
    CreateRequest {
        name: "Usher demo: the festival".to_owned(),
        sections: None,
        spread: None,
        areas: tickets.into_iter().chain(others).collect(),
        days: days.collect(),
        ..demo_event(options)
    }
}

/// One to four tickets of the current tier of an area, and often extras. `None` if the page shows no ticket.
pub fn choose(event: &EventView, rng: &mut Rng) -> Option<SeatRequest> {
    let offer = |area, count: u64| {
        let mut counts = (1..=count).rev();
        counts.find_map(|count| Some((event.tier_for(area, count)?.name.clone(), count)))
    };
    let (extras, tickets): (Vec<_>, Vec<_>) = event.areas.iter().partition(|it| it.is_extra());
    let count = 1 + rng.below(4);
    let tickets: Vec<_> = tickets.into_iter().filter_map(|it| offer(it, count)).collect();
    let mut wanted = vec![tickets.get(rng.index(tickets.len()))?.clone()];
    let extras = extras.into_iter().filter(|_| rng.percent(EXTRA_PERCENT));
    wanted.extend(extras.filter_map(|it| offer(it, 1)));
    Some(SeatRequest::Areas(wanted))
}

/// The sections of an area's tiers, as the API names them.
fn sections(area: &Area) -> impl Iterator<Item = String> {
    area.tiers.iter().enumerate().map(|(at, tier)| match &tier.name {
        Some(name) if at > 0 => format!("{} – {name}", area.name),
        _ => area.name.clone(),
    })
}

impl Limit {
    fn new(name: String, capacity: Option<u32>, sections: Vec<String>) -> Option<Self> {
        let capacity = capacity?.into();
        Some(Self {
            name,
            capacity,
            sections,
        })
    }

    fn sum(&self, places: &Places) -> u64 {
        self.sections.iter().filter_map(|it| places.get(it)).sum()
    }
}

impl Festival {
    pub fn new(event: &CreateRequest) -> Self {
        let tickets = || event.areas.iter().filter(|it| !it.is_extra());
        let mut limits = Vec::new();
        for day in &event.days {
            let of_day = tickets().filter(|it| it.days.contains(&day.name));
            limits.extend(Limit::new(
                day.name.clone(),
                day.capacity,
                of_day.flat_map(sections).collect(),
            ));
        }
        for area in &event.areas {
            limits.extend(Limit::new(area.name.clone(), area.capacity, sections(area).collect()));
            for (tier, section) in area.tiers.iter().zip(sections(area)) {
                let name = format!("{} ({})", area.name, tier.name.as_deref().unwrap_or_default());
                limits.extend(Limit::new(name, tier.quantity, vec![section]));
            }
        }
        Self {
            limits,
            admissions: tickets().flat_map(sections).collect(),
            requested: Mutex::default(),
        }
    }

    fn requested(&self) -> MutexGuard<'_, Places> {
        self.requested.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// To be called before a request is sent.
    pub fn add_request(&self, wanted: &[(String, u64)]) {
        add(&mut self.requested(), wanted);
    }

    /// Withdraws a request that was refused for lack of places. That breaks P1 if they fit beside those of all other
    /// requests.
    pub fn add_refusal(&self, wanted: &[(String, u64)], code: &str, findings: &mut VerificationReport) {
        if code != Code::NOT_ENOUGH_SEATS.error {
            return;
        }
        let mut requested = self.requested();
        let applies = |limit: &&Limit| wanted.iter().any(|(it, _)| limit.sections.contains(it));
        if self
            .limits
            .iter()
            .filter(applies)
            .all(|it| it.sum(&requested) <= it.capacity)
        {
            findings.add_violation(
                Promise::P1,
                format!("a buyer was refused {wanted:?}, which the capacities allow"),
            );
        }
        for (section, count) in wanted {
            requested.entry(section.clone()).and_modify(|it| *it -= count);
        }
    }

    /// Nothing is oversold, and a festival that is sold out has sold every place of every day. `counts`: those of the
    /// event's page.
    pub fn audit(
        &self,
        orders: &[ClientOrder],
        counts: CountsView,
        findings: &mut VerificationReport,
    ) -> Vec<LimitReport> {
        let mut paid = Places::new();
        for order in orders
            .iter()
            .filter(|it| matches!(it.outcome, OrderOutcome::Paid { .. }))
        {
            add(&mut paid, &order.seats.standing);
        }
        let tickets: u64 = self.admissions.iter().filter_map(|it| paid.get(it)).sum();
        if tickets != counts.sold {
            let what = format!("buyers have paid for {tickets} tickets, but the API reports {counts:?}");
            findings.add_violation(Promise::P1, what);
        }
        let is_sold_out = counts.available == 0 && counts.held == 0;
        let reports = self.limits.iter().enumerate().map(|(at, limit)| {
            let (name, capacity, sold) = (limit.name.clone(), limit.capacity, limit.sum(&paid));
            if sold > capacity || sold < capacity && is_sold_out && at < DAYS.len() {
                findings.add_violation(Promise::P1, format!("{name} has sold {sold} of {capacity} places"));
            }
            LimitReport { name, capacity, sold }
        });
        reports.collect()
    }
}

fn add(places: &mut Places, more: &[(String, u64)]) {
    for (section, count) in more {
        *places.entry(section.clone()).or_default() += count;
    }
}

#[cfg(test)]
mod tests {
    use ops::verify::online::client_record::OrderSeats;

    use super::*;

    #[test]
    fn a_refusal_of_places_that_fit_an_oversold_day_and_an_unsold_place_break_p1() {
        let places = |section: &str, count| vec![(section.to_owned(), count)];
        let is_broken = |(day_tickets, refused): (u64, u64)| {
            let admissions = vec!["Friday".to_owned(), "Weekend".to_owned()];
            let festival = Festival {
                limits: Vec::from_iter(Limit::new("Friday".to_owned(), Some(5), admissions.clone())),
                admissions,
                requested: Mutex::default(),
            };
            let (mut findings, passes) = (VerificationReport::default(), places("Weekend", 3));
            festival.add_request(&passes);
            festival.add_request(&places("Friday", refused));
            festival.add_refusal(&places("Friday", refused), Code::NOT_ENOUGH_SEATS.error, &mut findings);
            let order = ClientOrder {
                order: String::new(),
                event: String::new(),
                seats: OrderSeats {
                    numbered: Vec::new(),
                    standing: [passes, places("Friday", day_tickets)].concat(),
                },
                amount: 1,
                currency: String::new(),
                outcome: OrderOutcome::Paid { tickets: Vec::new() },
            };
            let counts = CountsView {
                sold: 3 + day_tickets,
                ..CountsView::default()
            };
            festival.audit(&[order], counts, &mut findings);
            findings.is_broken()
        };
        assert_eq!(
            [(2, 3), (2, 2), (3, 3), (1, 3)].map(is_broken),
            [false, true, true, true]
        );
    }
}
