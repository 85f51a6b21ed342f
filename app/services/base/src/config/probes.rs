//! The port through which the checks before a sale reach name servers, the beacon and the node's certificates.

use std::time::Duration;

use futures::future::BoxFuture;
use ledger::Timestamp;

/// Each call ends within a few seconds.
pub trait Probes: Send + Sync + 'static {
    /// The findings about the SPF and DMARC records of the sender's domain. Empty without a usable mail server.
    fn sender_records(&self) -> BoxFuture<'_, Vec<SenderFinding>>;

    /// The time in which the beacon's servers have answered. `None` if none of them has a valid value.
    fn beacon(&self) -> BoxFuture<'_, Option<Duration>>;

    /// The certificate of the shop's pages that expires first. `None` if this node has none.
    fn certificate(&self) -> Option<ShopCertificate>;
}

#[derive(Clone, Copy, Debug)]
pub struct ShopCertificate {
    pub valid_until: Timestamp,
    pub renews_itself: bool,
}

/// The texts are in English.
#[derive(Clone, Debug)]
pub struct SenderFinding {
    /// `domain`, `spf` or `dmarc`.
    pub step: &'static str,
    pub text: String,
    pub verdict: SenderVerdict,
}

#[derive(Clone, Debug)]
pub enum SenderVerdict {
    Fine,
    NotChecked { remedy: String },
    Warning { remedy: String },
}

impl SenderFinding {
    fn new(step: &'static str, text: String, verdict: SenderVerdict) -> Self {
        Self { step, text, verdict }
    }

    pub fn fine(step: &'static str, text: String) -> Self {
        Self::new(step, text, SenderVerdict::Fine)
    }

    pub fn not_checked(step: &'static str, text: String, remedy: impl Into<String>) -> Self {
        let remedy = remedy.into();
        Self::new(step, text, SenderVerdict::NotChecked { remedy })
    }

    pub fn warning(step: &'static str, text: String, remedy: impl Into<String>) -> Self {
        let remedy = remedy.into();
        Self::new(step, text, SenderVerdict::Warning { remedy })
    }

    pub fn unanswered(step: &'static str, domain: &str, why: &str) -> Self {
        let kind = step.to_uppercase();
        let text = format!("the {kind} record of {domain} could not be read: {why}");
        let remedy = "check the name servers of this machine, or look the record up at your DNS provider";
        Self::not_checked(step, text, remedy)
    }
}
