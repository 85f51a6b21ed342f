//! Seats that somebody at the counter has chosen on the map.

use std::collections::BTreeSet;

use serde_json::{Value, json};

use super::counter::amounts;
use super::seating::EventSeats;
use crate::shop::Shop;
use crate::shop::answers::Event;
use crate::shop::api_client::Caller;
use crate::shop::visitor::Failure;

pub struct WantedSeats {
    /// With a row on each line.
    pub rows: String,
    pub ids: Vec<String>,
    /// The prices of the ticket types; empty unless they are the same for all seats.
    pub amounts: String,
}

impl WantedSeats {
    /// `None` without rows.
    pub async fn read(
        shop: &Shop,
        caller: &Caller,
        event: &Event,
        rows: &str,
    ) -> Result<Option<Self>, Failure> {
        if rows.is_empty() {
            return Ok(None);
        }
        let seats = EventSeats::load(shop, caller, event).await?;
        let chosen = seats.choose(rows, std::iter::empty()).ok();
        let chosen = chosen.filter(|chosen| !chosen.ids.is_empty());
        let chosen = chosen.ok_or(Failure::NotFound)?;
        let names: BTreeSet<&str> = chosen
            .ids
            .iter()
            .filter_map(|id| id.rsplitn(3, '-').nth(2))
            .collect();
        let sections = event
            .sections
            .iter()
            .filter(|section| names.contains(&*section.name));
        let mut prices: BTreeSet<String> = sections.map(amounts).collect();
        let amounts = prices.pop_first().filter(|_| prices.is_empty());
        Ok(Some(Self {
            amounts: amounts.unwrap_or_default(),
            rows: chosen.rows,
            ids: chosen.ids,
        }))
    }

    /// What reserves the seats. `types` is filled up with the first ticket type; `None` if it has more entries than there are seats.
    pub fn request(&self, event: &Event, types: &mut Vec<String>) -> Option<Value> {
        let rest = self.ids.len().checked_sub(types.len())?;
        let first = event.ticket_types.first().map(|kind| kind.name.clone());
        types.splice(0..0, vec![first.unwrap_or_default(); rest]);
        Some(json!({ "seat_ids": self.ids }))
    }
}
