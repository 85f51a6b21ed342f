//! Signing keys for wallet passes.

use wallets::apple::PassCertificate;
use wallets::google::ServiceAccount;

use super::google_api::GoogleApi;

/// Without `Debug`, so that they are never logged.
#[derive(Default)]
pub struct WalletKeys {
    pub apple: Option<PassCertificate>,
    pub google: Option<ServiceAccount>,
    /// Without it, links for Google Wallet contain the whole ticket.
    pub google_api: Option<GoogleApi>,
}
