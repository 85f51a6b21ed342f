//! Blocks of IP addresses, as in `10.0.0.0/8`.

use std::fmt;
use std::net::IpAddr;
use std::str::FromStr;

/// Providers of internet access give a household one IPv4 address or, usually, an IPv6 block of this size
/// (RIPE-690).
const IPV6_CLIENT_PREFIX: u32 = 56;

/// All addresses that begin with the same bits. IPv4 addresses mapped to IPv6 count as IPv4.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct AddressBlock {
    /// The lowest address of the block.
    first: IpAddr,
    /// Number of bits that all addresses have in common.
    prefix: u32,
}

impl AddressBlock {
    /// The block that counts as one client: a single IPv4 address, or 56 bits of an IPv6 address.
    pub fn of_client(address: IpAddr) -> Self {
        match address.to_canonical() {
            IpAddr::V4(_) => Self::around(address, 32),
            IpAddr::V6(_) => Self::around(address, IPV6_CLIENT_PREFIX),
        }
    }

    /// The block whose addresses one operator of a network can change between: `/24` of IPv4, `/56` of IPv6.
    pub fn of_network(address: IpAddr) -> Self {
        match address.to_canonical() {
            IpAddr::V4(_) => Self::around(address, 24),
            IpAddr::V6(_) => Self::around(address, IPV6_CLIENT_PREFIX),
        }
    }

    /// The bits that the addresses have in common.
    pub fn number(self) -> u128 {
        match self.first {
            IpAddr::V4(first) => u128::from(first.to_bits() >> (32 - self.prefix.max(1))),
            IpAddr::V6(first) => first.to_bits() >> (128 - self.prefix.max(1)),
        }
    }

    pub fn contains(self, address: IpAddr) -> bool {
        let same_family = self.first.is_ipv4() == address.to_canonical().is_ipv4();
        same_family && Self::around(address, self.prefix) == self
    }

    /// The block with this number of common bits that contains `address`.
    fn around(address: IpAddr, prefix: u32) -> Self {
        let first = match address.to_canonical() {
            IpAddr::V4(v4) => {
                let mask = u32::MAX.checked_shl(32 - prefix).unwrap_or(0);
                IpAddr::V4((v4.to_bits() & mask).into())
            }
            IpAddr::V6(v6) => {
                let mask = u128::MAX.checked_shl(128 - prefix).unwrap_or(0);
                IpAddr::V6((v6.to_bits() & mask).into())
            }
        };
        Self { first, prefix }
    }
}

/// Not an IP address, or one followed by `/` and a number of bits.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct InvalidBlock;

impl FromStr for AddressBlock {
    type Err = InvalidBlock;

    fn from_str(text: &str) -> Result<Self, InvalidBlock> {
        let (address, prefix) = match text.split_once('/') {
            Some((address, prefix)) => (address, Some(prefix)),
            None => (text, None),
        };
        let address: IpAddr = address.parse().map_err(|_| InvalidBlock)?;
        let bits = if address.is_ipv4() { 32 } else { 128 };
        let prefix = match prefix {
            Some(prefix) => prefix.parse().map_err(|_| InvalidBlock)?,
            None => bits,
        };
        // A mapped IPv4 address with a prefix could be meant either way.
        let is_mapped = address != address.to_canonical();
        match prefix <= bits && !is_mapped {
            true => Ok(Self::around(address, prefix)),
            false => Err(InvalidBlock),
        }
    }
}

impl fmt::Display for AddressBlock {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}/{}", self.first, self.prefix)
    }
}
