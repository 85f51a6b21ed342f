//! The stepper on the page of a simple event: one with a single standing ticket type, no extras and no waiting room.
//!
//! Its form reserves at once, so a buyer goes from the event to the checkout. It starts at 1, or at the quantity of the
//! visitor's unpaid order, which is read only if a cookie names one. A refusal is explained by the page of
//! `/e/{event}/seats`.

use std::borrow::Cow;
use std::collections::BTreeSet;

use api_types::client::calls;
use api_types::events::{EventView, SaleState};
use api_types::orders::{OrderState, OrderView};
use api_types::problem::Code;
use askama::Template;
use http::HeaderMap;

use super::choice::Choice;
use super::products::{Listing, Products};
use super::promo::Promo;
use crate::shop::pages::LONGEST_PAGE;
use crate::shop::pages::code::Offer;
use crate::shop::pages::current_order::{self, CurrentOrder};
use crate::shop::{Refusal, Visitor};
use crate::texts::{PageTexts, ProductTexts};

/// The total and the button. `{{ form|safe }}` writes them into a page.
#[derive(Template)]
#[template(path = "shop/simple_form.html")]
pub struct SimpleForm {
    t: &'static PageTexts,
    p: &'static ProductTexts,
    event_id: String,
    currency: String,
    key: String,
    notice: String,
    tickets_max: u16,
    /// The words for `tickets_max`.
    limit: String,
    promo: Option<Promo>,
}

impl SimpleForm {
    /// The form, and the ticket with its quantity. `None` unless the event is simple, and tickets can be reserved now.
    pub async fn read(
        visitor: &Visitor,
        headers: &HeaderMap,
        event: &EventView,
        offer: Option<&Offer>,
    ) -> Result<Option<(Self, Products)>, Refusal> {
        let is_simple =
            event.sections.len() == 1 && event.areas.is_empty() && !event.has_seats() && !event.needs_admission();
        if !(is_simple && event.sale() == SaleState::Open && event.has_free_seats()) {
            return Ok(None);
        }
        let (id, mut choice) = (&event.event_id, Choice::default());
        let held = current_order::held(visitor, headers, id).await?;
        if let Some(order) = &held {
            choice = Choice::of_order(event, order);
        } else if let Some((_, entries)) = current_order::ended(visitor, headers, id).await? {
            choice.add_entries(event, &entries);
        }
        let latest = CurrentOrder::read(&visitor.shop, headers, id).filter(|_| visitor.is_signed_in());
        let owned = match latest {
            Some(latest) => bought(visitor, id, latest.id).await?,
            None => 0,
        };
        let left = event.max_per_buyer.saturating_sub(owned);
        Ok(Self::of(visitor, event, offer, &choice, held.as_ref(), left))
    }

    fn of(
        visitor: &Visitor,
        event: &EventView,
        offer: Option<&Offer>,
        choice: &Choice,
        held: Option<&OrderView>,
        left: u16,
    ) -> Option<(Self, Products)> {
        let (language, mut priced) = (visitor.language, Cow::Borrowed(event));
        if let Some(offer) = offer {
            offer.apply_to(priced.to_mut());
        }
        let listing = Listing {
            choice: Some(choice),
            held,
            ..Listing::without_quantities(language, &priced, &[])
        };
        let mut tickets = listing.tickets_on_offer(false);
        let [ticket] = &mut tickets[..] else {
            return None;
        };
        let [row] = &mut ticket.rows[..] else {
            return None;
        };
        ticket.max = ticket.max.min(left.into());
        row.options.retain(|(count, _)| (1..=ticket.max).contains(count));
        row.chosen = row.chosen.clamp(1, row.options.last()?.0);
        let (tickets_max, limit) = listing.ticket_limit();
        let form = Self {
            t: PageTexts::of(language),
            p: ProductTexts::of(language),
            event_id: event.event_id.clone(),
            currency: event.currency.clone(),
            key: visitor.shop.new_key(),
            notice: event.notice.to_string(),
            tickets_max,
            limit,
            promo: offer.map(|it| Promo::of(language, it, event, held)),
        };
        Some((form, Products::new(tickets)))
    }
}

/// The number of tickets that the visitor has bought for an event, and not returned. The list of orders may still lack
/// the `latest`.
async fn bought(visitor: &Visitor, event: &str, latest: String) -> Result<u16, Refusal> {
    let caller = visitor.caller();
    let known = match caller.send(calls::orders_list().query(&LONGEST_PAGE)).await {
        Ok(known) => known.orders,
        // The list is unavailable while the read model is rebuilt. The reservation checks the limit in any case.
        Err(refusal) if refusal.is(Code::NOT_READY) => Vec::new(),
        Err(refusal) => return Err(refusal),
    };
    let listed = known
        .into_iter()
        .filter(|it| it.event_id == event && it.state() == OrderState::Paid);
    let ids: BTreeSet<String> = listed.map(|it| it.order_id).chain([latest]).collect();
    let mut count = 0;
    for id in ids {
        let order = match caller.send(calls::order_show(&id)).await {
            // The cookie can name a forgotten order, or that of a person who was signed in before.
            Err(refusal) if refusal.is(Code::ORDER_UNKNOWN) => continue,
            order => order?,
        };
        let is_kept = |id: &&String| !order.returned_ticket_ids.contains(id);
        if order.state() == OrderState::Paid && !order.reserved_by_office {
            count += order.ticket_ids.iter().filter(is_kept).count();
        }
    }
    Ok(u16::try_from(count).unwrap_or(u16::MAX))
}
