//! Orders and events for the tests of the fraud review.

use back_office::parts::{KnownEvent, PaidOrder};
use ledger::{BuyerId, OrderId, Timestamp};

pub const DAY_MS: u64 = 24 * 3_600_000;
/// When the reviewed orders are opened.
pub const NOW: u64 = 400 * DAY_MS;

/// Two tickets for the first event, paid after two minutes.
pub fn order(id: u128, buyer: u128) -> PaidOrder {
    PaidOrder {
        id: OrderId(id),
        buyer: BuyerId(buyer),
        event: 0,
        opened_at: Timestamp(NOW),
        paid_at: Some(Timestamp(NOW + 120_000)),
        seats: 2,
        refused: 0,
        card: None,
        used: 0,
        recipients: Vec::new(),
    }
}

/// As many different people, from the id `first` on.
pub fn people(first: u128, count: u128) -> Vec<BuyerId> {
    (first..first + count).map(BuyerId).collect()
}

/// Event 0 is reviewed, 1 to 3 were 300, 200 and 100 days before, and the others are later.
pub fn events() -> Vec<KnownEvent> {
    let days = [410, 100, 200, 300, 420, 430, 440, 450];
    let event = |(id, day): (u32, u64)| KnownEvent {
        name: format!("Evening {id}"),
        starts_at: Some(Timestamp(day * DAY_MS)),
        seats_max: 4,
        opens_at: Some(Timestamp(NOW - DAY_MS)),
    };
    (0..).zip(days).map(event).collect()
}
