//! Unit tests of the charts of a running sale.

use web_back_office::for_tests::{Bars, Curve};

#[test]
fn the_curve_begins_with_the_sale_and_ends_with_the_forecast() {
    let by_minute = [&[0; 48][..], &[10; 12]].concat();
    let curve = Curve::new(200, 120, &by_minute, Some((6, 9)));
    assert_eq!((curve.past, curve.future, curve.width), (12, 9, 21));
    assert!(
        curve.line.starts_with("M0 200L1 190L2 180"),
        "{}",
        curve.line
    );
    assert!(curve.line.ends_with("L12 80"), "{}", curve.line);
    assert_eq!(curve.ahead, "M12 80L18 0L21 0z");
    // More was sold before this hour.
    let older = Curve::new(200, 150, &by_minute, None);
    assert_eq!((older.past, older.future), (60, 0));
    assert!(older.line.starts_with("M0 170L1 170"), "{}", older.line);
    assert_eq!(older.ahead, "");
    let none = Curve::new(0, 0, &[0; 60], None);
    assert_eq!((none.past, none.height), (60, 1));
}

#[test]
fn each_minute_with_sales_has_a_bar() {
    let bars = Bars::new(&[0, 4, 2, 1]);
    assert_eq!((bars.height, bars.last, bars.most), (4, 2, 4));
    assert_eq!(bars.path, "M1 4v-4h.8v4zM2 4v-2h.8v2zM3 4v-1h.8v1z");
    assert_eq!(Bars::new(&[0; 60]).path, "");
}
