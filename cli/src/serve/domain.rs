//! The domain of a shop.

use std::net::{IpAddr, SocketAddr};
use std::num::NonZeroU16;
use std::str::FromStr;

use serde::{Deserialize, Serialize};

const HTTPS_PORT: u16 = 443;
const NAME_BYTES_MAX: usize = 253;
const LABEL_BYTES_MAX: usize = 63;

/// A host name in lower case, and the port at which browsers reach it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Domain {
    host: String,
    port: u16,
}

impl Domain {
    pub fn host(&self) -> &str {
        &self.host
    }

    pub fn port(&self) -> u16 {
        self.port
    }

    /// `host` or `host:port`, as browsers write it.
    pub fn authority(&self) -> String {
        match self.port {
            HTTPS_PORT => self.host.clone(),
            port => format!("{}:{port}", self.host),
        }
    }

    /// Without a slash at the end.
    pub fn url(&self) -> String {
        format!("https://{}", self.authority())
    }
}

impl FromStr for Domain {
    type Err = &'static str;

    fn from_str(text: &str) -> Result<Self, Self::Err> {
        if text.contains('/') {
            return Err("write only the domain, without https:// and a path, as in tickets.example");
        }
        if text.trim_matches(['[', ']']).parse::<IpAddr>().is_ok() || text.parse::<SocketAddr>().is_ok() {
            return Err(
                "a shop needs a domain, not an IP address. Point a name such as tickets.example at this machine",
            );
        }
        if text.contains('*') {
            return Err("a shop has one domain, not a wildcard. Write it as in tickets.example");
        }
        if !text.is_ascii() {
            return Err("write an international domain in its ASCII form (Punycode), as in xn--bhne-0ra.example");
        }
        let (host, port) = match text.split_once(':') {
            None => (text, HTTPS_PORT),
            Some((host, port)) => {
                let port = port.parse::<NonZeroU16>();
                let port = port.map_err(|_| "the port has to be a number from 1 to 65535")?;
                (host, port.get())
            }
        };
        let host = host.strip_suffix('.').unwrap_or(host).to_ascii_lowercase();
        // Browsers take a name that ends in a number for an IP address.
        let top_level = host.rsplit('.').next().unwrap_or_default();
        if host.len() > NAME_BYTES_MAX || !host.split('.').all(is_label) || !top_level.starts_with(char::is_alphabetic)
        {
            return Err("this is not a domain. A domain has letters, digits, hyphens and dots, as in tickets.example");
        }
        if !host.contains('.') {
            return Err(
                "write the whole domain, as in tickets.example. To try Usher without a domain, run `usher try`",
            );
        }
        Ok(Self { host, port })
    }
}

fn is_label(label: &str) -> bool {
    let is_permitted = |byte: u8| byte.is_ascii_alphanumeric() || byte == b'-';
    (1..=LABEL_BYTES_MAX).contains(&label.len())
        && label.bytes().all(is_permitted)
        && !label.starts_with('-')
        && !label.ends_with('-')
}
