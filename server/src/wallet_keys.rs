//! The settings `apple_wallet` and `google_wallet`: what signs tickets for the wallets of phones.

use std::path::Path;
use std::sync::Arc;

use base::config::google_api::GoogleApi;
use base::config::wallet_keys::WalletKeys;
use rustls::pki_types::PrivateKeyDer;
use rustls::pki_types::pem::PemObject;
use wallets::apple::{File, PassCertificate};
use wallets::google::ServiceAccount;

use crate::apple_push::ApplePush;
use crate::config::{AppleWallet, Config, ConfigError, GoogleWallet, read_optional};
use crate::google_wallet::GoogleClient;

/// Apple's server for notices to phones.
const PUSH_SERVER: &str = "api.push.apple.com:443";
/// Renewing a certificate takes an operator a quarter of an hour, and approvals some days.
const WARNED_DAYS: u64 = 30;

/// Reads all files that the settings name.
///
/// # Errors
/// The setting that cannot be used, and what to do.
pub fn read(config: &Config) -> Result<WalletKeys, ConfigError> {
    Ok(WalletKeys {
        apple: config.apple_wallet.as_ref().map(apple).transpose()?,
        google: config.google_wallet.as_ref().map(google).transpose()?,
        google_api: config.google_wallet.is_some().then(google_api).transpose()?,
    })
}

fn apple(settings: &AppleWallet) -> Result<PassCertificate, ConfigError> {
    let [certificate, key, issuer] = files(settings)?;
    PassCertificate::read(&certificate, &key, &issuer).map_err(|error| ConfigError::Field {
        field: match error.file() {
            File::Certificate => "apple_wallet.certificate",
            File::Key => "apple_wallet.key",
            File::Intermediate => "apple_wallet.issuer",
        },
        reason: format!("{error}. See docs/operators/wallets.md"),
    })
}

fn files(settings: &AppleWallet) -> Result<[Vec<u8>; 3], ConfigError> {
    Ok([
        read_file("apple_wallet.certificate", &settings.certificate)?,
        read_file("apple_wallet.key", &settings.key)?,
        read_file("apple_wallet.issuer", &settings.issuer)?,
    ])
}

fn read_file(field: &'static str, path: &Path) -> Result<Vec<u8>, ConfigError> {
    Ok(read_optional(field, Some(path))?.unwrap_or_default())
}

fn google(settings: &GoogleWallet) -> Result<ServiceAccount, ConfigError> {
    let field = "google_wallet.key_file";
    let file = read_file(field, &settings.key_file)?;
    ServiceAccount::read(&file, &settings.issuer_id).map_err(|error| ConfigError::Field {
        field,
        reason: format!("{error}. See docs/operators/wallets.md"),
    })
}

fn google_api() -> Result<GoogleApi, ConfigError> {
    let client = GoogleClient::new().map_err(|reason| ConfigError::Field {
        field: "google_wallet",
        reason,
    })?;
    Ok(GoogleApi::new(Arc::new(client)))
}

/// The connection for notices to phones; `None` unless the settings ask for it.
///
/// # Errors
/// The setting that cannot be used.
pub fn pushes(config: &Config, keys: &WalletKeys) -> Result<Option<ApplePush>, ConfigError> {
    let settings = config.apple_wallet.as_ref();
    let settings = settings.filter(|settings| settings.push);
    let Some((settings, certificate)) = settings.zip(keys.apple.as_ref()) else {
        return Ok(None);
    };
    let [_, key, _] = files(settings)?;
    let key = match PrivateKeyDer::from_pem_slice(&key) {
        Ok(key) => Ok(key),
        Err(_) => PrivateKeyDer::try_from(key),
    };
    let chain = certificate.chain().map(Into::into).to_vec();
    key.map_err(str::to_owned)
        .and_then(|key| ApplePush::new(PUSH_SERVER, certificate.pass_type(), chain, key, None))
        .map(Some)
        .map_err(|reason| ConfigError::Field {
            field: "apple_wallet.push",
            reason,
        })
}

/// What an operator has to do soon, or should have done.
pub fn warning(keys: &WalletKeys, now_s: u64) -> Option<String> {
    let left_s = keys.apple.as_ref()?.expires_at_s().saturating_sub(now_s);
    let days = left_s / 86_400;
    let when = match left_s {
        0 => "has expired, so nobody can add tickets to Apple Wallet".to_owned(),
        _ if days > WARNED_DAYS => return None,
        _ => format!("expires in {days} days, and then nobody can add tickets to Apple Wallet"),
    };
    Some(format!(
        "apple_wallet.certificate: it or the one of its issuer {when}. Renew it (docs/operators/wallets.md)"
    ))
}
