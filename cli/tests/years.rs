//! Goal: only files grow with the number of archived events, and `usher bench years` works.
//! Method: the benchmark at a small size. It fails by itself if an archived order reads differently.

use serde_json::Value;

use crate::support::succeed;

#[tokio::test]
async fn events_pass_through_a_node_and_leave_its_snapshots() {
    let command = "bench years --events 10 --live-events 1 --seats 1000 --orders-per-event 40 --requests 2 --json";
    let report = succeed(&command.split(' ').collect::<Vec<_>>()).await;
    let report: Value = serde_json::from_str(&report).unwrap();
    let both = |field: &str| ["first", "last"].map(|at| report[at][field].as_u64().unwrap());
    assert_eq!(both("events"), [1, 10]);
    assert_eq!(both("archived_events"), [0, 9]);
    assert_eq!(both("orders"), [40, 400]);
    assert_eq!(both("compared_orders"), [0, 1]);
    let [first, last] = both("snapshot_bytes");
    assert!(0 < first && last < 2 * first, "{report}");
}
