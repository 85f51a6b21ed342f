//! Senders at the domains of large mailbox providers. Only the provider's own servers pass SPF and DKIM for them.

use super::Finding;

const STEP: &str = "domain";

/// The domains of a provider's mailboxes, and the further domains of its mail servers. `*` stands for any public
/// suffix.
#[rustfmt::skip] // it is a table
const PROVIDERS: [(&[&str], &[&str]); 19] = [
    (&["gmail.com", "googlemail.com"], &["google.com"]),
    (&["yahoo.*", "ymail.com", "rocketmail.com", "aol.com", "aol.de"], &[]),
    (&["outlook.com", "outlook.de", "outlook.fr", "outlook.es", "hotmail.*", "live.com", "live.de", "live.fr", "live.co.uk", "msn.com"], &["office365.com"]),
    (&["icloud.com", "me.com", "mac.com"], &[]),
    (&["proton.me", "protonmail.com", "protonmail.ch", "pm.me"], &[]),
    (&["gmx.*"], &[]),
    (&["web.de"], &[]),
    (&["mail.com"], &[]),
    (&["t-online.de", "magenta.de"], &[]),
    (&["posteo.*"], &[]),
    (&["mailbox.org"], &[]),
    (&["orange.fr", "wanadoo.fr"], &[]),
    (&["laposte.net"], &[]),
    (&["free.fr"], &[]),
    (&["libero.it"], &[]),
    (&["bluewin.ch"], &[]),
    (&["freenet.de"], &[]),
    (&["yandex.com", "yandex.ru"], &[]),
    (&["comcast.net"], &[]),
];

/// `None` if the domain is not that of a known provider. `host` is the mail server.
pub fn check(domain: &str, host: &str) -> Option<Finding> {
    let (mailboxes, servers) = PROVIDERS.into_iter().find(|(mailboxes, _)| is_in(mailboxes, domain))?;
    Some(if is_in(mailboxes, host) || is_in(servers, host) {
        Finding::fine(STEP, format!("{host} belongs to the provider of {domain}"))
    } else {
        Finding::warning(
            STEP,
            format!(
                "{domain} belongs to a mailbox provider, and {host} does not, so receivers refuse these emails or treat them as spam"
            ),
            "send from an address at a domain of yours",
        )
    })
}

/// Whether the name is one of the domains, or below it.
fn is_in(domains: &[&str], name: &str) -> bool {
    let registered = psl::domain_str(name).unwrap_or(name);
    domains.iter().any(|domain| match domain.strip_suffix('*') {
        Some(start) => registered.starts_with(start),
        None => registered == *domain,
    })
}
