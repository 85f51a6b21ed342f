//! `cargo xtask sim planted`: plants each known bug until a checker catches it, and prints which checker did
//! after how many seeds. A bug that is not caught shows a gap in the checks.
//!
//! Every fifth run injects crashes between the steps of orders across shards. A panic also reveals a bug but
//! does not name a violated promise, so the search continues for some runs after a panic.
//!
//! Some bugs need more than a hundred runs. Those of a repair act only in runs that lose a shard, about one in ten. The
//! bugs of the areas "members" and "order lines" need no cluster: property tests of the planner and of the API
//! (`api/tests/mixed_sales/`) catch them.

use std::collections::BTreeMap;
use std::process::Command;

use probes::Bug;

use super::process::{Report, on_all_cores, sim};
use crate::runner::{Selection, Tier};
use crate::shared_build::Packages;

const STEP_CRASHES_EVERY: u64 = 5;
/// Areas whose bugs are checked by a test without a simulated cluster, with its package and a part of its name.
const WITHOUT_CLUSTER: [(&str, &[&str], &[&str]); 3] = [
    ("members", &["catalogue"], &["planted::"]),
    ("order lines", &["api"], &["mixed_sales::planted"]),
    ("outflows", &["api"], &["outflows::planted"]),
];
/// Runs after a panic in which a checker may still name the violated promise.
const AFTER_PANIC: u64 = 10;
/// Other checkers often catch these bugs first. The search goes on until this one does, because no other bug tries it.
const AIMS: [(Bug, &str); 16] = [
    (Bug::AnswersSwapped, "seats_linearize"),
    (Bug::CapturedAsNewPayment, "at_most_one_capture"),
    (Bug::ChargedAfterTakeover, "payments_keep_their_account"),
    (Bug::ChecksumIgnored, "raft_safety"),
    (Bug::DigestsOfAnyIndex, "no_false_alarm"),
    (Bug::FeedNotFetched, "feeds_agree"),
    (Bug::FreedSeatCountsTwice, "capacity_is_conserved"),
    (Bug::LeaderTrustsOwnClock, "stamps_follow_majority"),
    (Bug::PaidOrderGivenBack, "seat_is_sold_once"),
    (Bug::ProviderRefundNotPosted, "provider_account_agrees"),
    (Bug::RefusalClosesGate, "mails_are_sent"),
    (Bug::RelaySkipsMessage, "a_message_keeps_its_number"),
    (Bug::SecondAllowance, "cards_are_limited"),
    (Bug::SnapshotBeforeFeed, "feeds_agree"),
    (Bug::TransferLimitPerShard, "transfers_are_kept"),
    (Bug::VersionOfTheNewest, "upgrades_are_safe"),
];
/// Most bugs are caught within so many runs.
const USUAL_RUNS: u64 = 20;

#[derive(clap::Args)]
pub struct Args {
    /// Only these bugs.
    #[arg(long)]
    bug: Vec<String>,
    /// Maximum number of seeds per bug.
    #[arg(long, default_value_t = 200)]
    seeds: u64,
    /// The first seed.
    #[arg(long, default_value_t = 1)]
    from: u64,
}

impl Args {
    /// The number of runs that is to be expected.
    pub fn runs(&self) -> u64 {
        let bugs = match self.bug.len() as u64 {
            0 => Bug::ALL.len() as u64,
            some => some,
        };
        bugs * self.seeds.min(USUAL_RUNS)
    }
}

/// The result for one bug.
#[derive(Default)]
struct Search {
    /// The property that the bug has to violate, see [`AIMS`].
    aim: Option<&'static str>,
    /// The first run in which a checker caught the bug.
    named: Option<(Run, Catch)>,
    /// The first run that panicked because of the bug.
    panicked: Option<(Run, Catch)>,
    /// Runs in which the code of the bug was reached.
    hit_runs: u64,
}

/// A run's number within the search, from 0.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
struct Run(u64);

impl Run {
    fn has_step_crashes(self) -> bool {
        self.0 % STEP_CRASHES_EVERY == STEP_CRASHES_EVERY - 1
    }

    fn kind(self) -> &'static str {
        if self.has_step_crashes() { "steps" } else { "run" }
    }

    fn seed(self, from: u64) -> u64 {
        let with_crashes = self.0 / STEP_CRASHES_EVERY;
        from + if self.has_step_crashes() {
            with_crashes
        } else {
            self.0 - with_crashes
        }
    }

    fn command(self, from: u64, bug: Bug) -> Command {
        let seed = self.seed(from).to_string();
        sim(&[self.kind(), "--seed", &seed, "--bug", bug.name()])
    }
}

/// What revealed a bug.
enum Catch {
    /// Names of the violated properties.
    Checkers(Vec<String>),
    /// An invariant that every ledger checks after each command.
    Invariant(String),
    /// Any other assertion.
    Panic(String),
    /// The run did not end.
    Endless,
}

impl Catch {
    fn of(report: &Report) -> Self {
        let mut broken: Vec<_> = report.broken().into_iter().map(str::to_owned).collect();
        broken.sort_unstable();
        broken.dedup();
        if broken != ["panic"] {
            return Self::Checkers(broken);
        }
        // The last panic counts: earlier ones can be injected faults.
        let Some((_, last)) = report.text.rsplit_once(" panicked at ") else {
            return Self::Endless;
        };
        let message = last.lines().nth(1).unwrap_or(last);
        if let Some(invariant) = message.strip_prefix("ledger invariant violated: ") {
            let name = invariant.split(": ").next().unwrap_or(invariant);
            return Self::Invariant(name.to_owned());
        }
        Self::Panic(message.chars().take(60).collect())
    }

    fn text(&self) -> String {
        match self {
            Self::Checkers(names) => names.join(", "),
            Self::Invariant(name) => format!("panic: the ledger's invariant \"{name}\""),
            Self::Panic(message) => format!("panic: {}", message.replace('|', "/")),
            Self::Endless => "a run that does not end".to_owned(),
        }
    }

    fn is_panic(&self) -> bool {
        matches!(self, Self::Invariant(_) | Self::Panic(_))
    }
}

impl Search {
    /// Whether this run can still improve the result.
    fn wants(&self, run: Run, seeds: u64) -> bool {
        let end = match &self.panicked {
            Some((died, _)) => seeds.min(died.0 + 1 + AFTER_PANIC),
            None => seeds,
        };
        self.named.is_none() && run.0 < end
    }

    fn add(&mut self, run: Run, report: &Report) {
        let was_hit = report.lines("bug-hits").any(|count| count != "0");
        self.hit_runs += u64::from(was_hit || !report.held);
        if report.held {
            return;
        }
        let catch = Catch::of(report);
        if self.aim.is_some_and(|aim| !report.broken().contains(&aim)) {
            return;
        }
        let known = if catch.is_panic() {
            &mut self.panicked
        } else {
            &mut self.named
        };
        // Runs end in any order; the first by number counts.
        if known.as_ref().is_none_or(|(other, _)| run < *other) {
            *known = Some((run, catch));
        }
    }

    /// The catch by a checker first.
    fn catches(&self) -> impl Iterator<Item = &(Run, Catch)> {
        [&self.named, &self.panicked].into_iter().flatten()
    }

    /// Number of runs until the bug was revealed in any way.
    fn seeds(&self) -> Option<u64> {
        self.catches().map(|(run, _)| run.0 + 1).min()
    }
}

#[derive(Default)]
struct Sum {
    bugs: usize,
    missed: Vec<&'static str>,
    /// Number of seeds for each bug that was caught.
    needed: Vec<u64>,
    panics: u64,
    invariants: u64,
    /// The bugs that violated each property.
    by_property: BTreeMap<String, Vec<&'static str>>,
}

impl Sum {
    fn add(&mut self, bug: Bug, search: &Search) {
        self.bugs += 1;
        if let Some((_, Catch::Checkers(names))) = &search.named {
            for name in names {
                let bugs = self.by_property.entry(name.clone()).or_default();
                bugs.push(bug.name());
            }
        }
        match search.seeds() {
            Some(seeds) => self.needed.push(seeds),
            None => self.missed.push(bug.name()),
        }
        if let (None, Some((_, panic))) = (&search.named, &search.panicked) {
            self.panics += 1;
            self.invariants += u64::from(matches!(panic, Catch::Invariant(_)));
        }
    }

    fn print(&mut self) {
        self.needed.sort_unstable();
        let [median, most, all] = [50, 90, 100].map(|percent| quantile(&self.needed, percent));
        println!("seeds needed: median {median}, 90 % within {most}, all within {all}");
        println!(
            "planted: {} of {} caught, {} within 200 seeds, {} by panic alone ({} of these by a \
             named invariant of the ledger)",
            self.needed.len(),
            self.bugs,
            self.needed.iter().filter(|seeds| **seeds <= 200).count(),
            self.panics,
            self.invariants,
        );
    }
}

/// The properties that no planted bug has violated. A checker that never finds anything proves nothing.
fn never_violated(sum: &Sum) -> Result<Vec<String>, String> {
    let listed = sim(&["properties"]).output();
    let listed = listed.map_err(|error| format!("sim properties: {error}"))?;
    let listed = String::from_utf8_lossy(&listed.stdout).into_owned();
    println!("\n| property | violated by |\n|---|---|");
    for name in listed.lines() {
        let bugs = sum.by_property.get(name).map(|bugs| bugs.join(", "));
        println!("| `{name}` | {} |", bugs.unwrap_or_else(|| "**no bug**".to_owned()));
    }
    let never = listed.lines().filter(|name| !sum.by_property.contains_key(*name));
    Ok(never.map(str::to_owned).collect())
}

pub fn run(args: &Args) -> Result<(), String> {
    if args.bug.is_empty() {
        for (_, packages, arguments) in WITHOUT_CLUSTER {
            let tests = Selection {
                packages: Packages::Only(packages),
                arguments,
                ..Selection::all(Tier::Both)
            };
            tests.run(0, None)?;
        }
    }
    let mut sum = Sum::default();
    let mut area = "";
    println!("| | bug | what is done wrongly | seeds | caught by |\n|---|---|---|--:|---|");
    for bug in chosen(&args.bug)? {
        let search = search(bug, args)?;
        let heading = if bug.area() == area { "" } else { bug.area() };
        area = bug.area();
        println!("| {heading} {}", row(bug, &search, args));
        sum.add(bug, &search);
    }
    let never = if args.bug.is_empty() {
        never_violated(&sum)?
    } else {
        Vec::new()
    };
    sum.print();
    match (sum.missed.is_empty(), never.is_empty()) {
        (true, true) => Ok(()),
        (false, _) => Err(format!("not caught: {}", sum.missed.join(", "))),
        (true, false) => Err(format!("violated by no planted bug: {}", never.join(", "))),
    }
}

/// A row of the table without its first cell.
fn row(bug: Bug, search: &Search, args: &Args) -> String {
    let catch = |(run, catch): &(Run, Catch)| {
        let (kind, seed) = (run.kind(), run.seed(args.from));
        format!("{} ({kind} {seed})", catch.text())
    };
    let (name, story) = (bug.name(), bug.description().trim());
    match search.seeds() {
        Some(seeds) => {
            let by: Vec<_> = search.catches().map(catch).collect();
            format!("| `{name}` | {story} | {seeds} | {} |", by.join("; "))
        }
        None => {
            let (seeds, hit_runs) = (args.seeds, search.hit_runs);
            format!("| `{name}` | {story} | > {seeds} | **not caught** (reached in {hit_runs} runs) |")
        }
    }
}

fn chosen(names: &[String]) -> Result<Vec<Bug>, String> {
    if names.is_empty() {
        let is_simulated = |bug: &&Bug| WITHOUT_CLUSTER.iter().all(|it| it.0 != bug.area());
        let in_worlds = Bug::ALL.iter().filter(is_simulated);
        return Ok(in_worlds.copied().collect());
    }
    let find = |name: &String| Bug::find(name).ok_or(format!("no bug is called {name}"));
    names.iter().map(find).collect()
}

/// The smallest value that is not exceeded by `percent` of all values; 0 if there are none.
fn quantile(sorted: &[u64], percent: usize) -> u64 {
    let at = (sorted.len() * percent).div_ceil(100).max(1) - 1;
    sorted.get(at).copied().unwrap_or(0)
}

fn search(bug: Bug, args: &Args) -> Result<Search, String> {
    let aim = AIMS.iter().find(|(aimed, _)| *aimed == bug);
    let mut search = Search {
        aim: aim.map(|(_, property)| *property),
        ..Search::default()
    };
    let wanted = |number, search: &Search| search.wants(Run(number), args.seeds);
    let command = |number| Run(number).command(args.from, bug);
    let add = |search: &mut Search, number, report: Report| search.add(Run(number), &report);
    on_all_cores(0, &mut search, wanted, command, add)?;
    Ok(search)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn failed(text: &str) -> Report {
        Report {
            text: text.to_owned(),
            held: false,
        }
    }

    #[test]
    fn quantiles_are_values_that_occurred() {
        let seeds = [1, 2, 3, 40];
        let quantiles = [50, 90, 100].map(|percent| quantile(&seeds, percent));
        assert_eq!(quantiles, [2, 40, 40]);
        assert_eq!(quantile(&[], 50), 0);
    }

    #[test]
    fn every_fifth_run_has_injected_crashes_and_no_seed_is_left_out() {
        let runs = [0, 3, 4, 5, 9].map(|number| (Run(number).kind(), Run(number).seed(7)));
        let expected = [("run", 7), ("run", 10), ("steps", 7), ("run", 11), ("steps", 8)];
        assert_eq!(runs, expected);
    }

    #[test]
    fn a_search_continues_after_a_panic_until_a_checker_names_the_promise() {
        let mut search = Search::default();
        search.add(Run(0), &failed("thread 'main' panicked at a.rs:1:2:\nwhat"));
        assert!(search.wants(Run(AFTER_PANIC), 200) && !search.wants(Run(AFTER_PANIC + 1), 200));
        assert!(!search.wants(Run(5), 5));
        search.add(Run(3), &failed("BROKEN heals: it did not"));
        assert!(!search.wants(Run(4), 200));
        assert_eq!(search.seeds(), Some(1));
        let (run, named) = search.named.expect("a checker spoke");
        assert_eq!((run, named.text()), (Run(3), "heals".to_owned()));
    }

    #[test]
    fn a_search_with_an_aim_continues_until_that_property_is_violated() {
        let mut search = Search {
            aim: Some("raft_safety"),
            ..Search::default()
        };
        search.add(Run(0), &failed("BROKEN heals: it did not"));
        assert!(search.wants(Run(1), 200));
        search.add(Run(1), &failed("BROKEN raft_safety: two leaders"));
        assert_eq!(search.seeds(), Some(2));
    }

    #[test]
    fn an_invariant_of_the_ledger_is_told_from_any_other_panic() {
        let told = |text: &str| {
            let text = format!("thread 'main' panicked at a.rs:1:2:\n{text}\nnote: more");
            Catch::of(&failed(&text)).text()
        };
        let invariant = told("ledger invariant violated: a seat is one: [3]");
        assert_eq!(invariant, "panic: the ledger's invariant \"a seat is one\"");
        assert_eq!(told("index out of bounds"), "panic: index out of bounds");
    }
}
