//! `/organizer/orders/{id}/exchange`: the new date and ticket types of an exchange. The page for moves continues with
//! seats and price.

use api_types::client::calls;
use api_types::events::{EventView, ListQuery};
use api_types::orders::OrderState;
use askama::Template;
use axum::response::Response;
use catalogue::text;
use ledger::Timestamp;
use locale::format::fill;
use serde::Deserialize;
use web::shop::format::event_time;
use web::shop::{Failure, Form, Frame, Id, PageResult, Params, Visitor, invalid_form, private_html, redirect};

use super::form_state::FormState;
use super::order_tickets::{self, TicketLine};
use super::orders::{Line, find_one};
use crate::texts::{ExchangeTexts, MoveTexts, OrganizerTexts};

/// How long after its start a date is still listed, for customers who have come on the wrong day.
const LATE_MS: u64 = 2 * 3_600_000;
const DATES_MAX: usize = 500;

#[derive(Template)]
#[template(path = "organizer/exchange.html")]
struct ExchangePage {
    frame: Frame,
    o: &'static OrganizerTexts,
    x: &'static ExchangeTexts,
    back: &'static str,
    id: String,
    line: Line,
    tickets: Vec<TicketLine>,
    /// Ids and names, the order's own date first.
    dates: Vec<(String, String)>,
    /// The chosen date, whose ticket types are offered.
    event: EventView,
    input: FormState,
}

struct Menu {
    name: String,
    label: String,
    /// Values and texts.
    options: Vec<(String, String)>,
}

#[derive(Default, Deserialize)]
#[serde(default)]
pub struct PageQuery {
    /// Ids, separated by commas.
    tickets: String,
}

impl ExchangePage {
    /// The form with the present date and types. `None` if one of the tickets is no longer valid.
    async fn read(visitor: &Visitor, id: &str, query: &PageQuery) -> Result<Option<Self>, Failure> {
        let (caller, language) = (visitor.person()?, visitor.language);
        let line = find_one(visitor, id).await?;
        let order = caller.send(calls::order_show(id)).await?;
        let event = caller.send(calls::event_show(&order.event_id)).await?;
        let all = order_tickets::read(visitor, &order, &event).await?;
        let (mut tickets, mut input) = (Vec::new(), FormState::default());
        input.set("event", order.event_id.clone());
        for (ticket, seat) in all.into_iter().zip(order.seat_of_each_ticket()) {
            if query.tickets.split(',').any(|id| id == ticket.id) {
                input.set(&type_field(tickets.len()), seat.ticket_type().unwrap_or_default());
                tickets.push(ticket);
            }
        }
        if order.state() != OrderState::Paid || tickets.len() != query.tickets.split(',').count() {
            return Ok(None);
        }
        let x = ExchangeTexts::of(language);
        Ok(Some(Self {
            frame: visitor.frame(x.title).about(&visitor.shop, &order.event_id),
            o: OrganizerTexts::of(language),
            x,
            back: MoveTexts::of(language).back,
            id: id.to_owned(),
            line,
            tickets,
            dates: dates(visitor, &event).await?,
            event,
            input,
        }))
    }

    fn path(&self, page: &str) -> String {
        let ids: Vec<&str> = self.tickets.iter().map(|ticket| &*ticket.id).collect();
        format!("/organizer/orders/{}/{page}?tickets={}", self.id, ids.join(","))
    }

    fn menus(&self) -> Vec<Menu> {
        let date = Menu {
            name: "event".to_owned(),
            label: self.x.date.to_owned(),
            options: self.dates.clone(),
        };
        let types = self.tickets.iter().enumerate().map(|(at, ticket)| {
            let name = type_field(at);
            let types = self.event.ticket_types.iter();
            let offered = types.filter(|it| !it.retired || self.input.is(&name, &it.name));
            Menu {
                options: offered.map(|it| (it.name.clone(), it.name.clone())).collect(),
                label: fill(self.x.type_of, &[&ticket.place]),
                name,
            }
        });
        std::iter::once(date)
            .chain(types.filter(|menu| !menu.options.is_empty()))
            .collect()
    }

    /// The number of each ticket's new type at the chosen date; empty for a ticket that needs none. Refuses the other
    /// choices.
    fn type_numbers(&mut self, present: &FormState) -> Vec<String> {
        let is_same_date = present.is("event", &self.event.event_id);
        let mut numbers = vec![String::new(); self.tickets.len()];
        for (field, number) in (0..).map(type_field).zip(&mut numbers) {
            let (name, types) = (self.input.get(&field), &self.event.ticket_types);
            if types.is_empty() || name.is_empty() || is_same_date && present.is(&field, name) {
                continue;
            }
            match types.iter().position(|it| it.name == name && !it.retired) {
                Some(found) => *number = found.to_string(),
                None => self.input.refuse(&field, self.x.no_type),
            }
        }
        if is_same_date && self.input.faults() == 0 && numbers.iter().all(String::is_empty) {
            self.input.refuse("event", self.x.unchanged);
        }
        numbers
    }
}

fn type_field(ticket: usize) -> String {
    format!("type-{ticket}")
}

async fn dates(visitor: &Visitor, event: &EventView) -> Result<Vec<(String, String)>, Failure> {
    let query = ListQuery {
        production: Some(event.production_id.clone()),
        from: Some(text::time(Timestamp(visitor.shop.now().0.saturating_sub(LATE_MS)))),
        order: Some("start".to_owned()),
        limit: Some(DATES_MAX),
        ..ListQuery::default()
    };
    let mut others = visitor.person()?.send(calls::own_events().query(&query)).await?.events;
    others.retain(|it| it.event_id != event.event_id && it.currency == event.currency && it.sale != "cancelled");
    let x = ExchangeTexts::of(visitor.language);
    let when = |start: &Option<String>, zone: &Option<String>| match start {
        Some(start) => event_time(visitor.language, Some(start), zone.as_deref()),
        None => event.name.clone(),
    };
    let own = fill(x.same_date, &[&when(&event.about.starts_at, &event.about.time_zone)]);
    let unlisted = crate::texts::OrganizerTexts::of(visitor.language).unlisted;
    let others = others.into_iter().map(|it| {
        let (date, count) = (when(&it.starts_at, &it.time_zone), it.counts.available.to_string());
        let date = if it.unlisted {
            format!("{date} ({unlisted})")
        } else {
            date
        };
        (it.event_id, fill(x.other_date, &[&date, &count]))
    });
    Ok(std::iter::once((event.event_id.clone(), own)).chain(others).collect())
}

fn order_changed(id: &str) -> Response {
    redirect(&format!("/organizer/orders/{id}?done=changed"))
}

pub async fn show(visitor: &Visitor, Id(id): Id, Params(query): Params<PageQuery>) -> PageResult {
    let page = ExchangePage::read(visitor, &id, &query).await?;
    Ok(page.map_or_else(|| order_changed(&id), |page| private_html(&page)))
}

pub async fn act(visitor: &Visitor, form: Form, Id(id): Id, Params(query): Params<PageQuery>) -> PageResult {
    let Some(mut page) = ExchangePage::read(visitor, &id, &query).await? else {
        return Ok(order_changed(&id));
    };
    let present = std::mem::replace(&mut page.input, FormState::of(&form));
    let event = form.get("event");
    if page.dates.iter().any(|(known, _)| known == event) {
        page.event = visitor.person()?.send(calls::event_show(event)).await?;
    } else {
        page.input.refuse("event", page.x.no_date);
    }
    let types = page.type_numbers(&present).join(",");
    if page.input.faults() > 0 {
        return Ok(invalid_form(&page));
    }
    let path = page.path("move");
    Ok(redirect(&format!("{path}&event={event}&types={types}&propose=true")))
}
