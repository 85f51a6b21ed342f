//! Weights of signals, and the score that follows from them.

use catalogue::{ReviewRules, ReviewSign, ReviewWeight};

use super::growth::FULL;
use super::signals::Signal;

/// Highest score, and highest sum of the weights of the risk signals.
pub const SCORE_MAX: u8 = 100;

const THRESHOLD: u8 = 25;

/// The rules of a house that has set none. A weak signal is sufficient by itself only for a ring of accounts.
pub fn defaults() -> ReviewRules {
    let points = |sign| match sign {
        ReviewSign::SharedCard => 30,
        ReviewSign::AddressPattern | ReviewSign::PassedOn => 15,
        ReviewSign::AtOnce | ReviewSign::ManyEvents => 10,
        ReviewSign::RefusedPayments | ReviewSign::Fast => 8,
        ReviewSign::ManyTickets => 4,
        ReviewSign::CameBefore => 20,
        ReviewSign::Regular => 10,
    };
    let weight = |sign| ReviewWeight {
        sign,
        points: points(sign),
    };
    ReviewRules {
        threshold: THRESHOLD,
        weights: ReviewSign::ALL.map(weight).into(),
    }
}

/// The points of a signal at its strength; negative if it speaks for the buyer.
pub fn points(rules: &ReviewRules, signal: &Signal) -> i32 {
    let mut weights = rules.weights.iter();
    let weight = weights.find(|weight| weight.sign == signal.sign);
    let points = weight.map_or(0, |weight| u32::from(weight.points)) * signal.strength / FULL;
    let points = points.min(SCORE_MAX.into()).cast_signed();
    if signal.sign.speaks_for_buyer() {
        -points
    } else {
        points
    }
}

/// From 0 to [`SCORE_MAX`].
pub fn score(rules: &ReviewRules, found: &[Signal]) -> u8 {
    let sum: i32 = found.iter().map(|found| points(rules, found)).sum();
    let score = sum.clamp(0, SCORE_MAX.into());
    u8::try_from(score).expect("it is at most 100")
}

/// As in requests and answers.
pub fn name(sign: ReviewSign) -> &'static str {
    match sign {
        ReviewSign::SharedCard => "shared_card",
        ReviewSign::AddressPattern => "address_pattern",
        ReviewSign::PassedOn => "passed_on",
        ReviewSign::AtOnce => "at_once",
        ReviewSign::ManyEvents => "many_events",
        ReviewSign::RefusedPayments => "refused_payments",
        ReviewSign::Fast => "fast",
        ReviewSign::ManyTickets => "many_tickets",
        ReviewSign::CameBefore => "came_before",
        ReviewSign::Regular => "regular",
    }
}
