//! The events of `usher dev`: a play on sale, and a concert whose waiting room opens soon. Names and places are
//! invented.

use serde_json::{Value, json};
use workload::client::now_ms;
use workload::client::open_event::rfc3339;

const DAY_MS: i64 = 86_400_000;

/// The door with the scanner. It is open already, so that people can try it.
pub const DOOR: &str = "Main door";

/// Half past seven in the evening, in this number of days.
pub fn evening_in(days: i64) -> i64 {
    (now_ms() / DAY_MS + days) * DAY_MS + (18 * 60 + 30) * 60_000
}

/// A play on sale that begins in this number of days, in the hall with the plan `chart`: the example `theatre`.
pub fn play(chart: &str, in_days: i64) -> Value {
    let begins = evening_in(in_days);
    json!({
        "name": "The Night Ferry", "venue": "Old Theatre",
        "opens_at": rfc3339(now_ms() - 60_000), "currency": "EUR",
        "hold_seconds": 600, "max_per_order": 6, "max_per_buyer": 12, "queue": null,
        "chart": chart,
        "prices": {
            "A": [6_800, 4_800, 0], "B": [5_400, 3_800, 0], "C": [4_200, 2_900, 0], "D": [2_900, 2_000, 0], "E": [1_850, 1_200, 0],
        },
        "ticket_types": [
            {"name": "Full price"}, {"name": "Under 26"}, {"name": "Companion", "companion": true},
        ],
        "about": {
            "starts_at": rfc3339(begins), "doors_at": rfc3339(begins - 45 * 60_000), "time_zone": "Europe/Berlin",
            "town": "Lindhaven", "address": "Harbour Street 4", "seller": "Old Theatre", "age_min": 12,
            "description": "The last ferry of the year is late, and nobody on the quay wants to say why. A play by Mara Lindqvist.\n\nTwo hours and ten minutes, with an interval.",
            "doors": [{"name": DOOR, "from": rfc3339(now_ms())}],
            "refund_rules": "The box office takes tickets back until a week before the performance.",
        },
    })
}

/// A concert in the hall with the plan `chart`: the example `stadium`. Its sale opens in `opens_in_ms`.
pub fn concert(chart: &str, opens_in_ms: i64) -> Value {
    let begins = evening_in(160);
    json!({
        "name": "Ida Halden: All the Lights", "venue": "Harbour Stadium",
        "opens_at": rfc3339(now_ms() + opens_in_ms), "currency": "EUR",
        "hold_seconds": 600, "max_per_order": 4, "max_per_buyer": 4,
        "queue": {"admit_per_minute": 600},
        "about": {"starts_at": rfc3339(begins), "time_zone": "Europe/Berlin", "town": "Lindhaven"},
        "chart": chart,
        "prices": {"A": 12_900, "B": 9_800, "C": 7_400, "D": 5_500},
    })
}
