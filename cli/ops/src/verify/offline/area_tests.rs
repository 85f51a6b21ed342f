//! An oversold day is reported. Shared places, extras, a lowered capacity and a pass on its second day are not.

use ledger::change::Change;
use ledger::command::{LegWant, OpenOrder, Want};
use ledger::events::{Area, AreaKind, Audience, CapacityPool, EventPlan, Layout, NEVER, SectionPlan};
use ledger::outcome::LegSeats;
use ledger::repair::Measure;
use ledger::scan::{DoorNo, Movement, Period, RecordScans, RecordedScan, Scan, ScanAction, ScanId};
use ledger::{
    BuyerId, Command, EventId, Ledger, Money, OrderId, SectionNo, ShardId, Stamp, TicketId, Timestamp, examples,
};
use server::verification_view::{self, VerificationView};

use super::final_state::check_limits_and_draws;
use super::transitions::TransitionChecker;
use crate::verify::online::archive::Sales;
use crate::verify::online::replica::Group;
use crate::verify::report::{Promise, Verdict, VerificationReport};

const SHARD: ShardId = ShardId(1);
const EVENT: EventId = EventId(1);
const NOW: Timestamp = Timestamp(1_800_000_000_000);

/// Two days of 8 places. The sections are a ticket for the first day, a pass and an extra. A buyer can have 8 tickets.
fn festival() -> EventPlan {
    let section = |kind, days: &[u16]| SectionPlan {
        area: Some(Box::new(Area {
            kind,
            audience: Audience::Public,
            opens_at: Timestamp(0),
            ends_at: NEVER,
            is_added: true,
            pools: days
                .iter()
                .map(|&number| CapacityPool { number, capacity: 8 })
                .collect(),
        })),
        ..examples::section(SHARD, Layout::Standing { capacity: 8 }, Money(1))
    };
    let tickets = [&[0][..], &[0, 1]].map(|days| section(AreaKind::Admission, days));
    examples::event(
        EVENT,
        tickets.into_iter().chain([section(AreaKind::Extra, &[])]).collect(),
    )
}

fn order(section: u16, count: u8) -> Command {
    let want = Want::Standing {
        section: SectionNo(section),
        count,
    };
    Command::OpenOrder(Box::new(OpenOrder {
        order: OrderId::new(SHARD, section.into()),
        event: EVENT,
        buyer: BuyerId(1),
        pass: None,
        legs: vec![LegWant { shard: SHARD, want }],
        instead_of: None,
        voucher: None,
        office: None,
        source: ledger::SourceId::NONE,
    }))
}

fn apply(ledger: &mut Ledger, checker: &mut TransitionChecker, command: &Command) -> Vec<Change> {
    let stamp = Stamp {
        at: NOW,
        entropy: [0; 32],
    };
    ledger.apply(stamp, command).expect("it is accepted");
    let changes: Vec<_> = ledger.take_changes().collect();
    checker.check_command(ledger, command, &changes);
    changes
}

fn report_on(view: &VerificationView) -> VerificationReport {
    Sales::new(vec![Group::from_view(view)], None).check()
}

#[test]
fn a_day_beyond_its_capacity_is_a_violation_unless_a_correction_has_lowered_it() {
    let (mut ledger, mut checker) = (Ledger::new(SHARD), TransitionChecker::default());
    ledger.keep_changes(true);
    let (version, mut plan) = (ledger::version::NEWEST, festival());
    let install = |plan: &EventPlan| Command::InstallEvent(Box::new(plan.clone()));
    for command in [
        Command::SetVersion { version },
        install(&plan),
        order(0, 5),
        order(2, 4),
    ] {
        apply(&mut ledger, &mut checker, &command);
    }
    let last_passes = apply(&mut ledger, &mut checker, &order(1, 3));
    let mut view = verification_view::view(&ledger, 0, &|_| None);
    let mut report = report_on(&view);
    check_limits_and_draws(&[&ledger], &mut report);
    assert!(report.held(Promise::P1) && !report.is_broken(), "{:?}", report.lines());

    // One pass more fits its own section and the second day.
    view.sections[1].held += 1;
    let report = report_on(&view);
    let found: Vec<&str> = report.violations(Promise::P1).collect();
    assert!(
        matches!(found[..], [it] if it.starts_with("day 1 ") && it.contains("has 9 places")),
        "{found:?}"
    );

    // A repair takes the place of a lost pass from both days.
    let (section, seats) = (SectionNo(1), LegSeats::Standing(1));
    Measure::Block {
        event: EVENT,
        section,
        seats,
    }
    .apply(&mut plan);
    assert_eq!(
        Vec::from_iter(plan.pools().iter().map(|(pool, _)| pool.capacity)),
        [7, 7]
    );
    plan.version += 1;
    apply(&mut ledger, &mut checker, &install(&plan));
    let report = report_on(&verification_view::view(&ledger, 0, &|_| None));
    assert!(matches!(report.verdict(Promise::P1), Verdict::NotJudged(why) if why.starts_with("day 1 ")));
    assert!(checker.violations.is_empty(), "{:?}", checker.violations);

    // The same passes would be too many after the correction.
    checker.check_command(&ledger, &order(1, 3), &last_passes);
    let found = Vec::from_iter(&checker.violations);
    assert!(
        matches!(found[..], [(Promise::P1, it)] if it.starts_with("day 1 ")),
        "{found:?}"
    );
}

#[test]
fn a_pass_enters_once_on_each_day() {
    let (ledger, mut checker) = (Ledger::new(SHARD), TransitionChecker::default());
    let found = [(1, 1), (2, 0), (3, 2), (4, 1)].map(|(id, day): (u64, u64)| {
        let (id, ticket, at) = (ScanId(id), TicketId(1), NOW.plus_ms(day * 86_400_000));
        let scan = Scan {
            id,
            ticket,
            revision: 0,
            action: ScanAction::Entry,
            at,
            is_offline: true,
            period: Some(Period {
                from: at,
                until: at.plus_ms(86_400_000),
            }),
        };
        let command = Command::RecordScans(Box::new(RecordScans {
            event: EVENT,
            door: "North".into(),
            re_entry: false,
            scans: vec![scan],
        }));
        let scan = RecordedScan {
            id,
            door: DoorNo(0),
            at_s: (at.0 / 1_000) as u32,
            movement: Movement::Entry,
            is_undone: false,
        };
        checker.check_command(
            &ledger,
            &command,
            &[Change::TicketScanned {
                event: EVENT,
                ticket,
                scan,
            }],
        );
        checker.violations.len()
    });
    assert_eq!(found, [0, 0, 0, 1]);
}
