//! Certificates of authorities, without which no public server can be verified.
//!
//! Minimal container images have none. Payments, mails, sign-ins and draws would then fail one by one, each with
//! another message, so a new node does not start. A node that has data starts, because its orders need it more than it
//! needs the others. So does one that needs certificates only for the beacons of draws that are set by default: it may
//! sell without a waiting room.

use axum::http::Uri;
use mail::{Encryption, ServerAddress};
use service_client::{NO_AUTHORITIES, has_authorities};

use super::config::{Config, ConfigError, IdentityProvider, Role, default_beacon_urls};

const BEACON_URLS: &str = "beacon_urls";

impl Config {
    /// Whether the data directory belongs to a node already.
    pub(super) fn has_data(&self) -> bool {
        self.data_dir.join("identity").exists()
    }

    /// Checks that this machine can verify the public servers that the settings name. Returns a warning for a node that
    /// has data.
    ///
    /// # Errors
    /// The first setting that needs certificates of authorities, and the remedy.
    pub fn check_authorities(&self) -> Result<Option<String>, ConfigError> {
        self.check_authorities_if(has_authorities, self.has_data())
    }

    fn check_authorities_if(
        &self,
        has_authorities: impl FnOnce() -> bool,
        is_existing: bool,
    ) -> Result<Option<String>, ConfigError> {
        let needing = self.public_servers();
        if needing.is_empty() || has_authorities() {
            return Ok(None);
        }
        let is_default = |field: &str| field == BEACON_URLS && self.beacon_urls == default_beacon_urls();
        let chosen = needing.iter().find(|field| !is_default(field));
        let reason = format!("{NO_AUTHORITIES}. Settings that need them: {}", needing.join(", "));
        match chosen {
            Some(field) if !is_existing => Err(ConfigError::Field { field, reason }),
            _ => Ok(Some(reason)),
        }
    }

    /// The settings that name servers whose certificates only a public authority can have issued.
    fn public_servers(&self) -> Vec<&'static str> {
        // Without an address, the provider's own is used.
        let payments = self.payments.has_provider() && self.payments.url.as_deref().is_none_or(is_public);
        let mail = self.mail.as_ref().filter(|mail| mail.ca.is_none());
        let mail = mail.and_then(|mail| ServerAddress::parse(&mail.smtp).ok());
        let mail = mail.is_some_and(|server| server.encryption != Encryption::ForLogin && !is_loopback(&server.host));
        let needs_authority = |provider: &IdentityProvider| provider.ca.is_none() && is_public(&provider.issuer);
        let human_check = self.human_check.as_ref();
        let acme = self.acme.as_ref().filter(|acme| acme.ca.is_none());
        // Development nodes draw without a public value.
        let beacon = !self.dev && self.beacon_urls.iter().any(|url| is_public(url));
        [
            (payments, "payments"),
            (mail, "mail.smtp"),
            (self.oidc.iter().any(needs_authority), "oidc"),
            (
                human_check.is_some_and(|check| is_public(&check.verify_url)),
                "human_check",
            ),
            (
                self.apple_wallet.as_ref().is_some_and(|apple| apple.push),
                "apple_wallet.push",
            ),
            (acme.is_some_and(|it| is_public(&it.directory)), "acme"),
            (beacon, BEACON_URLS),
        ]
        .into_iter()
        .filter_map(|(is_needed, field)| is_needed.then_some(field))
        .filter(|field| self.role != Role::Front || ["oidc", "human_check"].contains(field))
        .collect()
    }
}

/// Whether a URL names a server on another machine that is called over TLS.
fn is_public(url: &str) -> bool {
    let uri: Result<Uri, _> = url.parse();
    uri.is_ok_and(|uri| uri.scheme_str() == Some("https") && !uri.host().is_some_and(is_loopback))
}

fn is_loopback(host: &str) -> bool {
    let address = host.trim_matches(['[', ']']).parse::<std::net::IpAddr>();
    address.map_or(host == "localhost" || host.ends_with(".localhost"), |address| {
        address.is_loopback()
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    const LOCAL: &str = r#"
        cluster_id = "0190b1a0-0000-7000-8000-000000000001"
        node_id = 1
        data_dir = "data"
        http = "127.0.0.1:8080"
        peer = "127.0.0.1:8090"
        admin = "127.0.0.1:8091"
        beacon_urls = []
        peers = [{ id = 1, addr = "127.0.0.1:8090" }]
        payments = { gateway = "sandbox", url = "http://127.0.0.1:9000", webhook_secret = "whsec_0123" }
    "#;

    #[test]
    fn only_public_servers_need_certificates_of_authorities() {
        let needing = |from: &str, to: &str| {
            let config: Config = toml::from_str(&LOCAL.replace(from, to)).expect("valid");
            let refused = config.check_authorities_if(|| false, false);
            let warned = config.check_authorities_if(|| false, true);
            assert_eq!(config.check_authorities_if(|| true, false).ok(), Some(None));
            let warned = warned.expect("a node with data starts");
            assert_eq!(!matches!(refused, Ok(None)), warned.is_some(), "{from} {to}");
            let refused = refused.err().map(|error| error.to_string());
            assert!(refused.iter().all(|why| why.contains("ca-certificates")));
            refused.and_then(|why| Some(why.split(':').next()?.to_owned()))
        };
        let more = |line: &'static str| {
            let payments = "        payments = {";
            needing(payments, &format!("{line}\n{payments}"))
        };
        assert_eq!(more(""), None);
        assert_eq!(needing("http://127", "https://127"), None);
        assert_eq!(
            needing("url = \"http://127.0.0.1:9000\", ", "").as_deref(),
            Some("payments")
        );
        let public = needing("http://127.0.0.1:9000", "https://pay.example");
        assert_eq!(public.as_deref(), Some("payments"));
        let beacon = needing("[]", "[\"https://beacon.example\"]");
        assert_eq!(beacon.as_deref(), Some("beacon_urls"));
        // The default ones are only needed by draws.
        assert_eq!(needing("beacon_urls = []", ""), None);
        assert_eq!(needing("beacon_urls = []", "dev = true"), None);
        for (smtp, expected) in [
            ("smtps://mail.example", Some("mail.smtp")),
            ("smtp://mail.example?tls=required", Some("mail.smtp")),
            ("smtp://mail.example?tls=none", None),
            ("smtps://localhost", None),
        ] {
            let line = format!("mail = {{ smtp = \"{smtp}\", from = \"a@b.example\" }}");
            let field = needing("beacon_urls = []", &format!("beacon_urls = []\n{line}"));
            assert_eq!(field.as_deref(), expected, "{smtp}");
        }
        let provider = |more: &str| {
            let line = format!(
                "oidc = [{{ id = \"a\", name = \"A\", issuer = \"https://id.example\", client_id = \"u\"{more} }}]"
            );
            needing("beacon_urls = []", &format!("beacon_urls = []\n{line}"))
        };
        assert_eq!(provider("").as_deref(), Some("oidc"));
        assert_eq!(provider(", ca = \"ca.pem\""), None);
    }
}
