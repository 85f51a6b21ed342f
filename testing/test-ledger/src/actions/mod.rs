//! Actions for all commands but those of the archive and of repairs, which `proto/tests/sequences/` adds.

pub mod areas;
pub mod events;
pub mod money;
pub mod orders;
pub mod payments;
mod refunds;
mod reservations;
pub mod tickets;
pub mod tours;

use ledger::Timestamp;

use crate::{Action, Scenario};

/// All actions, with their ordinary weights.
pub fn all() -> Vec<(usize, Action)> {
    let tables = [
        events::ACTIONS,
        orders::ACTIONS,
        payments::ACTIONS,
        tickets::ACTIONS,
        money::ACTIONS,
        refunds::ACTIONS,
        tours::ACTIONS,
        areas::ACTIONS,
    ];
    tables.concat()
}

/// Creates events, and plays all actions and a test's `own` ones until the log has at least `commands` entries. Each
/// sequence has its own weights, and repeats some actions in bursts.
pub fn play_all<S: Scenario>(scenario: &mut S, own: &[(usize, Action<S>)], commands: usize) {
    // Leaves room for resets of the clock.
    scenario.world_mut().now = Timestamp(1_700_000_000_000);
    events::create(scenario);
    // Small limits leave no room for a phase later.
    if scenario.world().rng.one_in(3) {
        tours::add_phase(scenario);
    }
    let (shared, rng) = (all(), &scenario.world().rng);
    let weights = shared.iter().map(|it| it.0).chain(own.iter().map(|it| it.0));
    let weights = weights.map(|weight| weight * rng.one_of(&[0, 1, 1, 1, 6]));
    let weights: Vec<(usize, usize)> = weights.zip(0..).collect();
    while scenario.world().entries().len() < commands {
        let rng = &scenario.world().rng;
        let at = rng.weighted(&weights);
        for _ in 0..rng.weighted(&[(7, 1), (1, 2), (1, 3), (1, 18)]) {
            match shared.get(at) {
                Some((_, action)) => action(scenario),
                None => own[at - shared.len()].1(scenario),
            };
        }
        let world = scenario.world();
        if world.rng.one_in(25) {
            world.focus.set(None);
        }
        if world.rng.one_in(20) {
            orders::buy(scenario);
        }
    }
}
