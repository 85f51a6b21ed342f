//! `/organizer/orders/{id}`: an order, what can be done for whoever calls about it, and everything that has happened to it.

use askama::Template;
use axum::Extension;
use axum::extract::State;
use axum::response::{IntoResponse, Response};
use catalogue::text;
use http::StatusCode;
use locale::format::LocalTime;
use serde::Deserialize;
use serde::de::IgnoredAny;
use serde_json::{Value, json};

use super::houses::{may, of_event};
use super::office_texts::OfficeTexts;
use super::order_history::{Day, History};
use super::order_tickets::{self, TicketLine};
use super::orders::{Line, find_one};
use super::texts::OrganizerTexts;
use super::typed::Typed;
use super::{refund, split};
use crate::shop::Shop;
use crate::shop::answers::{Event, Order, OrderState};
use crate::shop::frame::Frame;
use crate::shop::own_path::encode;
use crate::shop::pages::receipts::{self, ReceiptLine, ReceiptTexts};
use crate::shop::pages::ticket_past::{PastTexts, TicketPast};
use crate::shop::pages::{Id, Params, credit};
use crate::shop::render::{private_html, redirect};
use crate::shop::texts::fill;
use crate::shop::visitor::{Failure, Form, Visitor};

#[derive(Template)]
#[template(path = "organizer/order.html")]
struct OrderPage {
    frame: Frame,
    o: &'static OrganizerTexts,
    f: &'static OfficeTexts,
    id: String,
    /// Id of the event.
    event: String,
    line: Line,
    tickets: Vec<TicketLine>,
    /// Whether codes change on phones, so that paper needs codes of its own.
    has_changing_codes: bool,
    p: &'static PastTexts,
    past: Option<TicketPast>,
    r: &'static ReceiptTexts,
    receipts: Vec<ReceiptLine>,
    can_mail: bool,
    /// Whether the visitor's role includes names, addresses and notes.
    may_see_people: bool,
    /// Whether the visitor gets tickets and receipts. A role without people does for its own sales.
    may_print: bool,
    /// Whether it waits for its payment.
    is_reserved: bool,
    /// Whether the box office has reserved the seats, and can free them.
    can_release: bool,
    /// Until when it does.
    until: String,
    /// What happened to the latest mail; empty if there was none.
    mail: &'static str,
    is_mail_refused: bool,
    /// Where the mails go; empty without an address.
    mail_to: String,
    /// What else the clerk can do about a wrong address; empty if nobody has corrected it.
    wrong_address: String,
    days: Vec<Day>,
    typed: Typed,
    /// So that a second click adds no second note.
    key: String,
    message: &'static str,
    /// Why nothing was done with the ticked tickets; otherwise empty.
    wrong_choice: &'static str,
    /// What the order has done with credit; empty for most.
    credit: String,
    /// Time zone of the event.
    zone: String,
    /// The seats of a refund that has just begun, and the button that reserves them again; empty otherwise.
    freed: (String, String),
}

#[derive(Default, Deserialize)]
#[serde(default)]
pub struct Done {
    done: String,
    /// The ticket whose history is shown.
    #[serde(default)]
    history: String,
    /// See [`refund::done`].
    freed: String,
}

impl OrderPage {
    async fn read(shop: &Shop, visitor: &Visitor, id: &str) -> Result<Self, Failure> {
        let (caller, language) = (visitor.person()?, visitor.language);
        let f = OfficeTexts::of(language);
        let line = find_one(shop, visitor, id).await?;
        let path = format!("/api/v1/orders/{id}");
        let order: Order = shop.api.get(caller, &path).await?;
        let path = format!("/api/v1/events/{}", order.event_id);
        let event: Event = shop.api.get(caller, &path).await?;
        let history = History::read(shop, caller, id).await?;
        let may_see_people = may(&of_event(shop, caller, &order.event_id).await?, "people");
        let may_print = may_see_people || gets_tickets(shop, visitor, &order).await?;
        let zone = event.about.time_zone.as_deref();
        let own = format!("/organizer/orders/{id}");
        let receipts = receipts::lines(shop, caller, (language, zone), id, &own).await?;
        let tickets = match order.status {
            OrderState::Paid | OrderState::Pending => {
                order_tickets::read(shop, visitor, &order, &event).await?
            }
            _ => Vec::new(),
        };
        let tickets = tickets.into_iter().map(|mut ticket| {
            ticket.facts.extend(history.passed_on(f, &ticket.id));
            ticket
        });
        let tickets: Vec<TicketLine> = tickets.collect();
        let mut typed = Typed::default();
        for (at, ticket) in tickets.iter().enumerate() {
            typed.set(&name_field(at), ticket.name.clone());
        }
        let mail_to = history.mail_to.email.clone().unwrap_or_default();
        let until = order.held_until.as_deref().and_then(text::parse_time);
        let until = until.map(|until| {
            let until = LocalTime::new(until, zone.unwrap_or_default());
            fill(f.until, &[&until.date_and_clock(language)])
        });
        Ok(Self {
            frame: visitor.frame(shop, &line.who),
            o: OrganizerTexts::of(language),
            f,
            is_reserved: order.status == OrderState::Pending,
            can_release: order.status == OrderState::Pending && history.by_office,
            until: until.unwrap_or_default(),
            can_mail: shop.state.config.shop.sends_mail,
            may_see_people,
            may_print,
            line,
            tickets,
            has_changing_codes: event.about.changing_codes == Some(true),
            p: PastTexts::of(language),
            past: None,
            zone: zone.unwrap_or_default().to_owned(),
            id: id.to_owned(),
            event: order.event_id.clone(),
            r: ReceiptTexts::of(language),
            receipts,
            is_mail_refused: order.mail == "undeliverable",
            mail: match order.mail.as_str() {
                // Its mails stay due for as long as they can be read there.
                "due" if shop.config.dev_mailbox => f.mail_not_sent,
                "due" => f.mail_due,
                "sent" => f.mail_sent,
                "undeliverable" => f.mail_refused,
                _ => "",
            },
            wrong_address: match (&history.mail_to.instead_of, history.by_office) {
                (Some(own), true) => fill(f.wrong_account, &[own]),
                (Some(own), false) => fill(f.other_account, &[own]),
                (None, _) => String::new(),
            },
            days: history.days(language, zone.unwrap_or_default()),
            mail_to,
            typed,
            key: shop.new_key(),
            message: "",
            wrong_choice: "",
            credit: credit::of_order(language, &order),
            freed: Default::default(),
        })
    }

    fn history_of(&self, ticket: &TicketLine) -> String {
        fill(self.p.link, &[&ticket.place])
    }

    /// The field for the name on each ticket.
    fn name_fields(&self) -> Vec<(String, &TicketLine)> {
        (0..).map(name_field).zip(&self.tickets).collect()
    }

    fn has_wrong_name(&self) -> bool {
        let mut fields = (0..self.tickets.len()).map(name_field);
        fields.any(|field| self.typed.is_wrong(&field))
    }

    fn mails_go(&self) -> String {
        fill(self.f.mails_go, &[&self.mail_to])
    }
}

async fn gets_tickets(shop: &Shop, visitor: &Visitor, order: &Order) -> Result<bool, Failure> {
    let Some(ticket) = order.ticket_ids.first() else {
        return Ok(false);
    };
    let path = format!("/api/v1/tickets/{ticket}");
    match shop.api.get::<IgnoredAny>(visitor.person()?, &path).await {
        Ok(_) => Ok(true),
        Err(refusal) if refusal.is("TICKET_UNKNOWN") => Ok(false),
        Err(refusal) => Err(refusal.into()),
    }
}

pub async fn show(
    State(shop): State<Shop>,
    Extension(visitor): Extension<Visitor>,
    Id(id): Id,
    Params(done): Params<Done>,
) -> Result<Response, Failure> {
    let mut page = OrderPage::read(&shop, &visitor, &id).await?;
    if let Some(ticket) = text::parse_ticket(&done.history) {
        let place = (visitor.language, Some(page.zone.as_str()));
        let past = TicketPast::read(&shop, visitor.person()?, ticket, place).await?;
        page.past = Some(past);
    }
    if !done.freed.is_empty() {
        let path = format!("/api/v1/events/{}", page.event);
        let event: Event = shop.api.get(visitor.person()?, &path).await?;
        let words = refund::freed(&shop, &visitor, &event, &done.freed);
        page.freed = (done.freed, words);
    }
    page.wrong_choice = match done.done.as_str() {
        "choose" => page.f.choose_first,
        "some" => page.f.split_some,
        "changed" => page.f.changed_meanwhile,
        _ => "",
    };
    page.message = match done.done.as_str() {
        "mail" => page.f.mailed,
        "print" => page.f.on_paper,
        "refund" => page.f.refund_begun,
        "moved" => page.f.moved,
        "names" => page.f.names_saved,
        "split" => page.f.split_into,
        "given" => page.f.given,
        "reserved" => page.f.kept,
        "cash" | "card" | "transfer" => page.f.taken,
        "address" => page.f.address_saved,
        "note" => page.f.noted,
        "delete_note" => page.f.note_deleted,
        _ => "",
    };
    Ok(private_html(&page))
}

pub async fn act(
    State(shop): State<Shop>,
    Extension(visitor): Extension<Visitor>,
    Extension(form): Extension<Form>,
    Id(id): Id,
) -> Result<Response, Failure> {
    let caller = visitor.person()?;
    let own = format!("/organizer/orders/{id}");
    let action = form.get("action");
    let tickets: Vec<&str> = form.all("ticket").collect();
    let (path, body): (_, Value) = match action {
        "print" | "move" | "refund" | "split" if tickets.is_empty() => {
            return Ok(redirect(&format!("{own}?done=choose#tickets")));
        }
        "split" => return split::act(&shop, &visitor, &form, &id).await,
        "note" | "address" | "names" => return write(&shop, &visitor, &form, &id).await,
        "delete_note" => {
            let note = encode(form.get("note"));
            let path = format!("/api/v1/organizer/orders/{id}/notes/{note}");
            shop.api.delete(caller, &path).await?;
            return Ok(redirect(&format!("{own}?done={action}")));
        }
        "release" => {
            let path = format!("/api/v1/organizer/orders/{id}");
            shop.api.delete(caller, &path).await?;
            // An order that ended unpaid has no page.
            return Ok(redirect("/organizer/orders?done=released"));
        }
        "cash" | "card" | "transfer" => {
            let path = format!("/api/v1/organizer/orders/{id}/pay");
            let body = json!({ "method": action });
            shop.api
                .post::<IgnoredAny>(caller, &path, "", &body)
                .await?;
            return Ok(redirect(&format!("{own}?done={action}")));
        }
        "mail" => ("mail", json!({})),
        "print" => {
            let path = format!("/api/v1/organizer/orders/{id}/print");
            let body = json!({ "ticket_ids": tickets });
            shop.api
                .post::<IgnoredAny>(caller, &path, "", &body)
                .await?;
            return Ok(redirect(&format!("{own}?done=print")));
        }
        "move" => {
            let tickets = encode(&tickets.join(","));
            return Ok(redirect(&format!("{own}/move?tickets={tickets}")));
        }
        "refund_all" => return refund::ask(&shop, &visitor, &form, &id).await,
        "refund" if form.get("sure") != "1" => {
            return refund::ask(&shop, &visitor, &form, &id).await;
        }
        "refund" => {
            let order: Order = shop
                .api
                .get(caller, &format!("/api/v1/orders/{id}"))
                .await?;
            let path = format!("/api/v1/orders/{id}/refund");
            let body = json!({ "ticket_ids": tickets });
            let begun = shop.api.post::<IgnoredAny>(caller, &path, "", &body);
            begun.await?;
            return Ok(redirect(&refund::done(&order, &tickets)));
        }
        "reserve_again" => return refund::reserve_again(&shop, &visitor, &form, &id).await,
        _ => return Err(Failure::BadForm),
    };
    let path = format!("/api/v1/orders/{id}/{path}");
    shop.api
        .post::<IgnoredAny>(caller, &path, "", &body)
        .await?;
    Ok(redirect(&format!("{own}?done={action}")))
}

/// Saves a note, names or another address. What cannot be saved stays in the form.
async fn write(shop: &Shop, visitor: &Visitor, form: &Form, id: &str) -> Result<Response, Failure> {
    let caller = visitor.person()?;
    let (action, own) = (form.get("action"), format!("/api/v1/organizer/orders/{id}"));
    let saved = match action {
        "note" => {
            let note = json!({ "text": form.get("note") });
            let path = format!("{own}/notes");
            let added = shop
                .api
                .post::<IgnoredAny>(caller, &path, form.get("key"), &note);
            added.await
        }
        "names" => {
            let names = (0..form.all("was").count()).map(|at| form.get(&name_field(at)).trim());
            // What a colleague has written on the other tickets meanwhile stays.
            let changed = names
                .zip(form.all("was"))
                .map(|(name, was)| (name != was).then_some(name));
            let names = json!({ "names": changed.collect::<Vec<_>>() });
            shop.api
                .patch::<IgnoredAny>(caller, &format!("{own}/names"), &names)
                .await
        }
        _ => {
            let language = visitor.language.code();
            let address = json!({ "email": form.get("email"), "language": language });
            let path = format!("{own}/mail-address");
            shop.api.patch::<IgnoredAny>(caller, &path, &address).await
        }
    };
    let Err(refusal) = saved else {
        return Ok(redirect(&format!("/organizer/orders/{id}?done={action}")));
    };
    let mut page = OrderPage::read(shop, visitor, id).await?;
    for (field, value) in &form.0 {
        page.typed.set(field, value.replace("\r\n", "\n"));
    }
    let (field, why) = match (refusal.error.as_str(), refusal.text("field")) {
        (_, Some("names")) => return Ok(redirect(&format!("/organizer/orders/{id}?done=changed"))),
        (_, Some(field)) if field.starts_with("names[") => (field, page.f.name_length),
        (_, Some("text")) => ("note", page.f.note_length),
        ("NOTES_MAX", _) => ("note", page.f.notes_max),
        (_, Some("email")) => ("email", page.f.no_email),
        _ => return Err(refusal.into()),
    };
    page.typed.refuse(field, why);
    Ok((StatusCode::UNPROCESSABLE_ENTITY, private_html(&page)).into_response())
}

/// The field for the name on a ticket, as the API calls it.
fn name_field(at: usize) -> String {
    format!("names[{at}]")
}
