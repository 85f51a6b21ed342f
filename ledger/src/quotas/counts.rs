//! Counting of tickets over all shards, and the reports that keep the sums current.

use probes::planted;

use super::{Claimant, Counter};
use crate::ids::{BuyerId, EventId, ShardId};
use crate::messages::Message;
use crate::outcome::Rejection;
use crate::seats::TicketState;
use crate::state::Ledger;
use crate::step::{Answer, Grant, Step, TicketChange};

impl Ledger {
    /// The number of tickets in a counter: the sum over all shards if this shard is its keeper, and otherwise
    /// [`Self::own_count`]. The tickets of a person or a card include those for the other nights of a tour, which have
    /// the same keeper.
    pub fn count(&self, event: EventId, counter: Counter) -> u32 {
        let others = match counter {
            Counter::Of(claimant) => self.count_at_other_nights(event, claimant),
            Counter::Voucher(_) | Counter::Code { .. } | Counter::BankTransfers => 0,
        };
        self.count_at(event, counter).saturating_add(others)
    }

    fn count_at_other_nights(&self, event: EventId, claimant: Claimant) -> u32 {
        if self.tours.is_empty() {
            return 0;
        }
        self.other_nights(event)
            .map(|night| self.count_at(night.event, Counter::Of(claimant)))
            .fold(0, u32::saturating_add)
    }

    fn count_at(&self, event: EventId, counter: Counter) -> u32 {
        let elsewhere = self.quotas.elsewhere(event, counter);
        self.own_count(event, counter).saturating_add(elsewhere)
    }

    /// The number of tickets in this shard that count towards the limit of `counter`, such as the limit per person or
    /// per promo code. Tickets in other shards are not included.
    pub fn own_count(&self, event: EventId, counter: Counter) -> u32 {
        match counter {
            Counter::Voucher(_) | Counter::Code { .. } | Counter::BankTransfers => self.vouchers.get(event, counter),
            Counter::Of(Claimant::Card(card)) => self.instruments.seats(event, card),
            Counter::Of(Claimant::Person(person)) => {
                u32::from(self.buyer(event, person).seats)
                    + u32::from(self.received_tickets(event, person))
                    + self.tickets_being_accepted(event, person)
            }
        }
    }

    /// Number of tickets that count towards a person's purchase limit in addition to their orders for this event in
    /// this shard. These are tickets received from other people, tickets in other shards, and tickets for other nights
    /// of the tour.
    pub(crate) fn other_tickets_of(&self, event: EventId, person: BuyerId) -> u16 {
        let elsewhere = self.quotas.elsewhere(event, Counter::person(person));
        let other_nights = self.count_at_other_nights(event, Claimant::Person(person));
        let elsewhere = elsewhere.saturating_add(other_nights);
        let elsewhere = u16::try_from(elsewhere).unwrap_or(u16::MAX);
        self.received_tickets(event, person).saturating_add(elsewhere)
    }

    /// Number of the valid tickets of an event in this shard that a person has received from others.
    fn received_tickets(&self, event: EventId, person: BuyerId) -> u16 {
        let received = self.tickets().handed_to(person).filter(|(known, own)| {
            known.section.event == event
                && known.state == TicketState::Valid
                && own.holder == Some(person)
                && !self.is_extra(known.section)
        });
        u16::try_from(received.count()).unwrap_or(u16::MAX)
    }

    fn tickets_being_accepted(&self, event: EventId, to: BuyerId) -> u32 {
        if self.transactions.locks.is_empty() {
            return 0;
        }
        let accept = TicketChange::Accept { to };
        let steps = self
            .prepared_steps()
            .filter(|it| matches!(it.step, Step::Tickets { change, .. } if change == accept));
        let tickets = steps.flat_map(|it| &it.grant.tickets);
        let is_extra = |id| self.tickets().get(id).is_some_and(|it| self.is_extra(it.section));
        tickets
            .filter(|it| it.event == event && it.buyer != to && !is_extra(it.id))
            .count() as u32
    }

    /// The shard that keeps a counter's sum; `None` if it is this shard or is unknown.
    pub(crate) fn other_keeper(&self, event: EventId, counter: Counter) -> Option<ShardId> {
        let keeper = match counter {
            Counter::Of(claimant) => self.home_of(event, claimant)?,
            Counter::Voucher(_) | Counter::Code { .. } | Counter::BankTransfers => {
                self.events.get(&event)?.plan.first_shard()
            }
        };
        (keeper != self.shard && self.has_transactions()).then_some(keeper)
    }

    /// How many more tickets can be added without exceeding any of `limits`, according to the counts that this shard
    /// has. Each limit is a counter with its maximum.
    pub(crate) fn quota_left(&self, event: EventId, limits: &[(Counter, u32)]) -> u32 {
        let left = |(counter, max): &(Counter, u32)| {
            let left = max.saturating_sub(self.count(event, *counter));
            left.saturating_sub(self.count_of_other_accounts(event, *counter))
        };
        limits.iter().map(left).min().unwrap_or(0)
    }

    /// How many of the requested `tickets` the present command may add without exceeding any of `limits`. One shard
    /// must enforce all of these limits. If that is another shard, it is asked to reserve the tickets.
    pub(crate) fn quota(&mut self, event: EventId, limits: &[(Counter, u32)], tickets: u32) -> Result<u32, Rejection> {
        let keeper = limits.first().and_then(|(it, _)| self.other_keeper(event, *it));
        let Some(keeper) = keeper else {
            return Ok(self.quota_left(event, limits).min(tickets));
        };
        let limits = limits.to_vec();
        Ok(self.ask_one(keeper, Step::Quota { event, limits, tickets })?.quota)
    }

    /// Prepares [`Step::Quota`]: reserves tickets against purchase limits. `limits` lists each limit's counter with its
    /// maximum. The number reserved is `tickets`, or fewer if one of the limits has less room left.
    pub(crate) fn reserve_quota(&mut self, event: EventId, limits: &[(Counter, u32)], tickets: u32) -> Answer {
        self.events.get(&event).ok_or(Rejection::EventUnknown)?;
        let quota = self.quota_left(event, limits).min(tickets);
        self.quotas.reserve(event, limits, quota);
        Ok(Grant {
            quota,
            ..Grant::default()
        })
    }

    /// Handles [`Message::Count`]: stores how many tickets the shard `from` has counted towards a limit per person,
    /// card or promo code. The count is stored even if the event is not installed in this shard yet.
    pub(crate) fn record_count(&mut self, from: ShardId, event: EventId, counter: Counter, tickets: u32) {
        if !self.has_removed(event) && !self.archive.is_dropped(event) {
            self.quotas.change_count(event, (counter, from), |before| {
                if planted!(CodeCountedTwice) {
                    before + tickets
                } else {
                    tickets
                }
            });
        }
    }

    /// Sends each ticket count that has changed to the shard that adds up the counts of all shards for its limit.
    pub(crate) fn report_counts(&mut self) {
        self.collect_changed_counters();
        let mut changed = std::mem::take(&mut self.quotas.changed);
        changed.sort_unstable();
        changed.dedup();
        for (event, counter) in changed.drain(..) {
            if let Some(keeper) = self.other_keeper(event, counter) {
                let tickets = self.own_count(event, counter);
                self.outboxes.send(
                    keeper,
                    Message::Count {
                        event,
                        counter,
                        tickets,
                    },
                );
            }
        }
        self.quotas.changed = changed;
    }

    /// Clears the list of ticket counters whose changes would be reported to other shards. It is called after a
    /// rejected command and after loading a snapshot, because there is no real change to report then.
    pub(crate) fn forget_changed_counters(&mut self) {
        self.collect_changed_counters();
        self.quotas.changed.clear();
    }

    fn collect_changed_counters(&mut self) {
        while let Some((holder, id)) = self.tickets.changed_holders.pop() {
            let event = self.tickets().get(id).map(|ticket| ticket.section.event);
            self.quotas
                .changed
                .extend(event.map(|it| (it, Counter::person(holder))));
        }
        let changed = &mut self.quotas.changed;
        changed.append(&mut self.buyers.changed);
        changed.append(&mut self.vouchers.changed);
        changed.append(&mut self.instruments.changed);
    }
}
