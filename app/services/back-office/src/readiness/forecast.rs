//! The time in which a sale sells out, for buyers who act as [`api_types::crowd`] assumes.
//!
//! People get their turn at the lowest of the rates, and the last buyer then needs the time to choose and to pay. The
//! waiting room's limit of two people per available seat adds nothing: it begins only after enough buyers for the
//! remaining seats have been admitted.

use api_types::crowd::{BUYING_PERCENT, CHOOSING_S, PAYING_S};
use api_types::readiness::SaleLimit;

/// With verification at the turn, sign-in codes share the mail server with the emails of tickets.
const EMAILS_PER_ADMISSION: u64 = 2;

/// Rates are per minute. One that is `None` sets no limit.
#[derive(Clone, Copy, Debug)]
pub struct Demand {
    /// The people who can get a turn: the crowd, or the winners of a ballot.
    pub people: u64,
    pub tickets: u64,
    /// At least 1.
    pub tickets_per_buyer: u32,
    /// The time from the opening to the first admission.
    pub draw_s: u64,
    pub verifies_at_turn: bool,
    pub admissions: Option<u64>,
    pub payments: Option<u64>,
    pub emails: Option<u64>,
    pub arrivals: u64,
    pub purchases: u64,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Forecast {
    pub limited_by: SaleLimit,
    pub people_per_minute: u64,
    /// The people for whom there are tickets.
    pub buyers: u64,
    pub sell_out_s: Option<u64>,
}

impl Demand {
    /// The people a minute for whom the mail server has sign-in codes.
    pub(super) fn turns_by_mail(&self) -> Option<u64> {
        let per_turn = if self.verifies_at_turn { EMAILS_PER_ADMISSION } else { 1 };
        self.emails.map(|emails| emails.div_ceil(per_turn))
    }

    pub fn forecast(&self) -> Forecast {
        let people_for = |buyers: u64| (buyers * 100).div_ceil(BUYING_PERCENT.into());
        let machine = self.arrivals.min(people_for(self.purchases));
        let others = [
            (SaleLimit::Emails, self.turns_by_mail()),
            (SaleLimit::Payments, self.payments.map(people_for)),
            (SaleLimit::Admission, self.admissions),
        ];
        let (mut limited_by, mut people_per_minute) = (SaleLimit::Machine, machine);
        for (limit, rate) in others {
            if let Some(rate) = rate.filter(|rate| *rate <= people_per_minute) {
                (limited_by, people_per_minute) = (limit, rate);
            }
        }
        let buyers = self.tickets.div_ceil(self.tickets_per_buyer.into());
        let turns = people_for(buyers);
        let sells_out = (1..=self.people).contains(&turns) && people_per_minute > 0;
        let fixed_s = self.draw_s + u64::from(CHOOSING_S + PAYING_S);
        Forecast {
            limited_by,
            people_per_minute,
            buyers: buyers.min(self.people),
            sell_out_s: sells_out.then(|| fixed_s + turns * 60 / people_per_minute),
        }
    }
}
