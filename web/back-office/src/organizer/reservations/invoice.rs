//! `/organizer/orders/{id}/invoice`: the form for a pro forma invoice. `reservation.pdf` is the invoice or the
//! confirmation.

use api_types::client::calls;
use api_types::events::EventView;
use api_types::problem::Code;
use api_types::receipts::Address;
use api_types::reservations::{DocumentQuery, ProFormaRequest};
use askama::Template;
use catalogue::text;
use ledger::Timestamp;
use locale::format::{fill, known};
use sale::bank_transfer::account_lines;
use serde::Deserialize;
use serde_json::{Value, json};
use web::shop::format::event_time;
use web::shop::{
    Failure, Form, Frame, Id, PageResult, Params, Refusal, Visitor, download, invalid_form, private_html, redirect,
};

use super::form::{day_of, end_of};
use super::line::ReservationLine;
use super::successor::{form_to_successor, to_successor};
use crate::organizer::form_state::FormState;
use crate::organizer::{confirmation, houses};
use crate::texts::{GroupTexts, OrganizerTexts, ReceiptTexts};

/// Time for a bank transfer to arrive and to be recorded, including a weekend.
const TRANSFER_MS: u64 = 5 * 86_400_000;

#[derive(Template)]
#[template(path = "organizer/reservations/invoice.html")]
struct InvoicePage {
    frame: Frame,
    o: &'static OrganizerTexts,
    g: &'static GroupTexts,
    r: &'static ReceiptTexts,
    event: EventView,
    when: String,
    line: ReservationLine,
    /// The facts of the reservation that the page shows and the invoice states.
    review: Value,
    can_mail: bool,
    /// The end of the reservation, as a time of the API.
    until: String,
    /// The bank details in the organizer profile; empty if it has none.
    house_bank: String,
    input: FormState,
    key: String,
}

#[derive(Default, Deserialize)]
pub struct FileQuery {
    invoice: Option<String>,
}

impl InvoicePage {
    /// The form begins with the latest invoice, or else with the customer and the house.
    async fn read(visitor: &Visitor, id: &str) -> Result<Self, Failure> {
        let shop = &visitor.shop;
        let (caller, language) = (visitor.person()?, visitor.language);
        let view = caller.send(calls::reservation_show(id)).await?;
        let event = caller.send(calls::event_show(&view.event_id)).await?;
        let house = houses::of_event(caller, &view.event_id).await?;
        let stored = caller.send(calls::order_receipts(id)).await?.address;
        let latest = view.invoices.last();
        let mut input = FormState::default();
        input.set("company", view.name.clone().unwrap_or_default());
        if let Some(address) = stored.or_else(|| latest.map(|it| it.address.clone())) {
            fill_address(&mut input, address);
        }
        let house_bank = house
            .face
            .bank_details
            .or_else(|| Some(account_lines(house.face.bank_account.as_ref()?, language)))
            .unwrap_or_default();
        input.set("bank_details", latest.map_or(&house_bank, |it| &it.bank_details));
        let until = text::parse_time(&view.until).unwrap_or(shop.now());
        let current = latest.filter(|it| it.current);
        let due = current.and_then(|it| text::parse_time(&it.due_at));
        let due = due.filter(|at| *at > shop.now());
        let due = text::time(due.unwrap_or_else(|| proposed_due(shop.now(), until)));
        input.set("due_at", day_of(&event, &due));
        input.set("send", "1");
        let review = json!([view.event_id, view.tickets, view.seats, view.price]);
        confirmation::has_changed(&mut input, &review);
        let (g, about) = (GroupTexts::of(language), &event.about);
        Ok(Self {
            review,
            until: view.until.clone(),
            house_bank,
            frame: visitor.frame(g.invoice),
            o: OrganizerTexts::of(language),
            g,
            r: ReceiptTexts::of(language),
            when: event_time(language, about.starts_at.as_deref(), about.time_zone.as_deref()),
            line: ReservationLine::new(language, &event, &view),
            event,
            can_mail: shop.state.config.shop.sends_mail && view.email.is_some(),
            input,
            key: shop.new_key(),
        })
    }

    /// The hint at the bank details. It quotes the profile's if they differ, because the latest invoice can name a
    /// closed account.
    fn bank_hint(&self) -> String {
        if self.house_bank.is_empty() || self.input.text("bank_details") == self.house_bank {
            return self.g.bank_details_more.to_owned();
        }
        fill(self.g.bank_details_of_house, &[&self.house_bank.replace('\n', ", ")])
    }
}

fn fill_address(input: &mut FormState, address: Address) {
    input.set("company", address.company);
    input.set("address", address.address);
    input.set("postcode", address.postcode);
    input.set("town", address.town);
    input.set("country", address.country);
    input.set("vat_id", address.vat_id.unwrap_or_default());
    input.set("reference", address.reference.unwrap_or_default());
}

pub async fn show(visitor: &Visitor, Id(id): Id) -> PageResult {
    match InvoicePage::read(visitor, &id).await {
        Ok(page) => Ok(private_html(&page)),
        Err(failure) => to_successor(visitor, &id, failure).await,
    }
}

pub async fn issue(visitor: &Visitor, form: Form, Id(id): Id) -> PageResult {
    let page = match InvoicePage::read(visitor, &id).await {
        Ok(page) => page,
        Err(failure) => return form_to_successor(visitor, (&id, "invoice"), &form, failure).await,
    };
    let mut input = FormState::of(&form);
    if confirmation::has_changed(&mut input, &page.review) {
        input.refuse("key", page.g.changed_before_invoice);
    }
    let text = |field| input.text(field).to_owned();
    // On its last day, a reservation can end before midnight.
    let due_at = match input.text("due_at") {
        day if day == day_of(&page.event, &page.until) => page.until.clone(),
        day => end_of(&page.event, day),
    };
    let request = ProFormaRequest {
        address: Address {
            company: text("company"),
            address: text("address"),
            postcode: text("postcode"),
            town: text("town"),
            country: text("country").to_uppercase(),
            vat_id: known(input.text("vat_id")),
            reference: known(input.text("reference")),
        },
        due_at: Some(due_at),
        bank_details: Some(text("bank_details")),
        language: visitor.language,
        send_email: input.is("send", "1"),
    };
    let call = calls::reservation_invoice(&id, &request).key(form.get("key"));
    let change = visitor.person()?.send(call);
    let explain = |refusal: &Refusal| {
        let (field, why) = match refusal.text("field") {
            Some("due_at") => ("due_at", page.g.no_due_day),
            Some("bank_details") => ("bank_details", page.g.no_bank_details),
            Some(field) => (field, page.r.look_again),
            None if refusal.is(Code::IDEMPOTENCY_KEY_REUSED) => ("key", page.g.issued_before),
            None if refusal.is(Code::NOTES_MAX) => ("company", page.g.invoices_max),
            None => return None,
        };
        Some((field.to_owned(), why))
    };
    Ok(match input.submit(change, explain).await? {
        Some(_) => redirect(&format!("/organizer/orders/{id}?done=invoiced")),
        None => invalid_form(&InvoicePage { input, ..page }),
    })
}

pub async fn pdf(visitor: &Visitor, Id(id): Id, Params(query): Params<FileQuery>) -> PageResult {
    let disposition = match query.invoice {
        Some(_) => "inline; filename=\"pro-forma-invoice.pdf\"",
        None => "inline; filename=\"reservation.pdf\"",
    };
    let query = DocumentQuery {
        invoice: query.invoice,
        language: Some(visitor.language.code().to_owned()),
    };
    let call = calls::reservation_pdf(&id).query(&query);
    let file = match visitor.person()?.send(call).await {
        Ok(file) => file,
        Err(refusal) => return to_successor(visitor, &id, refusal.into()).await,
    };
    Ok(download("application/pdf", disposition, file))
}

/// A transfer on the due date has to arrive before the reservation ends. The customer keeps at least half of the
/// remaining time.
pub fn proposed_due(now: Timestamp, until: Timestamp) -> Timestamp {
    Timestamp(until.0 - TRANSFER_MS.min(until.0.saturating_sub(now.0) / 2))
}
