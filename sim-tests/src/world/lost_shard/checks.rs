//! Invariants of a repaired cluster that has settled.

use std::collections::BTreeMap;

use catalogue::text;
use ledger::agreement::disagreements;
use ledger::command::Want;
use ledger::events::Sale;
use ledger::orders::OrderState;
use ledger::payments::{AttemptState, PaymentRef};
use ledger::seats::SeatStatus;
use ledger::{EventId, Ledger, OrderId, SectionKey, ShardId, shard_generation};
use payments::ProviderState;
use raft_node::feed::FeedError;

use super::buyers::{Purchase, Told, is_free};
use super::{Case, EVENT, Repaired};
use crate::gateway::SECOND;

type Ledgers = BTreeMap<ShardId, Ledger>;

pub(super) async fn all(case: &Case, repaired: &Repaired) -> Result<(), String> {
    let ledgers = copy_ledgers(case);
    shards_agree(&ledgers, EVENT)?;
    if case.core.replicas.catalogue.read(|it, _, _| it.awaits_reconciliation()) {
        return Err("refunds still wait".to_owned());
    }
    paid_orders_are_kept_or_listed(case, &ledgers, &repaired.told, &repaired.findings)?;
    payments_are_those_of_paid_orders(case, &ledgers)?;
    replicas_have_the_generation(case, &ledgers[&case.shard], repaired.first_fact).await?;
    let log = &case.world.injector.log;
    let mut wrong = log.raft_violations().into_iter().chain(log.replica_differences());
    wrong.next().map_or(Ok(()), Err)
}

pub(super) fn copy_ledgers(case: &Case) -> Ledgers {
    let replicas = case.core.replicas.ledgers.iter();
    replicas.map(|(shard, it)| (shard, it.copy().0)).collect()
}

pub(super) fn shards_agree(ledgers: &Ledgers, event: EventId) -> Result<(), String> {
    match disagreements(&Vec::from_iter(ledgers.values()), event) {
        Some(wrong) if wrong.is_empty() => Ok(()),
        wrong => Err(format!("the shards disagree about {event:?}: {wrong:?}")),
    }
}

/// Only an order of the lost shard can be lost. Its seats are then not on sale, and it is listed unless it was free. Of
/// an order that only Adyen knows, the repair can name only the account, so the sale has to be paused if its buyer has
/// the tickets.
fn paid_orders_are_kept_or_listed(case: &Case, ledgers: &Ledgers, told: &Told, findings: &str) -> Result<(), String> {
    for (id, Purchase { legs, is_shown }) in told {
        let home = &ledgers[&id.home()];
        let order = home.order(*id).filter(|it| it.is_paid());
        if order.is_some_and(|it| it.tickets().count() == legs.len()) {
            continue;
        }
        let is_paused = home.event(EVENT).is_some_and(|it| it.plan.rules.sale == Sale::Paused);
        let is_listed = findings.contains(&text::id(id.0));
        if is_free(legs) && is_paused {
            case.world.count("lost shard: a free ticket is lost");
        } else if !is_listed
            && (is_paused || !is_shown)
            && home.order(*id).is_none()
            && findings.contains(&format!("check: payment account {SECOND} "))
            && is_unseen_payment(case, *id)
        {
            case.world.count("lost shard: an order at Adyen is lost");
            continue;
        } else if id.home() != case.shard || !is_listed {
            return Err(format!("the paid order {id} is {:?}", home.order(*id)));
        }
        for leg in legs.iter().filter(|_| !is_paused) {
            let Want::Seats { section, seats } = leg.want else {
                continue;
            };
            let section = ledgers[&leg.shard]
                .seats()
                .section(SectionKey { event: EVENT, section });
            let state = section.and_then(|it| it.state_of(seats.as_slice()[0]));
            // It is sold if the lost entries have refunded its earlier order.
            if !matches!(state, Some(SeatStatus::Blocked | SeatStatus::Sold)) {
                return Err(format!("a seat of the lost order {id} is {state:?}"));
            }
        }
    }
    Ok(())
}

/// Whether an order of the lost shard was paid at Adyen, whose payments a repair cannot list.
fn is_unseen_payment(case: &Case, id: OrderId) -> bool {
    let payments = case.world.accounts.payments();
    id.home() == case.shard
        && payments
            .iter()
            .any(|(reference, payment)| is_at_adyen(case, reference) && text::parse_order(&payment.order) == Some(id))
}

fn is_at_adyen(case: &Case, reference: &str) -> bool {
    case.world.accounts.adyen.is_some() && PaymentRef::from(reference).account() == SECOND
}

/// The provider keeps the price of every paid order, less what was refunded in advance. It has other money only for
/// orders that wait for their buyer or a webhook, which takes up to 15 minutes, and for refunds that the repair has
/// turned into debts.
fn payments_are_those_of_paid_orders(case: &Case, ledgers: &Ledgers) -> Result<(), String> {
    for (reference, payment) in case.world.accounts.payments().iter() {
        let id = text::parse_order(&payment.order).ok_or("a payment without an order")?;
        let home = &ledgers[&id.home()];
        let order = home.order(id);
        let is_open = matches!(payment.state, ProviderState::Authorized | ProviderState::Captured);
        // Adyen's reports do not list an authorization, so it lapses there if its webhook was in the lost entries (ADR
        // 0138).
        let may_lapse =
            payment.state == ProviderState::Authorized && is_at_adyen(case, reference) && id.home() == case.shard;
        if !is_open || may_lapse || order.is_some_and(|it| it.event != EVENT) {
            continue;
        }
        let waits = |state| {
            matches!(
                state,
                OrderState::AwaitingBuyer { .. } | OrderState::AuthAccepted { .. }
            )
        };
        let attempt = order
            .filter(|it| it.is_paid() || waits(it.state()))
            .and_then(|it| home.attempt(id, it.attempts));
        let kept = attempt
            .filter(|it| *it.reference == **reference)
            .map_or(0, |it| it.amount.0);
        let parts = (0..=u8::MAX).filter_map(|number| home.attempt(id, number));
        let debts = parts
            .filter(|it| id.home() == case.shard && it.state == AttemptState::Owed && *it.reference == **reference);
        if kept + debts.map(|it| it.amount.0).sum::<u64>() != payment.amount {
            return Err(format!("the provider has {payment:?}, and its order is {order:?}"));
        }
    }
    Ok(())
}

/// Every core node that runs has the same state, and sends readers of the lost facts on to the new generation.
async fn replicas_have_the_generation(case: &Case, ledger: &Ledger, first_fact: u64) -> Result<(), String> {
    let cores = case.world.members().into_iter();
    for running in cores.filter_map(|node| case.world.running_node(node)) {
        let replica = running.replicas.ledgers.get(case.shard).ok_or("no replica")?;
        if replica.read(|it, _, _| it.digest()) != ledger.digest() || ledger.generation() == 0 {
            return Err(format!("node {} has another state", running.id));
        }
        let feed = running.node.feed(case.shard.0.into()).ok_or("no feed")?;
        let mut read = feed.read(first_fact + 1_000_000, 1).await;
        // An old voter has a gap between its own last facts and the first skipped numbers that it could fetch.
        if let Err(FeedError::Gone { first }) = read
            && shard_generation::of(first) == 0
        {
            read = feed.read(first, 1).await;
        }
        if !matches!(read, Err(FeedError::Gone { first }) if shard_generation::of(first) > 0) {
            return Err(format!("node {} reads {read:?} from a skipped number", running.id));
        }
    }
    Ok(())
}
