//! Random histories of tickets, with a crash after every command.
//!
//! Goal: each seat has one valid code at any moment, money is conserved to the cent, and no buyer is left without both
//! ticket and money, however purchases, transfers, resales, returns, scans and a cancellation interleave.
//!
//! Method: one seed is one history of a small event (`setting.rs`, `steps.rs`). After every command the shard is
//! replaced by its snapshot, and commands are repeated at random (`history.rs`). The test keeps its own records of
//! tickets (`records.rs`) and of payments (`provider.rs`). It compares them with a door's answers after every command
//! (`codes.rs`), and with each other at the end (`money.rs`).
//!
//! `LEDGER_HISTORIES` sets the number of histories, and `LEDGER_HISTORIES_FROM` the first seed:
//!
//! ```text
//! LEDGER_HISTORIES=1000000 cargo test -p ledger --release --test rules ticket_histories -- --nocapture
//! ```

mod codes;
mod history;
mod holders;
mod issued;
mod money;
mod provider;
mod records;
mod setting;
mod steps;
mod tally;
mod worker;

use std::sync::atomic::{AtomicBool, Ordering};

use history::History;
use tally::Tally;
use test_ledger::seeds::{self, variable};

/// About 5 s in the dev profile. Fewer histories may miss the rarest kinds of steps.
const HISTORIES_DEFAULT: u64 = 5_000;
const THREADS: usize = 2;

#[test]
fn a_seat_has_one_valid_code_and_no_money_is_lost_in_any_history() {
    let first = variable("LEDGER_HISTORIES_FROM").unwrap_or(0);
    let count = variable("LEDGER_HISTORIES").unwrap_or(HISTORIES_DEFAULT);
    let has_failed = &AtomicBool::new(false);
    let results = std::thread::scope(|scope| {
        let threads: [_; THREADS] = std::array::from_fn(|thread| {
            let seeds = (first..first + count).skip(thread).step_by(THREADS);
            scope.spawn(move || run(seeds, has_failed))
        });
        threads.map(|thread| thread.join().expect("`run` catches panics"))
    });
    let mut tally = Tally::default();
    for result in results {
        tally.add(&result.unwrap_or_else(|failure| panic!("{failure}")));
    }
    eprintln!("{count} histories from seed {first}\n{tally}");
    if count >= HISTORIES_DEFAULT {
        assert_eq!(tally.missing(), [], "these steps never succeeded");
    }
}

/// Stops at the first failure of any thread. The error is the history that has failed.
fn run(seeds: impl Iterator<Item = u64>, has_failed: &AtomicBool) -> Result<Tally, String> {
    let mut tally = Tally::default();
    for seed in seeds.take_while(|_| !has_failed.load(Ordering::Relaxed)) {
        let history = seeds::run(seed, History::new(seed), History::run).map_err(|log| {
            has_failed.store(true, Ordering::Relaxed);
            format!(
                "{log} To repeat it:\n\
                 LEDGER_HISTORIES_FROM={seed} LEDGER_HISTORIES=1 cargo test -p ledger --test rules ticket_histories"
            )
        })?;
        tally.add(&history.tally);
    }
    Ok(tally)
}
