//! The interface of a provider's stand-in, and the faults of the connection to it.

use std::ops::Range;
use std::sync::{Arc, Mutex, MutexGuard};
use std::time::Duration;

use axum::body::Body;
use catalogue::backend::Shards;
use http::Request;
use payments::PaymentGateway;
use test_server::LocalBackend;

use super::oracle::Movement;

/// The name of the payment account.
pub const ACCOUNT: &str = "eu";
pub const WEBHOOK_PATH: &str = "/webhooks/payments/eu";

/// An account with one payment.
pub trait Provider {
    fn connect(&self) -> Arc<dyn PaymentGateway>;
    fn faults(&self) -> MutexGuard<'_, Faults>;
    /// Completes the payment on the provider's own page.
    fn pay_on_page(&self, url: &str);
    fn refunds(&self) -> Vec<Movement>;
    fn chargebacks(&self) -> Vec<Movement>;
    /// Returns whether the provider allows it.
    fn refund_in_dashboard(&self, amount: u64) -> bool;
    /// `position` is that in [`Self::refunds`].
    fn fail_refund(&self, position: usize);
    fn dispute(&self);
    fn win_dispute(&self);
    /// Returns the time that has to pass for it.
    fn expire_keys(&self) -> Duration;
    /// Publishes a settlement report, if the provider has such reports.
    fn close_report(&self);
    fn events(&self) -> Range<usize>;
    fn webhook(&self, event: usize) -> Request<Body>;
}

#[derive(Default)]
pub struct Faults {
    pub loses_answer: bool,
    /// Whether an answer was lost since this was reset.
    pub has_lost_answer: bool,
    pub is_down: bool,
    /// Whether a call that changes something has arrived since this was reset.
    pub was_called: bool,
}

/// The account `A` of a stand-in, shared by the test and the gateway.
#[derive(Clone)]
pub struct StandIn<A> {
    account: Arc<Mutex<A>>,
    faults: Arc<Mutex<Faults>>,
    clock: Arc<LocalBackend>,
}

impl<A> StandIn<A> {
    pub fn new(account: A, clock: Arc<LocalBackend>) -> Self {
        Self {
            account: Arc::new(Mutex::new(account)),
            faults: Arc::default(),
            clock,
        }
    }

    /// The account, and the time in ms.
    pub fn lock(&self) -> (MutexGuard<'_, A>, u64) {
        (self.account.lock().expect("no panic"), self.clock.now().0)
    }

    pub fn lock_faults(&self) -> MutexGuard<'_, Faults> {
        self.faults.lock().expect("no panic")
    }

    /// The status and body that reach the gateway.
    pub fn transmit<B: Default>(&self, method: &str, answer: impl FnOnce() -> (u16, B)) -> Option<(u16, B)> {
        let mut faults = self.lock_faults();
        if faults.is_down {
            return Some((429, B::default()));
        }
        let answer = answer();
        faults.was_called |= method == "POST";
        let is_lost = method == "POST" && std::mem::take(&mut faults.loses_answer);
        faults.has_lost_answer |= is_lost;
        (!is_lost).then_some(answer)
    }
}
