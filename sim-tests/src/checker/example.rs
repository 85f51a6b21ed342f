//! Hand-written histories for the checkers' own tests.

use std::time::Duration;

use ledger::change::{Change, OrderRef, SeatChange};
use ledger::command::{LegWant, OfficeRefund, OpenOrder, QueuePass, RefundScope, Want};
use ledger::events::{Ballot, Layout, Phase, Sale, Tour};
use ledger::journal::{Account, Posting, PostingKind};
use ledger::outcome::LegSeats;
use ledger::seat_list::SeatList;
use ledger::{
    Acceptance, BuyerId, Command, EventId, LegKey, Money, OrderId, PlaceMask, SeatNo, SectionKey, SectionNo, ShardId,
    Timestamp, examples,
};
use serde_json::Value;

use super::order_books::{Books, BooksVersion, OrderBooks};
use super::run_record::{AppliedCommand, DrawnView, Entry, RoomView, RunRecord};
use crate::client::Reply;
use crate::history::Op;

/// An entry of `shard` at `ms` that was applied at once and caused these changes.
pub fn entry(shard: u16, index: u64, ms: u64, changes: Vec<Change>) -> Entry {
    Entry {
        shard: ShardId(shard),
        index,
        term: 1,
        at: Timestamp(ms),
        clock: Timestamp(ms),
        proposed_at: Some(Duration::from_millis(ms)),
        applied_at: Duration::from_millis(ms),
        commands: vec![caused(Command::Tick, changes)],
        sections: Vec::new(),
        buyers: Vec::new(),
        paused_phases: Vec::new(),
    }
}

/// An accepted command with these changes.
pub fn caused(command: Command, changes: Vec<Change>) -> AppliedCommand {
    AppliedCommand {
        command,
        outcome: Ok(Acceptance::Ticked { swept: 0 }),
        changes,
        holds: Vec::new(),
        pins: Vec::new(),
    }
}

/// The opening of an order for places of section 0, with the pass of a phase unless that is 0.
pub fn opening(order: OrderRef, phase: u8, count: u16) -> AppliedCommand {
    let want = Want::Standing {
        section: SectionNo(0),
        count: count as u8,
    };
    let open = OpenOrder {
        order: order.order,
        event: order.event,
        buyer: order.buyer,
        pass: (phase > 0).then_some(QueuePass {
            index: QueuePass::index_in(phase, 0),
            until: Timestamp(u64::MAX),
            nobody_waits: false,
        }),
        legs: vec![LegWant {
            shard: ShardId(1),
            want,
        }],
        instead_of: None,
        voucher: None,
        office: None,
        source: ledger::SourceId::NONE,
    };
    caused(Command::OpenOrder(Box::new(open)), vec![Change::OrderOpened { order }])
}

pub const PHASE: EventId = EventId(2);

/// A history with these commands at `ms`. Event 1 has 8 places, and [`PHASE`] sells a quarter from 2 s to 3 s. It is a
/// ballot with one winner that closes at 1 s.
pub fn tour_with(ms: u64, commands: Vec<AppliedCommand>) -> RunRecord {
    let section = examples::section(ShardId(1), Layout::Standing { capacity: 8 }, Money(100));
    let (mut night, mut phase) = (
        examples::event(EventId(1), vec![section]),
        examples::event(PHASE, Vec::new()),
    );
    let (tour, ends_at) = (Tour::beginning_with(&night), Timestamp(3_000));
    let terms = Phase {
        number: 1,
        ends_at,
        share_percent: Some(25),
        ceiling_percent: 25,
        ballot: Some(Ballot {
            closes_at: Timestamp(1_000),
            winners: 1,
        }),
    };
    night.rules.tour = Some(Tour {
        phases_until: ends_at,
        ..tour.clone()
    });
    phase.rules.tour = Some(Tour {
        phase: Some(terms),
        ..tour
    });
    (phase.rules.sale, phase.rules.opens_at) = (Sale::Scheduled, Timestamp(2_000));
    let installs = [night, phase].map(|plan| {
        let installed = Change::EventInstalled {
            event: plan.event,
            version: 1,
        };
        caused(Command::InstallEvent(Box::new(plan)), vec![installed])
    });
    let commands = installs.into_iter().chain(commands).collect();
    with(vec![Entry {
        commands,
        ..entry(1, 1, ms, Vec::new())
    }])
}

/// A history with these entries. Its wall clock started at 0.
pub fn with(entries: Vec<Entry>) -> RunRecord {
    RunRecord {
        entries,
        healed_at: Some(Duration::ZERO),
        ended_at: Duration::from_secs(100),
        ..RunRecord::default()
    }
}

/// A history in which entries 1 to `count` of shard 1 open one order each, with its feed.
pub fn with_opened_orders(count: u64) -> RunRecord {
    let opened = |index: u64| {
        let order = order(1, index.into());
        entry(1, index, 10, vec![Change::OrderOpened { order }])
    };
    let mut record = with((1..=count).map(opened).collect());
    record.facts = super::replay::shard_facts(&record.entries);
    record
}

/// A cursor before this fact of shard 1.
pub fn cursor(next: u64) -> String {
    format!("{:016x}_1_{next}", 0)
}

/// A history with these states of one order, each with the command that has led to it.
pub fn with_books(states: Vec<(Option<Command>, Books)>) -> RunRecord {
    let version = |(index, (command, books))| BooksVersion { index, command, books };
    let versions: Vec<BooksVersion> = (1..).zip(states).map(version).collect();
    RunRecord {
        books: OrderBooks([(order(1, 1).order, versions)].into()),
        ..RunRecord::default()
    }
}

/// An order whose price was just paid to an account.
pub fn paid_books(account: Account, price: u64) -> Books {
    let payment = posting(PostingKind::Payment, [account, Account::Sales], price);
    Books {
        postings: vec![payment],
        price,
        ..Books::default()
    }
}

pub fn posting(kind: PostingKind, [debit, credit]: [Account; 2], amount: u64) -> Posting {
    Posting {
        at: Timestamp(0),
        kind,
        is_reversal: false,
        debit,
        credit,
        amount: Money(amount),
        seats: PlaceMask::NONE,
        by: None,
        request: 0,
    }
}

pub const CLERK: BuyerId = BuyerId(7);

/// Request 1 of [`CLERK`].
pub fn office_refund(scope: RefundScope, pay_out: bool) -> Command {
    Command::OfficeRefund(Box::new(OfficeRefund {
        order: order(1, 1).order,
        clerk: CLERK,
        request: 1,
        scope,
        pay_out,
        frozen: Money::ZERO,
    }))
}

/// A waiting room of `shard` in which the draw has swapped two people.
pub fn swapped(shard: u16, roster: [BuyerId; 2]) -> RoomView {
    RoomView {
        groups: None,
        verified: Vec::new(),
        moved: Default::default(),
        event: EventId(1),
        phase: 0,
        nights: vec![EventId(1)],
        shard: ShardId(shard),
        roster: roster.into(),
        pseudonym_key: [0; 32],
        closed: None,
        drawn: Some(DrawnView {
            at: Timestamp(0),
            people: 2,
            root: [0; 32],
            public_value: Vec::new(),
            seed: [0; 32],
            positions: vec![1, 0],
        }),
    }
}

/// Order number `n` of the shard, and its buyer.
pub fn order(shard: u16, n: u128) -> OrderRef {
    OrderRef {
        order: OrderId::new(ShardId(shard), n),
        event: EventId(1),
        buyer: BuyerId(n),
    }
}

/// A seat of section 0 that changed for the first leg of an order.
pub fn seat(order: OrderRef, seat: u16) -> SeatChange {
    let list = SeatList::new(&[SeatNo(seat)]).expect("one seat fits");
    SeatChange {
        leg: LegKey {
            order: order.order,
            leg: 0,
        },
        buyer: order.buyer,
        section: SectionKey {
            event: EventId(1),
            section: SectionNo(0),
        },
        seats: LegSeats::Numbered(list),
    }
}

/// An order's id as text.
pub fn text(order: OrderRef) -> String {
    uuid::Uuid::from_u128(order.order.0).to_string()
}

/// A request of `who`.
pub fn op(who: &str, from: u64, to: u64, method: &str, path: &str, reply: Option<(u16, Value)>) -> Op {
    Op {
        who: who.to_owned(),
        token: String::new(),
        invoked: Duration::from_millis(from),
        returned: Duration::from_millis(to),
        method: method.to_owned(),
        path: path.to_owned(),
        key: None,
        body: Value::Null,
        reply: reply.map_or(Reply::Unknown, |(status, body)| Reply::Answered(status, body)),
    }
}
