//! Seats that the clerk has chosen on the map for a sale at the counter.

use std::collections::BTreeSet;

use api_types::events::EventView;
use api_types::office::OfficeRequest;

use super::counter::amounts;
use super::seating::EventSeats;
use crate::shop::Shop;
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
        event: &EventView,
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

    /// The request that reserves the seats. `types` is filled up with the first ticket type; `None` if it has more entries than there are seats.
    pub fn request(&self, event: &EventView, types: &mut Vec<String>) -> Option<OfficeRequest> {
        let rest = self.ids.len().checked_sub(types.len())?;
        let first = event.ticket_types.first().map(|kind| kind.name.clone());
        types.splice(0..0, vec![first.unwrap_or_default(); rest]);
        Some(OfficeRequest {
            event_id: event.event_id.clone(),
            seat_ids: self.ids.clone(),
            ..OfficeRequest::default()
        })
    }
}
