//! The choice of the sale that is checked, and the figures of its forecast with their origins.

use std::sync::Arc;

use api_types::crowd::{BUYING_PERCENT, TICKETS_PER_BUYER};
use api_types::problem::Problem;
use api_types::readiness::{Basis, Figure, NextSale, SaleForecast};
use base::Context;
use catalogue::backend::{read_catalogue, read_people};
use catalogue::{EventRecord, Expectation, text};
use ledger::Timestamp;
use ledger::events::{NEVER, Sale};
use locale::format::known;
use sale::accounts::code_queue::codes_per_second;
use sale::events::sale_state::is_over;

use super::forecast::Demand;
use crate::events::payment_rate;
use crate::phases::tour::Tour;

/// The CPU time of an arrival and of a purchase in µs, from `docs/operators/sizing.md`.
const COSTS_WITH_SIGN_IN: [u64; 2] = [13_800, 54_000];
const COSTS_WITH_CODE_AT_TURN: [u64; 2] = [5_100, 80_000];

/// A sale phase, or a night for the sale of all nights without a phase.
pub(super) struct Opening {
    pub(super) record: Arc<EventRecord>,
    pub(super) opens_at: Timestamp,
}

impl Opening {
    /// The first that has not opened yet, or else the last that has.
    pub(super) fn next(tour: &Tour, now: Timestamp) -> Self {
        let of = |record: &Arc<EventRecord>, opens_at| Self {
            record: record.clone(),
            opens_at,
        };
        let rules = &tour.night.plan.rules;
        let opened_at = match rules.sale {
            Sale::Scheduled => rules.opens_at,
            _ => rules.opens_at.min(now),
        };
        let own = of(&tour.night, opened_at.max(rules.phases_until()));
        let phases = tour.members.phases.iter();
        let mut phases: Vec<_> = phases
            .filter(|it| !it.plan.rules.has_phase_ended(now))
            .map(|it| of(it, it.plan.rules.opens_at))
            .collect();
        if let Some(next) = phases.iter().position(|it| it.opens_at > now) {
            return phases.swap_remove(next);
        }
        phases.pop().filter(|_| own.opens_at >= NEVER).unwrap_or(own)
    }

    pub(super) fn view(&self, tour: &Tour, now: Timestamp) -> NextSale {
        let (night, rules) = (&tour.night, &self.record.plan.rules);
        let is_open_to_all = rules.ballot().is_none() && self.record.details.access.is_none();
        let queue = rules.queue.as_ref().filter(|_| is_open_to_all);
        let slug = night.details.slug().map(str::to_owned);
        NextSale {
            event: slug.unwrap_or_else(|| text::id(night.plan.event.0)),
            phase_number: rules.phase().map(|it| it.number),
            phase_name: rules.phase().map(|_| self.record.name.clone()),
            opens_at: text::time(self.opens_at),
            has_opened: self.opens_at <= now,
            time_zone: known(&night.details.time_zone),
            verify_at_turn: queue.map(|it| it.verify_at_turn),
        }
    }

    /// The tickets and the admission rate of a phase, or else the sums over the nights that still sell. There is no
    /// rate if one of these has no waiting room.
    fn supply(&self, context: &Context, tour: &Tour) -> Result<(u64, Option<u32>), Problem> {
        let (view, now) = (tour.members.view(context, &tour.night)?, context.backend.now());
        let rate = |it: &EventRecord| it.plan.rules.queue.as_ref().map(|it| it.admit_per_minute);
        let id = text::id(self.record.plan.event.0);
        if let Some(phase) = view.phases.iter().find(|it| it.phase_id == id) {
            let tickets = phase.available.iter().map(|it| it.seats).sum();
            return Ok((tickets, rate(&self.record)));
        }
        let (mut tickets, mut rates) = (0, Vec::new());
        for (night, counts) in tour.members.nights.iter().zip(&view.nights) {
            if !night.plan.rules.sale.is_over() && !is_over(night, now) {
                tickets += counts.available;
                rates.push(rate(night));
            }
        }
        let sum = rates.into_iter().reduce(|a, b| Some(a?.saturating_add(b?)));
        Ok((tickets, sum.flatten()))
    }

    /// # Errors
    /// This node has no replica of a shard.
    pub(super) fn forecast(
        &self,
        context: &Context,
        tour: &Tour,
        expected: Expectation,
    ) -> Result<(Demand, SaleForecast), Problem> {
        let (rules, (tickets, rate)) = (&self.record.plan.rules, self.supply(context, tour)?);
        let figure = |known: u32, basis, assumed| match known {
            0 => Figure {
                value: assumed,
                basis: Basis::Assumed,
            },
            _ => Figure {
                value: known.into(),
                basis,
            },
        };
        let stated = |value: u32| Figure {
            value: value.into(),
            basis: Basis::Stated,
        };
        let people = figure(expected.people, Basis::Stated, tickets.max(1));
        let [arrivals, purchases] = assumed_capacity(context, rules.verifies_at_turn());
        let arrivals = figure(expected.arrivals_per_minute, Basis::Measured, arrivals);
        let purchases = figure(expected.purchases_per_minute, Basis::Measured, purchases);
        let admissions = rate.map(stated);
        let payments = payment_rate::served(context, tour.night.organizer).map(stated);
        let emails = emails_per_minute(context);
        let winners = rules.ballot().map_or(u64::MAX, |it| it.winners.into());
        let night = &tour.night.plan.rules;
        let limit = night.buyer_seats_max.min(night.order_seats_max);
        let draw = rules.public_draw().filter(|_| rules.ballot().is_none());
        let demand = Demand {
            people: people.value.min(winners),
            tickets,
            tickets_per_buyer: u32::from(limit).clamp(1, TICKETS_PER_BUYER),
            draw_s: draw.map_or(0, |(beacon, _)| beacon.delay_ms() / 1_000),
            verifies_at_turn: rules.verifies_at_turn(),
            admissions: admissions.map(|it| it.value),
            payments: payments.map(|it| it.value),
            emails: emails.map(|it| it.value),
            arrivals: arrivals.value,
            purchases: purchases.value,
        };
        let forecast = demand.forecast();
        let view = SaleForecast {
            people,
            tickets,
            tickets_per_buyer: demand.tickets_per_buyer,
            buying_percent: BUYING_PERCENT,
            admitted_per_minute: admissions,
            payments_per_minute: payments,
            emails_per_minute: emails,
            arrivals_per_minute: arrivals,
            purchases_per_minute: purchases,
            limited_by: forecast.limited_by,
            people_per_minute: forecast.people_per_minute,
            buyers: forecast.buyers,
            sell_out_s: forecast.sell_out_s,
        };
        Ok((demand, view))
    }
}

/// Arrivals and purchases a minute, if every core node has as many cores as this one.
fn assumed_capacity(context: &Context, verifies_at_turn: bool) -> [u64; 2] {
    let cores = std::thread::available_parallelism().map_or(1, usize::from);
    let nodes = read_catalogue(&*context.backend, |it| it.registry().core_nodes().count());
    let costs = if verifies_at_turn {
        COSTS_WITH_CODE_AT_TURN
    } else {
        COSTS_WITH_SIGN_IN
    };
    // Whole hundreds, because the costs differ much between machines.
    costs.map(|us| (cores * nodes.max(1)) as u64 * 60_000_000 / us / 100 * 100)
}

fn emails_per_minute(context: &Context) -> Option<Figure> {
    let limits = context.config.mail_limits?;
    let value = ((codes_per_second(context) * 60.0).round() as u64).max(1);
    let mail_ms = read_people(&*context.backend, |people, _| people.mail_time_ms());
    let basis = match mail_ms {
        _ if limits.per_minute.map(u64::from) == Some(value) => Basis::Stated,
        Some(_) => Basis::Measured,
        None => Basis::Assumed,
    };
    Some(Figure { value, basis })
}
