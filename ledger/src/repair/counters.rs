//! Comparison of home shards and purchase limit counts (P7) during a repair.

use std::collections::{BTreeMap, BTreeSet};

use super::shards::{Round, Shards};
use crate::agreement::reported_counts;
use crate::command::RepairStep;
use crate::events::EventPlan;
use crate::ids::ShardId;
use crate::limits::CLAIMS_PER_COMMAND_MAX;
use crate::messages::Message;
use crate::quotas::Claimant;

/// Plans the steps that restore two kinds of lost records: the home shards of buyers and cards, which other shards
/// still have, and the ticket counts for purchase limits that a shard has missed.
pub(super) fn compare(shards: &Shards<'_>, registrar: fn(&EventPlan, Claimant) -> ShardId, round: &mut Round) {
    for plan in shards.events().filter(|plan| shards.is_complete(plan)) {
        let event = plan.event;
        for ledger in shards.closed() {
            let homes = shards.all().flat_map(|it| it.quotas.homes_of(event));
            let lost = homes.filter(|(_, claimant, _)| {
                registrar(plan, *claimant) == ledger.shard && ledger.home_of(event, *claimant).is_none()
            });
            let lost: BTreeMap<_, _> = lost.map(|(_, claimant, home)| (claimant, home)).collect();
            for claims in Vec::from_iter(lost).chunks(CLAIMS_PER_COMMAND_MAX) {
                let claims = claims.to_vec();
                let step = RepairStep::ClaimHomes { event, claims };
                round.steps.push((ledger.shard, step));
            }
        }
        let [used, known] = reported_counts(&shards.0, event);
        let keys: BTreeSet<_> = used.keys().chain(known.keys()).collect();
        for key @ (keeper, counter, from) in keys {
            if used.get(key) == known.get(key) || !shards.may_differ(*keeper, *from) {
                continue;
            }
            let Some((keeper, from)) = shards.get(*keeper).zip(shards.get(*from)) else {
                continue;
            };
            let is_report = |message: &Message| matches!(message, Message::Count { event: of, counter: it, .. } if (*of, it) == (event, counter));
            if !Shards::undelivered(from, keeper).any(|it| is_report(it.1)) {
                let report = Message::Count {
                    event,
                    counter: *counter,
                    tickets: used.get(key).copied().unwrap_or(0),
                };
                round.handle(from.shard, keeper, report);
            }
        }
    }
}
