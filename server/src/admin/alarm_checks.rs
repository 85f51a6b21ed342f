//! The problems that follow from a member's state in memory. Every reader of the list runs these checks.

use base::alarms::{Alarm, AlarmKind};
use raft_node::health::Service;
use raft_node::storage::SpaceLevel;
use raft_node::{GroupStatus, Halt, Quarantine};

use super::clock::GROUP_CLOCK_OFFSET_MS_MAX;
use super::{Admin, member_warnings, reconciliation};

/// Disk space is low below this multiple of the reserve at which orders stop.
const LOW_DISK_RESERVES: u64 = 4;

pub(crate) fn alarm_checks(admin: &Admin) -> Vec<Alarm> {
    use AlarmKind::*;
    let mut alarms = member_warnings::of(admin);
    alarms.extend(disk_alarm(admin));
    let mut add = |kind, causes: Vec<String>| {
        alarms.extend(causes.into_iter().map(|cause| Alarm::new(kind, cause)));
    };
    let (health, groups) = (admin.node.health(), admin.node.status());
    add(CannotSell, health.stuck().iter().map(ToString::to_string).collect());
    for (kind, service, command) in [
        (PaymentsUnreachable, Service::Payments, "payments check"),
        (MailUnreachable, Service::Mail, "mail check"),
    ] {
        if !health.reaches(service) {
            let cause = format!("this node cannot reach {service}: run `usher {command}` on its host");
            add(kind, vec![cause]);
        }
    }
    add(Clock, clock_warnings(admin));
    add(ReplicaDiffers, groups.iter().filter_map(state_warning).collect());
    add(ReplicaMissing, feed_warnings(admin));
    let upgrade = admin.raise.pending().or_else(|| upgrade_warning(admin));
    add(UpgradeUnfinished, Vec::from_iter(upgrade));
    add(BallotUndecided, ballot_warnings(admin));
    let catalogue = &admin.replicas.catalogue;
    let differences = catalogue.read(|it, _, _| crate::shared_settings::differences(it));
    add(SettingsDiffer, differences);
    let violations = admin.violations.by_shard().into_iter();
    let violations = violations.map(|(shard, invariant)| {
        format!("in the latest backup, shard {shard} violates the invariant \"{invariant}\"")
    });
    add(InvariantViolated, violations.collect());
    add(RestoreUnfinished, reconciliation::warnings(admin));
    alarms
}

fn disk_alarm(admin: &Admin) -> Option<Alarm> {
    let space = admin.node.health().disk_space();
    let (level, capacity) = (space.level(), space.capacity());
    if level > SpaceLevel::Ample {
        let left = capacity.map_or(String::new(), |it| format!(", {} MB left", it.free >> 20));
        let level = format!("{level:?}").to_lowercase();
        // In a cluster, the nodes with free space go on selling.
        let kind = if admin.node.has_disk_space() {
            AlarmKind::DiskLow
        } else {
            AlarmKind::DiskFull
        };
        return Some(Alarm::new(kind, format!("free disk space is {level}{left}")));
    }
    if let Some(error) = space.check_error() {
        let why = format!("the free disk space cannot be read ({error})");
        return Some(Alarm::unchecked(AlarmKind::DiskLow, &why));
    }
    let capacity = capacity?;
    let reserve = capacity.reserve(admin.config.health.keep_free_mib << 20);
    (capacity.free < reserve.saturating_mul(LOW_DISK_RESERVES)).then(|| {
        let (free, reserve) = (capacity.free >> 20, reserve >> 20);
        let cause = format!("{free} MB of disk space are left, and this node stops taking orders at {reserve} MB");
        Alarm::new(AlarmKind::DiskLow, cause)
    })
}

fn clock_warnings(admin: &Admin) -> Vec<String> {
    let (health, mut warnings) = (admin.node.health(), Vec::new());
    if health.clock_is_far() {
        warnings.push("this node's clock is far from most others; it should not lead".to_owned());
    }
    for (peer, clock) in health.clocks() {
        if clock.is_further_than(admin.config.health.clock_warn_ms) {
            let ahead_ms = clock.ahead_ms;
            warnings.push(format!("the clock of node {peer} is {ahead_ms} ms ahead of this one's"));
        }
    }
    for group in admin.node.groups() {
        let ahead_ms = admin.node.clock_ahead_ms(group).unwrap_or_default();
        if ahead_ms.unsigned_abs() > GROUP_CLOCK_OFFSET_MS_MAX {
            warnings.push(format!(
                "the clock of group {group} is off by {:+} s (usher cluster reset-clock)",
                ahead_ms / 1_000
            ));
        }
    }
    warnings
}

fn feed_warnings(admin: &Admin) -> Vec<String> {
    let mut warnings = Vec::new();
    for group in admin.node.groups() {
        let missing = admin.node.feed(group).map_or(0, |feed| feed.status().missing);
        if missing > 0 {
            warnings.push(format!(
                "the feed of group {group} is still fetching {missing} facts: keep the disks of the other nodes until then"
            ));
        }
    }
    warnings
}

fn upgrade_warning(admin: &Admin) -> Option<String> {
    let version = admin.context.backend.version();
    (admin.shards() > 0 && version < catalogue::version::REFUND_FACTS).then(|| {
        format!(
            "the cluster is at version {version}: refunds and payouts of online payments wait for `usher cluster upgrade --finish`"
        )
    })
}

/// A warning for each ballot in this node's shards that waits for its organizer.
fn ballot_warnings(admin: &Admin) -> Vec<String> {
    let (now, mut warnings) = (admin.context.backend.now(), Vec::new());
    for (_, replica) in admin.replicas.ledgers.iter() {
        replica.read(|ledger, _, _| {
            warnings.extend(ledger.undecided_ballots(now).map(|ballot| {
                let id = catalogue::text::id(ballot.0);
                format!("ballot {id} may have lost its draw, and waits until its organizer decides under Sale phases")
            }));
        });
    }
    warnings
}

/// The warning about a replica that has halted or has differed.
fn state_warning(status: &GroupStatus) -> Option<String> {
    let (group, halt) = (status.group, status.halt.as_ref());
    if let Some(Halt {
        index,
        reason,
        quarantine: None,
        ..
    }) = halt
    {
        return Some(format!("group {group} has halted at entry {index}: {reason}"));
    }
    let index = status.differed_at?;
    Some(match halt.and_then(|halt| halt.quarantine) {
        Some(Quarantine::NoMajority) => format!(
            "group {group} has halted: its replicas differ at entry {index}, and no majority is equal. Start its other voters, or choose one (usher cluster trust-replica)"
        ),
        Some(Quarantine::Rebuilding) => format!(
            "this node's replica of group {group} differs from the majority at entry {index}, and is being rebuilt"
        ),
        None => format!(
            "this node's replica of group {group} differed at entry {index}, and serves again. Check this machine, then move evidence/{group:08x}-* out of the data directory"
        ),
    })
}
