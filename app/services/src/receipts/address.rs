//! The billing address of an invoice.
//!
//! The address is personal data and belongs to the people's store. As long as no invoice was made with it, it ends like other answers
//! of the buyer. Afterwards the law of keeping books requires it.

use api_types::problem::{Code, Problem};
use api_types::receipts::Address;
use bytes::Bytes;
use catalogue::EventRecord;
use catalogue::backend::{SYSTEM, read_people};
use ledger::orders::Order;
use ledger::outcome::OrderPhase;
use ledger::{BuyerId, OrderId, Timestamp};
use people::secrets::Purpose;
use people::{InvoiceAddress, PeopleCommand};

use super::facts;
use super::number::seconds;
use super::tax::{ID_CHARS_MAX, LINE_CHARS_MAX, country, line, vat_id};
use crate::Context;
use crate::auth::{AuditContext, Caller, Role, Task};
use crate::orders::{FoundOrder, find_own_held, find_visible};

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
    Ok(Address {
        company: line("company", &address.company, LINE_CHARS_MAX)?,
        address: line("address", &address.address, LINE_CHARS_MAX)?,
        postcode: line("postcode", &address.postcode, ID_CHARS_MAX)?,
        town: line("town", &address.town, LINE_CHARS_MAX)?,
        country: country("country", &address.country)?,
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

/// Addresses an invoice to a company, before the payment or for 60 days after it and after the event.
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
    let FoundOrder::Open(order) = found else {
        return Err(closed());
    };
    let record = context.event(order.event)?;
    let now = context.backend.now();
    let until = changed_until(&record, &order, now).filter(|until| now < *until);
    let until = until.ok_or_else(closed)?;
    let address = read_address(address)?;
    let known = context.invoice_address(order.buyer, order.id);
    let (kept_until, is_invoiced) = match (known, order.invoice()) {
        (Some(known), _) if known.is_invoiced => (known.until, true),
        (_, Some(_)) => (until.plus_ms(KEPT_DAYS * DAY_MS), false),
        (_, None) => (now.plus_ms(UNPAID_DAYS * DAY_MS), false),
    };
    let sealed = context.seal_address(&address);
    let kept = context.keep_address(&order, sealed, kept_until, is_invoiced);
    kept.await?;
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

/// The address of a paid order's invoice. From now on it is kept as long as the law of the seller's country requires, because an
/// invoice is being made with it.
pub(super) async fn for_invoice(
    context: &Context,
    record: &EventRecord,
    order: &Order,
) -> Result<Option<Address>, Problem> {
    let Some(invoice) = order.invoice() else {
        return Ok(None);
    };
    let Some(known) = context.invoice_address(order.buyer, order.id) else {
        return Ok(None);
    };
    if !known.is_invoiced {
        let facts = facts::of_invoice(record, invoice.facts);
        let tax = facts.and_then(|facts| facts.tax);
        let country = tax.map_or(String::new(), |tax| tax.seller.country);
        let until = books_until(&country, invoice.issued.at_s);
        let content = known.content.clone();
        context.keep_address(order, content, until, true).await?;
    }
    context.open_address(&known.content).map(Some)
}

/// The end of the year until which invoices are kept.
fn books_until(country: &str, issued_at_s: u32) -> Timestamp {
    let years = match country {
        "AT" => 7,
        "DE" => 8,
        _ => 10,
    };
    let issued = jiff::Timestamp::from_second(issued_at_s.into()).unwrap_or(jiff::Timestamp::MAX);
    let year = issued.to_zoned(jiff::tz::TimeZone::UTC).year();
    let end = jiff::civil::date(year + years + 1, 1, 1).to_zoned(jiff::tz::TimeZone::UTC);
    let ms = end.map_or(0, |end| end.timestamp().as_millisecond());
    Timestamp(u64::try_from(ms).unwrap_or(0))
}

impl Context {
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

    /// The address for the invoice of an order, also if it was given through another node a moment ago.
    pub(super) async fn current_address(&self, order: &Order) -> Result<Option<Address>, Problem> {
        let deadline = self.config.limits.deadline;
        self.backend.catch_up(SYSTEM, deadline).await?;
        let known = self.invoice_address(order.buyer, order.id);
        known
            .map(|known| self.open_address(&known.content))
            .transpose()
    }

    fn seal_address(&self, address: &Address) -> Bytes {
        let plain = serde_json::to_vec(address).expect("an address can be written as JSON");
        let secrets = &self.config.people;
        secrets.seal(Purpose::InvoiceAddress, self.random_bytes(), &plain)
    }

    /// # Errors
    /// The address was damaged, or encrypted with the secret of another cluster.
    pub(crate) fn open_address(&self, sealed: &[u8]) -> Result<Address, Problem> {
        let plain = self.config.people.open(Purpose::InvoiceAddress, sealed);
        let address = plain.and_then(|plain| serde_json::from_slice(&plain).ok());
        address.ok_or_else(|| {
            tracing::error!("an address cannot be decrypted; do all nodes have the same `secret`?");
            Problem::new(Code::INTERNAL, "the address cannot be read")
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn books_end_with_a_year() {
        let paid_at_s = 1_796_000_000;
        let end = |country| catalogue::text::time(books_until(country, paid_at_s));
        // It was paid in November 2026.
        assert_eq!(end("DE"), "2035-01-01T00:00:00.000Z");
        assert_eq!(end("AT"), "2034-01-01T00:00:00.000Z");
        assert_eq!(end("FR"), "2037-01-01T00:00:00.000Z");
    }
}
