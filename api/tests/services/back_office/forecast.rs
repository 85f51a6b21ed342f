//! Estimated time until an event is sold out.

use back_office::parts::{Span, sold_out};
use ledger::Timestamp;

const NOW: Timestamp = Timestamp(1_800_000_000_000);

fn minutes_ahead(span: Option<Span>) -> Option<(u64, u64)> {
    span.map(|Span { from, to }| (from.since_ms(NOW) / 60_000, to.since_ms(NOW) / 60_000))
}

#[test]
fn a_steady_sale_has_a_narrow_span_and_an_unsteady_one_a_wide_one() {
    let steady = [&[0; 40][..], &[100; 20]].concat();
    let ahead = |left, by_minute: &[u32]| minutes_ahead(sold_out(left, by_minute, NOW));
    assert_eq!(ahead(1_800, &steady), Some((16, 21)));
    let unsteady: Vec<u32> = steady
        .iter()
        .enumerate()
        .map(|(at, sold)| sold * (at as u32 % 3))
        .collect();
    assert_eq!(ahead(1_800, &unsteady), Some((10, 41)));
    assert_eq!(ahead(1, &steady), Some((0, 1)), "never a single minute");
    assert_eq!(ahead(0, &steady), None);
}

#[test]
fn a_few_groups_predict_no_sell_out() {
    let trickle = [&[1; 20][..], &[31, 1, 1]].concat();
    for sold in [
        &[1, 30, 0, 0, 0][..],
        &[1, 30, 30, 0, 0],
        &[1, 40, 0, 25, 0, 0, 30, 0, 0],
        &trickle,
    ] {
        let by_minute = [&[0; 30][..], sold].concat();
        assert_eq!(sold_out(369, &by_minute, NOW), None, "{sold:?}");
    }
}

#[test]
fn nothing_is_said_from_too_little() {
    let ahead = |by_minute: &[u32]| minutes_ahead(sold_out(1_000, by_minute, NOW));
    assert_eq!(ahead(&[0; 60]), None);
    assert_eq!(
        ahead(&[&[0; 56][..], &[500, 500, 500, 20]].concat()),
        None,
        "three minutes"
    );
    assert!(ahead(&[&[0; 55][..], &[500, 500, 500, 500, 20]].concat()).is_some());
    assert_eq!(ahead(&[&[0; 50][..], &[2; 10]].concat()), None, "a few tickets");
    assert_eq!(ahead(&[1; 60]), None, "the day after tomorrow");
    // The last ten minutes of a slow sale say little, and the hour says enough.
    assert!(minutes_ahead(sold_out(100, &[1; 60], NOW)).is_some());
}
