//! Contents of the commands with which clerks refund and pay out.

use crate::ids::*;
use crate::payments::OfficeWay;

/// The content of [`Command::OfficeRefund`](crate::Command::OfficeRefund).
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct OfficeRefund {
    pub order: OrderId,
    pub clerk: BuyerId,
    /// Chosen by the caller, not 0. A repetition has no effect.
    pub request: u64,
    pub scope: RefundScope,
    /// Whether the clerk pays out at once what tills have taken. Otherwise it is owed.
    pub pay_out: bool,
}

/// What a clerk refunds. Amounts are in minor units.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum RefundScope {
    /// Tickets become void; no tickets stands for all. The organizer keeps `fee` of their money. If they are void already, their
    /// failed refunds begin again.
    Tickets { tickets: Vec<TicketId>, fee: u64 },
    /// Tickets stay valid. The money comes from retained fees first; the rest counts for the tickets that are refunded next.
    Amount { amount: u64 },
    /// Credit that the order has granted becomes money again. This shard must have the balance.
    Credit { amount: u64 },
    /// As `Credit`, but the organizer keeps the money.
    WithdrawCredit { amount: u64 },
}

/// The content of [`Command::PayOut`](crate::Command::PayOut).
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct PayOut {
    pub order: OrderId,
    pub clerk: BuyerId,
    /// Chosen by the caller, not 0. A repetition has no effect.
    pub request: u64,
    /// The sum of the order's debts as the clerk has seen it, in minor units. Nothing is paid if it is another one.
    pub amount: u64,
    /// `None`: each part goes back the way it came, and money of the provider by transfer.
    pub way: Option<OfficeWay>,
}
