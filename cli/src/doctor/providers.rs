//! The checks of `usher payments check` and `usher mail check`, as findings.

use std::sync::Arc;

use ledger::Timestamp;
use payments::Verdict;

use super::finding::{Finding, Level};
use super::target::{CORRECT_SETTINGS, Target};
use crate::audit_log::now_ms;
use crate::mail_check::test_mail;
use crate::payments_check::currencies_of_events;
use crate::serve::{TEST_MODE, has_test_keys};

pub async fn payments(target: Arc<Target>) -> Vec<Finding> {
    let accounts = match server::payment_accounts::open(&target.config) {
        Ok(accounts) => accounts,
        Err(error) => return vec![Finding::failed("payments", error, CORRECT_SETTINGS)],
    };
    if !target.config.payments.has_provider() {
        let text = "no provider is set up, so buyers cannot pay online";
        let remedy = match target.dir {
            Some(_) => "run `usher payments connect` with your keys from Stripe",
            None => "set payments.gateway (docs/operators/payments.md)",
        };
        return vec![Finding::warning("payments", text, remedy)];
    }
    let mut currencies = currencies_of_events(&target.config).await;
    currencies.sort();
    currencies.dedup();
    let mut findings = Vec::new();
    if has_test_keys(&target.config.payments) {
        let remedy = match target.dir {
            Some(_) => "before you sell, run `usher payments connect` with live keys",
            None => "before you sell, set live keys (docs/operators/payments.md)",
        };
        findings.push(Finding::warning("payments", TEST_MODE, remedy));
    }
    for account in accounts.iter() {
        let name = if accounts.has_named() {
            account.name.to_string()
        } else {
            account.gateway.name().to_owned()
        };
        let found = account.gateway.check(&currencies, Timestamp(now_ms())).await;
        findings.extend(found.iter().map(|found| {
            let text = format!("{name}, {}: {}", found.subject, found.text);
            let remedy = "correct it, and run `usher payments check` (docs/operators/payments.md)";
            match found.verdict {
                Verdict::Works => Finding::ok("payments", text),
                Verdict::NotChecked => Finding::not_checked("payments", text, "check it in the provider's dashboard"),
                Verdict::Warning => Finding::warning("payments", text, remedy),
                Verdict::Stops => Finding::failed("payments", text, remedy),
            }
        }));
    }
    findings
}

/// Connects and logs in. Sends an email only if there is a recipient.
pub async fn mail(target: Arc<Target>, recipient: Option<String>) -> Vec<Finding> {
    let config = &target.config;
    let smtp = match config.mail.as_ref().map(server::providers::smtp) {
        Some(Ok(smtp)) => smtp,
        Some(Err(error)) => return vec![Finding::failed("mail", error, CORRECT_SETTINGS)],
        None => {
            let text = "no mail server is set, so no sign-in codes and tickets are sent";
            let remedy = "set mail.smtp and mail.from (docs/operators/email.md)";
            return vec![Finding::warning("mail", text, remedy)];
        }
    };
    let mut findings = Vec::new();
    let mut report = |found: mail::Finding| {
        let text = format!("{}: {}", found.step, found.text);
        let level = if found.is_failure {
            Level::Failed
        } else {
            Level::Warning
        };
        findings.push(match found.remedy {
            Some(remedy) => Finding::problem(level, "mail", text, remedy),
            None => Finding::ok("mail", text),
        });
    };
    match recipient.map(|to| test_mail(&config.shop_name, to)) {
        None => smtp.check_login(&mut report).await,
        Some(Ok((id, message))) => smtp.check(&id, &message, &mut report).await,
        Some(Err(error)) => return vec![Finding::failed("mail", error, "try again")],
    }
    findings
}
