//! Checks of the stored certificates: the public ones, from ACME or `[https]`, and those of the cluster.
//!
//! A proxy's certificate is only verified, by the check of DNS.

use std::path::Path;
use std::sync::Arc;

use raft_node::platform::tls::Expiry;
use rustls::pki_types::CertificateDer;
use rustls::pki_types::pem::PemObject as _;
use server::acme::{self, HostStatus};
use server::checks::certificates::WARNING_BEFORE_S;

use super::finding::{Finding, Level, now_s, span};
use super::target::Target;

const SUBJECT: &str = "certificate";

pub async fn check(target: Arc<Target>) -> Vec<Finding> {
    let config = &target.config;
    let mut findings = match acme::status(config) {
        Ok(hosts) => hosts.iter().map(ordered).collect(),
        Err(error) => vec![Finding::failed(SUBJECT, error, "check acme.dir and its permissions")],
    };
    if let Some(https) = &config.https {
        findings.push(stored(&https.cert, "replace it and its key; no restart is needed"));
    }
    if let Some(tls) = config.tls.as_ref().filter(|_| target.is_set_up) {
        let remedy = match target.dir {
            Some(_) => "restart `usher serve`, which renews it",
            None => "rotate it (docs/operators/certificates.md)",
        };
        findings.extend([&tls.ca, &tls.cert].map(|file| stored(file, remedy)));
    }
    findings
}

/// A certificate that the node obtains by ACME.
fn ordered(status: &HostStatus) -> Finding {
    let (host, now_s) = (&status.host, now_s());
    let valid = status.validity.filter(|validity| now_s < validity.until_s);
    let (level, text) = match (valid, status.validity) {
        (Some(valid), _) => {
            let text = format!("{host}: valid for {}", span(valid.until_s - now_s));
            if status.failure.is_none() && now_s <= valid.renewal_s() {
                return Finding::ok(SUBJECT, text);
            }
            (Level::Warning, format!("{text}, but not renewed yet"))
        }
        (None, Some(_)) => (Level::Failed, format!("{host}: has expired")),
        (None, None) => (Level::Failed, format!("{host}: none was obtained yet")),
    };
    match &status.failure {
        Some(failure) => {
            let ago = span(now_s.saturating_sub(failure.at_s));
            let text = format!("{text}. Last attempt, {ago} ago: {}", failure.message);
            Finding::problem(
                level,
                SUBJECT,
                text,
                "remove the cause; a running node tries again by itself",
            )
        }
        None => Finding::problem(level, SUBJECT, text, "start or restart the node, which orders it"),
    }
}

/// The certificate in a file that expires first.
fn stored(file: &Path, remedy: &str) -> Finding {
    let (name, now_s) = (file.display(), now_s());
    match expiry_s(file) {
        Err(why) => Finding::failed(SUBJECT, format!("{name}: {why}"), "check the file and its permissions"),
        Ok(at_s) if at_s <= now_s => Finding::failed(SUBJECT, format!("{name}: has expired"), remedy),
        Ok(at_s) => {
            let text = format!("{name}: valid for {}", span(at_s - now_s));
            if at_s - now_s < WARNING_BEFORE_S {
                Finding::warning(SUBJECT, text, remedy)
            } else {
                Finding::ok(SUBJECT, text)
            }
        }
    }
}

fn expiry_s(file: &Path) -> Result<u64, String> {
    let pem = std::fs::read(file).map_err(|error| error.to_string())?;
    // Errors of the parser are not shown, because they can quote a line of a private key.
    let certificates = CertificateDer::pem_slice_iter(&pem).map_while(Result::ok);
    let expiries = certificates.filter_map(|certificate| Expiry::of(file, &certificate));
    let first = expiries.map(|expiry| expiry.at_s).min();
    first.ok_or_else(|| "contains no certificate".to_owned())
}
