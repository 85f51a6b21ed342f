//! The text form of feed cursors.

use after_sale::feed::Cursor;
use ledger::ShardId;

#[test]
fn a_cursor_has_one_spelling() {
    let text = "0000000a000000ff_1_20_3";
    let mut cursor = Cursor::parse(text).expect("it is well formed");
    assert_eq!((cursor.cluster.origin, cursor.cluster.present), (10, 255));
    assert_eq!([1, 4].map(|group| cursor.next_of(ShardId(group))), [20, 1]);
    cursor.pass(ShardId(4), 6);
    assert_eq!(cursor.to_string(), format!("{text}_1_7"));
    let mark = "0000000a000000ff";
    for numbers in ["", "_", "_0", "_+1", "_01", "_1_", "_1_x", "_99999999999999999999"] {
        assert_eq!(Cursor::parse(&format!("{mark}{numbers}")), None, "{numbers}");
    }
    assert_eq!(Cursor::parse("a000000ff_1"), None);
}
