//! Check of this machine's clock, with the comparison that a single node makes every hour.

use std::sync::Arc;

use server::checks::clock::Reference;

use super::finding::Finding;
use super::target::Target;

/// Providers refuse or sign requests with a tolerance of a few minutes, and sales open visibly early or late.
const FAILURE_OFFSET_S: u64 = 60;
const REMEDY: &str = "make sure that `timedatectl` reports a synchronized clock (docs/operators/clocks.md)";

pub async fn check(target: Arc<Target>) -> Vec<Finding> {
    let compared = match Reference::of(&target.config) {
        Some(reference) => reference.compare().await,
        None => Err("the settings name no ACME directory and no beacon".to_owned()),
    };
    vec![match compared {
        Ok(offset) if offset.ahead_s.unsigned_abs() > FAILURE_OFFSET_S => Finding::failed("clock", offset, REMEDY),
        Ok(offset) if offset.is_wrong() => Finding::warning("clock", offset, REMEDY),
        Ok(offset) => Finding::ok("clock", format!("agrees with {}", offset.host)),
        Err(why) => Finding::not_checked("clock", why, REMEDY),
    }]
}
