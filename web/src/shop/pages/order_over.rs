//! The page of an order that has ended. If only its time is over, the same seats are one tap away, as long as they are
//! free.

use std::time::Duration;

use api_types::client::calls;
use api_types::events::{EventView, SaleState, SeatMap, SeatQuery};
use api_types::halls::PlaceView;
use api_types::orders::{OrderState, OrderView};
use api_types::problem::Code;
use askama::Template;
use axum::response::Response;
use catalogue::text;
use ledger::Timestamp;

use super::{bank_transfer, credit, refunds};
use crate::shop::areas::is_only_donation;
use crate::shop::event_facts::EventFacts;
use crate::shop::places::names;
use crate::shop::texts::{ProblemText, fill, problem_text};
use crate::shop::{Frame, Refusal, Visitor, places, private_html};
use crate::texts::{DonationTexts, PageTexts, ReceiptTexts};

const FREED_WITHIN: Duration = Duration::from_millis(200);

#[derive(Template)]
#[template(path = "shop/order_over.html")]
struct OverPage {
    frame: Frame,
    event: EventFacts,
    event_id: String,
    is_on_sale: bool,
    /// The text of the link to a new choice.
    choose: &'static str,
    is_exchanged: bool,
    text: ProblemText,
    /// The seats whose time is over: rows with their seats.
    rows: Vec<(String, Vec<String>)>,
    /// Whether another buyer has them by now, or the refunds of an order that was paid.
    news: String,
    /// Ids of seats to try again.
    seats: Vec<String>,
    key: String,
    /// Address of the receipt and its corrections; empty for an order that was not paid.
    receipts: String,
    receipts_title: &'static str,
}

/// Availability of the seats of an expired reservation.
enum Seats {
    Free,
    Taken,
    /// They become available at a random time.
    FreeSoon,
    /// The person has kept seats too often or too long without paying, and cannot reserve any before then.
    Paused(Timestamp),
}

/// `seats`: the ids of the order's seats, which the API does not keep.
pub async fn page(
    visitor: &Visitor,
    order: &OrderView,
    event: &EventView,
    seats: Vec<String>,
) -> Result<Response, Refusal> {
    let shop = &visitor.shop;
    let t = PageTexts::of(visitor.language);
    let is_cancelled = event.sale() == SaleState::Cancelled;
    let is_refunded = (order.money.as_ref()).is_some_and(|money| money.returned.amount > 0);
    let (title, explanation) = match order.state() {
        _ if order.exchanged => (t.exchanged, t.tickets_void),
        OrderState::Pending | OrderState::Cancelled if is_cancelled => (t.is_cancelled, t.cancelled_more),
        OrderState::Refunded | OrderState::Paid | OrderState::Processing if is_cancelled => {
            (t.is_cancelled, t.tickets_void)
        }
        _ if order.has_payment_bounced() => (t.failed, t.tickets_void),
        OrderState::Refunded if is_refunded => (t.refunded, t.tickets_void),
        OrderState::Refunded | OrderState::Processing => (t.returned, t.tickets_void),
        OrderState::Expired => (t.expired, t.cancelled_more),
        OrderState::Cancelled => (t.cancelled, t.cancelled_more),
        _ => (t.failed, t.failed_more),
    };
    let (title, explanation) = match (is_only_donation(order), order.state()) {
        (true, OrderState::Refunded | OrderState::Paid | OrderState::Processing) => {
            if is_cancelled {
                (t.is_cancelled, "")
            } else {
                (DonationTexts::of(visitor.language).refunded, "")
            }
        }
        _ => (title, explanation),
    };
    let is_on_sale = matches!(event.sale(), SaleState::Open | SaleState::Paused)
        || event.sale() == SaleState::Scheduled && event.sells_in_phases();
    let places = seats.iter().map(|id| places::of_seat(shop, event, id));
    let places: Vec<PlaceView> = places.collect::<Option<_>>().unwrap_or_default();
    let is_offered = order.state() == OrderState::Expired && is_on_sale && !places.is_empty();
    let state = if is_offered {
        Some(state_of(visitor, order, event, &seats).await?)
    } else {
        None
    };
    let named = names(t, &places);
    Ok(private_html(&OverPage {
        frame: visitor.frame(title).of_event(shop, event),
        event: EventFacts::of(visitor.language, event),
        event_id: order.event_id.clone(),
        is_on_sale,
        choose: t.choose(event),
        is_exchanged: order.exchanged,
        text: match bank_transfer::after_end(visitor.language, order) {
            Some(advice) => ProblemText::new(title, advice),
            None => ProblemText::new(title, explanation),
        },
        rows: if is_offered { rows(places) } else { Vec::new() },
        news: match state {
            None => {
                let money = refunds::of_ended_order(visitor.language, order, is_cancelled);
                let credit = credit::of_order(visitor.language, order);
                match order.state() {
                    OrderState::Pending => String::new(),
                    _ => format!("{money}{credit}").trim_start().to_owned(),
                }
            }
            Some(Seats::Free) => fill(t.still_free, &[&named]),
            Some(Seats::Taken) => fill(t.no_longer_free, &[&named]),
            Some(Seats::FreeSoon) => fill(t.free_soon, &[&named]),
            Some(Seats::Paused(until)) => {
                let pause = problem_text(visitor.language, Code::TOO_MANY_UNPAID);
                let minutes = until.since_ms(shop.now()).div_ceil(60_000).to_string();
                let again = fill(t.reserve_again, &[&minutes]);
                format!("{} {again} {}", pause.title, pause.explanation)
            }
        },
        seats: match state {
            Some(Seats::Free | Seats::FreeSoon) => seats,
            _ => Vec::new(),
        },
        key: shop.new_key(),
        receipts: match order.state() {
            OrderState::Refunded | OrderState::Paid | OrderState::Processing if order.price.amount > 0 => {
                format!("/o/{}/receipts", order.order_id)
            }
            _ => String::new(),
        },
        receipts_title: ReceiptTexts::of(visitor.language).title,
    }))
}

fn rows(places: Vec<PlaceView>) -> Vec<(String, Vec<String>)> {
    let mut rows: Vec<(String, Vec<String>)> = Vec::new();
    for place in places {
        match rows.last_mut() {
            Some((row, seats)) if *row == place.row_label => seats.push(place.seat_label),
            _ => rows.push((place.row_label, vec![place.seat_label])),
        }
    }
    rows
}

async fn state_of(visitor: &Visitor, order: &OrderView, event: &EventView, seats: &[String]) -> Result<Seats, Refusal> {
    let paused_until = order.paused_until.as_deref().and_then(text::parse_time);
    if let Some(until) = paused_until {
        return Ok(Seats::Paused(until));
    }
    if event.needs_admission() {
        return Ok(Seats::FreeSoon);
    }
    let mut sections: Vec<&str> = seats
        .iter()
        .filter_map(|id| catalogue::seat_ids::parse_seat_id(id))
        .map(|(section, ..)| section)
        .collect();
    sections.dedup();
    // Other shards free their seats a moment after the order has ended.
    let mut pause = Duration::from_millis(20);
    while !are_free(visitor, event, &sections, seats).await? {
        if pause > FREED_WITHIN {
            return Ok(Seats::Taken);
        }
        tokio::time::sleep(pause).await;
        pause *= 2;
    }
    Ok(Seats::Free)
}

async fn are_free(visitor: &Visitor, event: &EventView, sections: &[&str], seats: &[String]) -> Result<bool, Refusal> {
    for section in sections {
        let query = SeatQuery {
            section: Some((*section).to_owned()),
            ..SeatQuery::default()
        };
        let call = calls::seats(&event.event_id).query(&query);
        let map: SeatMap = visitor.caller().send(call.answered_with()).await?;
        if seats.iter().any(|id| map.is_free(id) == Some(false)) {
            return Ok(false);
        }
    }
    Ok(true)
}
