//! The unpaid order that holds the proposed seats.
//!
//! The hidden fields `held` and `held_for` are digests of the selection and of the customer for which it was opened.
//! Another selection releases the seats. Another customer, another deadline or other extras keep them, in a new order.

use api_types::client::calls;
use api_types::office::OfficeRequest;
use api_types::orders::{OrderState, OrderView};
use api_types::problem::Code;
use catalogue::text;
use locale::format::known;
use sha2::{Digest, Sha256};
use web::shop::texts::problem_text;
use web::shop::{Caller, Failure, Refusal};

use super::Counter;
use super::sale::Step;
use crate::texts::OrganizerTexts;

fn digest(content: &str) -> String {
    text::hex(&Sha256::digest(content)[..16])
}

fn customer_digest(request: &OfficeRequest) -> String {
    let fields = [&request.email, &request.name, &request.until];
    digest(&format!("{fields:?}"))
}

pub fn is_held(order: &OrderView) -> bool {
    order.state() == OrderState::Pending
}

/// Whether a step can go on with this order. A repeated payment finds its order paid.
fn is_usable(order: &OrderView, step: &Step) -> bool {
    let is_paid = matches!(order.state(), OrderState::Paid | OrderState::Processing);
    is_held(order) || (is_paid && matches!(step, Step::Pay { .. }))
}

pub(super) fn has_ended(refusal: &Refusal) -> bool {
    refusal.is_any(&[Code::ORDER_OVER, Code::HOLD_EXPIRED])
}

/// Releases the seats of an order if they are held.
pub async fn release(caller: &Caller, order: &OrderView) -> Result<(), Failure> {
    if !is_held(order) {
        return Ok(());
    }
    match caller.send(calls::office_release(&order.order_id)).await {
        Err(refusal) if !has_ended(&refusal) => Err(refusal.into()),
        _ => Ok(()),
    }
}

impl Counter<'_> {
    /// The order for the form's selection and customer. `None` if there are no such seats; the form then has the
    /// reason.
    pub(super) async fn propose(
        &mut self,
        shown: Option<OrderView>,
        step: &Step,
    ) -> Result<Option<OrderView>, Failure> {
        let selection = digest(&self.selection());
        let is_same = self.input.is("held", &selection);
        match shown {
            Some(shown) if is_same => {
                let kept = self.keep_seats(shown, step).await?;
                let kept = self.change_extras(kept, step).await?;
                if is_usable(&kept, step) {
                    return Ok(Some(kept));
                }
            }
            Some(shown) if shown.seats.iter().any(|it| it.area().is_some()) => {
                self.release(Some(shown)).await?;
                // Its places can be the last ones of their tier.
                self.event = self.caller.send(calls::event_show(&self.event.event_id)).await?;
            }
            shown => self.release(shown).await?,
        }
        self.input.set("held", selection);
        // A payment needs a proposal, whose price the clerk has seen.
        if self.input.is("order", "") && matches!(step, Step::Propose | Step::Reserve { .. }) {
            return self.hold_seats(step).await;
        }
        if is_same {
            self.input.refuse("sale", self.k.expired);
        } else if *step != Step::Propose {
            self.input.refuse("sale", self.k.changed);
        }
        self.hold_seats(&Step::Propose).await
    }

    pub(super) async fn release(&self, shown: Option<OrderView>) -> Result<(), Failure> {
        match shown {
            Some(order) => release(self.caller, &order).await,
            None => Ok(()),
        }
    }

    /// Gives the seats of `shown` to the form's customer. Returns `shown`, as it is now, if that is refused.
    async fn keep_seats(&mut self, shown: OrderView, step: &Step) -> Result<OrderView, Failure> {
        let request = self.customer_request(step);
        if self.input.is("held_for", &customer_digest(&request)) {
            return Ok(shown);
        }
        self.replace(shown, request).await
    }

    /// Gives `shown` the form's extras. Returns it as it is now if that is refused.
    async fn change_extras(&mut self, shown: OrderView, step: &Step) -> Result<OrderView, Failure> {
        if !is_held(&shown) || self.input.faults() > 0 || self.has_extras_of(&shown) {
            return Ok(shown);
        }
        let mut request = self.customer_request(step);
        match self.add_kept_tickets(&shown, &mut request) {
            Ok(()) => self.replace(shown, request).await,
            Err(why) => {
                self.input.refuse("zone", why);
                Ok(shown)
            }
        }
    }

    async fn replace(&mut self, shown: OrderView, mut request: OfficeRequest) -> Result<OrderView, Failure> {
        request.replaces = Some(shown.order_id.clone());
        match self.reserve(&request, &self.key_of(&request)).await {
            Ok(order) => Ok(order),
            Err(refusal) => {
                self.explain(&request, refusal)?;
                Ok(self.order(&shown.order_id).await?.unwrap_or(shown))
            }
        }
    }

    async fn hold_seats(&mut self, step: &Step) -> Result<Option<OrderView>, Failure> {
        let mut request = self.customer_request(step);
        if let Err(why) = self.add_seats(&mut request) {
            self.input.refuse("zone", why);
            return Ok(None);
        }
        let key = match step {
            Step::Propose => self.key_of(&request),
            _ => self.input.get("key").to_owned(),
        };
        let mut held = self.reserve(&request, &key).await;
        // A page from the browser's history has the key of an earlier sale.
        if *step == Step::Propose && held.as_ref().map_or_else(has_ended, |it| !is_held(it)) {
            held = self.reserve(&request, &self.shop.new_key()).await;
        }
        match held {
            Ok(order) => Ok(Some(order)),
            Err(refusal) => self.explain(&request, refusal).map(|()| None),
        }
    }

    fn customer_request(&self, step: &Step) -> OfficeRequest {
        OfficeRequest {
            event_id: self.event.event_id.clone(),
            language: self.language,
            email: known(self.input.text("email")),
            name: known(self.input.text("name")),
            until: match step {
                Step::Reserve { until } => Some(until.clone()),
                Step::Propose | Step::AddToBasket | Step::Pay { .. } => None,
            },
            ..OfficeRequest::default()
        }
    }

    /// The idempotency key: the same only if the same form is sent again with the same content.
    fn key_of(&self, request: &OfficeRequest) -> String {
        let form = (self.input.get("key"), self.selection());
        // The same selection can have other extras, or lead to another tier.
        let places = &request.general_admission;
        let content = (form, customer_digest(request), &request.replaces, places);
        digest(&format!("{content:?}"))
    }

    async fn reserve(&mut self, request: &OfficeRequest, key: &str) -> Result<OrderView, Refusal> {
        let call = calls::office_reserve(request).key(key);
        let order = self.caller.send(call).await?;
        self.input.set("held_for", customer_digest(request));
        Ok(order)
    }

    fn explain(&mut self, request: &OfficeRequest, refusal: Refusal) -> Result<(), Failure> {
        let k = self.k;
        let unavailable = match (&self.chosen, &request.best_available) {
            (Some(_), _) => k.taken,
            (None, Some(_)) => k.not_enough,
            (None, None) => k.no_zone,
        };
        let (field, why) = match (refusal.code(), refusal.text("field")) {
            _ if has_ended(&refusal) => ("sale", k.expired),
            (Some(Code::NOT_ENOUGH_SEATS | Code::SEAT_TAKEN), _) => ("zone", unavailable),
            (Some(Code::ORDER_NOT_REPLACEABLE), _) => ("email", k.customer_first),
            (Some(Code::AREA_NOT_ON_SALE | Code::EXTRA_NEEDS_TICKET), _) => {
                ("zone", problem_text(self.language, refusal.code()).title)
            }
            (code, field)
                if !self.event.areas.is_empty()
                    && (code == Some(Code::TOO_MANY_SEATS)
                        || field.is_some_and(|it| it.starts_with("general_admission") || it == "best_available")) =>
            {
                ("zone", k.too_many_areas)
            }
            (_, Some("seat_ids")) => ("zone", k.too_many_areas),
            (_, Some("until")) => ("until", k.no_day),
            (_, Some("email")) => ("email", k.no_email),
            (_, Some("name")) => ("name", OrganizerTexts::of(self.language).strange_letters),
            _ => return Err(refusal.into()),
        };
        self.input.refuse(field, why);
        Ok(())
    }
}
