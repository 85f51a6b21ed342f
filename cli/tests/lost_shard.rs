//! Goal: the procedure of docs/operators/lost-shard.md works as printed, and the old voters do no harm when they
//! return.
//!
//! Method: a part of the story in `lost_voters.rs`. The simulator has the cases in which the copy lags.

use workload::local_cluster::Cluster;

use crate::support::purchases::{TestBuyer, best};
use crate::support::{eventually, succeed, usher};

/// Heading in docs/operators/lost-shard.md.
pub const PROCEDURE: &str = "Repair a shard";
/// Indexes of two of the three voters of every shard.
const LOST: [usize; 2] = [4, 5];

pub async fn run(cluster: &mut Cluster, event: &str) {
    let core = cluster.nodes[0].admin.to_string();
    let repair = ["cluster", "repair-shard", "--admin", &core, "--shard"];
    let (code, text) = usher(&[&repair[..], &["2", "--yes"]].concat()).await;
    assert!(code != 0 && text.contains("needs no repair"), "{text}");

    cluster.kill_nodes(&LOST);
    let (code, text) = usher(&[&repair[..], &["2"]].concat()).await;
    assert!(code == 1 && text.contains("Nothing was changed"), "{text}");
    // The repair of one shard waits for the others, and the manual's command may name it again.
    let (code, text) = usher(&[&repair[..], &["2", "--yes", "--timeout", "0"]].concat()).await;
    assert!(code == 1 && text.contains("WARNING: shard 3 has no majority"), "{text}");
    let expected = [
        "unreachable:  5, 6\n  new voters:   1, 2, 3\n  its sales:    continue",
        "shard 4 continues in generation 1",
        "complete, without findings",
    ];
    let commands = crate::operations::commands(PROCEDURE);
    assert_eq!(commands.len(), expected.len());
    for (command, expected) in commands.iter().zip(expected) {
        let command = command.replace("--shard 2", "--shard 1,2,3,4");
        let words = command.split(' ').skip(1).chain(["--admin", &core]);
        let text = succeed(&words.collect::<Vec<_>>()).await;
        assert!(text.contains(expected), "{text}");
    }
    let doris = TestBuyer::sign_in(cluster.nodes[0].http, "doris").await;
    doris.buy(event, best(1)).await;

    for index in LOST {
        cluster.start_node(index).unwrap();
    }
    eventually(async || cluster.rebalance().await.map_err(|it| it.to_string())).await;
    let checked = succeed(&["cluster", "check", "--admin", &core]).await;
    assert!(checked.contains("group 4: 6 replicas are equal"), "{checked}");
}
