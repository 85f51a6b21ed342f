//! Detection of a wrong webhook secret.
//!
//! Anyone can send a wrong signature, so refusals alone prove nothing. A refusal is evidence only if it names a
//! confirmed payment of an order that is newer than the account's last valid webhook. With the right secret, a valid
//! webhook follows each such payment and removes the evidence. Repetitions do not prolong it, because it expires with
//! the age of its order.

use std::collections::BTreeMap;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::Duration;

use tokio::time::Instant;

/// Time in which the provider's own webhook would have followed a forged one.
const GRACE: Duration = Duration::from_secs(20);
/// Age of an order at which its refused webhook is forgotten. Stripe stops its retries after this time.
const ORDER_AGE_MAX: Duration = Duration::from_hours(72);
/// Shortest time between two log lines about one account.
const LOG_INTERVAL: Duration = Duration::from_mins(10);

/// The refused webhooks of this node, by account. Clones share their state.
#[derive(Clone)]
pub struct SignatureWatch {
    started: Instant,
    accounts: Arc<Mutex<BTreeMap<String, Record>>>,
}

#[derive(Default)]
struct Record {
    last_valid: Option<Instant>,
    /// Since the last valid webhook.
    refused: u64,
    evidence: Option<Evidence>,
    logged: Option<Instant>,
}

struct Evidence {
    first: Instant,
    until: Instant,
    reason: String,
}

/// An account whose provider's webhooks are refused.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RefusedWebhooks {
    pub account: String,
    pub reason: String,
}

impl Default for SignatureWatch {
    fn default() -> Self {
        Self {
            started: Instant::now(),
            accounts: Arc::default(),
        }
    }
}

impl SignatureWatch {
    fn accounts(&self) -> MutexGuard<'_, BTreeMap<String, Record>> {
        self.accounts.lock().unwrap_or_else(PoisonError::into_inner)
    }

    pub fn record_valid(&self, account: &str) {
        let mut accounts = self.accounts();
        let record = accounts.entry(account.to_owned()).or_default();
        (record.last_valid, record.refused) = (Some(Instant::now()), 0);
        record.evidence = None;
    }

    /// `order_age` is that of the order that the webhook names, if it has a confirmed payment at this account.
    pub fn record_refusal(&self, account: &str, reason: &str, order_age: Option<Duration>) {
        let (mut accounts, now) = (self.accounts(), Instant::now());
        let record = accounts.entry(account.to_owned()).or_default();
        record.refused += 1;
        let silence = now - record.last_valid.unwrap_or(self.started);
        if let Some(age) = order_age.filter(|age| *age < silence.min(ORDER_AGE_MAX)) {
            let former = record.evidence.take().filter(|it| now < it.until);
            let (first, until) = former.map_or((now, now), |it| (it.first, it.until));
            record.evidence = Some(Evidence {
                first,
                until: until.max(now + ORDER_AGE_MAX.saturating_sub(age)),
                reason: reason.to_owned(),
            });
        }
        if record.logged.is_none_or(|at| now - at >= LOG_INTERVAL) {
            record.logged = Some(now);
            let since_last_valid = record.refused;
            tracing::warn!(
                account,
                reason,
                since_last_valid,
                "a payment webhook was refused for its signature"
            );
        }
    }

    /// The accounts whose webhook secret is probably wrong.
    pub fn refused(&self) -> Vec<RefusedWebhooks> {
        let (accounts, now) = (self.accounts(), Instant::now());
        let refused = accounts.iter().filter_map(|(account, record)| {
            let evidence = record.evidence.as_ref()?;
            let is_current = (evidence.first + GRACE..evidence.until).contains(&now);
            is_current.then(|| RefusedWebhooks {
                account: account.clone(),
                reason: evidence.reason.clone(),
            })
        });
        refused.collect()
    }
}

#[cfg(all(test, not(madsim)))]
mod tests {
    use tokio::time::sleep;

    use super::*;

    const MINUTE: Duration = Duration::from_secs(60);

    #[tokio::test(start_paused = true)]
    async fn only_a_payment_without_a_valid_webhook_makes_refusals_a_problem() {
        let watch = SignatureWatch::default();
        let is_problem_after = async |order_age| {
            watch.record_refusal("default", "wrong", order_age);
            sleep(GRACE).await;
            !watch.refused().is_empty()
        };
        sleep(10 * MINUTE).await;
        assert!(!is_problem_after(None).await, "it names no payment");
        assert!(!is_problem_after(Some(20 * MINUTE)).await, "before the start");

        watch.record_refusal("default", "wrong", Some(MINUTE));
        assert_eq!(watch.refused(), [], "a valid one may follow");
        assert!(is_problem_after(None).await);
        watch.record_valid("other");
        assert_eq!(watch.refused().len(), 1);
        watch.record_valid("default");
        assert!(!is_problem_after(Some(2 * MINUTE)).await, "it had its webhook");

        sleep(10 * MINUTE).await;
        assert!(is_problem_after(Some(MINUTE)).await);
        sleep(ORDER_AGE_MAX).await;
        let repeated = is_problem_after(Some(ORDER_AGE_MAX + MINUTE)).await;
        assert!(!repeated, "repetitions do not prolong it");
    }
}
