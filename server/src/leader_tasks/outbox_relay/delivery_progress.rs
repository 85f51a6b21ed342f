//! Progress of the deliveries from one shard to another, and which delivery or acknowledgement is due next.
//!
//! Messages are identified by number; an outbox retains a range of them until they are acknowledged in the
//! sender's log. Acknowledgements only free memory and save the next leader from repeating deliveries, so
//! they are batched: with one for each delivery, they were a quarter of all commands of a sale.

use std::ops::Range;
use std::time::Duration;

use ledger::limits::MESSAGES_PER_DELIVERY_MAX;
use tokio::time::Instant;

/// Messages after which an acknowledgement is sent at once.
const ACK_BATCH_MAX: u64 = 200;
/// Longest time that a delivered message waits for its acknowledgement.
const ACK_DELAY_MAX: Duration = Duration::from_millis(200);

#[derive(Debug)]
pub struct DeliveryProgress {
    /// Messages in the next delivery. Halved when a delivery is larger than a command may be.
    messages_max: usize,
    /// The receiver has every message up to this number.
    delivered: u64,
    /// When the first message that waits for its acknowledgement was delivered.
    unacknowledged_since: Option<Instant>,
    /// At most one delivery runs at a time, which keeps messages in order.
    delivering: bool,
    acknowledging: bool,
}

impl Default for DeliveryProgress {
    fn default() -> Self {
        Self {
            messages_max: MESSAGES_PER_DELIVERY_MAX,
            delivered: 0,
            unacknowledged_since: None,
            delivering: false,
            acknowledging: false,
        }
    }
}

impl DeliveryProgress {
    /// How many messages the next delivery may contain.
    pub fn messages_max(&self) -> usize {
        self.messages_max
    }

    /// Ends the running delivery of `messages` messages, which was too large. The next one is at most half as long.
    pub fn split_delivery(&mut self, messages: usize) {
        self.delivering = false;
        self.messages_max = (messages / 2).max(1);
    }

    /// The `retained` messages to deliver next; `None` if there are none, or while a delivery runs.
    pub fn undelivered(&self, retained: &Range<u64>) -> Option<Range<u64>> {
        let undelivered = retained.start.max(self.delivered + 1)..retained.end;
        (!self.delivering && !undelivered.is_empty()).then_some(undelivered)
    }

    pub fn start_delivery(&mut self) {
        self.delivering = true;
    }

    /// Ends the running delivery. The receiver has every message up to `through`; `None` if the outcome is
    /// unknown.
    pub fn finish_delivery(&mut self, through: Option<u64>, now: Instant) {
        self.delivering = false;
        if let Some(through) = through {
            self.messages_max = (self.messages_max * 2).min(MESSAGES_PER_DELIVERY_MAX);
            self.delivered = self.delivered.max(through);
            self.unacknowledged_since.get_or_insert(now);
        }
    }

    /// The number up to which messages are to be acknowledged now.
    pub fn due_acknowledgement(&self, retained: &Range<u64>, now: Instant) -> Option<u64> {
        let waiting = self.unacknowledged(retained)?;
        let due = waiting >= ACK_BATCH_MAX || self.acknowledge_at().is_none_or(|due| due <= now);
        due.then_some(self.delivered)
    }

    /// When an acknowledgement is due if nothing else is delivered until then.
    pub fn next_acknowledgement_at(&self, retained: &Range<u64>) -> Option<Instant> {
        self.unacknowledged(retained).and(self.acknowledge_at())
    }

    /// Messages delivered from now on belong to the next acknowledgement.
    pub fn start_acknowledgement(&mut self) {
        self.acknowledging = true;
        self.unacknowledged_since = None;
    }

    /// Called whether it was committed or lost. A lost one is due again at once.
    pub fn finish_acknowledgement(&mut self) {
        self.acknowledging = false;
    }

    /// Number of delivered messages that are still retained; `None` for 0, or while an acknowledgement runs.
    fn unacknowledged(&self, retained: &Range<u64>) -> Option<u64> {
        let count = (self.delivered + 1).saturating_sub(retained.start);
        (!self.acknowledging && count > 0).then_some(count)
    }

    fn acknowledge_at(&self) -> Option<Instant> {
        self.unacknowledged_since.map(|since| since + ACK_DELAY_MAX)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn delivered_messages_are_not_sent_again_and_are_acknowledged_in_batches() {
        let start = Instant::now();
        let mut progress = DeliveryProgress::default();
        assert_eq!(progress.undelivered(&(1..1)), None, "an empty outbox");
        assert_eq!(progress.undelivered(&(1..3)), Some(1..3));
        progress.start_delivery();
        assert_eq!(progress.undelivered(&(1..5)), None, "one at a time");
        progress.finish_delivery(Some(2), start);
        assert_eq!(progress.undelivered(&(1..5)), Some(3..5));
        progress.finish_delivery(Some(4), start + ACK_DELAY_MAX / 2);
        assert_eq!(progress.undelivered(&(1..5)), None);

        let due = start + ACK_DELAY_MAX;
        let just_before = due - Duration::from_millis(1);
        assert_eq!(progress.due_acknowledgement(&(1..5), just_before), None);
        assert_eq!(progress.next_acknowledgement_at(&(1..5)), Some(due));
        assert_eq!(progress.due_acknowledgement(&(1..5), due), Some(4));
        progress.start_acknowledgement();
        assert_eq!(progress.due_acknowledgement(&(1..5), due), None);
        assert_eq!(progress.next_acknowledgement_at(&(1..5)), None);
    }

    #[test]
    fn a_lost_acknowledgement_is_repeated_at_once_and_a_full_batch_does_not_wait() {
        let start = Instant::now();
        let mut progress = DeliveryProgress::default();
        progress.finish_delivery(Some(2), start);
        progress.start_acknowledgement();
        progress.finish_acknowledgement();
        let due = |progress: &DeliveryProgress, retained| progress.due_acknowledgement(&retained, start);
        assert_eq!(due(&progress, 1..3), Some(2), "it was lost");
        assert_eq!(due(&progress, 3..3), None, "it was committed");
        progress.finish_delivery(Some(2 + ACK_BATCH_MAX), start);
        assert_eq!(due(&progress, 3..900), Some(2 + ACK_BATCH_MAX));
    }

    #[test]
    fn a_delivery_that_is_too_large_is_split_until_it_fits() {
        let mut progress = DeliveryProgress::default();
        for expected in [500, 250, 125] {
            progress.start_delivery();
            progress.split_delivery(progress.messages_max());
            assert_eq!(progress.messages_max(), expected);
            assert_eq!(progress.undelivered(&(1..5)), Some(1..5), "due at once");
        }
        progress.split_delivery(1);
        assert_eq!(progress.messages_max(), 1);
        (0..20).for_each(|_| progress.finish_delivery(Some(1), Instant::now()));
        assert_eq!(progress.messages_max(), MESSAGES_PER_DELIVERY_MAX);
    }

    #[test]
    fn a_new_leader_begins_with_the_first_retained_message() {
        let progress = DeliveryProgress::default();
        assert_eq!(progress.undelivered(&(90..95)), Some(90..95));
        assert_eq!(progress.due_acknowledgement(&(90..95), Instant::now()), None);
    }
}
