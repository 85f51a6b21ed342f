//! A configured provider and the keys that were fetched from it.

use std::collections::BTreeMap;
use std::sync::{PoisonError, RwLock};

use crate::claims::{Claims, Identity, Profile, Trust};
use crate::issuer::Issuer;
use crate::jwks::PublicKey;
use crate::token::{self, Expected, TokenError};

/// Without `Debug`, because it contains a secret.
pub struct Settings {
    /// Part of the addresses of pages: letters, digits and hyphens.
    pub id: String,
    /// As people know it.
    pub name: String,
    /// `https://id.example.org/realms/club`, as in its tokens.
    pub issuer: String,
    pub client_id: String,
    pub client_secret: Option<crate::ClientSecret>,
    /// Further values of `aud` that the API accepts, for example of the organizer's own app.
    pub audiences: Vec<String>,
    /// The provider has verified all addresses, although its tokens do not say so. Without effect at a provider for all
    /// organizations, each of which could state any address.
    pub trusts_addresses: bool,
    /// Dotted path of the claim that grants staff roles.
    pub roles_claim: String,
    /// For each staff role, the values of the claim that grant it. Without effect at a provider for all organizations.
    pub roles: BTreeMap<String, Vec<String>>,
    /// A certificate authority (PEM) that is trusted in addition to those of the system.
    pub ca: Option<Vec<u8>>,
}

pub struct Provider {
    pub(crate) settings: Settings,
    pub(crate) issuer: Issuer,
    /// Accepted values of `aud`.
    audiences: Vec<String>,
    pub(crate) keys: RwLock<Vec<PublicKey>>,
    #[cfg(not(madsim))]
    pub(crate) network: crate::fetch::Network,
}

impl Provider {
    /// # Errors
    /// The reason why a setting cannot be used.
    pub fn new(settings: Settings) -> Result<Self, String> {
        let mut audiences = settings.audiences.clone();
        audiences.push(settings.client_id.clone());
        Ok(Self {
            #[cfg(not(madsim))]
            network: crate::fetch::Network::new(settings.ca.as_deref())?,
            audiences,
            issuer: Issuer::new(&settings.issuer),
            settings,
            keys: RwLock::default(),
        })
    }

    pub fn id(&self) -> &str {
        &self.settings.id
    }

    pub fn name(&self) -> &str {
        &self.settings.name
    }

    /// Whether the token states this provider as its issuer. Its signature is not verified.
    pub fn has_issued(&self, token: &str) -> bool {
        token::is_from(token, &self.issuer)
    }

    /// The person that a token identifies, with the keys that were fetched last.
    ///
    /// # Errors
    /// After [`TokenError::KeyUnknown`] the keys should be fetched, see `Provider::refresh_keys`.
    pub fn verify(&self, token: &str, now_s: u64) -> Result<Identity, TokenError> {
        let claims = self.claims(token, None, now_s)?;
        Ok(self.identity(claims.profile, claims.exp.0))
    }

    pub(crate) fn claims(&self, token: &str, nonce: Option<&str>, now_s: u64) -> Result<Claims, TokenError> {
        let expected = Expected {
            issuer: &self.issuer,
            audiences: &self.audiences,
            nonce,
            now_s,
        };
        let keys = self.keys.read().unwrap_or_else(PoisonError::into_inner);
        token::verify(&keys, token, &expected)
    }

    /// What the provider's claims are good for. An organization that anyone can open must neither state somebody else's
    /// address nor appoint staff.
    pub(crate) fn trust(&self) -> Trust<'_> {
        let settings = &self.settings;
        let is_one_organization = !self.issuer.is_for_all_organizations();
        Trust {
            addresses: settings.trusts_addresses && is_one_organization,
            roles_claim: &settings.roles_claim,
            roles: is_one_organization.then_some(&settings.roles),
        }
    }

    pub(crate) fn identity(&self, profile: Profile, expires_at_s: u64) -> Identity {
        profile.identity(&self.trust(), expires_at_s)
    }
}
