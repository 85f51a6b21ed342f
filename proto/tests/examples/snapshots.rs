//! The content of the golden snapshots: shard 2 with an event, its waiting room, a leg, an order and a
//! payment attempt in every state, and messages to other shards. The parts are listed literally, so that the
//! ledger's rules cannot change them.

use ledger::buyers::{Buyer, BuyerKey, Session, Unpaid};
use ledger::command::{CloseReason, VoucherCode};
use ledger::credit::{Account, OrderCredit};
use ledger::events::{DrawRules, Layout};
use ledger::gate::{Door, EventDoors, ImportedRecord};
use ledger::invoices::{Correction, Invoice, Issued};
use ledger::mail::{MailNumber, MailReason, OrderMail};
use ledger::orders::{
    ClosedOrder, OpenedAt, OrderState, ProviderTime, RefusedOrder, SavedOrder, SavedOrderLeg, SavedWant, SeatPrice,
};
use ledger::outcome::LegSeats;
use ledger::payments::{ActionUrl, BuyerAction};
use ledger::payments::{Attempt, AttemptState, Paid, RareFields, RefundDetails};
use ledger::queue::beacon::Beacon;
use ledger::queue::{Calls, Claim, ClosedRoster, CursorMark, SavedDraw, SavedWaitingRoom, Standing};
use ledger::scan::{DoorNo, ImportedTicket, Movement, RecordedScan, ScanId};
use ledger::seats::{
    FirstOrders, Leg, LegState, OldCodes, SavedEndedLeg, SavedEventSeats, SeatMask, Stock, Ticket, TicketRecord,
    TicketState,
};
use ledger::snapshot::*;
use ledger::vouchers::VoucherUse;
use ledger::*;

use super::commands::*;

const NOW: u64 = 1_700_000_123_000;

pub fn parts() -> Vec<Part> {
    let head = Head {
        shard: ShardId(2),
        version: 1,
        now: Timestamp(NOW),
        applied: 4_711,
        generation: HoldGeneration(80),
        hold_ms_longest: 900_000,
        received: vec![(ShardId(2), 7), (ShardId(3), 40)],
        // The golden files are older than the event feed.
        feed_sequence: 0,
    };
    let event = EventPart {
        plan: plan(),
        seats: SavedEventSeats {
            event: EVENT,
            reported: Stock {
                available: 5_200,
                held: 33,
                ..Stock::default()
            },
            reported_at: Timestamp(NOW - 900),
            due_at: Some(Timestamp(NOW + 100)),
            first_orders: FirstOrders::default(),
            revisions: vec![19, 23],
        },
        waiting_room_due: Some(Timestamp(NOW + 250)),
    };
    let roster = RosterPart {
        codes: Vec::new(),
        event: EVENT,
        first: 0,
        buyers: vec![BUYER, BuyerId(2), BuyerId(3 << 100)],
        claims: Vec::new(),
        details: Vec::new(),
    };
    vec![
        Part::Head(head),
        Part::Event(Box::new(event)),
        Part::WaitingRoom(Box::new(room())),
        Part::Roster(roster),
        Part::Legs(legs()),
        Part::Ended(vec![SavedEndedLeg {
            leg: LEG,
            until: Timestamp(NOW + 60_000),
        }]),
        Part::Tickets(tickets()),
        Part::Orders(orders()),
        Part::Closed(closed()),
        Part::Buyers(buyers()),
        Part::Attempts(attempts()),
        Part::Outbox(OutboxPart {
            to: ShardId(3),
            first: 501,
            messages: messages(),
        }),
        Part::Outbox(OutboxPart {
            to: ShardId(5),
            first: 12,
            messages: Vec::new(),
        }),
    ]
}

fn room() -> SavedWaitingRoom {
    let mark = |at, cursor| CursorMark {
        at: Timestamp(at),
        cursor,
        available: 5_300,
        ..CursorMark::default()
    };
    SavedWaitingRoom {
        ballot_mails: Default::default(),
        rollbacks: Vec::new(),
        is_closing_in_doubt: false,
        lost_draw: None,
        exemptions: Vec::new(),
        clock: Default::default(),
        event: EVENT,
        draw: Some(SavedDraw {
            at: Timestamp(NOW - 3_000),
            people: 3,
            root: [0x20; 32],
            public_value: b"lottery".to_vec(),
            seed: [0x21; 32],
        }),
        closed: None,
        cursor: 2,
        credit: 59_000,
        stepped_at: Timestamp(NOW - 20),
        marks: vec![mark(NOW - 3_000, 0), mark(NOW - 20, 2)],
        calls: Calls::default(),
        stock: vec![(
            ShardId(2),
            Stock {
                available: 5_298,
                held: 6,
                ..Stock::default()
            },
        )],
    }
}

fn leg(number: u8, places: LegSeats, state: LegState) -> Leg {
    let seated = matches!(places, LegSeats::Numbered(_));
    Leg {
        key: LegKey {
            order: OrderId::new(ShardId(3), 900),
            leg: number,
        },
        event: EVENT,
        buyer: BUYER,
        section: SectionNo(u16::from(!seated)),
        seats: places,
        price_each: if seated { Money(12_345) } else { Money(6_789) },
        generation: HoldGeneration(70 + u64::from(number)),
        until: Timestamp(NOW + 1_000 + u64::from(number)),
        state,
        home_is_elsewhere: state == LegState::Held,
        content: 0xdead_0000 + u32::from(number),
        returned: SeatMask::default(),
        on_sale: SeatMask::default(),
        claimed: 0,
    }
}

fn legs() -> Vec<Leg> {
    vec![
        leg(0, LegSeats::Numbered(seats(&[40, 41])), LegState::Held),
        leg(1, LegSeats::Numbered(seats(&[42])), LegState::Pinned),
        leg(2, LegSeats::Standing(2), LegState::Sold),
    ]
}

fn tickets() -> Vec<Ticket> {
    let ticket = |ordinal, seat, state| Ticket {
        id: TicketId(0xb0 + u128::from(ordinal)),
        order: OrderId::new(ShardId(3), 900),
        leg: 2,
        ordinal,
        buyer: BUYER,
        section: SectionKey {
            event: EVENT,
            section: SectionNo(1),
        },
        seat,
        state,
    };
    vec![
        ticket(0, None, TicketState::Valid),
        ticket(1, Some(SeatNo(0)), TicketState::Void),
    ]
}

fn orders() -> Vec<SavedOrder> {
    let deadline = Timestamp(NOW + 15_000);
    let states = [
        OrderState::Opening { driven: false },
        OrderState::Opening { driven: true },
        OrderState::Held,
        OrderState::Pinning { deadline },
        OrderState::AuthPending { deadline },
        OrderState::AuthUnknown { deadline },
        OrderState::Cancelling,
        OrderState::Committed { captured: false },
        OrderState::Committed { captured: true },
        OrderState::Paid,
        OrderState::Refunding,
        OrderState::Refunded,
    ];
    let order = |(number, state): (u8, OrderState)| SavedOrder {
        has_listed_seats: false,
        exchanges: Vec::new(),
        transfer_seats: None,
        source: ledger::SourceId::NONE,
        id: OrderId::new(ShardId(2), u128::from(number)),
        event: EVENT,
        buyer: BUYER,
        pass_index: (number % 2 == 0).then_some(0),
        pass_owner: None,
        opened_at: Timestamp(NOW - 5_000),
        opened_s: OpenedAt::default(),
        until: Timestamp(NOW + 595_000),
        legs: vec![
            SavedOrderLeg {
                shard: ShardId(2),
                want: SavedWant::Full(want_seats()),
                held: Some(held_seats()),
                pins_unanswered: 1,
                pinned: true,
                tickets: vec![TicketId(0xc1), TicketId(0xc2 << 120)],
                returned: SeatMask::default(),
            },
            SavedOrderLeg {
                shard: ShardId(3),
                want: SavedWant::Full(want_best()),
                held: None,
                pins_unanswered: 0,
                pinned: false,
                tickets: Vec::new(),
                returned: SeatMask::default(),
            },
        ],
        state,
        attempts: 2,
        method: "tok_é".into(),
        buyer_action: None,
        mail: OrderMail::None,
        mail_number: MailNumber::default(),
        provider_time: ProviderTime::default(),
        seat_prices: Vec::new(),
        shown_prices: Vec::new(),
        voucher: None,
        by_office: false,
        invoice: Invoice::default(),
        moves: Vec::new(),
        credit: None,
    };
    (1..).zip(states).map(order).collect()
}

/// An order that holds its seats and therefore stores only a hash of the requested ones.
pub fn parts_with_request_hash() -> Vec<Part> {
    let head = Head {
        shard: ShardId(2),
        version: 1,
        now: Timestamp(NOW),
        applied: 12,
        generation: HoldGeneration(80),
        hold_ms_longest: 900_000,
        received: Vec::new(),
        feed_sequence: 31,
    };
    let leg = SavedOrderLeg {
        shard: ShardId(3),
        want: SavedWant::Fingerprint(0xfeed_beef),
        held: Some(held_seats()),
        pins_unanswered: 0,
        pinned: false,
        tickets: Vec::new(),
        returned: SeatMask::default(),
    };
    let order = SavedOrder {
        has_listed_seats: false,
        exchanges: Vec::new(),
        transfer_seats: None,
        source: ledger::SourceId::NONE,
        id: OrderId::new(ShardId(2), 1),
        event: EVENT,
        buyer: BUYER,
        pass_index: Some(9),
        pass_owner: None,
        opened_at: Timestamp(NOW - 5_000),
        opened_s: OpenedAt::default(),
        until: Timestamp(NOW + 595_000),
        legs: vec![leg],
        state: OrderState::Held,
        attempts: 0,
        method: String::new(),
        buyer_action: None,
        mail: OrderMail::None,
        mail_number: MailNumber::default(),
        provider_time: ProviderTime::default(),
        seat_prices: Vec::new(),
        shown_prices: Vec::new(),
        voucher: None,
        by_office: false,
        invoice: Invoice::default(),
        moves: Vec::new(),
        credit: None,
    };
    vec![Part::Head(head), Part::Orders(vec![order])]
}

/// An order whose buyer has to confirm the payment, and one of which a ticket was refunded.
pub fn parts_with_waiting_payment() -> Vec<Part> {
    let mut parts = parts_with_request_hash();
    if let Some(Part::Head(head)) = parts.first_mut() {
        head.version = 3;
    }
    if let Some(Part::Orders(orders)) = parts.last_mut() {
        let mut partly_refunded = orders[0].clone();
        partly_refunded.id = OrderId::new(ShardId(2), 2);
        partly_refunded.state = OrderState::Paid;
        partly_refunded.legs[0].returned = SeatMask(0b10);
        let deadline = Timestamp(NOW + 60_000);
        orders[0].state = OrderState::AwaitingBuyer { deadline };
        orders[0].buyer_action = Some(BuyerAction {
            url: ActionUrl("https://bank.example/1".to_owned()),
            until: deadline,
        });
        orders.push(partly_refunded);
    }
    parts
}

/// An order with two ticket types about which a mail is due.
pub fn parts_with_ticket_types() -> Vec<Part> {
    let mut parts = parts_with_request_hash();
    if let Some(Part::Head(head)) = parts.first_mut() {
        head.version = 3;
    }
    if let Some(Part::Orders(orders)) = parts.last_mut() {
        orders[0].state = OrderState::Paid;
        orders[0].mail = OrderMail::Due(MailReason::Change);
        let seat = |ticket_type, price| SeatPrice {
            ticket_type,
            price,
            discount: Money::ZERO,
            credit: Money::ZERO,
            complimentary: None,
        };
        orders[0].seat_prices = vec![seat(0, Money(12_345)), seat(2, Money::ZERO)];
    }
    parts
}

/// An order with a voucher whose prices were corrected later, and one of the box office.
pub fn parts_with_vouchers() -> Vec<Part> {
    let mut parts = parts_with_request_hash();
    if let Some(Part::Head(head)) = parts.first_mut() {
        head.version = 4;
    }
    if let Some(Part::Orders(orders)) = parts.last_mut() {
        let mut at_counter = orders[0].clone();
        at_counter.id = OrderId::new(ShardId(2), 2);
        at_counter.by_office = true;
        orders[0].shown_prices = vec![vec![Money(9_900), Money::ZERO]];
        orders[0].voucher = Some(VoucherUse {
            code: VoucherCode {
                voucher: 303,
                single: 70_001,
            },
            places: PlaceMask(0b01),
        });
        let seat = |price, discount| SeatPrice {
            ticket_type: 1,
            price,
            discount,
            credit: Money::ZERO,
            complimentary: None,
        };
        orders[0].seat_prices = vec![seat(Money(8_900), Money(1_000)), seat(Money(9_900), Money::ZERO)];
        orders.push(at_counter);
    }
    parts
}

/// An order that was paid with credit, and what its buyer has left.
pub fn parts_with_credit() -> Vec<Part> {
    let mut parts = parts_with_vouchers();
    let issuer = IssuerId(0xbb << 100);
    if let Some(Part::Orders(orders)) = parts.last_mut() {
        orders[0].seat_prices[0].credit = Money(701);
        orders[0].credit = Some(OrderCredit {
            issuer,
            spent: Money(701),
            granted: Money(302),
            withheld: Money::ZERO,
            claimed: Money::ZERO,
            frozen: Money::ZERO,
        });
    }
    let account = Account {
        buyer: BUYER,
        issuer,
        currency: *b"CHF",
    };
    parts.push(Part::Balances(vec![(account, Money(12_351))]));
    parts
}

/// A shard that had tickets when its codes became keyed.
pub fn parts_with_old_codes() -> Vec<Part> {
    let mut parts = parts();
    let is_orders = |part: &Part| matches!(part, Part::Orders(_));
    let at = parts.iter().position(is_orders).expect("it has orders");
    let old_codes = OldCodes {
        generation: HoldGeneration(330),
        unsold: [HoldGeneration(3), HoldGeneration(329)].into(),
        revisions: [(tickets()[0].id, 319)].into(),
    };
    parts.insert(at, Part::OldCodes(old_codes));
    parts
}

/// A waiting room whose roster is closed and whose draw is awaited.
pub fn parts_with_closed_roster() -> Vec<Part> {
    let mut parts = parts();
    parts.truncate(4);
    for part in &mut parts {
        match part {
            Part::Head(head) => head.version = 3,
            Part::Event(event) => {
                let queue = event.plan.rules.queue.as_mut();
                queue.expect("it has a waiting room").draw = DrawRules::Public {
                    beacon: Beacon::Quicknet,
                    pseudonym_key: [0x7b; 32],
                };
            }
            Part::WaitingRoom(room) => {
                room.draw = None;
                room.cursor = 0;
                room.marks.clear();
                room.closed = Some(ClosedRoster {
                    at: Timestamp(NOW - 3_000),
                    people: 2,
                    root: [0x22; 32],
                    round: 21_000_003,
                });
            }
            _ => {}
        }
    }
    parts
}

/// A waiting room with verification at the turn.
pub fn parts_with_claims() -> Vec<Part> {
    let mut parts = parts();
    parts.truncate(4);
    for part in &mut parts {
        match part {
            Part::Head(head) => head.version = 6,
            Part::Event(event) => {
                let queue = event.plan.rules.queue.as_mut();
                queue.expect("it has a waiting room").verify_at_turn = true;
            }
            Part::WaitingRoom(room) => {
                (room.marks[1].passed, room.marks[1].late_admitted) = (2, 1);
                room.calls = Calls {
                    called: 9,
                    overdue: 7,
                    pending: vec![(Timestamp(NOW + 5_000), 9)],
                    passed: 2,
                    late: 1,
                    late_admitted: 1,
                };
            }
            Part::Roster(roster) => {
                roster.buyers.extend([BuyerId(4), BuyerId(5)]);
                let standings = [
                    Standing::Late(0),
                    Standing::Moved(3),
                    Standing::Unverified(4),
                    Standing::Verified,
                ];
                let claim = |(standing, attempt)| Claim { attempt, standing };
                roster.claims = standings.into_iter().zip(0xa0..).map(claim).collect();
            }
            _ => {}
        }
    }
    parts
}

/// A waiting room that counts first orders, and seats whose best ones are not in the front row.
pub fn parts_with_first_orders() -> Vec<Part> {
    let first_orders = FirstOrders {
        count: 300,
        choosing_ms: 9_000_000,
    };
    let mut parts = parts();
    parts.truncate(4);
    for part in &mut parts {
        match part {
            Part::Head(head) => head.version = 4,
            Part::Event(event) => {
                event.seats.first_orders = first_orders;
                event.seats.reported.first_orders.count = 299;
                if let Layout::Seated(grid) = &mut event.plan.sections[0].layout {
                    (grid.best_row, grid.behind) = (4, 12);
                }
            }
            Part::WaitingRoom(room) => {
                room.marks[1].first_orders = 298;
                room.stock[0].1.first_orders = first_orders;
            }
            _ => {}
        }
    }
    parts
}

/// Seats that will be available later, and people and cards with limits.
pub fn parts_with_limits() -> Vec<Part> {
    let mut parts = parts();
    parts.truncate(5);
    for part in &mut parts {
        match part {
            Part::Head(head) => head.version = 3,
            Part::Legs(legs) => {
                legs.truncate(1);
                legs[0].state = LegState::Releasing;
            }
            _ => {}
        }
    }
    let key = BuyerKey {
        event: EVENT,
        buyer: BUYER,
    };
    let unpaid = Unpaid {
        orders: 3,
        seat_ms: 1_234_567,
        pauses: 2,
        paused_until: Timestamp(NOW + 77_000),
        has_unconfirmed: false,
        transfer_ms: 0,
    };
    let paid = Paid {
        event: EVENT,
        instrument: Instrument(0x0102_0304_0506_0708),
        seats: 4,
    };
    parts.push(Part::Unpaid(vec![(key, unpaid)]));
    parts.push(Part::Instruments(vec![(ORDER, paid)]));
    parts
}

/// State that only exists from cluster version 3 on.
pub fn parts_of_version_3() -> Vec<Part> {
    let mut parts = parts_with_request_hash();
    if let Some(Part::Head(head)) = parts.first_mut() {
        head.version = 3;
    }
    let refused = RefusedOrder {
        id: OrderId::new(ShardId(2), 3),
        content: 0xfeed_beef_0000_0001,
        why: Rejection::SeatNotAvailable {
            section: SectionNo(4),
            seat: SeatNo(41),
        },
        refused_at: Timestamp(NOW - 7),
    };
    let attempt = Attempt {
        number: 1,
        amount: Money(24_690),
        currency: *b"CHF",
        rare: RareFields::new("tok_é".into(), RefundDetails::default()),
        reference: "pay_1".into(),
        state: AttemptState::Cancelling,
        unknown: true,
        captured: false,
        since: Timestamp(NOW - 9),
        opened_s: ((NOW / 1_000) as u32).into(),
    };
    parts.insert(1, Part::RemovedEvents(vec![EventId(7), EVENT]));
    parts.push(Part::Refused(vec![refused]));
    parts.push(Part::Attempts(vec![(OrderId::new(ShardId(2), 4), attempt)]));
    parts
}

/// State that only exists from cluster version 4 on: refunds that pause, an order that waits for the provider, a
/// numbered mail, and a person who has not confirmed a payment.
pub fn parts_of_version_4() -> Vec<Part> {
    let mut parts = parts_of_version_3();
    for part in &mut parts {
        match part {
            Part::Head(head) => head.version = 4,
            Part::Orders(orders) => {
                orders[0].mail = OrderMail::Due(MailReason::RefundAndChange);
                orders[0].mail_number = MailNumber(9);
                orders[0].provider_time = ProviderTime {
                    ms: 4_321,
                    since: Some(Timestamp(NOW - 11)),
                };
            }
            Part::Attempts(attempts) => {
                let (order, attempt) = attempts[0].clone();
                let paused = [AttemptState::RefundAccepted, AttemptState::RefundFailed];
                let refund = |(number, state): (u8, AttemptState)| {
                    let refund = RefundDetails {
                        seats: PlaceMask(0b101 << (number % 8)),
                        failures: number,
                        reason: "expired_or_canceled_card".into(),
                        begun: Timestamp(NOW - 99),
                        next: Timestamp(NOW + u64::from(number)),
                        ..RefundDetails::default()
                    };
                    let attempt = Attempt {
                        number,
                        state,
                        rare: RareFields::new(attempt.rare.method().into(), refund),
                        ..attempt.clone()
                    };
                    (order, attempt)
                };
                attempts.extend((64..).zip(paused).map(refund));
                attempts.push(refund((66, AttemptState::ReturnedOtherwise)));
            }
            _ => {}
        }
    }
    let key = BuyerKey {
        event: EVENT,
        buyer: BUYER,
    };
    let unpaid = Unpaid {
        has_unconfirmed: true,
        ..Unpaid::default()
    };
    let attempts = parts.pop();
    parts.push(Part::Unpaid(vec![(key, unpaid)]));
    parts.extend(attempts);
    parts
}

/// Orders, their mails and their payments in the states that the other snapshots do not have.
pub fn parts_with_other_states() -> Vec<Part> {
    let mut parts = parts_of_version_4();
    for part in &mut parts {
        match part {
            Part::Orders(orders) => {
                let deadline = Timestamp(NOW + 70_000);
                let order = |(number, mail): (u128, OrderMail)| SavedOrder {
                    has_listed_seats: false,
                    exchanges: Vec::new(),
                    id: OrderId::new(ShardId(2), number),
                    opened_s: 1_700_000_001.into(),
                    state: OrderState::AuthAccepted { deadline },
                    mail,
                    ..orders[0].clone()
                };
                let mails = [
                    OrderMail::Sent,
                    OrderMail::Undeliverable,
                    OrderMail::Due(MailReason::Tickets),
                    OrderMail::Due(MailReason::Refund),
                    OrderMail::Due(MailReason::Again),
                ];
                let later: Vec<SavedOrder> = (10..).zip(mails).map(order).collect();
                orders.extend(later);
            }
            Part::Attempts(attempts) => {
                let (order, attempt) = attempts[0].clone();
                let states = [AttemptState::AwaitingBuyer, AttemptState::Resuming];
                let attempt = |(number, state)| {
                    let attempt = attempt.clone();
                    let attempt = Attempt {
                        number,
                        state,
                        ..attempt
                    };
                    (order, attempt)
                };
                *attempts = (1..).zip(states).map(attempt).collect();
            }
            _ => {}
        }
    }
    parts
}

/// An order that waits for a bank transfer, and its email.
pub fn parts_with_bank_transfer() -> Vec<Part> {
    let mut parts = parts_with_request_hash();
    if let Some(Part::Head(head)) = parts.first_mut() {
        head.version = 6;
    }
    if let Some(Part::Orders(orders)) = parts.last_mut() {
        orders[0].transfer_seats = Some(2);
        orders[0].mail = OrderMail::Due(MailReason::BankTransfer);
    }
    parts
}

/// A buyer whose bank transfers have ended unpaid.
pub fn parts_with_transfer_budget() -> Vec<Part> {
    let mut parts = parts_with_limits();
    for part in &mut parts {
        match part {
            Part::Head(head) => head.version = 7,
            Part::Unpaid(people) => people[0].1.transfer_ms = 5_011_200_000,
            _ => {}
        }
    }
    parts
}

/// A hold that has claimed a listed standing place.
pub fn parts_with_claimed_listing() -> Vec<Part> {
    let mut parts = parts();
    for part in &mut parts {
        match part {
            Part::Head(head) => head.version = 7,
            Part::Legs(legs) => legs.push(Leg {
                claimed: 1,
                ..leg(3, LegSeats::Standing(1), LegState::Pinned)
            }),
            _ => {}
        }
    }
    parts
}

/// An order whose seats were reserved with another person's pass.
pub fn parts_with_pass_owner() -> Vec<Part> {
    let mut parts = parts_with_request_hash();
    if let Some(Part::Head(head)) = parts.first_mut() {
        head.version = 7;
    }
    if let Some(Part::Orders(orders)) = parts.last_mut() {
        let (buyer, phase) = (BuyerId(77), 2);
        orders[0].pass_owner = Some(ledger::orders::PassOwner { buyer, phase });
    }
    parts
}

/// An invoice of which a ticket was taken back, and one of which nothing is left.
pub fn parts_with_invoices() -> Vec<Part> {
    let mut parts = parts_with_request_hash();
    if let Some(Part::Head(head)) = parts.first_mut() {
        head.version = 4;
    }
    if let Some(Part::Orders(orders)) = parts.last_mut() {
        let issued = |number: u32| Issued {
            number,
            at_s: 1_700_000_000 + number,
        };
        let correction = |number, seats| Correction {
            issued: issued(number),
            seats,
            kept_share: 0,
            exact: None,
        };
        orders[0].state = OrderState::Paid;
        orders[0].invoice = Invoice {
            issued: issued(2),
            facts: 3,
            corrections: vec![correction(1, PlaceMask(0b10))],
            ..Invoice::default()
        };
        let mut returned = orders[0].clone();
        returned.id = OrderId::new(ShardId(2), 2);
        returned.state = OrderState::Refunded;
        returned.invoice = Invoice {
            issued: issued(1),
            facts: 0,
            corrections: vec![correction(2, PlaceMask(0b01)), correction(300, PlaceMask::NONE)],
            ..Invoice::default()
        };
        orders.push(returned);
    }
    parts
}

fn closed() -> Vec<ClosedOrder> {
    let reasons = [
        CloseReason::Refused,
        CloseReason::Cancelled,
        CloseReason::Expired,
        CloseReason::Declined,
        CloseReason::PaymentCancelled,
        CloseReason::LegLost,
        CloseReason::CaptureRefused,
    ];
    let closed = |(number, why): (u8, CloseReason)| ClosedOrder {
        id: OrderId::new(ShardId(2), 100 + u128::from(number)),
        event: EVENT,
        buyer: BUYER,
        content: 0xfeed_beef_0000_0000 + u64::from(number),
        why,
        closed_at: Timestamp(NOW - 1_000 + u64::from(number)),
        attempts: number % 3,
    };
    (1..).zip(reasons).map(closed).collect()
}

fn buyers() -> Vec<(BuyerKey, Buyer)> {
    let key = |buyer| BuyerKey { event: EVENT, buyer };
    let session = Some(Session {
        index: 0,
        until: Timestamp(NOW + 1_800_000),
    });
    vec![
        (
            key(BuyerId(2)),
            Buyer {
                seats: 5,
                session: None,
            },
        ),
        (key(BUYER), Buyer { seats: 0, session }),
    ]
}

fn attempts() -> Vec<(OrderId, Attempt)> {
    let states = [
        AttemptState::Authorizing,
        AttemptState::Declined,
        AttemptState::Cancelling,
        AttemptState::Cancelled,
        AttemptState::Capturing,
        AttemptState::Captured,
        AttemptState::Refunding,
        AttemptState::Refunded,
        AttemptState::Settled,
    ];
    let attempt = |(number, state): (u8, AttemptState)| {
        let attempt = Attempt {
            number,
            amount: Money(24_690),
            currency: *b"CHF",
            rare: RareFields::new("tok_é".into(), RefundDetails::default()),
            reference: format!("pay_{number}").into(),
            state,
            unknown: number % 2 == 0,
            captured: number % 3 == 0,
            since: Timestamp(NOW - u64::from(number)),
            opened_s: 0.into(),
        };
        (ORDER, attempt)
    };
    (1..).zip(states).map(attempt).collect()
}

/// A snapshot in which tickets were scanned and got new codes.
pub fn parts_with_scans() -> Vec<Part> {
    let door = |name: &str, entered| Door {
        name: name.into(),
        entered,
        left: 1,
        clashes: 1,
    };
    let doors = EventDoors {
        doors: vec![door("Door 2", 4), door("Door 3", 5)],
        entries: [(28_333_335, 4), (28_333_336, 5)].into(),
        exits: Default::default(),
    };
    let scan = |(number, movement): (u8, Movement)| RecordedScan {
        id: ScanId(0xe1 << 50 | u64::from(number)),
        door: DoorNo(number % 2),
        at_s: 1_700_000_100 + u32::from(number),
        movement,
        is_undone: movement == Movement::Exit,
    };
    let movements = [Movement::Entry, Movement::Exit, Movement::Clash];
    let record = TicketRecord {
        ticket: tickets()[0].id,
        revision: 320,
        scans: (0..).zip(movements).map(scan).collect(),
        holder: None,
        offer: None,
        resale: None,
    };
    let imported = ImportedRecord {
        event: EVENT,
        ticket: ImportedTicket {
            id: TicketId(0xc9 << 100),
            details: vec![0xd5; 6],
            is_void: true,
        },
        scans: record.scans.clone(),
    };
    let parts = parts().into_iter().flat_map(|part| {
        let is_tickets = matches!(part, Part::Tickets(_));
        let further = [
            Part::Doors(vec![(EVENT, doors.clone())]),
            Part::TicketRecords(vec![record.clone()]),
            Part::ImportedTickets(vec![imported.clone()]),
        ];
        let further = further.into_iter().filter(move |_| is_tickets);
        std::iter::once(part).chain(further)
    });
    parts.collect()
}
