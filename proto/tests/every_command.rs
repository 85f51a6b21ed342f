//! Goal: no sequence of commands makes a ledger panic, breaks an invariant, or leaves a state that a snapshot does not
//! restore. A panic in `apply` would stop every replica of the shard.
//!
//! Method: seeded sequences of all commands (`test_ledger::actions` and `sequences/`), checked after each command. The
//! test fails unless every kind of command was accepted, and every small limit was reached. `USHER_PROPERTY_SECONDS`
//! makes it go on for that long, and `USHER_PROPERTY_SEED` names the first seed.

use std::time::Duration;

use ledger::{Command, Rejection, SectionNo, version};
use test_ledger::seeds::{self, variable};

use crate::sequences::Sequence;

/// A run has at least the first number of sequences, and goes on up to the second one until it has covered everything.
const SEQUENCES: (u64, u64) = (20, 300);

/// Lists the commands once. A command that is missing here does not compile.
macro_rules! commands {
    ($($name:ident),* $(,)?) => {
        const COMMANDS: &[&str] = &[$(stringify!($name)),*];

        fn name(command: &Command) -> &'static str {
            match command {
                $(Command::$name { .. } => stringify!($name)),*
            }
        }
    };
}

commands! {
    InstallEvent, SetRules, RemoveEvent, JoinQueue, JoinUnverified, JoinWithCodes, RecordBallotMails, DrawQueue,
    DecideLostDraw, RecordRollback, ExemptGroup, LinkMailbox,
    SetVersion, Tick, ExtendHolds, ResetClock, Deliver, Acknowledge,
    OpenOrder, HoldLeg, RecordHeld, CloseOrder, SetTicketTypes, UseVoucher, UseCredit, SendCredit, SplitOrder, ChangeBuyer, ExtendOrder,
    ShortenOrder, HandOverOrder, ChooseBankTransfer, ReportCorrection, CountVisits, LowerPrice, RefundExchange,
    StartPayment, ResumePayment, AbandonPayment, RecordPayment, SendTickets, RecordMails,
    StartRefund, RefundTickets, ReturnTickets, RecordReturned, RecordRefund, RecordRefunds, SettleRefunds, DecideRefund, DecideDebt,
    OfficeRefund, PayOut, CancelPayout, AbandonRefund, RecordDispute, CarryLoss, ReissueInvoices, RecordSuspension, RecordRefundCall, ClaimCredit,
    RecordScans, RenewTicket, ImportTickets, MoveTickets, ExchangeTickets, OfferTicket, AcceptTicket, AcceptTickets, GiveTickets, ResellTicket,
    SealEvent, UnsealEvent, DropEvent, RestoreEvent, RecordLatePayment, ClaimHomes, Repair,
}

/// Limits and guards that show as rejections, with a command that reaches them.
const LIMITS: [(&str, Rejection); 11] = [
    ("RecordPayment", Rejection::OrderMayBeArchived),
    ("InstallEvent", Rejection::EventInvalid),
    ("JoinQueue", Rejection::QueueFull),
    ("JoinUnverified", Rejection::QueueFull),
    ("OpenOrder", Rejection::Overloaded),
    ("OpenOrder", Rejection::AreaNotOnSale { section: SectionNo(3) }),
    ("MoveTickets", Rejection::RefundsMax),
    ("RecordReturned", Rejection::RefundsMax),
    ("RecordPayment", Rejection::Overloaded),
    ("RecordScans", Rejection::DoorsMax),
    ("ImportTickets", Rejection::ImportedTicketsMax),
];

#[test]
#[expect(clippy::print_stdout, reason = "the result of a long run")]
#[expect(clippy::disallowed_methods, reason = "only limits the length of a run")]
fn every_command_in_any_sequence_keeps_the_ledger_whole() {
    let first = variable("USHER_PROPERTY_SEED").unwrap_or(1);
    let length = Duration::from_secs(variable("USHER_PROPERTY_SECONDS").unwrap_or(0));
    let began = std::time::Instant::now();
    let mut missing: Vec<(&str, Option<Rejection>)> = Vec::new();
    missing.extend(COMMANDS.iter().map(|name| (*name, None)));
    missing.extend(LIMITS.map(|(name, why)| (name, Some(why))));
    let (mut sequences, mut commands) = (0, 0);
    while sequences < SEQUENCES.0 || (sequences < SEQUENCES.1 && !missing.is_empty()) || began.elapsed() < length {
        let seed = first + sequences;
        probes::use_small_limits(!seed.is_multiple_of(4));
        let version = version::NEWEST - u16::from(seed.is_multiple_of(5));
        let played = seeds::run(seed, Sequence::new(seed, version), |it| it.play(400));
        probes::use_small_limits(false);
        let sequence = played.unwrap_or_else(|log| panic!("{log}"));
        let log = sequence.entries();
        for (_, _, command, outcome) in log {
            let seen = (name(command), outcome.as_ref().err().copied());
            missing.retain(|wanted| *wanted != seen);
        }
        sequences += 1;
        commands += log.len();
    }
    println!("{sequences} sequences with {commands} commands");
    assert!(
        missing.is_empty(),
        "never seen (small limits need debug assertions): {missing:?}"
    );
}
