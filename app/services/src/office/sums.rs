//! Takings and payouts by clerk and payment method, from the postings of all shards.

use std::collections::BTreeMap;
use std::ops::Range;

use api_types::problem::Problem;
use catalogue::EventRecord;
use ledger::journal::{PostingKind, Totals, unsigned};
use ledger::office::OfficeWay;
use ledger::{BuyerId, EventId, Ledger, OrderId, Timestamp};

use crate::Context;

/// Till movements that are read under one lock of a replica.
const MOVEMENTS_PER_READ: usize = 500;

pub const ALWAYS: Range<Timestamp> = Timestamp(0)..Timestamp(u64::MAX);

/// ISO 4217.
type Currency = [u8; 3];

/// A clerk, a payment method and a currency.
pub type Key = (BuyerId, OfficeWay, Currency);

/// The sums of all time never become smaller, which closings depend on.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Sum {
    /// Minor units, before refunds.
    pub taken: u64,
    /// Minor units that the clerk has paid out.
    pub returned: u64,
    /// Number of payments.
    pub payments: u32,
}

/// Totals of some events, by currency.
struct Books {
    events: BTreeMap<EventId, Currency>,
    totals: BTreeMap<Currency, Totals>,
}

impl Books {
    fn add_events(&mut self, ledger: &Ledger) {
        for (event, currency) in &self.events {
            if let Some(totals) = ledger.totals(*event) {
                self.totals.entry(*currency).or_default().merge(totals);
            }
        }
    }

    /// Adds the next till movements of a period, and returns the last of them; `None` if there were no more.
    fn add_movements(
        &mut self,
        ledger: &Ledger,
        period: Range<Timestamp>,
        after: Option<(Timestamp, OrderId)>,
    ) -> Option<(Timestamp, OrderId)> {
        let mut last = None;
        for (at, id) in ledger
            .till_movements(period, after)
            .take(MOVEMENTS_PER_READ)
        {
            last = Some((at, id));
            if let Some(order) = ledger.order(id)
                && let Some(currency) = self.events.get(&order.event)
            {
                let totals = self.totals.entry(*currency).or_default();
                let postings = ledger.postings(order);
                let postings = postings.iter().filter(|posting| posting.at == at);
                postings.for_each(|posting| totals.add(posting));
            }
        }
        last
    }

    fn tills(&self) -> BTreeMap<Key, Sum> {
        let mut sums: BTreeMap<Key, Sum> = BTreeMap::new();
        for (currency, totals) in &self.totals {
            for (flow, total) in totals.flows() {
                let Some(till) = flow.debit.till().or(flow.credit.till()) else {
                    continue;
                };
                let sum = sums.entry((till.clerk, till.way, *currency)).or_default();
                let amount = unsigned(total.amount);
                if flow.kind == PostingKind::Payment {
                    sum.taken += amount;
                    sum.payments += u32::try_from(total.postings).unwrap_or(u32::MAX);
                } else {
                    sum.returned += amount;
                }
            }
        }
        sums
    }
}

/// What the tills have taken and paid out in a period, for the events that are wanted.
pub fn sums(
    context: &Context,
    period: Range<Timestamp>,
    is_wanted: impl Fn(&EventRecord) -> bool,
) -> Result<BTreeMap<Key, Sum>, Problem> {
    let records = context.backend.events().into_iter();
    let wanted = records.filter(|record| is_wanted(record));
    let events = wanted.map(|record| (record.plan.event, record.plan.rules.currency));
    let mut books = Books {
        events: events.collect(),
        totals: BTreeMap::new(),
    };
    for shard in context.router()?.shards() {
        if period == ALWAYS {
            context.read(shard, |ledger, _| books.add_events(ledger))?;
            continue;
        }
        let mut after = None;
        while let Some(last) = context.read(shard, |ledger, _| {
            books.add_movements(ledger, period.clone(), after)
        })? {
            after = Some(last);
        }
    }
    Ok(books.tills())
}
