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

/// The owner of the budget of wrong codes: the caller, or without a sign-in the client's address. `None` for anonymous requests that
/// did not come over a network.
#[derive(Clone, Copy)]
pub struct CodeTries(Option<Sender>);

impl FromRequestParts<AppState> for CodeTries {
    type Rejection = Infallible;

    async fn from_request_parts(parts: &mut Parts, state: &AppState) -> Result<Self, Infallible> {
        // The guard does not authenticate callers of public routes.
        let caller = state.caller(&parts.headers).ok();
        let client = || state.clients.apparent(&parts.extensions, &parts.headers);
        let sender = caller.as_ref().map(sender_of);
        Ok(Self(sender.or_else(|| client().map(Sender::Network))))
    }
}

impl CodeTries {
    pub fn of(caller: &Caller) -> Self {
        Self(Some(sender_of(caller)))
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
        match self.0 {
            Some(sender) => state.clients.rates.try_code(sender, now_us, find),
            None => Ok(find()),
        }
    }
}
