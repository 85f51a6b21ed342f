//! The checks that compare a sale's crowd with the rates of mail server, payment account, machine and waiting room.

use api_types::crowd::{ARRIVAL_MINUTES, BUYING_PERCENT};
use api_types::readiness::Verdict::{Fix, Risk};
use api_types::readiness::{Basis, NextSale, SaleForecast};
use locale::Language;
use locale::format::{fill, number};

use super::forecast::Demand;
use super::row::Row;
use crate::texts::ReadyCheckTexts;

pub(super) struct Rates<'a> {
    pub(super) language: Language,
    pub(super) t: &'static ReadyCheckTexts,
    pub(super) sale: &'a NextSale,
    pub(super) demand: &'a Demand,
    pub(super) forecast: &'a SaleForecast,
}

impl Rates<'_> {
    fn number(&self, value: u64) -> String {
        number(self.language, value)
    }

    /// The minutes for the whole crowd at this rate, if people would miss the draw.
    fn excess_minutes(&self, per_minute: u64) -> Option<String> {
        let minutes = self.demand.people.div_ceil(per_minute);
        (minutes > ARRIVAL_MINUTES.into()).then(|| self.number(minutes))
    }

    /// The people who get their turn in the busiest minute.
    fn peak(&self) -> u64 {
        let people = self.demand.people;
        self.demand.admissions.map_or(people, |it| it.min(people))
    }

    fn peak_purchases(&self) -> u64 {
        (self.peak() * u64::from(BUYING_PERCENT) / 100).min(self.forecast.buyers)
    }

    /// `remedy` begins with a lower admission rate, which needs a waiting room.
    fn slow_down(&self, remedy: &'static str) -> &'static str {
        self.demand.admissions.map_or(self.t.no_room_remedy, |_| remedy)
    }

    pub(super) fn mail(&self, is_dev: bool) -> Row {
        let t = self.t;
        let Some(emails) = self.forecast.emails_per_minute else {
            let (verdict, remedy) = if is_dev {
                (Risk, t.trial_mail_remedy)
            } else {
                (Fix, t.no_mail_remedy)
            };
            return Row::new(verdict, t.no_mail, remedy);
        };
        let sends = match emails.basis {
            Basis::Measured => t.sends_measured,
            Basis::Stated => t.sends_stated,
            Basis::Assumed => t.sends_assumed,
        };
        let people = self.number(self.demand.people);
        let row = if self.demand.verifies_at_turn {
            match self.demand.turns_by_mail().filter(|it| *it < self.peak()) {
                Some(most) => {
                    let remedy = fill(t.codes_late_remedy, &[&self.number(most)]);
                    Row::new(Fix, t.codes_late, &remedy)
                }
                None => Row::ready(t.codes_at_turn),
            }
        } else if let Some(minutes) = self.excess_minutes(emails.value) {
            let remedy = match self.sale.verify_at_turn {
                Some(_) => t.verify_at_turn,
                None => t.sign_in_early,
            };
            Row::new(Fix, fill(t.codes_take, &[&minutes, &people]), remedy)
        } else {
            Row::ready(fill(t.codes_in_time, &[&people]))
        };
        row.with_detail(fill(sends, &[&self.number(emails.value)]))
    }

    pub(super) fn payments(&self) -> Row {
        let t = self.t;
        let Some(served) = self.demand.payments else {
            return Row::new(Risk, t.limit_unknown, t.limit_unknown_remedy);
        };
        let needed = self.peak_purchases();
        let figures = fill(t.serves, &[&self.number(served), &self.number(needed)]);
        if needed > served {
            let remedy = self.slow_down(t.payments_wait_remedy);
            Row::new(Risk, t.payments_wait, remedy).with_detail(figures)
        } else {
            Row::ready(figures)
        }
    }

    pub(super) fn machine(&self) -> Row {
        let (t, forecast) = (self.t, self.forecast);
        let (arrivals, purchases) = (forecast.arrivals_per_minute, forecast.purchases_per_minute);
        let of = |basis| match basis {
            Basis::Measured => t.measured,
            _ => t.assumed,
        };
        let takes = [
            &*self.number(arrivals.value),
            of(arrivals.basis),
            &self.number(purchases.value),
            of(purchases.basis),
        ];
        let takes = fill(t.machine_takes, &takes);
        let (found, basis, remedy) = if let Some(minutes) = self.excess_minutes(arrivals.value) {
            let found = fill(t.joins_take, &[&minutes, &self.number(self.demand.people)]);
            (found, arrivals.basis, t.joins_remedy)
        } else if self.peak_purchases() > purchases.value {
            let found = fill(t.purchases_needed, &[&self.number(self.peak_purchases())]);
            (found, purchases.basis, self.slow_down(t.purchases_remedy))
        } else {
            return Row::ready(takes);
        };
        let row = match basis {
            Basis::Measured => Row::new(Fix, found, remedy),
            _ => Row::new(Risk, found, t.rehearse),
        };
        row.with_detail(takes)
    }

    /// `lasts_s` is the time from the opening to the end of a phase.
    pub(super) fn waiting_room(&self, lasts_s: Option<u64>) -> Row {
        let (t, forecast) = (self.t, self.forecast);
        let times = lasts_s.zip(forecast.sell_out_s);
        match self.demand.admissions {
            _ if forecast.tickets == 0 => Row::new(Fix, t.no_tickets, t.no_tickets_remedy),
            Some(0) => Row::new(Fix, t.no_admission, t.raise_rate),
            Some(_) if times.is_some_and(|(lasts_s, needs_s)| lasts_s < needs_s) => {
                Row::new(Risk, t.ends_early, t.ends_early_remedy)
            }
            Some(rate) => Row::ready(fill(t.admits, &[&self.number(rate)])),
            None if self.demand.people > forecast.people_per_minute => {
                Row::new(Risk, t.no_room, t.no_room_remedy).with_detail(t.no_room_detail)
            }
            None => Row::ready(t.no_room_needed),
        }
    }
}
