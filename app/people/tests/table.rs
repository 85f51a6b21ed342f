//! The copy-on-write table, compared with a `BTreeMap`.

use std::collections::BTreeMap;
use std::ops::Bound;
use std::ptr;

use people::parts::{Row, Table};

/// Records in a full chunk of a table.
const CHUNK_ROWS: usize = 256;

#[derive(Clone, Copy, Debug, PartialEq)]
struct Value(u64);

impl Row for Value {
    const INDEXES: &'static [fn(&Self) -> u128] = &[|value| (value.0 % 3).into()];
}

fn assert_equal(table: &Table<u64, Value>, model: &BTreeMap<u64, Value>) {
    assert!(table.is_consistent() && table.iter().eq(model));
    assert!(table.range(700..4_000).eq(model.range(700..4_000)));
    let bounds = (Bound::Excluded(700), Bound::Included(4_000));
    assert!(table.range(bounds).rev().eq(model.range(bounds).rev()));
    let ones = model.iter().filter(|(_, value)| value.0 % 3 == 1);
    assert_eq!(table.count_with(0, 1), ones.clone().count());
    assert!(table.with(0, 1).eq(ones));
}

/// The table grows to several runs and shrinks to nothing. A copy from each round must stay as it was.
#[test]
fn a_table_and_its_copies_agree_with_a_map() {
    let (mut table, mut model) = (Table::default(), BTreeMap::new());
    let mut random = 7u64;
    for inserted_of_8 in [8, 7, 4, 1, 0] {
        let before = (table.clone(), model.clone());
        for _ in 0..4_000 {
            random = random.wrapping_mul(6_364_136_223_846_793_005);
            let key = (random >> 32) % 5_000;
            let value = Value(random);
            if random >> 61 < inserted_of_8 {
                assert_eq!(table.insert(key, value), model.insert(key, value));
            } else {
                assert_eq!(table.remove(&key), model.remove(&key));
            }
            assert_eq!(table.get(&(key + 1)), model.get(&(key + 1)));
        }
        assert_equal(&table, &model);
        assert_equal(&before.0, &before.1);
    }
    for (key, value) in model {
        assert_eq!(table.remove(&key), Some(value));
    }
    assert_equal(&table, &BTreeMap::new());
    assert!(table.is_empty());
}

#[test]
fn new_records_copy_only_the_last_chunk() {
    let mut table = Table::default();
    (0..900u64).for_each(|key| _ = table.insert(key * 2, Value(key)));
    let copy = table.clone();
    (0..900).for_each(|key| _ = table.insert(key * 2 + 1, Value(key)));
    // A chunk is shared if its first record has the same address in both tables.
    let shared: Vec<bool> = copy
        .iter()
        .step_by(CHUNK_ROWS)
        .map(|(key, value)| ptr::eq(value, table.get(key).expect("a record")))
        .collect();
    assert_eq!(shared, [true, true, true, false]);
}
