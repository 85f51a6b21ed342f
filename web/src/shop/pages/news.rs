//! The checkbox for consent to a house's news, at the checkout and in the registration for a sale phase
//! (`shop/news_box.html`).
//!
//! Consent is optional, so a purchase or a registration does not fail with it. At the checkout, a cookie carries the
//! tick until a payment begins, and the consent takes effect when that succeeds.

use std::time::Duration;

use api_types::client::calls;
use api_types::news::{ConsentRequest, NewsOfferQuery, OrderConsentRequest};
use catalogue::text;
use http::{HeaderMap, header};

use super::entries::LIFETIME_S;
use crate::shop::{Caller, Failure, Form, Refusal, Shop, Visitor};

/// Enough for a change of the system group's leader.
const TRIES_MAX: u32 = 3;
const PAUSE: Duration = Duration::from_secs(2);

pub struct NewsBox {
    /// The event or phase whose house asks. The signature is valid for no other house.
    pub event_id: String,
    pub wording: String,
    pub signature: String,
    /// Only if the visitor has ticked it before.
    pub is_ticked: bool,
    /// Whether an earlier payment of the order, perhaps in another browser, may have left a pending consent.
    pub may_be_pending: bool,
}

/// A consent, and the event or the order that it goes with.
enum Consent {
    Now(String, ConsentRequest),
    WithOrder(String, OrderConsentRequest),
}

impl NewsBox {
    /// Restores the tick of an earlier checkout. The cookie has the signature, which fits no other person and none
    /// after an erasure.
    pub fn at_checkout(self, shop: &Shop, headers: &HeaderMap, was_attempted: bool) -> Self {
        let ticked = shop.cookies().read(headers, &cookie_name(&self.event_id));
        Self {
            is_ticked: ticked == Some(&*self.signature),
            may_be_pending: was_attempted,
            ..self
        }
    }
}

fn cookie_name(event: &str) -> String {
    format!("news-{event}")
}

/// The checkbox for the house of an event or a phase. `None` for guests, and for people who have already agreed.
pub async fn offer(visitor: &Visitor, event_id: &str, form: Option<&Form>) -> Option<NewsBox> {
    let language = Some(visitor.language.without_region());
    let call = calls::news_offer(event_id).query(&NewsOfferQuery { language });
    // The page is complete without the checkbox, so a failure only leaves it out.
    let offer = visitor.person().ok()?.send(call).await.ok()?;
    let ConsentRequest { wording, signature } = offer.request?;
    Some(NewsBox {
        is_ticked: form.is_some_and(|form| form.get("news") == signature),
        may_be_pending: false,
        event_id: event_id.to_owned(),
        wording,
        signature,
    })
}

/// Whether a submitted form had the checkbox.
pub fn was_offered(form: &Form) -> bool {
    !form.get("news_wording").is_empty()
}

/// Stores the consent in the background if the box is ticked. An unticked box revokes nothing.
pub fn save(visitor: &Visitor, form: &Form) {
    let (Ok(caller), Some(request)) = (visitor.person(), ticked(form)) else {
        return;
    };
    let consent = Consent::Now(form.get("news_event").to_owned(), request);
    store_later(visitor, caller, consent);
}

/// Carries the tick to the next checkout, whichever button has sent the form.
///
/// # Errors
/// The buyer has removed the tick, and a pending consent may remain. The order must not be paid then.
pub async fn carry(visitor: &Visitor, headers: &HeaderMap, order: &str, form: &Form) -> Result<(), Refusal> {
    let Some(event) = text::parse_id(form.get("news_event")) else {
        return Ok(());
    };
    let (cookies, name) = (visitor.shop.cookies(), cookie_name(&text::id(event)));
    let (before, now) = (cookies.read(headers, &name).unwrap_or_default(), form.get("news"));
    if before == now {
        return Ok(());
    }
    if now.is_empty() {
        let removal = Consent::WithOrder(order.to_owned(), OrderConsentRequest { consent: None });
        if let Err(refusal) = send(visitor.caller(), &removal).await
            && !refusal.is_final()
        {
            return Err(refusal);
        }
    }
    let lifetime_s = if now.is_empty() { 0 } else { LIFETIME_S };
    if let Some(cookie) = cookies.write(&name, now, lifetime_s) {
        visitor.add_header(header::SET_COOKIE, cookie);
    }
    Ok(())
}

/// Stores the state of the box with an order whose payment is about to begin. If the people's store does not answer in
/// time, the payment goes ahead, and the consent follows in the background.
pub async fn before_payment(visitor: &Visitor, order: &str, form: &Form) {
    let consent = ticked(form);
    if consent.is_none() && form.get("news_pending").is_empty() {
        return;
    }
    let consent = Consent::WithOrder(order.to_owned(), OrderConsentRequest { consent });
    match tokio::time::timeout(PAUSE, send(visitor.caller(), &consent)).await {
        Ok(Ok(())) => {}
        Ok(Err(_)) | Err(_) => store_later(visitor, visitor.caller(), consent),
    }
}

/// As [`save`] for a form that has no other purpose, so it waits and can fail. Returns whether the box was ticked.
pub async fn save_now(visitor: &Visitor, form: &Form) -> Result<bool, Failure> {
    let Some(request) = ticked(form) else {
        return Ok(false);
    };
    let call = calls::news_consent_give(form.get("news_event"), &request);
    visitor.person()?.send(call).await?;
    Ok(true)
}

fn ticked(form: &Form) -> Option<ConsentRequest> {
    let signature = form.get("news");
    (!signature.is_empty()).then(|| ConsentRequest {
        wording: form.get("news_wording").to_owned(),
        signature: signature.to_owned(),
    })
}

async fn send(caller: &Caller, consent: &Consent) -> Result<(), Refusal> {
    match consent {
        Consent::Now(event, request) => caller.send(calls::news_consent_give(event, request)).await,
        Consent::WithOrder(order, request) => caller.send(calls::order_news_consent(order, request)).await,
    }
}

fn store_later(visitor: &Visitor, caller: &Caller, consent: Consent) {
    let stored = store(caller.clone(), consent);
    if visitor.shop.state.tasks.spawn(stored).is_err() {
        tracing::warn!("a consent to news was not stored: too many background tasks");
    }
}

/// A repetition cannot undo a revocation, because that makes the request's signature invalid.
async fn store(caller: Caller, consent: Consent) {
    for tries in 1..=TRIES_MAX {
        let Err(refusal) = send(&caller, &consent).await else {
            return;
        };
        if refusal.is_final() || tries == TRIES_MAX {
            tracing::warn!(error = %refusal.error, "a consent to news was not stored");
            return;
        }
        tokio::time::sleep(PAUSE).await;
    }
}
