//! Requests of buyers to cancel their orders.

use std::collections::BTreeMap;
use std::time::Duration;

use crate::client::Reply;
use crate::history::Op;

pub const RESERVE: &str = "/api/v1/seats/reserve";

/// Orders whose buyer has sent a cancellation that was not refused, a reservation in their place or a change of the
/// buyer, with the time of the first one. Without an answer it can take effect at any later time.
pub fn may_be_cancelled(ops: &[Op]) -> BTreeMap<String, Duration> {
    let buyers = buyers(ops);
    let mut first = BTreeMap::new();
    for op in ops {
        let is_refused = match &op.reply {
            Reply::Answered(429, _) | Reply::Unknown => false,
            Reply::Answered(status, _) => (400..500).contains(status),
        };
        let order = match op.method.as_str() {
            "DELETE" => order_of(&op.path, "/hold"),
            _ => order_of(&op.path, "/buyer").or(op.body["replaces"].as_str()),
        };
        if let Some(order) = order
            && buyers.get(order) == Some(&op.token.as_str())
            && !is_refused
        {
            let at = first.entry(order.to_owned()).or_insert(op.invoked);
            *at = op.invoked.min(*at);
        }
    }
    first
}

/// The token with which each order was reserved.
pub fn buyers(ops: &[Op]) -> BTreeMap<String, &str> {
    let granted = ops.iter().filter_map(|op| match &op.reply {
        Reply::Answered(201, answer) if op.path == RESERVE => {
            Some((answer["order_id"].as_str()?.to_owned(), op.token.as_str()))
        }
        _ => None,
    });
    granted.collect()
}

/// The order id in a path that ends in `part`.
pub fn order_of<'a>(path: &'a str, part: &str) -> Option<&'a str> {
    path.strip_prefix("/api/v1/orders/")?.strip_suffix(part)
}
