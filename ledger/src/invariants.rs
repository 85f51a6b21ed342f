//! Checks of the ledger's invariants. Each check is a function that is named after its invariant.
//!
//! Debug builds and the simulator run the checks after every command while the ledger is small. Once it has
//! `SMALL_ENTRIES` entries, they run the checks only after every `LARGE_INTERVAL` commands. A violation stops the
//! replica, so that it cannot act on a corrupt state.

use std::collections::{BTreeMap, BTreeSet};

use crate::archive::MarkState;
use crate::buyers::BuyerKey;
use crate::due::Due;
use crate::events::{CapacityPool, EventPlan, EventState, Layout, Sale};
use crate::ids::*;
use crate::orders::{Order, OrderState};
use crate::payments::{AttemptKey, AttemptState, PaymentKind};
use crate::quotas::VoucherUses;
use crate::seats::{LegState, SeatStatus, Section, TicketState};
use crate::state::Ledger;

/// A ledger with fewer entries (orders, buyers, payments and legs) than this has its invariants checked after every
/// command.
const SMALL_ENTRIES: usize = 2_000;
/// Number of commands between two checks of the invariants, once the ledger has at least [`SMALL_ENTRIES`] entries.
const LARGE_INTERVAL: u64 = 1_024;

#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[error("{invariant}: {detail}")]
pub struct Violation {
    pub invariant: &'static str,
    pub detail: String,
}

type Check = Result<(), Violation>;

fn require(holds: bool, invariant: &'static str, detail: impl FnOnce() -> String) -> Check {
    if holds {
        Ok(())
    } else {
        Err(Violation {
            invariant,
            detail: detail(),
        })
    }
}

impl Ledger {
    /// The checks, in the order in which they run.
    pub(crate) const INVARIANTS: &'static [fn(&Ledger) -> Check] = &[
        Self::every_seat_of_a_section_has_exactly_one_status,
        Self::a_seat_that_is_not_for_sale_is_not_free,
        Self::a_held_or_pinned_or_sold_seat_belongs_to_exactly_one_leg,
        Self::a_ticket_that_is_sold_on_is_valid_and_its_seat_is_not_sold,
        Self::a_live_order_has_its_local_legs_with_its_generation,
        Self::a_leg_of_a_local_order_ends_with_the_order,
        Self::a_used_allowance_is_the_sum_of_the_open_orders,
        Self::a_used_voucher_has_its_orders,
        Self::a_local_leg_has_the_status_of_its_order,
        Self::a_paid_order_has_all_tickets_and_a_captured_payment,
        Self::an_order_has_at_most_one_running_payment,
        Self::every_deadline_is_in_the_due_index,
        Self::the_numbers_of_an_events_invoices_have_no_gap,
        Self::the_indexes_by_event_are_consistent,
        Self::a_sealed_event_is_finished_and_a_dropped_one_is_gone,
        |ledger| {
            require(
                ledger.prepared_trade_ins_are_possible(),
                "a prepared trade-in can be carried out",
                String::new,
            )
        },
        Self::an_indexed_mail_belongs_to_an_order,
        |ledger| {
            let mut rooms = ledger.waiting_rooms.iter();
            require(
                rooms.all(|(event, room)| room.view().is_stopped() == ledger.pause(*event).is_some()),
                "the clock of a waiting room stands still exactly during a pause",
                String::new,
            )
        },
        |ledger| {
            let unposted = ledger.first_unposted_change();
            require(
                unposted.is_none(),
                "the stored postings of an order add up to its payments",
                || format!("{unposted:?}"),
            )
        },
        |ledger| {
            require(
                ledger.journal_index_is_consistent(),
                "the totals and indexes of the journal are those of its postings",
                String::new,
            )
        },
        |ledger| {
            require(
                ledger.takings_are_consistent(),
                "the takings are those of the paid orders",
                String::new,
            )
        },
        |ledger| {
            require(
                ledger.payments.indexes_are_consistent(),
                "the indexes of pending payment calls and of paused refunds are consistent",
                String::new,
            )
        },
    ];

    pub fn check_invariants(&self) -> Result<(), Violation> {
        Self::INVARIANTS.iter().try_for_each(|check| check(self))
    }

    /// Checks all invariants after every command while the state is small, and otherwise after every `LARGE_INTERVAL`
    /// commands.
    pub(crate) fn check_invariants_sampled(&self) {
        let size = self.orders.len() + self.buyers.len() + self.payments.len() + self.seats.legs_count();
        let due = size < SMALL_ENTRIES || self.applied.is_multiple_of(LARGE_INTERVAL);
        if due
            && !probes::is_any_planted()
            && let Err(violation) = self
                .check_invariants()
                .and_then(|()| self.a_list_has_its_owner_and_version())
        {
            panic!("ledger invariant violated: {violation}");
        }
    }

    /// Checks two invariants of the tables that store one list for each order or for each event:
    ///
    /// - The order or event to which a list belongs exists. Lists are archived with their order or event, so an
    ///   orphaned list would stay in the shard forever.
    /// - A table is empty until the cluster has reached the version that introduced the table, because replicas of
    ///   older releases do not have it.
    fn a_list_has_its_owner_and_version(&self) -> Check {
        let table = self.table_with_stray_list();
        require(
            table.is_none(),
            "a list belongs to an order or an event of the shard, and exists only from its cluster version on",
            || format!("{table:?}"),
        )
    }

    fn an_indexed_mail_belongs_to_an_order(&self) -> Check {
        let mut due = self.mail_index.due.events().flat_map(|event| {
            let slots = self.mail_index.due.of_event(event);
            slots.map(move |slot| self.orders.try_at(slot).filter(|it| it.event == event))
        });
        let mut refused = self.mail_index.refused.iter().map(|(_, id)| self.orders.get(id));
        require(
            due.all(|it| it.is_some()) && refused.all(|it| it.is_some()),
            "an indexed email belongs to an order",
            String::new,
        )
    }

    fn every_seat_of_a_section_has_exactly_one_status(&self) -> Check {
        for (state, section) in self.sections() {
            let counts = section.counts();
            let planned = state.plan.section(section.key().section);
            let planned = match planned.map(|plan| &plan.layout) {
                // Places that were taken stay taken when the capacity is corrected.
                Some(Layout::Standing { capacity }) => {
                    let own = capacity.saturating_sub(counts.taken());
                    counts.taken() + own.min(self.left_in_pools(&state.plan, section.key().section))
                }
                layout => layout.map_or(0, Layout::capacity),
            };
            require(
                counts.capacity() == planned,
                "every seat of a section has exactly one status",
                || format!("{:?}: {counts:?} of {planned}", section.key()),
            )?;
        }
        Ok(())
    }

    /// Number of places that a section can still sell according to the fullest of its capacity pools; `u32::MAX` if it
    /// has no pools.
    fn left_in_pools(&self, plan: &EventPlan, section: SectionNo) -> u32 {
        let pools = |section| plan.area(section).map_or(&[][..], |area| &area.pools);
        let left = |pool: &CapacityPool| {
            let members = self.seats.sections(plan.event);
            let members = members.filter(|it| pools(it.key().section).contains(pool));
            let listed = |it: &Section| self.seats.seats_on_sale(it.key()).count() as u32;
            let taken = members.map(|it| it.counts().taken() + listed(it));
            pool.capacity.saturating_sub(taken.sum())
        };
        pools(section).iter().map(left).min().unwrap_or(u32::MAX)
    }

    fn a_seat_that_is_not_for_sale_is_not_free(&self) -> Check {
        for (state, section) in self.sections() {
            let plan = state.plan.section(section.key().section);
            let Some(Layout::Seated(grid)) = plan.map(|plan| &plan.layout) else {
                continue;
            };
            let free = |seat: &&SeatNo| section.state_of(**seat) == Some(SeatStatus::Available);
            let free = grid.blocked.iter().find(free);
            require(free.is_none(), "a seat that is not for sale is not free", || {
                format!("{:?}: {free:?}", section.key())
            })?;
        }
        Ok(())
    }

    fn the_indexes_by_event_are_consistent(&self) -> Check {
        let plans = self.events.values().map(|state| &state.plan);
        let cancelled = plans.filter(|plan| plan.rules.sale == Sale::Cancelled);
        let cancelled = cancelled.map(|plan| plan.event).collect();
        let legs = self.events.keys().flat_map(|event| {
            let legs = self.seats.legs_of(*event);
            legs.filter(move |leg| leg.event == *event)
        });
        require(
            self.orders.indexes_are_consistent(&cancelled) && legs.count() == self.seats.legs_count(),
            "the indexes by event list all orders and legs",
            String::new,
        )
    }

    fn a_sealed_event_is_finished_and_a_dropped_one_is_gone(&self) -> Check {
        for (event, mark) in self.archive.marks() {
            let is_installed = self.events.contains_key(&event);
            let holds = match mark.state {
                MarkState::Open => true,
                MarkState::Sealed => {
                    is_installed && self.seats.counts(event).pinned == 0 && self.orders_of(event).all(Order::was_paid)
                }
                MarkState::Dropped => !is_installed && !self.has_orders_of(event),
            };
            require(holds, "a sealed event is finished, and a dropped one is gone", || {
                format!("{event:?}: {mark:?}")
            })?;
        }
        Ok(())
    }

    fn a_used_voucher_has_its_orders(&self) -> Check {
        let mut expected = VoucherUses::default();
        for order in self.orders() {
            expected.add(order);
            expected.add_bank_transfer(order);
        }
        require(
            expected.counts == self.vouchers.counts && expected.transfers == self.vouchers.transfers,
            "vouchers and bank transfers count the tickets of their orders",
            || format!("{:?}, orders have {expected:?}", self.vouchers),
        )
    }

    fn sections(&self) -> impl Iterator<Item = (&EventState, &Section)> + '_ {
        self.events.values().flat_map(|state| {
            self.seats
                .sections(state.plan.event)
                .map(move |section| (state, section))
        })
    }

    /// Checks that every taken seat belongs to exactly one leg. For each section, the numbers of held, pinned and sold
    /// seats in all legs must equal the section's own counters.
    fn a_held_or_pinned_or_sold_seat_belongs_to_exactly_one_leg(&self) -> Check {
        let mut taken: BTreeMap<SectionKey, [u32; 3]> = BTreeMap::new();
        for leg in self.seats.legs() {
            let section = SectionKey {
                event: leg.event,
                section: leg.section,
            };
            let by_state = taken.entry(section).or_default();
            let at = match leg.state {
                LegState::Held | LegState::Releasing => 0,
                LegState::Pinned => 1,
                LegState::Sold => 2,
            };
            by_state[at] += u32::from(leg.left().count());
        }
        for (_, section) in self.sections() {
            let counts = section.counts();
            let legs = taken.remove(&section.key()).unwrap_or_default();
            require(
                legs == [counts.held, counts.pinned, counts.sold],
                "a held, pinned or sold seat belongs to exactly one leg",
                || format!("{:?}: legs {legs:?}, seats {counts:?}", section.key()),
            )?;
        }
        require(taken.is_empty(), "a leg's section is known", || format!("{taken:?}"))
    }

    fn a_ticket_that_is_sold_on_is_valid_and_its_seat_is_not_sold(&self) -> Check {
        let mut resales = 0;
        for (_, section) in self.sections() {
            for ticket in self.seats.tickets_on_sale(section.key()) {
                resales += 1;
                let status = ticket.seat.and_then(|seat| section.state_of(seat));
                let known = self.tickets().get(ticket.id);
                let is_valid = known.is_some_and(|ticket| ticket.state == TicketState::Valid);
                let has_end = self.tickets().ownership(ticket.id).resale.is_some();
                require(
                    is_valid && has_end && status != Some(SeatStatus::Sold),
                    "a ticket that is sold on is valid, and its seat is not sold",
                    || format!("{ticket:?}: {status:?}"),
                )?;
            }
        }
        let expected = self.tickets().resales().count();
        require(
            resales == expected,
            "the seat of a ticket that is sold on is on sale",
            || format!("{resales} seats, {expected} tickets"),
        )
    }

    fn a_live_order_has_its_local_legs_with_its_generation(&self) -> Check {
        for order in self.orders() {
            if matches!(order.state(), OrderState::Refunding | OrderState::Refunded) {
                continue;
            }
            for (number, part) in order.legs.iter().enumerate() {
                let Some(generation) = part.generation().filter(|_| part.shard == self.shard) else {
                    continue;
                };
                let leg = self.seats.leg(order.leg_key(number));
                require(
                    leg.as_ref().is_some_and(|leg| leg.generation == generation),
                    "a live order has its local legs with its generation",
                    || format!("{} leg {number}: {leg:?}, order has {part:?}", order.id),
                )?;
            }
        }
        Ok(())
    }

    fn a_leg_of_a_local_order_ends_with_the_order(&self) -> Check {
        for leg in self.seats.legs() {
            let key = leg.key;
            if key.order.home() != self.shard || leg.state == LegState::Releasing {
                continue;
            }
            let live = self
                .order(key.order)
                .is_some_and(|order| !matches!(order.state(), OrderState::Refunding | OrderState::Refunded));
            require(live, "a leg of a local order ends with the order", || {
                format!("{key:?}")
            })?;
        }
        Ok(())
    }

    fn a_used_allowance_is_the_sum_of_the_open_orders(&self) -> Check {
        let mut sums: BTreeMap<BuyerKey, u32> = BTreeMap::new();
        for order in self.orders() {
            if !matches!(order.state(), OrderState::Refunding | OrderState::Refunded) {
                let key = BuyerKey {
                    event: order.event,
                    buyer: order.buyer,
                };
                *sums.entry(key).or_default() += u32::from(self.admission_count(order));
            }
        }
        for (key, buyer) in self.buyers.sorted() {
            let sum = sums.remove(&key).unwrap_or(0);
            require(
                sum == u32::from(buyer.seats),
                "a used allowance is the sum of the buyer's open orders",
                || format!("{key:?}: {} used, {sum} in orders", buyer.seats),
            )?;
        }
        require(
            sums.values().all(|sum| *sum == 0),
            "every buyer with an order is remembered",
            || format!("{sums:?}"),
        )
    }

    fn a_local_leg_has_the_status_of_its_order(&self) -> Check {
        for order in self.orders().into_iter().filter(|order| order.is_local()) {
            let state = match order.state() {
                OrderState::Held => LegState::Held,
                OrderState::AuthPending { .. }
                | OrderState::AuthUnknown { .. }
                | OrderState::AwaitingBuyer { .. }
                | OrderState::AuthAccepted { .. }
                | OrderState::Cancelling => LegState::Pinned,
                OrderState::Committed { .. } | OrderState::Paid => LegState::Sold,
                _ => continue,
            };
            for number in 0..order.legs.len() {
                let leg = self.seats.leg(order.leg_key(number));
                require(
                    leg.as_ref().is_some_and(|leg| leg.state == state),
                    "a local leg has the status of its order",
                    || format!("{} is {:?}, leg {number} {leg:?}", order.id, order.state()),
                )?;
            }
        }
        Ok(())
    }

    fn a_paid_order_has_all_tickets_and_a_captured_payment(&self) -> Check {
        for order in self.orders() {
            match order.state() {
                OrderState::Paid => require(
                    order.is_complete()
                        && (order.amount().is_zero() || self.attempt_state(order) == Some(AttemptState::Captured)),
                    "a paid order has all tickets and a captured payment",
                    || format!("{order:?}"),
                )?,
                OrderState::Committed { captured: true } => {
                    require(!order.is_complete(), "a complete, captured order is paid", || {
                        format!("{}", order.id)
                    })?;
                }
                OrderState::Committed { captured: false } => require(
                    self.attempt_state(order) == Some(AttemptState::Capturing),
                    "a committed order has a pending capture",
                    || format!("{order:?}"),
                )?,
                _ => {}
            }
        }
        Ok(())
    }

    fn attempt_state(&self, order: &Order) -> Option<AttemptState> {
        self.attempt(order.id, order.attempts).map(|attempt| attempt.state)
    }

    fn an_order_has_at_most_one_running_payment(&self) -> Check {
        let mut running: BTreeMap<OrderId, u8> = BTreeMap::new();
        let payments = self.payments.sorted().into_iter();
        // The box office takes money for better seats beside the buyer's payment.
        let own = payments.filter(|(key, _)| key.kind() != PaymentKind::Surcharge);
        for (AttemptKey { order, attempt }, state) in own.map(|(key, attempt)| (key, attempt.state)) {
            if !matches!(
                state,
                AttemptState::Authorizing
                    | AttemptState::AwaitingBuyer
                    | AttemptState::Resuming
                    | AttemptState::Capturing
                    | AttemptState::Captured
            ) {
                continue;
            }
            let other = running.insert(order, attempt);
            require(other.is_none(), "an order has at most one running payment", || {
                format!("{order}")
            })?;
            require(
                self.order(order)
                    .is_some_and(|order| order.attempts == attempt && order.accepts_payment_results()),
                "a payment in progress belongs to an order that awaits it",
                || format!("{order} attempt {attempt}: {state:?}"),
            )?;
        }
        Ok(())
    }

    fn the_numbers_of_an_events_invoices_have_no_gap(&self) -> Check {
        let mut numbers: BTreeMap<(EventId, bool), [BTreeSet<u32>; 2]> = BTreeMap::new();
        for order in self.orders() {
            let Some(invoice) = order.invoice() else {
                continue;
            };
            require(
                !order.has_unsettled_correction(),
                "a correction with an amount has a number",
                || format!("{}: {invoice:?}", order.id),
            )?;
            let series = (order.event, invoice.issued.is_test());
            let [invoices, corrections] = numbers.entry(series).or_default();
            let mut are_new = true;
            for issued in invoice.invoice_numbers() {
                are_new &= invoices.insert(issued.number);
            }
            for issued in invoice.correction_numbers() {
                are_new &= corrections.insert(issued.number);
            }
            require(are_new, "no two invoices of an event have the same number", || {
                format!("{}: {invoice:?}", order.id)
            })?;
        }
        for ((event, is_test), found) in numbers {
            let last = self.series_lengths(event, is_test);
            require(
                found.iter().map(BTreeSet::len).eq(last.map(|last| last as usize)),
                "the numbers of an event's invoices have no gap",
                || format!("{event:?}: {last:?} were given, {found:?} exist"),
            )?;
        }
        Ok(())
    }

    fn every_deadline_is_in_the_due_index(&self) -> Check {
        let mut expected = Vec::new();
        for order in self.orders() {
            expected.extend(order.deadline().map(|at| (at, Due::Order(order.id))));
        }
        for leg in self.seats.legs() {
            let is_held_for_another = leg.home_is_elsewhere && leg.state == LegState::Held;
            if is_held_for_another || leg.state == LegState::Releasing {
                expected.push((leg.until, Due::Leg(leg.key)));
            }
        }
        for state in self.events.values() {
            let event = state.plan.event;
            expected.extend(self.seats.stock_due(event).map(|at| (at, Due::Stock(event))));
            expected.extend(state.waiting_room_due.map(|at| (at, Due::WaitingRoom(event))));
        }
        let resales = self.tickets().resales();
        expected.extend(resales.map(|(ticket, resale)| (resale.until, Due::Resale(ticket))));
        let sealed = self.archive.sealed().iter();
        let suspended: BTreeSet<_> = sealed.flat_map(|event| self.deadlines_of(*event)).collect();
        expected.retain(|deadline| !suspended.contains(deadline));
        expected.sort_unstable();
        let missing = |entry: &&(Timestamp, Due)| !self.due.contains(entry.0, entry.1);
        let missing = expected.iter().find(missing);
        require(missing.is_none(), "every deadline is in the due index", || {
            format!("{missing:?}")
        })?;
        require(
            expected.len() == self.due.len(),
            "the due index has no entry without a reason",
            || format!("{} deadlines, {} entries", expected.len(), self.due.len()),
        )
    }
}
