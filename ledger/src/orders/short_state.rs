//! An order's state in 12 bytes, in which its invoice has a place: only unpaid orders have a deadline, and only paid ones an invoice.

use std::hash::{Hash, Hasher};

use super::OrderState;
use super::invoice::Issued;
use crate::ids::Timestamp;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct ShortState {
    kind: Kind,
    /// A deadline in milliseconds, or the number of the invoice and when it was issued.
    words: [u32; 2],
}

/// See [`OrderState`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Kind {
    Opening,
    OpeningDriven,
    Held,
    Pinning,
    AuthPending,
    AuthUnknown,
    AuthAccepted,
    AwaitingBuyer,
    Cancelling,
    Committed,
    Captured,
    Paid,
    Refunding,
    Refunded,
}

impl Kind {
    fn has_invoice(self) -> bool {
        matches!(self, Self::Paid | Self::Refunding | Self::Refunded)
    }
}

impl ShortState {
    #[inline]
    pub fn get(self) -> OrderState {
        let [high, low] = self.words;
        let deadline = Timestamp(u64::from(high) << 32 | u64::from(low));
        match self.kind {
            Kind::Opening => OrderState::Opening { driven: false },
            Kind::OpeningDriven => OrderState::Opening { driven: true },
            Kind::Held => OrderState::Held,
            Kind::Pinning => OrderState::Pinning { deadline },
            Kind::AuthPending => OrderState::AuthPending { deadline },
            Kind::AuthUnknown => OrderState::AuthUnknown { deadline },
            Kind::AuthAccepted => OrderState::AuthAccepted { deadline },
            Kind::AwaitingBuyer => OrderState::AwaitingBuyer { deadline },
            Kind::Cancelling => OrderState::Cancelling,
            Kind::Committed => OrderState::Committed { captured: false },
            Kind::Captured => OrderState::Committed { captured: true },
            Kind::Paid => OrderState::Paid,
            Kind::Refunding => OrderState::Refunding,
            Kind::Refunded => OrderState::Refunded,
        }
    }

    /// The same order in another state. It keeps its invoice.
    pub fn then(self, state: OrderState) -> Self {
        let next = Self::from(state);
        match self.kind.has_invoice() && next.kind.has_invoice() {
            true => Self {
                words: self.words,
                ..next
            },
            false => next,
        }
    }

    pub fn issued(self) -> Issued {
        match (self.kind.has_invoice(), self.words) {
            (true, [number, at_s]) => Issued { number, at_s },
            (false, _) => Issued::default(),
        }
    }

    /// Notes the invoice of an order that is paid.
    pub fn issue(&mut self, issued: Issued) {
        if self.kind.has_invoice() {
            self.words = [issued.number, issued.at_s];
        }
    }
}

impl From<OrderState> for ShortState {
    fn from(state: OrderState) -> Self {
        let (kind, deadline) = match state {
            OrderState::Opening { driven: false } => (Kind::Opening, None),
            OrderState::Opening { driven: true } => (Kind::OpeningDriven, None),
            OrderState::Held => (Kind::Held, None),
            OrderState::Pinning { deadline } => (Kind::Pinning, Some(deadline)),
            OrderState::AuthPending { deadline } => (Kind::AuthPending, Some(deadline)),
            OrderState::AuthUnknown { deadline } => (Kind::AuthUnknown, Some(deadline)),
            OrderState::AuthAccepted { deadline } => (Kind::AuthAccepted, Some(deadline)),
            OrderState::AwaitingBuyer { deadline } => (Kind::AwaitingBuyer, Some(deadline)),
            OrderState::Cancelling => (Kind::Cancelling, None),
            OrderState::Committed { captured: false } => (Kind::Committed, None),
            OrderState::Committed { captured: true } => (Kind::Captured, None),
            OrderState::Paid => (Kind::Paid, None),
            OrderState::Refunding => (Kind::Refunding, None),
            OrderState::Refunded => (Kind::Refunded, None),
        };
        let Timestamp(ms) = deadline.unwrap_or_default();
        Self {
            kind,
            words: [(ms >> 32) as u32, ms as u32],
        }
    }
}

/// As the state, so that replicas of earlier releases have the same digest. An invoice adds its number and time.
impl Hash for ShortState {
    fn hash<H: Hasher>(&self, state: &mut H) {
        self.get().hash(state);
        self.issued().hash(state);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn states_keep_their_deadline_and_paid_orders_their_invoice() {
        let deadline = Timestamp(0x0123_4567_89ab_cdef);
        let states = [
            OrderState::Opening { driven: false },
            OrderState::Opening { driven: true },
            OrderState::Held,
            OrderState::Pinning { deadline },
            OrderState::AuthPending { deadline },
            OrderState::AuthUnknown { deadline },
            OrderState::AuthAccepted { deadline },
            OrderState::AwaitingBuyer { deadline },
            OrderState::Cancelling,
            OrderState::Committed { captured: false },
            OrderState::Committed { captured: true },
            OrderState::Paid,
            OrderState::Refunding,
            OrderState::Refunded,
        ];
        for state in states {
            assert_eq!(ShortState::from(state).get(), state);
        }
        let issued = Issued {
            number: 7,
            at_s: 1_800_000_000,
        };
        let mut state = ShortState::from(OrderState::AuthPending { deadline });
        state.issue(issued);
        assert_eq!(state.issued(), Issued::default());
        assert_eq!(state.get(), OrderState::AuthPending { deadline });
        let mut state = state.then(OrderState::Paid);
        assert_eq!(state.issued(), Issued::default());
        state.issue(issued);
        let refunded = state.then(OrderState::Refunding).then(OrderState::Refunded);
        assert_eq!(refunded.issued(), issued);
    }
}
