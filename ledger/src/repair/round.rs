//! The order in which a repair compares the shards.

use super::finding::Finding;
use super::payments::ProviderPayment;
use super::shards::{Round, Shards};
use super::{counters, legs, messages, payments, standing};
use crate::command::RepairStep;
use crate::events::EventPlan;
use crate::ids::ShardId;
use crate::quotas::Claimant;
use crate::state::Ledger;

/// A function that returns the registrar of a buyer or a card at an event. The registrar is the shard that records the
/// home shard of that buyer or card.
pub type Registrar = fn(&EventPlan, Claimant) -> ShardId;

type Comparison<'a> = &'a dyn Fn(&Shards<'_>, &mut Round);

/// Plans the next round of corrections for a repair. The last round reopens the repaired shards. The round is empty if
/// no shard is under repair.
///
/// `ledgers` are the states of all shards. Each must have the catalogue's present event plans, and must have applied
/// the steps of all earlier rounds. `payments` are the payments that the provider has authorized or captured since the
/// surviving copies were made, except those of archived orders.
pub fn next_round(ledgers: &[&Ledger], payments: &[ProviderPayment], registrar: Registrar) -> Round {
    let shards = Shards(ledgers.iter().map(|it| (it.shard, *it)).collect());
    // Each comparison relies on the agreement that the earlier ones have reached.
    let comparisons: [Comparison<'_>; 11] = [
        &|shards, round| messages::fence(shards, false, round),
        &|shards, round| messages::fence(shards, true, round),
        &messages::deliver,
        &messages::finish_transactions,
        &|shards, round| payments::compare(shards, payments, round),
        &legs::free_orphans,
        &|shards, round| legs::reinstate(shards, true, round),
        &|shards, round| legs::reinstate(shards, false, round),
        &standing::compare,
        &|shards, round| counters::compare(shards, registrar, round),
        &open,
    ];
    let mut round = Round::default();
    for compare in comparisons {
        compare(&shards, &mut round);
        if round.has_work() {
            break;
        }
    }
    round
}

/// Plans the last round of a repair: reports the contradictions that no step can correct, and opens the repaired
/// shards.
fn open(shards: &Shards<'_>, round: &mut Round) {
    for plan in shards.events().filter(|plan| !shards.is_complete(plan)) {
        let event = plan.event;
        round.findings.push(Finding::PartlyArchived { event });
    }
    for order in shards.all().flat_map(Ledger::orders) {
        for link in order.exchanges() {
            let Some(home) = shards.get(link.order.home()) else {
                continue;
            };
            let links = home.order(link.order).map_or(&[][..], |it| it.exchanges());
            let is_recorded = links.iter().any(|it| it.order == order.id);
            if !is_recorded && home.closed_since.is_some() && home.event(link.event).is_some() {
                let (order, other) = (order.id, link.order);
                round.findings.push(Finding::LostExchange { order, other });
            }
        }
    }
    for ledger in shards.closed() {
        let generation = ledger.generation();
        let step = RepairStep::Open { generation };
        round.steps.push((ledger.shard, step));
    }
}
