//! Offline copies of a buyer's tickets, so that they open without a connection (`web/assets/shop/kept.js`).
//!
//! Pages to be kept are asked for with `?kept=true`. They contain nothing that is soon out of date, and so nothing
//! about money.

use std::fmt;

use api_types::events::EventView;
use catalogue::text;
use serde::Deserialize;
use sha2::{Digest, Sha256};

use crate::shop::{Language, assets};

/// A phone keeps the tickets of this many orders.
const ORDERS_MAX: usize = 10;

#[derive(Clone, Copy, Default, Deserialize)]
pub struct KeptQuery {
    #[serde(default)]
    pub kept: bool,
}

/// Orders whose tickets a phone keeps, with a version of each that changes with its page.
#[derive(Default)]
pub struct Keep(Vec<String>);

impl Keep {
    /// `codes`: the short codes of the order's tickets that are not void.
    pub fn add<'a>(
        &mut self,
        language: Language,
        event: &EventView,
        order: &str,
        codes: impl Iterator<Item = &'a str>,
    ) {
        if self.0.len() == ORDERS_MAX {
            return;
        }
        let mut codes: Vec<&str> = codes.filter(|code| !code.is_empty()).collect();
        codes.sort_unstable();
        let facts = [language.code(), &event.version.to_string(), &assets::url("")];
        let hash = Sha256::digest([&facts[..], &codes].concat().join(" "));
        self.0.push(format!("/o/{order} {}", text::hex(&hash[..8])));
    }
}

/// As `kept.js` reads it.
impl fmt::Display for Keep {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.0.join(","))
    }
}
