//! What signs tickets.

use wallets::apple::PassCertificate;
use wallets::google::ServiceAccount;

/// What signs tickets for wallets. Without `Debug`, because it contains keys.
#[derive(Default)]
pub struct WalletKeys {
    pub apple: Option<PassCertificate>,
    pub google: Option<ServiceAccount>,
}
