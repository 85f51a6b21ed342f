//! Owners of the domains of email addresses, for the draw of a waiting room and for the fraud review.
//!
//! The owner of a private domain has any number of addresses, so they form one *group*. Providers and universities give
//! addresses to unrelated people, and have no group. A listed domain thus has unlimited entries in a draw:
//! `data/README.md` says what may be listed.
//!
//! Hosts are in lower-case ASCII (punycode). A lookup allocates nothing.

pub mod names;
mod sorted_lines;

use std::collections::BTreeSet;

use names::{Unlistable, check_listable, child_of, registrable, with_parents};
use sorted_lines::SortedLines;

const PROVIDERS: SortedLines = SortedLines(include_str!("../data/providers.txt"));
const UNIVERSITIES: SortedLines = SortedLines(include_str!("../data/universities.txt"));
/// Subdomains of listed universities at which strangers can get addresses.
const EXCEPTIONS: SortedLines = SortedLines(include_str!("../data/university-exceptions.txt"));
/// Reserved by RFC 2606. They count as providers, because tests and trials use them for unrelated buyers.
const EXAMPLES: [&str; 3] = ["example.com", "example.net", "example.org"];

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Owner {
    Provider,
    University,
    /// A person, a family or a company, also with a subdomain at a provider.
    Private,
}

/// The built-in lists, and the operator's additions. The default has no additions.
#[derive(Clone, Debug, Default)]
pub struct MailDomains {
    providers: BTreeSet<String>,
    universities: BTreeSet<String>,
}

impl MailDomains {
    /// # Errors
    /// The domain cannot be listed, and is not added.
    pub fn add_provider(&mut self, domain: &str) -> Result<(), Unlistable> {
        check_listable(domain)?;
        self.providers.insert(domain.to_owned());
        Ok(())
    }

    /// Adds a domain with all its subdomains, also those that the built-in list leaves out.
    ///
    /// # Errors
    /// The domain cannot be listed, and is not added.
    pub fn add_university(&mut self, domain: &str) -> Result<(), Unlistable> {
        check_listable(domain)?;
        self.universities.insert(domain.to_owned());
        Ok(())
    }

    /// A provider matches exactly, and a university with its subdomains.
    pub fn owner(&self, host: &str) -> Owner {
        if self.is_provider(host) {
            Owner::Provider
        } else if self.is_university(host) {
            Owner::University
        } else {
            Owner::Private
        }
    }

    /// The domain that names the host's group: a customer's subdomain at a provider, or else the registrable domain.
    /// `None` for providers and universities.
    pub fn group<'a>(&self, host: &'a str) -> Option<&'a str> {
        if self.owner(host) != Owner::Private {
            return None;
        }
        let parents = with_parents(host).skip(1);
        let group = match parents.filter(|name| self.is_provider(name)).last() {
            Some(provider) => child_of(provider, host),
            None => registrable(host),
        };
        Some(group.unwrap_or(host))
    }

    fn is_provider(&self, host: &str) -> bool {
        PROVIDERS.contains(host) || EXAMPLES.contains(&host) || self.providers.contains(host)
    }

    fn is_university(&self, host: &str) -> bool {
        let names = || with_parents(host);
        names().any(|name| self.universities.contains(name))
            || (names().any(|name| UNIVERSITIES.contains(name)) && !names().any(|name| EXCEPTIONS.contains(name)))
    }
}
