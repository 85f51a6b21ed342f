//! Blocks of IP addresses, as in `10.0.0.0/8`.

use std::fmt;
use std::net::IpAddr;
use std::str::FromStr;

use ipnet::IpNet;

/// Providers of internet access give a household one IPv4 address or, usually, an IPv6 block of this size
/// (RIPE-690).
const IPV6_CLIENT_PREFIX: u8 = 56;

/// All addresses that begin with the same bits. IPv4 addresses mapped to IPv6 count as IPv4.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct AddressBlock(IpNet);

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
        let host_bits = self.0.max_prefix_len() - self.0.prefix_len().max(1);
        match self.0.network() {
            IpAddr::V4(first) => u128::from(first.to_bits() >> host_bits),
            IpAddr::V6(first) => first.to_bits() >> host_bits,
        }
    }

    pub fn contains(self, address: IpAddr) -> bool {
        self.0.contains(&address.to_canonical())
    }

    /// The block with this number of common bits that contains `address`.
    fn around(address: IpAddr, prefix: u8) -> Self {
        Self(IpNet::new_assert(address.to_canonical(), prefix).trunc())
    }
}

/// Not an IP address, or one followed by `/` and a number of bits.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct InvalidBlock;

impl FromStr for AddressBlock {
    type Err = InvalidBlock;

    fn from_str(text: &str) -> Result<Self, InvalidBlock> {
        let block = if text.contains('/') {
            text.parse::<IpNet>().ok()
        } else {
            text.parse::<IpAddr>().ok().map(IpNet::from)
        };
        // A mapped IPv4 address with a prefix could be meant either way.
        let block = block.filter(|block| block.addr() == block.addr().to_canonical());
        block.map(|block| Self(block.trunc())).ok_or(InvalidBlock)
    }
}

impl fmt::Display for AddressBlock {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.0.fmt(f)
    }
}
