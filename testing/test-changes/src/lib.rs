//! Random changes of valid input, with which tests try parsers: whatever a parser gets, it answers, and never panics.
//!
//! Each case is repeated by its seed. With `USHER_FUZZ_SECONDS`, each call tries new seeds for that many seconds.
//! `cargo xtask fuzz` sets it, and has a list of the tests that use this crate (`xtask/src/fuzz.rs`).

#![expect(
    clippy::disallowed_methods,
    reason = "tests look at the real clock to end after the wished time"
)]

use std::time::{Duration, Instant};

use proptest::prelude::*;
use proptest::sample::Index;
use proptest::test_runner::{Config, RngSeed, TestRunner};

const CASES: u32 = 300;

/// One change at a place of the input.
#[derive(Clone, Debug)]
enum Change {
    Flip(u8),
    Insert(Vec<u8>),
    Remove(u8),
    /// Copies what stands elsewhere to this place.
    Copy(Index, u8),
    /// Writes the largest or smallest number, in the encoding of Protobuf.
    Extreme(bool),
    Cut,
}

fn change() -> impl Strategy<Value = Change> {
    prop_oneof![
        3 => (1..=255u8).prop_map(Change::Flip),
        2 => prop::collection::vec(any::<u8>(), 1..9).prop_map(Change::Insert),
        2 => any::<u8>().prop_map(Change::Remove),
        2 => (any::<Index>(), any::<u8>()).prop_map(|(from, count)| Change::Copy(from, count)),
        1 => any::<bool>().prop_map(Change::Extreme),
        1 => Just(Change::Cut),
    ]
}

fn changed(valid: &[u8], changes: &[(Index, Change)]) -> Vec<u8> {
    let mut bytes = valid.to_vec();
    for (at, change) in changes {
        if bytes.is_empty() {
            break;
        }
        let at = at.index(bytes.len());
        let end = |count: &u8| bytes.len().min(at + usize::from(*count));
        match change {
            Change::Flip(bits) => bytes[at] ^= bits,
            Change::Insert(new) => drop(bytes.splice(at..at, new.iter().copied())),
            Change::Remove(count) => drop(bytes.drain(at..end(count))),
            Change::Copy(from, count) => {
                let from = from.index(bytes.len());
                let to = bytes.len().min(from + usize::from(*count));
                let copied = bytes[from..to].to_vec();
                drop(bytes.splice(at..at, copied));
            }
            Change::Extreme(is_largest) => {
                let number: &[u8] = if *is_largest {
                    &[0xff, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff, 1]
                } else {
                    &[0]
                };
                let end = bytes.len().min(at + number.len());
                drop(bytes.splice(at..end, number.iter().copied()));
            }
            Change::Cut => bytes.truncate(at),
        }
    }
    bytes
}

/// Calls `parse` with changed copies of the valid inputs. It panics if something is wrong.
pub fn try_changed(name: &str, valid: &[Vec<u8>], parse: impl Fn(Vec<u8>)) {
    let run = |seed: u64| {
        let config = Config {
            cases: CASES,
            rng_seed: RngSeed::Fixed(seed),
            failure_persistence: None,
            ..Config::default()
        };
        let changes = prop::collection::vec((any::<Index>(), change()), 1..6);
        let cases = (prop::sample::select(valid.to_vec()), changes);
        let result = TestRunner::new(config).run(&cases, |(valid, changes)| {
            parse(changed(&valid, &changes));
            Ok(())
        });
        result.unwrap_or_else(|error| panic!("{name}, seed {seed}: {error:.2000}"));
    };
    run(0);
    let seconds = std::env::var("USHER_FUZZ_SECONDS").ok();
    if let Some(seconds) = seconds.and_then(|seconds| seconds.parse().ok()) {
        let until = Instant::now() + Duration::from_secs(seconds);
        let mut seeds = 1..;
        while Instant::now() < until {
            seeds.by_ref().take(1).for_each(run);
        }
        eprintln!("{name}: {} inputs", u64::from(CASES) * (seeds.start - 1));
    }
}
