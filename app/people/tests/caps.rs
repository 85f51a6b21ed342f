//! Paged reading of tables for the metrics of caps.

use std::cell::Cell;
use std::collections::BTreeMap;

use people::caps::{Reader, visit_in_pages};

/// Records that `visit_in_pages` reads under one lock.
const PAGE_RECORDS: usize = 256;

#[test]
fn a_table_is_visited_once_and_in_pages() {
    let table: BTreeMap<usize, ()> = (0..=2 * PAGE_RECORDS).map(|key| (key, ())).collect();
    let (locks, mut seen) = (Cell::new(0), Vec::new());
    let read: Reader<'_, BTreeMap<usize, ()>> = &|look| {
        locks.set(locks.get() + 1);
        look(&table);
    };
    visit_in_pages(read, |table| table, |_, key, ()| seen.push(key));
    assert!(seen.iter().eq(table.keys()));
    assert_eq!(locks.get(), 4, "three pages and an empty one");
}
