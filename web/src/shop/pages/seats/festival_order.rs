//! Reservation of the tickets and extras that a buyer has chosen together.
//!
//! Usually one request reserves everything. If it is refused, further ones leave out the refused extras, so that a
//! sold-out extra costs the buyer nothing else. The page for extras then explains the first refusal, and names what is
//! missing.

use api_types::events::EventView;
use api_types::orders::OrderView;
use axum::response::Response;

use super::SeatsRequest;
use super::choice::Choice;
use crate::shop::areas::{counted_name, product_name};
use crate::shop::pages::current_order::CurrentOrder;
use crate::shop::pages::order::load;
use crate::shop::texts::fill;
use crate::shop::{Form, PageResult, Refusal, redirect, with_status};
use crate::texts::ProductTexts;

impl SeatsRequest<'_> {
    /// Reserves exactly the `choice`, instead of the unpaid order `earlier`.
    pub(super) async fn reserve_with_extras(
        &self,
        form: &Form,
        event: EventView,
        choice: Choice,
        earlier: Option<OrderView>,
    ) -> PageResult {
        let (caller, held) = (self.visitor.person()?, earlier.as_ref());
        let tickets = without_extras(&choice, &event);
        let mut wanted = choice.reservation(&event);
        let reserved = if tickets.is_empty() {
            wanted.voucher = self.code_for_extras(&event, &choice).await?;
            self.send(caller, form, &event, &wanted, held).await
        } else {
            self.reserve(caller, form, &event, wanted, held).await
        };
        let refusal = match reserved {
            Ok(order) => {
                let checkout = redirect(&format!("/o/{}", order.id));
                return Ok(self.remembering(&order, checkout));
            }
            Err(refusal) => refusal,
        };
        let held_choice = held.map_or_else(Choice::default, |it| Choice::of_order(&event, it));
        let (mut rest, mut latest) = (choice.clone(), None);
        let reserved = loop {
            let last = latest.as_ref().unwrap_or(&refusal);
            // With `order_id`, the earlier order has ended, and its places are held in another one.
            let can_retry = !tickets.is_empty() && last.is_final() && last.text("order_id").is_none();
            let next = without_refused(&rest, &held_choice, &event, last).filter(|_| can_retry);
            let Some(next) = next else {
                return self.explain(form, latest.unwrap_or(refusal), earlier).await;
            };
            rest = next;
            let wanted = rest.reservation(&event);
            match self.reserve(caller, form, &event, wanted, held).await {
                Ok(order) => break order,
                Err(refusal) => latest = Some(refusal),
            }
        };
        let order = load(&self.visitor.shop, caller, &reserved.id).await?;
        let missing = choice.standing.iter();
        let missing = missing.filter(|(section, count)| rest.standing.get(*section) != Some(count));
        let missing = missing.map(|(section, count)| counted_name(&event, section, (*count).into()));
        let missing = Vec::from_iter(missing).join(", ");
        // The page shows what is reserved. Only an extra that has a new price stays chosen, so that the page can offer
        // it.
        if let Some(section) = refusal.text("section")
            && let Some(count) = choice.standing.get(section)
            && refusal.members.contains_key("next_tier")
        {
            rest.standing.insert(section.to_owned(), *count);
        }
        let (status, mut about) = self.about_refusal(form, refusal);
        if let Some(message) = about.message.as_mut().filter(|_| !missing.is_empty()) {
            let missing = fill(ProductTexts::of(self.visitor.language).not_reserved, &[&missing]);
            message.explanation = format!("{missing} {}", message.explanation).into();
        }
        let page = self.extras_page(self.event().await?, Some(order), &rest, about);
        Ok(self.remembering(&reserved, with_status(status, page.await?)))
    }

    fn remembering(&self, order: &CurrentOrder, mut response: Response) -> Response {
        order.write(&self.visitor.shop, self.event, &mut response);
        response
    }

    /// The page after a refused reservation.
    pub(super) async fn explain(&self, form: &Form, refusal: Refusal, earlier: Option<OrderView>) -> PageResult {
        match self.still_held(form, &refusal, earlier) {
            Some(page) => Ok(page),
            None => self.refused(form, refusal).await,
        }
    }
}

fn without_extras(choice: &Choice, event: &EventView) -> Choice {
    let mut tickets = choice.clone();
    let is_ticket = |section: &String| event.admissions().any(|it| it.name == *section);
    tickets.standing.retain(|section, _| is_ticket(section));
    tickets.types.retain(|(section, _), _| is_ticket(section));
    tickets
}

/// The next choice to try: the refused extra has its `held` quantity again, or all extras do if the refusal names none.
/// `None` if that changes nothing.
fn without_refused(choice: &Choice, held: &Choice, event: &EventView, refusal: &Refusal) -> Option<Choice> {
    let named = refusal.text("area").or_else(|| refusal.text("section"));
    let named = named.map(|it| product_name(event, it));
    [named, None].into_iter().find_map(|product| {
        let is_meant = |section: &String| {
            !event.admissions().any(|it| it.name == *section)
                && product.is_none_or(|it| it == product_name(event, section))
        };
        let mut next = choice.clone();
        next.standing.retain(|section, _| !is_meant(section));
        let kept = held.standing.iter().filter(|(section, _)| is_meant(section));
        next.standing
            .extend(kept.map(|(section, count)| (section.clone(), *count)));
        (next.standing != choice.standing).then_some(next)
    })
}
