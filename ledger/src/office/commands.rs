//! Contents of the commands with which clerks refund and pay out.

use crate::ids::*;
use crate::payments::OfficeWay;

/// The content of [`Command::OfficeRefund`](crate::Command::OfficeRefund).
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct OfficeRefund {
    pub order: OrderId,
    pub clerk: BuyerId,
    /// Id of the request, chosen by the caller and not 0. A repetition with the same id has no effect.
    pub request: u64,
    pub scope: RefundScope,
    /// Whether the clerk pays out at once the part of the refund that tills have taken. Otherwise it is owed.
    pub pay_out: bool,
}

/// The subject of a clerk's refund. Amounts are in minor units.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum RefundScope {
    /// Voids these tickets, or all if the list is empty, and refunds their money less `fee`. If they are void already, their
    /// failed refunds begin again.
    Tickets { tickets: Vec<TicketId>, fee: u64 },
    /// Refunds an amount while the tickets stay valid. It comes from retained fees first, and the rest counts for the tickets
    /// that are refunded next: with a retained fee of 5, a refund of 20 lowers the next ticket refund by 15. From cluster
    /// version 7 on, an amount of 0 repeats the abandoned refunds of amounts.
    Amount { amount: u64 },
    /// Refunds as money the credit that the order has granted. This shard must have the buyer's balance.
    Credit { amount: u64 },
    /// Withdraws credit that the order has granted, without refunding money. This shard must have the buyer's balance.
    WithdrawCredit { amount: u64 },
}

/// The content of [`Command::PayOut`](crate::Command::PayOut).
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct PayOut {
    pub order: OrderId,
    pub clerk: BuyerId,
    /// Id of the request, chosen by the caller and not 0. A repetition with the same id has no effect.
    pub request: u64,
    /// The sum of the order's debts as the clerk has seen it, in minor units. Nothing is paid if it is another one.
    pub amount: u64,
    /// The method of the payout. With `None`, each debt is paid with the method that took the money, and online payments by bank
    /// transfer.
    pub way: Option<OfficeWay>,
}
