//! The name and the email address that a house may see of a person.

use base::Context;
use base::people::profile::Profile;
use catalogue::backend::read_people;
use ledger::{BuyerId, OrderId};

/// A person's contact details.
#[derive(Default)]
pub struct Contact {
    pub name: Option<String>,
    /// The email address; empty if it is not known.
    pub email: String,
}

impl Contact {
    /// The name to display: the person's name, or else their email address.
    pub fn called(self) -> String {
        self.name.unwrap_or(self.email)
    }
}

/// The name and email address in a person's own profile. For the customer of an order, use [`order_contact`] instead.
///
/// `None` if the person has no account, or if the profile cannot be decrypted, which is logged.
pub fn contact(context: &Context, buyer: BuyerId) -> Option<Contact> {
    let person = read_people(&*context.backend, |people, _| people.person(buyer).cloned())?;
    context.open_profile(&person.profile).ok().map(contact_of)
}

/// The name and email address of a buyer or ticket holder, as they are shown for one order. They can differ from the
/// person's own profile, see [`Context::order_profile`].
pub fn order_contact(context: &Context, person: BuyerId, order: OrderId) -> Option<Contact> {
    context.order_profile(person, order).ok()?.map(contact_of)
}

fn contact_of(Profile { name, email, .. }: Profile) -> Contact {
    Contact { name, email }
}
