//! The content of the golden commands and outcomes. All values differ, so that swapped fields are detected.

use ledger::command::*;
use ledger::credit::{Account, Credit};
use ledger::events::*;
use ledger::mail::{MailNumber, MailReason, MailResult};
use ledger::messages::Message;
use ledger::office::OfficeWay;
use ledger::outcome::*;
use ledger::payments::DisputeStatus;
use ledger::payments::*;
use ledger::queue::beacon::Beacon;
use ledger::quotas::Claimant;
use ledger::scan::{FirstEntry, ScanAction, ScanId};
use ledger::seat_list::SeatList;
use ledger::seats::{FirstOrders, SeatMask};
use ledger::vouchers::*;
use ledger::*;

pub const ORDER: OrderId = OrderId(0x0102_0304_0506_8002_8008_0900_0a0b_0c0d);
const CARRIED: CarriedMoney = CarriedMoney {
    order: OrderId(0x7c),
    owed: Money(1),
    held: Money(2),
    credited: Money(3),
    withdrawn: Money::ZERO,
    has_advance: true,
};
pub const EVENT: EventId = EventId(0x1112_1314_1516_4718_9910_2122_2324_2526);
pub const BUYER: BuyerId = BuyerId(0xf1e2_d3c4_b5a6_9788_7966_5544_3322_1100);
pub const LEG: LegKey = LegKey { order: ORDER, leg: 3 };

pub fn seats(numbers: &[u16]) -> SeatList {
    let numbers: Vec<_> = numbers.iter().copied().map(SeatNo).collect();
    SeatList::new(&numbers).expect("few seats")
}

pub fn rules() -> EventRules {
    EventRules {
        tour: None,
        bank_transfer: None,
        sale: Sale::Paused,
        opens_at: Timestamp(1_700_000_000_001),
        hold_ms: 600_000,
        order_seats_max: 8,
        buyer_seats_max: 12,
        currency: *b"CHF",
        queue: Some(QueueRules {
            admit_per_minute: 4_000,
            verify_at_turn: false,
            draw: DrawRules::Secret {
                secret: [0x5e; 32],
                public_value: b"lottery".to_vec(),
            },
        }),
        waiting_room_shard: ShardId(2),
        notice: 0,
        release_window_ms: 0,
        vouchers: Vec::new(),
        invoice_facts: 0,
        after_sale: AfterSale::default(),
        standby_sections: Vec::new(),
        claimed_homes: false,
        counts_mailboxes: false,
    }
}

pub fn plan() -> EventPlan {
    EventPlan {
        event: EVENT,
        version: 5,
        rules: rules(),
        sections: vec![
            SectionPlan {
                shard: ShardId(2),
                layout: Layout::Seated(Grid {
                    rows: 10,
                    seats_per_row: 30,
                    blocked: vec![SeatNo(0), SeatNo(299)],
                    accessible: vec![SeatNo(7)],
                    ..Grid::default()
                }),
                price: Money(12_345),
                tier: 1,
                type_prices: Vec::new(),
                area: None,
            },
            SectionPlan {
                shard: ShardId(2),
                layout: Layout::Standing { capacity: 5_000 },
                price: Money(6_789),
                tier: 2,
                type_prices: Vec::new(),
                area: None,
            },
        ],
    }
}

pub fn want_seats() -> Want {
    Want::Seats {
        section: SectionNo(0),
        seats: seats(&[40, 41]),
    }
}

pub fn want_best() -> Want {
    Want::Best {
        sections: vec![SectionNo(4), SectionNo(6)],
        count: 3,
        accessible: true,
    }
}

pub fn want_standing() -> Want {
    Want::Standing {
        section: SectionNo(1),
        count: 4,
    }
}

pub fn hold() -> HoldLeg {
    HoldLeg {
        leg: LEG,
        event: EVENT,
        buyer: BUYER,
        want: want_seats(),
        until: Timestamp(1_700_000_600_002),
        phase: 0,
    }
}

pub fn held_seats() -> HeldLeg {
    HeldLeg {
        leg: 0,
        section: SectionNo(0),
        seats: LegSeats::Numbered(seats(&[40, 41])),
        generation: HoldGeneration(77),
        price_each: Money(12_345),
    }
}

pub fn held_standing() -> HeldLeg {
    HeldLeg {
        leg: 1,
        section: SectionNo(1),
        seats: LegSeats::Standing(4),
        generation: HoldGeneration(78),
        price_each: Money(6_789),
    }
}

/// One message of every kind.
pub fn messages() -> Vec<Message> {
    let until = Timestamp(1_700_000_600_003);
    vec![
        Message::Hold(Box::new(hold())),
        Message::LegHeld {
            order: ORDER,
            held: held_seats(),
        },
        Message::LegRefused {
            leg: LEG,
            why: Rejection::NotEnoughSeats { left: 2 },
        },
        Message::Pin {
            leg: LEG,
            generation: HoldGeneration(79),
        },
        Message::LegPinned { leg: LEG },
        Message::PinRefused { leg: LEG },
        Message::Unpin { leg: LEG, until },
        Message::Sell { leg: LEG },
        Message::LegSold {
            leg: LEG,
            tickets: vec![TicketId(0xa1), TicketId(0xa2 << 120)],
        },
        Message::Release { leg: LEG },
        Message::Extend { leg: LEG, until },
        Message::Stock {
            event: EVENT,
            available: 100,
            held: 20,
            first_orders: FirstOrders::default(),
        },
    ]
}

/// Every rejection.
pub fn rejections() -> Vec<Rejection> {
    let (section, seat) = (SectionNo(300), SeatNo(301));
    vec![
        Rejection::Malformed,
        Rejection::EventUnknown,
        Rejection::EventExistsWithDifferentContent,
        Rejection::EventInvalid,
        Rejection::QueueNone,
        Rejection::QueueClosed,
        Rejection::QueueFull,
        Rejection::SaleNotOpen,
        Rejection::SalePaused,
        Rejection::SaleClosed,
        Rejection::Overloaded,
        Rejection::WrongShard,
        Rejection::OrderExistsWithDifferentContent,
        Rejection::OrderInvalid,
        Rejection::SectionUnknown { section },
        Rejection::SeatUnknown { section, seat },
        Rejection::OrderSeatsMax { max: 302 },
        Rejection::PassRequired,
        Rejection::PassExpired,
        Rejection::PassSpent,
        Rejection::BuyerSeatsMax { left: 303 },
        Rejection::OrderUnknown,
        Rejection::OrderNotOfBuyer,
        Rejection::OrderClosed {
            why: CloseReason::CaptureRefused,
        },
        Rejection::OrderNotHeldYet,
        Rejection::HoldExpired,
        Rejection::OrderInPayment,
        Rejection::PaymentAttemptsMax,
        Rejection::PaymentStale,
        Rejection::RefundImpossible,
        Rejection::TextTooLong,
        Rejection::SeatNotAvailable { section, seat },
        Rejection::NotEnoughSeats { left: 304 },
        Rejection::LegEnded,
        Rejection::LegUnknown,
        Rejection::DeliveryGap { expected: 305 },
        Rejection::VersionOld,
        Rejection::EventInUse,
        Rejection::TicketUnknown,
        Rejection::RosterOpen,
        Rejection::BeaconRoundWrong { expected: 306 },
        Rejection::BeaconRoundEarly,
        Rejection::BeaconSignatureWrong,
        Rejection::UnpaidOrdersMax { until: Timestamp(307) },
        Rejection::InstrumentSeatsMax { left: 308 },
        Rejection::PriceChanged { price: Money(309) },
        Rejection::RefundNotFailed,
    ]
}

fn record_scans() -> Command {
    let scan = |action| Scan {
        id: ScanId(0xd1 << 50),
        ticket: TicketId(0xd2 << 100),
        revision: 311,
        action,
        at: Timestamp(1_700_000_000_312),
        is_offline: action == ScanAction::Entry,
        period: None,
    };
    let actions = [
        ScanAction::Entry,
        ScanAction::Exit,
        ScanAction::Undo(ScanId(0xd3 << 50)),
    ];
    Command::RecordScans(Box::new(RecordScans {
        event: EVENT,
        door: "Door 2".into(),
        re_entry: true,
        scans: actions.map(scan).into(),
    }))
}

fn scans_recorded() -> Acceptance {
    let first = || FirstEntry {
        door: "Door 3".into(),
        at: Timestamp(1_700_000_000_313),
    };
    let results = vec![
        ScanResult::Admitted,
        ScanResult::Left,
        ScanResult::Undone,
        ScanResult::AlreadyIn(first()),
        ScanResult::Clash(first()),
        ScanResult::Void,
        ScanResult::Renewed,
        ScanResult::Unknown,
        ScanResult::NotInside,
    ];
    Acceptance::ScansRecorded { results }
}

fn plan_with_imported_seats() -> EventPlan {
    let mut plan = plan();
    if let Layout::Seated(grid) = &mut plan.sections[0].layout {
        grid.imported = vec![SeatNo(299)];
    }
    plan
}

/// A plan with everything that plans of the first release did not have.
fn later_plan() -> EventPlan {
    let mut plan = plan();
    plan.rules = EventRules {
        sale: Sale::Cancelled,
        notice: 5,
        release_window_ms: 20_000,
        queue: Some(QueueRules {
            admit_per_minute: 4_002,
            verify_at_turn: false,
            draw: DrawRules::Public {
                beacon: Beacon::Test,
                pseudonym_key: [0x7c; 32],
            },
        }),
        ..plan.rules
    };
    if let Layout::Seated(grid) = &mut plan.sections[0].layout {
        grid.absent = vec![SeatNo(8), SeatNo(260)];
    }
    plan.sections[0].type_prices = vec![Money(6_000), Money::ZERO];
    plan
}

/// One voucher with each kind of codes and discounts.
pub fn vouchers() -> Vec<Voucher> {
    let codes = |number: u16| match number {
        1 => VoucherCodes::Common("FRÜHLING".into()),
        _ => VoucherCodes::Single {
            key: [0x6b; 16],
            count: 2_000 + u32::from(number),
        },
    };
    let discounts = [
        Discount::Nothing,
        Discount::Amount(Money(501)),
        Discount::Share(2_050),
        Discount::Price(Money(1_201)),
    ];
    let voucher = |(number, discount): (u16, Discount)| Voucher {
        number,
        name: format!("Sponsors {number}"),
        codes: codes(number),
        discount,
        sections: vec![SectionNo(300), SectionNo(301)],
        seats: vec![KeptSeats {
            section: SectionNo(300),
            seats: vec![SeatNo(310), SeatNo(311)],
        }],
        tickets_max: 4_010,
        tickets_each_max: 302,
        opens_at: Some(Timestamp(1_700_000_000_101)),
        ends_at: (number > 1).then_some(Timestamp(1_700_000_000_102)),
    };
    (1..).zip(discounts).map(voucher).collect()
}

fn set_sale(sale: Sale) -> Command {
    let rules = Box::new(EventRules { sale, ..rules() });
    Command::SetRules {
        event: EVENT,
        version: 8,
        rules,
    }
}

fn payment_result(step: PaymentStep) -> Command {
    Command::RecordPayment {
        order: ORDER,
        step,
        attempt: 4,
        opened_s: None,
        result: PaymentResult::Refused {
            reason: "closed".into(),
        },
    }
}

/// One command of every kind.
#[rustfmt::skip] // one case a line
pub fn commands() -> Vec<(&'static str, Command)> {
    let leg = |shard, want| LegWant {
        shard: ShardId(shard),
        want,
    };
    let open = OpenOrder {
        order: ORDER,
        event: EVENT,
        buyer: BUYER,
        pass: Some(QueuePass {
            index: 123_456,
            until: Timestamp(1_700_001_800_004),
            nobody_waits: false,
        }),
        legs: vec![
            leg(2, want_seats()),
            leg(3, want_best()),
            leg(4, want_standing()),
        ], instead_of: None, voucher: None, office: None, source: SourceId::NONE,
    };
    vec![
        ("install_event", Command::InstallEvent(Box::new(plan()))),
        ("set_rules", Command::SetRules { event: EVENT, version: 6, rules: Box::new(rules()) }),
        ("join_queue", Command::JoinQueue { event: EVENT, buyers: vec![BUYER, BuyerId(2)], mailboxes: Vec::new() }),
        ("open_order_again", Command::OpenOrder(Box::new(OpenOrder { pass: open.pass.map(|pass| QueuePass { nobody_waits: true, ..pass }), ..open.clone() }))),
        ("open_order_instead", Command::OpenOrder(Box::new(OpenOrder { instead_of: Some(OrderId(0x77)), ..open.clone() }))),
        ("open_order", Command::OpenOrder(Box::new(open))),
        ("hold_leg", Command::HoldLeg(Box::new(hold()))),
        ("record_held", Command::RecordHeld { order: ORDER, legs: vec![held_seats(), held_standing()] }),
        ("close_order", Command::CloseOrder { order: ORDER, buyer: BUYER, why: CloseReason::Cancelled }),
        ("start_payment", Command::StartPayment { order: ORDER, buyer: BUYER, method: "tok_é".into(), instrument: None, price: None }),
        ("record_payment", Command::RecordPayment { order: ORDER, step: PaymentStep::Capture, attempt: 2, opened_s: None, result: PaymentResult::Done { reference: "pay_1".into() } }),
        ("record_payment_started", Command::RecordPayment { order: ORDER, step: PaymentStep::Authorize, attempt: 3, opened_s: Some(1_700_000_007), result: PaymentResult::Unknown }),
        ("start_refund", Command::StartRefund { order: ORDER }),
        ("refund_tickets", Command::RefundTickets { order: ORDER, tickets: vec![TicketId(0xc1), TicketId(0xc2 << 120)] }),
        ("resume_payment", Command::ResumePayment { order: ORDER, buyer: BUYER, proof: "proof_1".into() }),
        ("abandon_payment", Command::AbandonPayment { order: ORDER, buyer: BUYER }),
        (
            "record_payment_buyer_must_act",
            Command::RecordPayment {
                order: ORDER,
                step: PaymentStep::Authorize,
                attempt: 1,
                opened_s: Some(1_700_000_007),
                result: PaymentResult::BuyerMustAct {
                    reference: "pay_1".into(),
                    action: ActionUrl("https://bank.example/1".into()),
                },
            },
        ),
        ("record_payment_accepted", Command::RecordPayment { order: ORDER, step: PaymentStep::Authorize, attempt: 1, opened_s: Some(1_700_000_007), result: PaymentResult::Accepted { reference: "pay_1".into() } }),
        ("deliver_return_seats", Command::Deliver { from: ShardId(3), first: 60, messages: vec![Message::ReturnSeats { leg: LEG, seats: SeatMask(0b101) }] }),
        ("deliver", Command::Deliver { from: ShardId(3), first: 41, messages: messages() }),
        ("deliver_first_orders", Command::Deliver { from: ShardId(3), first: 51, messages: vec![Message::Stock { event: EVENT, available: 100, held: 20, first_orders: FirstOrders { count: 300, choosing_ms: 9_000_000 } }] }),
        ("acknowledge", Command::Acknowledge { to: ShardId(3), through: 52 }),
        ("tick", Command::Tick),
        ("extend_holds", Command::ExtendHolds),
        ("reset_clock", Command::ResetClock),
        ("set_version", Command::SetVersion { version: 3 }),
        ("remove_event", Command::RemoveEvent { event: EVENT }),
        ("set_ticket_types", Command::SetTicketTypes { order: ORDER, buyer: BUYER, types: vec![0, 2, 1] }),
        ("send_tickets", Command::SendTickets { order: ORDER }),
        ("record_mails", Command::RecordMails { results: vec![MailResult { order: ORDER, reason: MailReason::Change, number: MailNumber::default(), is_sent: true }] }),
        (
            "set_rules_public_draw",
            Command::SetRules {
                event: EVENT,
                version: 6,
                rules: Box::new(EventRules {
                    queue: Some(QueueRules {
                        admit_per_minute: 4_001,
verify_at_turn: false,
                        draw: DrawRules::Public {
                            beacon: Beacon::Quicknet,
                            pseudonym_key: [0x7b; 32],
                        },
                    }),
                    ..rules()
                }),
            },
        ),
        ("set_rules_invoice_facts", Command::SetRules { event: EVENT, version: 7, rules: Box::new(EventRules { invoice_facts: 201, ..rules() }) }),
        ("set_rules_standby", Command::SetRules { event: EVENT, version: 7, rules: Box::new(EventRules { standby_sections: vec![SectionNo(3), SectionNo(300)], ..rules() }) }),
        ("set_rules_release_window", Command::SetRules { event: EVENT, version: 7, rules: Box::new(EventRules { release_window_ms: 20_000, ..rules() }) }),
        ("start_payment_instrument", Command::StartPayment { order: ORDER, buyer: BUYER, method: "tok".to_owned(), instrument: Some(Instrument(0x0102_0304_0506_0708)), price: None }),
        ("start_payment_price", Command::StartPayment { order: ORDER, buyer: BUYER, method: "tok".to_owned(), instrument: None, price: Some(Money::ZERO) }),
        ("record_mails_numbered", Command::RecordMails { results: vec![MailResult { order: ORDER, reason: MailReason::RefundAndChange, number: MailNumber(201), is_sent: false }] }),
        ("record_returned", Command::RecordReturned { order: ORDER, attempt: 2, opened_s: Some(1_700_000_007), total: Money(12_346), failures: 0, carried: Vec::new(), report: 0 }),
        ("record_refund", Command::RecordRefund { order: ORDER, attempt: 65, opened_s: 1_700_000_007, failures: 3, result: PaymentResult::Refused { reason: "expired_or_canceled_card".into() } }),
        ("settle_refunds", Command::SettleRefunds { order: ORDER }),
        ("draw_queue", Command::DrawQueue { event: EVENT, round: 21_000_003, signature: vec![0xb7; 48] }),
        ("record_scans", record_scans()),
        ("renew_ticket", Command::RenewTicket { ticket: TicketId(0xc7 << 100), from: 310 }),
        ("import_tickets", Command::ImportTickets { event: EVENT, tickets: vec![ImportedTicket { id: TicketId(0xc8 << 100), details: vec![0xd4; 5], is_void: true }] }),
        ("set_rules_vouchers", Command::SetRules { event: EVENT, version: 7, rules: Box::new(EventRules { vouchers: vouchers(), ..rules() }) }),
        ("open_order_with_voucher", Command::OpenOrder(Box::new(OpenOrder { order: ORDER, event: EVENT, buyer: BUYER, pass: None, legs: vec![leg(2, want_seats())], instead_of: None, voucher: Some(VoucherCode { voucher: 303, single: 0 }), office: None, source: SourceId::NONE }))),
        ("open_order_of_office", Command::OpenOrder(Box::new(OpenOrder { order: ORDER, event: EVENT, buyer: BUYER, pass: None, legs: vec![leg(2, want_seats())], instead_of: None, voucher: None, office: Some(OfficeOrder::until(Timestamp(1_700_000_600_006))), source: SourceId::NONE }))),
        ("use_voucher", Command::UseVoucher { order: ORDER, buyer: BUYER, code: Some(VoucherCode { voucher: 303, single: 70_001 }) }),
        (
            "set_rules_after_sale",
            Command::SetRules {
                event: EVENT,
                version: 7,
                rules: Box::new(EventRules {
                    after_sale: AfterSale {
                        is_personal: true,
                        ends_at: Timestamp(1_700_000_600_007),
                        returns: Some(ReturnTerms { kept_share: 1_050, as_credit: false }),
                        resale: None,
                        law: None,
                    },
                    ..rules()
                }),
            },
        ),
        (
            "move_tickets",
            Command::MoveTickets(Box::new(MoveTickets {
                order: ORDER,
                types: Vec::new(),
                tickets: vec![TicketId(0xca << 100), TicketId(0xcb << 100)],
                legs: vec![leg(2, want_seats())],
                price: MovedPrice::New {
                    expected: Money(12_347),
                    method: "office:cash:01".into(),
                },
            })),
        ),
        (
            "move_tickets_at_the_same_price",
            Command::MoveTickets(Box::new(MoveTickets {
                order: ORDER,
                types: Vec::new(),
                tickets: vec![TicketId(0xcc << 100)],
                legs: vec![leg(2, want_seats())],
                price: MovedPrice::Kept,
            })),
        ),
        (
            "offer_ticket",
            Command::OfferTicket {
                ticket: TicketId(0xcd << 100),
                holder: BUYER,
                offer: Some(TicketOffer {
                    to: BuyerId(0xb9 << 100),
                    until: Timestamp(1_700_000_600_008),
                }),
            },
        ),
        (
            "accept_ticket",
            Command::AcceptTicket {
                ticket: TicketId(0xce << 100),
                buyer: BUYER,
            },
        ),
        (
            "return_tickets",
            Command::ReturnTickets {
                order: ORDER,
                tickets: vec![TicketId(0xcf << 100)],
                refund: Money(12_348),
                credit: None,
                holder: None,
            },
        ),
        (
            "resell_ticket",
            Command::ResellTicket {
                ticket: TicketId(0xd0 << 100),
                holder: BUYER,
                resale: Some(Resale {
                    until: Timestamp(1_700_000_600_009),
                    kept_share: 1_051,
                }),
            },
        ),
        (
            "set_rules_resale",
            Command::SetRules {
                event: EVENT,
                version: 7,
                rules: Box::new(EventRules {
                    after_sale: AfterSale {
                        resale: Some(ReturnTerms { kept_share: 1_052, as_credit: false }),
                        ..AfterSale::default()
                    },
                    ..rules()
                }),
            },
        ),
        ("set_rules_credit", set_after_sale(AfterSale { returns: Some(ReturnTerms { kept_share: 1_053, as_credit: true }), law: Some(Law::UnitedKingdom), ..AfterSale::default() })),
        ("set_rules_quebec", set_after_sale(AfterSale { law: Some(Law::Quebec), ..AfterSale::default() })),
        ("set_rules_united_states", set_after_sale(AfterSale { law: Some(Law::UnitedStates), ..AfterSale::default() })),
        ("return_tickets_for_credit", Command::ReturnTickets { order: ORDER, tickets: vec![TicketId(0xd1 << 100)], refund: Money::ZERO, credit: Some(Credit { issuer: ACCOUNT.issuer, amount: Money(12_349) }), holder: None }),
        ("return_tickets_of_holder", Command::ReturnTickets { order: ORDER, tickets: vec![TicketId(0xd2 << 100)], refund: Money(1), credit: None, holder: Some(ACCOUNT.buyer) }),
        ("use_credit", Command::UseCredit { order: ORDER, buyer: BUYER, issuer: Some(ACCOUNT.issuer), frozen: Money::ZERO }),
        ("use_credit_frozen", Command::UseCredit { order: ORDER, buyer: BUYER, issuer: Some(ACCOUNT.issuer), frozen: Money(19) }),
        ("decide_refund", Command::DecideRefund { order: ORDER, places: PlaceMask(0b101) }),
        ("decide_debt", Command::DecideDebt { order: ORDER, is_paid: true }),
        ("lower_price", Command::LowerPrice { order: ORDER, from: Money(5_000), to: Money(3_000) }),
        ("refund_exchange", Command::RefundExchange { order: ORDER, new: OrderId(0x7b), amount: Money(23), request: 29 }),
        ("send_credit", Command::SendCredit { account: ACCOUNT, to: ShardId(5) }),
        ("deliver_credit", Command::Deliver { from: ShardId(3), first: 61, messages: vec![Message::Credit { account: ACCOUNT, amount: Money(12_350) }] }),
        ("split_order", Command::SplitOrder(SplitOrder { order: ORDER, seats: 5, places: PlaceMask(0b110), part: OrderId(0x78), buyer: BUYER })),
        ("give_tickets", Command::GiveTickets { tickets: vec![TicketId(0xd2 << 100)], from: BUYER, to: BuyerId(0xba << 100) }),
        ("accept_tickets", Command::AcceptTickets { tickets: vec![TicketId(0xd2 << 100), TicketId(0xd3 << 100)], buyer: BUYER }),
        ("office_refund_tickets", office_refund(RefundScope::Tickets { tickets: vec![TicketId(0x7a)], fee: Money(3) })),
        ("office_refund_amount", office_refund(RefundScope::Amount { amount: Money(4) })),
        ("office_refund_credit", office_refund(RefundScope::Credit { amount: Money(5) })),
        ("office_refund_credit_frozen", Command::OfficeRefund(Box::new(OfficeRefund { order: ORDER, clerk: BUYER, request: 2, scope: RefundScope::Credit { amount: Money(5) }, pay_out: true, frozen: Money(19) }))),
        ("office_refund_withdraw_credit", office_refund(RefundScope::WithdrawCredit { amount: Money(6) })),
        ("pay_out", Command::PayOut(Box::new(PayOut { order: ORDER, clerk: BUYER, request: 7, amount: Money(8), way: Some(OfficeWay::Card) }))),
        ("cancel_payout", Command::CancelPayout { order: ORDER, request: 7 }),
        ("abandon_refund", Command::AbandonRefund { order: ORDER, attempt: 64, opened_s: 9, failures: 10, reason: "too_old".into() }),
        ("record_dispute_of_transfer", Command::RecordDispute(Box::new(RecordDispute { order: ORDER, attempt: 2, opened_s: None, id: "bank:1".into(), status: DisputeStatus::ChargedBack, amount: Money(30), reason: String::new(), earlier_reports: 0, carried: Vec::new(), transfer_clerk: Some(BUYER) }))),
        ("record_suspension", Command::RecordSuspension(Box::new(RecordSuspension { order: ORDER, id: "PSP1".into(), cause: SuspensionCause::RefundFailed, is_open: true, amount: Money(700), reason: "Acquirer Error".into(), reported_at: Timestamp(8_000) }))),
        ("claim_credit", Command::ClaimCredit { order: ORDER, amount: Money(17) }),
        ("record_refund_call", Command::RecordRefundCall { order: ORDER, call: RefundCall { id: "PSP2".into(), attempt: 64, failures: 3, paid: None } }),
        ("record_refund_call_with_amount", Command::RecordRefundCall { order: ORDER, call: RefundCall { id: "PSP2".into(), attempt: 64, failures: 3, paid: Some(Money(0)) } }),
        ("record_dispute", Command::RecordDispute(Box::new(RecordDispute { order: ORDER, attempt: 2, opened_s: Some(11), id: "dp_1".into(), status: DisputeStatus::Bounced, amount: Money(12), reason: "fraudulent".into(), earlier_reports: 0, carried: Vec::new(), transfer_clerk: None }))),
        ("record_dispute_after_exchange", Command::RecordDispute(Box::new(RecordDispute { order: ORDER, attempt: 2, opened_s: None, id: "dp_1".into(), status: DisputeStatus::Won, amount: Money(12), reason: String::new(), earlier_reports: 1, carried: vec![CARRIED], transfer_clerk: None }))),
        ("record_returned_after_exchange", Command::RecordReturned { order: ORDER, attempt: 2, opened_s: None, total: Money(13), failures: 0, carried: vec![CARRIED], report: 0 }),
        ("carry_loss", Command::CarryLoss(Box::new(CarryLoss { order: ORDER, earlier: Default::default(), loss: super::exchanges::LOSS, reason: "general".into(), carried: vec![CARRIED] }))),
        ("carry_loss_withdrawn", Command::CarryLoss(Box::new(CarryLoss { order: ORDER, earlier: Default::default(), loss: super::exchanges::LOSS, reason: "general".into(), carried: vec![CarriedMoney { withdrawn: Money(4), ..CARRIED }] }))),
        ("carry_cancelled_refund", Command::CarryLoss(Box::new(CarryLoss { order: ORDER, earlier: super::exchanges::LOSS, loss: ledger::exchanges::CarriedLoss { cancelled: Money(5), ..super::exchanges::LOSS }, reason: "general".into(), carried: vec![CARRIED] }))),
        ("seal_event", Command::SealEvent { event: EVENT, seal: 15, ignores_mail: true }),
        ("unseal_event", Command::UnsealEvent { event: EVENT, seal: 16 }),
        ("drop_event", Command::DropEvent { event: EVENT, seal: 17 }),
        ("restore_event", Command::RestoreEvent(Box::new(super::archive::piece()))),
        ("record_late_payment", Command::RecordLatePayment { order: ORDER, step: PaymentStep::Capture, attempt: 3, opened_s: Some(18), result: PaymentResult::Done { reference: "pay".into() }, drops: 19 }),
        ("reissue_invoices", Command::ReissueInvoices { order: ORDER, recipient: 4 }),
        ("record_returned_after_failures", Command::RecordReturned { order: ORDER, attempt: 2, opened_s: None, total: Money(13), failures: 14, carried: Vec::new(), report: 0 }),
        ("record_returned_single", Command::RecordReturned { order: ORDER, attempt: 2, opened_s: None, total: Money(13), failures: 0, carried: Vec::new(), report: 0xf102_0304_0506_0708 }),
        ("extend_order", Command::ExtendOrder { order: ORDER, until: Timestamp(1_700_000_600_007) }),
        ("shorten_order", Command::ShortenOrder { order: ORDER, until: Timestamp(1_700_000_600_009) }),
        ("choose_bank_transfer", Command::ChooseBankTransfer { order: ORDER, buyer: BUYER, price: Money(1 << 35), until: Timestamp(1_700_000_600_010) }),
        ("set_rules_bank_transfer", Command::SetRules { event: EVENT, version: 9, rules: Box::new(EventRules { bank_transfer: Some(BankTransferTerms { days_to_pay: 7, ends_days_before: 10, unpaid_seats_max: 70_000 }), ..rules() }) }),
        ("deliver_bank_transfer_count", Command::Deliver { from: ShardId(300), first: 71, messages: vec![Message::Count { event: EVENT, counter: quotas::Counter::BankTransfers, tickets: 5 }] }),
        ("record_mails_bank_transfer", Command::RecordMails { results: vec![MailResult { order: ORDER, reason: MailReason::BankTransfer, number: MailNumber(1), is_sent: true }] }),
        ("record_mails_moves", Command::RecordMails { results: Vec::from([MailReason::Move, MailReason::RefundAndMove].map(|reason| MailResult { order: ORDER, reason, number: MailNumber(2), is_sent: true })) }),
        ("hand_over_order", Command::HandOverOrder { order: ORDER, successor: OrderId(0x7a) }),
        ("join_unverified", Command::JoinUnverified { event: EVENT, joins: vec![(BUYER, 0xa1b2_c3d4), (BuyerId(2), 1)], mailboxes: Vec::new() }),
        ("report_correction", Command::ReportCorrection { order: ORDER }),
        ("open_order_of_group", Command::OpenOrder(Box::new(OpenOrder { order: ORDER, event: EVENT, buyer: BUYER, pass: None, legs: vec![leg(2, want_seats())], instead_of: None, voucher: None, office: Some(OfficeOrder { until: Timestamp(1_700_000_600_008), types: vec![1, 0, 2], complimentary: PlaceMask(0b10) }), source: SourceId::NONE }))),
        ("change_buyer", Command::ChangeBuyer(ChangeBuyer { order: ORDER, from: BUYER, new_order: OrderId(0x79), to: BuyerId(0xbb << 100) })),
        ("use_no_voucher", Command::UseVoucher { order: ORDER, buyer: BUYER, code: None }),
        ("install_event_imported_seats", Command::InstallEvent(Box::new(plan_with_imported_seats()))),
        ("install_event_later_fields", Command::InstallEvent(Box::new(later_plan()))),
        ("set_rules_scheduled", set_sale(Sale::Scheduled)),
        ("set_rules_open", set_sale(Sale::Open)),
        ("set_rules_closed", set_sale(Sale::Closed)),
        ("record_payment_cancel", payment_result(PaymentStep::Cancel)),
        ("record_payment_refund", payment_result(PaymentStep::Refund)),
        (
            "record_mails_every_reason",
            Command::RecordMails {
                results: [
                    MailReason::Tickets,
                    MailReason::Change,
                    MailReason::Refund,
                    MailReason::Again,
                    MailReason::RefundAndChange,
                ]
                .map(|reason| MailResult {
                    order: ORDER,
                    reason,
                    number: MailNumber(7),
                    is_sent: true,
                })
                .into(),
            },
        ),
        ("deliver_every_rejection", Command::Deliver { from: ShardId(300), first: 70, messages: rejections().into_iter().map(|why| Message::LegRefused { leg: LEG, why }).collect() }),
        ("repair_fence", repair(RepairStep::Fence { peer: ShardId(2), epoch: 3, received: 4 })),
        ("repair_deliver", repair(RepairStep::Deliver { from: ShardId(2), number: 3, message: Message::Sell { leg: LEG } })),
        ("repair_handle", repair(RepairStep::Handle { from: ShardId(2), received: 3, message: Message::Sell { leg: LEG } })),
        ("repair_free", repair(RepairStep::Free { leg: LEG, generation: HoldGeneration(2) })),
        ("repair_reinstate", repair(RepairStep::Reinstate { hold: hold(), generation: HoldGeneration(2) })),
        ("repair_resume", repair(RepairStep::Resume { order: ORDER, attempt: 2, reference: "pay".into() })),
        ("repair_return_payment", repair(RepairStep::ReturnPayment { order: ORDER, opened_s: 2, reference: "pay".into() })),
        ("repair_end_order", repair(RepairStep::EndOrder { order: ORDER, is_sold: true })),
        ("repair_refund", repair(RepairStep::Refund { order: ORDER, tickets: vec![TicketId(2)], keeps_money: true })),
        ("repair_claim_homes", repair(RepairStep::ClaimHomes { event: EVENT, claims: vec![(Claimant::Person(BUYER), ShardId(2))] })),
        ("repair_open", repair(RepairStep::Open { generation: 2 })),
    ]
}

/// One receipt of every kind, and one rejection with each kind of detail.
pub fn outcomes() -> Vec<(&'static str, Outcome)> {
    let until = Timestamp(1_700_000_600_005);
    let phase = OrderPhase::InDoubt;
    vec![
        ("event_installed", Ok(Acceptance::EventInstalled)),
        (
            "queue_joined",
            Ok(Acceptance::QueueJoined {
                indexes: vec![9, 1 << 40],
            }),
        ),
        ("order_opened", Ok(Acceptance::OrderOpened { until })),
        (
            "order_held",
            Ok(Acceptance::OrderHeld {
                until,
                legs: vec![held_seats(), held_standing()],
            }),
        ),
        ("leg_held", Ok(Acceptance::LegHeld(held_standing()))),
        ("order_closed", Ok(Acceptance::OrderClosed)),
        (
            "order_refused",
            Ok(Acceptance::OrderRefused(Rejection::NotEnoughSeats { left: 6 })),
        ),
        ("clock_reset", Ok(Acceptance::ClockReset)),
        ("version_set", Ok(Acceptance::VersionSet { version: 3 })),
        ("event_removed", Ok(Acceptance::EventRemoved)),
        ("queue_drawn", Ok(Acceptance::QueueDrawn)),
        ("scans_recorded", Ok(scans_recorded())),
        ("ticket_renewed", Ok(Acceptance::TicketRenewed { revision: 314 })),
        ("doors_max", Err(Rejection::DoorsMax)),
        ("imported_tickets_max", Err(Rejection::ImportedTicketsMax)),
        ("voucher_unknown", Err(Rejection::VoucherUnknown)),
        ("voucher_over", Err(Rejection::VoucherOver)),
        ("voucher_used_up", Err(Rejection::VoucherUsedUp { left: 307 })),
        ("voucher_not_for_seats", Err(Rejection::VoucherNotForSeats)),
        ("ticket_used", Err(Rejection::TicketUsed)),
        ("ticket_not_of_holder", Err(Rejection::TicketNotOfHolder)),
        ("ticket_personal", Err(Rejection::TicketPersonal)),
        ("ticket_offered", Err(Rejection::TicketOffered)),
        ("offer_ended", Err(Rejection::OfferEnded)),
        ("returns_ended", Err(Rejection::ReturnsEnded)),
        ("ticket_being_bought", Err(Rejection::TicketBeingBought)),
        ("amount_too_high", Err(Rejection::AmountTooHigh { max: Money(1 << 41) })),
        ("bank_transfer_unavailable", Err(Rejection::BankTransferUnavailable)),
        (
            "bank_transfer_seats_max",
            Err(Rejection::BankTransferSeatsMax { left: 3 }),
        ),
        ("order_awaits_transfer", Err(Rejection::OrderAwaitsTransfer)),
        ("payment_suspended", Err(Rejection::PaymentSuspended)),
        ("draw_not_lost", Err(Rejection::DrawNotLost)),
        ("draw_roster_differs", Err(Rejection::DrawRosterDiffers)),
        ("draw_round_differs", Err(Rejection::DrawRoundDiffers)),
        ("refunds_max", Err(Rejection::RefundsMax)),
        (
            "area_not_on_sale",
            Err(Rejection::AreaNotOnSale { section: SectionNo(7) }),
        ),
        ("payment_disputed", Err(Rejection::PaymentDisputed)),
        ("event_sealed", Ok(Acceptance::EventSealed)),
        ("event_unsealed", Ok(Acceptance::EventUnsealed)),
        ("event_dropped", Ok(Acceptance::EventDropped)),
        ("event_restoring", Ok(Acceptance::EventRestoring { received: 20 })),
        ("refused_while_sealed", Err(Rejection::EventSealed)),
        ("seal_stale", Err(Rejection::SealStale)),
        ("order_may_be_archived", Err(Rejection::OrderMayBeArchived)),
        ("nothing_owed", Err(Rejection::NothingOwed)),
        ("voucher_needed", Err(Rejection::VoucherNeeded)),
        ("payment", Ok(Acceptance::Payment { phase })),
        ("delivered", Ok(Acceptance::Delivered { through: 52 })),
        ("acknowledged", Ok(Acceptance::Acknowledged)),
        ("ticked", Ok(Acceptance::Ticked { swept: 31 })),
        (
            "holds_extended",
            Ok(Acceptance::HoldsExtended {
                holds: 17,
                by_ms: 4_321,
            }),
        ),
        ("sale_not_open", Err(Rejection::SaleNotOpen)),
        (
            "seat_not_available",
            Err(Rejection::SeatNotAvailable {
                section: SectionNo(4),
                seat: SeatNo(41),
            }),
        ),
        ("buyer_seats_max", Err(Rejection::BuyerSeatsMax { left: 3 })),
        (
            "order_over",
            Err(Rejection::OrderClosed {
                why: CloseReason::LegLost,
            }),
        ),
        ("delivery_gap", Err(Rejection::DeliveryGap { expected: 53 })),
        ("price_changed", Err(Rejection::PriceChanged { price: Money(1 << 40) })),
        ("refund_not_failed", Err(Rejection::RefundNotFailed)),
        (
            "beacon_round_wrong",
            Err(Rejection::BeaconRoundWrong { expected: 21_000_004 }),
        ),
        (
            "leg_refused",
            Ok(Acceptance::LegRefused(Rejection::OrderSeatsMax { max: 9 })),
        ),
        ("payment_opening", payment(OrderPhase::Opening)),
        ("payment_held", payment(OrderPhase::Held)),
        ("payment_paying", payment(OrderPhase::Paying)),
        ("payment_committed", payment(OrderPhase::Committed)),
        ("payment_paid", payment(OrderPhase::Paid)),
        ("payment_refunding", payment(OrderPhase::Refunding)),
        ("payment_refunded", payment(OrderPhase::Refunded)),
        ("payment_closed", payment(OrderPhase::Closed(CloseReason::Declined))),
        ("payment_awaiting_buyer", payment(OrderPhase::AwaitingBuyer)),
    ]
}

fn repair(step: RepairStep) -> Command {
    Command::Repair(Box::new(step))
}

fn payment(phase: OrderPhase) -> Outcome {
    Ok(Acceptance::Payment { phase })
}

const ACCOUNT: Account = Account {
    buyer: BUYER,
    issuer: IssuerId(0xbb << 100),
    currency: *b"CHF",
};

fn office_refund(scope: RefundScope) -> Command {
    Command::OfficeRefund(Box::new(OfficeRefund {
        order: ORDER,
        clerk: BUYER,
        request: 2,
        scope,
        pay_out: true,
        frozen: Money::ZERO,
    }))
}

fn set_after_sale(after_sale: AfterSale) -> Command {
    Command::SetRules {
        event: EVENT,
        version: 7,
        rules: Box::new(EventRules { after_sale, ..rules() }),
    }
}
