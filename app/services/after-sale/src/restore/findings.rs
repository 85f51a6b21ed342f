//! Texts of a repair's findings, for operators.

use base::Context;
use base::halls::seat_ids::seat_id;
use catalogue::backend::read_catalogue;
use catalogue::{repairs, text};
use ledger::outcome::LegSeats;
use ledger::repair::Finding;
use ledger::{EventId, OrderId, SectionKey};
use locale::Language;
use locale::format::signed_price;

/// `None` for a finding about an event that was deleted.
pub(super) fn describe(context: &Context, finding: &Finding) -> Option<repairs::Finding> {
    let order = |order: &OrderId| format!("order {}", text::id(order.0));
    let event = |event: &EventId| format!("event {}", text::id(event.0));
    let text = match finding {
        Finding::LostSeats {
            order: id,
            section,
            seats,
        } => format!(
            "blocked: {} of {}, which the lost {} has bought",
            seat_names(context, *section, seats),
            event(&section.event),
            order(id)
        ),
        Finding::UnknownSeats { event: id } => format!(
            "paused: {}, because a lost order was paid and its seats are unknown",
            event(id)
        ),
        Finding::LostPayment { order: id, reference } => {
            format!("returned: payment {reference} of the lost {}", order(id))
        }
        Finding::Cancelled { order: id } => format!(
            "cancelled: {} and its payment, because it no longer has its seats",
            order(id)
        ),
        Finding::Refunded { order: id, tickets } => format!(
            "refunded: {tickets} tickets of {}, which had been returned, moved or resold",
            order(id)
        ),
        Finding::LostExchange { order: id, other } => format!(
            "check: {} records an exchange with {}, whose side of it is lost",
            order(id),
            order(other)
        ),
        Finding::Overbooked { section, tickets } => format!(
            "check: {tickets} tickets for {} of {} are sold beyond {}, because returns were lost",
            section_name(context, *section),
            event(&section.event),
            match context.backend.event(section.event) {
                Some(record) if record.plan.area(section.section).is_some() =>
                    "the capacity of its tier, its area or one of its days",
                _ => "its capacity",
            }
        ),
        Finding::Credit { account, surplus } => format!(
            "check: the credit of buyer {} differs from their orders by {}",
            text::id(account.buyer.0),
            signed_price(Language::EN, *surplus, &String::from_utf8_lossy(&account.currency))
        ),
        Finding::PartlyArchived { event: id } => {
            if read_catalogue(&*context.backend, |it| it.is_deleted(*id)) {
                return None;
            }
            format!("check: {} is archived in some of its shards only", event(id))
        }
    };
    Some(repairs::Finding {
        text: text[..text.floor_char_boundary(repairs::FINDING_BYTES_MAX)].to_owned(),
        measure: finding.measure(),
    })
}

fn seat_names(context: &Context, key: SectionKey, seats: &LegSeats) -> String {
    let record = context.backend.event(key.event);
    match seats {
        LegSeats::Numbered(seats) => {
            let name = |seat| record.as_ref().and_then(|it| seat_id(it, key.section, seat));
            let names: Vec<String> = seats.as_slice().iter().copied().filter_map(name).collect();
            format!("seats {}", names.join(", "))
        }
        LegSeats::Standing(count) => format!("{count} tickets for {}", section_name(context, key)),
    }
}

fn section_name(context: &Context, key: SectionKey) -> String {
    let record = context.backend.event(key.event);
    let name = record.and_then(|it| it.section_names.get(usize::from(key.section.0)).cloned());
    name.unwrap_or_else(|| "general admission".to_owned())
}
