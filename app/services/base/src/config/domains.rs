//! The domains that the operator has assigned to houses (ADR 0141).

use std::collections::BTreeMap;
use std::sync::Arc;

use catalogue::text;
use http::Uri;
use people::HouseId;

/// The address at which the shop shows only one house.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Domain {
    pub house: HouseId,
    /// Scheme, host and optional port, in lower case, as in `https://tickets.house.example`.
    pub url: String,
    /// The host of `url`, without a port.
    pub host: String,
}

/// A house has at most one domain, and a host belongs to one house.
#[derive(Debug, Default)]
pub struct Domains {
    by_host: BTreeMap<String, Arc<Domain>>,
    by_house: BTreeMap<HouseId, Arc<Domain>>,
}

/// The host of a URL that has only a scheme, a host and an optional port, in lower case.
pub fn host_of(url: &str) -> Option<String> {
    let (scheme, authority) = url.split_once("://")?;
    let host = url.parse::<Uri>().ok()?.host()?.to_ascii_lowercase();
    let has_port = |port: &str| port.parse::<u16>().is_ok();
    let rest = authority.get(host.len()..)?;
    let is_origin = rest.is_empty() || rest.strip_prefix(':').is_some_and(has_port);
    (is_origin && matches!(scheme, "http" | "https")).then_some(host)
}

impl Domain {
    /// `None` unless `url` is an origin whose host has only ASCII letters, digits and hyphens between its dots.
    pub fn new(house: HouseId, url: &str) -> Option<Self> {
        let url = url.to_ascii_lowercase();
        let host = host_of(&url)?;
        let is_plain = |byte: u8| byte.is_ascii_alphanumeric() || byte == b'-';
        let is_label = |label: &str| (1..64).contains(&label.len()) && label.bytes().all(is_plain);
        let is_name = host.len() <= 253 && host.split('.').all(is_label);
        is_name.then_some(Self { house, url, host })
    }
}

impl Domains {
    /// # Errors
    /// The reason, if the host or the house has been added before.
    pub fn add(&mut self, domain: Domain) -> Result<(), String> {
        if let Some(known) = self.by_host.get(&domain.host) {
            let (host, house) = (&known.host, text::id(known.house.0));
            return Err(format!("{host} is already the domain of the house {house}"));
        }
        if let Some(known) = self.by_house.get(&domain.house) {
            let (host, house) = (&known.host, text::id(known.house.0));
            return Err(format!("the house {house} already has the domain {host}"));
        }
        let domain = Arc::new(domain);
        self.by_host.insert(domain.host.clone(), domain.clone());
        self.by_house.insert(domain.house, domain);
        Ok(())
    }

    pub fn is_empty(&self) -> bool {
        self.by_host.is_empty()
    }

    pub fn all(&self) -> impl Iterator<Item = &Arc<Domain>> {
        self.by_host.values()
    }

    pub fn of_house(&self, house: HouseId) -> Option<&Arc<Domain>> {
        self.by_house.get(&house)
    }

    /// The domain that a `Host` header names. The port is ignored, because proxies remove or change it.
    pub fn of_host(&self, header: &str) -> Option<&Arc<Domain>> {
        let host = header.split(':').next()?.trim_end_matches('.');
        self.by_host.get(&host.to_ascii_lowercase())
    }
}
