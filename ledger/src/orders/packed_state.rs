//! Compact storage of an order's state in 12 bytes. A deadline and an invoice number share the same space, because only
//! unpaid orders have a deadline and only paid orders have an invoice.

use std::hash::{Hash, Hasher};

use super::OrderState;
use crate::ids::Timestamp;
use crate::invoices::Issued;

/// The stored form of an [`OrderState`], which for a paid order also has the invoice's number and time.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum PackedState {
    Opening { driven: bool },
    Held,
    Pinning(Deadline),
    AuthPending(Deadline),
    AuthUnknown(Deadline),
    AuthAccepted(Deadline),
    AwaitingBuyer(Deadline),
    Cancelling,
    Committed { captured: bool },
    Paid(Issued),
    Refunding(Issued),
    Refunded(Issued),
}

const _: () = assert!(size_of::<PackedState>() <= 12);

/// An order's deadline: a [`Timestamp`] stored as two 32-bit halves. It needs an alignment of only 4 bytes, so that the
/// order's state fits into 12 bytes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Deadline([u32; 2]);

impl Deadline {
    fn new(Timestamp(ms): Timestamp) -> Self {
        Self([(ms >> 32) as u32, ms as u32])
    }

    fn get(self) -> Timestamp {
        let Self([high, low]) = self;
        Timestamp(u64::from(high) << 32 | u64::from(low))
    }
}

impl PackedState {
    #[inline]
    pub fn get(self) -> OrderState {
        match self {
            Self::Opening { driven } => OrderState::Opening { driven },
            Self::Held => OrderState::Held,
            Self::Pinning(at) => OrderState::Pinning { deadline: at.get() },
            Self::AuthPending(at) => OrderState::AuthPending { deadline: at.get() },
            Self::AuthUnknown(at) => OrderState::AuthUnknown { deadline: at.get() },
            Self::AuthAccepted(at) => OrderState::AuthAccepted { deadline: at.get() },
            Self::AwaitingBuyer(at) => OrderState::AwaitingBuyer { deadline: at.get() },
            Self::Cancelling => OrderState::Cancelling,
            Self::Committed { captured } => OrderState::Committed { captured },
            Self::Paid(_) => OrderState::Paid,
            Self::Refunding(_) => OrderState::Refunding,
            Self::Refunded(_) => OrderState::Refunded,
        }
    }

    /// The packed form of the order's next state, `state`. The invoice's number and time are carried over from `self`,
    /// if the next state is one that has an invoice.
    pub fn then(self, state: OrderState) -> Self {
        let mut next = Self::from(state);
        next.issue(self.issued());
        next
    }

    pub fn issued(self) -> Issued {
        match self {
            Self::Paid(issued) | Self::Refunding(issued) | Self::Refunded(issued) => issued,
            _ => Issued::default(),
        }
    }

    /// Stores the invoice of an order that is paid.
    pub fn issue(&mut self, invoice: Issued) {
        if let Self::Paid(issued) | Self::Refunding(issued) | Self::Refunded(issued) = self {
            *issued = invoice;
        }
    }
}

impl From<OrderState> for PackedState {
    fn from(state: OrderState) -> Self {
        match state {
            OrderState::Opening { driven } => Self::Opening { driven },
            OrderState::Held => Self::Held,
            OrderState::Pinning { deadline } => Self::Pinning(Deadline::new(deadline)),
            OrderState::AuthPending { deadline } => Self::AuthPending(Deadline::new(deadline)),
            OrderState::AuthUnknown { deadline } => Self::AuthUnknown(Deadline::new(deadline)),
            OrderState::AuthAccepted { deadline } => Self::AuthAccepted(Deadline::new(deadline)),
            OrderState::AwaitingBuyer { deadline } => Self::AwaitingBuyer(Deadline::new(deadline)),
            OrderState::Cancelling => Self::Cancelling,
            OrderState::Committed { captured } => Self::Committed { captured },
            OrderState::Paid => Self::Paid(Issued::default()),
            OrderState::Refunding => Self::Refunding(Issued::default()),
            OrderState::Refunded => Self::Refunded(Issued::default()),
        }
    }
}

/// Hashes the order's state in its unpacked form, so that replicas of earlier releases compute the same state digest.
/// If the order has an invoice, the invoice's number and time are hashed too.
impl Hash for PackedState {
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
            assert_eq!(PackedState::from(state).get(), state);
        }
        let issued = Issued {
            number: 7,
            at_s: 1_800_000_000,
        };
        let mut state = PackedState::from(OrderState::AuthPending { deadline });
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
