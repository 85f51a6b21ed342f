//! Payments: at most one charge per order. A charged order has its seats, or is refunded automatically (P4).
//!
//! Each payment [`Attempt`] is stored apart from its order, because the order may end before the money is
//! settled. The pending call to the provider follows from the attempt's state alone. A new leader therefore
//! only reads [`Ledger::payments_due`](crate::Ledger::payments_due).
//!
//! ```text
//!  Authorizing ──done──► Capturing ──done──► Captured ──StartRefund──► Refunding ──done──► Refunded
//!    │   ▲ │                 │ refused                                    ▲
//!    │   │ └─refused─► Declined ┄┄late "done"┄┐                           │ it was captured after all
//!    │   │ cannot be     │                    ▼                           │
//!    └───┴─cancelled── Cancelling ◄───────────┴── refused capture         │
//!      10 min unknown    │   └──── cannot be cancelled, order over ───────┤
//!                        └─done──► Cancelled ┄┄┄late "done"┄► Cancelling  └──refused──► Settled
//!
//!  Authorizing ──buyer must act──► AwaitingBuyer ──buyer is back, or deadline──► Resuming ──► as Authorizing
//!
//!  Refunding ──accepted──► RefundAccepted ──pause──► Refunding ──refused──► RefundFailed ──pause──► Refunding
//!
//!  Captured or RefundFailed, while the order is suspended ──► RefundSuspended ──end of the suspension──► Refunding
//!
//!  Captured at a till, or RefundFailed for good ──► Owed ──PayOut──► Refunded, or ReturnedOtherwise
//! ```
//!
//! From cluster version 8 on, the provider's refunds are stored apart from these states, which follow from them
//! (`refunds/`). The handlers in `returned_at_provider.rs`, `single_refunds.rs` and `refund_calls.rs` only replay older
//! logs.

mod attempt;
mod buyer_action;
mod call;
mod carried_losses;
mod commit;
mod debts;
mod dispute_types;
mod disputes;
mod fees;
mod identity;
mod instruments;
mod kept_share;
mod kind;
mod partial_refund;
mod parts;
mod paused_refund;
mod pin;
mod rare_fields;
mod record;
mod reference;
mod refund;
mod refund_calls;
mod refunds;
mod request_mark;
mod returned_at_provider;
mod share;
mod single_refunds;
mod surcharges;
mod suspension_types;
mod suspensions;
mod table;
mod test_money;
mod till;
mod unclaimed;

pub use attempt::{Attempt, AttemptKey, AttemptState};
pub use call::{ActionUrl, BuyerAction, PaymentDue, PaymentResult, PaymentStep};
pub use debts::Debt;
pub use dispute_types::{Dispute, DisputeStatus, RecordDispute, TRANSFER_REVERSED};
pub(crate) use fees::Fee;
pub(crate) use instruments::Instruments;
pub use instruments::Paid;
pub use kept_share::{WHOLE, kept_part};
pub use kind::PaymentKind;
pub(crate) use partial_refund::{place_mask, seats_of_tickets, unreturned_seats};
pub use rare_fields::{RareFields, RefundDetails};
pub use reference::{DEFAULT_ACCOUNT, PROVISIONAL, PaymentRef, RefundCall, RefundReport, unless_default};
pub use refunds::{Claim, ClaimTry, Doubt, Purpose, RecordRefunds, Refund, RefundError, RefundStatus, ReportedRefund};
pub use request_mark::method_of_request;
pub(crate) use share::{OwnMoney, Share};
pub use suspension_types::{RecordSuspension, Suspension, SuspensionCause};
pub(crate) use table::Payments;
pub use test_money::test_method;
pub use till::{OfficeWay, Till, is_office_method};
pub(crate) use till::{exchange_reference, exchanged_method};
