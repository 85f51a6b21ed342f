//! Reasons and delivery states of emails about orders.

use std::hash::{Hash, Hasher};

use crate::ids::OrderId;

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum MailReason {
    /// The email delivers the tickets, because the order was paid.
    Tickets,
    /// The event was changed. The email also covers a change of seats.
    Change,
    /// The order, or a part of it, is being refunded.
    Refund,
    /// A new copy of the email with the tickets was requested.
    Again,
    /// The email tells the buyer both that a part of the order is being refunded and that the event was changed.
    RefundAndChange,
    /// A ticket that was listed for resale has been sold.
    Resold,
    /// The buyer has chosen a bank transfer. From cluster version 6 on.
    BankTransfer,
    /// Only seats or ticket types were changed. From cluster version 8 on, as the next one.
    Move,
    /// The email tells the buyer both that a part of the order is being refunded and that seats were changed.
    RefundAndMove,
}

impl MailReason {
    /// Combines the reason of an unsent email (`self`) with a `new` reason, so that one email covers both. For example,
    /// a refund and a change of the event combine to `RefundAndChange`. A request to send the tickets again does not
    /// replace such a reason, because every email about an order contains the order's valid tickets.
    pub(crate) fn with(self, new: Self) -> Self {
        match (self, new) {
            // A reservation was paid before its notice was sent.
            (Self::Change, Self::Tickets) => new,
            (Self::Tickets | Self::Again | Self::BankTransfer, _) => new,
            (_, Self::Tickets | Self::Again) => self,
            _ => {
                let has_return = self.is_return() || new.is_return();
                let has_change = self.is_event_change() || new.is_event_change();
                let has_move = self.is_move() || new.is_move();
                match (has_return, has_change, has_move) {
                    _ if new == Self::BankTransfer => new,
                    (true, true, _) => Self::RefundAndChange,
                    (true, false, true) => Self::RefundAndMove,
                    (false, true, _) => Self::Change,
                    (_, false, _) => new,
                }
            }
        }
    }

    /// Whether the email reports returned tickets or money.
    pub fn is_return(self) -> bool {
        matches!(
            self,
            Self::Refund | Self::Resold | Self::RefundAndChange | Self::RefundAndMove
        )
    }

    pub fn is_event_change(self) -> bool {
        matches!(self, Self::Change | Self::RefundAndChange)
    }

    /// Whether the email reports changed seats, and no change of the event.
    pub fn is_move(self) -> bool {
        matches!(self, Self::Move | Self::RefundAndMove)
    }
}

/// Sequence number of the latest email about an order. A delivery result with another number belongs to an earlier
/// email and is ignored. The number is 0 below cluster version 4.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct MailNumber(pub u8);

impl Hash for MailNumber {
    fn hash<H: Hasher>(&self, state: &mut H) {
        let Self(number) = self;
        // Replicas of earlier releases do not have this field, and must have the same digest.
        if *number > 0 {
            number.hash(state);
        }
    }
}

/// The result of a delivery attempt.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct MailResult {
    pub order: OrderId,
    /// The reason for which the email was sent. If the order now has a different reason, a newer email is due, and this
    /// result is ignored.
    pub reason: MailReason,
    /// The sequence number of the email that was sent. If the order now has a different number, this result is outdated
    /// and is ignored.
    pub number: MailNumber,
    pub is_sent: bool,
}

/// The delivery state of the latest email about an order.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum OrderMail {
    #[default]
    None,
    Due(MailReason),
    Sent,
    /// The buyer has no address, or the mail server refuses it.
    Undeliverable,
}

impl Hash for OrderMail {
    fn hash<H: Hasher>(&self, state: &mut H) {
        // Replicas of earlier releases do not have this field, and must have the same digest.
        match self {
            Self::None => {}
            Self::Due(reason) => (1u8, reason).hash(state),
            Self::Sent => 2u8.hash(state),
            Self::Undeliverable => 3u8.hash(state),
        }
    }
}
