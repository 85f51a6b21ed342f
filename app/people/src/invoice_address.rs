//! The company to which an invoice is addressed, encrypted and by order.
//!
//! The address belongs to the buyer. Until its invoice was made, it is deleted with the buyer's other data. Afterwards
//! the law of keeping books requires it, so it stays until its own end.

use bytes::Bytes;
use ledger::{BuyerId, OrderId, Timestamp};

use crate::limits::INVOICE_ADDRESS_BYTES_MAX;
use crate::owners::{Record, Store};
use crate::{People, PeopleAcceptance, PeopleOutcome, PeopleRejection};

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct InvoiceAddress {
    /// Encrypted by [`crate::secrets::PeopleSecrets::seal`].
    pub content: Bytes,
    /// When it is deleted.
    pub until: Timestamp,
    /// Whether it stands on an invoice.
    pub is_invoiced: bool,
}

impl People {
    /// The address for the invoice of an order of `person`.
    pub fn invoice_address(&self, person: BuyerId, order: OrderId) -> Option<&InvoiceAddress> {
        self.invoice_addresses.get(&(person, order))
    }

    /// The addresses for the invoices of a person.
    pub fn invoice_addresses_of(&self, person: BuyerId) -> impl Iterator<Item = (OrderId, &InvoiceAddress)> {
        let of_person = (person, OrderId(0))..=(person, OrderId(u128::MAX));
        let addresses = self.invoice_addresses.range(of_person);
        addresses.map(|((_, order), address)| (*order, address))
    }

    pub(crate) fn set_invoice_address(
        &mut self,
        person: BuyerId,
        order: OrderId,
        address: &InvoiceAddress,
        expected: Option<&InvoiceAddress>,
    ) -> PeopleOutcome {
        if address.content.len() > INVOICE_ADDRESS_BYTES_MAX {
            return Err(PeopleRejection::TooLarge);
        }
        let known = self.invoice_address(person, order);
        let none = InvoiceAddress::default();
        let present = known.unwrap_or(&none);
        // A repeated command finds its own address.
        if expected.is_some_and(|expected| expected != present) && address != present {
            return Err(PeopleRejection::InvoiceAddressChanged);
        }
        if known.is_none() && self.invoice_addresses.len() >= self.limits.invoice_addresses {
            return Err(PeopleRejection::Full);
        }
        self.remove_invoice_address(person, order);
        if !address.content.is_empty() && address.until > self.now {
            self.insert_invoice_address(person, order, address.clone());
        }
        Ok(PeopleAcceptance::InvoiceAddressSaved)
    }

    pub(crate) fn insert_invoice_address(&mut self, person: BuyerId, order: OrderId, address: InvoiceAddress) {
        self.invoice_addresses_by_end.insert((address.until, person, order));
        self.invoice_addresses.insert((person, order), address);
    }

    pub(crate) fn remove_invoice_address(&mut self, person: BuyerId, order: OrderId) {
        if let Some(address) = self.invoice_addresses.remove(&(person, order)) {
            self.invoice_addresses_by_end.remove(&(address.until, person, order));
            let record = Record::of_order(Store::InvoiceAddresses, (person, order));
            self.owners.note_removal(record);
        }
    }

    /// Removes the addresses that stand on no invoice.
    pub(crate) fn forget_invoice_addresses_of(&mut self, person: BuyerId) {
        let addresses = self.invoice_addresses_of(person);
        let unused = addresses.filter(|(_, address)| !address.is_invoiced);
        let unused: Vec<OrderId> = unused.map(|(order, _)| order).collect();
        for order in unused {
            self.remove_invoice_address(person, order);
        }
    }
}
