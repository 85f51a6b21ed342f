//! The setting `domains`: a domain for each house that has one (ADR 0141).

use base::config::domains::{Domain, Domains};
use base::origin::Origin;
use catalogue::text;
use people::HouseId;
use serde::{Deserialize, Serialize};

use super::{Config, ConfigError};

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
        } else if Origin::parse(&own).is_some_and(|own| own.host() == domain.host) {
            "this is the host of public_url, which all houses share"
        } else if own.starts_with("https://") && !domain.url.starts_with("https://") {
            "`url` must start with https://, as public_url does"
        } else {
            return Ok(domain);
        };
        Err(why.to_owned())
    }
}

#[cfg(test)]
mod tests {
    use crate::config::tests::with;

    #[test]
    fn a_domain_belongs_to_one_house_and_a_refusal_names_the_cause() {
        let [one, two] = [1, 2].map(catalogue::text::id);
        let add = |own: &str, house: &str, url: &str| {
            let first = format!("{{ house = '{one}', url = 'https://one.example' }}");
            let domains = format!("domains = [{first}, {{ house = '{house}', url = '{url}' }}]");
            with("node_id = 1", &format!("node_id = 1\n{own}\n{domains}"))
        };
        let own = "public_url = 'https://tickets.example'";
        add(own, &two, "https://two.example:8443").expect("valid");
        let taken = format!("one.example is already the domain of the house {one}");
        for (own, house, url, cause) in [
            (own, &*two, "https://ONE.example:8443", &*taken),
            (own, &*one, "https://two.example", "already has the domain one.example"),
            (own, &*two, "https://tickets.example:444", "the host of public_url"),
            (own, &*two, "http://two.example", "must start with https://"),
            (own, &*two, "https://two.example/", "without a path"),
            (own, &*two, "https://user@two.example", "without a path"),
            (own, &*two, "https://*.example", "without a path"),
            (own, &*two, "https://bühne.example", "Punycode"),
            (own, "two", "https://two.example", "the id of a house"),
            ("", &*two, "https://two.example", "public_url must be set"),
        ] {
            let error = add(own, house, url).expect_err(url);
            assert!(error.contains("domains") && error.contains(cause), "{error}");
        }
    }
}
