//! `Last-Modified` of passes for Apple Wallet, which makes conditional requests by date.
//!
//! The cluster stores no times of changes. A pass is therefore sent with the current time, and the node remembers which content
//! it has sent at that time. Any other date, such as one from another node, gets the whole pass. Dates increase with each
//! change, so a proxy that compares them (RFC 9110, section 13.1.3) does not withhold one.

use std::collections::BTreeMap;
use std::sync::{Mutex, PoisonError};

use ledger::{TicketId, Timestamp};
use locale::format::http_time;

/// A forgotten pass is only sent again.
const PASSES_MAX: usize = 100_000;

/// Fingerprint and date of the pass that this node has last sent for each ticket.
#[derive(Default)]
pub struct PassVersions(Mutex<BTreeMap<TicketId, (u64, Timestamp)>>);

impl PassVersions {
    /// The date with which the pass has to be sent; `None` if the device has this content.
    pub(super) fn date_to_send(
        &self,
        ticket: TicketId,
        fingerprint: u64,
        if_modified_since: Option<&str>,
        now: Timestamp,
    ) -> Option<String> {
        let mut sent = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        let date = match sent.get(&ticket) {
            // HTTP dates have whole seconds, and two versions must not share one.
            Some((known, date)) if *known != fingerprint => now.max(date.plus_ms(1_000)),
            Some((_, date)) if if_modified_since == Some(&http_time(*date)) => return None,
            Some((_, date)) => now.max(*date),
            None => now,
        };
        if sent.len() >= PASSES_MAX {
            sent.pop_first();
        }
        sent.insert(ticket, (fingerprint, date));
        Some(http_time(date))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_changed_pass_has_a_later_date_even_within_a_second_or_after_a_change_at_another_node() {
        let node = PassVersions::default();
        let date = |second: u64| http_time(Timestamp(second * 1_000));
        let fetch = |content, since, now_s: u64| {
            node.date_to_send(
                TicketId(1),
                content,
                Some(&date(since)),
                Timestamp(now_s * 1_000),
            )
        };
        assert_eq!(fetch(7, 0, 10), Some(date(10)));
        assert_eq!(fetch(8, 10, 10), Some(date(11)));
        assert_eq!(fetch(8, 11, 20), None);
        // At 30, another node has sent a change, which was then reverted.
        assert_eq!(fetch(8, 30, 40), Some(date(40)));
    }
}
