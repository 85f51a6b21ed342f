//! Claims that keep an expired account: tickets, offers and reservations for events to come, money that is owed, and
//! credit.
//!
//! Archived events have none of these, because an event is archived only when it is over and settled.

use std::collections::BTreeSet;

use api_types::problem::Problem;
use base::Context;
use catalogue::EventRecord;
use catalogue::backend::catch_up_all;
use ledger::events::Sale;
use ledger::orders::Order;
use ledger::outcome::OrderPhase;
use ledger::seats::TicketState;
use ledger::{BuyerId, EventId, Ledger, ShardId, Timestamp};
use people::HouseId;

/// People whose transfers and credit are read under one lock.
const PAGE_PERSONS: usize = 256;

/// Removes from `persons` those who have a claim, or are the organizer of a house.
///
/// # Errors
/// A replica cannot catch up, so it could lack a claim.
pub(super) async fn remove_claimants(context: &Context, persons: &mut BTreeSet<BuyerId>) -> Result<(), Problem> {
    let (backend, deadline) = (&context.backend, context.config.limits.deadline);
    let shards: Vec<ShardId> = context.router()?.shards().collect();
    catch_up_all(&**backend, deadline).await?;
    // A founder who is alone in a house is not recorded as its member.
    persons.retain(|person| backend.house(HouseId(person.0)).is_none());
    let (now, mut unfinished) = (backend.now(), BTreeSet::new());
    for record in backend.events() {
        persons.remove(&BuyerId(record.organizer));
        let (event, is_unfinished) = (record.plan.event, is_unfinished(&record, now));
        unfinished.extend(is_unfinished.then_some(event));
        for &shard in &shards {
            // Under one lock: between two pages, a snapshot could replace the replica and reorder its orders.
            context.read(shard, |ledger, _| {
                for order in ledger.orders_of(event) {
                    if persons.contains(&order.buyer) && is_claim(ledger, order, is_unfinished) {
                        persons.remove(&order.buyer);
                    }
                }
            })?;
        }
        tokio::task::yield_now().await;
    }
    // After the orders, so that a refund that has become credit meanwhile is found in one of the two places.
    for page in Vec::from_iter(persons.iter().copied()).chunks(PAGE_PERSONS) {
        for &shard in &shards {
            context.read(shard, |ledger, _| {
                for &person in page {
                    let has_credit = ledger.balances().of_buyer(person).next().is_some();
                    if has_credit || has_transfer(ledger, person, &unfinished, now) {
                        persons.remove(&person);
                    }
                }
            })?;
        }
        tokio::task::yield_now().await;
    }
    Ok(())
}

/// Whether valid tickets are still worth something: the event is to come, has no date, or was cancelled and has to
/// refund them.
fn is_unfinished(record: &EventRecord, now: Timestamp) -> bool {
    let end = record.details.over_at();
    record.plan.rules.sale == Sale::Cancelled || end.is_none_or(|end| now < end)
}

fn is_claim(ledger: &Ledger, order: &Order, is_event_unfinished: bool) -> bool {
    let is_settled = match order.phase() {
        OrderPhase::Refunded => true,
        OrderPhase::Paid => !is_event_unfinished,
        _ => false,
    };
    let is_owed_money = || {
        let money = ledger.money_of(order);
        money.pending.is_positive() || money.owed.is_positive() || money.stuck.is_positive()
    };
    !is_settled || is_owed_money()
}

/// Whether a person has received a valid ticket of one of `events`, or is offered one.
fn has_transfer(ledger: &Ledger, person: BuyerId, events: &BTreeSet<EventId>, now: Timestamp) -> bool {
    let mut tickets = ledger.tickets().handed_to(person);
    tickets.any(|(ticket, ownership)| {
        let is_theirs = ticket.buyer == person || ownership.at(now).offer_to(person).is_some();
        is_theirs && ticket.state == TicketState::Valid && events.contains(&ticket.section.event)
    })
}
