//! Measurement of the time for which a buyer has waited for the payment provider or the bank. Buyers get a cooldown if
//! they hold seats for too long without paying, and this waiting time is not counted against them.

use super::Order;
use crate::ids::Timestamp;

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct ProviderTime {
    /// The total length of all completed waits for the provider, in milliseconds. A wait that is still running is not
    /// included.
    pub ms: u64,
    /// The start of the present wait for the provider; `None` while the buyer has to act.
    pub since: Option<Timestamp>,
}

impl ProviderTime {
    pub(crate) fn until(self, now: Timestamp) -> u64 {
        self.ms + self.since.map_or(0, |since| now.since_ms(since))
    }
}

impl Order {
    /// Starts measuring the time for which the order waits for the payment provider, the bank or another shard. Buyers
    /// get a cooldown for holding seats too long without paying, and this waiting time is not counted against them.
    pub(crate) fn wait_for_provider(&mut self, now: Timestamp) {
        let time = self.provider_time();
        let since = time.since.or(Some(now));
        self.set_provider_time(ProviderTime { since, ..time });
    }

    /// Pauses the timer that measures how long the order has waited for the payment provider. It is called when the
    /// payment waits for an action of the buyer instead.
    pub(crate) fn wait_for_buyer(&mut self, now: Timestamp) {
        let ms = self.provider_time().until(now);
        self.set_provider_time(ProviderTime { ms, since: None });
    }

    /// Clears the waiting time, which a committed order no longer needs.
    pub(crate) fn forget_waiting(&mut self) {
        self.set_provider_time(ProviderTime::default());
    }
}
