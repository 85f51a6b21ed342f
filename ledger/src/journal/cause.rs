//! Attribution of postings to the person and the request behind a command.

use crate::command::{Command, MovedPrice};
use crate::ids::BuyerId;
use crate::payments::Till;

/// The person who has sent a command, and the id of their request. Both are stored in the postings that the command
/// causes.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct Cause {
    pub(crate) by: Option<BuyerId>,
    pub(crate) request: u64,
}

impl Cause {
    pub(crate) fn of(command: &Command) -> Self {
        let (by, request) = match command {
            Command::OfficeRefund(refund) => (Some(refund.clerk), refund.request),
            Command::PayOut(payout) => (Some(payout.clerk), payout.request),
            Command::RefundExchange { request, .. } | Command::CancelPayout { request, .. } => (None, *request),
            Command::ReturnTickets { holder, .. } => (*holder, 0),
            Command::MoveTickets(moved) => match &moved.price {
                MovedPrice::New { method, .. } => (Till::parse(method).map(|till| till.clerk), 0),
                MovedPrice::Kept => (None, 0),
            },
            _ => (None, 0),
        };
        Self { by, request }
    }
}
