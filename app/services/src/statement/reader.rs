//! The orders of a house, added up in slices. Only sums, and the debts for a file, are kept between them.

use std::collections::BTreeMap;
use std::ops::Range;
use std::sync::Arc;

use api_types::problem::Problem;
use catalogue::EventRecord;
use ledger::journal::{Account, Totals};
use ledger::orders::Order;
use ledger::{EventId, OrderId, ShardId, Timestamp};
use locale::Language;

use super::books::Books;
use crate::Context;
use crate::halls::Places;
use crate::lists::money::whole;
use crate::lists::source::PaidOrder;
use crate::lists::{documents, source};
use crate::orders::currency;

/// A slice ends with the part of a shard in which it has reached this number of orders.
const SLICE: usize = 2_000;

/// What is owed for an order at the end of the month.
pub struct Debt {
    pub record: Arc<EventRecord>,
    pub order: OrderId,
    /// Minor units; negative, like the balance of the account.
    pub balance: i64,
}

/// The books by currency, and the debts.
pub type Sums = (BTreeMap<String, Books>, Vec<Debt>);

pub struct Reader {
    context: Context,
    events: BTreeMap<EventId, Arc<EventRecord>>,
    period: Range<Timestamp>,
    lists_debts: bool,
    /// The shards that are left; the last one is being read.
    shards: Vec<ShardId>,
    /// Its next part.
    part: usize,
    books: BTreeMap<String, Books>,
    debts: Vec<Debt>,
}

impl Reader {
    pub fn new(
        context: &Context,
        shards: Vec<ShardId>,
        records: Vec<Arc<EventRecord>>,
        period: Range<Timestamp>,
        lists_debts: bool,
    ) -> Self {
        let events = records.into_iter();
        Self {
            context: context.clone(),
            events: events.map(|record| (record.plan.event, record)).collect(),
            period,
            lists_debts,
            shards,
            part: 0,
            books: BTreeMap::new(),
            debts: Vec::new(),
        }
    }

    /// Adds a slice of orders. Returns the sums after the last one.
    pub fn next(&mut self) -> Result<Option<Sums>, Problem> {
        let context = self.context.clone();
        for (event, orders) in self.next_ids()? {
            let record = self.events[&event].clone();
            let places = Places::of(&context, &record);
            for id in orders {
                if let Some(paid) = source::order(&context, id)? {
                    self.add(&record, &places, &paid)?;
                }
            }
        }
        let sums = || {
            (
                std::mem::take(&mut self.books),
                std::mem::take(&mut self.debts),
            )
        };
        Ok(self.shards.is_empty().then(sums))
    }

    /// Paid orders by event.
    fn next_ids(&mut self) -> Result<BTreeMap<EventId, Vec<OrderId>>, Problem> {
        let (mut ids, mut count) = (BTreeMap::<EventId, Vec<OrderId>>::new(), 0);
        while let Some(&shard) = self.shards.last()
            && count < SLICE
        {
            let visit = |order: &Order| {
                if order.was_paid() && self.events.contains_key(&order.event) {
                    ids.entry(order.event).or_default().push(order.id);
                    count += 1;
                }
            };
            let (context, part) = (&self.context, self.part);
            if context.read(shard, |ledger, _| ledger.visit_orders(part, visit))? {
                self.part += 1;
            } else {
                self.shards.pop();
                self.part = 0;
            }
        }
        Ok(ids)
    }

    fn add(
        &mut self,
        record: &Arc<EventRecord>,
        places: &Places<'_>,
        paid: &PaidOrder,
    ) -> Result<(), Problem> {
        let (period, order) = (&self.period, &paid.order);
        let postings = || paid.postings.iter().filter(|it| it.at < period.end);
        if postings().next().is_none() {
            return Ok(());
        }
        let books = self.books.entry(currency(record)).or_default();
        postings().for_each(|posting| books.add_posting(posting, period.start));
        if has_document(order, period) {
            let issued = documents::of_order(places, order, Language::En)?;
            let issued = issued.iter().filter(|it| period.contains(&it.issued_at));
            issued.for_each(|document| books.add_document(document));
        }
        if self.lists_debts {
            let balance = whole(Totals::of(postings()).balance(Account::Owed));
            self.debts.extend((balance != 0).then(|| Debt {
                record: record.clone(),
                order: order.id,
                balance,
            }));
        }
        Ok(())
    }
}

fn has_document(order: &Order, period: &Range<Timestamp>) -> bool {
    let invoice = order.invoice().unwrap_or_default();
    let mut issued = invoice
        .invoice_numbers()
        .chain(invoice.correction_numbers());
    issued.any(|issued| period.contains(&issued.at()))
}
