//! Findings of the check of a provider account before a sale (`usher payments check`).

use futures::FutureExt;
use futures::future::BoxFuture;
use ledger::Timestamp;

use crate::PaymentGateway;

/// The severity of a finding about a provider account.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Verdict {
    Works,
    /// The check could not be made, for example because the API key lacks a permission.
    NotChecked,
    /// The check has found a problem with the provider account, but the problem does not prevent buyers from paying.
    Warning,
    /// The check has found a problem that stops sales: buyers could not pay, or Usher would not learn the outcome of their payments,
    /// refunds or disputes.
    Stops,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Finding {
    pub verdict: Verdict,
    /// What was checked, for example `webhook`.
    pub subject: &'static str,
    /// What was found, and what to do about it.
    pub text: String,
}

impl Finding {
    pub fn new(verdict: Verdict, subject: &'static str, text: impl Into<String>) -> Self {
        let text = text.into();
        Self {
            verdict,
            subject,
            text,
        }
    }
}

/// The result of [`PaymentGateway::register_webhook`]. It has no `Debug`, because it contains a secret.
pub struct RegisteredWebhook {
    /// The secret with which the provider signs its webhooks.
    pub secret: String,
    /// What is left for the operator to do.
    pub findings: Vec<Finding>,
}

/// The default account check, for providers that offer nothing more: tests that the provider responds to a list request.
pub(crate) fn check_answer<T: PaymentGateway + ?Sized>(gateway: &T) -> BoxFuture<'_, Vec<Finding>> {
    async move {
        let listed = gateway.list(Timestamp(u64::MAX), None).await;
        let name = gateway.name();
        vec![match listed {
            Ok(_) => Finding::new(Verdict::Works, "provider", format!("{name} answers")),
            Err(why) => {
                let text = format!("{name} does not answer as expected ({why}). See payments.url");
                Finding::new(Verdict::Stops, "provider", text)
            }
        }]
    }
    .boxed()
}
