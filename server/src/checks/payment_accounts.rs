//! The problems of keys and accounts that a payment provider refuses, and of webhooks that it does not send or this
//! node refuses.

use std::collections::BTreeMap;
use std::time::Duration;

use base::Context;
use base::alarms::{Alarm, AlarmKind, Alarms};
use futures::future::join_all;
use payments::{Finding, KeyCheck, SignatureWatch, Verdict};
use tokio::time::{Instant, sleep};

use super::UNANSWERED_MAX;

/// Time between checks of accepted keys. Stripe allows an account without sales 10,000 reads a month.
const INTERVAL: Duration = Duration::from_hours(1);
/// Time between checks while an account or its webhook does not work. That can last for days, and each check takes four
/// reads.
const FAULT_INTERVAL: Duration = Duration::from_mins(15);
/// Time between checks after a refusal, or while calls have unknown outcomes.
const DOUBT_INTERVAL: Duration = Duration::from_mins(1);

pub(super) fn add_signatures(alarms: &Alarms, signatures: SignatureWatch) {
    alarms.add_check(move || {
        let refused = signatures.refused().into_iter().map(|it| {
            // Without the count, which a stranger could change every second, and each change is replicated.
            let cause = format!(
                "webhooks about new payments of the account `{}` are refused: {}",
                it.account, it.reason
            );
            Alarm::new(AlarmKind::WebhookSignatures, cause)
        });
        refused.collect()
    });
}

/// Runs until it is dropped.
pub(super) async fn watch_keys(context: Context) {
    let (metrics, mut unanswered) = (&context.metrics.payments, BTreeMap::new());
    loop {
        let (unknown_calls, began) = (metrics.unknown_calls(), Instant::now());
        let accounts: Vec<_> = context.accounts.configured().collect();
        let checks: Vec<_> = accounts.iter().map(|(_, it)| it.check_keys()).collect();
        let results = join_all(checks).await;
        let interval = results.iter().map(interval_after).min().unwrap_or(INTERVAL);
        for ((name, _), result) in accounts.iter().zip(results) {
            let tries = unanswered.entry(*name).or_default();
            report(&context.alarms, name, result, tries);
        }
        sleep(DOUBT_INTERVAL).await;
        while metrics.unknown_calls() == unknown_calls && began.elapsed() < interval {
            sleep(DOUBT_INTERVAL).await;
        }
    }
}

fn interval_after(result: &KeyCheck) -> Duration {
    match result {
        KeyCheck::Unready(found) if found.iter().any(|it| it.verdict == Verdict::Stops) => FAULT_INTERVAL,
        KeyCheck::Accepted | KeyCheck::Unready(_) => INTERVAL,
        KeyCheck::Refused(_) | KeyCheck::Unknown(_) => DOUBT_INTERVAL,
    }
}

/// Lists what was found about an account whose keys are accepted, and ends its other problems.
fn report_standing(alarms: &Alarms, account: &str, found: &[Finding]) {
    for (subject, kind) in [
        ("account", AlarmKind::PaymentKeys),
        ("webhook", AlarmKind::WebhookSignatures),
    ] {
        let finding = found.iter().find(|it| it.subject == subject);
        let describe = |it: &Finding| format!("payment {subject} `{account}`: {}", it.text);
        let stop = finding.filter(|it| it.verdict == Verdict::Stops);
        alarms.report(kind, account, stop.map(describe));
        if let Some(unread) = finding.filter(|it| it.verdict == Verdict::NotChecked) {
            alarms.report_unchecked(kind, account, &describe(unread));
        }
    }
}

fn report(alarms: &Alarms, account: &str, result: KeyCheck, unanswered: &mut u32) {
    match result {
        KeyCheck::Accepted => report_standing(alarms, account, &[]),
        KeyCheck::Unready(found) => report_standing(alarms, account, &found),
        KeyCheck::Refused(why) => {
            let cause = format!("the provider refuses a key of the account `{account}` ({why})");
            alarms.report(AlarmKind::PaymentKeys, account, Some(cause));
        }
        KeyCheck::Unknown(why) => {
            *unanswered = unanswered.saturating_add(1);
            if *unanswered >= UNANSWERED_MAX {
                let why = format!("the provider of the account `{account}` fails ({why})");
                alarms.report_unchecked(AlarmKind::PaymentKeys, account, &why);
            }
            return;
        }
    }
    *unanswered = 0;
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_outage_neither_blames_nor_clears_a_key() {
        let (alarms, mut unanswered) = (Alarms::default(), 0);
        let mut after = |result| {
            report(&alarms, "default", result, &mut unanswered);
            Vec::from_iter(alarms.found().iter().map(|it| it.kind))
        };
        let outage = || KeyCheck::Unknown("status 503".to_owned());
        assert_eq!(after(outage()), []);
        assert_eq!(after(outage()), []);
        assert_eq!(after(outage()), [AlarmKind::Unchecked]);
        let refused = KeyCheck::Refused("api_key_expired".to_owned());
        assert_eq!(after(refused), [AlarmKind::PaymentKeys]);
        assert_eq!(after(outage()), [AlarmKind::PaymentKeys]);
        assert_eq!(after(KeyCheck::Accepted), []);
        for (verdict, subject, kind) in [
            (Verdict::Stops, "account", AlarmKind::PaymentKeys),
            (Verdict::Stops, "webhook", AlarmKind::WebhookSignatures),
            (Verdict::NotChecked, "webhook", AlarmKind::Unchecked),
        ] {
            let text = String::new();
            let found = vec![Finding { verdict, subject, text }];
            assert_eq!(after(KeyCheck::Unready(found)), [kind]);
        }
        assert_eq!(after(KeyCheck::Accepted), []);
    }
}
