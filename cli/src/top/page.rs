//! The text that `usher top` shows: the difference between two samples.

use std::collections::BTreeMap;
use std::fmt::Write as _;

use super::sample::{NodeSample, Sample, pairs};
use server::config::Role;
use server::metric_rates::ApiRates;

pub fn page(before: &Sample, now: &Sample) -> String {
    let mut text = String::new();
    write_summary(&mut text, before, now);
    write_nodes(&mut text, before, now);
    write_groups(&mut text, before, now);
    text
}

fn write_summary(text: &mut String, before: &Sample, now: &Sample) {
    let leaders = leaders(now);
    let leaders_known = leaders.values().filter(|(_, leader)| leader.is_some());
    let _ = writeln!(
        text,
        "{} of {} nodes answer, {} of {} groups have a leader",
        now.answered().count(),
        now.nodes.len(),
        leaders_known.count(),
        leaders.len()
    );
    if now.answered().all(|node| node.status.role != Role::Core) {
        let _ = writeln!(text, "no core node answers, so shards may be missing below");
    }
    let total = |name: &str, labels: &[(&str, &str)]| -> f64 {
        let shards = now.by_shard(name, labels);
        // `sum` would return -0 for no shards.
        shards.values().fold(0.0, |sum, value| sum + value)
    };
    let seats = |state| total("usher_ledger_places", &[("state", state)]);
    let _ = writeln!(
        text,
        "seats: {} available, {} held, {} sold; {} buyers in waiting rooms",
        seats("available"),
        seats("held") + seats("pinned"),
        seats("sold"),
        total("usher_ledger_people_waiting", &[]),
    );
    let rates = ApiRates::between(&pairs(before, now), seconds(before, now));
    let latency = |seconds: Option<f64>| match seconds {
        None => "-".to_owned(),
        Some(seconds) if seconds.is_finite() => format!("<= {:.0} ms", seconds * 1e3),
        Some(_) => "above the range of the histogram".to_owned(),
    };
    let _ = writeln!(
        text,
        "reserve {:.0}/s ({:.0}/s granted), p50 {}, p99 {}; pay {:.0}/s",
        rates.reserves_per_s,
        rates.granted_per_s,
        latency(rates.reserve_p50_s),
        latency(rates.reserve_p99_s),
        rates.pays_per_s,
    );
    let provider = rates.provider;
    let _ = writeln!(
        text,
        "payment provider {:.0} calls/s, {:.0} refused, {:.0} unanswered; authorize p50 {}, p99 {}",
        provider.calls_per_s,
        provider.refused_per_s,
        provider.unanswered_per_s,
        latency(provider.p50_s),
        latency(provider.p99_s),
    );
}

fn write_nodes(text: &mut String, before: &Sample, now: &Sample) {
    let _ = writeln!(
        text,
        "\n node  role   release   leads  requests/s  shed/s  syncs/s     lag     age  admin"
    );
    let seconds = seconds(before, now);
    let committed = committed(now);
    for (index, (address, node)) in now.nodes.iter().enumerate() {
        let Some(node) = node else {
            let _ = writeln!(text, "    -  no answer{:>60}  {address}", "");
            continue;
        };
        let rate = |name: &str| {
            let count = |node: &NodeSample| node.metrics.sum(name, &[]);
            let earlier = before.nodes.get(index).and_then(|(_, node)| node.as_ref());
            earlier.map_or(0.0, |earlier| (count(node) - count(earlier)).max(0.0) / seconds)
        };
        let groups = &node.status.groups;
        let lags = groups.iter().map(|group| {
            let newest = committed.get(&group.group).copied().unwrap_or(0);
            newest.saturating_sub(group.applied)
        });
        let lost = &node.status.health.groups_without_majority;
        let leads = groups
            .iter()
            .filter(|group| group.role == "leader" && !lost.contains(&group.group));
        let ages = node.metrics.by_number("usher_raft_age_seconds", "group", &[]);
        let view_age = node.metrics.sum("usher_front_view_age_seconds", &[]);
        let id = match node.status.role {
            Role::Front => "-".to_owned(),
            Role::Core | Role::Shard => node.status.node_id.to_string(),
        };
        let _ = writeln!(
            text,
            "{id:>5}  {:<5}  {:<8}  {:>5}  {:>10.0}  {:>6.0}  {:>7.0}  {:>6}  {:>4.1} s  {address}",
            node.status.role.name(),
            node.status.version,
            leads.count(),
            rate("usher_api_requests_total"),
            rate("usher_api_shed_total"),
            rate("usher_wal_syncs_total"),
            lags.max().unwrap_or(0),
            ages.values().copied().fold(view_age, f64::max),
        );
    }
}

fn write_groups(text: &mut String, before: &Sample, now: &Sample) {
    let _ = writeln!(
        text,
        "\ngroup  leader  term  voters      applied  commands/s  waiting     held     sold  outstanding"
    );
    let seconds = seconds(before, now);
    let commands = now.by_shard("usher_ledger_commands_total", &[]);
    let commands_before = before.by_shard("usher_ledger_commands_total", &[]);
    let waiting = now.by_shard("usher_ledger_people_waiting", &[]);
    let held = now.by_shard("usher_ledger_places", &[("state", "held")]);
    let sold = now.by_shard("usher_ledger_places", &[("state", "sold")]);
    let messages = now.by_shard("usher_ledger_messages_owed", &[]);
    let payments = now.by_shard("usher_ledger_payments_owed", &[]);
    let (committed, voters) = (committed(now), voters(now));
    for (group, (term, leader)) in leaders(now) {
        let of = |numbers: &BTreeMap<u32, f64>| numbers.get(&group).copied().unwrap_or(0.0);
        let leader = leader.map_or("none".to_owned(), |leader| leader.to_string());
        let _ = writeln!(
            text,
            "{group:>5}  {leader:>6}  {term:>4}  {:<10}  {:>7}  {:>10.0}  {:>7}  {:>7}  {:>7}  {:>11}",
            voters.get(&group).map_or("", String::as_str),
            committed.get(&group).copied().unwrap_or(0),
            (of(&commands) - of(&commands_before)).max(0.0) / seconds,
            of(&waiting),
            of(&held),
            of(&sold),
            of(&messages) + of(&payments),
        );
    }
}

fn seconds(before: &Sample, now: &Sample) -> f64 {
    (now.at - before.at).as_secs_f64().max(1e-3)
}

/// The highest term of each group that a node reports, and its leader.
fn leaders(now: &Sample) -> BTreeMap<u32, (u64, Option<u64>)> {
    let mut leaders = BTreeMap::new();
    for group in now.answered().flat_map(|node| &node.status.groups) {
        let reported = (group.term, group.leader);
        let newest = leaders.entry(group.group).or_insert(reported);
        *newest = (*newest).max(reported);
    }
    leaders
}

/// The highest commit index of each group.
fn committed(now: &Sample) -> BTreeMap<u32, u64> {
    let mut newest: BTreeMap<u32, u64> = BTreeMap::new();
    for group in now.answered().flat_map(|node| &node.status.groups) {
        let index = newest.entry(group.group).or_default();
        *index = (*index).max(group.committed);
    }
    newest
}

fn voters(now: &Sample) -> BTreeMap<u32, String> {
    let groups = now.answered().flat_map(|node| &node.status.groups);
    let voters = groups.map(|group| {
        let voters = group.voters.iter().map(ToString::to_string);
        (group.group, voters.collect::<Vec<_>>().join(","))
    });
    voters.collect()
}
