//! The billing addresses (*recipients*) of an order's invoices, and their encrypted form in the people's store.
//!
//! They are stored as a list. A single plain address, as it was stored below cluster version 5, is read too.

use api_types::problem::{Code, Problem};
use api_types::receipts::Address;
use base::Context;
use bytes::Bytes;
use ledger::orders::Order;
use locale::Language;
use people::secrets::Purpose;
use serde::{Deserialize, Serialize};

#[derive(Clone, Serialize, Deserialize)]
pub struct Recipient {
    pub address: Address,
    /// Whether the PDF invoices for this billing address state unit prices without tax. It is `false` for an address
    /// that was saved below cluster version 5, so that invoices which were already issued do not change.
    pub has_net_prices: bool,
    /// The buyer's contact details as the invoices print them. They are stored when an invoice is first downloaded.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub contact: Option<Contact>,
}

/// The part of the buyer's profile that is printed on a company's invoices. Like the billing address, it is kept even
/// if the buyer's personal data is erased.
#[derive(Clone, Serialize, Deserialize)]
pub struct Contact {
    /// The buyer's email address; empty if there was none.
    pub email: String,
    #[serde(flatten, with = "locale::stored")]
    pub language: Language,
}

/// An order's billing recipients, indexed by [`Reissue::recipient`](ledger::invoices::Reissue::recipient). An entry is
/// `None` if its address is no longer stored.
#[derive(Clone, Default, Serialize, Deserialize)]
pub struct Recipients(Vec<Option<Recipient>>);

/// The number of the billing recipient to whom an order's new documents are addressed; 0 for the first.
pub fn current(order: &Order) -> u8 {
    order.invoice().map_or(0, |invoice| invoice.recipient())
}

impl Recipients {
    /// The version of the newest address, whose invoice can still be in flight.
    pub fn version(&self) -> u64 {
        let newest = self.0.last().and_then(Option::as_ref);
        base::versions::of_content(&serde_json::json!(newest.map(|it| &it.address)))
    }

    pub fn get(&self, number: u8) -> Option<&Recipient> {
        self.0.get(usize::from(number))?.as_ref()
    }

    /// Iterates over an order's invoice recipients for which the buyer's contact details are not stored yet. Each
    /// recipient is returned with its index in the order's list of recipients. Indexes above `last` are skipped.
    pub fn without_contact(&mut self, last: u8) -> impl Iterator<Item = (u8, &mut Recipient)> {
        let all = (0..=last).zip(&mut self.0);
        let stored = all.filter_map(|(number, it)| Some((number, it.as_mut()?)));
        stored.filter(|(_, it)| it.contact.is_none())
    }

    /// Stores `recipient` as the order's billing recipient with the index `number`, and removes all recipients with
    /// higher indexes. The removed recipients have never appeared on an invoice.
    pub fn set_last(&mut self, number: u8, recipient: Recipient) {
        self.0.resize(usize::from(number), None);
        self.0.push(Some(recipient));
    }

    pub fn into_addresses(self) -> impl Iterator<Item = Address> {
        self.0.into_iter().flatten().map(|known| known.address)
    }

    #[doc(hidden)]
    pub fn parse(plain: &[u8]) -> Option<Self> {
        let single = |address| {
            Self(vec![Some(Recipient {
                address,
                has_net_prices: false,
                contact: None,
            })])
        };
        let list = serde_json::from_slice(plain);
        list.or_else(|_| serde_json::from_slice(plain).map(single)).ok()
    }
}

pub(super) fn seal_recipients(context: &Context, recipients: &Recipients) -> Bytes {
    let plain = serde_json::to_vec(recipients).expect("addresses can be written as JSON");
    let secrets = &context.config.people;
    secrets.seal(Purpose::InvoiceAddress, context.random_bytes(), &plain)
}

/// Decrypts an order's billing recipients.
///
/// # Errors
/// The addresses were damaged, or encrypted with the secret of another cluster.
pub fn open_recipients(context: &Context, sealed: &[u8]) -> Result<Recipients, Problem> {
    let plain = context.config.people.open(Purpose::InvoiceAddress, sealed);
    let recipients = plain.and_then(|plain| Recipients::parse(&plain));
    recipients.ok_or_else(|| {
        tracing::error!("an address cannot be decrypted; do all nodes have the same `secret`?");
        Problem::new(Code::INTERNAL, "the address cannot be read")
    })
}
