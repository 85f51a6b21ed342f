//! Arrangement of products in cards.

use std::sync::Arc;

use askama::Template;

use super::tiers::Tiers;
use crate::shop::markdown::Text;

/// Further extras are folded.
const OPEN_EXTRAS_MAX: usize = 5;
/// A longer word does not fit beside a stepper on a phone, unless its letters are smaller.
const WORD_CHARS_MAX: usize = 11;

/// `{{ products|safe }}` writes it into a page.
#[derive(Default, Template)]
#[template(path = "shop/products.html")]
pub struct Products {
    cards: Vec<Card>,
}

struct Card {
    /// The text that opens a folded card.
    fold: Option<String>,
    products: Vec<Product>,
}

pub(super) struct Product {
    pub name: String,
    /// `ticket`, `extra` or `donation`.
    pub kind: &'static str,
    /// Letter of a ticket's colour; empty for extras.
    pub letter: &'static str,
    /// The index of the only day on which a ticket admits.
    pub day: Option<usize>,
    /// The days on which it is valid, as in `Fri 14`.
    pub days: Vec<String>,
    /// `Sold out`, or how few are left; otherwise empty.
    pub state: String,
    pub is_gone: bool,
    pub description: Option<Arc<Text>>,
    /// Conditions, and the start of the sale.
    pub facts: Vec<String>,
    pub tiers: Option<Tiers>,
    /// That the chosen quantity has another price than the buyer saw before.
    pub new_price: Option<String>,
    /// That a smaller quantity is cheaper, and the address that chooses it.
    pub fewer: Option<(String, String)>,
    /// The tiers that other quantities get, as JSON.
    pub tier_changes: Option<String>,
    /// The highest quantity of all rows together.
    pub max: u64,
    /// The explanation of `max`.
    pub limit: String,
    /// Empty if the product is gone.
    pub rows: Vec<Row>,
}

/// A ticket type with its price.
pub(super) struct Row {
    /// Empty if the product has only one type.
    pub ticket_type: String,
    pub condition: &'static str,
    pub price: String,
    /// The price in minor units.
    pub amount: u64,
    pub field: String,
    /// Quantities with their labels; empty if none can be chosen.
    pub options: Vec<(u64, String)>,
    pub chosen: u64,
}

impl Product {
    /// Whether it has several types or tiers, and so a card of its own.
    fn is_detailed(&self) -> bool {
        self.tiers.is_some() || self.rows.iter().any(|it| !it.ticket_type.is_empty())
    }

    fn has_long_word(&self) -> bool {
        let mut words = self.name.split([' ', '-']);
        words.any(|it| it.chars().count() > WORD_CHARS_MAX)
    }

    fn is_chosen(&self) -> bool {
        self.rows.iter().any(|it| it.chosen > 0)
    }

    /// The name of the tier whose prices are shown; empty without tiers.
    fn tier(&self) -> &str {
        self.tiers.as_ref().map_or("", |it| &it.current)
    }
}

impl Products {
    pub(super) fn new(products: impl IntoIterator<Item = Product>) -> Self {
        let mut cards: Vec<Card> = Vec::new();
        for product in products {
            let is_shared =
                |card: &&mut Card| !product.is_detailed() && !card.products.iter().any(Product::is_detailed);
            match cards.last_mut().filter(is_shared) {
                Some(card) => card.products.push(product),
                None => cards.push(Card {
                    fold: None,
                    products: vec![product],
                }),
            }
        }
        Self { cards }
    }

    /// The extras, followed by the donations. `more` labels the fold with the number of its extras. Chosen ones are
    /// never folded.
    pub(super) fn of_extras(all: Vec<Product>, more: impl Fn(usize) -> String) -> Self {
        let (mut open, mut folded, mut donations) = (Vec::new(), Vec::new(), Vec::new());
        for product in all {
            match product.kind {
                "donation" => donations.push(product),
                _ if open.len() < OPEN_EXTRAS_MAX || product.is_chosen() => open.push(product),
                _ => folded.push(product),
            }
        }
        if folded.is_empty() {
            return Self::new(open.into_iter().chain(donations));
        }
        let mut cards = Self::new(open).cards;
        cards.push(Card {
            fold: Some(more(folded.len())),
            products: folded,
        });
        cards.extend(Self::new(donations).cards);
        Self { cards }
    }

    fn all(&self) -> impl Iterator<Item = &Product> {
        self.cards.iter().flat_map(|it| &it.products)
    }

    pub fn is_empty(&self) -> bool {
        self.cards.is_empty()
    }

    pub fn has_quantities(&self) -> bool {
        let mut rows = self.all().flat_map(|it| &it.rows);
        rows.any(|it| !it.options.is_empty())
    }

    pub fn new_prices(&self) -> impl Iterator<Item = &str> {
        self.all().filter_map(|it| it.new_price.as_deref())
    }
}
