//! General admission in the first step: a capacity and its prices. It becomes a standing section, or with an early-bird
//! price an area with two tiers.

use std::collections::BTreeMap;

use api_types::events::{Amount, Area, PRICE_MAX, PriceTier};
use catalogue::text;
use jiff::tz::TimeZone;
use ledger::Timestamp;
use ledger::limits::STANDING_CAPACITY_MAX;
use serde_json::{Map, Value, json};
use web::shop::Language;

use crate::organizer::draft::put;
use crate::organizer::form_state::FormState;
use crate::organizer::times::from_field;
use crate::organizer::{amounts, facts, limits};
use crate::texts::{AreaSetupTexts, NewEventTexts, OrganizerTexts};

/// Prices are in minor units.
pub struct Admission {
    pub capacity: u32,
    pub price: u64,
    pub reduced: Option<u64>,
    pub early_bird: Option<EarlyBird>,
}

/// It has a quantity, an end, or both.
#[derive(Clone, Copy)]
pub struct EarlyBird {
    pub price: u64,
    quantity: Option<u32>,
    until: Option<Timestamp>,
}

/// The times against which the end of an early-bird price is checked.
pub struct Schedule {
    pub zone: TimeZone,
    /// Not in the past.
    pub opens_at: Timestamp,
    pub starts_at: Option<Timestamp>,
}

/// A number of places; `None` for an empty field and for a value that is refused.
pub fn places(o: &OrganizerTexts, input: &mut FormState, field: &str) -> Option<u32> {
    let count = limits::count(o, input, field, STANDING_CAPACITY_MAX.into())?;
    u32::try_from(count).ok()
}

fn amount(o: &OrganizerTexts, input: &mut FormState, field: &str) -> Option<u64> {
    let amount = amounts::read(input.text(field), input.text("currency"));
    let amount = amount.filter(|it| *it <= PRICE_MAX);
    if amount.is_none() && !input.text(field).is_empty() {
        input.refuse(field, o.no_amount);
    }
    amount
}

impl Admission {
    /// `None` without a valid capacity and price. A draft cannot store only one of them, so either both are required or
    /// none.
    pub fn read(language: Language, input: &mut FormState, schedule: &Schedule, is_required: bool) -> Option<Self> {
        let o = OrganizerTexts::of(language);
        if is_required || input.has_any(&["capacity", "price", "reduced", "early"]) {
            facts::require(o, input, &["capacity", "price"]);
        }
        let (capacity, price) = (places(o, input, "capacity"), amount(o, input, "price"));
        let reduced = amount(o, input, "reduced");
        let early_bird = if input.is("early", "1") {
            EarlyBird::read(language, input, schedule)
        } else {
            None
        };
        let (capacity, price) = (capacity?, price?);
        let n = NewEventTexts::of(language);
        if early_bird.is_some_and(|it| it.price >= price) {
            input.refuse("early_price", n.early_not_cheaper);
        }
        if early_bird.is_some_and(|it| it.quantity >= Some(capacity)) {
            input.refuse("early_quantity", n.early_too_many);
        }
        Some(Self {
            capacity,
            price,
            reduced,
            early_bird,
        })
    }

    /// The revenue of one date without reduced tickets. `None` if it depends on when they are sold.
    pub fn revenue(&self) -> Option<u64> {
        let (early, early_price) = match self.early_bird {
            Some(it) => (it.quantity?.min(self.capacity), it.price),
            None => (0, 0),
        };
        Some(u64::from(early) * early_price + u64::from(self.capacity - early) * self.price)
    }

    pub fn write(&self, language: Language, event: &mut Map<String, Value>) {
        let (n, a) = (NewEventTexts::of(language), AreaSetupTexts::of(language));
        let full = OrganizerTexts::of(language).full_price;
        let types = json!([{ "name": full }, { "name": n.reduced }]);
        put(event, "ticket_types", self.reduced.map(|_| types));
        let Some(early) = self.early_bird else {
            let section = json!({
                "name": n.admission,
                "capacity": self.capacity,
                "price": self.price,
                "type_prices": Vec::from_iter(self.reduced),
            });
            put(event, "sections", Some(json!([section])));
            return;
        };
        let tier = |name: &str, price: u64, reduced: Option<u64>| PriceTier {
            name: Some(name.to_owned()),
            price,
            type_prices: BTreeMap::from_iter(reduced.map(|it| (n.reduced.to_owned(), Amount(it)))),
            ..PriceTier::default()
        };
        // A reduced ticket never costs more than an early bird.
        let early_reduced = self.reduced.map(|it| it.min(early.price));
        let first = PriceTier {
            quantity: early.quantity,
            until: early.until.map(text::time),
            ..tier(a.early_bird, early.price, early_reduced)
        };
        let area = Area {
            name: n.admission.to_owned(),
            capacity: Some(self.capacity),
            tiers: vec![first, tier(a.regular, self.price, self.reduced)],
            ..Area::default()
        };
        put(event, "areas", Some(json!([area])));
    }
}

impl EarlyBird {
    fn read(language: Language, input: &mut FormState, schedule: &Schedule) -> Option<Self> {
        let (o, n) = (OrganizerTexts::of(language), NewEventTexts::of(language));
        facts::require(o, input, &["early_price"]);
        if !input.has_any(&["early_quantity", "early_until"]) {
            input.refuse("early_quantity", n.early_never_ends);
        }
        let day = input.text("early_until");
        let until = from_field(&format!("{day}T23:59"), &schedule.zone);
        match until {
            None if !day.is_empty() => input.refuse("early_until", o.no_day),
            Some(at) if at <= schedule.opens_at || schedule.starts_at.is_some_and(|it| at >= it) => {
                input.refuse("early_until", n.early_outside_sale);
            }
            _ => {}
        }
        let quantity = places(o, input, "early_quantity");
        Some(Self {
            price: amount(o, input, "early_price")?,
            quantity,
            until,
        })
    }
}
