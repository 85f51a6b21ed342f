//! The orders of an event, added up in slices. Only sums, and the debts for a file, are kept between them.

use std::collections::BTreeMap;
use std::ops::Range;
use std::sync::Arc;

use api_types::orders::currency;
use api_types::problem::Problem;
use base::archive::OpenEvent;
use base::halls::Places;
use catalogue::EventRecord;
use catalogue::archive::ArchivedEvent;
use ledger::journal::{Account, Totals};
use ledger::orders::Order;
use ledger::payments::DEFAULT_ACCOUNT;
use ledger::{OrderId, Timestamp};
use locale::Language;

use super::books::Books;
use crate::lists::documents;
use crate::lists::money::whole;
use crate::lists::source::{self, PaidOrder};

/// Orders of a slice.
const SLICE: usize = 2_000;

/// The amount that is owed for an order at the end of the month.
pub struct Debt {
    pub record: Arc<EventRecord>,
    pub order: OrderId,
    /// Minor units; negative, like the balance of the account.
    pub balance: i64,
}

#[derive(Default)]
pub struct Sums {
    /// By currency.
    pub books: BTreeMap<String, Books>,
    pub debts: Vec<Debt>,
}

impl Sums {
    pub fn merge(&mut self, other: Self) {
        for (currency, books) in other.books {
            self.books.entry(currency).or_default().merge(books);
        }
        self.debts.extend(other.debts);
    }

    /// Adds an event whose postings have ended before the month. Nothing is owed for it, or it would not be archived.
    pub fn add_earlier(&mut self, archived: &ArchivedEvent) {
        for sum in &archived.contents.accounts {
            let currency = archived.currency.into_iter().map(char::from).collect();
            self.books.entry(currency).or_default().add_earlier(sum);
        }
    }
}

pub(super) struct Reader {
    event: OpenEvent,
    period: Range<Timestamp>,
    lists_debts: bool,
    /// The orders that are left; `None` before the first slice.
    orders: Option<Vec<OrderId>>,
    sums: Sums,
}

impl Reader {
    pub fn new(event: OpenEvent, period: Range<Timestamp>, lists_debts: bool) -> Self {
        Self {
            event,
            period,
            lists_debts,
            orders: None,
            sums: Sums::default(),
        }
    }

    /// Adds a slice of orders. Returns the sums after the last one.
    pub fn next(&mut self) -> Result<Option<Sums>, Problem> {
        let (context, record) = (self.event.context.clone(), self.event.record.clone());
        let mut orders = match self.orders.take() {
            Some(orders) => orders,
            None => source::orders(&context, &record)?,
        };
        if orders.is_empty() {
            return Ok(Some(std::mem::take(&mut self.sums)));
        }
        let places = Places::of(&context, &record)?;
        for id in orders.split_off(orders.len().saturating_sub(SLICE)) {
            if let Some(paid) = source::order(&context, id)?.filter(|it| it.order.was_paid()) {
                self.add(&record, &places, &paid)?;
            }
        }
        self.orders = Some(orders);
        Ok(None)
    }

    fn add(&mut self, record: &Arc<EventRecord>, places: &Places<'_>, paid: &PaidOrder) -> Result<(), Problem> {
        let (period, order) = (&self.period, &paid.order);
        let postings = || paid.postings.iter().filter(|it| it.at < period.end);
        if postings().next().is_none() {
            return Ok(());
        }
        let books = self.sums.books.entry(currency(record)).or_default();
        let account = paid.payment_account.as_deref().unwrap_or(DEFAULT_ACCOUNT);
        postings().for_each(|posting| books.add_posting(posting, account, period.start));
        if has_document(order, period) {
            let issued = documents::of_order(places, order, Language::EN)?;
            let issued = issued.iter().filter(|it| period.contains(&it.issued_at));
            issued.for_each(|document| books.add_document(document));
        }
        if self.lists_debts {
            let balance = whole(Totals::of(postings()).balance(Account::Owed));
            self.sums.debts.extend((balance != 0).then(|| Debt {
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
    let mut issued = invoice.invoice_numbers().chain(invoice.correction_numbers());
    issued.any(|issued| period.contains(&issued.at()))
}
