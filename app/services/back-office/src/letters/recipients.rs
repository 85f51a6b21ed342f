//! Recipients of an announcement: the holders of valid tickets and extras that match its filter. A donation counts only if the
//! filter names it.

use std::collections::BTreeSet;

use api_types::problem::Problem;
use base::Context;
use base::archive::OpenEvent;
use base::halls::Places;
use catalogue::EventRecord;
use catalogue::backend::read_people;
use ledger::events::AreaKind;
use ledger::outcome::OrderPhase;
use ledger::{BuyerId, EventId, OrderId};
use sale::mails::holders::holder_at;
use sale::orders::recipient::lacks_address;

use crate::lists::query::Chosen;
use crate::lists::source;

/// People with an address, each once: a person is the owner of an address.
pub async fn recipients(
    context: &Context,
    events: &[EventId],
    chosen: &Chosen,
) -> Result<BTreeSet<BuyerId>, Problem> {
    let mut people = BTreeSet::new();
    for event in events {
        let read = |open: OpenEvent| {
            let chosen = chosen.clone();
            let find = move || of_event(&open.context, &open.record, &chosen);
            async move { context.calculations.run(None, find).await? }
        };
        people.extend(
            context
                .read_event(*event, read)
                .await?
                .into_iter()
                .flatten(),
        );
    }
    Ok(people)
}

fn of_event(
    context: &Context,
    record: &EventRecord,
    chosen: &Chosen,
) -> Result<BTreeSet<BuyerId>, Problem> {
    let mut people = BTreeSet::new();
    let places = Places::of(context, record)?;
    for id in source::orders(context, record)? {
        let order = context.read(id.home(), |ledger, _| ledger.order(id).cloned())?;
        let Some(order) = order.filter(|order| order.phase() == OrderPhase::Paid) else {
            continue;
        };
        for leg in order.held_legs() {
            let kind = record.plan.area(leg.section).map(|area| area.kind);
            if kind == Some(AreaKind::Donation) && !chosen.names_sections() {
                continue;
            }
            let number = usize::from(leg.leg);
            let wanted = (0..leg.seats.count() as u8).filter(|ordinal| {
                let price = order.seat_price(number, *ordinal);
                let kind = price.map_or(0, |price| price.ticket_type);
                chosen.has(&places, leg.section, kind)
            });
            for ordinal in wanted {
                let holder = holder_at(context, &order, order.place(number, ordinal))?;
                people.extend(holder.filter(|holder| has_address(context, *holder, id)));
            }
        }
    }
    Ok(people)
}

/// Buyers with a token of another issuer have no address here, and those at the counter only if a clerk has entered one.
pub(crate) fn has_address(context: &Context, person: BuyerId, order: OrderId) -> bool {
    let (is_known, was_corrected) = read_people(&*context.backend, |people, _| {
        let (entered, file) = (
            people.customer(person, order),
            people.order_file(person, order),
        );
        (
            people.person(person).is_some() || entered.is_some_and(|profile| !profile.is_empty()),
            file.is_some_and(|file| !file.mail_to.is_empty()),
        )
    });
    is_known || (was_corrected && !lacks_address(context, person, order))
}
