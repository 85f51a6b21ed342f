//! Examples of the inbox of payment webhooks.

use bytes::Bytes;
use catalogue::codec::save;
use catalogue::{Capacity, Catalogue, CatalogueCommand, CatalogueRejection, InboxItem, version};
use ledger::Timestamp;

fn store(account: &str, id: u128) -> CatalogueCommand {
    CatalogueCommand::StoreInboxItem(InboxItem {
        account: account.to_owned(),
        id,
        received_at: Timestamp(601),
        content: Bytes::from_static(b"{}"),
    })
}

pub fn commands() -> [CatalogueCommand; 2] {
    let (account, id) = ("eu".to_owned(), 600);
    [store(&account, id), CatalogueCommand::RemoveInboxItem { account, id }]
}

pub fn parts() -> Vec<Bytes> {
    let mut catalogue = Catalogue::default().at_version(version::PAYMENT_INBOX);
    catalogue.apply(&store("eu", 600)).expect("there is room");
    save(&catalogue).split_off(2)
}

#[test]
fn the_inbox_stores_an_item_once_and_one_account_cannot_fill_it() {
    for command in commands() {
        assert_eq!(command.min_version(), version::PAYMENT_INBOX);
    }
    let capacity = Capacity {
        inbox_items: 16,
        ..Capacity::default()
    };
    let mut catalogue = Catalogue::default()
        .at_version(version::PAYMENT_INBOX)
        .with_capacity(capacity);
    for id in (0..14).chain(0..14) {
        catalogue.apply(&store("eu", id)).expect("there is room");
    }
    let refused = catalogue.apply(&store("eu", 14));
    assert_eq!(refused, Err(CatalogueRejection::InboxMax));
    catalogue.apply(&store("us", 0)).expect("another account");
    assert_eq!(catalogue.inbox().count(), 15);
}
