//! The steps of an order that spans shards: every kind of entry that changes it.

use std::fmt;

use ledger::messages::Message;
use ledger::payments::{PaymentResult, PaymentStep};
use ledger::{Command, OrderId};

/// One entry's effect on an order. It determines the shard.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Step {
    /// The home shard opens the order.
    Open,
    /// A leg is held at the request of the API server.
    HoldLeg,
    /// A leg refuses the request of the API server.
    RefuseLeg,
    /// The API server reports to the home shard that all legs are held.
    RecordHeld,
    /// The API server or the buyer closes the order.
    Close,
    /// The API server has stopped, so the home shard has the outbox relay request the legs.
    Drive,
    /// The hold expires at the home shard.
    Expire,
    /// The hold expires at a leg without a message from the home shard.
    ExpireLeg,
    /// The buyer pays: the home shard requests pins.
    StartPayment,
    /// The commit point: the money is reserved, and the home shard decides.
    Commit,
    /// The provider declined: the home shard requests the removal of the pins.
    Decline,
    /// The outcome of the provider call is unknown.
    Doubt,
    /// The money was captured.
    Capture,
    /// A message is delivered.
    Deliver(MessageKind),
    /// The sender removes an acknowledged message.
    Acknowledge(MessageKind),
    /// An entry of a claim, a report or a transaction: what it is about, and its phase (`messages.rs`).
    Message(&'static str, &'static str),
}

/// Kinds of messages about one order.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum MessageKind {
    /// Home to leg.
    Hold,
    /// Leg to home.
    LegHeld,
    /// Leg to home.
    LegRefused,
    /// Home to leg.
    Pin,
    /// Leg to home.
    LegPinned,
    /// Leg to home.
    PinRefused,
    /// Home to leg.
    Unpin,
    /// Home to leg.
    Sell,
    /// Leg to home.
    LegSold,
    /// Home to leg.
    Release,
    /// Home to leg.
    Extend,
}

impl MessageKind {
    pub const ALL: [Self; 11] = [
        Self::Hold,
        Self::LegHeld,
        Self::LegRefused,
        Self::Pin,
        Self::LegPinned,
        Self::PinRefused,
        Self::Unpin,
        Self::Sell,
        Self::LegSold,
        Self::Release,
        Self::Extend,
    ];

    /// The order and kind of a message; `None` for messages that do not belong to a purchase.
    pub fn of(message: &Message) -> Option<(OrderId, Self)> {
        Some(match message {
            Message::Hold(hold) => (hold.leg.order, Self::Hold),
            Message::LegHeld { order, .. } => (*order, Self::LegHeld),
            Message::LegRefused { leg, .. } => (leg.order, Self::LegRefused),
            Message::Pin { leg, .. } => (leg.order, Self::Pin),
            Message::LegPinned { leg } => (leg.order, Self::LegPinned),
            Message::PinRefused { leg } => (leg.order, Self::PinRefused),
            Message::Unpin { leg, .. } => (leg.order, Self::Unpin),
            Message::Sell { leg } => (leg.order, Self::Sell),
            Message::LegSold { leg, .. } => (leg.order, Self::LegSold),
            Message::Release { leg } => (leg.order, Self::Release),
            Message::Extend { leg, .. } => (leg.order, Self::Extend),
            Message::Stock { .. }
            | Message::ReportStock { .. }
            | Message::ReturnSeats { .. }
            | Message::Credit { .. }
            | Message::Prepare { .. }
            | Message::Prepared { .. }
            | Message::Finish { .. }
            | Message::Count { .. }
            | Message::LegListed { .. }
            | Message::EndListing { .. } => {
                return None;
            }
        })
    }

    fn from_home(self) -> bool {
        matches!(
            self,
            Self::Hold | Self::Pin | Self::Unpin | Self::Sell | Self::Release | Self::Extend
        )
    }
}

impl Step {
    pub fn all() -> Vec<Self> {
        let mut all = vec![
            Self::Open,
            Self::HoldLeg,
            Self::RefuseLeg,
            Self::RecordHeld,
            Self::Close,
            Self::Drive,
            Self::Expire,
            Self::ExpireLeg,
            Self::StartPayment,
            Self::Commit,
            Self::Decline,
            Self::Doubt,
            Self::Capture,
        ];
        all.extend(MessageKind::ALL.map(Self::Deliver));
        all.extend(MessageKind::ALL.map(Self::Acknowledge));
        all
    }

    /// Whether the entry belongs to the home shard; otherwise it belongs to a leg's shard.
    pub fn is_home(self) -> bool {
        match self {
            Self::HoldLeg | Self::RefuseLeg | Self::ExpireLeg => false,
            Self::Deliver(kind) => !kind.from_home(),
            Self::Acknowledge(kind) => kind.from_home(),
            _ => true,
        }
    }

    /// Whether the step can be recognized only after the entry was applied.
    pub fn shows_when_applied(self) -> bool {
        self == Self::RefuseLeg
    }

    /// The order and step of a single command; `None` for ticks, deliveries and acknowledgements, which concern
    /// several orders.
    pub fn of(command: &Command) -> Option<(OrderId, Self)> {
        Some(match command {
            Command::OpenOrder(open) => (open.order, Self::Open),
            Command::HoldLeg(hold) => (hold.leg.order, Self::HoldLeg),
            Command::RecordHeld { order, .. } => (*order, Self::RecordHeld),
            Command::CloseOrder { order, .. } => (*order, Self::Close),
            Command::StartPayment { order, .. } => (*order, Self::StartPayment),
            Command::RecordPayment {
                order, step, result, ..
            } => {
                let step = match (step, result) {
                    (PaymentStep::Authorize, PaymentResult::Done { .. }) => Self::Commit,
                    (PaymentStep::Authorize, PaymentResult::Refused { .. }) => Self::Decline,
                    (PaymentStep::Authorize, PaymentResult::Unknown) => Self::Doubt,
                    (PaymentStep::Capture, PaymentResult::Done { .. }) => Self::Capture,
                    _ => return None,
                };
                (*order, step)
            }
            _ => return None,
        })
    }
}

impl fmt::Display for Step {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Deliver(kind) => write!(f, "Deliver.{kind:?}"),
            Self::Acknowledge(kind) => write!(f, "Acknowledge.{kind:?}"),
            Self::Message(about, phase) => write!(f, "{about}.{phase}"),
            step => write!(f, "{step:?}"),
        }
    }
}
