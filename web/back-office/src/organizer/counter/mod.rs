//! `/organizer/events/{id}/counter`: box office sales on one screen (ADR 0052).
//!
//! The proposed seats are an unpaid order, so that neither another till nor the shop can sell them meanwhile. Every
//! request carries the whole form. The order is brought in line with it, and is paid only if its seats and its price
//! are those that the page has shown.
//!
//! | module | contents |
//! |---|---|
//! | `selection` | number, category and ticket types in the form |
//! | `areas` | quantities of tickets without seats, and of extras |
//! | `proposal` | holding and releasing the seats |
//! | `pricing` | ticket types, promo code and credit |
//! | `sale` | the payment, and undoing it |
//! | `basket` | a sale with several dates |
//! | `cash` | likely amounts, and the change |
//! | `page`, `summary` | the screen |

mod areas;
pub(crate) mod basket;
pub(crate) mod cash;
mod page;
mod pricing;
mod proposal;
mod sale;
mod selection;
mod summary;

use api_types::client::calls;
use api_types::events::EventView;
use api_types::orders::{OrderView, ShowQuery};
use api_types::problem::Code;
use serde::Deserialize;
use web::shop::{Caller, Failure, Form, Id, Language, PageResult, Params, Shop, Visitor, redirect};

use self::basket::OrderIds;
use self::selection::ChosenSeats;
use self::summary::Outcome;
use super::event::require_own;
use super::form_state::FormState;
use crate::texts::CounterTexts;

/// The most common number of tickets.
const DEFAULT_COUNT: &str = "2";

/// One request to the counter of an event.
struct Counter<'a> {
    shop: &'a Shop,
    caller: &'a Caller,
    language: Language,
    k: &'static CounterTexts,
    event: EventView,
    input: FormState,
    /// Instead of the best seats of a category.
    chosen: Option<ChosenSeats>,
    /// The customer's orders for other dates, with which this one is paid.
    basket: OrderIds,
}

#[derive(Default, Deserialize)]
#[serde(default)]
pub struct PageQuery {
    /// The order that has just been sold.
    sold: String,
    /// Its payment method.
    by: String,
    /// The cash that was handed over, in minor units.
    given: u64,
    /// Seats that were chosen on the map.
    rows: String,
    basket: String,
}

impl<'a> Counter<'a> {
    async fn load(shop: &'a Shop, visitor: &'a Visitor, id: &str, input: FormState) -> Result<Self, Failure> {
        let caller = visitor.person()?;
        require_own(caller, id).await?;
        let event = caller.send(calls::event_show(id)).await?;
        Ok(Self {
            shop,
            caller,
            language: visitor.language,
            k: CounterTexts::of(visitor.language),
            chosen: ChosenSeats::read(shop, caller, &event, input.get("rows")).await?,
            basket: OrderIds::parse(input.get("basket"))?,
            event,
            input,
        })
    }

    fn path(&self) -> String {
        format!("/organizer/events/{}/counter", self.event.event_id)
    }

    /// `None` unless the event has such an order.
    async fn order(&self, id: &str) -> Result<Option<OrderView>, Failure> {
        if catalogue::text::parse_order(id).is_none() {
            return Ok(None);
        }
        // The previous tap may have reached another node.
        let consistency = Some("linearizable".to_owned());
        let call = calls::order_show(id).query(&ShowQuery { consistency });
        match self.caller.send(call).await {
            Ok(order) => Ok(Some(order).filter(|it| it.event_id == self.event.event_id)),
            Err(refusal) if refusal.is(Code::ORDER_UNKNOWN) => Ok(None),
            Err(refusal) => Err(refusal.into()),
        }
    }
}

pub async fn show(visitor: &Visitor, Id(id): Id, Params(query): Params<PageQuery>) -> PageResult {
    let mut input = FormState::default();
    input.set("count", DEFAULT_COUNT);
    input.set("rows", query.rows);
    input.set("basket", query.basket);
    let mut counter = Counter::load(&visitor.shop, visitor, &id, input).await?;
    if query.sold.is_empty() {
        if let Some(earlier) = counter.basket.latest(counter.caller).await? {
            counter.input.set("name", earlier.name.unwrap_or_default());
            counter.input.set("email", earlier.email.unwrap_or_default());
        }
        return Ok(counter.render(visitor, None, None));
    }
    let order = counter.order(&query.sold).await?.ok_or(Failure::NotFound)?;
    counter.select_as(&order);
    let outcome = Outcome::new(visitor.language, &order, query.by, query.given);
    Ok(counter.render(visitor, Some(&order), Some(outcome)))
}

pub async fn act(visitor: &Visitor, form: Form, Id(id): Id) -> PageResult {
    let mut counter = Counter::load(&visitor.shop, visitor, &id, FormState::of(&form)).await?;
    let shown = counter.order(form.get("order")).await?;
    match form.get("action") {
        "clear" => {
            counter.release(shown).await?;
            return Ok(redirect(&counter.basket.counter_path(&counter.event.event_id)));
        }
        "undo" => return counter.undo(&shown.ok_or(Failure::NotFound)?).await,
        _ => {}
    }
    let step = counter.read_step();
    let Some(mut order) = counter.propose(shown, &step).await? else {
        return Ok(counter.render(visitor, None, None));
    };
    counter.set_prices(&mut order).await?;
    counter.keep_answers(&order)?;
    Ok(match counter.complete(&order, &step).await? {
        Some(next) => redirect(&next),
        None => counter.render(visitor, Some(&order), None),
    })
}
