//! Recipients of an announcement: the holders of valid tickets and extras that match its filter. A donation counts only
//! if the filter names it.

use std::collections::BTreeSet;

use api_types::problem::Problem;
use base::Context;
use base::archive::OpenEvent;
use base::halls::Places;
use catalogue::EventRecord;
use catalogue::backend::read_people;
use ledger::events::AreaKind;
use ledger::orders::Order;
use ledger::outcome::OrderPhase;
use ledger::{BuyerId, EventId, OrderId, SectionNo};
use sale::mails::holders::holder_at;
use sale::orders::recipient::lacks_address;

use crate::lists::query::Chosen;
use crate::lists::source;

/// People with an address, each once: a person is the owner of an address.
pub async fn recipients(context: &Context, events: &[EventId], chosen: &Chosen) -> Result<BTreeSet<BuyerId>, Problem> {
    let mut people = BTreeSet::new();
    for event in events {
        let read = |open: OpenEvent| {
            let chosen = chosen.clone();
            let find = move || of_event(&open.context, &open.record, &chosen);
            async move { context.calculations.run(None, find).await? }
        };
        people.extend(context.read_event(*event, read).await?.into_iter().flatten());
    }
    Ok(people)
}

fn of_event(context: &Context, record: &EventRecord, chosen: &Chosen) -> Result<BTreeSet<BuyerId>, Problem> {
    let mut people = BTreeSet::new();
    let places = Places::of(context, record)?;
    for id in source::orders(context, record)? {
        let order = context.read(id.home(), |ledger, _| ledger.order(id).cloned())?;
        let Some(order) = order else {
            continue;
        };
        for held in held_places(context, &order)? {
            let is_wanted = chosen.has(&places, held.section, held.ticket_type)
                && (chosen.names_sections() || !held.is_donation(record));
            if is_wanted && has_address(context, held.holder, id) {
                people.insert(held.holder);
            }
        }
    }
    Ok(people)
}

/// A valid ticket, an extra or a donation.
pub(super) struct HeldPlace {
    pub holder: BuyerId,
    pub section: SectionNo,
    ticket_type: u8,
}

impl HeldPlace {
    pub fn is_donation(&self, record: &EventRecord) -> bool {
        let area = record.plan.area(self.section);
        area.is_some_and(|area| area.kind == AreaKind::Donation)
    }
}

/// Empty unless the order is paid.
pub(super) fn held_places(context: &Context, order: &Order) -> Result<Vec<HeldPlace>, Problem> {
    let mut held = Vec::new();
    if order.phase() != OrderPhase::Paid {
        return Ok(held);
    }
    for leg in order.held_legs() {
        let number = usize::from(leg.leg);
        for ordinal in 0..leg.seats.count() as u8 {
            let price = order.seat_price(number, ordinal);
            let holder = holder_at(context, order, order.place(number, ordinal))?;
            held.extend(holder.map(|holder| HeldPlace {
                holder,
                section: leg.section,
                ticket_type: price.map_or(0, |price| price.ticket_type),
            }));
        }
    }
    Ok(held)
}

/// Buyers with a token of another issuer have no address here, and those at the counter only if a clerk has entered
/// one.
pub(crate) fn has_address(context: &Context, person: BuyerId, order: OrderId) -> bool {
    let (is_known, was_corrected) = read_people(&*context.backend, |people, _| {
        let (entered, file) = (people.customer(person, order), people.order_file(person, order));
        (
            people.person(person).is_some() || entered.is_some_and(|profile| !profile.is_empty()),
            file.is_some_and(|file| !file.mail_to.is_empty()),
        )
    });
    is_known || (was_corrected && !lacks_address(context, person, order))
}
