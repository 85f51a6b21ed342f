//! Claims of identity tokens (OpenID Connect Core 1.0 §2 and §5.1).
//!
//! An email address counts as verified if the provider says so with `email_verified`, in the token or at the UserInfo
//! endpoint, or with Entra's `xms_edov`: a domain's owner can read its emails anyway. `trust_emails` applies only if
//! the provider says nothing. At a provider for all organizations, neither it nor staff roles apply, because anyone can
//! open an organization there and write any address into an account.
//!
//! A buyer is an address, not an issuer and a subject. Otherwise a person who also signs in by code would have two
//! limits.

use std::collections::BTreeMap;

use serde::Deserialize;
use serde_json::Value;

/// The person that a provider has identified.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Identity {
    /// The address, if the provider has verified that it belongs to the person.
    pub verified_email: Option<String>,
    pub name: Option<String>,
    /// Roles of Usher that the provider's claim grants.
    pub roles: Vec<String>,
    /// When the token expires, in seconds since the Unix epoch.
    pub expires_at_s: u64,
}

#[derive(Deserialize)]
pub(crate) struct Claims {
    pub(crate) iss: String,
    pub(crate) aud: Audience,
    pub(crate) azp: Option<String>,
    pub(crate) exp: Seconds,
    pub(crate) nbf: Option<Seconds>,
    pub(crate) iat: Option<Seconds>,
    pub(crate) nonce: Option<String>,
    pub(crate) sub: String,
    #[serde(flatten)]
    pub(crate) profile: Profile,
}

/// Seconds since the Unix epoch. Providers may state a fraction (RFC 7519 §2), which is dropped.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Deserialize)]
#[serde(from = "f64")]
pub(crate) struct Seconds(pub(crate) u64);

impl From<f64> for Seconds {
    fn from(seconds: f64) -> Self {
        Self(seconds as u64)
    }
}

/// What a provider's claims are good for.
pub(crate) struct Trust<'a> {
    /// An address without a statement about its verification counts as verified.
    pub(crate) addresses: bool,
    /// Dotted path of the claim that grants roles.
    pub(crate) roles_claim: &'a str,
    /// For each role, the values of the claim that grant it.
    pub(crate) roles: Option<&'a BTreeMap<String, Vec<String>>>,
}

/// Claims about the person. A provider states them in the token, at its UserInfo endpoint, or at both.
#[derive(Deserialize)]
pub(crate) struct Profile {
    email: Option<String>,
    email_verified: Option<Value>,
    name: Option<String>,
    #[serde(flatten)]
    others: BTreeMap<String, Value>,
}

#[derive(Deserialize)]
#[serde(untagged)]
pub(crate) enum Audience {
    One(String),
    Many(Vec<String>),
}

impl Audience {
    pub(crate) fn contains(&self, audience: &str) -> bool {
        match self {
            Self::One(one) => one == audience,
            Self::Many(all) => all.iter().any(|one| one == audience),
        }
    }

    pub(crate) fn is_several(&self) -> bool {
        matches!(self, Self::Many(all) if all.len() > 1)
    }
}

impl Profile {
    pub(crate) fn has_email(&self) -> bool {
        self.email.is_some()
    }

    /// Id of the organization, in Entra's tokens.
    pub(crate) fn tenant(&self) -> Option<&str> {
        self.others.get("tid")?.as_str()
    }

    /// Whether the provider states that the address belongs to the person. Apple and others write the boolean as a
    /// text. Entra never states it; its claim `xms_edov` means that the address belongs to a domain of the person's
    /// organization.
    pub(crate) fn is_email_verified(&self) -> Option<bool> {
        let stated = self.email_verified.as_ref();
        let stated = stated.or_else(|| self.others.get("xms_edov"))?;
        Some(match stated {
            Value::Bool(stated) => *stated,
            Value::Number(number) => number.as_u64() == Some(1),
            Value::String(text) => text.eq_ignore_ascii_case("true") || text == "1",
            _ => false,
        })
    }

    /// Adds what only the UserInfo endpoint states. Whether an address is verified says nothing about another one.
    pub(crate) fn completed_with(mut self, info: Self) -> Self {
        if self.email.is_none() {
            (self.email, self.email_verified) = (info.email, info.email_verified);
        } else if self.email == info.email {
            self.email_verified = self.email_verified.or(info.email_verified);
        }
        self.name = info.name.or(self.name);
        self.others.extend(info.others);
        self
    }

    pub(crate) fn identity(self, trust: &Trust<'_>, expires_at_s: u64) -> Identity {
        let is_verified = self.is_email_verified().unwrap_or(trust.addresses);
        let values = texts_at(&self.others, trust.roles_claim);
        let has_one = |accepted: &Vec<String>| accepted.iter().any(|value| values.contains(value));
        let granted = trust.roles.into_iter().flatten();
        let roles = granted.filter(|(_, accepted)| has_one(accepted));
        Identity {
            roles: roles.map(|(role, _)| role.clone()).collect(),
            verified_email: self.email.filter(|_| is_verified),
            name: self.name,
            expires_at_s,
        }
    }
}

/// The texts of the claim with this name, or else at a dotted path like `realm_access.roles`: one, or a list.
///
/// Zitadel's map of roles to organizations gives `ROLE@ORGANIZATION_ID`. A role's name alone proves nothing there,
/// because every organization that shares the project assigns its roles itself.
fn texts_at(claims: &BTreeMap<String, Value>, path: &str) -> Vec<String> {
    let mut names = path.split('.');
    let first = names.next().and_then(|name| claims.get(name));
    let found = names.fold(first, |value, name| value?.get(name));
    match claims.get(path).or(found) {
        Some(Value::String(text)) => vec![text.clone()],
        Some(Value::Array(values)) => {
            let texts = values.iter().filter_map(Value::as_str);
            texts.map(str::to_owned).collect()
        }
        Some(Value::Object(roles)) => {
            let granted = roles.iter().flat_map(|(role, organizations)| {
                let ids = organizations.as_object().into_iter().flat_map(|it| it.keys());
                ids.map(move |id| format!("{role}@{id}"))
            });
            granted.collect()
        }
        _ => Vec::new(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_claim_is_found_by_its_whole_name_or_by_a_path() {
        let claims = r#"{"https://tickets.example/roles": ["a"], "realm": {"roles": "b"}}"#;
        let claims = serde_json::from_str(claims).expect("claims");
        assert_eq!(texts_at(&claims, "https://tickets.example/roles"), ["a"]);
        assert_eq!(texts_at(&claims, "realm.roles"), ["b"]);
    }

    #[test]
    fn a_role_in_a_map_counts_only_with_its_organization() {
        let claims = r#"{"urn:zitadel:iam:org:project:roles": {"a": {"1": "club.example", "2": "other.example"}, "b": {}, "c": false}}"#;
        let claims = serde_json::from_str(claims).expect("claims");
        assert_eq!(texts_at(&claims, "urn:zitadel:iam:org:project:roles"), ["a@1", "a@2"]);
    }
}
