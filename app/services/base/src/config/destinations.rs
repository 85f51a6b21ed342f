//! The addresses to which webhooks may be sent. Organizers choose the URLs, so they must not reach the operator's
//! network.

use std::net::{IpAddr, Ipv4Addr, Ipv6Addr};
use std::sync::LazyLock;
use std::time::Duration;

use http::Uri;

use crate::address_block::AddressBlock;

/// Blocks of IANA's special-purpose registries that are not globally reachable, and multicast. IPv6 outside `2000::/3`
/// is refused as a whole, which covers unique local, link-local and multicast addresses and NAT64.
static NOT_PUBLIC: LazyLock<[AddressBlock; 19]> = LazyLock::new(|| {
    [
        "0.0.0.0/8",
        "10.0.0.0/8",
        "100.64.0.0/10",
        "127.0.0.0/8",
        // Azure's platform address, which only its virtual machines reach.
        "168.63.129.16",
        "169.254.0.0/16",
        "172.16.0.0/12",
        "192.0.0.0/24",
        "192.0.2.0/24",
        "192.88.99.0/24",
        "192.168.0.0/16",
        "198.18.0.0/15",
        "198.51.100.0/24",
        "203.0.113.0/24",
        "224.0.0.0/3",
        // With Teredo.
        "2001::/23",
        "2001:db8::/32",
        // 6to4.
        "2002::/16",
        "3fff::/20",
    ]
    .map(|block| block.parse().expect("the table has valid blocks"))
});

/// Destinations that the operator allows in addition to HTTPS to public addresses.
#[derive(Clone, Debug, Default)]
pub struct Destinations {
    pub allowed: Vec<AddressBlock>,
    pub allows_http: bool,
}

impl Destinations {
    pub fn allows_address(&self, address: IpAddr) -> bool {
        let is_in = |blocks: &[AddressBlock]| blocks.iter().any(|block| block.contains(address));
        let is_global = match address {
            IpAddr::V4(_) => true,
            IpAddr::V6(v6) => v6.segments()[0] >> 13 == 1,
        };
        is_in(&self.allowed) || (is_global && !is_in(&*NOT_PUBLIC))
    }

    /// Checks everything that needs no name resolution. The transport checks the resolved addresses of each connection.
    ///
    /// # Errors
    /// The reason, without any part of the URL.
    pub fn check_url(&self, url: &str) -> Result<Uri, &'static str> {
        const MALFORMED: &str = "a URL as in https://example.org/webhooks";
        if !url.bytes().all(|byte| byte.is_ascii_graphic()) {
            return Err("ASCII without spaces; percent-encode other characters");
        }
        if url.contains('#') {
            return Err("a URL without a fragment");
        }
        let uri: Uri = url.parse().map_err(|_| MALFORMED)?;
        match uri.scheme_str() {
            Some("https") => {}
            Some("http") if self.allows_http => {}
            _ => return Err("a URL that begins with https://"),
        }
        let authority = uri.authority().ok_or(MALFORMED)?;
        if authority.as_str().contains('@') {
            return Err("a URL without user name and password; verify the signature instead");
        }
        let host = authority.host();
        let has_port = authority.as_str().len() > host.len();
        if has_port && authority.port_u16().is_none_or(|port| port == 0) {
            return Err("a port from 1 to 65535");
        }
        let is_name = |byte: u8| byte.is_ascii_alphanumeric() || b"-._".contains(&byte);
        let address: Option<IpAddr> = match host.strip_prefix('[') {
            Some(rest) => {
                let v6 = rest.trim_end_matches(']').parse::<Ipv6Addr>();
                Some(v6.map_err(|_| MALFORMED)?.into())
            }
            None if host.is_empty() || !host.bytes().all(is_name) => return Err(MALFORMED),
            None => host.parse::<Ipv4Addr>().ok().map(IpAddr::from),
        };
        if address.is_none_or(|address| self.allows_address(address)) {
            Ok(uri)
        } else {
            Err("a public address; the operator can allow others in webhooks.allow")
        }
    }
}

/// Time for one attempt, from name resolution to the head of the answer.
pub const ATTEMPT_DEADLINE: Duration = Duration::from_secs(15);
