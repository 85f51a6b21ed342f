//! Goal: business rules that people who sell tickets can read. Method: every file of `scripts/` is a story
//! with one command per line and the expected answer after `->`. After each line, every shard also goes
//! through a snapshot, which must change nothing.
//!
//! A script with the line `versions 7 8` runs once at each of these cluster versions. Lines that begin with `7:` run
//! only at that one.
//!
//! Run with `LEDGER_SCRIPTS=write` to write the actual answers into the files; then review them.

mod after_sale;
mod areas;
mod doors;
mod journal;
mod mails;
mod payments;
mod purchases;
mod refunds;
mod setting;
mod states;
mod tours;

use std::collections::BTreeMap;
use std::fmt::Write as _;
use std::path::Path;

use ledger::command::*;
use ledger::events::*;
use ledger::mail::{MailNumber, MailReason, MailResult};
use ledger::outcome::{HeldLeg, LegSeats, OrderPhase};
use ledger::payments::{ActionUrl, PaymentResult, PaymentStep};
use ledger::queue::JoinRefusal;
use ledger::queue::beacon::{Beacon, test_value};
use ledger::seat_list::SeatList;
use ledger::seats::TicketState;
use ledger::vouchers::{Discount, KeptSeats, Voucher, VoucherCodes};
use ledger::*;
use test_ledger::World;
use test_ledger::names::{EVENT, buyer, order};

#[test]
fn every_script_gets_the_expected_answers() {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/scripts");
    let mut files: Vec<_> = std::fs::read_dir(&folder)
        .unwrap()
        .map(|file| file.unwrap().path())
        .collect();
    files.sort();
    assert!(files.len() >= 10, "the scripts are in {}", folder.display());
    let mut wrong = String::new();
    for file in files {
        let text = std::fs::read_to_string(&file).unwrap();
        let written = run_script(&text, &mut wrong, &file.file_name().unwrap().to_string_lossy());
        if std::env::var("LEDGER_SCRIPTS").as_deref() == Ok("write") {
            std::fs::write(&file, written).unwrap();
        }
    }
    assert!(wrong.is_empty(), "{wrong}");
}

#[test]
#[cfg(debug_assertions)]
fn planted_bugs_of_areas_are_detected() {
    use probes::Bug;
    const SCRIPTS: [&str; 3] = [
        include_str!("scripts/80_pools.txt"),
        include_str!("scripts/81_tiers_and_hidden_areas.txt"),
        include_str!("scripts/82_extras.txt"),
    ];
    let bugs = [Bug::PassMissesADay, Bug::EndedTierSells, Bug::ExtraLiftsLimit];
    test_ledger::seeds::assert_detected(&bugs, 3, |number| {
        let passes = || {
            let mut wrong = String::new();
            run_script(SCRIPTS[number as usize], &mut wrong, "");
            wrong.is_empty()
        };
        // A broken invariant is a panic.
        !std::panic::catch_unwind(passes).unwrap_or(false)
    });
}

/// Runs a script, and returns it with the actual answers. Differences are described in `wrong`.
fn run_script(text: &str, wrong: &mut String, file: &str) -> String {
    let Some(versions) = text.lines().find_map(|it| it.strip_prefix("versions ")) else {
        return run_at(version::NEWEST, text, wrong, file);
    };
    let versions = versions.split(' ').map(|it| it.parse().unwrap());
    versions.fold(text.to_owned(), |text, version| {
        run_at(version, &text, wrong, &format!("version {version}, {file}"))
    })
}

fn run_at(version: u16, text: &str, wrong: &mut String, file: &str) -> String {
    let mut story = Story {
        world: World::at_version(1, version),
        ..Story::default()
    };
    let mut written = String::new();
    for (number, line) in text.lines().enumerate() {
        let code = line.split('#').next().unwrap_or("");
        let prefix = code.split_once(": ");
        let only = prefix.and_then(|(prefix, _)| prefix.parse::<u16>().ok());
        if code.trim().is_empty() || code.starts_with("versions ") || only.is_some_and(|it| it != version) {
            writeln!(written, "{line}").unwrap();
            continue;
        }
        let (command, expected) = code.split_once("->").unwrap_or((code, ""));
        let answer = story.run(command.trim_start_matches(|it: char| it.is_ascii_digit() || it == ':'));
        story.world.through_a_snapshot();
        if answer != expected.trim() {
            writeln!(
                wrong,
                "{file}:{}: {}\n   expected: {}\n   answered: {answer}",
                number + 1,
                command.trim(),
                expected.trim()
            )
            .unwrap();
        }
        match answer.as_str() {
            "" => writeln!(written, "{}", line.trim_end()).unwrap(),
            _ => writeln!(written, "{:<46} -> {answer}", command.trim_end()).unwrap(),
        }
    }
    written
}

pub struct Story {
    pub world: World,
    plan: EventPlan,
    /// The other nights and phases of its tour.
    members: BTreeMap<EventId, EventPlan>,
    /// The commands that bring archived events back.
    restores: BTreeMap<EventId, Command>,
    /// The books of all orders at the latest `remember`.
    remembered: Vec<String>,
}

impl Default for Story {
    fn default() -> Self {
        Self {
            world: World::new(1),
            plan: test_ledger::plan::event(Vec::new()),
            members: BTreeMap::new(),
            restores: BTreeMap::new(),
            remembered: Vec::new(),
        }
    }
}

impl Story {
    pub fn run(&mut self, command: &str) -> String {
        let words: Vec<&str> = command.split_whitespace().collect();
        let areas = [
            Self::setting,
            Self::purchase,
            Self::payment,
            Self::mail,
            Self::door,
            Self::after_sale,
            Self::journal,
            Self::refunds,
            Self::state,
            Self::tour,
            Self::area,
        ];
        let mut answers = areas.iter();
        let answer = answers.find_map(|area| area(self, words[0], &words[1..]));
        answer.unwrap_or_else(|| panic!("no such command: {}", words[0]))
    }

    fn apply(&mut self, shard: ShardId, command: Command) -> String {
        answer(self.world.apply(shard, &command))
    }

    fn apply_at_home(&mut self, name: &str, command: Command) -> String {
        self.apply(order(name).home(), command)
    }
}

/// `12s` or `1.5s`.
fn ms(text: &str) -> u64 {
    let (whole, part) = text
        .trim_end_matches('s')
        .split_once('.')
        .unwrap_or((text.trim_end_matches('s'), ""));
    whole.parse::<u64>().unwrap() * 1_000 + format!("{part:0<3}").parse::<u64>().unwrap()
}

fn time(at: Timestamp) -> String {
    match at.0 % 1_000 {
        0 => format!("{}s", at.0 / 1_000),
        part => format!("{}.{:03}s", at.0 / 1_000, part),
    }
}

fn all_the_same(outcomes: Vec<Outcome>) -> String {
    assert!(outcomes.windows(2).all(|pair| pair[0] == pair[1]), "{outcomes:?}");
    answer(outcomes[0].clone())
}

fn seats(leg: &HeldLeg) -> String {
    match &leg.seats {
        LegSeats::Numbered(seats) => {
            let seats: Vec<String> = seats.as_slice().iter().map(|seat| seat.0.to_string()).collect();
            format!("s{}:{}", leg.section.0, seats.join(","))
        }
        LegSeats::Standing(count) => format!("s{}*{count}", leg.section.0),
    }
}

fn answer(outcome: Outcome) -> String {
    match outcome {
        Ok(Acceptance::EventInstalled) => "installed".into(),
        Ok(Acceptance::QueueJoined { indexes }) => {
            let show = |index: &u64| match JoinRefusal::from_number(*index) {
                Some(JoinRefusal::CodeUsed) => "used".to_owned(),
                _ => index.to_string(),
            };
            let indexes: Vec<String> = indexes.iter().map(show).collect();
            format!("index {}", indexes.join(" "))
        }
        Ok(Acceptance::OrderOpened { until }) => format!("opened until {}", time(until)),
        Ok(Acceptance::OrderHeld { until, legs }) => {
            let legs: Vec<String> = legs.iter().map(seats).collect();
            format!("held until {} {}", time(until), legs.join(" "))
        }
        Ok(Acceptance::LegHeld(leg)) => format!("leg holds {}", seats(&leg)),
        Ok(Acceptance::LegRefused(why) | Acceptance::OrderRefused(why)) => answer(Err(why)),
        Ok(Acceptance::EventRemoved) => "removed".into(),
        Ok(Acceptance::QueueDrawn) => "drawn".into(),
        Ok(Acceptance::OrderClosed) => "closed".into(),
        Ok(Acceptance::Payment { phase }) => format!("{phase:?}"),
        Ok(Acceptance::HoldsExtended { holds, by_ms }) => {
            format!("{holds} holds extended by {}", time(Timestamp(by_ms)))
        }
        Ok(other) => format!("{other:?}"),
        Err(Rejection::OrderClosed { why }) => format!("no: the order is closed ({why:?})"),
        Err(Rejection::SeatNotAvailable { section, seat }) => {
            format!("no: seat s{}:{} is taken", section.0, seat.0)
        }
        Err(Rejection::NotEnoughSeats { left }) => format!("no: only {left} seats are left"),
        Err(why) => format!("no: {why}"),
    }
}
