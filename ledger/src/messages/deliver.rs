//! Delivery of messages from other shards. Repeats are skipped.

use super::Message;
use crate::ids::*;
use crate::limits::MESSAGES_PER_DELIVERY_MAX;
use crate::outcome::{Acceptance, Outcome, Rejection};
use crate::state::Ledger;
use crate::version;

impl Ledger {
    pub(crate) fn deliver(&mut self, from: ShardId, first: u64, messages: &[Message], now: Timestamp) -> Outcome {
        if messages.len() > MESSAGES_PER_DELIVERY_MAX || first == 0 {
            return Err(Rejection::Malformed);
        }
        let repeats = self.inboxes.accept(from, first, messages.len())?;
        for message in &messages[repeats..] {
            self.break_seal(message);
            self.handle(from, message, now);
            if self.version >= version::MESSAGES_SETTLED {
                self.seats.settle();
            }
        }
        Ok(Acceptance::Delivered {
            through: self.inboxes.last(from),
        })
    }
}
