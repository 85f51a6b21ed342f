//! The parts of the page for moves that only exchanges need: date, ticket types and the proposed seats.

use std::collections::BTreeSet;

use api_types::client::calls;
use api_types::events::{SeatMap, SeatQuery};
use web::shop::{Refusal, Visitor};

use super::{Choice, Moving, no_seats};
use crate::organizer::offers;

impl Moving {
    pub(super) fn is_other_date(&self) -> bool {
        self.event.event_id != self.order.event_id
    }

    /// Name of the type that the clerk has chosen for the ticket with this index.
    pub(super) fn new_type(&self, ticket: usize) -> Option<String> {
        let known = self.event.ticket_types.get(self.types[ticket]?)?;
        Some(known.name.clone())
    }

    /// The end of the page's address; empty for a move.
    pub(super) fn exchange_query(&self) -> String {
        if self.origin.is_none() {
            return String::new();
        }
        let number = |kind: &Option<usize>| kind.map_or(String::new(), |it| it.to_string());
        let types: Vec<String> = self.types.iter().map(number).collect();
        format!("&event={}&types={}", self.event.event_id, types.join(","))
    }

    /// The present seats, if the new date has them on sale. The API would also sell blocked ones.
    pub(super) async fn same_seats(&self, visitor: &Visitor) -> Result<Option<Choice>, Refusal> {
        let (mut choice, mut sections) = (no_seats(), BTreeSet::new());
        let offers = offers::areas(&self.event, visitor.shop.now());
        for ticket in &self.tickets {
            let origin = self.origin.iter().filter(|_| self.is_other_date());
            let own = origin.flat_map(|it| &it.sections).find(|it| it.name == ticket.section);
            let section = match own.and_then(|it| it.area.as_ref()) {
                None => &ticket.section,
                // The other date can be at another tier.
                Some(area) => {
                    let same = offers.iter().find(|it| it.area.name == area.name);
                    match same.and_then(|it| it.tier_for(self.tickets.len())) {
                        Some(tier) => &tier.name,
                        None => return Ok(None),
                    }
                }
            };
            sections.insert(section.clone());
            match &ticket.seat_id {
                Some(seat) => choice.seats.push(seat.clone()),
                None => *choice.standing.entry(section.clone()).or_default() += 1,
            }
        }
        if !self.is_other_date() {
            return Ok(Some(choice));
        }
        let mut map = SeatMap::default();
        for name in sections {
            let wanted = u64::from(choice.standing.get(&name).copied().unwrap_or(1));
            let mut known = self.event.sections.iter();
            let Some(section) = known.find(|it| it.name == name && it.remaining() >= wanted) else {
                return Ok(None);
            };
            // A standing section has no seats to look up, and a hidden one has no map.
            if section.seats_per_row.is_none() {
                continue;
            }
            let query = SeatQuery {
                section: Some(name),
                ..SeatQuery::default()
            };
            let call = calls::seats(&self.event.event_id).query(&query);
            let part: SeatMap = visitor.caller().send(call.answered_with()).await?;
            map.sections.extend(part.sections);
        }
        let are_available = choice.seats.iter().all(|id| map.is_free(id) == Some(true));
        Ok(are_available.then_some(choice))
    }
}
