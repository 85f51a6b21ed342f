//! Random choices of buyers, events, seats, orders and tickets.

use ledger::command::{LegWant, Want};
use ledger::events::{EventPlan, Layout};
use ledger::orders::Order;
use ledger::outcome::OrderPhase;
use ledger::payments::PaymentDue;
use ledger::seat_list::SeatList;
use ledger::seats::{SeatStatus, Ticket, TicketState};
use ledger::*;

use crate::World;

/// Most seats of a leg.
const LEG_MAX: usize = 16;

impl World {
    /// True once in `odds` draws if the mix has unusual values, and otherwise never.
    pub fn is_unusual(&self, odds: usize) -> bool {
        self.mix.has_unusual_values && self.rng.one_in(odds)
    }

    /// Advances the clock a little. The clocks of two leaders differ, so stamps can go backwards.
    pub fn next_stamp(&mut self) -> Stamp {
        self.now.0 += self.rng.next() % 50;
        let mut entropy = [0; 32];
        entropy[..8].copy_from_slice(&self.rng.next().to_be_bytes());
        let at = Timestamp(self.now.0 - self.rng.next() % 100);
        Stamp { at, entropy }
    }

    pub fn any_shard(&self) -> ShardId {
        ShardId(1 + self.rng.below(self.shards.len()) as u16)
    }

    pub fn buyer(&self) -> BuyerId {
        BuyerId(1 + self.rng.below(self.mix.buyers) as u128)
    }

    pub fn office_buyer(&self) -> BuyerId {
        let first = self.mix.first_office_buyer;
        BuyerId((first + self.rng.below(self.mix.buyers + 1 - first)) as u128)
    }

    /// Usually the given buyer.
    pub fn mostly(&self, buyer: BuyerId) -> BuyerId {
        if self.rng.one_in(12) { self.buyer() } else { buyer }
    }

    pub fn amount(&self) -> u64 {
        (self.mix.amount)(&self.rng)
    }

    /// The end of a reservation, an offer or a resale listing.
    pub fn deadline(&self) -> Timestamp {
        self.now.plus_ms(self.rng.one_of(self.mix.durations_ms))
    }

    pub fn new_order_id(&self, home: ShardId) -> OrderId {
        OrderId::new(home, self.rng.next().into())
    }

    /// An event with seats.
    pub fn plan(&self) -> Option<EventPlan> {
        let with_seats = self.plans.iter().filter(|plan| !plan.is_phase());
        self.rng.pick(with_seats).cloned()
    }

    pub fn plan_or_phase(&self) -> Option<EventPlan> {
        self.rng.pick(&self.plans).cloned()
    }

    pub fn plan_of(&self, event: EventId) -> Option<EventPlan> {
        self.plans.iter().find(|plan| plan.event == event).cloned()
    }

    pub fn orders(&self) -> impl Iterator<Item = &Order> {
        self.shards.iter().flat_map(Ledger::orders)
    }

    /// All tickets, with their present holders.
    pub fn tickets(&self) -> impl Iterator<Item = Ticket> {
        self.shards.iter().flat_map(|ledger| {
            let sold = ledger.tickets().sorted().into_iter();
            sold.filter_map(|ticket| ledger.tickets().get(ticket.id))
        })
    }

    /// A pending call to the payment provider.
    pub fn due_call(&self) -> Option<PaymentDue> {
        let shards = self.shards.iter();
        self.rng.pick(shards.flat_map(|it| it.payments_due(50)))
    }

    /// Makes an order the focus, unless there is one.
    pub fn prefer(&self, order: OrderId) {
        if self.mix.has_focus && self.focus.get().is_none() {
            self.focus.set(Some(order));
        }
    }

    /// One of the candidates, usually one that belongs to the focus.
    fn pick_of_focus<T: Copy>(&self, all: &[T], order_of: fn(&T) -> OrderId) -> Option<T> {
        let focus = self.focus.get().filter(|_| !self.rng.one_in(10));
        let of_focus = all.iter().filter(|it| Some(order_of(it)) == focus);
        let picked = self.rng.pick(of_focus).or_else(|| self.rng.pick(all))?;
        self.prefer(order_of(picked));
        Some(*picked)
    }

    /// A wanted order, and now and then any other.
    pub fn order_where(&self, is_wanted: &dyn Fn(&Order) -> bool) -> Option<Order> {
        let is_any = self.rng.one_in(15);
        let all: Vec<_> = self.orders().filter(|it| is_any || is_wanted(it)).collect();
        self.pick_of_focus(&all, |order| order.id).cloned()
    }

    pub fn order(&self, phase: OrderPhase) -> Option<Order> {
        self.order_where(&|order| order.phase() == phase)
    }

    /// A valid ticket that is wanted, and now and then any other.
    pub fn ticket_where(&self, is_wanted: &dyn Fn(&Ticket) -> bool) -> Option<Ticket> {
        let is_any = self.rng.one_in(12);
        let mut all: Vec<_> = self.tickets().collect();
        all.retain(|it| is_any || it.state == TicketState::Valid && is_wanted(it));
        self.pick_of_focus(&all, |ticket| ticket.order)
    }

    /// A ticket, and a list of it and perhaps others of its order. Usually they are valid and have the same holder.
    pub fn some_tickets(&self) -> Option<(Ticket, Vec<TicketId>)> {
        let first = self.ticket_where(&|_| true)?;
        let (is_any, any_holder) = (self.is_unusual(12), self.is_unusual(2));
        let eighths = self.rng.one_of(&[0, 0, 4, 8]);
        let others = self.tickets().filter(|it| {
            (it.order == first.order && it.id != first.id)
                && (is_any || it.state == TicketState::Valid)
                && (any_holder || it.buyer == first.buyer)
                && self.rng.below(8) < eighths
        });
        let mut ids: Vec<_> = [first].into_iter().chain(others).map(|it| it.id).collect();
        if is_any && self.rng.one_in(2) {
            ids.push(TicketId::new(first.order.home(), 0));
        }
        Some((first, ids))
    }

    /// Up to `count` seats in one or more sections. `None` if the event is sold out.
    pub fn legs(&self, plan: &EventPlan, count: usize, own: Option<OrderId>) -> Option<Vec<LegWant>> {
        let mut sections: Vec<u16> = (0..plan.sections.len() as u16).collect();
        let (mut legs, mut left) = (Vec::new(), count);
        while left > 0 && !sections.is_empty() {
            let at = self.rng.below(sections.len());
            let section = if self.is_unusual(12) {
                sections[at]
            } else {
                sections.swap_remove(at)
            };
            let wanted = self.rng.one_of(&[left, 1 + self.rng.below(left)]);
            if let Some(leg) = self.leg(plan, SectionNo(section), wanted.min(LEG_MAX), own) {
                left -= usize::from(leg.want.count());
                legs.push(leg);
            }
        }
        Some(legs).filter(|legs| !legs.is_empty())
    }

    /// As [`Self::legs`], sometimes with the seats of a section in several legs, as only the box office can have them.
    pub fn group_legs(&self, plan: &EventPlan, count: usize, own: Option<OrderId>) -> Option<Vec<LegWant>> {
        let mut legs = Vec::new();
        for LegWant { shard, want } in self.legs(plan, count, own)? {
            let Want::Seats { section, seats } = want else {
                legs.push(LegWant { shard, want });
                continue;
            };
            let size = self.rng.one_of(&[1, 2, 5, LEG_MAX]);
            let lists = seats.as_slice().chunks(size).filter_map(SeatList::new);
            let wants = lists.map(|seats| Want::Seats { section, seats });
            legs.extend(wants.map(|want| LegWant { shard, want }));
        }
        Some(legs).filter(|legs| !legs.is_empty())
    }

    /// Up to `count` seats of one section, usually ones that are available, blocked, or held by the order `own`.
    fn leg(&self, plan: &EventPlan, section: SectionNo, count: usize, own: Option<OrderId>) -> Option<LegWant> {
        let (event, planned) = (plan.event, plan.section(section)?);
        let (key, shard) = (SectionKey { event, section }, planned.shard);
        let table = self.shard(shard).seats();
        let is_blind = self.rng.one_in(self.mix.blind_leg_odds);
        let want = match &planned.layout {
            _ if own.is_none() && self.is_unusual(5) => Want::Best {
                sections: vec![section],
                count: count as u8,
                accessible: self.rng.one_in(8),
            },
            Layout::Standing { .. } => {
                let count = (if is_blind || own.is_some() {
                    count
                } else {
                    count.min(table.section(key)?.counts().available as usize)
                }) as u8;
                Want::Standing { section, count }
            }
            Layout::Seated(grid) => {
                let with_blocked = self.rng.one_in(3);
                let is_possible = |seat: &SeatNo| match table.section(key)?.state_of(*seat)? {
                    SeatStatus::Available => Some(true),
                    SeatStatus::Blocked => Some(with_blocked),
                    _ => Some(is_blind || Some(table.leg_of_seat(key, *seat)?.key.order) == own),
                };
                let seats = (0..grid.cells() as u16).map(SeatNo);
                let mut seats: Vec<_> = seats.filter(|at| is_possible(at) == Some(true)).collect();
                let first = self.rng.below(seats.len());
                seats.rotate_left(first);
                seats.truncate(count);
                let seats = SeatList::new(&seats)?;
                Want::Seats { section, seats }
            }
        };
        (want.count() > 0 || self.is_unusual(8)).then_some(LegWant { shard, want })
    }
}
