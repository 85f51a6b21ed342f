//! The setting `domains`: a domain for each house that has one (ADR 0141).

use base::config::domains::{Domain, Domains, host_of};
use catalogue::text;
use people::HouseId;
use serde::{Deserialize, Serialize};

use crate::config::{Config, ConfigError};

#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct HouseDomain {
    /// The house's id.
    pub house: String,
    pub url: String,
}

impl Config {
    /// # Errors
    /// The first entry that cannot be used, with the reason.
    pub fn house_domains(&self) -> Result<Domains, ConfigError> {
        let mut domains = Domains::default();
        for entry in &self.domains {
            let added = self.house_domain(entry).and_then(|it| domains.add(it));
            added.map_err(|why| ConfigError::Field {
                field: "domains",
                reason: format!("`{:.300}`: {why}", entry.url),
            })?;
        }
        Ok(domains)
    }

    fn house_domain(&self, entry: &HouseDomain) -> Result<Domain, String> {
        let house = text::parse_id(&entry.house).ok_or("`house` must be the id of a house")?;
        let domain = Domain::new(HouseId(house), &entry.url).ok_or(
            "`url` must be scheme and host without a path, as in https://tickets.house.example, with Punycode for other letters",
        )?;
        let own = self.shop_url();
        let why = if self.public_url.is_none() && !self.dev {
            "public_url must be set: staff sign in there, and payments return through it"
        } else if host_of(&own).is_some_and(|host| host == domain.host) {
            "this is the host of public_url, which all houses share"
        } else if own.starts_with("https://") && !domain.url.starts_with("https://") {
            "`url` must start with https://, as public_url does"
        } else {
            return Ok(domain);
        };
        Err(why.to_owned())
    }
}
