//! Counting cash by notes and coins. The page adds them up, also without scripts.

use locale::format::{decimals, price};
use web::shop::Language;

use super::amounts;
use super::form_state::FormState;

/// Notes and coins of currencies with cents, in minor units.
const VALUES: [u64; 14] = [20_000, 10_000, 5_000, 2_000, 1_000, 500, 200, 100, 50, 20, 10, 5, 2, 1];
/// More than a till can hold, so that sums stay small.
const PIECES_MAX: u64 = 100_000;

pub struct Piece {
    pub field: String,
    pub label: String,
}

/// The fields of a currency; none if its notes are others.
pub fn pieces(language: Language, currency: &str) -> Vec<Piece> {
    let values = VALUES.into_iter().filter(|_| decimals(currency) == 2);
    let piece = |value| Piece {
        field: field(value),
        label: price(language, value, currency),
    };
    values.map(piece).collect()
}

pub fn field(value: u64) -> String {
    format!("piece-{value}")
}

/// Their sum, if the form has any. It becomes the field `counted` if `overwrites` is set, or if that is empty or has
/// the previous sum, which the hidden field `added` keeps. An amount that the clerk has typed stays.
pub fn take_sum(input: &mut FormState, currency: &str, overwrites: bool, why: &str) -> Option<u64> {
    let is_counted = VALUES.into_iter().any(|it| !input.text(&field(it)).is_empty());
    let sum = add_up(input, why);
    if !is_counted || input.faults() > 0 {
        return None;
    }
    let (counted, written) = (input.text("counted"), amounts::write(sum, currency));
    if overwrites || counted.is_empty() || counted == input.get("added") {
        input.set("counted", written.clone());
    }
    input.set("added", written);
    Some(sum)
}

/// Their sum in minor units. What is no number is refused with `why`.
pub fn add_up(input: &mut FormState, why: &str) -> u64 {
    let mut sum = 0;
    for value in VALUES {
        let field = field(value);
        let count = match input.text(&field) {
            "" => Some(0),
            count => amounts::whole(count).filter(|count| *count <= PIECES_MAX),
        };
        match count {
            Some(count) => sum += count * value,
            None => input.refuse(&field, why),
        }
    }
    sum
}
