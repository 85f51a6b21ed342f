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
    /// The check has found a problem that stops sales: buyers could not pay, or Usher would not learn the outcome of
    /// their payments, refunds or disputes.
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
        Self { verdict, subject, text }
    }
}

/// The result of [`PaymentGateway::check_keys`].
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum KeyCheck {
    Accepted,
    /// The keys are accepted. Each finding says that the account or its webhook does not work, or that the key may not
    /// read it.
    Unready(Vec<Finding>),
    /// A key is wrong, revoked or expired. The text has the provider's reason.
    Refused(String),
    /// The provider has not answered, has failed or limits the rate. That says nothing about the keys.
    Unknown(String),
}

/// The result of [`PaymentGateway::register_webhook`]. It has no `Debug`, because it contains a secret.
pub struct RegisteredWebhook {
    /// The value for `payments.webhook_id`.
    pub id: String,
    /// The secret with which the provider signs its webhooks.
    pub secret: String,
    /// What is left for the operator to do.
    pub findings: Vec<Finding>,
}

/// The webhooks at the shop's address that [`PaymentGateway::register_webhook`] may delete. Each variant includes those
/// before it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Replace {
    /// Those that this shop has created.
    Own,
    /// Those that name no shop, because release 0.6.0 has created them.
    Unnamed,
    /// Those of other shops.
    All,
}

/// Why [`PaymentGateway::register_webhook`] has failed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum WebhookError {
    /// The webhook with this id sends to the shop's address, and may not be deleted. Nothing was changed.
    Taken(String),
    /// The provider has refused, or did not answer. The call can be repeated.
    Failed(String),
}

/// Whether an HTTP status reports that the provider is failing or busy, which says nothing about the keys or the
/// account.
pub(crate) fn is_outage(status: u16) -> bool {
    matches!(status, 429 | 500..)
}

/// The default account check, for providers that offer nothing more: tests that the provider responds to a list
/// request.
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
