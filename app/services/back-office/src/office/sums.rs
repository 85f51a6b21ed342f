//! Takings and payouts by clerk and payment method, from the postings of all shards and of the archive.

use std::collections::BTreeMap;
use std::ops::Range;
use std::sync::Arc;

use api_types::problem::Problem;
use base::Context;
use base::archive::{AnyEvent, MoveWatch};
use catalogue::archive::{ArchivedEvent, TillSum};
use ledger::journal::Totals;
use ledger::office::OfficeWay;
use ledger::{BuyerId, EventId, Ledger, Money, OrderId, Timestamp};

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
    /// The money that the clerk has taken, before refunds, and that of cancelled payouts.
    pub taken: Money,
    /// The money that the clerk has paid out.
    pub returned: Money,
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
        for (at, id) in ledger.till_movements(period, after).take(MOVEMENTS_PER_READ) {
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

    /// Adds what the tills have taken and paid out in a period to `sums`.
    fn read(
        context: &Context,
        events: BTreeMap<EventId, Currency>,
        period: &Range<Timestamp>,
        sums: &mut Sums,
    ) -> Result<(), Problem> {
        let totals = BTreeMap::new();
        let mut books = Self { events, totals };
        for shard in context.router()?.shards() {
            if *period == ALWAYS {
                context.read(shard, |ledger, _| books.add_events(ledger))?;
                continue;
            }
            let mut after = None;
            while let Some(last) =
                context.read(shard, |ledger, _| books.add_movements(ledger, period.clone(), after))?
            {
                after = Some(last);
            }
        }
        for (currency, totals) in &books.totals {
            add(sums, &TillSum::all_of(totals), *currency);
        }
        Ok(())
    }
}

type Sums = BTreeMap<Key, Sum>;

fn add(sums: &mut Sums, tills: &[TillSum], currency: Currency) {
    for till in tills {
        let sum = sums.entry((till.clerk, till.way, currency)).or_default();
        sum.taken += till.taken;
        sum.returned += till.returned;
        sum.payments += till.payments;
    }
}

/// Sums, and the archived events that are not in them because only their files show which postings lie in the period.
type Partial = (Sums, Vec<Arc<ArchivedEvent>>);

/// `None` if a live event has moved.
fn without_files(
    context: &Context,
    events: Vec<AnyEvent>,
    period: &Range<Timestamp>,
) -> Result<Option<Partial>, Problem> {
    let (mut sums, mut live, mut rest) = (Sums::new(), BTreeMap::new(), Vec::new());
    for event in events {
        let AnyEvent::Archived(archived) = event else {
            live.insert(event.id(), event.currency());
            continue;
        };
        let contents = &archived.contents;
        let times = [contents.first_posting_at, contents.last_posting_at];
        if times.iter().flatten().all(|at| period.contains(at)) {
            add(&mut sums, &contents.tills, archived.currency);
        } else if !contents.tills.is_empty() && archived.has_postings_in(period) {
            rest.push(archived);
        }
    }
    let Some(watch) = MoveWatch::begin(context, live.keys().copied().collect())? else {
        return Ok(None);
    };
    Books::read(context, live, period, &mut sums)?;
    Ok((!watch.has_moved(context)?).then_some((sums, rest)))
}

/// Takings and payouts of the tills in a period, for the events that are selected by their id and house. Each event
/// counts exactly once, also while it is archived or restored. The sums of all time open no file.
pub async fn sums(
    context: &Context,
    period: Range<Timestamp>,
    is_wanted: impl Fn(EventId, u128) -> bool,
) -> Result<BTreeMap<Key, Sum>, Problem> {
    let attempt = || {
        let (owned, events, period) = (context.clone(), context.any_events(&is_wanted), period.clone());
        let add_up = move || without_files(&owned, events, &period);
        async move { context.calculations.run(None, add_up).await? }
    };
    let (mut sums, rest) = Box::pin(context.until_unmoved(attempt)).await?;
    for archived in rest {
        let (archive, period) = (context.in_archive(&archived).await?, period.clone());
        let events = [(archived.event, archived.currency)].into();
        let add_up = move || Books::read(&archive, events, &period, &mut sums).map(|()| sums);
        sums = context.calculations.run(None, add_up).await??;
    }
    Ok(sums)
}
