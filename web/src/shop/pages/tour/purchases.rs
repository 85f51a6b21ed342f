//! A buyer's tickets and unpaid orders for a tour, which count towards its limit.

use api_types::client::calls;
use api_types::orders::OrderState;
use api_types::tickets::TicketState;
use api_types::tours::{NightView, TourView};
use catalogue::text;

use crate::shop::areas::admission_count;
use crate::shop::pages::LONGEST_PAGE;
use crate::shop::{Refusal, Visitor};
use crate::texts::PageTexts;

#[derive(Default)]
pub struct Purchases<'a> {
    /// The number of admissions by night; `None` if it is not known.
    pub owned: Option<Vec<(&'a NightView, usize)>>,
    pub unpaid: Vec<UnpaidOrder<'a>>,
}

pub struct UnpaidOrder<'a> {
    pub path: String,
    pub night: &'a NightView,
    pub admissions: usize,
    /// The words for its state, and for the link to it.
    pub state: &'static str,
    pub button: &'static str,
}

impl<'a> Purchases<'a> {
    /// The reservation enforces the limit, so during a fault the turn goes on without the count.
    pub async fn load(visitor: &Visitor, tour: &'a TourView) -> Result<Self, Refusal> {
        if !visitor.is_signed_in() {
            return Ok(Self::default());
        }
        // In this sequence, an order that is paid in between is not counted twice.
        let owned = or_default(owned_tickets(visitor, tour).await)?;
        let unpaid = or_default(unpaid_orders(visitor, tour).await)?;
        Ok(Self { owned, unpaid })
    }

    /// The admissions that count towards the limit.
    pub fn count(&self) -> usize {
        let owned = self.owned.iter().flatten().map(|(_, count)| *count);
        owned.chain(self.unpaid.iter().map(|it| it.admissions)).sum()
    }
}

fn or_default<T: Default>(result: Result<T, Refusal>) -> Result<T, Refusal> {
    match result {
        Err(refusal) if refusal.is_temporary() => Ok(T::default()),
        result => result,
    }
}

/// The nights at which the visitor has admissions, with their number. `None` if the list of tickets may lack older
/// ones.
async fn owned_tickets<'a>(
    visitor: &Visitor,
    tour: &'a TourView,
) -> Result<Option<Vec<(&'a NightView, usize)>>, Refusal> {
    let caller = visitor.caller();
    let mut list = caller.send(calls::tickets_list().query(&LONGEST_PAGE)).await?;
    if !list.complete || list.next.is_some() {
        return Ok(None);
    }
    list.tickets.retain(|it| it.state() == TicketState::Valid);
    let mut owned = Vec::new();
    for night in &tour.nights {
        if list.tickets.iter().all(|it| it.event_id != night.event_id) {
            continue;
        }
        // Extras do not count towards the limit.
        let event = caller.send(calls::event_show(&night.event_id)).await?;
        let admits = |section: &str| event.admissions().any(|it| it.name == section);
        let tickets = list.tickets.iter();
        let count = tickets
            .filter(|it| it.event_id == night.event_id && admits(&it.section))
            .count();
        owned.extend((count > 0).then_some((night, count)));
    }
    Ok(Some(owned))
}

/// The orders that still hold admissions to a night of the tour.
async fn unpaid_orders<'a>(visitor: &Visitor, tour: &'a TourView) -> Result<Vec<UnpaidOrder<'a>>, Refusal> {
    let (caller, t) = (visitor.caller(), PageTexts::of(visitor.language));
    let call = calls::orders_list().query(&LONGEST_PAGE);
    let is_unpaid = |state| matches!(state, OrderState::Pending | OrderState::ActionRequired);
    let mut unpaid = Vec::new();
    for listed in caller.send(call).await?.orders {
        let night = tour.nights.iter().find(|it| it.event_id == listed.event_id);
        let Some(night) = night.filter(|_| is_unpaid(listed.state())) else {
            continue;
        };
        let order = caller.send(calls::order_show(&listed.order_id)).await?;
        let until = order.held_until.as_deref().and_then(text::parse_time);
        let has_expired =
            order.state() == OrderState::Pending && until.is_some_and(|until| until <= visitor.shop.now());
        let admissions = usize::from(admission_count(&order));
        if is_unpaid(order.state()) && !has_expired && admissions > 0 {
            let (state, button) = match order.price.amount {
                0 => (t.order_unconfirmed, t.continue_order),
                _ => (t.order_pending, t.to_payment),
            };
            unpaid.push(UnpaidOrder {
                path: format!("/o/{}", order.order_id),
                night,
                admissions,
                state,
                button,
            });
        }
    }
    Ok(unpaid)
}
