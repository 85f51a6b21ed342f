//! The events and people of a history. Events are tiny, so that steps compete for the same seats.

use ledger::after_sale::{AfterSale, ReturnTerms, WHOLE};
use ledger::events::EventPlan;
use ledger::*;
use test_ledger::plan::{seated, standing};
use test_ledger::{Mix, Rng};

pub const PEOPLE: usize = 3;
pub const SEATS: usize = 3;
pub const STANDING_PLACES: usize = 2;
pub const START: Timestamp = Timestamp(10_000);
pub const HOLD_MS: u64 = 60_000;
pub const MIX: Mix = Mix {
    buyers: PEOPLE,
    blind_leg_odds: 5,
    durations_ms: &[1_000, HOLD_MS / 2, HOLD_MS, 2 * HOLD_MS, 3 * HOLD_MS],
    ..Mix::ORDINARY
};

/// Each shard has one event of the same organizer, so that credit from one pays for the other.
pub fn event_of(shard: ShardId) -> EventId {
    EventId(shard.0.into())
}

/// An event with odd prices, so that shares of them have to be rounded.
pub fn draw_event(rng: &Rng, shard: ShardId) -> EventPlan {
    let price = || {
        if rng.one_in(20) {
            0
        } else {
            1 + 2 * rng.below(2_500) as u64
        }
    };
    let sections = vec![
        seated(shard.0, 1, SEATS as u16, price()),
        standing(shard.0, STANDING_PLACES as u32, price()),
    ];
    let mut plan = examples::event(event_of(shard), sections);
    plan.rules.hold_ms = HOLD_MS;
    plan.rules.waiting_room_shard = shard;
    plan.rules.after_sale = draw_rules(rng);
    plan
}

fn draw_rules(rng: &Rng) -> AfterSale {
    let as_credit = rng.one_in(2);
    AfterSale {
        is_personal: rng.one_in(8),
        ends_at: if rng.one_in(4) {
            START.plus_ms(rng.below(150_000) as u64)
        } else {
            Timestamp(0)
        },
        returns: draw_terms(rng, as_credit),
        resale: draw_terms(rng, false),
        law: None,
    }
}

fn draw_terms(rng: &Rng, as_credit: bool) -> Option<ReturnTerms> {
    let kept_share = match rng.below(8) {
        0 => return None,
        1 | 2 => 0,
        3 => WHOLE,
        _ => rng.below(WHOLE.into()) as u16,
    };
    Some(ReturnTerms { kept_share, as_credit })
}

/// The price of a section's tickets, in cents.
pub fn price(plan: &EventPlan, section: SectionNo) -> u64 {
    plan.sections[usize::from(section.0)].price.0
}

/// What the organizer keeps of an amount, rounded in favour of the buyer.
pub fn fee(amount: u64, kept_share: u16) -> u64 {
    amount * u64::from(kept_share) / 10_000
}
