//! The task that obtains and renews the certificate of one host.
//!
//! An order is stored as a failure before it begins. A process that keeps crashing therefore pauses like one whose
//! orders fail, and cannot use up the authority's rate limits.

use std::sync::Arc;
use std::time::Duration;

use tokio::sync::Semaphore;

use super::certificate::Certificate;
use super::client::AcmeClient;
use super::failure::{Cause, Failure, utc};
use super::hosts::Host;
use super::now_s;
use super::order::Authority;
use super::schedule::{Validity, pause_s, retry_after_s, wait_s};
use super::store::{FileError, Store};

/// Timers notice neither a changed clock nor a suspended machine, so the time is read again after this.
const SLEEP_S_MAX: u64 = 60;
/// The pause after a rate limit that comes without `Retry-After`.
const RATE_LIMIT_PAUSE_S: u64 = 3_600;

pub(super) struct Keeper {
    host: Arc<Host>,
    store: Store,
    authority: Arc<Authority>,
    /// Of the certificate in the store. The one in use is newer if it could not be saved.
    stored: Option<Validity>,
}

impl Keeper {
    /// Publishes the host's stored state. A file that cannot be used counts as missing, and is replaced.
    pub(super) fn load(host: Arc<Host>, store: Store, authority: Arc<Authority>) -> Self {
        let certificate = usable(store.certificate(&host.name)).map(Arc::new);
        let failure = usable(store.failure(&host.name));
        let stored = certificate.as_ref().map(|it| it.validity);
        host.update(|state| (state.certificate, state.failure) = (certificate, failure));
        Self {
            host,
            store,
            authority,
            stored,
        }
    }

    /// Runs until it is dropped. Each attempt needs one of `turns`.
    pub(super) async fn run(mut self, turns: Arc<Semaphore>) {
        self.forget_outdated_failure();
        if let Some(failure) = self.failure() {
            self.log(&failure);
        }
        loop {
            match wait_s(self.stored, self.failure().as_ref(), now_s()) {
                0 => {
                    let turn = turns.acquire().await;
                    let _turn = turn.expect("the semaphore is never closed");
                    self.attempt().await;
                }
                wait_s => tokio::time::sleep(Duration::from_secs(wait_s.min(SLEEP_S_MAX))).await,
            }
            self.forget_outdated_failure();
        }
    }

    async fn attempt(&mut self) {
        let client = self.authority.client();
        let result = self.renew(&client).await;
        self.host.update(|state| state.challenge = None);
        let Err(cause) = result else {
            return self.forget_failure();
        };
        let requested_s = client.last_retry_after();
        let requested_s = requested_s.and_then(|header| retry_after_s(&header, now_s()));
        let requested_s = requested_s.unwrap_or(match cause {
            Cause::RateLimited(_) => RATE_LIMIT_PAUSE_S,
            _ => 0,
        });
        let failure = self.next_failure(&cause, requested_s);
        self.log(&failure);
        if let Err(error) = self.store.save_failure(&self.host.name, &failure) {
            tracing::warn!(%error, "the failure of an order cannot be stored");
        }
        self.host.update(|state| state.failure = Some(failure));
    }

    async fn renew(&mut self, client: &AcmeClient) -> Result<(), Cause> {
        let file = |error: FileError| Cause::File(error.to_string());
        let is_fresh = |it: &Arc<Certificate>| now_s() < it.validity.renewal_s();
        // A fresh certificate in use is one that could not be saved. It needs no new order.
        let certificate = match self.host.certificate().filter(is_fresh) {
            Some(unsaved) => unsaved,
            None => {
                let begun = self.next_failure(&Cause::Unfinished, 0);
                let saved = self.store.save_failure(&self.host.name, &begun);
                saved.map_err(file)?;
                Arc::new(self.authority.order(client, &self.host).await?)
            }
        };
        let saved = self.store.save_certificate(&self.host.name, &certificate);
        let published = Some(certificate.clone());
        self.host.update(|state| state.certificate = published);
        saved.map_err(file)?;
        self.stored = Some(certificate.validity);
        if !is_fresh(&certificate) {
            return Err(Cause::Clock);
        }
        let (host, until) = (&self.host.name, utc(certificate.validity.until_s));
        tracing::info!(%host, %until, "obtained a certificate");
        Ok(())
    }

    fn failure(&self) -> Option<Failure> {
        self.host.state.borrow().failure.clone()
    }

    fn next_failure(&self, cause: &Cause, requested_s: u64) -> Failure {
        let count = self.failure().map_or(0, |it| it.count).saturating_add(1);
        let at_s = now_s();
        Failure {
            message: cause.message(&self.host.name, self.authority.settings.http.port()),
            at_s,
            retry_at_s: at_s + pause_s(count, requested_s),
            count,
        }
    }

    /// A failure can remain beside a fresh certificate after a crash, or when the clock has been corrected.
    fn forget_outdated_failure(&self) {
        if self.failure().is_some() && wait_s(self.stored, None, now_s()) > 0 {
            self.forget_failure();
        }
    }

    fn forget_failure(&self) {
        if let Err(error) = self.store.remove_failure(&self.host.name) {
            tracing::warn!(%error, "the record of an order cannot be removed");
        }
        self.host.update(|state| state.failure = None);
    }

    fn log(&self, failure: &Failure) {
        let record = self.store.failure_file(&self.host.name);
        tracing::warn!(record = %record.display(), "{failure}");
    }
}

fn usable<T>(read: Result<Option<T>, FileError>) -> Option<T> {
    read.unwrap_or_else(|error| {
        tracing::warn!(%error, "a file in acme.dir cannot be used, and is ignored");
        None
    })
}
