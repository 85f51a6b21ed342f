//! Tokens of identity providers (OpenID Connect) at the API, for example those of an organizer's own app.

use std::sync::Arc;

use api_types::problem::{Code, Problem};
use ledger::Timestamp;
use mail_domains::MailDomains;
use oidc::{Provider, TokenError};
use people::address::Address;
use people::secrets::PeopleSecrets;

use super::{AddressKeys, Caller, Role};

/// The caller that a token of this provider identifies. A token that grants staff roles has the one that permits most;
/// its holder buys tickets by signing in at the shop.
pub(super) fn verify(
    provider: &Arc<Provider>,
    secrets: &PeopleSecrets,
    domains: &MailDomains,
    token: &str,
    now: Timestamp,
) -> Result<Caller, Problem> {
    let refused = |why: String| Problem::new(Code::UNAUTHENTICATED, why);
    let identity = match provider.verify(token, now.0 / 1_000) {
        Ok(identity) => identity,
        Err(TokenError::KeyUnknown) if fetch_keys(provider) => {
            let detail = "the identity provider has new keys, which are being fetched";
            return Err(Problem::new(Code::NOT_READY, detail).retry_after_s(1));
        }
        Err(error) => return Err(refused(error.to_string())),
    };
    let address = identity.verified_email.as_deref().and_then(Address::parse);
    let address = address.ok_or_else(|| refused("the token states no verified e-mail address".to_owned()))?;
    let mut roles = [Role::Operator, Role::Organizer, Role::Gate].into_iter();
    let role = roles.find(|role| identity.roles.iter().any(|name| name == role.name()));
    Ok(Caller {
        person: secrets.person_id(&address),
        role: role.unwrap_or(Role::Buyer),
        until: Timestamp(identity.expires_at_s.saturating_mul(1_000)),
        session: None,
        key: None,
        event: None,
        house: None,
        is_program: false,
        address: AddressKeys::of(&address, secrets, domains),
    })
}

/// Begins to fetch the provider's keys. `false`: they were fetched a moment ago.
#[cfg(not(madsim))]
fn fetch_keys(provider: &Arc<Provider>) -> bool {
    let begins = provider.can_refresh_keys();
    if begins {
        let provider = provider.clone();
        // At most one fetch runs for each provider.
        tokio::spawn(async move {
            if let Err(error) = provider.refresh_keys().await {
                tracing::warn!(provider = provider.id(), %error, "the keys could not be fetched");
            }
        });
    }
    begins
}

/// The simulator has no identity providers.
#[cfg(madsim)]
fn fetch_keys(_: &Arc<Provider>) -> bool {
    false
}
