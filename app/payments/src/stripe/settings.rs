//! The keys of a Stripe account, as `[payments]` names them.

use crate::{ProviderSettings, SettingError};

pub(super) struct Keys<'a> {
    pub(super) secret: &'a str,
    pub(super) publishable: &'a str,
    /// Whether the keys are live keys, which move real money, and not test keys.
    pub(super) is_live: bool,
}

impl<'a> Keys<'a> {
    /// Reads Stripe's secret key and publishable key from the settings. Both must be present, and they must both be
    /// live keys or both be test keys. Error messages never contain a key.
    pub(super) fn of(settings: &'a ProviderSettings) -> Result<Self, SettingError> {
        let missing = |field| SettingError::new(field, "is required for stripe");
        let secret = settings.secret_key.as_deref();
        let secret = secret.ok_or_else(|| missing("payments.secret_key_file"))?;
        let publishable = settings.publishable_key.as_deref();
        let publishable = publishable.ok_or_else(|| missing("payments.publishable_key"))?;
        let wrong = |field, example| SettingError::new(field, format!("must start with {example}"));
        let secret_is_live = is_live(secret, &["sk_", "rk_"])
            .ok_or_else(|| wrong("payments.secret_key_file", "sk_live_, sk_test_, rk_live_ or rk_test_"))?;
        let public_is_live =
            is_live(publishable, &["pk_"]).ok_or_else(|| wrong("payments.publishable_key", "pk_live_ or pk_test_"))?;
        if secret_is_live != public_is_live {
            let why = "is a test key and the secret key a live one, or the other way round";
            return Err(SettingError::new("payments.publishable_key", why));
        }
        Ok(Self {
            secret,
            publishable,
            is_live: secret_is_live,
        })
    }
}

/// Returns `Some(true)` for a Stripe API key in live mode, and `Some(false)` for a key in test mode. Returns `None` if
/// the key states neither mode, or does not begin with one of the prefixes in `kinds`.
fn is_live(key: &str, kinds: &[&str]) -> Option<bool> {
    let mut kinds = kinds.iter();
    kinds.find_map(|kind| match key.strip_prefix(kind)?.split_once('_')? {
        ("live", _) => Some(true),
        ("test", _) => Some(false),
        _ => None,
    })
}
