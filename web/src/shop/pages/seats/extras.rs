//! `/e/{event}/extras`: extras and donations, as a step after seats are held, or as an order of their own. At a
//! festival, the step follows only if an extra was refused.
//!
//! In the step, the form repeats the held tickets and replaces their order. A refusal leaves that order as it is, and a
//! repeated form gets the same new order.

use api_types::client::calls;
use api_types::events::{Area, EventView, SaleState};
use api_types::orders::{OrderState, OrderView};
use api_types::problem::Code;
use axum::response::Response;
use catalogue::text;
use http::{HeaderMap, StatusCode};

use super::SeatsRequest;
use super::choice::{Choice, SeatsQuery};
use super::page::{About, Heading};
use super::products::{Listing, apply_refusal};
use super::quantities::QuantitiesForm;
use crate::shop::areas::product_name;
use crate::shop::pages::code::Offer;
use crate::shop::pages::entries::Difference;
use crate::shop::pages::extras_links::path;
use crate::shop::pages::order::load;
use crate::shop::texts::ProblemText;
use crate::shop::{Failure, Form, Id, PageResult, Params, Refusal, Visitor, redirect, with_status};
use crate::texts::{PageTexts, ProductTexts};

pub async fn show(visitor: &Visitor, Id(id): Id, Params(query): Params<SeatsQuery>, headers: HeaderMap) -> PageResult {
    let request = SeatsRequest::new(visitor, &id, &headers);
    let event = request.event().await?;
    let order = match request.named_order(&query.order).await? {
        Some(order) if order.state() != OrderState::Pending => {
            return Ok(to_order(&order.order_id));
        }
        Some(order) => Some(order),
        None => request.held_order().await?,
    };
    let mut choice = query.choice(None);
    if let Some(order) = order.as_ref().filter(|_| choice.standing.is_empty()) {
        choice = Choice::of_order(&event, order);
        // The extras of the earlier attempt are offered here at their present prices.
        let entries = request.entries_of(&order.order_id).filter(|it| !it.is_shown);
        for difference in entries.into_iter().flat_map(|it| it.differences) {
            if let Difference::Extra(section, count) = difference {
                choice.add(&section, 0, count);
            }
        }
    }
    let page = request.extras_page(event, order, &choice, About::default());
    page.await
}

fn to_order(id: &str) -> Response {
    redirect(&format!("/o/{id}"))
}

impl SeatsRequest<'_> {
    /// The visitor's order with this id, in whatever state; `None` without an id.
    async fn named_order(&self, id: &str) -> Result<Option<OrderView>, Failure> {
        if id.is_empty() {
            return Ok(None);
        }
        let id = text::parse_id(id).ok_or(Failure::NotFound)?;
        let (shop, id) = (&self.visitor.shop, text::id(id));
        let order = load(shop, self.visitor.person()?, &id).await?;
        if order.event_id == self.event && !order.is_reservation() {
            Ok(Some(order))
        } else {
            Err(Failure::NotFound)
        }
    }

    /// An order has one promo code, so that of the browser counts only if the order has none.
    async fn offer_for(&self, order: Option<&OrderView>) -> Result<Option<Offer>, Refusal> {
        match order.filter(|it| it.voucher.is_some()) {
            Some(order) => Offer::of_order(self.visitor, order).await,
            None => Offer::known(self.visitor, self.headers, self.event).await,
        }
    }

    pub(super) async fn extras_page(
        &self,
        mut event: EventView,
        order: Option<OrderView>,
        choice: &Choice,
        about: About,
    ) -> PageResult {
        let language = self.visitor.language;
        let (t, p) = (PageTexts::of(language), ProductTexts::of(language));
        let is_over = matches!(event.sale(), SaleState::Closed | SaleState::Cancelled);
        if is_over || !event.areas.iter().any(Area::is_extra) {
            let id = order.map(|it| it.order_id);
            return Ok(id.map_or_else(|| redirect(&format!("/e/{}", self.event)), |id| to_order(&id)));
        }
        let offer = self.offer_for(order.as_ref()).await?;
        if let Some(offer) = &offer {
            offer.apply_to(&mut event);
        }
        if let Some(refusal) = &about.refusal {
            apply_refusal(&mut event, choice, order.as_ref(), refusal);
        }
        let listing = Listing {
            language,
            event: &event,
            unlocked: Offer::names(offer.as_ref()),
            choice: Some(choice),
            held: order.as_ref(),
            page: &path(self.event, order.as_ref().map(|it| &*it.order_id)),
        };
        let mut fields = Vec::new();
        if let Some(order) = &order {
            let mut tickets = order.clone();
            tickets.seats.retain(|it| !it.is_extra());
            fields = Choice::of_order(&event, &tickets).fields();
            fields.push(("order".to_owned(), order.order_id.clone()));
        }
        let form = QuantitiesForm {
            title: p.extras,
            products: listing.extras(),
            fields,
            button: ("extras", t.continue_order),
            link: None,
        };
        let mut heading = Heading::new(self, &event, order.as_ref(), about);
        heading.unavailable = listing.unavailable();
        Ok(self.quantities_page(&event, heading, form))
    }

    /// The browser's promo code, if it names a chosen extra. A code that the buyer has removed from the tickets comes
    /// back only then.
    pub(super) async fn code_for_extras(&self, event: &EventView, choice: &Choice) -> Result<Option<String>, Refusal> {
        let offer = Offer::known(self.visitor, self.headers, self.event).await?;
        let is_chosen = |area: &Area| {
            let mut sections = choice.standing.keys();
            area.is_extra() && sections.any(|it| product_name(event, it) == area.name)
        };
        let names = |offer: &Offer| {
            let mut areas = event.areas.iter();
            areas.any(|it| is_chosen(it) && offer.terms.categories.contains(&it.name))
        };
        Ok(offer.filter(names).map(|it| it.code))
    }

    /// Reserves the extras of a form, together with the tickets of the order that it names.
    pub(super) async fn reserve_extras(&self, form: &Form, choice: Choice) -> PageResult {
        let page = path(self.event, Some(form.get("order")).filter(|id| !id.is_empty()));
        let caller = self.visitor.person_or_back_to(&choice.path(&page))?;
        let event = self.event().await?;
        let earlier = match self.named_order(form.get("order")).await? {
            Some(order) if order.state() == OrderState::Cancelled => self.held_order().await?.or(Some(order)),
            named => named,
        };
        let wanted = (!choice.is_empty()).then(|| choice.reservation(&event));
        if let Some(order) = &earlier {
            let is_unchanged = Choice::of_order(&event, order).standing == choice.standing;
            match order.state() {
                OrderState::Pending if !is_unchanged => {}
                // The first of two equal forms has replaced it.
                OrderState::Cancelled if wanted.is_some() => {}
                _ => return Ok(to_order(&order.order_id)),
            }
        }
        let held = earlier.clone().filter(|it| it.state() == OrderState::Pending);
        let Some(mut wanted) = wanted else {
            if let Some(order) = &held {
                caller.send(calls::order_cancel(&order.order_id)).await?;
                return Ok(redirect(&format!("/e/{}", self.event)));
            }
            let p = ProductTexts::of(self.visitor.language);
            let about = About::with(ProblemText::new(p.nothing_chosen, p.nothing_chosen_more));
            let page = self.extras_page(event, None, &choice, about).await?;
            return Ok(with_status(StatusCode::UNPROCESSABLE_ENTITY, page));
        };
        if held.as_ref().is_none_or(|it| it.voucher.is_none()) {
            wanted.voucher = self.code_for_extras(&event, &choice).await?;
        }
        match self.send(caller, form, &event, &wanted, earlier.as_ref()).await {
            Ok(order) => {
                let mut response = to_order(&order.id);
                order.write(&self.visitor.shop, self.event, &mut response);
                Ok(response)
            }
            Err(refusal) if !refusal.is_final() || refusal.is(Code::UNAUTHENTICATED) => Err(refusal.into()),
            Err(refusal) => {
                // If the earlier order had to end first, its tickets are held again in another one.
                let again = self.named_order(refusal.text("order_id").unwrap_or_default());
                let held = again.await?.or(held);
                let (status, about) = self.about_refusal(form, refusal);
                let page = self.extras_page(self.event().await?, held, &choice, about);
                Ok(with_status(status, page.await?))
            }
        }
    }
}
