//! Measurement of the end of a sale: the idle time of available seats while buyers wait, and the time to sell the last
//! 5 % of the seats.

use std::time::{Duration, Instant};

use api_types::events::CountsView;

/// One look at the sale.
#[derive(Clone, Copy, Debug)]
pub(super) struct Look {
    pub at: Instant,
    pub counts: CountsView,
    /// Reservations granted so far.
    pub granted: usize,
    /// Whether buyers wait for their turn.
    pub has_queue: bool,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct LastSeats {
    /// The longest time in which people waited, seats were free, and nobody reserved one.
    pub longest_idle: Duration,
    /// From 95 % sold until all seats were sold. `None` if they were not.
    pub duration: Option<Duration>,
}

#[derive(Debug, Default)]
pub(super) struct Observer {
    granted: usize,
    /// Since when seats have been free without a reservation while people waited.
    idle_since: Option<Instant>,
    few_left_at: Option<Instant>,
    found: LastSeats,
}

impl Observer {
    pub(super) fn add(&mut self, look: &Look) {
        let Look { at, counts, .. } = *look;
        let is_idle = look.has_queue && counts.available > 0 && look.granted == self.granted;
        self.granted = look.granted;
        self.idle_since = is_idle.then(|| self.idle_since.unwrap_or(at));
        if let Some(since) = self.idle_since {
            self.found.longest_idle = self.found.longest_idle.max(at - since);
        }
        let for_sale = counts.capacity - counts.blocked;
        if self.few_left_at.is_none() && for_sale > 0 && counts.sold * 20 >= for_sale * 19 {
            self.few_left_at = Some(at);
        }
        let is_sold_out = for_sale > 0 && counts.sold == for_sale;
        if let Some(few_left_at) = self.few_left_at.filter(|_| is_sold_out) {
            self.found.duration.get_or_insert(at - few_left_at);
        }
    }

    pub(super) fn found(&self) -> LastSeats {
        self.found
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_free_seats_without_a_reservation_while_people_wait_are_idle() {
        let start = Instant::now();
        let at = |seconds| start + Duration::from_secs(seconds);
        let mut observer = Observer::default();
        let mut look = |seconds, sold, held, granted, has_queue| {
            let counts = CountsView {
                capacity: 110,
                blocked: 10,
                available: 100 - sold - held,
                held,
                sold,
            };
            observer.add(&Look {
                at: at(seconds),
                counts,
                granted,
                has_queue,
            });
            observer.found()
        };
        look(0, 90, 0, 1, true);
        assert_eq!(look(2, 90, 0, 1, true).longest_idle, Duration::ZERO);
        assert_eq!(look(5, 90, 0, 1, true).longest_idle.as_secs(), 3);
        // Somebody reserves; then nobody waits; then all seats are held.
        look(6, 95, 5, 2, true);
        look(20, 95, 0, 2, false);
        look(30, 95, 5, 2, true);
        let end = look(36, 100, 0, 3, true);
        assert_eq!(end.longest_idle.as_secs(), 3);
        assert_eq!(end.duration, Some(Duration::from_secs(30)));
    }
}
