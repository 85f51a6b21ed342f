//! Events with a seated and a standing section in each of two shards.

use ledger::event::*;
use ledger::{EventId, SeatNo, ShardId, Timestamp};

pub const EVENTS: usize = 3;
/// The last event has a waiting room, which shard 1 keeps.
pub const QUEUED: EventId = EventId(EVENTS as u128);
pub const START_MS: u64 = 1_700_000_000_000;

pub fn rules(event: usize) -> EventRules {
    let queue = QueueRules {
        admit_per_minute: 600,
        draw: DrawRules::Secret {
            secret: [7; 32],
            public_value: b"4 8 15 16 23 42".to_vec(),
        },
    };
    EventRules {
        sale: Sale::Scheduled,
        opens_at: Timestamp(START_MS + 20_000),
        hold_ms: 60_000,
        order_seats_max: 8,
        buyer_seats_max: 12,
        currency: *b"EUR",
        queue: (EventId(event as u128) == QUEUED).then_some(queue),
        waiting_room_shard: ShardId(1),
        notice: 0,
        release_window_ms: 0,
        vouchers: Vec::new(),
        invoice_facts: 0,
        after_sale: AfterSale::default(),
        standby_sections: Vec::new(),
        claimed_homes: false,
    }
}

/// The plan of event number `event`, from 1 to [`EVENTS`].
pub fn plan(event: usize) -> EventPlan {
    let seated = |shard| SectionPlan {
        shard: ShardId(shard),
        layout: Layout::Seated(Grid {
            rows: 8,
            seats_per_row: 20,
            blocked: vec![SeatNo(0), SeatNo(19)],
            accessible: vec![SeatNo(140), SeatNo(150)],
            ..Grid::default()
        }),
        price: 4_500,
        tier: 1,
        // A reduced price, and free tickets for children.
        type_prices: vec![3_000, 0],
    };
    let standing = |shard| SectionPlan {
        shard: ShardId(shard),
        layout: Layout::Standing { capacity: 120 },
        price: 2_000,
        tier: 2,
        type_prices: vec![1_500, 0],
    };
    EventPlan {
        event: EventId(event as u128),
        version: 1,
        rules: rules(event),
        sections: vec![seated(1), standing(1), seated(2), standing(2)],
    }
}
