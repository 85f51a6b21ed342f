//! Form that splits seats off an order for another person.

use api_types::client::calls;
use api_types::office::SplitRequest;
use api_types::orders::OrderState;
use askama::Template;
use http::StatusCode;
use web::shop::pages::explained;
use web::shop::{Failure, Form, Frame, PageResult, Visitor, private_html, private_html_with, redirect};

use super::form_state::FormState;
use super::order_tickets::{self, TicketLine};
use super::orders::{Line, find_one};
use crate::texts::{OfficeTexts, OrganizerTexts};

#[derive(Template)]
#[template(path = "organizer/split.html")]
struct SplitPage {
    frame: Frame,
    o: &'static OrganizerTexts,
    f: &'static OfficeTexts,
    id: String,
    line: Line,
    chosen: Vec<TicketLine>,
    /// The number of the order's seats that the clerk has seen.
    seats: usize,
    is_paid: bool,
    input: FormState,
    /// So that a second click splits nothing more.
    key: String,
    /// Why the API has refused it; empty otherwise.
    error: String,
}

impl SplitPage {
    /// `None` if the ticked seats are not those of the order any more.
    async fn read(visitor: &Visitor, form: &Form, id: &str) -> Result<Option<Self>, Failure> {
        let (caller, f) = (visitor.person()?, OfficeTexts::of(visitor.language));
        let line = find_one(visitor, id).await?;
        let order = caller.send(calls::order_show(id)).await?;
        let event = caller.send(calls::event_show(&order.event_id)).await?;
        let mut chosen = order_tickets::read(visitor, &order, &event).await?;
        let seats = chosen.len();
        chosen.retain(|line| form.all("ticket").any(|id| id == line.id));
        let is_as_seen = form.get("seats") == seats.to_string() && chosen.len() == form.all("ticket").count();
        Ok(is_as_seen.then(|| Self {
            frame: visitor.frame(f.split),
            o: OrganizerTexts::of(visitor.language),
            f,
            id: id.to_owned(),
            line,
            chosen,
            seats,
            is_paid: order.state() == OrderState::Paid,
            input: FormState::of(form),
            key: visitor.shop.new_key(),
            error: String::new(),
        }))
    }
}

/// Asks for the person, and splits the order when the form names them.
pub async fn act(visitor: &Visitor, form: &Form, id: &str) -> PageResult {
    let own = |done: &str| Ok(redirect(&format!("/organizer/orders/{id}?done={done}")));
    let refusal = match form.get("sure") {
        "" => None,
        sure => {
            let mut request = SplitRequest {
                ticket_ids: Vec::new(),
                seats: Vec::new(),
                email: Some(form.get("email").to_owned()),
                name: Some(form.get("name").to_owned()),
                language: visitor.language,
            };
            let tickets = form.list("ticket");
            match sure {
                "paid" => request.ticket_ids = tickets,
                _ => {
                    let seats: u8 = form.parse("seats")?;
                    let is_chosen = |at: u8| tickets.contains(&at.to_string());
                    request.seats = (0..seats).map(is_chosen).collect();
                }
            }
            let call = calls::order_split(id, &request).key(form.get("key"));
            match visitor.person()?.send(call).await {
                Ok(_) if sure == "paid" => return own("given"),
                Ok(part) => {
                    return Ok(redirect(&format!("/organizer/orders/{}?done=split", part.order_id)));
                }
                Err(refusal) => Some(refusal),
            }
        }
    };
    let Some(mut page) = SplitPage::read(visitor, form, id).await? else {
        return own("changed");
    };
    if !page.is_paid && page.chosen.len() == page.seats {
        return own("some#tickets");
    }
    let Some(refusal) = refusal else {
        return Ok(private_html(&page));
    };
    let mut status = StatusCode::UNPROCESSABLE_ENTITY;
    match refusal.text("field") {
        Some("email") => page.input.refuse("email", page.f.no_email),
        Some("name") => page.input.refuse("name", page.f.name_length),
        _ => (status, page.error) = explained(visitor.language, refusal)?,
    }
    Ok(private_html_with(status, &page))
}
