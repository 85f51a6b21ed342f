//! Scans of an order's tickets at the doors.

use after_sale::gate::terms::Terms;
use after_sale::gate::{DoorNames, in_time_order};
use api_types::problem::Problem;
use base::Context;
use base::halls::Places;
use ledger::orders::Order;
use ledger::outcome::LegSeats;
use ledger::scan::{Movement, RecordedScan};

use super::entry::Entries;

pub fn add(context: &Context, places: &Places<'_>, order: &Order, entries: &mut Entries) -> Result<(), Problem> {
    let (mut doors, terms) = (DoorNames::default(), Terms::of(places.record()));
    for leg in order.held_legs() {
        let tickets = order.leg_tickets(leg.leg.into());
        let Some(shard) = tickets.first().map(|ticket| ticket.shard()) else {
            continue;
        };
        let scans: Vec<Vec<RecordedScan>> = context.read(shard, |ledger, _| {
            doors.add(shard, ledger, order.event);
            let known = ledger.tickets();
            let scans = tickets.iter().map(|id| known.get(*id).map(|found| known.scans(&found)));
            scans.map(Option::unwrap_or_default).collect()
        })?;
        for (ordinal, scans) in scans.into_iter().enumerate() {
            let place = match &leg.seats {
                LegSeats::Numbered(seats) => seats.as_slice().get(ordinal).map(|seat| {
                    let place = places.seat(leg.section, *seat);
                    format!("{} {}", place.row_label, place.seat_label)
                }),
                LegSeats::Standing(_) => Some(places.record().section_name(leg.section).to_owned()),
            };
            for scan in in_time_order(&terms, &scans) {
                let kind = match scan.movement {
                    Movement::Entry => "entered",
                    Movement::Exit => "left",
                    Movement::Clash => "used_again",
                };
                entries.add(scan.at(), kind, |entry| {
                    entry.place = place.clone();
                    entry.door = doors.get(shard, scan.door).map(str::to_owned);
                });
            }
        }
    }
    Ok(())
}
