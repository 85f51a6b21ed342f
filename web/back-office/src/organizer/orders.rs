//! `/organizer/orders`: order search of the box office.

use api_types::client::calls;
use api_types::office::{FindQuery, FoundOrder, FoundOrders};
use api_types::orders::OrderState;
use api_types::problem::Code;
use askama::Template;
use catalogue::text;
use sale::tickets::words::order_name;
use serde::Deserialize;
use web::shop::format::{event_time, ticket_price};
use web::shop::texts::fill;
use web::shop::{Caller, Failure, Frame, Language, PageResult, Params, Refusal, Visitor, private_html, redirect};

use crate::texts::{OfficeTexts, OrganizerTexts, PageTexts};

#[derive(Template)]
#[template(path = "organizer/orders.html")]
struct OrdersPage {
    frame: Frame,
    o: &'static OrganizerTexts,
    f: &'static OfficeTexts,
    text: String,
    message: &'static str,
    /// `None` while there are too few letters.
    found: Option<Vec<Line>>,
    has_more: bool,
}

/// An order in the list.
pub struct Line {
    pub path: String,
    /// The name, or else the address.
    pub who: String,
    pub email: String,
    /// The matching people to whom the buyer has transferred tickets; empty if there are none.
    pub holders: String,
    pub number: String,
    pub event: String,
    pub when: String,
    pub seats: Vec<String>,
    pub state: &'static str,
    pub price: String,
}

#[derive(Default, Deserialize)]
#[serde(default)]
pub struct SearchQuery {
    text: String,
    /// The completed action.
    done: String,
    /// The text names one order, whose page is wanted.
    open: bool,
}

pub async fn find(caller: &Caller, text: &str) -> Result<FoundOrders, Refusal> {
    let text = Some(text.to_owned());
    caller.send(calls::orders_find().query(&FindQuery { text })).await
}

/// The order with an id. A role that reads orders and does not find people gets it without its buyer.
pub async fn find_one(visitor: &Visitor, id: &str) -> Result<Line, Failure> {
    let found = find(visitor.person()?, id).await?;
    let order = match found.orders.into_iter().next() {
        Some(order) => order,
        None => without_buyer(visitor, id).await?,
    };
    Ok(Line::new(visitor.language, order))
}

async fn without_buyer(visitor: &Visitor, id: &str) -> Result<FoundOrder, Failure> {
    let (caller, t) = (visitor.person()?, PageTexts::of(visitor.language));
    let number = order_name(text::parse_order(id).ok_or(Failure::NotFound)?);
    let order = caller.send(calls::order_show(id)).await?;
    // The search leaves these out, or shows them only to a role that can renew them.
    if matches!(
        order.state(),
        OrderState::Failed | OrderState::Expired | OrderState::Cancelled
    ) {
        return Err(Failure::NotFound);
    }
    let event = caller.send(calls::event_show(&order.event_id)).await?;
    let seats = order.seats.iter().map(|seat| match seat.place() {
        Some(place) => t.chair_name(place),
        None => format!("{} × {}", seat.ticket_count(), seat.section()),
    });
    Ok(FoundOrder {
        seats: seats.collect(),
        order_id: order.order_id,
        name: Some(format!("{} {number}", OfficeTexts::of(visitor.language).order)),
        number,
        event_id: order.event_id,
        event: event.name,
        starts_at: event.about.starts_at,
        time_zone: event.about.time_zone.unwrap_or_default(),
        status: order.status,
        exchanged: order.exchanged,
        email: None,
        holders: Vec::new(),
        price: order.price,
    })
}

pub async fn show(visitor: &Visitor, Params(search): Params<SearchQuery>) -> PageResult {
    let caller = visitor.person()?;
    let f = OfficeTexts::of(visitor.language);
    let text = search.text.trim().to_owned();
    let found = match text.as_str() {
        "" => Some(caller.send(calls::orders_find()).await?),
        text => match find(caller, text).await {
            Ok(found) => Some(found),
            // Too few letters yet.
            Err(refusal) if refusal.is(Code::QUERY_INVALID) => None,
            Err(refusal) => return Err(refusal.into()),
        },
    };
    if let Some([order]) = found.as_ref().map(|found: &FoundOrders| found.orders.as_slice())
        && search.open
    {
        return Ok(redirect(&format!("/organizer/orders/{}", order.order_id)));
    }
    Ok(private_html(&OrdersPage {
        frame: visitor.frame(f.orders).with_script("office.js"),
        o: OrganizerTexts::of(visitor.language),
        f,
        text,
        message: match search.done.as_str() {
            "released" => f.released,
            _ => "",
        },
        has_more: found.as_ref().is_some_and(|found| found.more),
        found: found.map(|found| {
            let orders = found.orders.into_iter();
            orders.map(|order| Line::new(visitor.language, order)).collect()
        }),
    }))
}

impl Line {
    fn new(language: Language, order: FoundOrder) -> Self {
        let email = order.email.unwrap_or_default();
        let f = OfficeTexts::of(language);
        Self {
            path: format!("/organizer/orders/{}", order.order_id),
            who: order.name.unwrap_or_else(|| match email.as_str() {
                "" => format!("{} {}", f.order, order.number),
                email => email.to_owned(),
            }),
            email,
            holders: if order.holders.is_empty() {
                String::new()
            } else {
                fill(f.holders, &[&order.holders.join(", ")])
            },
            number: order.number,
            event: order.event,
            when: event_time(language, order.starts_at.as_deref(), Some(&order.time_zone)),
            seats: order.seats,
            state: if order.exchanged {
                f.exchanged
            } else {
                state(f, OrderState::of(&order.status))
            },
            price: ticket_price(language, order.price.amount, &order.price.currency),
        }
    }
}

fn state(f: &'static OfficeTexts, state: OrderState) -> &'static str {
    match state {
        OrderState::Pending => f.reserved,
        OrderState::Processing => f.processing,
        OrderState::ActionRequired => f.in_payment,
        OrderState::Paid => f.paid,
        OrderState::Expired => f.expired,
        OrderState::Failed | OrderState::Cancelled => f.over,
        OrderState::Refunded => f.refunded,
    }
}
