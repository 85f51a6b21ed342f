//! Goal: `usher bench sale` and `usher bench on-sale` work.
//! Method: the benchmarks at a small size. They fail by themselves if a request is refused, or if the sale is not what
//! buyers were told.

use serde_json::Value;
use workload::bench::Row;

use crate::support::succeed;

#[tokio::test]
async fn signed_in_people_join_poll_reserve_and_pay() {
    let command = "bench sale --people 10 --clients 3 --nodes 1 --json";
    let printed = succeed(&command.split(' ').collect::<Vec<_>>()).await;
    let rows = printed.lines().map(serde_json::from_str::<Row>);
    let steps: Vec<_> = rows.map(|row| row.unwrap().mode).collect();
    assert_eq!(steps, ["join", "poll", "reserve", "pay"]);
}

/// Runs `usher bench on-sale` in the theatre, with one core node and a front. A debug build is too slow for a large
/// photograph.
async fn on_sale(options: &str) -> Value {
    let command = format!("bench on-sale --hall theatre --nodes 1 --picture-width 48 --json {options}");
    let printed = succeed(&command.split(' ').collect::<Vec<_>>()).await;
    serde_json::from_str(&printed).unwrap()
}

#[tokio::test]
async fn people_buy_through_the_pages_until_the_seats_are_sold() {
    let report = on_sale("--sample 1 --people 8 --left-percent 25 --seats 5").await;
    let counts = ["seats_sold", "codes_sent", "ticket_emails"].map(|name| &report[name]);
    assert_eq!(counts, [5, 8, 3]);
    let steps = report["steps"].as_array().unwrap();
    assert_eq!(steps.len(), 10);
    assert!(steps.iter().all(|it| it["sent_bytes"].as_f64() > Some(0.0)));
    assert!(report["parts"][0]["log_bytes"].as_f64() > Some(0.0));
}

#[tokio::test]
async fn people_who_joined_by_page_or_by_api_verify_their_address_at_the_turn() {
    let report = on_sale("--sample 0 --people 3 --through-pages 1 --verify-at-turn").await;
    let counts = ["seats_sold", "codes_sent", "ticket_emails"].map(|name| &report[name]);
    assert_eq!(counts, [6, 3, 3]);
    assert_eq!(report["parts"][1]["people"], 2);
}
