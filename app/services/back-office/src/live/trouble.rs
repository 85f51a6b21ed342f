//! The decision whether a sale is in trouble, and why (ADR 0158). It reads nothing but its input.

use api_types::sale_health::TroubleCause;
use ledger::Timestamp;
use ledger::checkouts::Checkouts;

const WINDOW_MS: u64 = 180_000;
/// People who were admitted more recently do not count yet.
const GRACE_MS: u64 = 90_000;
/// Fewer people or payments say nothing.
const PEOPLE_MIN: u64 = 20;
const CODE_WAIT_S_MAX: u64 = 60;
/// A sale has run for a whole window if its first admission is this close to the window's beginning.
const STEP_MS: u64 = 15_000;

#[derive(Clone, Debug, Default)]
pub struct Observed {
    pub now: Timestamp,
    /// In any order.
    pub history: Vec<(Timestamp, Checkouts)>,
    pub is_paused: bool,
    /// The beginning of the latest pause, which may have ended.
    pub paused_at: Option<Timestamp>,
    /// Whether admitted people are expected to buy at once. They are not if only the last seats are left, or if they
    /// have won a ballot.
    pub expects_purchases: bool,
    /// The wait of the sign-in codes that are queued; 0 if there are hardly any.
    pub code_wait_s: u64,
    /// Requests that bot limits have refused.
    pub refused: u64,
    pub has_node_failed: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Verdict {
    pub cause: TroubleCause,
    pub is_stalled: bool,
    /// The beginning of the last three minutes, or of the three minutes before a pause.
    pub from: Timestamp,
}

pub fn before(at: Timestamp, ms: u64) -> Timestamp {
    Timestamp(at.0.saturating_sub(ms))
}

impl Observed {
    /// `None` while the sale works.
    pub fn verdict(&self) -> Option<Verdict> {
        // A pause empties the present window, but repairs nothing. Only later payments clear the window before it.
        let pause = self.paused_at.filter(|_| self.is_paused);
        let mut ends = pause.into_iter().chain([self.now]);
        let stalled = ends.find_map(|end| Some((end, self.stall(end)?)));
        let (end, stall) = stalled.unzip();
        let cause = match stall {
            _ if self.has_node_failed => TroubleCause::FailedNode,
            Some(TroubleCause::DeclinedPayments) => TroubleCause::DeclinedPayments,
            _ if self.code_wait_s > CODE_WAIT_S_MAX => TroubleCause::SlowCodes,
            cause => cause?,
        };
        Some(Verdict {
            cause,
            is_stalled: stall.is_some(),
            from: before(end.unwrap_or(self.now), WINDOW_MS),
        })
    }

    /// The sums from `from` on. They have no end, because the ledger's clock may be ahead of this node's.
    pub fn since(&self, from: Timestamp) -> Checkouts {
        let recent = self.history.iter().filter(|(at, _)| *at >= from);
        recent.fold(Checkouts::default(), |sum, (_, it)| Checkouts {
            admitted: sum.admitted + it.admitted,
            reserved: sum.reserved + it.reserved,
            paid: sum.paid + it.paid,
            authorized: sum.authorized + it.authorized,
            declined: sum.declined + it.declined,
        })
    }

    /// The times at which something was counted by `count`.
    pub fn times(&self, count: fn(&Checkouts) -> u64) -> impl Iterator<Item = Timestamp> {
        let history = self.history.iter();
        history.filter_map(move |(at, it)| (count(it) > 0).then_some(*at))
    }

    /// The admissions of the window before `end` whose people have had the time to buy, also before a pause.
    fn admissions(&self, end: Timestamp) -> impl Iterator<Item = (Timestamp, u64)> {
        let window = before(end, WINDOW_MS + GRACE_MS)..before(end, GRACE_MS);
        let interrupted = self.paused_at.map_or_default(|at| before(at, GRACE_MS)..at.plus_ms(1));
        let admissions = self.history.iter().map(|(at, it)| (*at, it.admitted));
        admissions.filter(move |(at, n)| *n > 0 && window.contains(at) && !interrupted.contains(at))
    }

    /// Why too few people have paid in the window before `end`; `None` if enough have.
    fn stall(&self, end: Timestamp) -> Option<TroubleCause> {
        let recent = self.since(before(end, WINDOW_MS));
        // This needs no waiting room, and holds also when the declined buyers have reserved all tickets.
        if recent.declined >= PEOPLE_MIN && is_few(recent.authorized, recent.authorized + recent.declined) {
            return Some(TroubleCause::DeclinedPayments);
        }
        let from = before(end, WINDOW_MS + GRACE_MS);
        let all = self.since(from);
        let admitted = self.admissions(end).map(|(_, people)| people).sum();
        let (first, _) = self.admissions(end).min()?;
        let is_stalled = self.expects_purchases
            && !(self.is_paused && Some(end) > self.paused_at)
            && admitted >= PEOPLE_MIN
            && end.since_ms(first) >= WINDOW_MS
            && is_few(all.paid, admitted);
        let is_declined = recent.declined > recent.authorized && !is_few(recent.declined, all.reserved);
        let has_few_reservations = is_few(all.reserved, admitted);
        // After a repair, reservations recover before payments do.
        let latest = self.since(before(end, GRACE_MS));
        let is_recovering = latest.paid > 0 && is_few(all.reserved - latest.reserved, admitted);
        // At the beginning of a sale, most buyers are still in the checkout.
        let is_starting = first.since_ms(from) > STEP_MS && all.paid > 0;
        if !is_stalled {
            None
        } else if is_declined && !has_few_reservations {
            Some(TroubleCause::DeclinedPayments)
        } else if is_starting && !has_few_reservations {
            None
        } else if self.refused >= admitted - all.paid {
            Some(TroubleCause::BotLimits)
        } else if has_few_reservations || is_recovering {
            Some(TroubleCause::NoReservations)
        } else {
            Some(TroubleCause::Unknown)
        }
    }
}

/// Whether `part` is less than a quarter.
fn is_few(part: u64, all: u64) -> bool {
    part * 4 < all
}
