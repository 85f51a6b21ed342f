//! Counts the steps that have succeeded, so that the test cannot pass with histories in which nothing happens.

use std::fmt;

macro_rules! kinds {
    ($($kind:ident),* $(,)?) => {
        #[derive(Clone, Copy, Debug, PartialEq, Eq)]
        pub enum Kind { $($kind),* }

        const KINDS: &[Kind] = &[$(Kind::$kind),*];
    };
}

kinds! {
    Crash, RepeatedAtOnce, RepeatedLate, NewLeader, DeadlinePassed,
    Bought, BoughtWithCredit, CreditDelivered, OrderSplit, OrderClosed,
    Declined, AnswerUnknown, CallRepeated, CaptureRefused, PaymentCancelled, RefundDone, RefundRefused,
    Offered, OfferWithdrawn, Accepted, AcceptRefused, Given, Moved, MovedForCash,
    PutOnSale, TakenOffSale, SeatResold, StandingPlaceResold,
    ReturnedForMoney, ReturnedForCredit, RefundedByOrganizer, DebtPaidOut,
    Admitted, SecondEntryRefused, EarlierCodeRefused, VoidTicketRefused,
    EventCancelled, RefundLeftFailed,
}

pub struct Tally([u64; KINDS.len()]);

impl Default for Tally {
    fn default() -> Self {
        Self([0; KINDS.len()])
    }
}

impl Tally {
    pub fn count(&mut self, kind: Kind) {
        self.0[kind as usize] += 1;
    }

    pub fn add(&mut self, other: &Self) {
        for (sum, count) in self.0.iter_mut().zip(other.0) {
            *sum += count;
        }
    }

    /// The kinds that never happened.
    pub fn missing(&self) -> Vec<Kind> {
        let kinds = KINDS.iter().copied();
        kinds.filter(|kind| self.0[*kind as usize] == 0).collect()
    }
}

impl fmt::Display for Tally {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let mut counts = KINDS.iter().zip(self.0);
        counts.try_for_each(|(kind, count)| writeln!(f, "{count:>10} {kind:?}"))
    }
}
