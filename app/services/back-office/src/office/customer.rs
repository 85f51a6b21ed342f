//! The person whom the box office serves, as the clerk has typed name and address.

use api_types::problem::Problem;
use base::Context;
use base::input::id_of_key;
use base::people::profile::Profile;
use base::text_fields::is_line;
use bytes::Bytes;
use ledger::{BuyerId, EventId};
use locale::Language;

pub(super) const NAME_CHARS_MAX: usize = 200;

pub(super) struct Customer {
    pub name: Option<String>,
    /// The person with the given address, and what was entered about them.
    account: Option<(BuyerId, Profile)>,
}

impl Customer {
    /// # Errors
    /// The field `name` or `email` is not valid. Both can be empty.
    pub fn read(
        context: &Context,
        name: Option<&str>,
        email: Option<&str>,
        language: Language,
    ) -> Result<Self, Problem> {
        let name = name.map(str::trim).filter(|name| !name.is_empty());
        if name.is_some_and(|name| !is_line(name, NAME_CHARS_MAX)) {
            let detail = format!("at most {NAME_CHARS_MAX} printable characters");
            return Err(Problem::field("name", detail));
        }
        let name = name.map(str::to_owned);
        let email = email.map(str::trim).filter(|email| !email.is_empty());
        let address = email.map(|email| context.recipient(email)).transpose();
        let address = address.map_err(|why| Problem::field("email", why.to_string()))?;
        let account = address.map(|address| {
            let mut profile = Profile::new(address.to_string(), language);
            profile.name.clone_from(&name);
            (context.config.people.person_id(&address), profile)
        });
        Ok(Self { name, account })
    }

    /// `None` without an address.
    pub fn person(&self) -> Option<BuyerId> {
        self.account.as_ref().map(|(person, _)| *person)
    }

    /// The buyer of the order that a request with this key opens. A customer without an email address gets a buyer id
    /// of their own.
    pub fn buyer(&self, event: EventId, key: &str) -> BuyerId {
        let walk_in = || BuyerId(id_of_key("usher walk-in 1", event.0, key));
        self.person().unwrap_or_else(walk_in)
    }

    /// The encrypted profile to store with the order ([`people::PeopleCommand::SetCustomer`]) before the person gets
    /// its seats.
    ///
    /// `None` without an address.
    pub fn sealed_profile(&self, context: &Context) -> Option<Bytes> {
        let (_, profile) = self.account.as_ref()?;
        Some(context.seal_profile(profile))
    }
}
