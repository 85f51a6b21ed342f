//! Durations in the arguments of `usher key`.

use cli::parts::parse_duration_s;

#[test]
fn durations_need_a_number_and_a_unit() {
    assert_eq!(parse_duration_s("90s"), Ok(90));
    assert_eq!(parse_duration_s("30d"), Ok(30 * 86_400));
    for wrong in ["", "d", "30", "0d", "-1d", "1w", "1é", "99999999999999999999d"] {
        assert!(parse_duration_s(wrong).is_err(), "{wrong}");
    }
}
