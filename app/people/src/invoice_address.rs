//! The company to which an invoice is addressed, encrypted and by order.
//!
//! The address belongs to the buyer. Until its invoice was made, it is deleted with the buyer's other data. Afterwards the law of
//! keeping books requires it, so it stays until its own end.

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
    pub fn invoice_addresses_of(
        &self,
        person: BuyerId,
    ) -> impl Iterator<Item = (OrderId, &InvoiceAddress)> {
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

    pub(crate) fn insert_invoice_address(
        &mut self,
        person: BuyerId,
        order: OrderId,
        address: InvoiceAddress,
    ) {
        self.invoice_addresses_by_end
            .insert((address.until, person, order));
        self.invoice_addresses.insert((person, order), address);
    }

    pub(crate) fn remove_invoice_address(&mut self, person: BuyerId, order: OrderId) {
        if let Some(address) = self.invoice_addresses.remove(&(person, order)) {
            self.invoice_addresses_by_end
                .remove(&(address.until, person, order));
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

#[cfg(test)]
mod tests {
    use ledger::version::NEWEST;

    use super::*;
    use crate::PeopleCommand;
    use crate::codec::{restore, save};

    const ANN: BuyerId = BuyerId(1);
    const NOW: Timestamp = Timestamp(1_000);

    fn address(order: u128, text: &[u8], until: u64, is_invoiced: bool) -> PeopleCommand {
        PeopleCommand::SetInvoiceAddress {
            person: ANN,
            order: OrderId(order),
            address: InvoiceAddress {
                content: Bytes::copy_from_slice(text),
                until: Timestamp(until),
                is_invoiced,
            },
            expected: None,
        }
    }

    fn orders(people: &People) -> Vec<u128> {
        let addresses = people.invoice_addresses_of(ANN);
        addresses.map(|(order, _)| order.0).collect()
    }

    #[test]
    fn of_two_changes_of_one_address_only_the_first_is_saved() {
        let mut people = People::default();
        let [ost, west] = ["Ost Ltd", "West Ltd"].map(|text| InvoiceAddress {
            content: Bytes::from_static(text.as_bytes()),
            until: Timestamp(9_000),
            is_invoiced: true,
        });
        let none = InvoiceAddress::default();
        let saved = Ok(PeopleAcceptance::InvoiceAddressSaved);
        let changed = Err(PeopleRejection::InvoiceAddressChanged);
        for (address, expected, outcome, stored) in [
            (&ost, &none, &saved, &ost),
            (&ost, &none, &saved, &ost),
            (&west, &none, &changed, &ost),
            (&west, &ost, &saved, &west),
            (&ost, &none, &changed, &west),
        ] {
            let command = PeopleCommand::SetInvoiceAddress {
                person: ANN,
                order: OrderId(1),
                address: address.clone(),
                expected: Some(expected.clone()),
            };
            assert_eq!(people.apply(NOW, NEWEST, &command), *outcome);
            assert_eq!(people.invoice_address(ANN, OrderId(1)), Some(stored));
        }
    }

    #[test]
    fn an_address_on_an_invoice_outlives_its_person_and_ends_at_its_time() {
        let mut people = People::default();
        let all = [
            address(1, b"Ost Ltd", 2_000, false),
            address(1, b"Ost Ltd", 9_000, true),
            address(2, b"West Ltd", 8_000, false),
            address(3, b"North Ltd", 2_000, true),
            address(4, b"", 9_000, true),
        ];
        for command in &all {
            let saved = people.apply(NOW, NEWEST, command);
            assert_eq!(saved, Ok(PeopleAcceptance::InvoiceAddressSaved));
        }
        assert_eq!(orders(&people), [1, 2, 3]);
        assert_eq!(restore(&save(&people)).as_ref(), Ok(&people));

        let erased = people.apply(NOW, NEWEST, &PeopleCommand::Erase { person: ANN });
        assert_eq!(erased, Ok(PeopleAcceptance::PersonErased));
        assert_eq!(orders(&people), [1, 3]);
        let nothing = PeopleCommand::FinishMails {
            numbers: Vec::new(),
        };
        people
            .apply(Timestamp(2_000), NEWEST, &nothing)
            .expect("no mail is finished");
        assert_eq!(orders(&people), [1]);
        assert_eq!(people.invoice_addresses_by_end.len(), 1);
        let large = vec![b'a'; INVOICE_ADDRESS_BYTES_MAX + 1];
        let refused = people.apply(NOW, NEWEST, &address(1, &large, 9_000, true));
        assert_eq!(refused, Err(PeopleRejection::TooLarge));
        let kept = people
            .invoice_address(ANN, OrderId(1))
            .expect("it is stored");
        assert_eq!(kept.content, "Ost Ltd");
    }
}
