//! What a steward sees of a ticket: the seat, and whose it is.

use std::collections::HashMap;

use catalogue::EventRecord;
use ledger::seats::Ticket;
use ledger::{BuyerId, OrderId};
use serde::Serialize;
use utoipa::ToSchema;

use crate::accounts::Profile;
use crate::halls::Places;
use crate::orders::answers::StoredAnswers;
use crate::state::AppState;

#[derive(Clone, Debug, Default, Serialize, ToSchema)]
pub struct Holder {
    /// As on the chair, for example `F 12`. Absent in a standing section.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub seat: Option<String>,
    /// The part of the hall.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub section: Option<String>,
    /// The door of the hall that is nearest to the seat.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub entrance: Option<String>,
    /// Who will use the ticket if that was asked, or else the buyer's name. Absent if there is none.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub name: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub ticket_type: Option<String>,
}

impl Holder {
    pub fn of(places: &Places<'_>, ticket: &Ticket, ticket_type: u8) -> Self {
        let (record, section) = (places.record(), ticket.section.section);
        let place = ticket.seat.map(|seat| places.seat(section, seat));
        let seat = place
            .as_ref()
            .map(|place| format!("{} {}", place.row_label, place.seat_label));
        let block = place.map(|place| place.block);
        Self {
            seat,
            section: Some(block.unwrap_or_else(|| record.section_name(section).to_owned())),
            entrance: places.entrance(section),
            name: None,
            ticket_type: crate::orders::type_name(record, ticket_type),
        }
    }
}

/// The names that people have given for single tickets.
#[derive(Default)]
pub(super) struct HolderNames {
    /// By holder and order. Damaged answers are like none: the doors go on with the buyer's name.
    answers: HashMap<(BuyerId, OrderId), StoredAnswers>,
}

impl HolderNames {
    pub fn of(&mut self, state: &AppState, event: &EventRecord, ticket: &Ticket) -> Option<String> {
        let answers = self.answers.entry((ticket.buyer, ticket.order));
        let answers = answers.or_insert_with(|| {
            state
                .answers(ticket.buyer, ticket.order)
                .unwrap_or_default()
        });
        answers.name(event, ticket.leg.into(), ticket.ordinal)
    }
}

/// `None` if the holder has no address, or was erased. A damaged profile is like none: the doors go on without it.
pub(super) fn profile_of(state: &AppState, ticket: &Ticket) -> Option<Profile> {
    state.order_profile(ticket.buyer, ticket.order).ok()?
}
