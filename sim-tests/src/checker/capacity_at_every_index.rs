//! The number of seats is constant at every log index: available, held, pinned, sold and blocked seats add up to the
//! section's capacity, the ledger's counts equal a count seat by seat, and every sold seat has a ticket. Tickets that
//! are sold on are valid as well, so there are never more valid tickets than seats. `areas_are_kept` checks the
//! capacities of areas.
//!
//! Mechanism: the counts change with the seats.

use super::RunRecord;

pub(super) fn check(record: &RunRecord) -> Vec<String> {
    let mut wrong = Vec::new();
    for entry in &record.entries {
        for section in &entry.sections {
            let counts = section.counts;
            let whole = section.capacity.is_none_or(|it| it == counts.capacity());
            let seen = section.by_seat.is_none_or(|seats| seats == counts);
            let tickets = section.tickets == counts.sold + section.on_sale && section.tickets <= counts.capacity();
            if !whole || !seen || !tickets {
                wrong.push(format!("shard {} entry {}: {section:?}", entry.shard, entry.index));
            }
        }
    }
    wrong
}

#[cfg(test)]
mod tests {
    use ledger::seats::Counts;
    use ledger::{EventId, SectionKey, SectionNo};

    use super::*;
    use crate::checker::example::{entry, with};
    use crate::checker::run_record::SectionCount;

    #[test]
    fn a_missing_or_twice_counted_seat_is_found_at_its_entry() {
        let counts = Counts {
            available: 7,
            sold: 3,
            ..Counts::default()
        };
        let good = SectionCount {
            key: SectionKey {
                event: EventId(1),
                section: SectionNo(0),
            },
            capacity: Some(10),
            counts,
            by_seat: Some(counts),
            tickets: 3,
            on_sale: 0,
            revision: 3,
        };
        let record = |section: SectionCount| {
            let mut entry = entry(1, 5, 1_000, Vec::new());
            entry.sections.push(section);
            with(vec![entry])
        };
        assert!(check(&record(good.clone())).is_empty());
        let vanished = SectionCount {
            capacity: Some(11),
            ..good.clone()
        };
        let miscounted = SectionCount {
            by_seat: Some(Counts {
                available: 6,
                sold: 4,
                ..counts
            }),
            ..good.clone()
        };
        let ticketless = SectionCount {
            tickets: 2,
            ..good.clone()
        };
        let resold_twice = SectionCount {
            tickets: 11,
            on_sale: 1,
            counts: Counts {
                available: 0,
                sold: 10,
                ..counts
            },
            by_seat: None,
            ..good
        };
        for bad in [vanished, miscounted, ticketless, resold_twice] {
            assert_eq!(check(&record(bad)).len(), 1);
        }
    }
}
