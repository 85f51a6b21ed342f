//! Listing and download of an order's receipt and corrections.

use std::sync::Arc;

use api_types::orders::Price;
use api_types::problem::{Code, Problem};
use api_types::receipts::{RateView, ReceiptView, ReceiptsView};
use catalogue::backend::SYSTEM;
use catalogue::{EventRecord, InvoiceFacts, text};
use ledger::invoices::Invoice;
use ledger::orders::Order;
use locale::Language;
use ticket_files::Receipt;

use super::content::Content;
use super::{address, content, facts, print, xml};
use crate::accounts::Profile;
use crate::auth::{Caller, Role, Task};
use crate::halls::Places;
use crate::orders::{FoundOrder, find_visible};
use crate::{Context, blocking};

/// An order with what its invoice says.
struct Invoiced {
    order: Box<Order>,
    record: Arc<EventRecord>,
    invoice: Invoice,
    facts: InvoiceFacts,
}

async fn find(
    context: &Context,
    caller: &Caller,
    id: &str,
) -> Result<
    (
        FoundOrder,
        Arc<EventRecord>,
        Option<(Invoice, InvoiceFacts)>,
    ),
    Problem,
> {
    let (found, mut record) = find_visible(context, id, caller, Task::Orders, false).await?;
    let FoundOrder::Open(order) = &found else {
        return Ok((found, record, None));
    };
    let Some(invoice) = order.invoice() else {
        return Ok((found, record, None));
    };
    if facts::of_invoice(&record, invoice.facts).is_none() {
        // The order's shard has learned of a change before this replica of the catalogue.
        let deadline = context.config.limits.deadline;
        context.backend.catch_up(SYSTEM, deadline).await?;
        record = context.event(order.event)?;
    }
    let known = facts::of_invoice(&record, invoice.facts);
    let known = known.ok_or_else(facts::not_received)?;
    Ok((found, record, Some((invoice, known))))
}

/// The receipt of a paid order, and what corrects it.
pub async fn list(context: &Context, caller: Caller, id: &str) -> Result<ReceiptsView, Problem> {
    let (found, record, invoiced) = find(context, &caller, id).await?;
    let FoundOrder::Open(order) = found else {
        return Ok(ReceiptsView {
            receipts: Vec::new(),
            address: None,
            address_until: None,
        });
    };
    let address = context.current_address(&order).await?;
    let now = context.backend.now();
    let until = address::changed_until(&record, &order, now);
    let may_change = match caller.role {
        Role::Buyer => true,
        Role::ReadOnly => false,
        _ => context.rights(&caller).may(Task::People, &record),
    };
    let until = until.filter(|until| now < *until && may_change);
    let places = Places::of(context, &record);
    let receipts = invoiced.map_or(Vec::new(), |(invoice, facts)| {
        let address = address.as_ref();
        content::all(&places, &order, &invoice, &facts, address, Language::En)
    });
    Ok(ReceiptsView {
        receipts: receipts
            .iter()
            .map(|content| receipt_view(&record, content))
            .collect(),
        address: address.filter(|_| may_see_buyer(context, &caller, &record, &order)),
        address_until: until.map(text::time),
    })
}

/// Receipts name their buyer, so a role that only reads orders gets the figures and not the documents.
fn may_see_buyer(context: &Context, caller: &Caller, record: &EventRecord, order: &Order) -> bool {
    caller.role == Role::Buyer || context.may_hand_out(caller, Task::People, record, order.id)
}

fn receipt_view(record: &EventRecord, content: &Content) -> ReceiptView {
    let rates = content.amounts.rates.iter().map(|sum| RateView {
        rate: sum.rate.basis_points,
        net: sum.net,
        tax: sum.tax,
    });
    ReceiptView {
        number: content.number.clone(),
        issued_at: text::time(content.issued_at),
        corrects: content.corrects.as_ref().map(|(number, _)| number.clone()),
        price: Price::of(record, content.amounts.paid),
        tax: rates.collect(),
        structured: content.facts.tax.is_some() && content.address.is_some(),
    }
}

/// The receipt or invoice of a paid order as a PDF, or its correction with this number.
pub async fn pdf(
    context: &Context,
    caller: &Caller,
    id: &str,
    correction: Option<u8>,
) -> Result<Vec<u8>, Problem> {
    let write = |context: &Context, record: &EventRecord, content: &Content, profile: &Profile| {
        let seller = &context.config.shop.name;
        let buyer = profile.name.as_ref().unwrap_or(&profile.email);
        let receipt = Receipt {
            logo: context.paper_logo(record),
            ..print::receipt(content, profile.language, seller, buyer)
        };
        ticket_files::receipt_pdf(&receipt)
    };
    let written = file(context, caller, id, correction, write).await?;
    written.map_err(|why| Problem::new(Code::INTERNAL, why))
}

/// The same document as a structured invoice (EN 16931).
pub async fn xml(
    context: &Context,
    caller: &Caller,
    id: &str,
    correction: Option<u8>,
) -> Result<String, Problem> {
    let write = |_: &Context, _: &EventRecord, content: &Content, profile: &Profile| {
        xml::xml(content, &profile.email)
    };
    let written = file(context, caller, id, correction, write).await?;
    written.ok_or_else(|| {
        let detail = "a structured invoice needs the address of a company and the tax";
        Problem::new(Code::NOT_FOUND, detail)
    })
}

/// Writes one of an order's documents: the receipt, or the correction with this number.
async fn file<T: Send + 'static>(
    context: &Context,
    caller: &Caller,
    id: &str,
    correction: Option<u8>,
    write: impl FnOnce(&Context, &EventRecord, &Content, &Profile) -> T + Send + 'static,
) -> Result<T, Problem> {
    let none = || Problem::new(Code::NOT_FOUND, "the order has no such receipt");
    let (found, record, invoiced) = find(context, caller, id).await?;
    let (FoundOrder::Open(order), Some((invoice, facts))) = (found, invoiced) else {
        return Err(none());
    };
    if !may_see_buyer(context, caller, &record, &order) {
        let detail = "the receipt names its buyer, and your role does not include finding people";
        return Err(Problem::new(Code::ROLE_MISSING, detail));
    }
    let at = usize::from(correction.unwrap_or(0));
    if correction == Some(0) || at > invoice.corrections.len() + invoice.further.len() {
        return Err(none());
    }
    let address = address::for_invoice(context, &record, &order).await?;
    let profile = context.recipient(order.buyer, order.id)?;
    let profile = profile.unwrap_or_else(|| Profile::new(String::new(), Language::En));
    let invoiced = Invoiced {
        order,
        record,
        invoice,
        facts,
    };
    let context = context.clone();
    let written = blocking::run(move || {
        let Invoiced {
            order,
            record,
            invoice,
            facts,
        } = &invoiced;
        let places = Places::of(&context, record);
        let (address, language) = (address.as_ref(), profile.language);
        let mut all = content::all(&places, order, invoice, facts, address, language);
        write(&context, record, &all.swap_remove(at), &profile)
    });
    written
        .await
        .ok_or_else(|| Problem::new(Code::INTERNAL, "the file could not be written"))
}
