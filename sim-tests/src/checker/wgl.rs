//! Searches for a linearization of the operations on one seat, after Wing and Gong (1993) with Lowe's
//! memoization (2017).
//!
//! An operation without an answer can take effect at any later time or never. The model: `Free | Held by an
//! order until a time | Sold to an order`. A hold whose time has passed can be replaced by another order's,
//! because expiry is not an operation.

use std::collections::BTreeMap;

/// Maximum number of operations per seat.
pub const OPS_MAX: usize = 60;
/// Maximum number of steps of a search.
const STEPS_MAX: usize = 200_000;

/// An operation on a seat, or an observation of it. Orders are numbered.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum OperationKind {
    /// Held for an order until a time (wall clock, ms).
    Hold(usize, u64),
    /// The order was paid.
    Sell(usize),
    /// The order was cancelled or refunded.
    Free(usize),
    /// Observed as available.
    SeenFree,
    /// Observed as held, that is, not sold.
    SeenHeld,
    /// Observed as sold.
    SeenSold,
}

#[derive(Clone, Copy, Debug)]
pub struct Operation {
    pub kind: OperationKind,
    /// Time of the request, in ms.
    pub from: u64,
    /// Time of the answer, in ms. `None`: no answer, so the operation may or may not take effect.
    pub to: Option<u64>,
}

/// The result of a search.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Verdict {
    /// There is a linearization.
    Explained,
    /// There is none.
    Impossible,
    /// The search was too large.
    Undecided,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Seat {
    Free,
    Held(usize, u64),
    Sold(usize),
}

/// `slack_ms`: maximum difference between the clocks behind deadlines.
pub fn search(operations: &[Operation], slack_ms: u64) -> Verdict {
    if operations.len() > OPS_MAX {
        return Verdict::Undecided;
    }
    let must: u64 = operations
        .iter()
        .enumerate()
        .filter(|(_, operation)| operation.to.is_some())
        .fold(0, |must, (at, _)| must | 1 << at);
    let mut visited: BTreeMap<(u64, Seat), Vec<u64>> = BTreeMap::new();
    let mut steps = 0;
    let mut queue = vec![(0u64, Seat::Free)];
    while let Some((done, seat)) = queue.pop() {
        if done & must == must {
            return Verdict::Explained;
        }
        // A visit that has used only some of these unanswered operations can do everything that this one can.
        let visits = visited.entry((done & must, seat)).or_default();
        if visits.iter().any(|earlier| earlier & !done == 0) {
            continue;
        }
        visits.retain(|earlier| done & !earlier != 0);
        visits.push(done);
        steps += 1;
        if steps > STEPS_MAX {
            return Verdict::Undecided;
        }
        let left = |at: &usize| done >> at & 1 == 0;
        let ends = (0..operations.len()).filter(left).filter_map(|at| operations[at].to);
        let horizon = ends.min().unwrap_or(u64::MAX);
        for at in (0..operations.len()).filter(left) {
            let operation = operations[at];
            if operation.from > horizon {
                continue;
            }
            if let Some(next) = step(seat, operation, horizon, slack_ms) {
                queue.push((done | 1 << at, next));
            }
        }
    }
    Verdict::Impossible
}

/// The seat's state after an operation that takes effect before `horizon`; `None` if it cannot.
fn step(seat: Seat, operation: Operation, horizon: u64, slack_ms: u64) -> Option<Seat> {
    let latest = operation.to.unwrap_or(u64::MAX).min(horizon);
    let over = |until: u64| latest.saturating_add(slack_ms) >= until;
    match (operation.kind, seat) {
        (OperationKind::Hold(order, until), Seat::Free) => Some(Seat::Held(order, until)),
        (OperationKind::Hold(order, until), Seat::Held(_, before)) if over(before) => Some(Seat::Held(order, until)),
        (OperationKind::Sell(order), Seat::Held(holder, _)) if holder == order => Some(Seat::Sold(order)),
        (OperationKind::Free(order), Seat::Held(holder, _) | Seat::Sold(holder)) if holder == order => Some(Seat::Free),
        // The hold had expired, or the order never had the seat, so nothing changes.
        (OperationKind::Free(_), _) => Some(seat),
        (OperationKind::SeenFree, Seat::Free) => Some(seat),
        (OperationKind::SeenFree, Seat::Held(_, until)) if over(until) => Some(Seat::Free),
        (OperationKind::SeenHeld, Seat::Free | Seat::Held(..)) => Some(seat),
        (OperationKind::SeenSold, Seat::Sold(_)) => Some(seat),
        _ => None,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn op(kind: OperationKind, from: u64, to: u64) -> Operation {
        Operation {
            kind,
            from,
            to: Some(to),
        }
    }

    fn lost(kind: OperationKind, from: u64) -> Operation {
        Operation { kind, from, to: None }
    }

    #[test]
    fn overlapping_operations_may_take_effect_in_either_order() {
        let held = op(OperationKind::Hold(1, 9_000), 0, 100);
        let sold = op(OperationKind::Sell(1), 200, 300);
        assert_eq!(
            search(&[held, op(OperationKind::SeenFree, 50, 60), sold], 0),
            Verdict::Explained
        );
        assert_eq!(
            search(&[held, op(OperationKind::SeenFree, 150, 160)], 0),
            Verdict::Impossible
        );
        assert_eq!(
            search(&[held, sold, op(OperationKind::SeenHeld, 250, 260)], 0),
            Verdict::Explained
        );
        assert_eq!(
            search(&[held, sold, op(OperationKind::SeenHeld, 350, 360)], 0),
            Verdict::Impossible
        );
        assert_eq!(
            search(&[op(OperationKind::SeenSold, 10, 20), held, sold], 0),
            Verdict::Impossible
        );
    }

    #[test]
    fn a_seat_is_held_again_when_it_was_given_back_or_its_time_was_over() {
        let (first, second) = (
            op(OperationKind::Hold(1, 9_000), 0, 100),
            op(OperationKind::Hold(2, 20_000), 5_000, 5_100),
        );
        assert_eq!(search(&[first, second], 0), Verdict::Impossible);
        assert_eq!(
            search(&[first, op(OperationKind::Free(1), 200, 300), second], 0),
            Verdict::Explained
        );
        assert_eq!(
            search(&[first, lost(OperationKind::Free(1), 200), second], 0),
            Verdict::Explained
        );
        let late = op(OperationKind::Hold(2, 20_000), 8_900, 9_100);
        assert_eq!(search(&[first, late], 0), Verdict::Explained);
        assert_eq!(
            search(&[first, op(OperationKind::Hold(2, 20_000), 8_700, 8_900)], 50),
            Verdict::Impossible
        );
        assert_eq!(
            search(&[first, op(OperationKind::Hold(2, 20_000), 8_700, 8_900)], 200),
            Verdict::Explained
        );
    }

    #[test]
    fn an_unknown_outcome_explains_what_only_it_can() {
        let sold = op(OperationKind::SeenSold, 500, 600);
        assert_eq!(
            search(
                &[
                    lost(OperationKind::Hold(1, 9_000), 0),
                    lost(OperationKind::Sell(1), 100),
                    sold
                ],
                0
            ),
            Verdict::Explained
        );
        assert_eq!(
            search(&[lost(OperationKind::Hold(1, 9_000), 0), sold], 0),
            Verdict::Impossible
        );
        assert_eq!(
            search(
                &[
                    lost(OperationKind::Hold(1, 9_000), 0),
                    lost(OperationKind::Sell(1), 700),
                    sold
                ],
                0
            ),
            Verdict::Impossible
        );
    }

    #[test]
    fn many_unanswered_operations_do_not_hide_a_violation() {
        let at = |kind, to| Operation { kind, from: 0, to };
        let unanswered = (0..40).map(|order| at(OperationKind::Free(order), None));
        let sold = at(OperationKind::SeenSold, Some(1));
        let operations: Vec<_> = unanswered.chain([sold]).collect();
        assert_eq!(search(&operations, 0), Verdict::Impossible);
    }
}
