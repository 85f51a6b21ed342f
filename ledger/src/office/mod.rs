//! The box office: its orders, splitting and renewal of reservations, bank transfers at the checkout, refunds and
//! payouts, and seats for the waiting list.

mod admit;
mod bank_transfer;
mod commands;
mod corrections;
mod expired;
mod lower_price;
mod payouts;
mod refunds;
mod renewal;
mod reservations;
mod split;
mod standby;
mod transfer_budget;

pub use commands::{OfficeRefund, PayOut, RefundScope};
pub(crate) use expired::ExpiredReservations;
pub use refunds::RefundLimits;
pub use transfer_budget::TransferUse;

pub use crate::payments::{Debt, OfficeWay, Till, is_office_method};
