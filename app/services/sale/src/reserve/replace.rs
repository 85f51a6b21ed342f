//! Replacement of a buyer's unpaid order by a new hold, so that a buyer who chooses other seats still has only one
//! order.
//!
//! Normally one command opens the new order and ends the earlier order atomically (`ledger/src/orders/replace.rs`).
//! This is impossible if the two orders have different home shards, which can happen if the earlier order came from
//! another account.
//!
//! In that case two commands are used, and the new order is usually opened first. The earlier order is ended first if
//! the new order needs some of its seats, if it has a promo code, or if both orders together would exceed the buyer's
//! limit:
//!
//! ```text
//! other seats, within the person's limit ──► open the new order ──► end the earlier one
//! the same seats, or over the limit      ──► are the others free? ──► end the earlier one ──► open the new one
//!                                                        refused: hold the earlier seats again ◄─┘
//! ```
//! Ending the earlier order first works only if released seats become available at once. At events that put released
//! seats back on sale after a random delay, the request is refused before anything changes.

use std::time::Duration;

use api_types::problem::{Code, Problem};
use base::{Context, rejections};
use catalogue::text;
use ledger::command::{CloseReason, Command, LegWant, Want};
use ledger::orders::Order;
use ledger::outcome::{LegSeats, OrderPhase};
use ledger::seats::SeatStatus;
use ledger::{BuyerId, EventId, Rejection, SeatNo, SectionKey, SectionNo};
use tokio::time::Instant;

use super::attempts::{Attempts, Opened, Refused};
use super::open_order::HeldOrder;
use super::plan::Plan;
use super::{Seed, refusal};
use crate::orders::reservation::require_replaceable;
use crate::orders::{FoundOrder, find_own_held, unknown_order};

/// The maximum time to wait, after an order was replaced by a new one, until other shards have freed the seats of the
/// replaced order.
const FREED_WITHIN: Duration = Duration::from_secs(2);

/// Finds the buyer's unpaid order that a hold request replaces. `None` if that order has ended or is paid, because then
/// it has no seats to release.
///
/// # Errors
/// `ORDER_IN_PAYMENT` while the order is being paid, and `ORDER_NOT_REPLACEABLE` for a group's reservation.
pub(crate) async fn replaced(
    context: &Context,
    event: EventId,
    buyer: BuyerId,
    id: &str,
) -> Result<Option<Box<Order>>, Problem> {
    let found = find_own_held(context, id, buyer).await;
    let found = found.map_err(|problem| problem.at("replaces"))?;
    if found.event() != event {
        return Err(unknown_order().at("replaces"));
    }
    let FoundOrder::Open(order) = found else {
        return Ok(None);
    };
    match order.phase() {
        OrderPhase::Held => require_replaceable(context, &order).map(|()| Some(order)),
        OrderPhase::Paid | OrderPhase::Refunding | OrderPhase::Refunded => Ok(None),
        _ => Err(rejections::problem(Rejection::OrderInPayment)),
    }
}

/// Whether `order` holds this numbered seat.
pub(crate) fn has_seat(order: &Order, section: SectionNo, seat: SeatNo) -> bool {
    let legs = order.held_legs();
    let mut legs = legs.iter().filter(|leg| leg.section == section);
    legs.any(|leg| match &leg.seats {
        LegSeats::Numbered(seats) => seats.as_slice().contains(&seat),
        LegSeats::Standing(_) => false,
    })
}

/// Holds the seats in a new order that replaces `earlier`.
pub(crate) async fn open_instead(attempts: &Attempts<'_>, earlier: &Order) -> Result<Opened, Problem> {
    let legs = attempts.plan.first_legs();
    if is_same(legs, earlier) {
        return Ok(Opened {
            id: earlier.id,
            held: HeldOrder::of(earlier),
        });
    }
    if attempts.seed.home == earlier.id.home() {
        let instead_of = Some(earlier.id);
        let attempts = Attempts {
            instead_of,
            office: None,
            ..*attempts
        };
        return attempts.run().await.map_err(|refused| refused.problem);
    }
    // While the earlier order counts, its promo code may be used up.
    if earlier.voucher().is_none() && !needs_seats_of(attempts, legs, earlier)? {
        let count: u16 = legs.iter().map(|leg| leg.want.count()).sum();
        match attempts.run().await {
            Ok(opened) => return end_after(attempts, earlier, opened).await,
            Err(Refused {
                why: Some(Rejection::BuyerSeatsMax { left }),
                ..
            }) if count <= left + earlier.seat_count() => {}
            Err(refused) => return Err(refused.problem),
        }
    }
    if attempts.record.plan.rules.release_window_ms > 0 {
        let detail = "in this sale, seats that are given back are free for others first";
        return Err(Problem::new(Code::ORDER_NOT_REPLACEABLE, detail));
    }
    if let Some(taken) = taken_by_others(attempts, legs, earlier)? {
        return Err(refusal::taken(attempts.context, attempts.record, legs, taken));
    }
    end(attempts, earlier).await?;
    wait_until_free(attempts, earlier).await;
    match attempts.run().await {
        Ok(opened) => Ok(opened),
        Err(refused) => Err(hold_again(attempts, earlier, refused.problem).await),
    }
}

/// Whether the request names exactly the seats of the earlier order.
fn is_same(legs: &[LegWant], earlier: &Order) -> bool {
    let count: u16 = legs.iter().map(|leg| leg.want.count()).sum();
    let held = earlier.held_legs();
    count == earlier.seat_count()
        && legs.iter().all(|leg| match &leg.want {
            Want::Seats { section, seats } => {
                let mut seats = seats.as_slice().iter();
                seats.all(|seat| has_seat(earlier, *section, *seat))
            }
            Want::Standing { section, count } => held
                .iter()
                .any(|leg| leg.section == *section && leg.seats == LegSeats::Standing(*count)),
            Want::Best { .. } => false,
        })
}

/// Whether the new order needs seats or standing places that the earlier order still holds.
fn needs_seats_of(attempts: &Attempts<'_>, legs: &[LegWant], earlier: &Order) -> Result<bool, Problem> {
    let needs = |leg: &LegWant| match &leg.want {
        Want::Seats { section, seats } => {
            let mut seats = seats.as_slice().iter();
            Ok(seats.any(|seat| has_seat(earlier, *section, *seat)))
        }
        Want::Standing { section, count } => {
            let key = SectionKey {
                event: attempts.record.plan.event,
                section: *section,
            };
            let left = attempts.context.read(leg.shard, |ledger, _| {
                let section = ledger.seats().section(key);
                section.map(|section| section.counts().available)
            })?;
            let has_places = earlier.held_legs().iter().any(|leg| leg.section == *section);
            Ok(has_places && left.is_some_and(|left| left < u32::from(*count)))
        }
        Want::Best { .. } => Ok(false),
    };
    let mut answers = legs.iter().map(needs);
    answers.find(|needs| *needs != Ok(false)).unwrap_or(Ok(false))
}

/// The first wanted seat that another buyer has taken, according to the local replicas.
fn taken_by_others(attempts: &Attempts<'_>, legs: &[LegWant], earlier: &Order) -> Result<Option<Rejection>, Problem> {
    for leg in legs {
        let Want::Seats { section, seats } = &leg.want else {
            continue;
        };
        let key = SectionKey {
            event: attempts.record.plan.event,
            section: *section,
        };
        let taken = attempts.context.read(leg.shard, |ledger, _| {
            let known = ledger.seats().section(key)?;
            let mut seats = seats.as_slice().iter();
            seats.find(|seat| {
                known.state_of(**seat) != Some(SeatStatus::Available) && !has_seat(earlier, *section, **seat)
            })
        })?;
        if let Some(seat) = taken {
            return Ok(Some(Rejection::SeatNotAvailable {
                section: *section,
                seat: *seat,
            }));
        }
    }
    Ok(None)
}

/// Cancels the unpaid order that a new one replaces. It also succeeds if that order has already ended.
pub(super) async fn end(attempts: &Attempts<'_>, earlier: &Order) -> Result<(), Problem> {
    let command = Command::CloseOrder {
        order: earlier.id,
        buyer: earlier.buyer,
        why: CloseReason::Cancelled,
    };
    let left = attempts.deadline.saturating_duration_since(Instant::now());
    let home = earlier.id.home();
    let closed = attempts.context.backend.propose(home, command, left).await?;
    match closed.outcome {
        // It has expired in the meantime.
        Ok(_) | Err(Rejection::OrderClosed { .. }) => Ok(()),
        Err(why) => Err(rejections::problem(why)),
    }
}

/// Cancels a buyer's unpaid order after the order that replaces it has been opened.
async fn end_after(attempts: &Attempts<'_>, earlier: &Order, opened: Opened) -> Result<Opened, Problem> {
    let Err(problem) = end(attempts, earlier).await else {
        return Ok(opened);
    };
    if problem.code() == Code::ORDER_IN_PAYMENT {
        // It is being paid in another window. The person does not want to buy twice.
        let command = Command::CloseOrder {
            order: opened.id,
            buyer: earlier.buyer,
            why: CloseReason::Refused,
        };
        let deadline = attempts.context.config.limits.deadline;
        let home = opened.id.home();
        attempts.context.backend.propose(home, command, deadline).await?;
        return Err(problem);
    }
    // The new order is complete. The earlier one ends at its deadline.
    tracing::debug!(order = %earlier.id, ?problem, "a replaced order could not be ended");
    attempts.context.metrics.followups_lost.inc();
    Ok(opened)
}

/// Waits until other shards have learned that the replaced order has ended, for at most `FREED_WITHIN`. These are the
/// shards that hold the order's seats or count them towards purchase limits.
pub(super) async fn wait_until_free(attempts: &Attempts<'_>, earlier: &Order) {
    let (context, home) = (attempts.context, earlier.id.home());
    let until = Instant::now() + FREED_WITHIN;
    let keepers = [attempts.seed.home, attempts.record.plan.first_shard()];
    let shards = earlier.legs.iter().map(|leg| leg.shard).chain(keepers);
    for shard in shards.filter(|shard| *shard != home) {
        let mut sent = None;
        let mut has_learned = || -> Result<bool, Problem> {
            sent = sent.or(context.read(home, |ledger, _| {
                let next = ledger.outbox(shard).map_or(1, |outbox| outbox.next());
                ledger.order(earlier.id).is_none().then_some(next - 1)
            })?);
            context.read(shard, |ledger, _| {
                sent.is_some_and(|last| ledger.received_through(home) >= last)
            })
        };
        while has_learned() != Ok(true) && Instant::now() < until {
            tokio::time::sleep(Duration::from_millis(5)).await;
        }
    }
}

/// Plans a hold of exactly the seats that the order `earlier` has.
pub(super) fn same_seats(earlier: &Order) -> Plan {
    let held = earlier.held_legs();
    let legs = held.iter().zip(earlier.legs.iter());
    let legs = legs.map(|(held, leg)| LegWant {
        shard: leg.shard,
        want: match held.seats {
            LegSeats::Numbered(seats) => Want::Seats {
                section: held.section,
                seats,
            },
            LegSeats::Standing(count) => Want::Standing {
                section: held.section,
                count,
            },
        },
    });
    Plan {
        attempts: vec![legs.collect()],
        best_available: false,
        possible: Vec::new(),
    }
}

/// Tries to give a buyer their seats back after their order `earlier` was cancelled and its replacement failed. The
/// seats are held in a new order. Returns the error `problem`, to which the new order's id is added if the hold has
/// succeeded.
async fn hold_again(attempts: &Attempts<'_>, earlier: &Order, problem: Problem) -> Problem {
    let home = if attempts.buyer == earlier.buyer {
        attempts.seed.home
    } else {
        earlier.id.home()
    };
    let again = Attempts {
        seed: &Seed::random(&*attempts.context.backend, home),
        buyer: earlier.buyer,
        plan: &same_seats(earlier),
        office: None,
        ..*attempts
    };
    match again.run().await {
        Ok(opened) => problem.with("order_id", text::id(opened.id.0)),
        Err(_) => problem,
    }
}
