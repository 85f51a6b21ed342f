//! P1: a seat is sold to at most one order.
//!
//! Checked twice: on the replicas' state and on the answers that buyers received. The second check also finds
//! replicas that agree on a wrong state.
//!
//! Mechanism: one shard owns each seat.

use std::collections::{BTreeMap, BTreeSet};

use super::Evidence;
use crate::history::{Success, SuccessKind};

pub(super) fn check(evidence: &Evidence) -> Vec<String> {
    let mut wrong = Vec::new();
    let mut owner = BTreeMap::new();
    for section in evidence.shards.values().flat_map(|shard| &shard.sections) {
        let seats = section.sold_seats.iter();
        for sold in seats.filter(|sold| sold.seat.contains('-')) {
            let order = sold.order_id;
            if let Some(other) = owner.insert((section.event_id, &sold.seat), order) {
                wrong.push(format!("{} is sold to {other} and to {order}", sold.seat));
            }
        }
    }
    let mut reported: BTreeMap<&str, &str> = BTreeMap::new();
    let refunds: BTreeSet<&str> = evidence.refunds().collect();
    let moved = evidence.moved();
    // A refunded seat may have been sold again, and so may one for which somebody got another.
    let kept = |success: &&Success| {
        let order = success.order.as_str();
        success.kind == SuccessKind::Paid && !refunds.contains(order) && !moved.contains(order)
    };
    for success in evidence.successes.iter().filter(kept) {
        for seat in success.seats.iter().filter(|seat| seat.contains('-')) {
            match reported.insert(seat, &success.order) {
                Some(other) if other != success.order => {
                    wrong.push(format!(
                        "{seat} was reported as sold to {other} and to {}",
                        success.order
                    ));
                }
                _ => {}
            }
        }
    }
    wrong
}
