//! Signing keys for wallet passes.

use wallets::apple::PassCertificate;
use wallets::google::ServiceAccount;

/// Without `Debug`, so that they are never logged.
#[derive(Default)]
pub struct WalletKeys {
    pub apple: Option<PassCertificate>,
    pub google: Option<ServiceAccount>,
}
