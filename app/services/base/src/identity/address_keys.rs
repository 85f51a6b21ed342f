//! The keyed hashes of an email address by which sales recognize one person behind several accounts (ADR 0156).

use std::num::NonZeroU128;

use ledger::BuyerId;
use ledger::events::EventRules;
use ledger::queue::{GroupTag, Mailbox};
use mail_domains::MailDomains;
use people::address::Address;
use people::secrets::PeopleSecrets;

use crate::config::ApiConfig;

/// A session's token carries these, because a front cannot read the profile. The default is that of a caller without an
/// address.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct AddressKeys {
    /// The id of the address without its +tag; `None` if that is the account's id.
    pub mailbox: Option<BuyerId>,
    /// The hash of the domain that names the address's group; `None` at a listed provider or university.
    pub domain: Option<NonZeroU128>,
}

impl AddressKeys {
    pub fn of(address: &Address, secrets: &PeopleSecrets, domains: &MailDomains) -> Self {
        let group = domains.group(address.domain());
        Self {
            mailbox: secrets.mailbox_id(address),
            domain: group.and_then(|domain| NonZeroU128::new(secrets.domain_id(domain))),
        }
    }

    /// The mailbox and the group in the waiting room with these rules.
    pub fn in_room(self, rules: &EventRules) -> Mailbox {
        let Some((_, key)) = rules.public_draw().filter(|_| rules.has_groups()) else {
            return Mailbox::default();
        };
        let group = self.domain.map(|domain| GroupTag::new(key, domain.get()));
        Mailbox {
            id: self.mailbox,
            group: group.unwrap_or_default(),
        }
    }
}

impl ApiConfig {
    pub fn address_keys(&self, address: &Address) -> AddressKeys {
        AddressKeys::of(address, &self.people, &self.mail_domains)
    }

    /// The tag of the group that `domain` names; `None` if the rules have no groups.
    pub fn group_tag(&self, rules: &EventRules, domain: &str) -> Option<GroupTag> {
        let (_, key) = rules.public_draw().filter(|_| rules.has_groups())?;
        Some(GroupTag::new(key, self.people.domain_id(domain)))
    }
}
