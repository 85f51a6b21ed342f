//! The people of a run: an organizer who creates the event and runs its sale, buyers, and people who attempt
//! what must be refused.
//!
//! | file | content |
//! |---|---|
//! | `person.rs` | people and their tasks, as data |
//! | `draw.rs` | drawing them from a seed |
//! | `event.rs` | creating the event |
//! | `buyer.rs` | a buyer from the waiting room to the tickets |
//! | `other_actions.rs` | other requests: reading, running the sale |
//! | `hall.rs` | an event in a hall with a plan |
//! | `drafts.rs` | an event that is written down before it is published |
//! | `batches.rs` | publishing a draft, a guest list, clearing a row, a series of dates |
//! | `box_office.rs` | selling at the counter |
//! | `groups.rs` | a class whose reservation is invoiced, changed and moved, and a reservation that is renewed |
//! | `vouchers.rs` | codes for an early sale, and more people than tickets |
//! | `phones.rs` | tickets in the wallets of phones |
//! | `after_sale.rs` | other seats for sold tickets, and returned ones |
//! | `money.rs` | refunds of amounts, fees, payouts, other recipients of invoices |
//! | `standby.rs` | one place, and people who wait until it is free again |
//! | `tour.rs` | codes, cards, the counter and resale across shards |
//! | `phases.rs` | the nights and sale phases of a tour, and its fans |
//! | `festival.rs` | days, tiers, passes and extras, and changes while they sell |
//! | `postpone.rs` | an event with a sale phase that is postponed |
//! | `bank_transfers.rs` | orders that wait for a transfer, a statement, and a payout file |
//! | `doors.rs` | people with tickets, and with copies of them, at the doors |
//! | `concurrent_order.rs` | one order through several nodes while its seats become free |
//! | `archive.rs` | a past event that is archived and restored |
//! | `map_watcher.rs` | looking at seat maps through fronts |
//! | `consumer.rs` | following the feed |
//! | `subscriber.rs` | a webhook for the facts of the event |
//! | `forbidden.rs` | requests that must be refused |
//! | `late_joins.rs` | joining the waiting room after the last fault |

mod after_sale;
pub mod archive;
pub mod bank_transfers;
mod batches;
mod box_office;
mod buyer;
mod concurrent_order;
pub mod consumer;
mod doors;
mod drafts;
mod draw;
mod event;
mod exchanges;
pub mod festival;
mod forbidden;
pub mod groups;
mod hall;
mod houses;
pub mod late_joins;
pub mod map_watcher;
mod money;
mod other_actions;
mod person;
pub mod phases;
mod phones;
mod postpone;
mod review;
mod standby;
pub mod subscriber;
pub mod tour;
mod vouchers;

pub use buyer::{buy_one, buy_with_key, buyer, read_success};
pub use event::{EventOnSale, OtherBuyers, create, create_events};
pub use person::{NextAction, OtherAction, Person, Role, SeatRequest, Task};
pub use standby::create_small_event;

#[cfg(test)]
mod tests {
    use super::*;
    use crate::scenario::Scenario;

    #[test]
    fn everything_that_people_can_do_is_drawn_within_two_hundred_seeds() {
        let mut seen = std::collections::BTreeSet::new();
        for seed in 1..=200 {
            for person in Person::all(&Scenario::new(seed)) {
                let text = serde_json::to_string(&person).expect("plain data");
                let again: Person = serde_json::from_str(&text).expect("what was written");
                assert_eq!(again, person);
                for task in &person.tasks {
                    seen.insert(name(&format!("{:?}", task.seats)));
                    seen.insert(name(&format!("{:?}", task.then)));
                    for action in &task.other_actions {
                        seen.insert(name(&format!("{action:?}")));
                    }
                }
            }
        }
        let source = include_str!("person.rs");
        let variant = |line: &str| {
            let line = line.strip_prefix("    ")?;
            let first = line.chars().next()?;
            first.is_ascii_uppercase().then(|| name(line))
        };
        let all: Vec<_> = source.lines().filter_map(variant).collect();
        assert!(all.len() > 30);
        for variant in all
            .iter()
            .filter(|name| !["Buyer", "Organizer"].contains(&name.as_str()))
        {
            assert!(seen.contains(variant), "{variant} is never drawn");
        }
    }

    fn name(text: &str) -> String {
        text.chars().take_while(char::is_ascii_alphanumeric).collect()
    }
}
