//! Listing and download of an order's receipt and corrections.

use std::sync::Arc;

use api_types::orders::Price;
use api_types::problem::{Code, Problem};
use api_types::receipts::{FileQuery, RateView, ReceiptView, ReceiptsView};
use catalogue::{EventRecord, text};
use ledger::orders::Order;
use locale::Language;
use ticket_files::Receipt;

use super::address::Stored;
use super::content::Content;
use super::{address, content, facts, print, recipients, xml};
use crate::accounts::Profile;
use crate::auth::{Caller, Role, Task};
use crate::halls::Places;
use crate::orders::{FoundOrder, find_visible};
use crate::{Context, blocking};

/// An order with everything that its documents state.
struct Found {
    order: Box<Order>,
    record: Arc<EventRecord>,
    addresses: Stored,
}

impl Found {
    /// `None` for an order that has ended unpaid.
    async fn read(context: &Context, caller: &Caller, id: &str) -> Result<Option<Self>, Problem> {
        let (found, _) = find_visible(context, id, caller, Task::Orders, false).await?;
        let FoundOrder::Open(mut order) = found else {
            return Ok(None);
        };
        let addresses = context.current_addresses(&order).await?;
        let next = recipients::current(&order).saturating_add(1);
        // This replica may lack the replacement that was issued for the next recipient.
        if addresses.recipients.get(next).is_some()
            && let (FoundOrder::Open(current), _) =
                find_visible(context, id, caller, Task::Orders, true).await?
        {
            order = current;
        }
        Ok(Some(Self {
            // Read after the catalogue has caught up, because the order's shard can learn of a change first.
            record: context.event(order.event)?,
            order,
            addresses,
        }))
    }

    fn documents(&self, context: &Context, language: Language) -> Result<Vec<Content>, Problem> {
        let Some(invoice) = self.order.invoice() else {
            return Ok(Vec::new());
        };
        let facts = facts::of_order(&self.record, &invoice)?;
        let places = Places::of(context, &self.record)?;
        let recipients = Some(&self.addresses.recipients);
        Ok(content::all(
            &places,
            &self.order,
            &invoice,
            &facts,
            recipients,
            language,
        ))
    }
}

/// The receipt of a paid order, and all later documents.
pub async fn list(context: &Context, caller: Caller, id: &str) -> Result<ReceiptsView, Problem> {
    let Some(found) = Found::read(context, &caller, id).await? else {
        return Ok(ReceiptsView {
            receipts: Vec::new(),
            address: None,
            address_until: None,
        });
    };
    let (order, record) = (&found.order, &found.record);
    let now = context.backend.now();
    let until = address::changed_until(record, order, now);
    let may_change = match caller.role {
        Role::Buyer => true,
        Role::ReadOnly => false,
        _ => context.rights(&caller).may(Task::People, record),
    };
    let can_change = address::can_change(context, order, &found.addresses);
    let until = until.filter(|until| now < *until && may_change && can_change);
    let recipient = found.addresses.recipients.get(recipients::current(order));
    let shows_buyer = may_see_buyer(context, &caller, record, order).await?;
    let recipient = recipient.filter(|_| shows_buyer);
    let documents = found.documents(context, Language::EN)?;
    let receipts = documents.iter().map(|it| receipt_view(record, it));
    Ok(ReceiptsView {
        receipts: receipts.collect(),
        address: recipient.map(|recipient| recipient.address.clone()),
        address_until: until.map(text::time),
    })
}

/// Receipts name their buyer, so a role that only reads orders gets the figures and not the documents.
async fn may_see_buyer(
    context: &Context,
    caller: &Caller,
    record: &EventRecord,
    order: &Order,
) -> Result<bool, Problem> {
    Ok(caller.role == Role::Buyer
        || context
            .may_hand_out(caller, Task::People, record, order.id)
            .await?)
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
        replaces: content.replaces.as_ref().map(|(number, _)| number.clone()),
        price: Price::of(record, content.amounts.paid),
        tax: rates.collect(),
        structured: content.is_structured(),
    }
}

/// The receipt or invoice of a paid order as a PDF, or another of its documents.
pub async fn pdf(
    context: &Context,
    caller: &Caller,
    id: &str,
    query: FileQuery,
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
    let written = file(context, caller, id, query, write).await?;
    written.map_err(|why| Problem::new(Code::INTERNAL, why))
}

/// The same document as a structured invoice (EN 16931).
pub async fn xml(
    context: &Context,
    caller: &Caller,
    id: &str,
    query: FileQuery,
) -> Result<String, Problem> {
    let write = |_: &Context, _: &EventRecord, content: &Content, profile: &Profile| {
        xml::xml(content, &profile.email)
    };
    let written = file(context, caller, id, query, write).await?;
    written.ok_or_else(|| {
        let detail = "a structured invoice needs the address of a company and the tax";
        Problem::new(Code::NOT_FOUND, detail)
    })
}

/// Writes the document that `query` names. By default that is the invoice of the current recipient.
async fn file<T: Send + 'static>(
    context: &Context,
    caller: &Caller,
    id: &str,
    query: FileQuery,
    write: impl FnOnce(&Context, &EventRecord, &Content, &Profile) -> T + Send + 'static,
) -> Result<T, Problem> {
    let none = || Problem::new(Code::NOT_FOUND, "the order has no such receipt");
    let mut found = Found::read(context, caller, id).await?.ok_or_else(none)?;
    let (order, record) = (&found.order, &found.record);
    let invoice = order.invoice().ok_or_else(none)?;
    if !may_see_buyer(context, caller, record, order).await? {
        let detail = "the receipt names its buyer, and your role does not include finding people";
        return Err(Problem::new(Code::ROLE_MISSING, detail));
    }
    let position = match (query.document, query.correction) {
        (None, Some(0)) => return Err(none()),
        (Some(document), _) => Some(usize::from(document)),
        (None, correction) => correction.map(usize::from),
    };
    let count = invoice.invoice_numbers().count() + invoice.correction_numbers().count();
    if position.is_some_and(|position| position >= count) {
        return Err(none());
    }
    found.addresses = address::keep_for_invoice(context, record, order, found.addresses).await?;
    let profile = context.recipient(order.buyer, order.id)?;
    let profile = profile.unwrap_or_else(|| Profile::new(String::new(), Language::EN));
    let context = context.clone();
    let written = blocking::run(move || {
        let all = found.documents(&context, profile.language)?;
        let is_current =
            |it: &&Content| it.corrects.is_none() && it.recipient == invoice.recipient();
        let document = match position {
            Some(position) => all.get(position),
            None => all.iter().find(is_current),
        };
        Ok(write(
            &context,
            &found.record,
            document.ok_or_else(none)?,
            &profile,
        ))
    });
    let failed = || Problem::new(Code::INTERNAL, "the file could not be written");
    written.await.ok_or_else(failed)?
}
