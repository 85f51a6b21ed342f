//! Availability of the wallets: a key is configured and has not expired.

use api_types::problem::{Code, Problem};
use wallets::apple::PassCertificate;
use wallets::google::ServiceAccount;

use crate::Context;

impl Context {
    /// What signs tickets for Apple Wallet, until it expires.
    pub fn apple_wallet(&self) -> Option<&PassCertificate> {
        let certificate = self.config.wallets.apple.as_ref();
        certificate.filter(|certificate| self.now_s() < certificate.expires_at_s())
    }

    /// What signs tickets for Google Wallet.
    pub fn google_wallet(&self) -> Option<&ServiceAccount> {
        self.config.wallets.google.as_ref()
    }

    /// In seconds since the Unix epoch.
    pub(super) fn now_s(&self) -> u64 {
        self.backend.now().0 / 1_000
    }
}

pub fn unavailable() -> Problem {
    let detail = "the operator of this shop has not set it up, or its certificate has expired";
    Problem::new(Code::WALLET_UNAVAILABLE, detail)
}
