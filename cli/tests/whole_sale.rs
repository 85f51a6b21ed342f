//! Goal: `usher bench sale` works.
//! Method: the benchmark at a small size. It fails by itself if a request is refused or a seat stays unsold.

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
