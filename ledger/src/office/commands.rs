//! Contents of the commands with which clerks refund and pay out.

use crate::Money;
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
    /// Whether the clerk at once pays out the part of the refund that the buyer had paid at a till. If not, that part
    /// is recorded as a debt to the buyer.
    pub pay_out: bool,
    /// The part of the buyer's balance that a payout or withdrawal of credit must leave, as in
    /// [`Command::UseCredit`](crate::Command::UseCredit). From cluster version 8 on.
    pub frozen: Money,
}

/// What a clerk refunds: tickets, an amount of money, or store credit.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum RefundScope {
    /// Voids these tickets, or all if the list is empty, and refunds the money paid for them less `fee`. Example: with
    /// a fee of 5, a ticket of 50 is refunded with 45. If the tickets are void already, their failed refunds are tried
    /// again.
    Tickets { tickets: Vec<TicketId>, fee: Money },
    /// Refunds an amount while the tickets stay valid. The amount is taken first from the fees that earlier refunds
    /// have retained. The rest is deducted from the next refund of tickets. Example: with a retained fee of 5, a refund
    /// of 20 lowers the next ticket refund by 15.
    ///
    /// From cluster version 7 on, an amount of 0 has a special meaning: it retries the order's earlier `Amount` refunds
    /// that have failed permanently.
    Amount { amount: Money },
    /// Converts store credit that the buyer got for tickets of this order into a refund of money. Example: an amount of
    /// 30 lowers the buyer's balance by 30, and refunds 30. This shard must have the buyer's balance.
    Credit { amount: Money },
    /// Removes store credit that the buyer got for tickets of this order, without refunding money. Example: an amount
    /// of 30 lowers a balance of 50 to 20. This shard must have the buyer's balance.
    WithdrawCredit { amount: Money },
}

/// The content of [`Command::PayOut`](crate::Command::PayOut).
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct PayOut {
    pub order: OrderId,
    pub clerk: BuyerId,
    /// Id of the request, chosen by the caller and not 0. A repetition with the same id has no effect.
    pub request: u64,
    /// The total that the order owes its buyer, as the clerk has seen it. If the actual total differs, nothing is paid
    /// out.
    pub amount: Money,
    /// The payment method with which the clerk pays out. With `None`, each debt is paid out by the method with which
    /// the buyer had paid. Money that the buyer had paid online is then paid out by bank transfer.
    pub way: Option<OfficeWay>,
}
