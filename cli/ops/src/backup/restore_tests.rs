//! The entries that a restore appends to the shards.

use catalogue::CatalogueCommand;
use catalogue::restores::RESTORE_ACTION;
use ledger::{Command, Ledger};
use raft_node::Stamp;
use raft_node::backup::{LogEntry, LogPosition};
use uuid::Uuid;

use super::cluster_state::ClusterState;
use super::files::Files;
use super::restore::{audit_entry, set_origin_cluster};

/// The only shard of an empty cluster at this version, after its restore as the cluster `new`.
fn restored_shard(version: u16, new: u128) -> Ledger {
    let mut state = ClusterState::empty(1);
    let firsts = [
        catalogue::codec::encode_command(&CatalogueCommand::FixShards { shards: 1 }),
        proto::encode_command(&Command::SetVersion { version }),
    ];
    for (group, command) in (0..).zip(firsts) {
        let (at, stamp) = (
            LogPosition { term: 1, index: 0 },
            Stamp {
                at_ms: 1,
                draw: [0; 32],
            },
        );
        let entry = LogEntry::with_command(at, stamp, command);
        state.apply(group, &entry).expect("the first entry");
    }
    let entry = audit_entry(Uuid::from_u128(new), RESTORE_ACTION, String::new());
    set_origin_cluster(&mut state, &Files::default(), Uuid::from_u128(9), &entry).expect("a restore");
    let shard = state.replicas.ledgers.get(ledger::ShardId(1));
    shard.expect("a shard").read(|ledger, _, _| ledger.clone())
}

#[test]
fn each_restore_raises_the_shards_and_marks_them_differently() {
    use ledger::version::{NEWEST, OLDEST, REFUND_FACTS};
    for version in OLDEST..=NEWEST {
        let [first, again, other] = [1, 1, 2].map(|new| restored_shard(version, new));
        assert_eq!(first.version(), version.max(REFUND_FACTS));
        assert_eq!(first.digest(), again.digest(), "all nodes get the same state");
        assert_ne!(first.digest(), other.digest(), "version {version}");
    }
}
