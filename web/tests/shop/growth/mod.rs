//! Benchmark: the time of every route and page with the usual amount of data, and with ten times as much.
//!
//! Method: a test server is filled for each size, and gets each request a few times. The first time shows the work
//! that a cache hides afterwards. Forms are not sent, because they call the API's routes. Debug builds check the
//! invariants after each command, so use an optimized one:
//!
//! `cargo test --release -p web --test shop growth -- --ignored --nocapture`

mod house;
mod requests;

use std::collections::BTreeMap;
use std::time::Duration;

use ledger::Ledger;
use test_server::TestServer;
use tokio::time::Instant;

use self::house::House;
use self::requests::Requests;

const SCALE: usize = 10;
/// The growth of time that [`SCALE`] may cause.
const GROWTH_MAX: f64 = 15.0;
const ROUNDS: usize = 3;

/// By name: the time of each round, or the refusal.
type Times = BTreeMap<String, Result<Vec<Duration>, String>>;

fn time_rounds(work: impl Fn()) -> Vec<Duration> {
    let round = |_| {
        let began = Instant::now();
        work();
        began.elapsed()
    };
    (0..ROUNDS).map(round).collect()
}

async fn measure(scale: usize) -> Times {
    let began = Instant::now();
    let mut house = House::filled(scale).await;
    let mut times = Times::from([("filling the house".to_owned(), Ok(vec![began.elapsed()]))]);

    // The part of `usher start`, `backup` and `verify` that needs no files.
    let (ledgers, ..) = house.server.backend.copy();
    let load = |it: &Ledger| drop(Ledger::from_parts(it.parts()).expect("a snapshot"));
    let loaded = time_rounds(|| ledgers.iter().for_each(load));
    times.insert("saving and loading the shards".to_owned(), Ok(loaded));
    let verify = |it: &Ledger| it.check_invariants().expect("a consistent shard");
    let verified = time_rounds(|| ledgers.iter().for_each(verify));
    times.insert("verifying the shards".to_owned(), Ok(verified));

    for name in house.requests.timed() {
        let rounds = async {
            let mut rounds = Vec::new();
            for _ in 0..ROUNDS {
                rounds.push(house.run(&name).await?);
            }
            Ok::<_, String>(rounds)
        };
        let rounds = rounds.await;
        times.insert(name, rounds);
    }
    times
}

/// The first and the best time, in milliseconds.
fn first_and_best(rounds: &[Duration]) -> [f64; 2] {
    let best = rounds.iter().min().expect("a round");
    [rounds[0], *best].map(|time| time.as_secs_f64() * 1e3)
}

#[tokio::test]
#[ignore = "a benchmark"]
#[expect(clippy::print_stdout, reason = "the times are printed, not judged")]
async fn times_at_two_sizes() {
    let (usual, large) = (measure(1).await, measure(SCALE).await);
    let (mut rows, mut refused) = (Vec::new(), Vec::new());
    for (name, rounds) in &usual {
        match (rounds, &large[name]) {
            (Ok(usual), Ok(large)) => {
                let (usual, large) = (first_and_best(usual), first_and_best(large));
                let growth = [0, 1].map(|at| large[at] / usual[at]);
                let cells = [0, 1]
                    .map(|at| format!("{:9.2} {:9.2} {:7.1}", usual[at], large[at], growth[at]));
                rows.push((
                    growth[0].max(growth[1]),
                    format!("{} {name}", cells.join(" ")),
                ));
            }
            (Err(refusal), _) | (_, Err(refusal)) => refused.push(format!("{name}: {refusal}")),
        }
    }
    rows.sort_by(|a, b| b.0.total_cmp(&a.0));
    println!(" first ms     large  growth   best ms     large  growth");
    for (_, row) in &rows {
        println!("{row}");
    }
    println!("\nRefused, and so not timed:\n{}\n", refused.join("\n"));
    let above = rows.iter().filter(|row| row.0 > GROWTH_MAX).count();
    println!(
        "{above} of {} grow more than {GROWTH_MAX} times.",
        rows.len()
    );
    assert!(rows.len() > refused.len(), "most requests were refused");
}

#[tokio::test]
async fn every_route_and_page_has_a_request_or_a_reason_for_none() {
    let server = TestServer::start().await;
    let faults = Requests::read(&server).faults();
    assert!(
        faults.is_empty(),
        "growth/requests.json:\n{}",
        faults.join("\n")
    );
}
