//! The index of names for the order search.

use std::cell::Cell;

use back_office::office::PeopleIndex;
use back_office::parts::{Source, Stored};
use base::name_search::NameSearch;
use bytes::Bytes;
use ledger::BuyerId;

/// People with even numbers, and how many of them were decrypted.
struct Numbers {
    count: u128,
    opened: Cell<usize>,
}

impl Source for Numbers {
    fn people_after(&self, after: Option<BuyerId>) -> Vec<(BuyerId, Stored)> {
        let from = after.map_or(0, |after| after.0 / 2 + 1);
        let part = (from..self.count).take(1_000);
        let stored = |number: u128| Stored {
            profiles: Vec::new(),
            answers: vec![Bytes::from(format!("Mei {number}"))],
            mail_to: Vec::new(),
        };
        part.map(|number| (BuyerId(number * 2), stored(number))).collect()
    }

    fn open(&self, stored: &Stored) -> Vec<String> {
        self.opened.set(self.opened.get() + 1);
        vec![String::from_utf8_lossy(&stored.answers[0]).into_owned()]
    }
}

#[test]
fn everybody_is_read_once_however_many_there_are() {
    let source = Numbers {
        count: 4_321,
        opened: Cell::default(),
    };
    let index = PeopleIndex::default();
    let find = |text: &str| index.find(&source, &NameSearch::new(text)).len();
    assert_eq!([find("mei"), find("mei 4320"), find("mai")], [4_321, 1, 0]);
    index.mark_outdated();
    assert_eq!(find("MEI 1000"), 1);
    assert_eq!(source.opened.get(), 4_321, "who has not changed stays known");
}
