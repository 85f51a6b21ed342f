//! Concurrent changes and retention of invoice addresses.

use bytes::Bytes;
use ledger::version::NEWEST;
use ledger::{OrderId, Timestamp};
use people::codec::{restore, save};
use people::limits::INVOICE_ADDRESS_BYTES_MAX;
use people::{InvoiceAddress, People, PeopleAcceptance, PeopleCommand, PeopleRejection};

use crate::common::{ANN, NOW, indexed_records};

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
    let nothing = PeopleCommand::FinishMails { numbers: Vec::new() };
    people
        .apply(Timestamp(2_000), NEWEST, &nothing)
        .expect("no mail is finished");
    assert_eq!(orders(&people), [1]);
    assert_eq!(indexed_records(&people, "invoice_addresses"), 1);
    let large = vec![b'a'; INVOICE_ADDRESS_BYTES_MAX + 1];
    let refused = people.apply(NOW, NEWEST, &address(1, &large, 9_000, true));
    assert_eq!(refused, Err(PeopleRejection::TooLarge));
    let kept = people.invoice_address(ANN, OrderId(1)).expect("it is stored");
    assert_eq!(kept.content, "Ost Ltd");
}
