//! The seat and the holder's name that a scanner shows for a ticket.

use std::collections::HashMap;

use api_types::gate::Holder;
use base::Context;
use base::halls::Places;
use base::people::profile::Profile;
use catalogue::EventRecord;
use ledger::seats::Ticket;
use ledger::{BuyerId, OrderId};
use sale::orders::answers::StoredAnswers;
use sale::orders::answers::stored::answers_of;

/// Begins the ticket type of a test ticket. In that field, it also reaches offline lists, relays and other makers'
/// scanners.
const TEST_TICKET: &str = "Test ticket";

pub(crate) fn holder(places: &Places<'_>, ticket: &Ticket, ticket_type: Option<u8>) -> Holder {
    let (record, section) = (places.record(), ticket.section.section);
    let place = ticket.seat.map(|seat| places.seat(section, seat));
    let seat = place
        .as_ref()
        .map(|place| format!("{} {}", place.row_label, place.seat_label));
    let block = place.map(|place| place.block);
    Holder {
        seat,
        section: Some(block.unwrap_or_else(|| record.section_name(section).to_owned())),
        entrance: places.entrance(section),
        name: None,
        ticket_type: shown_type(record, ticket, ticket_type),
    }
}

/// The name of a ticket's type. Extras have none.
pub(super) fn shown_type(record: &EventRecord, ticket: &Ticket, ticket_type: Option<u8>) -> Option<String> {
    let name = sale::orders::type_name(record, ticket_type?);
    name.filter(|_| !record.plan.is_extra(ticket.section.section))
}

/// Tells stewards if test money has paid for the ticket's order. The doors go on without a replica of the order's
/// shard.
pub(super) fn mark_if_test(context: &Context, order: Option<OrderId>, holder: &mut Holder) {
    let is_test = |id: OrderId| {
        context.read(id.home(), |ledger, _| {
            ledger.order(id).is_some_and(|it| ledger.is_test_order(it))
        }) == Ok(true)
    };
    if order.is_some_and(is_test) {
        holder.ticket_type = Some(match &holder.ticket_type {
            Some(name) => format!("{TEST_TICKET}, {name}"),
            None => TEST_TICKET.to_owned(),
        });
    }
}

/// The names that people have given for single tickets.
#[derive(Default)]
pub(super) struct HolderNames {
    /// By holder and order. Damaged answers are like none: the doors go on with the buyer's name.
    answers: HashMap<(BuyerId, OrderId), StoredAnswers>,
}

impl HolderNames {
    pub fn of(&mut self, context: &Context, event: &EventRecord, ticket: &Ticket) -> Option<String> {
        let answers = self.answers.entry((ticket.buyer, ticket.order));
        let answers = answers.or_insert_with(|| answers_of(context, ticket.buyer, ticket.order).unwrap_or_default());
        answers.name(event, ticket.leg.into(), ticket.ordinal)
    }
}

/// `None` if the holder has no address, or was erased. A damaged profile is like none: the doors go on without it.
pub(super) fn profile_of(context: &Context, ticket: &Ticket) -> Option<Profile> {
    context.order_profile(ticket.buyer, ticket.order).ok()?
}
