//! Lookup of typed promo codes, with a limit on wrong ones. Every route that takes a code uses it.

use api_types::problem::Problem;
use base::SaleContext;
use base::clients::Sender;
use base::clients::request_rates::sender_of;
use base::identity::Caller;
use ledger::events::EventRules;
use ledger::vouchers::VoucherCode;

use super::text::find_code;

/// The rate limit keys against which a request's wrong codes are counted.
#[derive(Clone, Copy)]
pub struct CodeTries {
    /// The rate limit key for wrong promo codes: the signed-in caller, or else the client's IP address. `None` for an
    /// anonymous request that did not come over a network.
    pub sender: Option<Sender>,
    /// A second key for the rate limit on wrong promo codes: the IP address of the network connection. It is set if the
    /// first key is an IP address that the request merely reports, which the client could have forged.
    pub connection: Option<Sender>,
}

impl CodeTries {
    /// The accounts of one mailbox share a budget, because a further +tag costs nothing.
    pub fn of(caller: &Caller) -> Self {
        let person = caller.address.mailbox.unwrap_or(caller.person);
        Self {
            sender: Some(sender_of(&Caller { person, ..*caller })),
            connection: None,
        }
    }

    /// Looks up a typed promo code, in any spelling; `None` if the event has no such code, which counts as a wrong
    /// attempt.
    ///
    /// # Errors
    /// `VOUCHER_TRIES_MAX` after too many wrong codes.
    pub fn find(self, context: &SaleContext, rules: &EventRules, typed: &str) -> Result<Option<VoucherCode>, Problem> {
        self.attempt(context, || find_code(rules, typed))
    }

    /// Runs `find`, which looks up a code that a client has entered, under a rate limit against guessing codes. If
    /// `find` returns `None`, the attempt counts as a wrong guess. The limit is the same as for promo codes in
    /// [`Self::find`].
    pub fn attempt<T>(self, context: &SaleContext, find: impl FnOnce() -> Option<T>) -> Result<Option<T>, Problem> {
        let now_us = context.started.elapsed().as_micros() as u64;
        let rates = &context.rates;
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
