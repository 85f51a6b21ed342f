//! The state of all groups of a cluster, built from snapshots and log entries outside any running cluster.

use std::collections::BTreeMap;

use bytes::Bytes;
use catalogue::AuditRecord;
use cluster::SYSTEM_GROUP;
use ledger::ShardId;
use raft_node::Machine;
use raft_node::backup::{LogEntry, LogPosition, OfflineReplica, OfflineReplicaError};
use server::backup_violations::Violation;
use server::ledgers::Ledgers;
use server::machines::{LedgerMachine, Replicas, SystemMachine};

pub struct ClusterState {
    /// Every group of the cluster, by number.
    pub groups: BTreeMap<u32, OfflineReplica<Box<dyn Machine>>>,
    /// Read access to the states that `groups` changes.
    pub replicas: Replicas,
    /// The audit records by number, also those that the catalogue has dropped since its snapshot.
    pub(super) audit_records: BTreeMap<u64, AuditRecord>,
}

impl ClusterState {
    /// A cluster with this number of shards and no log entries.
    pub fn empty(shards: u16) -> Self {
        let machine = SystemMachine::default();
        let mut state = Self {
            groups: BTreeMap::new(),
            replicas: Replicas {
                catalogue: machine.catalogue.clone(),
                people: machine.people.clone(),
                ledgers: Ledgers::default(),
            },
            audit_records: BTreeMap::new(),
        };
        let machine: Box<dyn Machine> = Box::new(machine);
        state.groups.insert(SYSTEM_GROUP, OfflineReplica::empty(machine));
        for shard in 1..=u32::from(shards) {
            let machine = state.reset(shard);
            state.groups.insert(shard, OfflineReplica::empty(machine));
        }
        state
    }

    /// Replaces a group's state by that of a snapshot file.
    pub fn load_snapshot(&mut self, cluster: u128, group: u32, file: Bytes) -> Result<(), OfflineReplicaError> {
        let machine = self.reset(group);
        let replica = OfflineReplica::from_snapshot_file(cluster, group, file, machine)?;
        self.groups.insert(group, replica);
        self.keep_audit_records(group);
        Ok(())
    }

    /// Replaces a group's state by that of a decoded snapshot and the position of its last entry. `None`: the
    /// state before the first entry.
    pub fn load_parts(
        &mut self,
        group: u32,
        snapshot: Option<(Vec<Bytes>, Option<LogPosition>)>,
    ) -> Result<(), OfflineReplicaError> {
        let machine = self.reset(group);
        let replica = match snapshot {
            Some((parts, last)) => OfflineReplica::from_snapshot_parts(machine, parts, last)?,
            None => OfflineReplica::empty(machine),
        };
        self.groups.insert(group, replica);
        self.keep_audit_records(group);
        Ok(())
    }

    /// A new state machine for a group, whose state `replicas` shows from now on.
    fn reset(&mut self, group: u32) -> Box<dyn Machine> {
        match u16::try_from(group).map(ShardId) {
            Ok(shard) if group != SYSTEM_GROUP => {
                let (machine, ledger) = LedgerMachine::new(shard);
                self.replicas.ledgers.insert(shard, ledger);
                Box::new(machine)
            }
            _ => {
                let machine = SystemMachine::default();
                self.replicas.catalogue = machine.catalogue.clone();
                self.replicas.people = machine.people.clone();
                self.audit_records.clear();
                Box::new(machine)
            }
        }
    }

    /// The number of shards according to the catalogue. It differs from that of `groups` if shards were being added.
    pub fn shards_in_catalogue(&self) -> u16 {
        let router = self.replicas.catalogue.read(|it, _, _| it.router());
        router.map_or(0, |router| router.count())
    }

    /// Drops the shards that the catalogue does not use yet.
    pub fn drop_unused_shards(&mut self) {
        let used = self.shards_in_catalogue();
        self.groups.retain(|group, _| *group <= u32::from(used));
        let ledgers = &self.replicas.ledgers;
        let unused = ledgers.shards().filter(|shard| shard.0 > used);
        unused.for_each(|shard| ledgers.remove(shard));
    }

    /// Applies a group's next entry.
    pub fn apply(&mut self, group: u32, entry: &LogEntry) -> Result<(), OfflineReplicaError> {
        let replica = self.groups.get_mut(&group);
        let replica = replica.expect("the state has every group of its cluster");
        replica.apply(entry)?;
        self.keep_audit_records(group);
        Ok(())
    }

    /// Copies the records that the catalogue has got since the last call.
    fn keep_audit_records(&mut self, group: u32) {
        if group != SYSTEM_GROUP {
            return;
        }
        let kept = &mut self.audit_records;
        let last = kept.keys().next_back().copied().unwrap_or(0);
        self.replicas.catalogue.read(|catalogue, _, _| {
            let records = catalogue.audit_log().records().rev();
            let new = records.take_while(|record| record.number > last);
            kept.extend(new.map(|record| (record.number, record.clone())));
        });
    }

    pub fn group(&self, group: u32) -> &OfflineReplica<Box<dyn Machine>> {
        &self.groups[&group]
    }

    /// SHA-256 of a group's state, hex.
    pub fn digest(&self, group: u32) -> String {
        let digest = self.group(group).machine().digest();
        digest.iter().map(|byte| format!("{byte:02x}")).collect()
    }

    /// The first of [`Self::violations`], in words.
    pub fn invariant_violation(&self) -> Option<String> {
        self.violations().first().map(Violation::to_string)
    }

    /// For each shard, the first ledger invariant that does not hold.
    pub fn violations(&self) -> Vec<Violation> {
        let ledgers = self.replicas.ledgers.iter();
        let violations = ledgers.filter_map(|(shard, ledger)| {
            let violation = ledger.read(|ledger, _, _| ledger.check_invariants()).err()?;
            Some(Violation {
                shard: shard.0,
                invariant: violation.invariant.to_owned(),
                detail: violation.detail,
            })
        });
        violations.collect()
    }
}
