//! The problem of a certificate in use that expires soon, or that ACME does not renew.

use base::alarms::{Alarm, AlarmKind, Alarms};
use raft_node::platform::Platform;
use raft_node::platform::tls::Expiry;

use crate::acme::{HostStatus, utc};

/// As in the alert `UsherCertificateEnds`.
pub const WARNING_BEFORE_S: u64 = 14 * 86_400;
/// A first failure counts only if its retry is further away than this.
const RETRY_S_MAX: u64 = 60;

/// `files` returns the certificates that an operator replaces, and `ordered` those of ACME.
pub(crate) fn add(
    alarms: &Alarms,
    files: impl Fn() -> Vec<Expiry> + Send + Sync + 'static,
    ordered: impl Fn() -> Vec<HostStatus> + Send + Sync + 'static,
) {
    alarms.add_check(move || {
        let now_s = Platform::os_clock().now_ms() / 1_000;
        let (files, ordered) = (files(), ordered());
        let expiring = files.iter().filter_map(|file| expiring(file, now_s));
        let failing = ordered.iter().filter_map(|host| failing(host, now_s));
        let causes = failing.chain(expiring);
        causes.map(|it| Alarm::new(AlarmKind::Certificate, it)).collect()
    });
}

fn end(at_s: u64, now_s: u64) -> String {
    let verb = if now_s < at_s { "expires" } else { "expired" };
    format!("{verb} at {}", utc(at_s))
}

fn expiring(Expiry { path, at_s }: &Expiry, now_s: u64) -> Option<String> {
    let is_soon = at_s.saturating_sub(now_s) < WARNING_BEFORE_S;
    is_soon.then(|| format!("the certificate in {} {}", path.display(), end(*at_s, now_s)))
}

fn failing(status: &HostStatus, now_s: u64) -> Option<String> {
    let failure = status.failure.as_ref();
    let failure = failure.filter(|it| it.count > 1 || it.retry_at_s > it.at_s + RETRY_S_MAX)?;
    let (host, message) = (&status.host, failure.message.trim_end_matches('.'));
    Some(match status.validity {
        Some(it) => format!("the certificate of {host} {}. {message}", end(it.until_s, now_s)),
        None => format!("{host} has no certificate. {message}"),
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::acme::{Failure, Validity};

    #[test]
    fn a_file_counts_two_weeks_before_its_end_and_a_renewal_after_a_failed_retry() {
        let (path, at_s) = ("shop.pem".into(), 20 * 86_400);
        let file = Expiry { path, at_s };
        assert_eq!(expiring(&file, 6 * 86_400), None);
        let cause = expiring(&file, 6 * 86_400 + 1).expect("a cause");
        assert!(cause.contains("shop.pem expires at 1970-01-21"), "{cause}");

        let after = |count, retry_at_s| {
            let message = "Point it here.".to_owned();
            let status = HostStatus {
                host: "house.example".to_owned(),
                file: file.path.clone(),
                validity: Some(Validity {
                    from_s: 0,
                    until_s: at_s,
                }),
                failure: Some(Failure {
                    message,
                    at_s: 0,
                    retry_at_s,
                    count,
                }),
            };
            failing(&status, at_s)
        };
        assert_eq!(after(1, 5), None);
        assert!(after(1, 3_600).is_some(), "a rate limit");
        let cause = after(2, 60).expect("a cause");
        assert!(cause.contains("house.example expired") && cause.ends_with("Point it here"));
    }
}
