//! The setting `oidc`: identity providers at which people can sign in.

use std::collections::{BTreeMap, BTreeSet};
use std::path::PathBuf;
use std::sync::Arc;

use oidc::{AppleKey, ClientSecret, Provider, Settings};
use serde::{Deserialize, Serialize};

use super::{Config, ConfigError, Role, read_optional};
use crate::service_url::is_protected;

const ROLES: [&str; 3] = ["organizer", "operator", "gate"];

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct IdentityProvider {
    pub id: String,
    pub name: String,
    pub issuer: String,
    pub client_id: String,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub secret_file: Option<PathBuf>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub apple: Option<AppleAccount>,
    #[serde(default)]
    pub audiences: Vec<String>,
    #[serde(default)]
    pub trust_emails: bool,
    #[serde(default)]
    pub roles_claim: String,
    #[serde(default)]
    pub roles: BTreeMap<String, Vec<String>>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub ca: Option<PathBuf>,
}

/// The developer account whose key is in `secret_file`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct AppleAccount {
    pub team: String,
    pub key: String,
}

impl IdentityProvider {
    /// What is wrong with the settings, without the files.
    fn fault(&self) -> Option<&'static str> {
        let is_plain = |byte: u8| byte.is_ascii_alphanumeric() || byte == b'-';
        let mut roles = self.roles.keys();
        let faults = [
            (
                self.id.is_empty() || !self.id.bytes().all(is_plain),
                "id must have letters, digits and hyphens only",
            ),
            (!is_protected(&self.issuer), "issuer must start with https://"),
            (
                self.apple.is_some() && self.secret_file.is_none(),
                "apple needs the key in secret_file",
            ),
            (
                roles.any(|role| !ROLES.contains(&role.as_str())),
                "roles must be organizer, operator or gate",
            ),
        ];
        faults.into_iter().find(|(wrong, _)| *wrong).map(|(_, why)| why)
    }

    fn open(&self, role: Role) -> Result<Provider, ConfigError> {
        // A front only verifies tokens, with public keys. Signing in is forwarded.
        let file = self.secret_file.as_deref().filter(|_| role != Role::Front);
        let secret = read_optional("oidc.secret_file", file)?;
        let secret = secret.map(|bytes| match &self.apple {
            Some(AppleAccount { team, key }) => {
                let key = AppleKey::new(team.clone(), key.clone(), &bytes);
                key.map(|key| ClientSecret::Apple(Box::new(key)))
            }
            None => {
                let text = String::from_utf8_lossy(&bytes);
                Ok(ClientSecret::Text(text.trim().to_owned()))
            }
        });
        let secret = secret.transpose().map_err(|why| invalid(&self.id, &why))?;
        let settings = Settings {
            id: self.id.clone(),
            name: self.name.clone(),
            issuer: self.issuer.clone(),
            client_id: self.client_id.clone(),
            client_secret: secret,
            audiences: self.audiences.clone(),
            trusts_addresses: self.trust_emails,
            roles_claim: self.roles_claim.clone(),
            roles: self.roles.clone(),
            ca: read_optional("oidc.ca", self.ca.as_deref())?,
        };
        Provider::new(settings).map_err(|why| invalid(&self.id, &why))
    }
}

fn invalid(id: &str, why: &str) -> ConfigError {
    ConfigError::Field {
        field: "oidc",
        reason: format!("{id}: {why}"),
    }
}

impl Config {
    /// The configured identity providers, with the secrets in their files.
    pub fn identity_providers(&self) -> Result<Vec<Arc<Provider>>, ConfigError> {
        let mut ids = BTreeSet::<String>::new();
        let open = |provider: &IdentityProvider| {
            let fault = provider
                .fault()
                .or(match (ids.insert(provider.id.clone()), &self.public_url) {
                    (false, _) => Some("two providers have this id"),
                    (true, None) => Some("public_url must be set: the provider sends people back to it"),
                    (true, Some(_)) => None,
                });
            match fault {
                Some(why) => Err(invalid(&provider.id, why)),
                None => provider.open(self.role).map(Arc::new),
            }
        };
        self.oidc.iter().map(open).collect()
    }
}
