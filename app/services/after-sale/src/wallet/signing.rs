//! Availability of the wallets: a key is configured and has not expired.

use api_types::problem::{Code, Problem};
use base::SaleContext;
use wallets::apple::PassCertificate;
use wallets::google::ServiceAccount;

/// The signing certificate for Apple Wallet passes, unless it has expired.
pub fn apple_wallet(context: &SaleContext) -> Option<&PassCertificate> {
    let certificate = context.config.wallets.apple.as_ref();
    certificate.filter(|certificate| now_s(context) < certificate.expires_at_s())
}

/// The service account that signs Google Wallet passes.
pub fn google_wallet(context: &SaleContext) -> Option<&ServiceAccount> {
    context.config.wallets.google.as_ref()
}

/// In seconds since the Unix epoch.
pub(super) fn now_s(context: &SaleContext) -> u64 {
    context.backend.now().0 / 1_000
}

pub fn unavailable() -> Problem {
    let detail = "the operator of this shop has not set it up, or its certificate has expired";
    Problem::new(Code::WALLET_UNAVAILABLE, detail)
}
