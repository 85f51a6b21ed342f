//! Payments from statements that a shard has lost. Each pays its order again, or is listed with the amount that the
//! house still has.

use api_types::bank::{BankNoticeKind, BankParty, BankReason};
use api_types::orders::{ExpectedPrice, Price};
use api_types::problem::{Code, Problem};
use ledger::office::OfficeWay;
use ledger::{Money, OrderId};
use probes::planted;
use sale::checkout::pay::{pay_at_office, refuse_other_payment};

use super::traces::{Outflow, OutflowKind};
use super::{is_worth_repeating, money, report};
use crate::bank_statements::booking::{self, Standing, standing};
use crate::bank_statements::notices;
use crate::bank_statements::posting::{self, unfinished};
use crate::bank_statements::records::{Books, Entry, OrderBankState, Record};

/// A finished booking, as its claim records it.
struct Booking<'a> {
    books: &'a Books,
    order: OrderId,
    claim: Record<OrderBankState>,
    price: Price,
    /// Those that no earlier comparison has settled.
    outflows: Vec<&'a Outflow>,
}

pub(super) async fn compare(
    books: &Books,
    order: OrderId,
    claim: Record<OrderBankState>,
    outflows: &[Outflow],
) -> Result<(), Problem> {
    let paid = posting::paid(&books.context, order).await?;
    if paid.is_some_and(|it| it.is_transfer) || planted!(BookingForgotten) {
        return Ok(());
    }
    let unpriced = || Problem::new(Code::BANK_ENTRY_UNKNOWN, "no entry has the order's price");
    let is_unsettled = |it: &&Outflow| !books.has(it.settlement_id(books, order));
    let booking = Booking {
        books,
        order,
        price: claim.content.price.clone().ok_or_else(unpriced)?,
        claim,
        outflows: outflows.iter().filter(is_unsettled).collect(),
    };
    if booking.may_be_repeated() && Box::pin(booking.repeat()).await? {
        let price = money(&booking.price);
        let text = format!("had lost its transfer of {price}, which is booked again");
        return report(books, order, &text).await;
    }
    Box::pin(booking.list()).await
}

impl Booking<'_> {
    /// The minor units that the entry has brought to the order. Release 0.5 has not stored them.
    fn received(&self) -> Money {
        match self.claim.content.amount {
            0 => Money(self.price.amount),
            amount => Money(amount),
        }
    }

    fn sum(&self, is_wanted: impl Fn(&Outflow) -> bool) -> Money {
        let wanted = self.outflows.iter().filter(|it| is_wanted(it));
        wanted.map(|it| Money(it.amount.amount)).sum()
    }

    /// An order that a payout file has refunded in full must not get its tickets again.
    fn may_be_repeated(&self) -> bool {
        let filed = self.sum(|it| matches!(it.kind, OutflowKind::Filed { .. }));
        filed < self.received()
    }

    /// Pays the order in the till of the first booking. Returns `false` if it has ended, has changed, or has another
    /// payment.
    async fn repeat(&self) -> Result<bool, Problem> {
        let (context, id) = (&self.books.context, self.order);
        let method = OfficeWay::Transfer.method(self.books.clerk(self.claim.content.clerk).0);
        let order = context.read(id.home(), |ledger, _| ledger.order(id).cloned())?;
        // The id can belong to a later order.
        let Some(order) = order.filter(|it| Some(it.buyer) == self.claim.person()) else {
            return Ok(false);
        };
        if standing(context, id)?.0 == Standing::Payable {
            let price = ExpectedPrice {
                amount: self.price.amount,
                currency: Some(self.price.currency.clone()),
            };
            match pay_at_office(context, &order, method.clone(), Some(price)).await {
                Ok(_) => {}
                Err(problem) if is_worth_repeating(&problem) => return Err(problem),
                Err(_) => return Ok(false),
            }
            self.books.catch_up_orders().await?;
        }
        let paid = posting::paid(context, id).await?;
        let is_own = context.read(id.home(), |ledger, _| refuse_other_payment(ledger, id, &method).is_ok())?;
        match standing(context, id)?.0 {
            Standing::PaidByTransfer if paid.is_some() => Ok(true),
            Standing::Over | Standing::PaidOtherwise => Ok(false),
            Standing::InPayment if !is_own => Ok(false),
            Standing::Payable | Standing::InPayment | Standing::PaidByTransfer => Err(unfinished()),
        }
    }

    /// Releases the order's claim, and lists the money that has not left the account again. One command stores both.
    async fn list(mut self) -> Result<(), Problem> {
        let (books, order) = (self.books, self.order);
        let restored = &self.claim.content.restored;
        let left = self.sum(|it| !restored.contains(&it.source));
        let rest = self.received().saturating_sub(left);
        let received = Price {
            amount: self.received().0,
            ..self.price.clone()
        };
        let reference = Some(self.claim.party.text.clone()).filter(|it| !it.is_empty());
        // An order id can lose several payments, one in each repair.
        let cause = u128::from(self.claim.revision());
        let (listed, result) = match rest {
            Money::ZERO => {
                let kind = BankNoticeKind::PaymentReturned;
                let mut notice = notices::about(books, kind, order, cause, reference, received.clone());
                (books.next(&mut notice), "has already gone back")
            }
            _ => {
                let id = books.id_of(&format!("lost booking {} {cause}", order.0));
                let mut entry = Record::new(id, self.entry(rest)?, self.claim.party.clone());
                entry.content.reference = reference;
                entry.follow(order, &self.claim);
                (books.next(&mut entry), "is listed for a clerk")
            }
        };
        let settle = |it: &&Outflow| books.next(&mut it.settled(books, order));
        let mut records = Vec::from_iter(self.outflows.iter().map(settle));
        let known = std::mem::take(&mut self.claim.content);
        self.claim.content = OrderBankState {
            has_debit: known.has_debit,
            debits: known.debits,
            spare: known.spare,
            ..OrderBankState::default()
        };
        self.claim.party = BankParty::default();
        records.extend([listed, books.next(&mut self.claim)]);
        let text = format!("has lost its transfer of {}, which {result}", money(&received));
        // The finding comes first, because no later comparison sees the booking.
        report(books, order, &text).await?;
        books.save(None, records).await?;
        books.catch_up().await
    }

    fn entry(&self, rest: Money) -> Result<Entry, Problem> {
        let (claim, now) = (&self.claim.content, self.books.context.backend.now());
        let (standing, due) = standing(&self.books.context, self.order)?;
        let day = if claim.day == 0 { now.0 } else { claim.day };
        let mut entry = Entry {
            amount: self.received().0,
            subject: claim.payment.1,
            price: Some(Price {
                amount: due.map_or(self.price.amount, |due| due.0),
                ..self.price.clone()
            }),
            ..Entry::relisted(day, rest, &self.price.currency)
        };
        entry.reason = match standing {
            _ if claim.has_debit => BankReason::Reversed,
            Standing::Over => BankReason::Late,
            Standing::Payable => booking::compare(&entry).unwrap_or(BankReason::Late),
            Standing::InPayment | Standing::PaidOtherwise => BankReason::Repeated,
            Standing::PaidByTransfer => BankReason::Recorded,
        };
        Ok(entry)
    }
}
