//! Events for tests.

use ledger::events::{EventPlan, Layout, SectionPlan};
use ledger::{Money, ShardId, examples};

use crate::names::EVENT;

pub fn seated(shard: u16, rows: u16, seats_per_row: u16, price: u64) -> SectionPlan {
    let layout = examples::seated(rows, seats_per_row);
    examples::section(ShardId(shard), layout, Money(price))
}

pub fn standing(shard: u16, capacity: u32, price: u64) -> SectionPlan {
    examples::section(ShardId(shard), Layout::Standing { capacity }, Money(price))
}

pub fn event(sections: Vec<SectionPlan>) -> EventPlan {
    examples::event(EVENT, sections)
}
