//! The tickets that the counter's form asks for: their number, their category or seats, and their types.

use api_types::events::EventView;
use api_types::office::OfficeRequest;
use api_types::orders::OrderView;
use api_types::reserve::{BestAvailable, StandingWant};
use ledger::limits::SEATS_PER_LEG_MAX;
use web::shop::categories::{categories, category};
use web::shop::{Caller, Failure, Shop};

use super::Counter;
use crate::organizer::seating::EventSeats;

/// Seats that the clerk has chosen on the map.
pub struct ChosenSeats {
    /// With a row on each line.
    pub rows: String,
    ids: Vec<String>,
}

impl ChosenSeats {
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
        Ok(Some(Self {
            rows: chosen.rows,
            ids: chosen.ids,
        }))
    }
}

/// The field with the number of tickets of a type.
pub fn type_field(ticket_type: usize) -> String {
    format!("count-{ticket_type}")
}

impl Counter<'_> {
    fn number(&self, field: &str) -> Option<usize> {
        self.input.get(field).parse::<u8>().ok().map(usize::from)
    }

    /// The number of all tickets. The form of earlier releases has only a number for each type.
    pub(super) fn count(&self) -> usize {
        if let Some(chosen) = &self.chosen {
            return chosen.ids.len();
        }
        let types = 0..self.event.ticket_types.len().max(1);
        let by_type = types.filter_map(|at| self.number(&type_field(at)));
        let total = self.number("more").or(self.number("count"));
        total.unwrap_or_else(|| by_type.sum())
    }

    /// The ticket type of each of `seats` seats: the first type unless another is chosen. `None` if more are chosen than there are seats.
    pub(super) fn types(&self, seats: usize) -> Option<Vec<String>> {
        let mut types = Vec::new();
        for (at, kind) in self.event.ticket_types.iter().enumerate().skip(1) {
            let count = self.number(&type_field(at)).unwrap_or(0);
            types.extend(vec![kind.name.clone(); count]);
        }
        let rest = seats.checked_sub(types.len())?;
        if let Some(first) = self.event.ticket_types.first() {
            types.splice(0..0, vec![first.name.clone(); rest]);
        }
        Some(types)
    }

    /// A text that changes when the form asks for other seats.
    pub(super) fn selection(&self) -> String {
        match &self.chosen {
            Some(chosen) => chosen.ids.join("\n"),
            None => format!("{} {}", self.count(), self.input.get("zone")),
        }
    }

    /// Selects the number and the category of an order.
    pub(super) fn select_as(&mut self, order: &OrderView) {
        self.input.set("count", order.seat_count().to_string());
        let name = order.seats.first().map(|seat| seat.section());
        let mut all = categories(&self.event).into_iter();
        if let Some(category) =
            all.find(|it| name.is_some_and(|name| it.section_names().contains(&name)))
        {
            self.input.set("zone", category.key);
        }
    }

    /// Adds the selected seats to a request.
    ///
    /// # Errors
    /// The message for the clerk if the selection is incomplete.
    pub(super) fn add_seats(&self, request: &mut OfficeRequest) -> Result<(), &'static str> {
        if let Some(chosen) = &self.chosen {
            request.seat_ids.clone_from(&chosen.ids);
            return Ok(());
        }
        let count = match self.count() {
            count @ 1..=SEATS_PER_LEG_MAX => count as u8,
            _ => return Err(self.k.too_many),
        };
        let category = category(&self.event, self.input.get("zone")).ok_or(self.k.no_zone)?;
        if category.first().seats_per_row.is_none() {
            let section = category.first().name.clone();
            request.general_admission = vec![StandingWant { section, count }];
        } else {
            request.best_available = Some(BestAvailable {
                count,
                sections: category.sections.iter().map(|it| it.name.clone()).collect(),
                ..BestAvailable::default()
            });
        }
        Ok(())
    }
}
