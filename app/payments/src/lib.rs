//! Payments: the port to a payment provider ([`PaymentGateway`]), its implementations, and the worker that carries out
//! the payment obligations of a shard ([`serve_payments`]).
//!
//! Protects P4 (at most one charge per order). No lock and no log slot is held during a provider call. Every call
//! carries an idempotency key derived from cluster, order, step and attempt ([`payment_key`]), so a repeated call
//! cannot charge twice. An unknown outcome is never treated as a failure.
//!
//! A cluster has several [`Accounts`]. A new provider is a module that implements [`PaymentGateway`], declared here and
//! listed in `providers.rs`. The providers that take no money, in the sandbox and in tests, share the rules in
//! [`model`].
//!
//! `sandbox.rs` is a short example of a provider, and `adyen/` one that cannot be asked about a payment (ADR 0138).
//! `GatewayTerms` states such differences. A gateway returns each refund with the provider's id, and, if the provider
//! can be asked, lists a payment's refunds in `read_payment`.

mod accounts;
mod adyen;
mod call_key;
mod call_progress;
mod check;
mod dispute;
mod dispute_matching;
mod events;
mod gateway;
mod metrics;
pub mod model;
mod money_number;
mod no_provider;
mod office;
mod payer;
mod provider_event;
mod provider_refund;
#[cfg(not(madsim))]
mod providers;
pub mod reference_text;
mod refund_calls;
mod refund_failure;
mod result_notice;
#[cfg(not(madsim))]
mod sandbox;
mod sandbox_webhook;
mod schedule;
mod settings;
mod settlement;
mod signature_watch;
mod state;
#[cfg(not(madsim))]
mod stripe;
#[cfg(all(test, not(madsim)))]
mod tests;
#[cfg(not(madsim))]
mod transport;
#[cfg(all(test, not(madsim)))]
mod typescript;
mod webhook_signature;
mod without_look_up;
mod worker;

pub use accounts::{Account, Accounts, NamedAccount};
pub use adyen::{AdyenRequest, AdyenServer, connect_adyen};
pub(crate) use call_key::call_key;
pub use call_key::{AttemptName, attempt_of_key, failures_of_key, payment_key, step_name};
pub use call_progress::CallProgress;
pub use catalogue::AccountMode;
pub use catalogue::payment_accounts::NO_PROVIDER;
pub use check::{Finding, KeyCheck, RegisteredWebhook, Replace, Verdict, WebhookError};
pub use dispute::{Dispute, DisputeNotice, PaymentOrigin};
pub use dispute_matching::match_disputes;
pub use events::{
    MovementHistory, REPETITION_PERIOD, RecordedRefund, RefundChange, Resolution, SUMMED_REFUNDS, refunded_sum,
};
pub use gateway::{
    Checkout, FailurePage, Fee, GatewayAnswer, GatewayTerms, ListedPayment, LookUp, NotPayable, Notice, NoticeError,
    NoticeRequest, Offer, PaymentCall, PaymentForm, PaymentGateway, PaymentNotice, PaymentPage, Purchase,
};
pub use metrics::PaymentMetrics;
pub use no_provider::NoProvider;
pub use payer::{FindPayer, Payer, method_with_buyer};
pub use provider_event::{EventKind, ProviderEvent, Refusal, SuspensionNotice};
pub use provider_refund::{PaymentReading, ProviderRefund, RefundNotice, RetryTerms, parse_claim};
#[cfg(not(madsim))]
pub use providers::{find_provider, provider_names};
pub use refund_failure::{ACCOUNT_REPLACED, RefundFailure, lacks_funds};
pub use result_notice::ResultNotice;
pub use sandbox_webhook::{SandboxWebhook, read_sandbox_webhook};
pub use settings::{AdyenSettings, Provider, ProviderSettings, SettingError};
pub use settlement::{ListedFailure, ListedRefund, Settlement};
pub use signature_watch::{RefusedWebhooks, SignatureWatch};
pub use state::{ProviderPayment, ProviderState};
#[cfg(not(madsim))]
pub use stripe::connect as connect_stripe;
#[cfg(not(madsim))]
pub use transport::Transport;
pub use webhook_signature::{SIGNATURE_HEADER, verify_webhook, webhook_signature};
pub use worker::{MayRefund, PaymentTerms, serve_payments};
