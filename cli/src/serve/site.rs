//! The addresses of a shop and the source of its certificate, from the command line.

use std::net::{Ipv4Addr, Ipv6Addr, SocketAddr};
use std::path::PathBuf;

use rustls::pki_types::CertificateDer;
use rustls::pki_types::pem::PemObject;
use serde::{Deserialize, Serialize};
use server::config::Config;

use super::directory::ShopDir;
use super::domain::Domain;
use crate::CliError;

#[derive(Debug, clap::Args)]
#[group(skip)]
pub struct Options {
    /// The domain at which buyers reach the shop, as in tickets.example.
    domain: Domain,
    /// Leave HTTPS to a proxy on this machine, and serve plain HTTP on loopback. The proxy has to send Host,
    /// X-Forwarded-For and X-Forwarded-Proto.
    #[arg(long, conflicts_with_all = ["redirect_listen", "acme_directory", "acme_ca"])]
    behind_proxy: bool,
    /// Take back the --behind-proxy of an earlier start, while the setup is unfinished.
    #[arg(long, conflicts_with = "behind_proxy")]
    not_behind_proxy: bool,
    /// Address for buyers. Default: port 443 of all addresses, or 127.0.0.1:8080 behind a proxy.
    #[arg(long, value_name = "ADDR", value_parser = parse_address)]
    listen: Option<SocketAddr>,
    /// Address for plain HTTP, which redirects and answers the certificate authority. Default: port 80 of all
    /// addresses.
    #[arg(long, value_name = "ADDR", value_parser = parse_address)]
    redirect_listen: Option<SocketAddr>,
    /// Address for operators. Default: 127.0.0.1:8091.
    #[arg(long, value_name = "ADDR", value_parser = parse_address)]
    admin: Option<SocketAddr>,
    /// Address for other nodes. Default: 127.0.0.1:8090.
    #[arg(long, value_name = "ADDR", value_parser = parse_address)]
    peer: Option<SocketAddr>,
    /// The ACME directory of another certificate authority than Let's Encrypt.
    #[arg(long, value_name = "URL", value_parser = parse_https_url)]
    acme_directory: Option<String>,
    /// A root certificate (PEM) with which that directory's own HTTPS is verified.
    #[arg(long, value_name = "FILE", value_parser = parse_certificate_file)]
    acme_ca: Option<PathBuf>,
    /// Base URL of a stand-in for Stripe's API, for tests.
    #[arg(long, value_name = "URL", hide = true)]
    stripe_api: Option<String>,
}

/// [`Options`] with the values of earlier starts and the defaults filled in. `None` leaves the default to the settings.
#[derive(Clone, Serialize, Deserialize)]
pub struct Site {
    pub domain: Domain,
    pub behind_proxy: bool,
    pub listen: SocketAddr,
    pub redirect_listen: Option<SocketAddr>,
    pub admin: SocketAddr,
    pub peer: SocketAddr,
    pub acme_directory: Option<String>,
    pub acme_ca: Option<PathBuf>,
    pub stripe_api: Option<String>,
}

impl Options {
    /// A flag that is left out keeps its value in `former`.
    pub fn site(&self, former: Option<&Site>) -> Result<Site, CliError> {
        let was_behind_proxy = former.is_some_and(|it| it.behind_proxy);
        let behind_proxy = self.behind_proxy || was_behind_proxy && !self.not_behind_proxy;
        let asks_for_acme = self.redirect_listen.is_some() || self.acme_directory.is_some() || self.acme_ca.is_some();
        if behind_proxy && asks_for_acme {
            return Err(CliError::Invalid(
                "an earlier start had --behind-proxy, so --redirect-listen, --acme-directory and --acme-ca have no effect. Leave them out, or add --not-behind-proxy".to_owned(),
            ));
        }
        // The default follows the domain's port, and an address for plain HTTP does not suit HTTPS.
        let chosen = former
            .filter(|it| it.behind_proxy == behind_proxy && it.listen != default_listen(&it.domain, behind_proxy));
        let listen = self.listen.or(chosen.map(|it| it.listen));
        let listen = listen.unwrap_or(default_listen(&self.domain, behind_proxy));
        if behind_proxy && !listen.ip().is_loopback() {
            return Err(CliError::Invalid(format!(
                "--listen {listen}: behind a proxy the shop serves plain HTTP, so it listens on loopback only, as in 127.0.0.1:8080"
            )));
        }
        let admin = self.admin.or(former.map(|it| it.admin));
        let peer = self.peer.or(former.map(|it| it.peer));
        Ok(Site {
            domain: self.domain.clone(),
            behind_proxy,
            listen,
            redirect_listen: self.redirect_listen.or_else(|| former?.redirect_listen),
            admin: admin.unwrap_or(loopback(8091)),
            peer: peer.unwrap_or(loopback(8090)),
            acme_directory: self.acme_directory.clone().or_else(|| former?.acme_directory.clone()),
            acme_ca: self.acme_ca.clone().or_else(|| former?.acme_ca.clone()),
            stripe_api: self.stripe_api.clone().or_else(|| former?.stripe_api.clone()),
        })
    }

    /// Refuses a domain or a flag that the settings of an open shop contradict. A flag that is left out contradicts
    /// nothing.
    pub fn check_against(&self, config: &Config, dir: &ShopDir) -> Result<(), CliError> {
        let file = dir.settings();
        let (file, url) = (file.display(), config.shop_url());
        if !config.is_shop_at(&self.domain.url()) {
            return Err(CliError::Invalid(format!(
                "this directory has the shop {url}, not {}. Start it with its domain, or choose another --dir for a new shop. To move the shop, change `public_url` in {file}",
                self.domain.authority()
            )));
        }
        let acme = config.acme.as_ref();
        #[rustfmt::skip]
        let flags = [
            ("--behind-proxy", "acme", self.behind_proxy && acme.is_some()),
            ("--behind-proxy", "https", self.behind_proxy && config.https.is_some()),
            ("--not-behind-proxy", "acme", self.not_behind_proxy && acme.is_none() && config.https.is_none()),
            ("--listen", "http", differs(&self.listen, Some(&config.http))),
            ("--redirect-listen", "acme.http", differs(&self.redirect_listen, acme.map(|it| &it.http))),
            ("--admin", "admin", differs(&self.admin, Some(&config.admin))),
            ("--peer", "peer", differs(&self.peer, Some(&config.peer))),
            ("--acme-directory", "acme.directory", differs(&self.acme_directory, acme.map(|it| &it.directory))),
            ("--acme-ca", "acme.ca", differs(&self.acme_ca, acme.and_then(|it| it.ca.as_ref()))),
        ];
        match flags.into_iter().find(|(.., differs)| *differs) {
            None => Ok(()),
            Some((flag, setting, _)) => Err(CliError::Invalid(format!(
                "{flag} contradicts the setting `{setting}` in {file}. The shop is set up, so that file decides: leave the flag out, or change the setting"
            ))),
        }
    }
}

fn loopback(port: u16) -> SocketAddr {
    (Ipv4Addr::LOCALHOST, port).into()
}

fn default_listen(domain: &Domain, behind_proxy: bool) -> SocketAddr {
    if behind_proxy {
        loopback(8080)
    } else {
        (Ipv6Addr::UNSPECIFIED, domain.port()).into()
    }
}

fn differs<T: PartialEq>(given: &Option<T>, stored: Option<&T>) -> bool {
    given.is_some() && given.as_ref() != stored
}

fn parse_address(text: &str) -> Result<SocketAddr, &'static str> {
    let address = text.parse::<SocketAddr>().ok();
    let address = address.filter(|address| address.port() != 0);
    address.ok_or("expected an IP address and a port, as in 127.0.0.1:8080 or [::]:8443")
}

fn parse_https_url(text: &str) -> Result<String, &'static str> {
    match text.parse::<http::Uri>() {
        Ok(url) if url.scheme_str() == Some("https") => Ok(text.to_owned()),
        _ => Err("expected a URL that begins with https://"),
    }
}

/// Returns the absolute path, because the settings must not depend on the working directory.
fn parse_certificate_file(text: &str) -> Result<PathBuf, String> {
    CertificateDer::from_pem_file(text).map_err(|error| format!("cannot read a certificate (PEM) from it: {error}"))?;
    std::path::absolute(text).map_err(|error| error.to_string())
}
