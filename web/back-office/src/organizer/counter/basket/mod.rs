//! A sale with several dates: ordinary orders of one customer, which are paid together.
//!
//! The basket is not stored. Pages pass on the ids of its orders, and read everything else from those.

pub mod page;
pub mod payment;

use std::fmt;

use api_types::client::calls;
use api_types::events::EventView;
use api_types::orders::{OrderState, OrderView, ShowQuery};
use api_types::problem::Code;
use api_types::reservations::{ReservationChange, ReservationView};
use api_types::tickets::ORDERS_PER_FILE_MAX;
use catalogue::text;
use serde::Deserialize;
use web::shop::own_path::encode;
use web::shop::{Caller, Failure, Refusal, Shop};

/// The tickets of all orders fit into one file.
const ORDERS_MAX: usize = ORDERS_PER_FILE_MAX;
/// How long all seats stay held after a date was added.
const HOLD_MS: u64 = 30 * 60_000;

/// Distinct ids of orders. Written with commas between them.
#[derive(Default)]
pub struct OrderIds(Vec<String>);

impl OrderIds {
    pub fn parse(list: &str) -> Result<Self, Failure> {
        let mut ids = Vec::new();
        for id in list.split(',').filter(|id| !id.is_empty()) {
            let id = text::id(text::parse_order(id).ok_or(Failure::NotFound)?.0);
            if !ids.contains(&id) {
                ids.push(id);
            }
            if ids.len() > ORDERS_MAX {
                return Err(Failure::BadForm);
            }
        }
        Ok(Self(ids))
    }

    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// The page of the basket with these orders.
    pub fn path(&self) -> String {
        format!("/organizer/counter?orders={self}")
    }

    /// The counter of an event, at which a further order is chosen.
    pub fn counter_path(&self, event: &str) -> String {
        let path = format!("/organizer/events/{event}/counter");
        if self.is_empty() {
            path
        } else {
            format!("{path}?basket={self}")
        }
    }

    /// The latest order with its customer. `None` if there is none, or if it was cancelled.
    pub async fn latest(&self, caller: &Caller) -> Result<Option<ReservationView>, Refusal> {
        let Some(id) = self.0.last() else {
            return Ok(None);
        };
        match caller.send(calls::reservation_show(id)).await {
            Ok(order) => Ok(Some(order)),
            Err(refusal) if refusal.is_final() => Ok(None),
            Err(refusal) => Err(refusal),
        }
    }

    /// Adds a held order, and extends the holds of all orders.
    pub async fn add(&self, shop: &Shop, caller: &Caller, id: &str) -> Result<Self, Failure> {
        let mut basket = Basket::read(caller, &Self::parse(&format!("{self},{id}"))?).await?;
        let later = ReservationChange {
            until: Some(text::time(shop.now().plus_ms(HOLD_MS))),
            ..ReservationChange::default()
        };
        for line in basket.lines.iter_mut().filter(|line| line.is_held()) {
            let call = calls::reservation_change(&line.id, &later);
            match caller.send(call).await {
                // A hold that has just expired is renewed as another order.
                Ok(extended) => line.id = extended.order_id,
                // The basket's page shows the order's state, and when its hold ends.
                Err(refusal) if refusal.is_final() => {}
                Err(refusal) => return Err(refusal.into()),
            }
        }
        Ok(basket.ids(|_| true))
    }
}

impl fmt::Display for OrderIds {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.0.join(","))
    }
}

/// The orders of a basket, and the result of its latest payment.
#[derive(Default, Deserialize)]
#[serde(default)]
pub struct BasketQuery {
    orders: String,
    /// The orders for which the payment was recorded, or may have been.
    paid: String,
    /// The payment method; empty before a payment.
    by: String,
    /// The cash that was handed over, in minor units.
    given: u64,
    /// The error code of the first order that was refused.
    refused: String,
}

impl BasketQuery {
    /// The page with this result, and with these orders.
    fn path(&self, orders: &OrderIds) -> String {
        let [paid, by, refused] = [&self.paid, &self.by, &self.refused].map(|it| encode(it));
        let (path, given) = (orders.path(), self.given);
        if by.is_empty() {
            path
        } else {
            format!("{path}&paid={paid}&by={by}&given={given}&refused={refused}")
        }
    }
}

struct Basket {
    lines: Vec<Line>,
}

struct Line {
    id: String,
    /// `None` while the order's shard does not answer.
    found: Option<(OrderView, EventView)>,
}

impl Line {
    fn state(&self) -> Option<OrderState> {
        self.found.as_ref().map(|(order, _)| order.state())
    }

    fn is_held(&self) -> bool {
        self.state() == Some(OrderState::Pending)
    }

    fn is_paid(&self) -> bool {
        self.state() == Some(OrderState::Paid)
    }

    /// The price in minor units, if it is in this currency.
    fn amount_in(&self, currency: &str) -> Option<u64> {
        let (order, event) = self.found.as_ref()?;
        (event.currency == currency).then_some(order.price.amount)
    }
}

impl Basket {
    /// Leaves out orders that the caller cannot find, such as those that have ended long ago.
    async fn read(caller: &Caller, ids: &OrderIds) -> Result<Self, Refusal> {
        let mut lines = Vec::new();
        for id in &ids.0 {
            let found = match read_order(caller, id).await {
                Ok(found) => Some(found),
                Err(refusal) if refusal.is(Code::ORDER_UNKNOWN) => continue,
                Err(refusal) if refusal.is_temporary() => None,
                Err(refusal) => return Err(refusal),
            };
            let id = id.clone();
            lines.push(Line { id, found });
        }
        Ok(Self { lines })
    }

    fn ids(&self, is_wanted: impl Fn(&Line) -> bool) -> OrderIds {
        let lines = self.lines.iter().filter(|line| is_wanted(line));
        OrderIds(lines.map(|line| line.id.clone()).collect())
    }

    /// The event at whose counter the sale has begun. It decides the currency and the house.
    fn first_event(&self) -> Option<&EventView> {
        let mut found = self.lines.iter().filter_map(|line| line.found.as_ref());
        found.next().map(|(_, event)| event)
    }

    fn currency(&self) -> &str {
        self.first_event().map_or("", |event| &event.currency)
    }

    /// Id and price of each order that the next payment is for.
    fn due(&self) -> Vec<(String, u64)> {
        let held = self.lines.iter().filter(|line| line.is_held());
        held.filter_map(|line| Some((line.id.clone(), line.amount_in(self.currency())?)))
            .collect()
    }

    /// The page for the next customer.
    fn next_path(&self) -> String {
        match self.first_event() {
            Some(event) => OrderIds::default().counter_path(&event.event_id),
            None => "/organizer".to_owned(),
        }
    }
}

async fn read_order(caller: &Caller, id: &str) -> Result<(OrderView, EventView), Refusal> {
    // The previous tap may have reached another node.
    let consistency = Some("linearizable".to_owned());
    let call = calls::order_show(id).query(&ShowQuery { consistency });
    let order = caller.send(call).await?;
    let event = caller.send(calls::event_show(&order.event_id)).await?;
    Ok((order, event))
}

fn sum(amounts: impl Iterator<Item = u64>) -> u64 {
    amounts.fold(0, u64::saturating_add)
}
