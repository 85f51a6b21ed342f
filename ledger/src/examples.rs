//! Example values for the tests and benchmarks of this crate and other crates. When an event's plan gets a new field,
//! its default value for tests is set only here.

use crate::Money;
use crate::events::{AfterSale, EventPlan, EventRules, Grid, Layout, Sale, SectionPlan};
use crate::ids::{EventId, ShardId, Timestamp};

/// Rules of an open sale in euros without a waiting room.
pub fn rules() -> EventRules {
    EventRules {
        sale: Sale::Open,
        opens_at: Timestamp(0),
        hold_ms: 600_000,
        order_seats_max: 8,
        buyer_seats_max: 8,
        currency: *b"EUR",
        queue: None,
        waiting_room_shard: ShardId(1),
        notice: 0,
        release_window_ms: 0,
        vouchers: Vec::new(),
        invoice_facts: 0,
        after_sale: AfterSale::default(),
        standby_sections: Vec::new(),
        claimed_homes: false,
        counts_mailboxes: false,
        tour: None,
        bank_transfer: None,
    }
}

/// Rows of seats without aisles, all of which can be bought.
pub fn seated(rows: u16, seats_per_row: u16) -> Layout {
    Layout::Seated(Grid {
        rows,
        seats_per_row,
        ..Grid::default()
    })
}

/// Builds the plan of an example section that is in price zone 1 and sells only the ordinary ticket type.
pub fn section(shard: ShardId, layout: Layout, price: Money) -> SectionPlan {
    SectionPlan {
        shard,
        layout,
        price,
        tier: 1,
        type_prices: Vec::new(),
        area: None,
    }
}

/// An example plan of an event with these `sections` and the default example [`rules`].
pub fn event(event: EventId, sections: Vec<SectionPlan>) -> EventPlan {
    EventPlan {
        event,
        version: 1,
        rules: rules(),
        sections,
    }
}
