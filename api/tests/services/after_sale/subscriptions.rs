//! Retry pauses and type filters of outgoing webhooks.

use after_sale::parts::pause_ms;
use after_sale::subscriptions::WebhookAnswer;
use api_types::feed::{FACT_TYPES, FactType};
use api_types::subscriptions::DEFAULT_TYPES;
use catalogue::subscriptions::{NAME_BYTES_MAX, TYPES_MAX};
use ledger::Timestamp;

const PAUSE_MS_MAX: u64 = 3_600_000;

#[test]
fn pauses_grow_to_an_hour_and_respect_the_receiver() {
    let now = Timestamp(1_790_000_000_000);
    let pauses = [1, 2, 3, 40, u32::MAX].map(|failures| pause_ms(failures, None, now, 0));
    assert_eq!(pauses, [10, 15, 22, PAUSE_MS_MAX, PAUSE_MS_MAX]);
    assert_eq!(pause_ms(40, None, now, 719_999), 2_880_001);
    for (status, header, expected) in [
        (503, Some("120"), 120_000),
        (503, Some("18446744073709551615"), PAUSE_MS_MAX),
        (503, Some("Mon, 21 Sep 2026 14:14:20 GMT"), 60_000),
        (503, Some("Mon, 21 Sep 2026 14:00:00 GMT"), 10),
        (503, Some("soon"), 10),
        (429, None, 1_000),
    ] {
        let retry_after = header.map(str::to_owned);
        let answer = WebhookAnswer { status, retry_after };
        assert_eq!(pause_ms(1, Some(&answer), now, 0), expected, "{header:?}");
    }
}

#[test]
fn a_filter_can_name_all_types_and_the_default_types_exist() {
    assert!(FACT_TYPES.len() <= TYPES_MAX);
    assert!(FACT_TYPES.iter().all(|known| known.name.len() <= NAME_BYTES_MAX));
    for name in DEFAULT_TYPES {
        assert!(FactType::named(name).is_some(), "{name}");
    }
}
