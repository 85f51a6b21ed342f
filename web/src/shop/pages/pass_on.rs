//! `/o/{order}/pass-on`: a holder transfers tickets to another person. They stay with the holder until they are
//! accepted.
//!
//! A ticket that is for sale cannot be passed on; the page leads to where it is taken back.

use api_types::after_sale::{OfferRequest, OfferedTickets};
use api_types::client::calls;
use api_types::events::AreaKind;
use api_types::problem::Code;
use api_types::tickets::{TicketState, TicketView};
use askama::Template;
use catalogue::text;
use http::StatusCode;
use locale::format::{LocalTime, fill};
use people::address::Address;

use super::signin::wrong_address;
use super::ticket_label::{TicketLabel, TicketLabels};
use super::{LONGEST_PAGE, explained};
use crate::shop::event_facts::EventFacts;
use crate::shop::{
    Caller, Done, Failure, Form, Frame, Id, Language, PageResult, Params, Refusal, Visitor, private_html,
    private_html_with, redirect,
};
use crate::texts::{PassOnTexts, ResellTexts};

#[derive(Template)]
#[template(path = "shop/pass_on.html")]
struct PassOnPage {
    frame: Frame,
    p: &'static PassOnTexts,
    event: EventFacts,
    own: Vec<Line>,
    offered: Vec<Line>,
    for_sale: Vec<Line>,
    for_sale_title: &'static str,
    email: String,
    words: String,
    /// Why the last attempt was refused.
    error: String,
    message: &'static str,
    /// Address of the tickets.
    back: String,
}

struct Line {
    id: String,
    label: TicketLabel,
    /// To whom it is offered.
    offer: String,
    is_chosen: bool,
}

/// The visitor's tickets of an order, which can be another buyer's, as long as they were not scanned.
pub async fn own_tickets(caller: &Caller, order: &str) -> Result<Vec<TicketView>, Refusal> {
    let mut tickets = held_tickets(caller, order).await?;
    tickets.retain(|ticket| ticket.state() == TicketState::Valid);
    Ok(tickets)
}

/// The same with those that were used.
pub async fn held_tickets(caller: &Caller, order: &str) -> Result<Vec<TicketView>, Refusal> {
    // The list of tickets follows a moment after a purchase, and the order knows them at once.
    let ids = match caller.send(calls::order_show(order)).await {
        Ok(own) => own.ticket_ids,
        Err(refusal) if refusal.is(Code::ORDER_UNKNOWN) => {
            let call = calls::tickets_list().query(&LONGEST_PAGE);
            let all = caller.send(call).await?;
            let received = all.tickets.into_iter();
            let received = received.filter(|ticket| ticket.order_id == order && ticket.state() == TicketState::Valid);
            received.map(|ticket| ticket.ticket_id).collect()
        }
        Err(refusal) => return Err(refusal),
    };
    let mut tickets: Vec<TicketView> = Vec::new();
    for id in ids {
        tickets.push(caller.send(calls::ticket_show(&id)).await?);
    }
    tickets.retain(|ticket| matches!(ticket.state(), TicketState::Valid | TicketState::Used));
    tickets.sort_by(|a: &TicketView, b| a.seat_order().cmp(&b.seat_order()));
    tickets.sort_by_key(|it| it.kind.is_some_and(|kind| kind != AreaKind::Ticket));
    Ok(tickets)
}

/// Id of the event of an order that the caller has bought, or has received tickets of.
pub async fn event_of_order(caller: &Caller, order: &str) -> Result<String, Refusal> {
    match caller.send(calls::order_show(order)).await {
        Err(refusal) if refusal.is(Code::ORDER_UNKNOWN) => {
            let received = held_tickets(caller, order).await?.pop();
            received.map(|ticket| ticket.event_id).ok_or(refusal)
        }
        own => Ok(own?.event_id),
    }
}

/// To whom a ticket is offered, and until when; `None` if it is not.
pub fn offered_to(language: Language, ticket: &TicketView, zone: &str) -> Option<String> {
    let p = PassOnTexts::of(language);
    let offer = ticket.offer.as_ref()?;
    let until = text::parse_time(&offer.until).unwrap_or_default();
    let until = LocalTime::new(until, zone).deadline(language);
    let person = offer.email.as_deref().unwrap_or(p.somebody);
    Some(fill(p.offered_to, &[person, &until]))
}

/// Why the API refuses an offer. What is wrong with a field is said in the page's own words.
fn refused(language: Language, refusal: Refusal, email: &str) -> Result<(StatusCode, String), Failure> {
    let p = PassOnTexts::of(language);
    let field = refusal.text("field").filter(|_| refusal.is(Code::FIELD_INVALID));
    let error = match field {
        Some("email") if Address::typed(email).is_ok_and(|it| it.check_deliverable().is_ok()) => {
            p.own_address.to_owned()
        }
        Some("email") => {
            let text = wrong_address(language, email);
            format!("{} {}", text.title, text.explanation)
        }
        Some("words") => p.long_words.to_owned(),
        _ => return explained(language, refusal),
    };
    Ok((StatusCode::UNPROCESSABLE_ENTITY, error))
}

impl PassOnPage {
    async fn load(visitor: &Visitor, order: &str) -> Result<Self, Failure> {
        let caller = visitor.person()?;
        let mut tickets = own_tickets(caller, order).await?;
        tickets.retain(|it| !it.is_donation());
        let first = tickets.first().ok_or(Failure::NotFound)?;
        let event = caller.send(calls::event_show(&first.event_id)).await?;
        let labels = TicketLabels::load(visitor, order).await?;
        let p = PassOnTexts::of(visitor.language);
        let zone = event.about.time_zone.as_deref().unwrap_or_default();
        let is_single = tickets.len() == 1;
        let line = |ticket: TicketView| Line {
            offer: offered_to(visitor.language, &ticket, zone).unwrap_or_default(),
            is_chosen: is_single,
            label: labels.of(&event, &ticket),
            id: ticket.ticket_id,
        };
        let (for_sale, others): (Vec<TicketView>, Vec<TicketView>) =
            tickets.into_iter().partition(|ticket| ticket.resale.is_some());
        let lines = others.into_iter().map(line);
        let (own, offered) = lines.partition(|line| line.offer.is_empty());
        Ok(Self {
            for_sale: for_sale.into_iter().map(line).collect(),
            for_sale_title: ResellTexts::of(visitor.language).on_sale,
            frame: visitor.frame(p.title).of_event(&visitor.shop, &event),
            p,
            own,
            offered,
            email: String::new(),
            words: String::new(),
            error: String::new(),
            message: "",
            back: format!("/o/{order}"),
            event: EventFacts::of(visitor.language, &event),
        })
    }
}

pub async fn show(visitor: &Visitor, Id(id): Id, Params(done): Params<Done>) -> PageResult {
    let mut page = PassOnPage::load(visitor, &id).await?;
    page.message = match done.done.as_str() {
        "offer" => page.p.sent,
        "withdraw" => page.p.withdrawn,
        _ => "",
    };
    Ok(private_html(&page))
}

pub async fn act(visitor: &Visitor, form: Form, Id(id): Id) -> PageResult {
    let caller = visitor.person()?;
    let tickets = form.list("ticket");
    if form.get("withdraw").is_empty() && tickets.is_empty() {
        let nothing = PassOnTexts::of(visitor.language).nothing.to_owned();
        return again(visitor, &id, &form, StatusCode::UNPROCESSABLE_ENTITY, nothing).await;
    }
    let (action, call) = match form.get("withdraw") {
        "" => {
            let words = Some(form.get("words")).filter(|words| !words.trim().is_empty());
            let request = OfferRequest {
                ticket_ids: tickets,
                email: form.get("email").to_owned(),
                words: words.map(str::to_owned),
            };
            ("offer", calls::ticket_offer_create(&request))
        }
        ticket => {
            let request = OfferedTickets {
                ticket_ids: vec![ticket.to_owned()],
            };
            ("withdraw", calls::ticket_offer_withdraw(&request))
        }
    };
    match caller.send(call).await {
        Ok(()) => Ok(redirect(&format!("/o/{id}/pass-on?done={action}"))),
        Err(refusal) => {
            let (status, error) = refused(visitor.language, refusal, form.get("email"))?;
            again(visitor, &id, &form, status, error).await
        }
    }
}

/// The page with what the visitor has typed and chosen, and why it was refused.
async fn again(visitor: &Visitor, order: &str, form: &Form, status: StatusCode, error: String) -> PageResult {
    let mut page = PassOnPage::load(visitor, order).await?;
    page.error = error;
    page.email = form.get("email").to_owned();
    page.words = form.get("words").to_owned();
    for line in &mut page.own {
        line.is_chosen = form.all("ticket").any(|id| id == line.id);
    }
    Ok(private_html_with(status, &page))
}
