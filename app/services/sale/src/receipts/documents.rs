//! Listing and download of an order's receipt and corrections.

use std::sync::Arc;

use api_types::orders::Price;
use api_types::problem::{Code, Problem};
use api_types::receipts::{FileQuery, RateView, ReceiptView, ReceiptsView};
use base::Context;
use base::auth::Task;
use base::halls::Places;
use base::identity::{Caller, Role};
use base::people::profile::Profile;
use base::people::superseded::stated_time;
use catalogue::{EventRecord, text};
use ledger::orders::Order;
use locale::Language;
use ticket_files::Receipt;

use super::address::{self, Stored, current_addresses};
use super::content::{self, Content};
use super::pro_forma::ProForma;
use super::{addressee, facts, print, recipients, xml};
use crate::download_threads;
use crate::orders::own_sale::may_hand_out;
use crate::orders::{FoundOrder, find_visible};

/// An order together with its event and its billing addresses, from which its receipts and invoices are built.
struct Found {
    order: Box<Order>,
    record: Arc<EventRecord>,
    addresses: Stored,
}

impl Found {
    /// Loads an order that the caller may see, with its event and billing addresses. `None` if the order has ended
    /// unpaid.
    async fn read(context: &Context, caller: &Caller, id: &str) -> Result<Option<Self>, Problem> {
        let (found, _) = find_visible(context, id, caller, Task::Counter, false).await?;
        let FoundOrder::Open(mut order) = found else {
            return Ok(None);
        };
        let addresses = current_addresses(context, &order).await?;
        let next = recipients::current(&order).saturating_add(1);
        // This replica may lack the replacement that was issued for the next recipient.
        if addresses.recipients.get(next).is_some()
            && let (FoundOrder::Open(current), _) = find_visible(context, id, caller, Task::Counter, true).await?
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
        let facts = facts::of_order(&self.record, &self.order, &invoice)?;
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

/// Lists the billing documents of an order: its first receipt or invoice, and all later invoices and corrections.
pub async fn list(context: &Context, caller: Caller, id: &str) -> Result<ReceiptsView, Problem> {
    let Some(found) = Found::read(context, &caller, id).await? else {
        return Ok(ReceiptsView {
            receipts: Vec::new(),
            address: None,
            address_until: None,
            address_version: None,
            pro_forma: None,
        });
    };
    let (order, record) = (&found.order, &found.record);
    let now = context.backend.now();
    let until = address::changed_until(record, order, now);
    let may_change = match caller.role {
        Role::Buyer => true,
        Role::ReadOnly => false,
        _ => context.rights(&caller).may(Task::Customers, record),
    };
    let can_change = address::can_change(order, &found.addresses);
    let until = until.filter(|until| now < *until && may_change && can_change);
    let recipient = found.addresses.recipients.get(recipients::current(order));
    let shows_buyer = may_see_buyer(context, &caller, record, order).await?;
    let recipient = recipient.filter(|_| shows_buyer);
    let pro_forma = if shows_buyer && !order.is_sold() {
        ProForma::all(context, order)?.pop()
    } else {
        None
    };
    let documents = found.documents(context, Language::EN)?;
    let receipts = documents.iter().map(|it| receipt_view(record, it));
    Ok(ReceiptsView {
        receipts: receipts.collect(),
        address: recipient.map(|recipient| recipient.address.clone()),
        address_until: until.map(text::time),
        address_version: until.map(|_| found.addresses.recipients.version()),
        pro_forma: pro_forma.map(|it| it.view).filter(|view| view.current),
    })
}

/// Returns an order's latest pro forma invoice, with the content that it had when it was issued.
pub async fn pro_forma(context: &Context, caller: &Caller, id: &str) -> Result<ProForma, Problem> {
    let none = || Problem::new(Code::NOT_FOUND, "the order has no pro forma invoice");
    let found = Found::read(context, caller, id).await?.ok_or_else(none)?;
    require_buyer_visible(context, caller, &found).await?;
    ProForma::all(context, &found.order)?.pop().ok_or_else(none)
}

async fn require_buyer_visible(context: &Context, caller: &Caller, found: &Found) -> Result<(), Problem> {
    if !may_see_buyer(context, caller, &found.record, &found.order).await? {
        let detail = "the receipt names its buyer, and your role does not include finding people";
        return Err(Problem::new(Code::ROLE_MISSING, detail));
    }
    Ok(())
}

/// Whether the caller may see the buyer's personal details, which are printed on receipts. Staff whose role only allows
/// reading orders may see the amounts of a receipt, but not these details.
async fn may_see_buyer(
    context: &Context,
    caller: &Caller,
    record: &EventRecord,
    order: &Order,
) -> Result<bool, Problem> {
    Ok(caller.role == Role::Buyer || may_hand_out(context, caller, Task::Customers, record, order.id).await?)
}

fn receipt_view(record: &EventRecord, content: &Content) -> ReceiptView {
    let rates = content.amounts.rates.iter().map(|sum| RateView {
        rate: sum.rate.basis_points,
        net: sum.net.0,
        tax: sum.tax.0,
    });
    ReceiptView {
        number: content.number.clone(),
        issued_at: text::time(content.issued_at),
        corrects: content.corrects.as_ref().map(|(number, _)| number.clone()),
        replaces: content.replaces.as_ref().map(|(number, _)| number.clone()),
        price: Price::of(record, content.amounts.paid.0),
        tax: rates.collect(),
        structured: content.is_structured(),
    }
}

/// Returns one billing document of a paid order as a PDF: its receipt or invoice, or a later document such as a
/// correction.
pub async fn pdf(context: &Context, caller: &Caller, id: &str, query: FileQuery) -> Result<Vec<u8>, Problem> {
    let (record, content, buyer) = document(context, caller, id, query).await?;
    let at = stated_time(content.issued_at);
    let logo = context.logo_file_at(&record, at).await;
    let (threads, context) = (download_threads::of(context, caller), context.clone());
    let written = threads.run(None, move || {
        let shop = &context.config.shop.name;
        let name = buyer.name.as_ref().unwrap_or(&buyer.email);
        ticket_files::receipt_pdf(&Receipt {
            logo: logo.and_then(|(id, file)| context.logo_on_receipts(id, file)),
            ..print::receipt(&content, buyer.language, shop, name)
        })
    });
    let written = written.await?;
    written.map_err(|why| Problem::new(Code::INTERNAL, why))
}

/// A document of an order as an e-invoice (EN 16931).
pub async fn xml(context: &Context, caller: &Caller, id: &str, query: FileQuery) -> Result<String, Problem> {
    let (_, content, buyer) = document(context, caller, id, query).await?;
    xml::xml(&content, &buyer.email).ok_or_else(|| {
        let detail = "a structured invoice needs the address of a company and the tax";
        Problem::new(Code::NOT_FOUND, detail)
    })
}

/// Builds the billing document that `query` selects; by default, the invoice for the current billing address. Also
/// returns the event, and the buyer's profile as the document prints it.
async fn document(
    context: &Context,
    caller: &Caller,
    id: &str,
    query: FileQuery,
) -> Result<(Arc<EventRecord>, Content, Profile), Problem> {
    let none = || Problem::new(Code::NOT_FOUND, "the order has no such receipt");
    let mut found = Found::read(context, caller, id).await?.ok_or_else(none)?;
    let (order, record) = (&found.order, &found.record);
    let invoice = order.invoice().ok_or_else(none)?;
    require_buyer_visible(context, caller, &found).await?;
    let all = found.documents(context, Language::EN)?;
    let is_current = |it: &Content| it.corrects.is_none() && it.recipient == invoice.recipient();
    let position = match (query.document, query.correction) {
        (Some(document), _) => usize::from(document),
        (None, Some(0)) => return Err(none()),
        (None, Some(correction)) => usize::from(correction),
        (None, None) => all.iter().position(is_current).ok_or_else(none)?,
    };
    let recipient = all.get(position).ok_or_else(none)?.recipient;
    // The wait covers the newest document, because `keep_for_invoice` freezes the details of every recipient's
    // documents.
    let newest = all.iter().map(|it| it.issued_at).max();
    context.wait_until_fixed(newest.unwrap_or_default()).await?;
    found.addresses = address::keep_for_invoice(context, record, order, found.addresses).await?;
    let recipients = &found.addresses.recipients;
    let buyer = addressee::of(context, order, &invoice, recipients, recipient)?;
    let mut translated = found.documents(context, buyer.language)?.into_iter();
    let content = translated.nth(position).ok_or_else(none)?;
    Ok((found.record, content, buyer))
}
