//! The billing address of an invoice.
//!
//! The address is personal data, so it is kept in the people's store. Until an invoice uses it, it expires like the
//! buyer's other checkout answers. Afterwards it is kept for the statutory retention period.
//!
//! An address given before the payment appears on the first document. Each later address cancels and replaces the
//! issued invoices.
//!
//! A change has two steps. First the people's store saves the new address by compare-and-set, and then the ledger
//! issues the documents. An address saved for a replacement invoice is never overwritten, because the second step may
//! still be in flight. The next request completes that step before it makes its own change. So each invoice number has
//! exactly one recipient.

use api_types::problem::{Code, Problem};
use api_types::receipts::Address;
use api_types::versions::VersionQuery;
use base::auth::{AuditContext, Task};
use base::identity::{Caller, Role};
use base::versions::{self, retry_on_conflict};
use base::{Context, rejections};
use bytes::Bytes;
use catalogue::EventRecord;
use catalogue::backend::{SYSTEM, read_people};
use ledger::command::Command;
use ledger::limits::INVOICE_RECIPIENTS_MAX;
use ledger::orders::Order;
use ledger::outcome::OrderPhase;
use ledger::{BuyerId, EventId, OrderId, Timestamp};
use people::limits::INVOICE_ADDRESS_BYTES_MAX;
use people::{InvoiceAddress, PeopleCommand};

use super::address_fields::{LINE_CHARS_MAX, country, line, postcode};
use super::recipients::{self, Contact, Recipient, Recipients, open_recipients, seal_recipients};
use super::{addressee, facts, pro_forma, vat_id};
use crate::orders::corrections::report_correction;
use crate::orders::find::read_local;
use crate::orders::{FoundOrder, find_as_customer, find_visible};

const DAY_MS: u64 = 24 * 3_600_000;

/// The number of days during which a buyer can add or correct an order's billing address. They count from the event or
/// from the payment, whichever is later.
const CHANGED_DAYS: u64 = 60;

/// How long a billing address that no invoice uses is kept after the period for changing it has ended.
const KEPT_DAYS: u64 = 366;

/// How many days the billing address of an order is kept if no payment was attempted.
const UNPAID_DAYS: u64 = 7;

const REFERENCE_CHARS_MAX: usize = 100;

pub fn read_address(address: Address) -> Result<Address, Problem> {
    let id = vat_id::read("vat_id", address.vat_id.as_deref())?;
    let country = country("country", &address.country)?;
    Ok(Address {
        company: line("company", &address.company, LINE_CHARS_MAX)?,
        address: line("address", &address.address, LINE_CHARS_MAX)?,
        postcode: postcode("postcode", &address.postcode, &country)?,
        town: line("town", &address.town, LINE_CHARS_MAX)?,
        country,
        vat_id: Some(id).filter(|id| !id.is_empty()),
        reference: match address.reference.as_deref().map_or("", str::trim) {
            "" => None,
            reference => Some(line("reference", reference, REFERENCE_CHARS_MAX)?),
        },
    })
}

/// The time until which the buyer can add or correct the billing address. `None` if the event has no tax details,
/// because then no invoice can be issued to a company.
pub(super) fn changed_until(record: &EventRecord, order: &Order, now: Timestamp) -> Option<Timestamp> {
    let invoice = order.invoice();
    let facts = match &invoice {
        Some(invoice) => facts::of_invoice(record, invoice.facts)?.tax,
        None => record.details.tax.clone(),
    };
    facts?;
    let paid_at = match invoice {
        Some(invoice) => invoice.issued.at(),
        // An order that was paid before there were invoices, or that costs nothing.
        None if order.phase() != OrderPhase::Held => return None,
        None => now,
    };
    let details = &record.details;
    let event = details.ends_at.or(details.starts_at);
    let last = event.map_or(paid_at, |event| event.max(paid_at));
    Some(last.plus_ms(CHANGED_DAYS * DAY_MS))
}

/// Whether an order's invoices can be cancelled and reissued with another billing address. Some invoiced amount must
/// still be unrefunded, such as €20 of an invoice of €50. Also, the order must not have reached the limit of address
/// changes; `recipient` is the number of changes so far.
fn can_reissue(order: &Order, recipient: u8) -> bool {
    order.invoice().is_some_and(|invoice| {
        let left = invoice.remainders(order, usize::MAX);
        recipient < INVOICE_RECIPIENTS_MAX && left.iter().any(|left| left.is_positive())
    })
}

/// Whether a receipt or an invoice has been issued for the order. If so, changing the billing address requires
/// cancelling that document and issuing a replacement.
fn is_issued(order: &Order, stored: &Stored) -> bool {
    stored.saved.is_invoiced || order.invoice().is_some()
}

/// Whether an order's billing address can still be changed: no document was issued yet, or the issued ones can be
/// replaced.
pub(super) fn can_change(order: &Order, stored: &Stored) -> bool {
    !is_issued(order, stored) || can_reissue(order, recipients::current(order))
}

/// Sets the billing address of an order, so that its invoice is addressed to a company. This is possible until 60 days
/// after the payment or the event, whichever is later. A receipt or an invoice that was issued without this address is
/// cancelled and replaced.
///
/// # Errors
/// `INVOICE_ADDRESS_CLOSED` after that time, or if the invoice cannot be replaced. After an unknown outcome, the same
/// request completes the change.
pub async fn change(
    context: &Context,
    caller: Caller,
    audit: AuditContext,
    id: &str,
    query: VersionQuery,
    address: Address,
) -> Result<Address, Problem> {
    let is_own = caller.role == Role::Buyer;
    let found = if is_own {
        find_as_customer(context, id, caller.person).await?
    } else {
        find_visible(context, id, &caller, Task::Customers, false).await?.0
    };
    // The buyer may have chosen a bank transfer through another node a moment ago.
    let (home, deadline) = (found.id().home(), context.config.limits.deadline);
    context.backend.catch_up(home, deadline).await?;
    let (Some(FoundOrder::Open(order)), _) = read_local(context, found.id())? else {
        return Err(closed());
    };
    let audit = (!is_own).then_some(&audit);
    let address = replace(context, audit, &order, query.expected_version, address).await?;
    // A paid order reports its new documents instead.
    if order.is_reservation() && order.phase() == OrderPhase::Held {
        report_correction(context, order.id).await?;
        let record = context.event(order.event)?;
        Box::pin(pro_forma::issue_for_transfer(context, &record, &order)).await?;
    }
    Ok(address)
}

/// Validates and stores an order's billing address, and replaces issued invoices. Unlike [`change`], it does not check
/// rights.
pub async fn save(context: &Context, order: &Order, address: Address) -> Result<Address, Problem> {
    replace(context, None, order, None, address).await
}

/// As [`save`], if the stored address has the `expected` version. With `audit`, the request is recorded first.
async fn replace(
    context: &Context,
    audit: Option<&AuditContext>,
    order: &Order,
    expected: Option<u64>,
    address: Address,
) -> Result<Address, Problem> {
    let record = context.event(order.event)?;
    let now = context.backend.now();
    let until = changed_until(&record, order, now).filter(|until| now < *until);
    let until = until.ok_or_else(closed)?;
    let address = read_address(address)?;
    if let Some(audit) = audit {
        let entry = audit.entry(context, "order.invoice_address", catalogue::text::id(order.id.0));
        context.add_audit_entry(entry).await?;
    }
    retry_on_conflict(|| async {
        let stored = current_addresses(context, order).await?;
        versions::require(expected, stored.recipients.version())?;
        // The order may have been paid, or its invoice replaced, through another node a moment ago.
        let (id, deadline) = (order.id, context.config.limits.deadline);
        context.backend.catch_up(id.home(), deadline).await?;
        let found = context.read(id.home(), |ledger, _| ledger.order(id).cloned())?;
        let order = found.ok_or_else(closed)?;
        if is_issued(&order, &stored) {
            return reissue(context, &record, &order, stored, &address).await;
        }
        let until = match order.invoice() {
            // A reservation can be paid weeks later.
            None if !order.is_reservation() => now.plus_ms(UNPAID_DAYS * DAY_MS),
            _ => until.plus_ms(KEPT_DAYS * DAY_MS),
        };
        let changed = InvoiceAddress {
            content: seal_with(context, stored.recipients, 0, &address),
            until,
            is_invoiced: false,
        };
        set_address(context, order.event, order.buyer, order.id, stored.saved, changed).await
    })
    .await?;
    Ok(address)
}

fn closed() -> Problem {
    let detail = "its time is over, or there is no invoice";
    Problem::new(Code::INVOICE_ADDRESS_CLOSED, detail)
}

/// Cancels an order's invoices and issues replacements with the billing address `address`. Nothing is replaced if the
/// invoices already have that address. The address is stored before the replacements are issued, so that every
/// replacement has an address.
async fn reissue(
    context: &Context,
    record: &EventRecord,
    order: &Order,
    stored: Stored,
    address: &Address,
) -> Result<(), Problem> {
    let mut number = recipients::current(order);
    while can_reissue(order, number) && stored.recipients.get(number + 1).is_some() {
        number += 1;
        reissue_invoices(context, order.id, number).await?;
    }
    let present = stored.recipients.get(number);
    if present.is_some_and(|present| present.address == *address) {
        return Ok(());
    }
    if !can_reissue(order, number) {
        let detail = format!("the invoice is refunded in full, or was replaced {INVOICE_RECIPIENTS_MAX} times");
        return Err(Problem::new(Code::INVOICE_ADDRESS_CLOSED, detail));
    }
    let until = books_until(&seller_country(record, order), context.backend.now());
    let changed = InvoiceAddress {
        content: seal_with(context, stored.recipients, number + 1, address),
        until: until.max(stored.saved.until),
        is_invoiced: true,
    };
    set_address(context, order.event, order.buyer, order.id, stored.saved, changed).await?;
    reissue_invoices(context, order.id, number + 1).await
}

/// Copies the billing address of an unpaid order to its successor. Both are named by buyer and order.
pub async fn copy(
    context: &Context,
    event: EventId,
    from: (BuyerId, OrderId),
    (person, order): (BuyerId, OrderId),
) -> Result<(), Problem> {
    let address = invoice_address(context, from.0, from.1);
    let Some(address) = address.filter(|it| !it.is_invoiced) else {
        return Ok(());
    };
    let none = InvoiceAddress::default();
    match set_address(context, event, person, order, none, address).await {
        // The request is a repetition, and the new order has got another address since.
        Err(problem) if problem.code() == Code::VERSION_CONFLICT => Ok(()),
        result => result,
    }
}

/// Copies the current billing address of the order `old` to the order `new`, when tickets are exchanged for another
/// date.
pub async fn copy_recipient(context: &Context, old: &Order, target: &EventRecord, new: OrderId) -> Result<(), Problem> {
    let (stored, details) = (current_addresses(context, old).await?, &target.details);
    let present = stored.recipients.get(recipients::current(old));
    let Some(present) = present.filter(|_| details.tax.is_some()) else {
        return Ok(());
    };
    let end = details.ends_at.or(details.starts_at).unwrap_or_default();
    let address = InvoiceAddress {
        content: seal_with(context, Recipients::default(), 0, &present.address),
        until: end
            .max(context.backend.now())
            .plus_ms((CHANGED_DAYS + KEPT_DAYS) * DAY_MS),
        is_invoiced: false,
    };
    match set_address(
        context,
        target.plan.event,
        old.buyer,
        new,
        InvoiceAddress::default(),
        address,
    )
    .await
    {
        // The request is a repetition.
        Err(problem) if problem.code() == Code::VERSION_CONFLICT => Ok(()),
        result => result,
    }
}

/// Extends the retention of an order's billing address before its payment. The address of an unpaid order expires after
/// a week.
pub(crate) async fn keep_for_payment(context: &Context, found: &FoundOrder) -> Result<(), Problem> {
    let FoundOrder::Open(order) = found else {
        return Ok(());
    };
    if invoice_address(context, order.buyer, order.id).is_none() {
        return Ok(());
    }
    let record = context.event(order.event)?;
    let Some(until) = changed_until(&record, order, context.backend.now()) else {
        return Ok(());
    };
    let until = until.plus_ms(KEPT_DAYS * DAY_MS);
    retry_on_conflict(|| async {
        let known = current_address(context, order).await?;
        let Some(known) = known.filter(|known| until > known.until && !known.is_invoiced) else {
            return Ok(());
        };
        let kept = InvoiceAddress { until, ..known.clone() };
        set_address(context, order.event, order.buyer, order.id, known, kept).await
    })
    .await
}

/// Marks an order's billing address as used on an invoice, before the invoice is downloaded. From then on, the address
/// and the buyer's printed contact details are kept for the statutory retention period of the seller's country. Returns
/// the billing addresses to print.
pub(super) async fn keep_for_invoice(
    context: &Context,
    record: &EventRecord,
    order: &Order,
    stored: Stored,
) -> Result<Stored, Problem> {
    if as_invoiced(context, record, order, &stored)?.is_none() {
        return Ok(stored);
    }
    retry_on_conflict(|| async {
        let stored = current_addresses(context, order).await?;
        let Some(kept) = as_invoiced(context, record, order, &stored)? else {
            return Ok(stored);
        };
        set_address(
            context,
            order.event,
            order.buyer,
            order.id,
            stored.saved,
            kept.saved.clone(),
        )
        .await?;
        Ok(kept)
    })
    .await
}

/// Prepares the update of an order's stored billing address for the download of an invoice. The update marks the
/// address as invoiced, sets its statutory retention period, and adds the buyer's contact details. Returns `None` if
/// `stored` needs no update.
fn as_invoiced(
    context: &Context,
    record: &EventRecord,
    order: &Order,
    stored: &Stored,
) -> Result<Option<Stored>, Problem> {
    let current = recipients::current(order);
    let (Some(invoice), Some(_)) = (order.invoice(), stored.recipients.get(current)) else {
        return Ok(None);
    };
    let mut kept = stored.clone();
    if !kept.saved.is_invoiced {
        kept.saved.until = books_until(&seller_country(record, order), invoice.issued.at());
        kept.saved.is_invoiced = true;
    }
    let (mut completed, mut has_new_contact) = (stored.recipients.clone(), false);
    for (number, recipient) in completed.without_contact(current) {
        let buyer = addressee::of(context, order, &invoice, &stored.recipients, number)?;
        let (email, language) = (buyer.email, buyer.language);
        recipient.contact = Some(Contact { email, language });
        has_new_contact = true;
    }
    if has_new_contact {
        let content = seal_recipients(context, &completed);
        // Very long addresses can leave no room, and their documents still have to be available.
        if content.len() <= INVOICE_ADDRESS_BYTES_MAX {
            (kept.recipients, kept.saved.content) = (completed, content);
        }
    }
    Ok((kept.saved != stored.saved).then_some(kept))
}

/// The seller's country according to an order's invoice; empty if there is no invoice with tax details.
fn seller_country(record: &EventRecord, order: &Order) -> String {
    let invoice = order.invoice();
    let tax = invoice.and_then(|invoice| facts::of_invoice(record, invoice.facts)?.tax);
    tax.map_or(String::new(), |tax| tax.seller.country)
}

/// The end of an invoice's statutory retention: 7 years after its year of issue in Austria, 8 in Germany, and 10
/// elsewhere.
#[doc(hidden)]
pub fn books_until(country: &str, issued_at: Timestamp) -> Timestamp {
    let years = match country {
        "AT" => 7,
        "DE" => 8,
        _ => 10,
    };
    let issued_at_s = u32::try_from(issued_at.0 / 1_000).unwrap_or(u32::MAX);
    let issued = jiff::Timestamp::from_second(issued_at_s.into()).unwrap_or(jiff::Timestamp::MAX);
    let year = issued.to_zoned_datetime(jiff::tz::TimeZone::UTC).year();
    let end = jiff::civil::date(year + years + 1, 1, 1).to_zoned_datetime(jiff::tz::TimeZone::UTC);
    let ms = end.map_or(0, |end| end.timestamp().as_millisecond());
    Timestamp(u64::try_from(ms).unwrap_or(0))
}

/// An order's stored [`InvoiceAddress`] together with its decrypted content. The default value stands for an order
/// without one.
#[derive(Clone, Default)]
pub(super) struct Stored {
    /// The order's billing addresses, decrypted from the stored record `saved`.
    pub recipients: Recipients,
    saved: InvoiceAddress,
}

/// Puts `address` into an order's list of billing addresses at the index `number`, drops all later entries, and returns
/// the encrypted list.
fn seal_with(context: &Context, mut recipients: Recipients, number: u8, address: &Address) -> Bytes {
    let recipient = Recipient {
        address: address.clone(),
        has_net_prices: true,
        contact: None,
    };
    recipients.set_last(number, recipient);
    seal_recipients(context, &recipients)
}

/// Stores an order's billing address by compare-and-set.
///
/// # Errors
/// `VERSION_CONFLICT` if the stored address differs from `expected`.
async fn set_address(
    context: &Context,
    event: EventId,
    person: BuyerId,
    order: OrderId,
    expected: InvoiceAddress,
    address: InvoiceAddress,
) -> Result<(), Problem> {
    let command = PeopleCommand::SetInvoiceAddress {
        person,
        order,
        address,
        expected: Some(expected),
    };
    context.store_for(event, None, command).await.map(drop)
}

async fn reissue_invoices(context: &Context, order: OrderId, recipient: u8) -> Result<(), Problem> {
    let (home, deadline) = (order.home(), context.config.limits.deadline);
    let command = Command::ReissueInvoices { order, recipient };
    let committed = context.backend.propose(home, command, deadline).await?;
    committed.outcome.map_err(rejections::problem)?;
    Ok(context.backend.catch_up(home, deadline).await?)
}

fn invoice_address(context: &Context, buyer: BuyerId, order: OrderId) -> Option<InvoiceAddress> {
    read_people(&*context.backend, |people, _| {
        people.invoice_address(buyer, order).cloned()
    })
}

/// Reads an order's encrypted billing address after the people's store has caught up; `None` if it has none.
async fn current_address(context: &Context, order: &Order) -> Result<Option<InvoiceAddress>, Problem> {
    let deadline = context.config.limits.deadline;
    context.backend.catch_up(SYSTEM, deadline).await?;
    Ok(invoice_address(context, order.buyer, order.id))
}

/// Reads and decrypts an order's billing addresses after the people's store has caught up; empty if it has none.
pub(super) async fn current_addresses(context: &Context, order: &Order) -> Result<Stored, Problem> {
    let Some(saved) = current_address(context, order).await? else {
        return Ok(Stored::default());
    };
    let recipients = open_recipients(context, &saved.content)?;
    Ok(Stored { recipients, saved })
}
