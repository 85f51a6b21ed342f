//! Check that the shop's addresses lead to this shop.
//!
//! Behind a proxy or NAT, an address says nothing about that. So each URL is asked for the public keys of its tickets,
//! which are derived from the cluster's secret. Every address of its host is asked, because browsers and Let's Encrypt
//! may use any of them.

use std::collections::BTreeSet;
use std::net::{IpAddr, Ipv6Addr, UdpSocket};
use std::sync::Arc;
use std::time::Duration;

use base::config::ApiConfig;
use base::keys::TicketKeys;
use futures::future::join_all;
use http::Uri;
use server::config::Config;
use service_client::{AddressFilter, Answer, Client, Limits, Request};

use super::finding::Finding;
use super::target::{CORRECT_SETTINGS, Target};

const KEYS_PATH: &str = "/.well-known/usher-ticket-keys.json";
const LIMITS: Limits = Limits {
    deadline: Duration::from_secs(10),
    calls_max: 1,
    answer_bytes_max: 1 << 20,
};

pub async fn check(target: Arc<Target>) -> Vec<Finding> {
    let config = &target.config;
    if config.public_url.is_none() && !config.dev {
        let text = "public_url is not set, so emails have no links";
        return vec![Finding::warning("dns", text, CORRECT_SETTINGS)];
    }
    let keys = match ticket_keys(config) {
        Ok(keys) => keys,
        Err(error) => return vec![Finding::failed("dns", error, CORRECT_SETTINGS)],
    };
    let houses = config.domains.iter().map(|domain| domain.url.clone());
    let urls: Vec<String> = [config.shop_url()].into_iter().chain(houses).collect();
    let expected = ExpectedShop {
        keys,
        is_running: target.is_running,
        is_set_up: target.is_set_up,
    };
    let findings = join_all(urls.iter().map(|url| expected.check_url(url))).await;
    findings.into_iter().flatten().collect()
}

fn ticket_keys(config: &Config) -> Result<Vec<u8>, String> {
    let secret = config.root_secret().map_err(|error| error.to_string())?;
    let api = ApiConfig::from_secret(&config.origin_cluster_id().to_string(), &secret, config.dev);
    Ok(TicketKeys::new(&api.ticket_keys)?.document().to_vec())
}

/// What the addresses have to lead to.
pub struct ExpectedShop {
    /// The document with the public keys of its tickets.
    pub keys: Vec<u8>,
    pub is_running: bool,
    pub is_set_up: bool,
}

impl ExpectedShop {
    async fn check_url(&self, url: &str) -> Vec<Finding> {
        match resolve(url).await {
            Ok(addresses) => self.check_addresses(url, &addresses).await,
            Err(error) => {
                let remedy =
                    "create an A or AAAA record for it, with the public address of this machine or of its proxy";
                vec![Finding::failed("dns", format!("{url} has no address: {error}"), remedy)]
            }
        }
    }

    /// One finding for each address of the URL's host.
    pub async fn check_addresses(&self, url: &str, addresses: &[IpAddr]) -> Vec<Finding> {
        let has_others = addresses.len() > 1;
        join_all(
            addresses
                .iter()
                .map(|address| self.check_address(url, *address, has_others)),
        )
        .await
    }

    async fn check_address(&self, url: &str, address: IpAddr, has_others: bool) -> Finding {
        let place = format!("{url} ({address})");
        let unavailable = |why: String| {
            if self.is_running {
                Finding::failed(
                    "dns",
                    format!("{place} does not show this shop: {why}"),
                    "compare the address with this machine's, and check the certificate, the firewall and any proxy",
                )
            } else {
                Finding::warning(
                    "dns",
                    format!("{place} does not answer while the node is stopped"),
                    "start the node, and check again",
                )
            }
        };
        // Some outgoing proxies accept only names, so an address is forced only if there is a choice.
        match get_keys(url, has_others.then_some(address)).await {
            Ok(answer) if answer.body == self.keys => Finding::ok("dns", format!("{place} leads to this shop")),
            // The server of the setup has no keys to show.
            Ok(answer) if answer.status == 503 && !self.is_set_up && self.is_running => {
                Finding::ok("dns", format!("{place} answers like a shop that is being set up"))
            }
            Ok(answer) if answer.status >= 500 => unavailable(format!("it answers {}", answer.status)),
            Ok(answer) => Finding::failed(
                "dns",
                format!("{place} leads to another site or shop (status {})", answer.status),
                "correct or delete the DNS record with this address, or correct the proxy's target",
            ),
            Err(_) if has_others && lacks_ipv6_route(address) => Finding::not_checked(
                "dns",
                format!("{place} cannot be asked, because this machine has no IPv6 route to it"),
                "delete this AAAA record, unless a proxy of the shop has the address. Let's Encrypt and many buyers prefer IPv6",
            ),
            Err(error) => unavailable(error),
        }
    }
}

/// The addresses of a URL's host: at least one, and those of IPv4 first.
async fn resolve(url: &str) -> Result<Vec<IpAddr>, String> {
    let uri = url.parse::<Uri>().map_err(|error| error.to_string())?;
    let host = uri.host().unwrap_or_default().trim_matches(['[', ']']);
    let found = tokio::net::lookup_host((host.to_owned(), 0)).await;
    let found = found.map_err(|error| error.to_string())?;
    let addresses: BTreeSet<IpAddr> = found.map(|address| address.ip()).collect();
    // These names have no records to correct, and clients try both loopback addresses.
    let is_local = host.rsplit('.').next() == Some("localhost");
    let count = if is_local { 1 } else { addresses.len() };
    if addresses.is_empty() {
        Err("the answer is empty".to_owned())
    } else {
        Ok(addresses.into_iter().take(count).collect())
    }
}

/// Connecting a UDP socket only chooses a route, and sends nothing.
fn lacks_ipv6_route(address: IpAddr) -> bool {
    let connect = |socket: UdpSocket| socket.connect((address, 443));
    address.is_ipv6() && UdpSocket::bind((Ipv6Addr::UNSPECIFIED, 0)).and_then(connect).is_err()
}

async fn get_keys(url: &str, address: Option<IpAddr>) -> Result<Answer, String> {
    let uri = url.parse::<Uri>().map_err(|error| error.to_string())?;
    let mut client = Client::new(&uri, &service_client::system_trust(None)?, LIMITS)?;
    if let Some(address) = address {
        client = client.with_filter(AddressFilter::only(address));
    }
    let answer = client.call(&Request::get(KEYS_PATH)).await;
    answer.map_err(|error| error.to_string())
}
