//! Keys of an account, and the rights of restricted ones (<https://docs.stripe.com/keys/permissions-reference>).

use crate::refusal::Refusal;
use crate::{Account, Call};

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Key {
    pub(crate) text: String,
    pub(crate) rights: Rights,
    pub(crate) is_expired: bool,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Rights {
    /// A secret key.
    All,
    /// A restricted key: `payment_intent_write`, which contains `payment_intent_read`.
    Only(Vec<String>),
    /// A publishable key creates tokens, and reads a payment whose `client_secret` it names.
    Publishable,
}

/// The key as Stripe shows it in messages.
fn redacted(key: &str) -> String {
    let kind = key.get(..8).unwrap_or_default();
    let end = key.len().checked_sub(4).and_then(|at| key.get(at..));
    format!("{kind}*******{}", end.unwrap_or_default())
}

impl Account {
    pub(crate) fn key_of(&self, call: &Call) -> Result<Key, Refusal> {
        let text = call.header("authorization").strip_prefix("Bearer ");
        let text = text.ok_or_else(|| Refusal::new(401, "You did not provide an API key: Authorization: Bearer"))?;
        let known = self.keys.iter().find(|key| key.text == text);
        let known = known.ok_or_else(|| Refusal::new(401, format!("Invalid API Key provided: {}", redacted(text))))?;
        if known.is_expired {
            let why = format!("Expired API Key provided: {}", redacted(text));
            return Err(Refusal::new(401, why).with_code("api_key_expired"));
        }
        Ok(known.clone())
    }

    /// Refuses what a key may not do.
    pub(crate) fn check_right(&self, key: &Key, right: &str) -> Result<(), Refusal> {
        let has = |owned: &String| {
            let read = owned.strip_suffix("_write").map(|it| format!("{it}_read"));
            owned == right || read.as_deref() == Some(right)
        };
        match &key.rights {
            Rights::All => Ok(()),
            Rights::Only(owned) if owned.iter().any(has) => Ok(()),
            Rights::Only(_) => {
                let (key, account) = (redacted(&key.text), &self.id);
                let why = format!(
                    "The provided key '{key}' does not have the required permissions for this endpoint on account \
                     '{account}'. Having the 'rak_{right}' permission would allow this request to continue."
                );
                Err(Refusal::new(403, why))
            }
            Rights::Publishable => {
                let why = "This API call cannot be made with a publishable API key. Please use a secret API key.";
                Err(Refusal::new(403, why).with_code("secret_key_required"))
            }
        }
    }
}
