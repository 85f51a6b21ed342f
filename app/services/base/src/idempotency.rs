//! Idempotency keys as services see them (ADR 0085).
//!
//! The HTTP layer binds a key to its first request. Services derive the ids of what they create from it, so that they
//! can be repeated.

use api_types::problem::Problem;
use catalogue::{CatalogueAcceptance, CatalogueCommand, CatalogueRejection, KeyBinding, text};
use hmac::{Hmac, KeyInit, Mac};
use sha2::Sha256;

use crate::{Context, rejections};

/// The source of the id of what a request creates.
#[derive(Clone)]
pub struct RequestKey {
    /// `None` without an `Idempotency-Key`. It covers caller, key and content, so another caller, or another body after
    /// the binding has expired, creates something else.
    pub key: Option<String>,
    /// The `Idempotency-Key` itself, from which ids were derived below [`catalogue::version::IDEMPOTENCY_KEYS`].
    pub before_upgrade: Option<String>,
}

impl RequestKey {
    pub fn unbound(key: Option<String>) -> Self {
        Self {
            key,
            before_upgrade: None,
        }
    }

    /// The key for a request that may repeat one from before the cluster was stopped and its data raised.
    /// `has_created` looks for the result of a key.
    pub fn across_upgrade(&self, has_created: impl FnOnce(&str) -> bool) -> Option<&str> {
        let earlier = self.before_upgrade.as_deref().filter(|key| has_created(key));
        earlier.or(self.key.as_deref())
    }
}

pub fn reused() -> Problem {
    rejections::catalogue(CatalogueRejection::IdempotencyKeyReused)
}

/// Binds a key to its content, and returns whether it is the key's first use.
///
/// # Errors
/// `IDEMPOTENCY_KEY_REUSED` if it is bound to other content.
pub async fn bind(context: &Context, binding: KeyBinding) -> Result<bool, Problem> {
    let bound = propose(context, CatalogueCommand::BindIdempotencyKey(binding)).await?;
    Ok(bound == CatalogueAcceptance::IdempotencyKeyBound { is_new: true })
}

/// Releases the key of a refused request, so that the corrected request can use it.
pub async fn release(context: &Context, binding: KeyBinding) {
    if let Err(problem) = propose(context, CatalogueCommand::ReleaseIdempotencyKey(binding)).await {
        let error = problem.code().error;
        tracing::warn!(error, "the idempotency key of a refused request stays bound");
    }
}

async fn propose(context: &Context, command: CatalogueCommand) -> Result<CatalogueAcceptance, Problem> {
    let deadline = context.config.limits.deadline;
    let committed = context.backend.propose_own_change(command, deadline).await?;
    committed.outcome.map_err(rejections::catalogue)
}

/// Keyed, because bodies contain personal data that could be guessed from a plain hash.
pub fn hash(secret: &[u8; 32], parts: &[&[u8]]) -> u128 {
    let mut mac = Hmac::<Sha256>::new_from_slice(secret).expect("HMAC takes keys of any length");
    for part in parts {
        mac.update(&(part.len() as u64).to_be_bytes());
        mac.update(part);
    }
    text::id_of(mac.finalize().into_bytes().into())
}
