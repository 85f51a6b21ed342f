//! The order that a visitor has reserved in this browser and not paid yet. Choosing again changes it instead of making
//! a second one.
//!
//! A cookie for each event names the order, its seats and the buyer's entries. Whether the order is still held comes
//! from the API.

use api_types::client::calls;
use api_types::history::OrderSummary;
use api_types::orders::{OrderState, OrderView, SeatView};
use api_types::problem::Code;
use axum::response::Response;
use catalogue::text;
use http::{HeaderMap, HeaderValue, header};
use serde::{Deserialize, Serialize};

use super::entries::{Entries, LIFETIME_S};
use super::seats::Wish;
use crate::shop::cookies::VALUE_BYTES_MAX;
use crate::shop::packed::{pack, unpack};
use crate::shop::{Form, Refusal, Shop, Visitor};

/// For a cookie without entries, which only names the order.
const BARE_LIFETIME_S: u64 = 3 * 3_600;
/// The cookies that [`unlisted`] reads.
const RECENT_MAX: usize = 8;

#[derive(Clone, Serialize, Deserialize)]
pub struct CurrentOrder {
    pub id: String,
    /// Ids of the numbered seats.
    pub seats: Vec<String>,
    /// The search that found the seats; `None` if the visitor has chosen them.
    pub wish: Option<Wish>,
    /// Ids of seats that the shop has found before and the visitor did not keep, the latest ones last.
    pub seen: Vec<String>,
    /// The promo code that the order had when the visitor entered another one outside the checkout, or an empty text if
    /// it had none.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub outdated_code: Option<String>,
    /// Read them with [`Self::entries_of`].
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub entries: Option<Entries>,
}

impl CurrentOrder {
    pub fn new(id: &str, seats: &[SeatView]) -> Self {
        let seats = seats.iter().filter_map(|seat| seat.seat_id().map(str::to_owned));
        Self {
            id: id.to_owned(),
            seats: seats.collect(),
            wish: None,
            seen: Vec::new(),
            outdated_code: None,
            entries: None,
        }
    }

    /// The entries, unless they have expired or are those of another session.
    pub fn entries_of(&self, visitor: &Visitor) -> Option<Entries> {
        self.entries.clone().filter(|it| it.belong_to(visitor))
    }

    pub fn read(shop: &Shop, headers: &HeaderMap, event: &str) -> Option<Self> {
        Self::parse(shop.cookies().read(headers, &cookie_name(event))?)
    }

    fn parse(cookie: &str) -> Option<Self> {
        let known: Self = unpack(cookie)?;
        let id = text::parse_id(&known.id).map(text::id)?;
        Some(Self { id, ..known })
    }

    /// Makes the browser remember the order.
    pub fn write(&self, shop: &Shop, event: &str, response: &mut Response) {
        let cookie = self.cookie(shop, event).map(|it| (header::SET_COOKIE, it));
        response.headers_mut().extend(cookie);
    }

    /// If the cookie would be too large, it loses the seats first, and then the list of tickets. Promo code and total
    /// always stay.
    pub fn cookie(&self, shop: &Shop, event: &str) -> Option<HeaderValue> {
        let with = |entries: Option<Entries>| {
            let shorter = Self {
                wish: self.wish,
                outdated_code: self.outdated_code.clone(),
                entries,
                ..Self::new(&self.id, &[])
            };
            pack(&shorter, VALUE_BYTES_MAX)
        };
        let value = pack(self, VALUE_BYTES_MAX)
            .or_else(|| with(self.entries.clone()))
            .or_else(|| with(self.entries.clone().map(Entries::abridged)))?;
        let lifetime_s = match self.entries {
            Some(_) => LIFETIME_S,
            None => BARE_LIFETIME_S,
        };
        shop.cookies().write(&cookie_name(event), &value, lifetime_s)
    }
}

/// Removes the seats and entries of a paid order from its cookie, which the browser sends with every request.
pub fn record_payment(visitor: &Visitor, headers: &HeaderMap, order: &OrderView) {
    let known = CurrentOrder::read(&visitor.shop, headers, &order.event_id);
    if known.is_some_and(|it| it.id == order.order_id && it.entries.is_some())
        && let Some(cookie) = CurrentOrder::new(&order.order_id, &[]).cookie(&visitor.shop, &order.event_id)
    {
        visitor.add_header(header::SET_COOKIE, cookie);
    }
}

/// Records a change that the checkout's `form` has made. The order can end before the checkout is shown again.
pub fn record_change(visitor: &Visitor, headers: &HeaderMap, order: &OrderView, form: &Form) {
    let known = CurrentOrder::read(&visitor.shop, headers, &order.event_id);
    let Some(mut known) = known.filter(|it| it.id == order.order_id) else {
        return;
    };
    let Some(entries) = known.entries_of(visitor) else {
        return;
    };
    known.entries = Some(entries.changed_to(order, form.list("type")));
    if let Some(cookie) = known.cookie(&visitor.shop, &order.event_id) {
        visitor.add_header(header::SET_COOKIE, cookie);
    }
}

fn cookie_name(event: &str) -> String {
    format!("order-{event}")
}

/// The order of a cookie; `None` if it is forgotten, or another person has signed in.
async fn load(visitor: &Visitor, known: &CurrentOrder) -> Result<Option<OrderView>, Refusal> {
    match visitor.caller().send(calls::order_show(&known.id)).await {
        Err(refusal) if refusal.is(Code::ORDER_UNKNOWN) => Ok(None),
        order => order.map(Some),
    }
}

/// This browser's latest orders that are not among the `listed` ones, because lists follow the ledgers with a delay.
pub async fn unlisted(
    visitor: &Visitor,
    headers: &HeaderMap,
    listed: &[OrderSummary],
) -> Result<Vec<OrderSummary>, Refusal> {
    let cookies = visitor.shop.cookies().read_all(headers, &cookie_name(""));
    let mut orders: Vec<OrderSummary> = Vec::new();
    for cookie in &cookies[cookies.len().saturating_sub(RECENT_MAX)..] {
        let is_new = |known: &CurrentOrder| listed.iter().chain(&orders).all(|it| it.order_id != known.id);
        let Some(known) = CurrentOrder::parse(cookie).filter(is_new) else {
            continue;
        };
        let order = match load(visitor, &known).await {
            // The listed orders are shown also while the cluster elects a leader.
            Err(refusal) if refusal.is_temporary() => break,
            order => order?,
        };
        orders.extend(order.map(|order| OrderSummary {
            order_id: order.order_id,
            event_id: order.event_id,
            status: order.status,
            at: text::time(visitor.shop.now()),
        }));
    }
    Ok(orders)
}

fn has_time_left(visitor: &Visitor, order: &OrderView) -> bool {
    let until = order.held_until.as_deref().and_then(text::parse_time);
    until.is_some_and(|until| until > visitor.shop.now())
}

/// The visitor's order for this event if its seats are still held.
pub async fn held(visitor: &Visitor, headers: &HeaderMap, event: &str) -> Result<Option<OrderView>, Refusal> {
    let known = CurrentOrder::read(&visitor.shop, headers, event).filter(|_| visitor.is_signed_in());
    let Some(known) = known else {
        return Ok(None);
    };
    Ok(load(visitor, &known).await?.filter(|order| {
        order.state() == OrderState::Pending
            && order.event_id == event
            && order.bank_transfer.is_none()
            && has_time_left(visitor, order)
    }))
}

/// The id and the entries of the visitor's order for this event if it has ended unpaid.
pub async fn ended(visitor: &Visitor, headers: &HeaderMap, event: &str) -> Result<Option<(String, Entries)>, Refusal> {
    let known = CurrentOrder::read(&visitor.shop, headers, event);
    let known = known.and_then(|it| Some((it.entries_of(visitor)?, it)));
    let Some((entries, known)) = known else {
        return Ok(None);
    };
    // The ledger forgets only unpaid orders.
    let has_ended = load(visitor, &known).await?.is_none_or(|order| match order.state() {
        OrderState::Expired | OrderState::Cancelled | OrderState::Failed => true,
        OrderState::Pending => !has_time_left(visitor, &order),
        _ => false,
    });
    Ok(has_ended.then_some((known.id, entries)))
}
