//! A clerk's open till: the takings since their last closing.
//!
//! It is everything that was ever recorded for the person, less what their closings contain. So a payment is in exactly
//! one closing, also if the clocks of two nodes differ.

use std::collections::BTreeMap;
use std::sync::Arc;

use api_types::office::{OpenSum, OpenTill};
use api_types::problem::Problem;
use base::Context;
use base::archive::AnyEvent;
use catalogue::{ClosedSum, Closing, text};
use ledger::office::OfficeWay;
use ledger::{BuyerId, EventId, Money};
use people::HouseId;

use super::NumberedClosings;
use super::content::Content;
use crate::office::sums::{ALWAYS, Sum, sums};

/// Without any sale, there is a till in the currency of the last event, or in this one.
const CURRENCY: &str = "EUR";

pub struct Till {
    /// ISO 4217.
    pub currency: String,
    /// Number of the person's latest closing, or 0.
    pub after: u32,
    last: Option<Arc<Closing>>,
    sums: BTreeMap<OfficeWay, Sum>,
}

/// The person's tills in all currencies in which they have ever taken or paid out money for the house; at least one.
pub async fn all_of(
    context: &Context,
    house: HouseId,
    clerk: BuyerId,
    known: &NumberedClosings,
) -> Result<Vec<Till>, Problem> {
    let is_own = move |_: EventId, organizer: u128| organizer == house.0;
    let all = sums(context, ALWAYS, is_own).await?;
    let mut by_currency: BTreeMap<String, BTreeMap<OfficeWay, Sum>> = BTreeMap::new();
    for ((_, way, currency), sum) in all.into_iter().filter(|((known, ..), _)| *known == clerk) {
        let currency = currency.into_iter().map(char::from).collect();
        by_currency.entry(currency).or_default().insert(way, sum);
    }
    if by_currency.is_empty() {
        let own = context.any_events(is_own);
        let last = own.iter().max_by_key(|event| (event.created_at(), event.id()));
        let name = |event: &AnyEvent| event.currency().into_iter().map(char::from).collect();
        let usual = last.map_or(CURRENCY.to_owned(), name);
        by_currency.insert(usual, BTreeMap::new());
    }
    let tills = by_currency.into_iter().map(|(currency, recorded)| {
        let mut till = Till::empty(currency, clerk, known);
        let closed = known.iter().map(|(_, closing)| &**closing);
        let closed = closed.filter(|closing| till.is_of(clerk, closing));
        let closed: Vec<ClosedSum> = closed.flat_map(|closing| closing.sums.iter().copied()).collect();
        till.sums = recorded;
        for (way, sum) in &mut till.sums {
            let closed = closed.iter().filter(|closed| closed.way == number(*way));
            for closed in closed {
                sum.taken = sum.taken.saturating_sub(closed.taken);
                sum.returned = sum.returned.saturating_sub(closed.returned);
                sum.payments = sum.payments.saturating_sub(closed.payments);
            }
        }
        till
    });
    Ok(tills.collect())
}

impl Till {
    /// A till without any new payments.
    pub fn empty(currency: String, clerk: BuyerId, known: &NumberedClosings) -> Self {
        let mut till = Self {
            currency,
            after: 0,
            last: None,
            sums: BTreeMap::new(),
        };
        let mut latest = known.iter().rev();
        if let Some((number, closing)) = latest.find(|(_, closing)| till.is_of(clerk, closing)) {
            till.after = *number;
            till.last = Some(closing.clone());
        }
        till
    }

    fn is_of(&self, clerk: BuyerId, closing: &Closing) -> bool {
        closing.clerk == clerk && closing.currency == self.currency
    }

    /// Differs whenever something was paid, returned or closed.
    pub fn seen(&self) -> String {
        let sums = self.sums.iter().map(|(way, sum)| {
            let Sum {
                taken,
                returned,
                payments,
            } = sum;
            format!(".{}-{taken}-{returned}-{payments}", number(*way))
        });
        format!("{}{}", self.after, sums.collect::<String>())
    }

    /// The sums as a closing keeps them, with what was counted. There is always one for cash.
    pub fn closed(&self, counted: Money, terminal: Option<Money>) -> Vec<ClosedSum> {
        let closed = |way: OfficeWay| {
            let sum = self.sums.get(&way).copied().unwrap_or_default();
            let closed = ClosedSum {
                way: number(way),
                taken: sum.taken,
                returned: sum.returned,
                payments: sum.payments,
                counted: match way {
                    OfficeWay::Cash => Some(counted),
                    OfficeWay::Card => terminal,
                    OfficeWay::Transfer => None,
                },
            };
            Some(closed).filter(|closed| sum != Sum::default() || closed.counted.is_some())
        };
        OfficeWay::ALL.into_iter().filter_map(closed).collect()
    }
}

pub fn open_till(context: &Context, till: &Till) -> OpenTill {
    let sums = till.sums.iter();
    let sums = sums.filter(|(_, sum)| **sum != Sum::default());
    let last = till.last.as_ref();
    let cash = |last: &Arc<Closing>| {
        let mut sums = last.sums.iter();
        sums.find(|sum| sum.way == number(OfficeWay::Cash))?.counted
    };
    OpenTill {
        currency: till.currency.clone(),
        since: last.map(|last| text::time(last.at)),
        till: last.map(|last| Content::open(context, &last.content).till),
        left: last.and_then(cash).map(|left| left.0),
        sums: sums
            .map(|(way, sum)| OpenSum {
                method: way.name().into(),
                taken: sum.taken.0,
                returned: sum.returned.0,
                payments: sum.payments,
            })
            .collect(),
        seen: till.seen(),
    }
}

/// See [`ClosedSum::way`].
fn number(way: OfficeWay) -> u8 {
    match way {
        OfficeWay::Cash => 1,
        OfficeWay::Card => 2,
        OfficeWay::Transfer => 3,
    }
}

/// The way with a number of [`ClosedSum::way`]; `None` for those of later releases.
pub fn way(wanted: u8) -> Option<OfficeWay> {
    let mut ways = OfficeWay::ALL.into_iter();
    ways.find(|way| number(*way) == wanted)
}
