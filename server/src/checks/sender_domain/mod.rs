//! Checks whether receivers will trust the sender's domain, for the setup, the command line and the checks before a
//! sale.
//!
//! A receiver needs a pass of SPF or of DKIM. Neither can be proved from here: only the provider has the addresses from
//! which it sends, and the selector of its DKIM key. So the findings describe the domain's records, and none of them is
//! a failure.

mod dmarc;
mod lookup;
mod mailbox_providers;
mod spf;
#[cfg(test)]
mod tests;

pub use base::config::probes::{SenderFinding as Finding, SenderVerdict as Verdict};
use futures::future::join;
use hickory_resolver::TokioResolver;
use mail::Smtp;

/// Asks the system's name servers, for a few seconds at most. Empty if the check of the mail server refuses the sender
/// anyway.
pub async fn check(smtp: &Smtp) -> Vec<Finding> {
    match smtp.sender_domain() {
        Some(domain) => check_with(lookup::system_resolver(), domain, smtp.host()).await,
        None => Vec::new(),
    }
}

/// `domain` and the mail server's `host` are in ASCII and lower case.
async fn check_with(resolver: Result<TokioResolver, String>, domain: &str, host: &str) -> Vec<Finding> {
    // The operator cannot change the records of such a domain.
    if let Some(finding) = mailbox_providers::check(domain, host) {
        return vec![finding];
    }
    let (spf, dmarc) = match resolver {
        Ok(resolver) => join(spf::check(&resolver, domain), dmarc::check(&resolver, domain)).await,
        Err(why) => (
            Finding::unanswered(spf::STEP, domain, &why),
            Finding::unanswered(dmarc::STEP, domain, &why),
        ),
    };
    vec![spf, dmarc]
}
