//! What phones with Apple Wallet ask for, as Apple's "Adding a Web Service to Update Passes" describes it: a phone registers for the
//! changes of a ticket, asks which tickets have changed after it was told that some have, and fetches them.
//!
//! The protocol lets a phone name a tag of what it has. The tag is a hash of everything that its tickets show, so the cluster has to
//! remember no times of changes.

use api_types::problem::{Code, Problem};

use super::signing::unavailable;
use crate::Context;

pub const DAY_MS: u64 = 24 * 3_600_000;

/// How long after its event a ticket on a phone is known, and without a date after it was added.
pub const KEPT_DAYS: [u64; 2] = [7, 366];

/// Apple's tokens have 64 digits.
pub const PUSH_TOKEN_CHARS_MAX: usize = 400;

pub const LOG_LINES_MAX: usize = 10;

pub const LOG_CHARS_MAX: usize = 500;

pub fn check_type(context: &Context, pass_type: &str) -> Result<(), Problem> {
    let certificate = context.apple_wallet().ok_or_else(unavailable)?;
    match certificate.pass_type() == pass_type {
        true => Ok(()),
        false => Err(Problem::new(
            Code::TICKET_UNKNOWN,
            "no such type of tickets",
        )),
    }
}
