//! The structure of domain names: parents, the registrable domain, and the names that a list may have.

/// The host and each domain above it, the longest first.
pub fn with_parents(host: &str) -> impl Iterator<Item = &str> {
    std::iter::successors(Some(host), |name| parent(name))
}

fn parent(name: &str) -> Option<&str> {
    name.split_once('.').map(|(_, parent)| parent)
}

/// The domain of `host` that is directly below its ancestor `domain`.
pub(crate) fn child_of<'a>(domain: &str, host: &'a str) -> Option<&'a str> {
    with_parents(host).find(|name| parent(name) == Some(domain))
}

/// The domain that was bought from a registry, by the ICANN section of the Public Suffix List. `None` if the host is a
/// suffix itself.
///
/// The private section does not count, because it has services that give away subdomains.
pub(crate) fn registrable(host: &str) -> Option<&str> {
    let mut name = host;
    loop {
        let suffix = psl::suffix(name.as_bytes())?;
        let text = name.get(name.len().checked_sub(suffix.as_bytes().len())?..)?;
        if suffix.typ() != Some(psl::Type::Private) {
            return child_of(text, host);
        }
        name = parent(text)?;
    }
}

/// Why a name cannot be in a list. The text continues a sentence that begins with the name.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum Unlistable {
    #[error(
        "must be a domain in lower case, as in mail.example, without @ and wildcards. Write an international domain in punycode (xn--)"
    )]
    Malformed,
    #[error("is a public suffix, under which anyone may get a domain. List the domains themselves")]
    PublicSuffix,
}

/// Checks an entry of a list. Suffixes of both sections of the Public Suffix List are refused.
///
/// # Errors
/// The name would match no host, or the hosts of strangers.
pub fn check_listable(name: &str) -> Result<(), Unlistable> {
    let is_allowed = |byte: u8| matches!(byte, b'a'..=b'z' | b'0'..=b'9' | b'-');
    let is_label = |label: &str| (1..=63).contains(&label.len()) && label.bytes().all(is_allowed);
    if name.len() > 253 || !name.split('.').all(is_label) {
        return Err(Unlistable::Malformed);
    }
    match psl::domain(name.as_bytes()) {
        Some(_) => Ok(()),
        None => Err(Unlistable::PublicSuffix),
    }
}
