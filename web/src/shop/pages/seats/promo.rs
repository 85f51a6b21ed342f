//! The visitor's promo code on the seat selection page.

use api_types::events::EventView;
use api_types::orders::OrderView;

use crate::shop::Language;
use crate::shop::pages::code::Offer;
use crate::shop::texts::fill;
use crate::texts::CodeTexts;

pub struct Promo {
    pub code: String,
    pub terms: String,
    /// Ids of the seats that the code unlocks, as a JSON array for the map.
    pub seats: String,
    pub tickets_max: u64,
    /// Replaces the total if more than `tickets_max` seats are selected, because not all of them get the displayed
    /// price.
    pub over_limit: String,
}

impl Promo {
    pub fn of(language: Language, offer: &Offer, event: &EventView, held: Option<&OrderView>) -> Self {
        let c = CodeTexts::of(language);
        let tickets_max = offer.tickets_max(held);
        let limit = fill(c.each, &[&tickets_max.to_string()]);
        Self {
            code: offer.code.clone(),
            terms: offer.words(language, event, held).join(" "),
            seats: serde_json::json!(offer.terms.seats).to_string(),
            tickets_max,
            over_limit: format!("{}: {limit} {}", offer.code, c.at_payment),
        }
    }
}
