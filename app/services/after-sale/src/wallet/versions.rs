//! `Last-Modified` of passes for Apple Wallet, which makes conditional requests by date.
//!
//! The cluster stores no times of changes. A pass is therefore sent with the current time, and the node remembers which
//! content it has sent at that time. Any other date, such as one from another node, gets the whole pass. Dates increase
//! with each change, so a proxy that compares them (RFC 9110, section 13.1.3) does not withhold one.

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
    #[doc(hidden)]
    pub fn date_to_send(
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
