//! The billing address of an invoice.
//!
//! The address is personal data and belongs to the people's store. As long as no invoice was made with it, it ends like other answers
//! of the buyer. Afterwards the law of keeping books requires it.
//!
//! An invoice for a company is issued when one of the order's documents is first downloaded with the address. Until then the address
//! only completes the receipt, which names no company, and can be corrected. Afterwards another address cancels and replaces the invoice.

use api_types::problem::{Code, Problem};
use api_types::receipts::Address;
use bytes::Bytes;
use catalogue::EventRecord;
use catalogue::backend::{SYSTEM, read_people};
use ledger::command::Command;
use ledger::limits::INVOICE_RECIPIENTS_MAX;
use ledger::orders::Order;
use ledger::outcome::OrderPhase;
use ledger::{BuyerId, OrderId, Timestamp, version};
use people::{InvoiceAddress, PeopleCommand};

use super::facts;
use super::number::seconds;
use super::recipients::{self, Recipient, Recipients};
use super::tax::{LINE_CHARS_MAX, country, line, postcode, vat_id};
use crate::auth::{AuditContext, Caller, Role, Task};
use crate::orders::{FoundOrder, find_own_held, find_visible};
use crate::{Context, rejections};

const DAY_MS: u64 = 24 * 3_600_000;

/// How long after the event, or after the payment if that is later, an address can be added and corrected.
const CHANGED_DAYS: u64 = 60;

/// How long an address without an invoice is kept after that time.
const KEPT_DAYS: u64 = 366;

/// How long the address of an order is kept that nobody tries to pay.
const UNPAID_DAYS: u64 = 7;

const REFERENCE_CHARS_MAX: usize = 100;

pub(crate) fn read_address(address: Address) -> Result<Address, Problem> {
    let id = vat_id("vat_id", address.vat_id.as_deref())?;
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

/// Until when the buyer can add or correct the address; `None` if the organizer has not stated who sells the tickets, because then
/// there is no invoice for a company.
pub(super) fn changed_until(
    record: &EventRecord,
    order: &Order,
    now: Timestamp,
) -> Option<Timestamp> {
    let invoice = order.invoice();
    let facts = match &invoice {
        Some(invoice) => facts::of_invoice(record, invoice.facts)?.tax,
        None => record.details.tax.clone(),
    };
    facts?;
    let paid_at = match invoice {
        Some(invoice) => seconds(invoice.issued.at_s),
        // An order that was paid before there were invoices, or that costs nothing.
        None if order.phase() != OrderPhase::Held => return None,
        None => now,
    };
    let details = &record.details;
    let event = details.ends_at.or(details.starts_at);
    let last = event.map_or(paid_at, |event| event.max(paid_at));
    Some(last.plus_ms(CHANGED_DAYS * DAY_MS))
}

/// Whether the ledger can cancel and replace an order's invoices, given cluster version 5.
pub(super) fn can_reissue(order: &Order) -> bool {
    order.invoice().is_some_and(|invoice| {
        let left = invoice.remainders(order, usize::MAX);
        invoice.recipient() < INVOICE_RECIPIENTS_MAX && left.iter().any(|left| *left > 0)
    })
}

/// Addresses an invoice to a company, before the payment or for 60 days after it and after the event. An invoice that was issued with
/// another address is cancelled and replaced.
///
/// # Errors
/// `INVOICE_ADDRESS_CLOSED` after that time, or if the invoice cannot be replaced. `NOT_READY` if it would have to be replaced below
/// cluster version 5. After an unknown outcome, the same request completes the change.
pub async fn change(
    context: &Context,
    caller: Caller,
    audit: AuditContext,
    id: &str,
    address: Address,
) -> Result<Address, Problem> {
    let is_own = caller.role == Role::Buyer;
    let found = match is_own {
        true => find_own_held(context, id, caller.person).await?,
        false => {
            find_visible(context, id, &caller, Task::People, false)
                .await?
                .0
        }
    };
    let closed = || {
        let detail = "its time is over, or there is no invoice";
        Problem::new(Code::INVOICE_ADDRESS_CLOSED, detail)
    };
    let FoundOrder::Open(mut order) = found else {
        return Err(closed());
    };
    let record = context.event(order.event)?;
    let now = context.backend.now();
    let until = changed_until(&record, &order, now).filter(|until| now < *until);
    let until = until.ok_or_else(closed)?;
    let address = read_address(address)?;
    let mut stored = context.current_addresses(&order).await?;
    if stored.is_invoiced {
        // The invoice may have been replaced through another node a moment ago.
        let (found, _) = find_visible(context, id, &caller, Task::People, true).await?;
        let FoundOrder::Open(current) = found else {
            return Err(closed());
        };
        order = current;
    } else {
        stored.until = match order.invoice() {
            Some(_) => until.plus_ms(KEPT_DAYS * DAY_MS),
            None => now.plus_ms(UNPAID_DAYS * DAY_MS),
        };
    }
    let number = recipients::current(&order);
    match stored.recipients.get(number).filter(|_| stored.is_invoiced) {
        Some(present) if present.address == address => return Ok(address),
        Some(_) => reissue(context, &record, &order, stored, &address).await?,
        None => {
            context
                .keep_recipient(&order, &mut stored, number, &address)
                .await?
        }
    }
    if !is_own {
        let entry = audit.entry(
            context,
            "order.invoice_address",
            catalogue::text::id(order.id.0),
        );
        context.add_audit_entry(entry).await?;
    }
    Ok(address)
}

/// Cancels and replaces an order's invoices. The address is stored first, so that no replacement lacks its recipient.
async fn reissue(
    context: &Context,
    record: &EventRecord,
    order: &Order,
    mut stored: Stored,
    address: &Address,
) -> Result<(), Problem> {
    let home = order.id.home();
    context.require_version(home, version::JOURNAL)?;
    if !can_reissue(order) {
        let detail = format!(
            "the invoice is refunded in full, or was replaced {INVOICE_RECIPIENTS_MAX} times"
        );
        return Err(Problem::new(Code::INVOICE_ADDRESS_CLOSED, detail));
    }
    let recipient = recipients::current(order) + 1;
    let until = books_until(&seller_country(record, order), context.backend.now());
    stored.until = stored.until.max(until);
    context
        .keep_recipient(order, &mut stored, recipient, address)
        .await?;
    let command = Command::ReissueInvoices {
        order: order.id,
        recipient,
    };
    let deadline = context.config.limits.deadline;
    let committed = context.backend.propose(home, command, deadline).await?;
    committed.outcome.map_err(rejections::problem)?;
    Ok(context.backend.catch_up(home, deadline).await?)
}

/// Gives the address of a held order to the order that another buyer gets in its place.
pub(crate) async fn copy(
    context: &Context,
    held: &Order,
    (person, order): (BuyerId, OrderId),
) -> Result<(), Problem> {
    let Some(address) = context.invoice_address(held.buyer, held.id) else {
        return Ok(());
    };
    let command = PeopleCommand::SetInvoiceAddress {
        person,
        order,
        address,
    };
    context.propose_people(command).await.map(drop)
}

/// Keeps the address of an order that is about to be paid.
pub(crate) async fn keep_for_payment(context: &Context, found: &FoundOrder) -> Result<(), Problem> {
    let FoundOrder::Open(order) = found else {
        return Ok(());
    };
    let Some(known) = context.invoice_address(order.buyer, order.id) else {
        return Ok(());
    };
    let record = context.event(order.event)?;
    let until = changed_until(&record, order, context.backend.now());
    let until = until.map(|until| until.plus_ms(KEPT_DAYS * DAY_MS));
    match until.filter(|until| *until > known.until && !known.is_invoiced) {
        Some(until) => {
            context
                .keep_address(order, known.content, until, false)
                .await
        }
        None => Ok(()),
    }
}

/// Notes that an invoice is being issued with the stored address. From now on the address is kept as long as the law of the seller's
/// country requires.
pub(super) async fn keep_for_invoice(
    context: &Context,
    record: &EventRecord,
    order: &Order,
    stored: &mut Stored,
) -> Result<(), Problem> {
    let number = recipients::current(order);
    let recipient = stored
        .recipients
        .get(number)
        .filter(|_| !stored.is_invoiced);
    let Some((recipient, invoice)) = recipient.zip(order.invoice()) else {
        return Ok(());
    };
    let address = recipient.address.clone();
    stored.until = books_until(&seller_country(record, order), invoice.issued.at());
    stored.is_invoiced = true;
    context
        .keep_recipient(order, stored, number, &address)
        .await
}

/// Empty without an invoice that states tax.
fn seller_country(record: &EventRecord, order: &Order) -> String {
    let invoice = order.invoice();
    let tax = invoice.and_then(|invoice| facts::of_invoice(record, invoice.facts)?.tax);
    tax.map_or(String::new(), |tax| tax.seller.country)
}

/// The end of the year until which invoices are kept.
fn books_until(country: &str, issued_at: Timestamp) -> Timestamp {
    let years = match country {
        "AT" => 7,
        "DE" => 8,
        _ => 10,
    };
    let issued_at_s = u32::try_from(issued_at.0 / 1_000).unwrap_or(u32::MAX);
    let issued = jiff::Timestamp::from_second(issued_at_s.into()).unwrap_or(jiff::Timestamp::MAX);
    let year = issued.to_zoned(jiff::tz::TimeZone::UTC).year();
    let end = jiff::civil::date(year + years + 1, 1, 1).to_zoned(jiff::tz::TimeZone::UTC);
    let ms = end.map_or(0, |end| end.timestamp().as_millisecond());
    Timestamp(u64::try_from(ms).unwrap_or(0))
}

/// An order's [`InvoiceAddress`], decrypted. Empty if it has none.
pub(super) struct Stored {
    pub recipients: Recipients,
    until: Timestamp,
    pub is_invoiced: bool,
}

impl Context {
    /// Stores the addresses, with `address` as the last recipient.
    async fn keep_recipient(
        &self,
        order: &Order,
        stored: &mut Stored,
        number: u8,
        address: &Address,
    ) -> Result<(), Problem> {
        let recipient = Recipient {
            address: address.clone(),
            has_net_prices: self.backend.version() >= version::JOURNAL,
        };
        stored.recipients.set_last(number, recipient);
        let sealed = self.seal_recipients(&stored.recipients);
        self.keep_address(order, sealed, stored.until, stored.is_invoiced)
            .await
    }

    async fn keep_address(
        &self,
        order: &Order,
        content: Bytes,
        until: Timestamp,
        is_invoiced: bool,
    ) -> Result<(), Problem> {
        let command = PeopleCommand::SetInvoiceAddress {
            person: order.buyer,
            order: order.id,
            address: InvoiceAddress {
                content,
                until,
                is_invoiced,
            },
        };
        self.propose_people(command).await.map(drop)
    }

    fn invoice_address(&self, buyer: BuyerId, order: OrderId) -> Option<InvoiceAddress> {
        read_people(&*self.backend, |people, _| {
            people.invoice_address(buyer, order).cloned()
        })
    }

    /// The addresses for the invoices of an order, also if they were given through another node a moment ago.
    pub(super) async fn current_addresses(&self, order: &Order) -> Result<Stored, Problem> {
        let deadline = self.config.limits.deadline;
        self.backend.catch_up(SYSTEM, deadline).await?;
        Ok(match self.invoice_address(order.buyer, order.id) {
            Some(known) => Stored {
                recipients: self.open_recipients(&known.content)?,
                until: known.until,
                is_invoiced: known.is_invoiced,
            },
            None => Stored {
                recipients: Recipients::default(),
                until: Timestamp(0),
                is_invoiced: false,
            },
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn books_end_with_a_year() {
        let paid_at_s = 1_796_000_000;
        let end = |country| catalogue::text::time(books_until(country, seconds(paid_at_s)));
        // It was paid in November 2026.
        assert_eq!(end("DE"), "2035-01-01T00:00:00.000Z");
        assert_eq!(end("AT"), "2034-01-01T00:00:00.000Z");
        assert_eq!(end("FR"), "2037-01-01T00:00:00.000Z");
    }
}
