//! `/organizer/orders/{id}/move`: the box office gives tickets other seats, on the same map and list on which buyers
//! choose.
//!
//! The address names the tickets. The chosen seats come back with their price, and a button decides who pays a
//! difference. In an exchange, the address also names the date and the ticket types.

mod difference;
mod exchange;
mod refusals;

use api_types::after_sale::{MoveRequest, MovedTicket};
use api_types::client::calls;
use api_types::events::EventView;
use api_types::orders::OrderView;
use api_types::tickets::TicketView;
use askama::Template;
use axum::response::IntoResponse;
use catalogue::text;
use http::StatusCode;
use ledger::limits::SEATS_PER_ORDER_MAX;
use locale::Language;
use locale::format::fill;
use serde::Deserialize;
use web::shop::categories::Plate;
use web::shop::event_facts::dated_name;
use web::shop::own_path::encode;
use web::shop::pages::seats::choice::Choice;
use web::shop::pages::seats::list::{self, Content, SeatList, SectionLine};
use web::shop::pages::seats::page::{MapFrame, legend};
use web::shop::pages::seats::wish::Wish;
use web::shop::{Caller, Failure, Form, Frame, Id, PageResult, Params, Visitor, private_html};

use self::difference::Decision;
use super::offers;
use crate::texts::{ExchangeTexts, MoveTexts, PageTexts};

/// Choosing the new seats. The fields are those of the buyers' page.
#[derive(Template)]
#[template(path = "organizer/move.html")]
struct ChoosePage<'a> {
    frame: Frame,
    m: &'static MoveTexts,
    event: &'a EventView,
    dated_name: String,
    title: &'static str,
    from: Vec<Plate>,
    instruction: String,
    error: String,
    back: (&'static str, String),
    map: Option<MapFrame>,
    list_title: &'static str,
    has_wheelchair_places: bool,
    sections: Vec<SectionLine>,
    has_restricted_views: bool,
    others: Vec<list::FreeSeat>,
    take_key: String,
    take_path: String,
    seats_max: u16,
}

#[derive(Default, Deserialize)]
#[serde(default)]
pub struct MovePageQuery {
    /// Ids, separated by commas.
    tickets: String,
    section: Option<String>,
    /// The rows whose people are moved, if the clerk comes from the page about them.
    rows: String,
    /// The date of an exchange, which can be the order's own.
    event: Option<String>,
    /// For each ticket, the number of its new type at that date, or nothing. Separated by commas.
    types: String,
    /// Whether to begin with the present seats instead of the map.
    propose: bool,
}

/// An order's tickets that are to get other seats.
struct Moving {
    order: OrderView,
    /// The event of the new seats.
    event: EventView,
    /// The order's event, if this is an exchange.
    origin: Option<EventView>,
    /// Those with numbered seats come first, as in a [`Choice`].
    tickets: Vec<TicketView>,
    /// The number of each ticket's new type.
    types: Vec<Option<usize>>,
    /// See [`MovePageQuery`].
    rows: String,
}

impl Moving {
    async fn load(caller: &Caller, id: &str, query: &MovePageQuery) -> Result<Self, Failure> {
        let order = caller.send(calls::order_show(id)).await?;
        let event = caller.send(calls::event_show(&order.event_id)).await?;
        let (event, origin) = match &query.event {
            None => (event, None),
            Some(other) => {
                let other = text::id(text::parse_id(other).ok_or(Failure::NotFound)?);
                (caller.send(calls::event_show(&other)).await?, Some(event))
            }
        };
        let mut chosen = Vec::new();
        let mut types = query.types.split(',').map(|it| it.parse::<usize>().ok());
        let ids = query.tickets.split(',').filter(|id| !id.is_empty());
        for id in ids.take(SEATS_PER_ORDER_MAX.into()) {
            let ticket = caller.send(calls::ticket_show(id)).await?;
            chosen.push((ticket, types.next().flatten()));
        }
        if chosen.is_empty() {
            return Err(Failure::NotFound);
        }
        chosen.sort_by_key(|(ticket, _)| ticket.seat_id.is_none().then(|| ticket.section.clone()));
        let (tickets, types) = chosen.into_iter().unzip();
        Ok(Self {
            order,
            event,
            origin,
            tickets,
            types,
            rows: query.rows.clone(),
        })
    }

    fn title(&self, language: Language) -> &'static str {
        match self.origin {
            Some(_) => ExchangeTexts::of(language).title,
            None => MoveTexts::of(language).title,
        }
    }

    fn ids(&self) -> String {
        let ids = self.tickets.iter().map(|ticket| &*ticket.ticket_id);
        ids.collect::<Vec<_>>().join(",")
    }

    /// The address of the page.
    fn own_path(&self) -> String {
        let path = format!("/organizer/orders/{}/move", self.order.order_id);
        let rows = match self.rows.as_str() {
            "" => String::new(),
            rows => format!("&rows={}", encode(rows)),
        };
        format!("{path}?tickets={}{rows}{}", self.ids(), self.exchange_query())
    }

    /// Where the clerk comes from, in words and as an address.
    fn back(&self, m: &MoveTexts) -> (&'static str, String) {
        let event = &self.event.event_id;
        match self.rows.as_str() {
            "" => (m.back, format!("/organizer/orders/{}", self.order.order_id)),
            rows => {
                let rows = encode(rows);
                (m.back_to_all, format!("/organizer/events/{event}/reseat?rows={rows}"))
            }
        }
    }

    fn plates(&self, t: &'static PageTexts) -> Vec<Plate> {
        let tickets = self.tickets.iter();
        tickets
            .map(|ticket| Plate::of_ticket(t, self.origin.as_ref().unwrap_or(&self.event), ticket))
            .collect()
    }

    async fn choose(&self, visitor: &Visitor, section: Option<&str>, choice: &Choice, error: String) -> PageResult {
        let language = visitor.language;
        let event = &offers::for_moves(&self.event, visitor.shop.now(), self.tickets.len());
        let m = MoveTexts::of(language);
        let own = self.tickets.iter().filter(|_| !self.is_other_date());
        let own: Vec<String> = own.filter_map(|ticket| ticket.seat_id.clone()).collect();
        let mut map = list::seat_map(visitor.caller(), event, section).await?;
        map.set_free(&own);
        let hall = visitor.shop.hall(event);
        let page = format!("{}&", self.own_path());
        let count = self.tickets.len() as u16;
        let seat_list = SeatList {
            language,
            event,
            hall: hall.as_ref().map(|loaded| &loaded.hall),
            map: &map,
            opened: section,
            choice,
            own: &own,
            page: &page,
            places_max: count,
        };
        let sections = seat_list.sections();
        Ok(private_html(&ChoosePage {
            frame: visitor.frame(self.title(language)).with_script(match event.chart_id {
                Some(_) => "hall.js",
                None => "seats.js",
            }),
            m,
            title: self.title(language),
            dated_name: dated_name(language, event),
            from: self.plates(PageTexts::of(language)),
            instruction: fill(m.choose, &[&count.to_string()]),
            error,
            back: self.back(m),
            map: event.chart_id.clone().map(|chart| MapFrame {
                chart,
                legend: legend(language, event),
            }),
            list_title: m.free,
            has_wheelchair_places: event.sections.iter().any(|section| section.accessible > 0),
            has_restricted_views: sections.iter().any(|section| section.has_restricted_views),
            others: seat_list.chosen_elsewhere(&visitor.shop, &sections),
            sections,
            take_key: String::new(),
            take_path: self.own_path(),
            seats_max: count,
            event,
        }))
    }

    /// Shows the difference for these seats, or carries out the clerk's decision about it. A refusal leads back to the
    /// map.
    async fn respond(&self, visitor: &Visitor, choice: &Choice, decision: Option<Decision>) -> PageResult {
        let (status, error) = match self.request(choice) {
            None => {
                let (m, count) = (MoveTexts::of(visitor.language), self.tickets.len().to_string());
                (StatusCode::UNPROCESSABLE_ENTITY, fill(m.wrong_count, &[&count]))
            }
            Some(request) => {
                let answered = match decision {
                    Some(decision) => self.confirm(visitor, request, decision).await,
                    None => self.price_page(visitor, choice, &request).await,
                };
                match answered {
                    Ok(response) => return Ok(response),
                    Err(refusal) => self.explained(visitor.language, refusal)?,
                }
            }
        };
        let page = self.choose(visitor, None, choice, error).await?;
        Ok((status, page).into_response())
    }

    /// The request of the API; `None` if there are not as many seats as tickets.
    fn request(&self, choice: &Choice) -> Option<MoveRequest> {
        let seats = choice.seats.iter().map(|seat| (Some(seat), None));
        let standing = choice.standing.iter();
        let standing =
            standing.flat_map(|(section, count)| std::iter::repeat_n((None, Some(section)), usize::from(*count)));
        let places: Vec<_> = seats.chain(standing).collect();
        let tickets = self.tickets.iter().enumerate().zip(&places);
        let tickets = tickets.map(|((at, ticket), (seat, section))| MovedTicket {
            ticket_id: ticket.ticket_id.clone(),
            seat_id: seat.cloned(),
            section: section.cloned(),
            ticket_type: self.new_type(at),
        });
        (places.len() == self.tickets.len()).then(|| MoveRequest {
            tickets: tickets.collect(),
            price: None,
            method: None,
            pay_out: None,
            event_id: self.is_other_date().then(|| self.event.event_id.clone()),
        })
    }
}

pub async fn show(visitor: &Visitor, Id(id): Id, Params(query): Params<MovePageQuery>) -> PageResult {
    let moving = Moving::load(visitor.person()?, &id, &query).await?;
    let mut error = String::new();
    if query.propose {
        match moving.same_seats(visitor).await? {
            Some(choice) => return moving.respond(visitor, &choice, None).await,
            None => error.push_str(ExchangeTexts::of(visitor.language).seats_taken),
        }
    }
    moving
        .choose(visitor, query.section.as_deref(), &no_seats(), error)
        .await
}

pub async fn act(visitor: &Visitor, form: Form, Id(id): Id, Params(query): Params<MovePageQuery>) -> PageResult {
    let moving = Moving::load(visitor.person()?, &id, &query).await?;
    moving.respond(visitor, &Choice::of(&form), Decision::of(&form)?).await
}

fn no_seats() -> Choice {
    Choice {
        wish: Wish::default(),
        seats: Vec::new(),
        ..Choice::default()
    }
}
