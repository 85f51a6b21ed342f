//! Wallet support for simulated nodes: an untrusted certificate, and a push notification service that is slow and
//! sometimes refuses.

use std::sync::Arc;
use std::time::Duration;

use after_sale::wallet::{PassPushes, PushAnswer};
use base::config::wallet_keys::WalletKeys;
use futures::future::BoxFuture;
use serde_json::json;
use wallets::apple::PassCertificate;
use wallets::google::ServiceAccount;

use crate::seed::Stream;

/// Percentage of notices that are refused for now, and of those with which the service fails.
const REFUSED_PERCENT: u64 = 10;
const FAILED_PERCENT: u64 = 5;

/// The pass type of the certificate.
pub const PASS_TYPE: &str = "pass.example.simulated";

pub fn keys() -> Arc<WalletKeys> {
    const KEY: &str = include_str!("pass.key");
    let apple = PassCertificate::read(include_bytes!("pass.pem"), KEY.as_bytes(), include_bytes!("issuer.pem"));
    let account = json!({
        "type": "service_account", "client_email": "simulated@example.org", "private_key_id": "1", "private_key": KEY,
    });
    let google = ServiceAccount::read(account.to_string().as_bytes(), "1");
    Arc::new(WalletKeys {
        apple: Some(apple.expect("the files fit together")),
        google: Some(google.expect("it has all fields")),
        google_api: None,
    })
}

pub struct Phones {
    random: Stream,
}

impl Phones {
    pub fn new(entropy: u64, node: usize) -> Self {
        Self {
            random: Stream::new(entropy, &format!("phones of node {node}")),
        }
    }
}

impl PassPushes for Phones {
    fn push<'a>(&'a self, _: &'a [u8]) -> BoxFuture<'a, PushAnswer> {
        Box::pin(async move {
            tokio::time::sleep(Duration::from_millis(self.random.between(1, 300))).await;
            if self.random.percent(FAILED_PERCENT) {
                PushAnswer::Unreachable
            } else if self.random.percent(REFUSED_PERCENT) {
                PushAnswer::Later
            } else {
                PushAnswer::Sent
            }
        })
    }
}
