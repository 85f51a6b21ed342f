//! A shop that was restored from a backup: its losses, the decisions about orders, and the request that resumes it.

use serde::{Deserialize, Serialize};

use crate::orders::Price;
use crate::schema::{IntoParams, ToSchema};

pub const LOSSES_PER_PAGE: usize = 25;
pub const DECISIONS_LISTED_MAX: usize = 100;

#[derive(Clone, Debug, Default, Serialize, Deserialize, IntoParams)]
#[serde(deny_unknown_fields)]
pub struct RestoreQuery {
    /// The page of `losses.items`. A number outside the pages stands for the nearest one.
    #[param(minimum = 0, maximum = 4294967295u32)]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub page: Option<u32>,
}

#[derive(Clone, Serialize, Deserialize, ToSchema)]
pub struct RestoreView {
    /// The zone of most events. Null for UTC.
    pub time_zone: Option<String>,
    /// Null unless the shop is closed.
    pub losses: Option<LossList>,
    /// At most 100.
    pub decisions: Vec<RestoreDecision>,
    /// All open decisions, also those that are not listed.
    #[schema(minimum = 0, maximum = 9007199254740991i64)]
    pub open_decisions: u64,
}

#[derive(Clone, Serialize, Deserialize, ToSchema)]
pub struct LossList {
    /// The time of the restored state.
    pub backup_at: String,
    /// Null if the audit log no longer has the restore.
    pub restored_at: Option<String>,
    /// When the old shop began its last payment. Null if it began none after the backup.
    pub last_payment_at: Option<String>,
    /// The providers whose lists were read, such as `stripe`.
    pub providers: Vec<String>,
    /// The accounts whose payments are missing from the list.
    pub unread_accounts: Vec<UnreadAccountView>,
    /// Whether refunds are still being recorded, so that the items and the decisions can grow.
    pub reading: bool,
    /// Oldest first, 25 on a page.
    pub items: Vec<LossView>,
    /// From 1.
    #[schema(minimum = 0, maximum = 9007199254740991i64)]
    pub page: u64,
    #[schema(minimum = 0, maximum = 9007199254740991i64)]
    pub pages: u64,
    /// The payments of lost orders, on all pages.
    #[schema(minimum = 0, maximum = 9007199254740991i64)]
    pub lost_payments: u64,
    /// Their sum in each currency.
    pub lost_amounts: Vec<Price>,
    /// How many of them have an email address.
    #[schema(minimum = 0, maximum = 9007199254740991i64)]
    pub emails: u64,
    /// The events that were cancelled after the backup. Their sale is paused.
    pub cancelled_events: Vec<RestoredEvent>,
    /// Changes with the lost payments.
    pub fingerprint: String,
}

#[derive(Clone, Serialize, Deserialize, ToSchema)]
pub struct UnreadAccountView {
    pub name: String,
    pub provider: String,
    pub cause: UnreadAccountCause,
    /// The provider's error, in English. Null for `delayed`.
    pub error: Option<String>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
pub enum UnreadAccountCause {
    /// The provider does not answer. Resuming needs `accept_unread`.
    Unreachable,
    /// The provider does not answer, but no house had used the account at the time of the backup.
    Unused,
    /// The account's list consists of settlement reports, which come days later.
    Delayed,
}

/// A movement of money at a provider that the backup lacks.
#[derive(Clone, Serialize, Deserialize, ToSchema)]
pub struct LossView {
    pub at: String,
    pub kind: LossViewKind,
    pub order_id: String,
    /// The provider's id of the payment.
    pub reference: String,
    pub amount: Price,
    /// Of a lost payment: the address that gets an email, if one is known.
    pub email: Option<String>,
    /// Of a refund: the tickets that have become void.
    pub void_tickets: Vec<String>,
    /// Whether the order waits for a decision about it.
    pub needs_decision: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
pub enum LossViewKind {
    /// A payment that was in progress at the backup. The buyer gets the tickets.
    ContinuedPayment,
    /// The order is lost. Resuming returns the payment.
    LostPayment,
    Refund,
    FailedRefund,
    Chargeback,
}

#[derive(Clone, Serialize, Deserialize, ToSchema)]
pub struct RestoredEvent {
    pub event_id: String,
    pub name: String,
    pub starts_at: Option<String>,
    /// Null for UTC.
    pub time_zone: Option<String>,
}

/// A question about an order that only a person can answer. An order can have one of each kind.
#[derive(Clone, Serialize, Deserialize, ToSchema)]
pub struct RestoreDecision {
    pub order_id: String,
    pub event: RestoredEvent,
    /// Of the refund or the debt.
    pub amount: Price,
    pub question: RestoreQuestion,
}

#[derive(Clone, Serialize, Deserialize, ToSchema)]
#[serde(tag = "kind", rename_all = "snake_case")]
pub enum RestoreQuestion {
    /// A part of the payment of `paid` was refunded after the backup. The answer is `refunded_tickets`.
    WhichTickets { paid: Price, tickets: Vec<RestoreTicket> },
    /// A refund was open at the backup, and the provider has not made it. The answer is `paid_out` or `still_owed`.
    PaidOtherwise,
}

#[derive(Clone, Serialize, Deserialize, ToSchema)]
pub struct RestoreTicket {
    /// Its position in the order, from 0.
    #[schema(minimum = 0, maximum = 255)]
    pub index: u8,
    pub name: String,
    pub price: Price,
}

#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct RestoreAnswer {
    pub answer: RestoreAnswerKind,
    /// For `refunded_tickets`: the `index` of each ticket that becomes void. With none, all stay valid.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[schema(required = false, max_items = 256)]
    pub indexes: Vec<u32>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
pub enum RestoreAnswerKind {
    RefundedTickets,
    /// The buyer has got the money, so the debt is closed.
    PaidOut,
    /// The buyer has not got the money, so it is refunded.
    StillOwed,
}

#[derive(Clone, Debug, Default, Serialize, Deserialize, ToSchema)]
#[serde(default, deny_unknown_fields)]
pub struct ResumeShopRequest {
    /// The `fingerprint` of the list that was checked. If the list has changed, the shop stays closed. Absent: any list
    /// is accepted.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(pattern = "^[0-9a-f]{16}$")]
    pub fingerprint: Option<String>,
    /// Resumes although a provider does not answer. The sales of the backup stay paused until its list has been read.
    pub accept_unread: bool,
    /// Resumes although the old shop seems to run.
    pub force: bool,
}
