//! The domains that the operator has assigned to houses (ADR 0141).

use std::collections::BTreeMap;
use std::sync::Arc;

use catalogue::text;
use people::HouseId;

use crate::origin::Origin;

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

impl Domain {
    /// `None` unless `url` is an origin whose host has only ASCII letters, digits and hyphens between its dots.
    pub fn new(house: HouseId, url: &str) -> Option<Self> {
        let url = url.to_ascii_lowercase();
        let host = Origin::parse_setting(&url)?.host().to_owned();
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
