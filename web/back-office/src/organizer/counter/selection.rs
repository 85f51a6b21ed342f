//! The tickets that the counter's form asks for: their number, their category or seats, and their types.

use api_types::events::{EventView, TicketTypeView};
use api_types::office::OfficeRequest;
use api_types::orders::{OrderView, SeatView};
use api_types::reserve::{BestAvailable, StandingWant};
use ledger::limits::SEATS_PER_LEG_MAX;
use locale::format::fill;
use web::shop::{Caller, Failure, Shop};

use super::Counter;
use crate::organizer::offers::categories;
use crate::organizer::seating::EventSeats;

/// Seats that the clerk has chosen on the map.
pub struct ChosenSeats {
    /// With a row on each line.
    pub rows: String,
    ids: Vec<String>,
}

impl ChosenSeats {
    /// `None` without rows.
    pub async fn read(shop: &Shop, caller: &Caller, event: &EventView, rows: &str) -> Result<Option<Self>, Failure> {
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

/// The seat of each ticket that is not of an area.
pub fn outside_areas(order: &OrderView) -> impl Iterator<Item = &SeatView> {
    order.seat_of_each_ticket().filter(|it| it.area().is_none())
}

impl Counter<'_> {
    pub(super) fn number(&self, field: &str) -> Option<usize> {
        self.input.get(field).parse::<u8>().ok().map(usize::from)
    }

    /// The most tickets of one category or area in a sale. A clerk can sell as many as a buyer can order.
    pub(super) fn count_max(&self) -> usize {
        SEATS_PER_LEG_MAX.max(self.event.max_per_order.into())
    }

    pub(super) fn too_many(&self) -> String {
        fill(self.k.too_many, &[&self.count_max().to_string()])
    }

    /// The number of all tickets outside of areas.
    pub(super) fn count(&self) -> usize {
        if let Some(chosen) = &self.chosen {
            return chosen.ids.len();
        }
        self.number("more").or(self.number("count")).unwrap_or(0)
    }

    /// Number and description of each type but the first that is sold for one of the order's seats outside of areas.
    pub(super) fn further_types(&self, order: &OrderView) -> Vec<(usize, &TicketTypeView)> {
        let is_held = |name: &str| outside_areas(order).any(|it| it.section() == name);
        let sections: Vec<_> = self.event.sections.iter().filter(|it| is_held(&it.name)).collect();
        let types = self.event.ticket_types.iter().enumerate().skip(1);
        types
            .filter(|(_, kind)| sections.iter().any(|it| !it.excluded_types.contains(&kind.name)))
            .collect()
    }

    /// The ticket type of each of the order's places: the first type unless another is chosen. `None` if more are
    /// chosen than there are seats.
    pub(super) fn types(&self, order: &OrderView) -> Option<Vec<String>> {
        let chosen = |(at, _)| vec![at; self.number(&type_field(at)).unwrap_or(0)];
        let mut outside: Vec<usize> = self.further_types(order).into_iter().flat_map(chosen).collect();
        let rest = outside_areas(order).count().checked_sub(outside.len())?;
        outside.splice(0..0, vec![0; rest]);
        let (mut outside, mut areas) = (outside.into_iter(), self.chosen_areas());
        let types = order.seat_of_each_ticket().filter_map(|seat| {
            let number = match areas.iter_mut().find(|it| seat.area() == Some(&it.0.name)) {
                Some((_, types)) => (!types.is_empty()).then(|| types.remove(0)),
                None => outside.next(),
            };
            Some(self.event.ticket_types.get(number.unwrap_or(0))?.name.clone())
        });
        Some(types.collect())
    }

    /// A text that changes when the form asks for other tickets. Extras do not count.
    pub(super) fn selection(&self) -> String {
        let mut selection = match &self.chosen {
            Some(chosen) => chosen.ids.join("\n"),
            None => format!("{} {}", self.count(), self.input.get("zone")),
        };
        for (area, types) in self.chosen_areas().iter().filter(|it| !it.0.is_extra()) {
            selection.push_str(&format!("\n{} {}", types.len(), area.name));
        }
        selection
    }

    /// Selects the numbers and the category of an order.
    pub(super) fn select_as(&mut self, order: &OrderView) {
        self.select_areas_as(order);
        self.input.set("count", outside_areas(order).count().to_string());
        let name = outside_areas(order).next().map(|seat| seat.section());
        let mut all = categories(&self.event).into_iter();
        if let Some(category) = all.find(|it| name.is_some_and(|name| it.section_names().contains(&name))) {
            self.input.set("zone", category.key);
        }
    }

    /// Adds the tickets of `order` and the selected extras to a request.
    ///
    /// # Errors
    /// The message for the clerk.
    pub(super) fn add_kept_tickets(&self, order: &OrderView, request: &mut OfficeRequest) -> Result<(), String> {
        let wants = &mut request.general_admission;
        for seat in order.seat_of_each_ticket().filter(|it| !it.is_extra()) {
            let known = wants.iter_mut().find(|it| it.section == seat.section());
            match (seat.seat_id(), known) {
                (Some(id), _) => request.seat_ids.push(id.to_owned()),
                (None, Some(want)) => want.count += 1,
                (None, None) => wants.push(StandingWant {
                    section: seat.section().to_owned(),
                    count: 1,
                }),
            }
        }
        wants.extend(self.area_wants(Some(order))?);
        if wants.is_empty() && request.seat_ids.is_empty() {
            Err(self.k.choose_first.to_owned())
        } else {
            Ok(())
        }
    }

    /// Adds the selected seats to a request.
    ///
    /// # Errors
    /// The message for the clerk if the selection is incomplete.
    pub(super) fn add_seats(&self, request: &mut OfficeRequest) -> Result<(), String> {
        request.general_admission = self.area_wants(None)?;
        if let Some(chosen) = &self.chosen {
            request.seat_ids.clone_from(&chosen.ids);
            return Ok(());
        }
        if self.input.is("zone", "") && !self.event.areas.is_empty() {
            return if request.general_admission.is_empty() {
                Err(self.k.choose_first.to_owned())
            } else {
                Ok(())
            };
        }
        let count = match self.count() {
            count if (1..=self.count_max()).contains(&count) => count as u8,
            _ => return Err(self.too_many()),
        };
        let mut all = categories(&self.event).into_iter();
        let category = all.find(|it| self.input.is("zone", &it.key)).ok_or(self.k.no_zone)?;
        if category.first().seats_per_row.is_none() {
            let section = category.first().name.clone();
            request.general_admission.insert(0, StandingWant { section, count });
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
