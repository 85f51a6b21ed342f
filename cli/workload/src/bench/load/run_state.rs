//! State that all clients of a load run share: the open orders, the seats that must be taken according to the
//! answers so far, and the measurements.

use std::collections::VecDeque;
use std::sync::{Mutex, MutexGuard, PoisonError};

use hdrhistogram::Histogram;

use super::{Plan, Row, Workload};
use crate::bench::harness::Grid;
use crate::bench::harness::cpu::Spent;
use crate::random::Rng;

/// A histogram of latencies in microseconds, up to a minute.
pub(super) fn histogram() -> Histogram<u64> {
    Histogram::new_with_max(60_000_000, 3).expect("a minute at three digits is valid")
}

pub(super) const SECTIONS: u32 = 70;
pub(super) const GRID: Grid = Grid::new(20, 50, 1_000);
pub(super) const SEATS_PER_SECTION: u32 = GRID.seats();
const SEATS: usize = (SECTIONS * SEATS_PER_SECTION) as usize;
/// Orders of four seats that stay open at the same time: 5 % of all seats.
const OPEN_ORDERS_MAX: usize = SEATS / 80;

pub(super) fn section_name(number: u32) -> String {
    format!("S{number:02}")
}

/// An order for four seats of one section.
#[derive(Clone, Debug)]
pub(super) struct Order {
    pub(super) section: u32,
    /// Indexes within the section, in ascending order.
    pub(super) seats: [u32; 4],
    /// Number of the client that holds the order. Only the same buyer may release it.
    pub(super) client: usize,
    /// Empty until the order is granted.
    pub(super) id: String,
}

impl Order {
    /// Indexes into [`State::taken`].
    fn seat_indexes(&self) -> impl Iterator<Item = usize> + '_ {
        self.seats
            .iter()
            .map(|seat| (self.section * SEATS_PER_SECTION + seat) as usize)
    }
}

pub(super) struct Run {
    pub(super) workload: Workload,
    pub(super) event_id: String,
    state: Mutex<State>,
}

pub(super) struct State {
    rng: Rng,
    /// For each seat, whether it must be taken according to the answers so far.
    pub(super) taken: Vec<bool>,
    /// Granted orders that were not released yet, oldest first.
    pub(super) open: VecDeque<Order>,
    /// Seats that were granted while another order certainly held them.
    pub(super) granted_twice: u64,
    /// Orders granted.
    granted: u64,
    /// Answers with status 503.
    pub(super) busy: u64,
    /// `Authorization` header lines by client number. A client may release an order of another one.
    pub(super) bearers: Vec<String>,
    pub(super) hold: Histogram<u64>,
    pub(super) pay: Histogram<u64>,
    pub(super) release: Histogram<u64>,
}

impl Run {
    pub(super) fn new(workload: Workload, event_id: String) -> Self {
        let state = State {
            rng: Rng::from_entropy(),
            taken: vec![false; SEATS],
            open: VecDeque::new(),
            granted_twice: 0,
            granted: 0,
            busy: 0,
            bearers: Vec::new(),
            hold: histogram(),
            pay: histogram(),
            release: histogram(),
        };
        Self {
            workload,
            event_id,
            state: Mutex::new(state),
        }
    }

    pub(super) fn state(&self) -> MutexGuard<'_, State> {
        self.state.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Discards the measurements of the warm-up.
    pub(super) fn start_measuring(&self) {
        let mut state = self.state();
        (state.granted, state.busy) = (0, 0);
        state.hold.reset();
        state.pay.reset();
        state.release.reset();
    }

    pub(super) fn row(&self, plan: &Plan, spent: &Spent, held: usize) -> Row {
        let state = self.state();
        let requests = state.hold.len() + state.pay.len() + state.release.len();
        Row {
            target: plan.label.clone(),
            mode: plan.workload.name().to_owned(),
            clients: plan.clients,
            granted_per_s: (state.granted as f64 / spent.seconds).round(),
            confirm_p50_us: state.pay.value_at_quantile(0.5),
            confirm_p99_us: state.pay.value_at_quantile(0.99),
            release_p50_us: state.release.value_at_quantile(0.5),
            busy: state.busy,
            rate: plan.rate,
            held,
            free: SEATS - held,
            ..Row::new(spent, requests, &state.hold)
        }
    }
}

impl State {
    /// An order for four distinct random seats of a random section.
    pub(super) fn random_order(&mut self, client: usize) -> Order {
        let section = self.rng.below(u64::from(SECTIONS)) as u32;
        let mut seats = [0; 4];
        while seats.windows(2).any(|pair| pair[0] >= pair[1]) {
            seats = [(); 4].map(|()| self.rng.below(u64::from(SEATS_PER_SECTION)) as u32);
            seats.sort_unstable();
        }
        Order {
            section,
            seats,
            client,
            id: String::new(),
        }
    }

    pub(super) fn record_grant(&mut self, order: &Order) {
        self.granted += 1;
        for seat in order.seat_indexes() {
            self.granted_twice += u64::from(self.taken[seat]);
            self.taken[seat] = true;
        }
    }

    /// Removes the oldest order if too many are open; the caller releases it. Its seats count as free from
    /// now on, because the server may grant them to another client before it answers the release.
    pub(super) fn take_excess_order(&mut self) -> Option<Order> {
        if self.open.len() <= OPEN_ORDERS_MAX {
            return None;
        }
        let oldest = self.open.pop_front()?;
        for seat in oldest.seat_indexes() {
            self.taken[seat] = false;
        }
        Some(oldest)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn orders_have_four_distinct_seats_and_a_double_grant_is_counted() {
        let run = Run::new(Workload::Hold, String::new());
        let mut state = run.state();
        let mut sections = vec![false; SECTIONS as usize];
        for _ in 0..5_000 {
            let order = state.random_order(0);
            assert!(order.seats.windows(2).all(|pair| pair[0] < pair[1]));
            assert!(order.seats[3] < SEATS_PER_SECTION);
            sections[order.section as usize] = true;
        }
        assert!(sections.iter().all(|&seen| seen));

        let order = state.random_order(0);
        state.record_grant(&order);
        assert_eq!(state.granted_twice, 0);
        state.record_grant(&order);
        assert_eq!(state.granted_twice, 4);
    }

    #[test]
    fn the_oldest_order_is_released_once_five_percent_are_held() {
        let run = Run::new(Workload::Hold, String::new());
        let mut state = run.state();
        for number in 0..=OPEN_ORDERS_MAX {
            assert!(state.take_excess_order().is_none());
            let mut order = state.random_order(number);
            order.seats = [0, 1, 2, 3];
            state.open.push_back(order);
        }
        assert_eq!(state.take_excess_order().map(|order| order.client), Some(0));
        assert!(state.take_excess_order().is_none());
    }
}
