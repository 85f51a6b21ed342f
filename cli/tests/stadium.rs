//! Goal: a promo code is counted exactly at an event on 16 shards with different leaders.
//! Method: that part of `usher bench stadium`, with one buyer in each section.

use serde_json::Value;

use crate::support::succeed;

#[tokio::test]
async fn a_promo_code_that_is_used_in_all_sections_at_once_keeps_its_limit() {
    let command = "bench stadium --only promo-code --people 64 --json";
    let printed = succeed(&command.split(' ').collect::<Vec<_>>()).await;
    let results: Value = serde_json::from_str(&printed).unwrap();
    assert_eq!(results["promo_code"]["discounted"], 6);
    assert_eq!(results["promo_code"]["counted"], 6);
}
