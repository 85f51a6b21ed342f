//! Handlers for the secrets of outgoing webhooks.

use after_sale::subscriptions::manage;
use api_types::problem::Problem;
use api_types::subscriptions::SubscriptionSecret;
use base::auth::AuditContext;
use base::identity::Caller;
use http::{HeaderName, header};

use crate::CoreState;

type Uncached<T> = ([(HeaderName, &'static str); 1], axum::Json<T>);

fn uncached<T>(answer: T) -> Uncached<T> {
    ([(header::CACHE_CONTROL, "no-store")], axum::Json(answer))
}

pub async fn subscription_secret(
    state: &CoreState,
    caller: Caller,
    audit: AuditContext,
    id: &str,
) -> Result<Uncached<SubscriptionSecret>, Problem> {
    manage::secret(state, caller, audit, id).await.map(uncached)
}

pub async fn subscription_rotate(
    state: &CoreState,
    caller: Caller,
    audit: AuditContext,
    key: Option<String>,
    id: &str,
) -> Result<Uncached<SubscriptionSecret>, Problem> {
    manage::rotate(state, caller, audit, key, id).await.map(uncached)
}
