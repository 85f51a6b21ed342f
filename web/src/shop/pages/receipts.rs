//! `/o/{id}/receipts`: the receipt of an order, what corrects it, and the company to which the invoice is addressed.
//! The box office has the same page at `/organizer/orders/{id}/receipts`.

use api_types::client::calls;
use api_types::problem::Code;
use api_types::receipts::{Address, ReceiptView, ReceiptsView};
use api_types::versions::VersionQuery;
use askama::Template;
use catalogue::text;
use locale::format::{LocalTime, fill};
use serde::Deserialize;

use crate::shop::event_facts::EventFacts;
use crate::shop::format::price;
use crate::shop::{
    Caller, Failure, Form, Frame, Id, Language, PageResult, Params, Refusal, Visitor, invalid_form, private_html,
    redirect,
};
use crate::texts::ReceiptTexts;

/// A link to a document.
pub struct ReceiptLine {
    pub name: &'static str,
    pub number: String,
    pub day: String,
    pub price: String,
    /// Address of the PDF.
    pub pdf: String,
    /// Address of the structured invoice.
    pub xml: Option<String>,
}

struct Field {
    name: &'static str,
    label: &'static str,
    value: String,
    autocomplete: &'static str,
    has_error: bool,
}

#[derive(Template)]
#[template(path = "shop/receipts.html")]
struct ReceiptsPage {
    frame: Frame,
    r: &'static ReceiptTexts,
    event: EventFacts,
    receipts: Vec<ReceiptLine>,
    /// Address of the order.
    back: String,
    /// Empty if the address cannot be changed.
    company_more: String,
    fields: Vec<Field>,
    has_address: bool,
    version: u64,
    is_saved: bool,
}

#[derive(Default, Deserialize)]
pub struct ReceiptsQuery {
    #[serde(default)]
    saved: bool,
}

/// The documents of an order. `own` is the path under which their files are.
pub async fn lines(
    caller: &Caller,
    language: Language,
    zone: Option<&str>,
    order: &str,
    own: &str,
) -> Result<Vec<ReceiptLine>, Refusal> {
    let loaded = caller.send(calls::order_receipts(order)).await?;
    Ok(links(language, zone, &loaded, own))
}

fn day(language: Language, time: &str, zone: Option<&str>) -> String {
    let at = text::parse_time(time);
    let at = at.map(|at| LocalTime::new(at, zone.unwrap_or_default()));
    at.map_or(String::new(), |at| at.date(language))
}

fn links(language: Language, zone: Option<&str>, loaded: &ReceiptsView, own: &str) -> Vec<ReceiptLine> {
    let r = ReceiptTexts::of(language);
    let line = |(number, receipt): (usize, &ReceiptView)| {
        let query = format!("?document={number}");
        let next = loaded.receipts.get(number + 1);
        let is_cancellation = next.is_some_and(|next| next.replaces.is_some());
        let mut all = loaded.receipts.iter();
        let is_replaced = all.any(|other| other.replaces.as_ref() == Some(&receipt.number));
        ReceiptLine {
            name: match (&receipt.corrects, &loaded.address) {
                (Some(_), _) if is_cancellation => r.cancellation,
                (None, _) if is_replaced && receipt.structured => r.cancelled,
                (None, _) if is_replaced => r.cancelled_receipt,
                (Some(_), _) => r.correction,
                (None, Some(_)) => r.invoice,
                (None, None) => r.receipt,
            },
            number: receipt.number.clone(),
            day: day(language, &receipt.issued_at, zone),
            price: price(language, receipt.price.amount, &receipt.price.currency),
            pdf: format!("{own}/receipt.pdf{query}"),
            xml: receipt.structured.then(|| format!("{own}/receipt.xml{query}")),
        }
    };
    let pro_forma = loaded.pro_forma.iter().map(|invoice| ReceiptLine {
        name: r.pro_forma,
        number: invoice.number.clone(),
        day: day(language, &invoice.issued_at, zone),
        price: price(language, invoice.price.amount, &invoice.price.currency),
        pdf: format!("{own}/pro-forma.pdf"),
        xml: invoice.structured.then(|| format!("{own}/pro-forma.xml")),
    });
    let receipts = loaded.receipts.iter().enumerate().map(line);
    receipts.chain(pro_forma).collect()
}

fn fields(r: &'static ReceiptTexts, known: Option<&Address>) -> Vec<Field> {
    let value = |read: fn(&Address) -> &str| known.map_or("", read).to_owned();
    let field = |name, label, autocomplete, value| Field {
        name,
        label,
        value,
        autocomplete,
        has_error: false,
    };
    vec![
        field("company", r.name, "organization", value(|known| &known.company)),
        field("address", r.address, "street-address", value(|known| &known.address)),
        field("postcode", r.postcode, "postal-code", value(|known| &known.postcode)),
        field("town", r.town, "address-level2", value(|known| &known.town)),
        field("country", r.country, "country", value(|known| &known.country)),
        field(
            "vat_id",
            r.vat_id,
            "off",
            value(|known| known.vat_id.as_deref().unwrap_or("")),
        ),
        field(
            "reference",
            r.reference,
            "off",
            value(|known| known.reference.as_deref().unwrap_or("")),
        ),
    ]
}

fn order_path(visitor: &Visitor, id: &str) -> String {
    if visitor.path.starts_with("/organizer/") {
        format!("/organizer/orders/{id}")
    } else {
        format!("/o/{id}")
    }
}

impl ReceiptsPage {
    async fn read(visitor: &Visitor, id: &str) -> Result<Self, Failure> {
        let caller = visitor.person()?;
        let order = caller.send(calls::order_show(id)).await?;
        let event = caller.send(calls::event_show(&order.event_id)).await?;
        let loaded = caller.send(calls::order_receipts(id)).await?;
        let r = ReceiptTexts::of(visitor.language);
        let (language, zone) = (visitor.language, event.about.time_zone.as_deref());
        let until = loaded.address_until.as_deref();
        let until = until.map(|until| day(language, until, zone));
        let own = order_path(visitor, id);
        Ok(Self {
            frame: visitor.frame(r.title).of_event(&visitor.shop, &event),
            r,
            receipts: links(language, zone, &loaded, &own),
            fields: fields(r, loaded.address.as_ref()),
            company_more: until.map_or(String::new(), |until| fill(r.company_more, &[&until])),
            event: EventFacts::of(visitor.language, &event),
            back: own,
            has_address: loaded.address.is_some(),
            version: loaded.address_version.unwrap_or_default(),
            is_saved: false,
        })
    }
}

pub async fn show(visitor: &Visitor, Id(id): Id, Params(query): Params<ReceiptsQuery>) -> PageResult {
    let page = ReceiptsPage::read(visitor, &id).await?;
    Ok(private_html(&ReceiptsPage {
        is_saved: query.saved,
        ..page
    }))
}

/// Saves the company's address.
pub async fn change(visitor: &Visitor, form: Form, Id(id): Id) -> PageResult {
    let own = format!("{}/receipts", order_path(visitor, &id));
    let field = |name| form.get(name).to_owned();
    let address = Address {
        company: field("company"),
        address: field("address"),
        postcode: field("postcode"),
        town: field("town"),
        country: field("country"),
        vat_id: Some(field("vat_id")),
        reference: Some(field("reference")),
    };
    let query = VersionQuery {
        expected_version: form.expected_version(),
    };
    let call = calls::order_invoice_address(&id, &address).query(&query);
    let saved = visitor.person()?.send(call);
    match saved.await {
        Ok(_) => Ok(redirect(&format!("{own}?saved=true"))),
        // The page says until when it was possible.
        Err(refusal) if refusal.is(Code::INVOICE_ADDRESS_CLOSED) => Ok(redirect(&own)),
        Err(refusal) if refusal.is(Code::FIELD_INVALID) => {
            let mut page = ReceiptsPage::read(visitor, &id).await?;
            for field in &mut page.fields {
                field.value = form.get(field.name).to_owned();
                field.has_error = refusal.text("field") == Some(field.name);
            }
            Ok(invalid_form(&page))
        }
        Err(refusal) => Err(refusal.into()),
    }
}
