//! Web origins (RFC 6454), which are compared as browsers write them: `https://tickets.example:443` is
//! `https://tickets.example`.
//!
//! Links are built from a setting's text instead. Identity providers compare their redirect URI letter by letter, and
//! so do payment providers with the return URL of a repeated request.

use std::fmt;
use std::net::IpAddr;

use url::{Host, Position, Url};

/// The scheme `http` or `https`, a host and a port. It is displayed as in the header `Origin`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Origin(Url);

impl Origin {
    /// `None` for another scheme, and for a URL with credentials, a path, a query or a fragment.
    pub fn parse(text: &str) -> Option<Self> {
        let url = Url::parse(text).ok()?;
        let is_bare =
            url[Position::BeforeUsername..Position::BeforeHost].is_empty() && &url[Position::BeforePath..] == "/";
        (is_bare && matches!(url.scheme(), "http" | "https")).then_some(Self(url))
    }

    /// As [`Self::parse`], for a setting whose text becomes the beginning of links or part of a header. It must be in
    /// lower case and ASCII, and have no slash at the end.
    pub fn parse_setting(text: &str) -> Option<Self> {
        let origin = Self::parse(text)?;
        let authority = text.strip_prefix(&origin.0[..Position::BeforeHost])?;
        let is_plain = |byte| matches!(byte, b'a'..=b'z' | b'0'..=b'9' | b'.' | b'-' | b':' | b'[' | b']');
        authority.bytes().all(is_plain).then_some(origin)
    }

    pub fn is_https(&self) -> bool {
        self.0.scheme() == "https"
    }

    /// In lower case. An IPv6 address has its brackets.
    pub fn host(&self) -> &str {
        &self.0[Position::BeforeHost..Position::AfterHost]
    }

    /// The host, and the port unless it is the scheme's default.
    pub fn authority(&self) -> &str {
        &self.0[Position::BeforeHost..Position::AfterPort]
    }

    /// `None` if the host is a name.
    pub fn address(&self) -> Option<IpAddr> {
        match self.0.host()? {
            Host::Domain(_) => None,
            Host::Ipv4(address) => Some(address.into()),
            Host::Ipv6(address) => Some(address.into()),
        }
    }

    /// The same scheme and port at another host. `None` if `host` is invalid.
    pub fn with_host(mut self, host: &str) -> Option<Self> {
        self.0.set_host(Some(host)).ok()?;
        Some(self)
    }

    /// Whether a request with this `Host` header is addressed to this origin. The scheme is unknown behind a proxy, and
    /// not compared.
    pub fn matches_host_header(&self, header: &str) -> bool {
        Self::parse(&format!("{}://{header}", self.0.scheme())).as_ref() == Some(self)
    }
}

impl fmt::Display for Origin {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.0[..Position::AfterPort])
    }
}
