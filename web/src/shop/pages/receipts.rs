//! `/o/{id}/receipts`: the receipt of an order, what corrects it, and the company to which the invoice is addressed. The box office has
//! the same page at `/organizer/orders/{id}/receipts`.

use api_types::client::calls;
use api_types::problem::Code;
use api_types::receipts::{Address, ReceiptView, ReceiptsView};
use askama::Template;
use axum::Extension;
use axum::extract::State;
use axum::response::{IntoResponse, Response};
use catalogue::text;
use http::StatusCode;
use locale::format::{LocalTime, fill};
use serde::Deserialize;

use super::{Id, Params};
use crate::shop::Shop;
use crate::shop::api_client::{Caller, Refusal};
use crate::shop::format::price;
use crate::shop::frame::Frame;
use crate::shop::render::{private_html, redirect};
use crate::shop::texts::Language;
use crate::shop::visitor::{Failure, Form, Visitor};

locale::texts! {
    pub struct ReceiptTexts {
        title { en: "Receipt and invoice", de: "Beleg und Rechnung" }
        receipt { en: "Receipt", de: "Beleg" }
        invoice { en: "Invoice", de: "Rechnung" }
        correction { en: "Correction", de: "Korrektur" }
        cancellation { en: "Cancellation", de: "Storno" }
        cancelled { en: "Cancelled invoice", de: "Stornierte Rechnung" }
        cancelled_receipt { en: "Cancelled receipt", de: "Stornierter Beleg" }
        none {
            en: "There is no receipt yet. You find it here when the order is paid.",
            de: "Es gibt noch keinen Beleg. Sie finden ihn hier, sobald bezahlt ist.",
        }
        for_programs { en: "for accounting programs (XML)", de: "für Buchhaltungsprogramme (XML)" }
        company { en: "Invoice for a company", de: "Rechnung für eine Firma" }
        /// `{0}`: day.
        company_more {
            en: "You can add and correct the address until {0}.",
            de: "Sie können die Adresse bis {0} ergänzen und korrigieren.",
        }
        reissue {
            en: "If you save a new address, your receipt or invoice is cancelled and you get a new invoice. No money is refunded.",
            de: "Wenn Sie eine neue Adresse speichern, wird Ihr Beleg oder Ihre Rechnung storniert und Sie bekommen eine neue Rechnung. Es wird kein Geld erstattet.",
        }
        is_final {
            en: "The address of the invoice can no longer be changed.",
            de: "Die Adresse der Rechnung kann nicht mehr geändert werden.",
        }
        no_company {
            en: "An invoice for a company is possible until 60 days after the event, if the organizer had stated seller and tax (“Tax and receipts”) when the order was paid.",
            de: "Eine Rechnung für eine Firma gibt es bis 60 Tage nach der Veranstaltung, wenn der Veranstalter bei der Zahlung Verkäufer und Steuer angegeben hatte („Steuer und Belege“).",
        }
        name { en: "Company", de: "Firma" }
        address { en: "Street and number", de: "Straße und Hausnummer" }
        postcode { en: "Postcode", de: "Postleitzahl" }
        town { en: "Town", de: "Ort" }
        country { en: "Country, as in DE", de: "Land, wie in DE" }
        vat_id { en: "VAT ID, if there is one", de: "USt-IdNr., falls vorhanden" }
        reference {
            en: "Your reference, such as an order number or a Leitweg-ID",
            de: "Ihr Zeichen, etwa eine Bestellnummer oder Leitweg-ID",
        }
        save { en: "Save the address", de: "Adresse speichern" }
        saved { en: "The address is saved.", de: "Die Adresse ist gespeichert." }
        look_again { en: "Please look at this field again.", de: "Bitte sehen Sie dieses Feld noch einmal an." }
        back { en: "Back to the order", de: "Zurück zur Bestellung" }
    }
}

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
    is_wrong: bool,
}

#[derive(Template)]
#[template(path = "shop/receipts.html")]
struct ReceiptsPage {
    frame: Frame,
    r: &'static ReceiptTexts,
    event: String,
    receipts: Vec<ReceiptLine>,
    /// Address of the order.
    back: String,
    /// Empty if the address cannot be changed.
    company_more: String,
    fields: Vec<Field>,
    has_address: bool,
    is_saved: bool,
}

#[derive(Default, Deserialize)]
pub struct ReceiptsQuery {
    #[serde(default)]
    saved: bool,
}

/// The documents of an order. `own` is the path under which their files are.
pub async fn lines(
    shop: &Shop,
    caller: &Caller,
    (language, zone): (Language, Option<&str>),
    order: &str,
    own: &str,
) -> Result<Vec<ReceiptLine>, Refusal> {
    let loaded = shop.api.send(caller, calls::order_receipts(order)).await?;
    Ok(links(language, zone, &loaded, own))
}

fn day(language: Language, time: &str, zone: Option<&str>) -> String {
    let at = text::parse_time(time);
    let at = at.map(|at| LocalTime::new(at, zone.unwrap_or_default()));
    at.map_or(String::new(), |at| at.date(language))
}

fn links(
    language: Language,
    zone: Option<&str>,
    loaded: &ReceiptsView,
    own: &str,
) -> Vec<ReceiptLine> {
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
            xml: receipt
                .structured
                .then(|| format!("{own}/receipt.xml{query}")),
        }
    };
    loaded.receipts.iter().enumerate().map(line).collect()
}

fn fields(r: &'static ReceiptTexts, known: Option<&Address>) -> Vec<Field> {
    let value = |read: fn(&Address) -> &str| known.map_or("", read).to_owned();
    let field = |name, label, autocomplete, value| Field {
        name,
        label,
        value,
        autocomplete,
        is_wrong: false,
    };
    vec![
        field(
            "company",
            r.name,
            "organization",
            value(|known| &known.company),
        ),
        field(
            "address",
            r.address,
            "street-address",
            value(|known| &known.address),
        ),
        field(
            "postcode",
            r.postcode,
            "postal-code",
            value(|known| &known.postcode),
        ),
        field("town", r.town, "address-level2", value(|known| &known.town)),
        field(
            "country",
            r.country,
            "country",
            value(|known| &known.country),
        ),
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
    match visitor.path.starts_with("/organizer/") {
        true => format!("/organizer/orders/{id}"),
        false => format!("/o/{id}"),
    }
}

impl ReceiptsPage {
    async fn read(shop: &Shop, visitor: &Visitor, id: &str) -> Result<Self, Failure> {
        let caller = visitor.person()?;
        let order = shop.api.send(caller, calls::order_show(id)).await?;
        let event = shop
            .api
            .send(caller, calls::event_show(&order.event_id))
            .await?;
        let loaded = shop.api.send(caller, calls::order_receipts(id)).await?;
        let r = ReceiptTexts::of(visitor.language);
        let (language, zone) = (visitor.language, event.about.time_zone.as_deref());
        let until = loaded.address_until.as_deref();
        let until = until.map(|until| day(language, until, zone));
        let own = order_path(visitor, id);
        Ok(Self {
            frame: visitor.frame(shop, r.title),
            r,
            receipts: links(language, zone, &loaded, &own),
            fields: fields(r, loaded.address.as_ref()),
            company_more: until.map_or(String::new(), |until| fill(r.company_more, &[&until])),
            event: event.name,
            back: own,
            has_address: loaded.address.is_some(),
            is_saved: false,
        })
    }
}

pub async fn show(
    State(shop): State<Shop>,
    Extension(visitor): Extension<Visitor>,
    Id(id): Id,
    Params(query): Params<ReceiptsQuery>,
) -> Result<Response, Failure> {
    let page = ReceiptsPage::read(&shop, &visitor, &id).await?;
    Ok(private_html(&ReceiptsPage {
        is_saved: query.saved,
        ..page
    }))
}

/// Saves the company's address.
pub async fn change(
    State(shop): State<Shop>,
    Extension(visitor): Extension<Visitor>,
    Extension(form): Extension<Form>,
    Id(id): Id,
) -> Result<Response, Failure> {
    let own = format!("{}/receipts", order_path(&visitor, &id));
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
    let saved = shop.api.send(
        visitor.person()?,
        calls::order_invoice_address(&id, &address),
    );
    match saved.await {
        Ok(_) => Ok(redirect(&format!("{own}?saved=true"))),
        // The page says until when it was possible.
        Err(refusal) if refusal.is(Code::INVOICE_ADDRESS_CLOSED) => Ok(redirect(&own)),
        Err(refusal) if refusal.is(Code::FIELD_INVALID) => {
            let mut page = ReceiptsPage::read(&shop, &visitor, &id).await?;
            for field in &mut page.fields {
                field.value = form.get(field.name).to_owned();
                field.is_wrong = refusal.text("field") == Some(field.name);
            }
            Ok((StatusCode::UNPROCESSABLE_ENTITY, private_html(&page)).into_response())
        }
        Err(refusal) => Err(refusal.into()),
    }
}
