//! Names and email addresses for lists, decrypted for a few lines at a time.

use std::collections::HashMap;

use base::Context;
use ledger::{BuyerId, OrderId};
use sale::orders::answers::StoredAnswers;
use sale::orders::answers::stored::answers_of;
use sale::orders::contact::{self, Contact};

pub struct People<'a> {
    context: &'a Context,
    contacts: HashMap<(BuyerId, OrderId), Option<Contact>>,
    answers: HashMap<(BuyerId, OrderId), StoredAnswers>,
}

impl<'a> People<'a> {
    pub fn new(context: &'a Context) -> Self {
        Self {
            context,
            contacts: HashMap::new(),
            answers: HashMap::new(),
        }
    }

    /// Name and address; empty if they are not known.
    pub fn contact(&mut self, buyer: BuyerId, order: OrderId) -> (&str, &str) {
        let contact = self.contacts.entry((buyer, order));
        let contact = contact.or_insert_with(|| contact::order_contact(self.context, buyer, order));
        contact.as_ref().map_or(("", ""), |contact| {
            (contact.name.as_deref().unwrap_or_default(), &contact.email)
        })
    }

    /// Damaged answers are like none, so that the rest of the list can be read.
    pub fn answers(&mut self, buyer: BuyerId, order: OrderId) -> &StoredAnswers {
        let answers = self.answers.entry((buyer, order));
        answers.or_insert_with(|| answers_of(self.context, buyer, order).unwrap_or_default())
    }
}
