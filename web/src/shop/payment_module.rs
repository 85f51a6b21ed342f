//! The payment provider's module for the checkout page. It belongs to the provider's gateway, so a new provider needs
//! no change here.

use api_types::events::EventView;
use axum::extract::{Path, State};
use axum::response::{IntoResponse, Response};
use catalogue::text;
use http::{StatusCode, header};
use ledger::events::Sale;
use payments::{Checkout, PaymentForm, PaymentGateway};
use sha2::{Digest, Sha256};

use super::Shop;
use crate::texts::PageTexts;

/// The path of the module, which contains the hash of its content.
pub const ROUTE: &str = "/payment-form/{hash}";

impl Shop {
    /// The gateway of the account that an order names.
    pub(crate) fn gateway(&self, account: Option<&str>) -> &dyn PaymentGateway {
        let accounts = &self.state.accounts;
        let named = account.and_then(|name| accounts.get(name));
        &*named.unwrap_or(accounts.default_account()).gateway
    }

    /// Whether a house has no payment provider, so that its buyers cannot pay online.
    pub fn lacks_payment_provider(&self, house: u128) -> bool {
        self.state.accounts.lacks_provider(house)
    }

    /// How an event's tickets are bought if they have a price and its house has no payment provider.
    pub(super) fn other_payment(&self, event: &EventView, t: &PageTexts) -> Option<&'static str> {
        let record = self.state.backend.event(text::parse_event(&event.event_id)?)?;
        let has_price = event.sections.iter().any(|it| it.price > 0);
        let is_over = matches!(record.plan.rules.sale, Sale::Closed | Sale::Cancelled);
        let sentence = match record.plan.rules.bank_transfer {
            Some(_) => t.only_bank_transfer,
            None => t.only_at_organizer,
        };
        (has_price && !is_over && self.state.lacks_provider(record.organizer)).then_some(sentence)
    }

    /// Whether the event's rules allow resale, and buyers can pay for resale tickets.
    pub(crate) fn offers_resale(&self, event: &EventView) -> bool {
        event.has_resale() && self.takes_online_payments(event)
    }

    /// Whether the event's house has a payment provider. A front has no accounts, so it assumes one.
    pub(crate) fn takes_online_payments(&self, event: &EventView) -> bool {
        let record = || {
            let id = text::parse_event(&event.event_id)?;
            self.state.core().ok()?.event(id).ok()
        };
        record().is_none_or(|it| !self.lacks_payment_provider(it.organizer))
    }
}

/// The address of a form's module.
pub fn url(form: &PaymentForm) -> String {
    format!("/payment-form/{}.js", hash(form))
}

fn hash(form: &PaymentForm) -> String {
    text::hex(&Sha256::digest(form.module)[..8])
}

pub async fn serve(State(shop): State<Shop>, Path(name): Path<String>) -> Response {
    let forms = shop.state.accounts.iter().filter_map(|it| match it.gateway.checkout() {
        Checkout::Form(form) => Some(form),
        Checkout::TestMethods | Checkout::Redirect | Checkout::Unavailable => None,
    });
    let Some(form) = forms.min_by_key(|form| !name.starts_with(&hash(form))) else {
        return StatusCode::NOT_FOUND.into_response();
    };
    // During an upgrade a node may be asked for the module of another release. Its answer must not be cached.
    let caching = if name.strip_suffix(".js") == Some(&hash(&form)) {
        "public, max-age=31536000, immutable"
    } else {
        "no-store"
    };
    let headers = [
        (header::CONTENT_TYPE, "text/javascript; charset=utf-8"),
        (header::CACHE_CONTROL, caching),
        (header::X_CONTENT_TYPE_OPTIONS, "nosniff"),
    ];
    (headers, form.module).into_response()
}
