//! The settings of certificates by ACME.

use std::net::{Ipv6Addr, SocketAddr};
use std::path::PathBuf;

use axum::http::Uri;
use base::origin::Origin;
use serde::{Deserialize, Serialize};

use super::{Config, ConfigError, Role};

/// The default of `acme.directory`.
pub const LETS_ENCRYPT: &str = "https://acme-v02.api.letsencrypt.org/directory";

/// The table `[acme]`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct AcmeSettings {
    /// Folder of the account's key and the certificates.
    pub dir: PathBuf,
    /// URL of the certificate authority's ACME directory.
    #[serde(default = "default_directory")]
    pub directory: String,
    /// A further authority that is trusted for connections to `directory`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub ca: Option<PathBuf>,
    /// Address for challenges and for the redirect to HTTPS.
    #[serde(default = "default_http")]
    pub http: SocketAddr,
}

fn default_directory() -> String {
    LETS_ENCRYPT.to_owned()
}

fn default_http() -> SocketAddr {
    (Ipv6Addr::UNSPECIFIED, 80).into()
}

/// The host of an origin, if it starts with `https://` and has a name instead of an IP address.
pub(crate) fn certified_host(url: &str) -> Option<String> {
    let origin = Origin::parse(url).filter(|it| it.is_https() && it.address().is_none())?;
    let host = origin.host();
    let is_plain = |byte: u8| byte.is_ascii_alphanumeric() || byte == b'-';
    let is_label = |label: &str| !label.is_empty() && label.bytes().all(is_plain);
    host.split('.').all(is_label).then(|| host.to_owned())
}

impl Config {
    /// The origins whose hosts get a certificate with `[acme]`: `public_url`, and then those of `domains`.
    pub fn shop_origins(&self) -> Vec<String> {
        let houses = self.domains.iter().map(|it| it.url.to_ascii_lowercase());
        self.public_url.iter().cloned().chain(houses).collect()
    }

    pub(crate) fn check_acme(&self) -> Result<(), ConfigError> {
        let Some(acme) = &self.acme else {
            return Ok(());
        };
        let is_alone = self.role == Role::Core && !self.join && self.peers.len() == 1;
        let is_https = |url: Uri| url.scheme_str() == Some("https") && url.host().is_some();
        let has_name = |url: &str| certified_host(url).is_some();
        let mut houses = self.domains.iter();
        #[rustfmt::skip]
        let checks = [
            (self.https.is_none(), "acme", "cannot be used together with [https]: remove one of the two tables"),
            (is_alone, "acme", "serves a cluster of one node only. With further nodes or fronts, remove [acme], and leave HTTPS to a proxy or give each node a certificate in [https]"),
            (self.public_url.as_deref().is_some_and(has_name), "public_url", "with [acme], it must be https:// and a host name, as in https://tickets.example"),
            (houses.all(|it| has_name(&it.url.to_ascii_lowercase())), "domains", "with [acme], each `url` must be https:// and a host name"),
            (!acme.dir.as_os_str().is_empty(), "acme.dir", "must be a directory"),
            (acme.directory.parse().is_ok_and(is_https), "acme.directory", "must be a URL that starts with https://"),
            (acme.http != self.http, "acme.http", "must differ from `http`, which serves HTTPS"),
        ];
        match checks.into_iter().find(|(valid, ..)| !valid) {
            Some((_, field, reason)) => Err(ConfigError::Field {
                field,
                reason: reason.to_owned(),
            }),
            None => Ok(()),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::config::Peer;
    use crate::config::tests::with_lines;

    const SHOP: &str = "public_url = 'https://tickets.example'\nacme = { dir = 'certificates' }";

    #[test]
    fn acme_needs_a_host_name_and_excludes_certificate_files() {
        with_lines(SHOP).validate().expect("valid");
        let house = catalogue::text::id(1);
        let by_address = format!("domains = [{{ house = '{house}', url = 'https://192.0.2.1' }}]\nacme");
        for (from, to, field) in [
            ("https://tickets", "http://tickets", "public_url"),
            ("tickets.example", "192.0.2.1", "public_url"),
            ("tickets.example", "[::1]", "public_url"),
            ("tickets.example", "tickets..example", "public_url"),
            ("public_url", "#", "public_url"),
            ("acme", &by_address, "domains"),
            ("acme", "https = { cert = 'a', key = 'b' }\nacme", "acme"),
            ("certificates", "", "acme.dir"),
            (" }", ", directory = 'http://a.example' }", "acme.directory"),
            (" }", ", http = '127.0.0.1:8080' }", "acme.http"),
        ] {
            let error = with_lines(&SHOP.replace(from, to)).validate();
            let error = error.expect_err(to).to_string();
            assert!(error.starts_with(&format!("{field}: ")), "{to}: {error}");
        }
    }

    #[test]
    fn acme_is_refused_in_a_larger_cluster_with_the_alternatives() {
        let changes: [fn(&mut Config); 4] = [
            |config| {
                let addr = "n2:8090".to_owned();
                config.peers.push(Peer { id: 2, addr });
            },
            |config| config.join = true,
            |config| config.role = Role::Shard,
            |config| config.role = Role::Front,
        ];
        for change in changes {
            let mut config = with_lines(SHOP);
            change(&mut config);
            let error = config.check_acme().expect_err("not alone").to_string();
            let names_both = error.contains("a proxy") && error.contains("in [https]");
            assert!(names_both, "{error}");
        }
    }
}
