//! Lookup of typed promo codes, with a limit on wrong ones. Every route that takes a code uses it.

use std::convert::Infallible;

use axum::extract::FromRequestParts;
use http::request::Parts;
use ledger::event::EventRules;
use ledger::voucher::VoucherCode;

use super::text::find_code;
use crate::auth::Caller;
use crate::clients::Sender;
use crate::guard::sender_of;
use crate::problem::Problem;
use crate::state::AppState;

/// The budgets of wrong codes that a request uses.
#[derive(Clone, Copy)]
pub struct CodeTries {
    /// The caller, or without a sign-in the client's address. `None` for anonymous requests that did not come over a network.
    sender: Option<Sender>,
    /// The connection, if the client can have invented its address.
    connection: Option<Sender>,
}

impl FromRequestParts<AppState> for CodeTries {
    type Rejection = Infallible;

    async fn from_request_parts(parts: &mut Parts, state: &AppState) -> Result<Self, Infallible> {
        // The guard does not authenticate callers of public routes.
        if let Ok(caller) = state.caller(&parts.headers) {
            return Ok(Self::of(&caller));
        }
        let client = state.clients.apparent(&parts.extensions, &parts.headers);
        Ok(Self {
            sender: client.map(Sender::Network),
            connection: state
                .clients
                .unlisted_peer(&parts.extensions)
                .map(Sender::Connection),
        })
    }
}

impl CodeTries {
    pub fn of(caller: &Caller) -> Self {
        Self {
            sender: Some(sender_of(caller)),
            connection: None,
        }
    }

    /// The code that was typed, in any spelling; `None` if the event has no such code.
    ///
    /// # Errors
    /// `VOUCHER_TRIES_MAX` after too many wrong codes.
    pub fn find(
        self,
        state: &AppState,
        rules: &EventRules,
        typed: &str,
    ) -> Result<Option<VoucherCode>, Problem> {
        let find = || find_code(rules, typed);
        let now_us = state.started.elapsed().as_micros() as u64;
        let rates = &state.clients.rates;
        let by_connection = || match self.connection {
            Some(connection) => rates.try_code(connection, now_us, find),
            None => Ok(find()),
        };
        match self.sender {
            // A refusal for the connection does not count against the client.
            Some(sender) => rates
                .try_code(sender, now_us, || by_connection().transpose())?
                .transpose(),
            None => by_connection(),
        }
    }
}
