//! Goal: decoding returns what was encoded. Method: random values of every variant, generated over the whole
//! range of their types.

use ledger::command::*;
use ledger::events::*;
use ledger::mail::{MailNumber, MailReason, MailResult};
use ledger::messages::Message;
use ledger::outcome::*;
use ledger::payments::*;
use ledger::queue::beacon::Beacon;
use ledger::seat_list::SeatList;
use ledger::seats::{FirstOrders, SeatMask};
use ledger::vouchers::*;
use ledger::*;
use proptest::prelude::*;
use prost::Message as _;
use proto::v1::Outcome;
use proto::v1::outcome::Kind;

use crate::examples::refunds::{PURPOSES, STATUSES};

prop_compose! {
    fn leg_key()(order: u128, leg: u8) -> LegKey { LegKey { order: OrderId(order), leg } }
}

fn seats() -> impl Strategy<Value = SeatList> {
    prop::collection::vec(any::<u16>(), 0..=16).prop_map(|seats| {
        let seats: Vec<_> = seats.into_iter().map(SeatNo).collect();
        SeatList::new(&seats).expect("at most 16")
    })
}

fn want() -> impl Strategy<Value = Want> {
    prop_oneof![
        (any::<u16>(), seats()).prop_map(|(section, seats)| Want::Seats {
            section: SectionNo(section),
            seats
        }),
        (any::<u16>(), any::<u8>()).prop_map(|(section, count)| Want::Standing {
            section: SectionNo(section),
            count
        }),
        (prop::collection::vec(any::<u16>(), 0..9), any::<u8>(), any::<bool>()).prop_map(
            |(sections, count, accessible)| Want::Best {
                sections: sections.into_iter().map(SectionNo).collect(),
                count,
                accessible,
            }
        ),
    ]
}

fn held() -> impl Strategy<Value = HeldLeg> {
    let places = prop_oneof![
        seats().prop_map(LegSeats::Numbered),
        any::<u8>().prop_map(LegSeats::Standing)
    ];
    (any::<u8>(), any::<u16>(), places, any::<u64>(), any::<u64>()).prop_map(
        |(leg, section, places, generation, price_each)| HeldLeg {
            leg,
            section: SectionNo(section),
            seats: places,
            generation: HoldGeneration(generation),
            price_each: Money(price_each),
        },
    )
}

fn why() -> impl Strategy<Value = CloseReason> {
    prop::sample::select(vec![
        CloseReason::Refused,
        CloseReason::Cancelled,
        CloseReason::Expired,
        CloseReason::Declined,
        CloseReason::PaymentCancelled,
        CloseReason::LegLost,
        CloseReason::CaptureRefused,
    ])
}

fn rules() -> impl Strategy<Value = EventRules> {
    let sale = prop::sample::select(vec![
        Sale::Scheduled,
        Sale::Open,
        Sale::Paused,
        Sale::Closed,
        Sale::Cancelled,
    ]);
    let queue = (
        any::<u32>(),
        any::<[u8; 32]>(),
        prop::collection::vec(any::<u8>(), 0..40),
    )
        .prop_map(|(admit_per_minute, secret, public_value)| QueueRules {
            admit_per_minute,
            verify_at_turn: false,
            draw: match admit_per_minute % 3 {
                0 => DrawRules::Secret { secret, public_value },
                number => DrawRules::Public {
                    beacon: Beacon::ALL[number as usize - 1],
                    pseudonym_key: secret,
                },
            },
        });
    (
        sale,
        any::<(u64, u64, u16, u16, [u8; 3], u16)>(),
        any::<(u32, u32, u8, bool, u64, Option<u16>)>(),
        prop::option::of(queue),
        prop::collection::vec(voucher(), 0..3),
        prop::collection::vec(any::<u16>(), 0..4),
    )
        .prop_map(
            |(sale, (opens_at, hold_ms, order_max, buyer_max, currency, room), later, queue, vouchers, standby)| {
                EventRules {
                    tour: None,
                    bank_transfer: None,
                    counts_mailboxes: hold_ms % 2 == 0,
                    sale,
                    opens_at: Timestamp(opens_at),
                    hold_ms,
                    order_seats_max: order_max,
                    buyer_seats_max: buyer_max,
                    currency,
                    queue,
                    waiting_room_shard: ShardId(room),
                    notice: later.0,
                    release_window_ms: later.1,
                    vouchers,
                    invoice_facts: later.2,
                    after_sale: AfterSale {
                        is_personal: later.3,
                        ends_at: Timestamp(later.4),
                        returns: later.5.map(|kept_share| ReturnTerms {
                            kept_share,
                            as_credit: kept_share % 2 == 1,
                        }),
                        resale: later.5.map(|kept_share| ReturnTerms {
                            kept_share,
                            as_credit: false,
                        }),
                        law: later.5.map(|_| Law::Quebec),
                    },
                    claimed_homes: standby.len() % 2 == 1,
                    standby_sections: standby.into_iter().map(SectionNo).collect(),
                }
            },
        )
}

fn voucher() -> impl Strategy<Value = Voucher> {
    let codes = prop_oneof![
        any::<String>().prop_map(VoucherCodes::Common),
        any::<([u8; 16], u32)>().prop_map(|(key, count)| VoucherCodes::Single { key, count }),
    ];
    let discount = prop_oneof![
        Just(Discount::Nothing),
        any::<u64>().prop_map(Money).prop_map(Discount::Amount),
        any::<u16>().prop_map(Discount::Share),
        any::<u64>().prop_map(Money).prop_map(Discount::Price),
    ];
    let numbers = || prop::collection::vec(any::<u16>(), 0..4);
    let time = || (1..u64::MAX).prop_map(Timestamp);
    let times = (prop::option::of(time()), prop::option::of(time()));
    let limits = any::<(u16, String, u32, u16)>();
    (codes, discount, limits, numbers(), numbers(), times).prop_map(
        |(codes, discount, (number, name, all, each), sections, seats, (opens_at, ends_at))| Voucher {
            number,
            name,
            codes,
            discount,
            sections: sections.into_iter().map(SectionNo).collect(),
            seats: vec![KeptSeats {
                section: SectionNo(number),
                seats: seats.into_iter().map(SeatNo).collect(),
            }],
            tickets_max: all,
            tickets_each_max: each,
            opens_at,
            ends_at,
        },
    )
}

fn plan() -> impl Strategy<Value = EventPlan> {
    let numbers = || prop::collection::vec(any::<u16>().prop_map(SeatNo), 0..5);
    let layout = prop_oneof![
        (any::<[u16; 4]>(), numbers(), numbers(), numbers()).prop_map(
            |([rows, seats_per_row, best_row, behind], blocked, accessible, absent)| {
                Layout::Seated(Grid {
                    rows,
                    seats_per_row,
                    imported: blocked.iter().copied().skip(1).collect(),
                    blocked,
                    accessible,
                    absent,
                    best_row,
                    behind,
                })
            }
        ),
        any::<u32>().prop_map(|capacity| Layout::Standing { capacity }),
    ];
    let type_prices = prop::collection::vec(any::<u64>().prop_map(Money), 0..3);
    let section = (any::<u16>(), layout, any::<u64>(), any::<u16>(), type_prices).prop_map(
        |(shard, layout, price, tier, type_prices)| SectionPlan {
            shard: ShardId(shard),
            layout,
            price: Money(price),
            tier,
            type_prices,
            area: None,
        },
    );
    (
        any::<u128>(),
        any::<u64>(),
        rules(),
        prop::collection::vec(section, 0..4),
    )
        .prop_map(|(event, version, rules, sections)| EventPlan {
            event: EventId(event),
            version,
            rules,
            sections,
        })
}

fn hold() -> impl Strategy<Value = HoldLeg> {
    (leg_key(), any::<(u128, u128, u64)>(), want()).prop_map(|(leg, (event, buyer, until), want)| HoldLeg {
        leg,
        event: EventId(event),
        buyer: BuyerId(buyer),
        want,
        until: Timestamp(until),
        phase: 0,
    })
}

fn message() -> impl Strategy<Value = Message> {
    prop_oneof![
        hold().prop_map(|hold| Message::Hold(Box::new(hold))),
        (any::<u128>(), held()).prop_map(|(order, held)| Message::LegHeld {
            order: OrderId(order),
            held
        }),
        (leg_key(), rejection()).prop_map(|(leg, why)| Message::LegRefused { leg, why }),
        (leg_key(), any::<u64>()).prop_map(|(leg, g)| Message::Pin {
            leg,
            generation: HoldGeneration(g)
        }),
        leg_key().prop_map(|leg| Message::LegPinned { leg }),
        (leg_key(), any::<u64>()).prop_map(|(leg, seats)| Message::ReturnSeats {
            leg,
            seats: SeatMask(seats),
        }),
        leg_key().prop_map(|leg| Message::PinRefused { leg }),
        (leg_key(), any::<u64>()).prop_map(|(leg, until)| Message::Unpin {
            leg,
            until: Timestamp(until)
        }),
        leg_key().prop_map(|leg| Message::Sell { leg }),
        (leg_key(), prop::collection::vec(any::<u128>().prop_map(TicketId), 0..5))
            .prop_map(|(leg, tickets)| Message::LegSold { leg, tickets }),
        leg_key().prop_map(|leg| Message::Release { leg }),
        (leg_key(), any::<u64>()).prop_map(|(leg, until)| Message::Extend {
            leg,
            until: Timestamp(until)
        }),
        any::<(u128, u32, u32, u32, u32)>().prop_map(|(event, available, held, count, choosing_ms)| Message::Stock {
            event: EventId(event),
            available,
            held,
            first_orders: FirstOrders {
                count,
                choosing_ms: choosing_ms.into(),
            },
        }),
    ]
}

fn result() -> impl Strategy<Value = PaymentResult> {
    prop_oneof![
        ".{0,20}".prop_map(|reference| PaymentResult::Done {
            reference: reference.into()
        }),
        ".{0,20}".prop_map(|reason| PaymentResult::Refused { reason }),
        Just(PaymentResult::Unknown),
        ".{0,20}".prop_map(|reference| PaymentResult::Accepted {
            reference: reference.into()
        }),
        (".{0,20}", ".{0,20}").prop_map(|(reference, url)| PaymentResult::BuyerMustAct {
            reference: reference.into(),
            action: ActionUrl(url),
        }),
    ]
}

prop_compose! {
    fn reported_refund()(
        (id, amount, repetitions, is_counted) in any::<(String, u64, u8, bool)>(),
        (status, purpose) in (0..STATUSES.len(), 0..PURPOSES.len()),
        (call, request, at) in any::<(Option<(u8, u8)>, Option<u64>, Option<u64>)>(),
        claim in any::<Option<(u64, u64)>>(),
        failure in any::<Option<(String, bool)>>(),
    ) -> ReportedRefund {
        ReportedRefund {
            id,
            amount: Money(amount),
            status: STATUSES[status],
            repetitions,
            call: call.map(|(attempt, failures)| ClaimTry { attempt, failures }),
            request,
            claim: claim.map(|(places, fee)| Claim { purpose: PURPOSES[purpose], places: PlaceMask(places), fee: Money(fee) }),
            failure: failure.map(|(reason, is_final)| RefundError { reason, is_final }),
            is_counted,
            at: at.map(Timestamp),
        }
    }
}

prop_compose! {
    fn refund_report()(
        (order, payment, is_complete, may_void) in any::<(u128, String, bool, bool)>(),
        refunds in prop::collection::vec(reported_refund(), 0..3),
    ) -> RecordRefunds {
        RecordRefunds { order: OrderId(order), payment: payment.into(), refunds, is_complete, may_void, carried: Vec::new() }
    }
}

fn command() -> impl Strategy<Value = Command> {
    let pass = any::<(u64, u64, bool)>().prop_map(|(index, until, nobody_waits)| QueuePass {
        index,
        until: Timestamp(until),
        nobody_waits,
    });
    let leg = (any::<u16>(), want()).prop_map(|(shard, want)| LegWant {
        shard: ShardId(shard),
        want,
    });
    let open = (
        any::<(u128, u128, u128)>(),
        prop::option::of(pass),
        prop::collection::vec(leg, 0..4),
        any::<Option<u128>>(),
        any::<Option<(u16, u32)>>(),
    )
        .prop_map(|((order, event, buyer), pass, legs, earlier, code)| OpenOrder {
            order: OrderId(order),
            event: EventId(event),
            buyer: BuyerId(buyer),
            pass,
            legs,
            instead_of: earlier.map(OrderId),
            voucher: code.map(|(voucher, single)| VoucherCode { voucher, single }),
            office: code.map(|(_, until)| OfficeOrder {
                until: Timestamp(until.into()),
                types: until.to_be_bytes().into(),
                complimentary: PlaceMask(until.into()),
            }),
            source: SourceId(code.map_or(0, |(_, single)| single)),
        });
    let step = prop::sample::select(vec![
        PaymentStep::Authorize,
        PaymentStep::Capture,
        PaymentStep::Cancel,
        PaymentStep::Refund,
    ]);
    prop_oneof![
        plan().prop_map(|plan| Command::InstallEvent(Box::new(plan))),
        (any::<u128>(), any::<u64>(), rules()).prop_map(|(event, version, rules)| {
            Command::SetRules {
                event: EventId(event),
                version,
                rules: Box::new(rules),
            }
        }),
        (
            any::<u128>(),
            prop::collection::vec(any::<u128>().prop_map(BuyerId), 0..9)
        )
            .prop_map(|(event, buyers)| Command::JoinQueue {
                event: EventId(event),
                buyers,
                mailboxes: Vec::new()
            }),
        open.prop_map(|open| Command::OpenOrder(Box::new(open))),
        hold().prop_map(|hold| Command::HoldLeg(Box::new(hold))),
        (any::<u128>(), prop::collection::vec(held(), 0..4)).prop_map(|(order, legs)| {
            Command::RecordHeld {
                order: OrderId(order),
                legs,
            }
        }),
        (any::<(u128, u128)>(), why()).prop_map(|((order, buyer), why)| Command::CloseOrder {
            order: OrderId(order),
            buyer: BuyerId(buyer),
            why
        }),
        (any::<(u128, u128)>(), ".{0,40}").prop_map(|((order, buyer), method)| {
            Command::StartPayment {
                order: OrderId(order),
                buyer: BuyerId(buyer),
                method,
                instrument: (order % 2 == 0).then_some(Instrument(buyer as u64)),
                price: (buyer % 3 == 0).then_some(Money(order as u64)),
            }
        }),
        (any::<(u128, u8, Option<u32>)>(), step, result()).prop_map(|((order, attempt, opened_s), step, result)| {
            Command::RecordPayment {
                order: OrderId(order),
                step,
                attempt,
                opened_s,
                result,
            }
        }),
        any::<(u128, u128, String)>().prop_map(|(order, buyer, proof)| Command::ResumePayment {
            order: OrderId(order),
            buyer: BuyerId(buyer),
            proof,
        }),
        any::<(u128, u128)>().prop_map(|(order, buyer)| Command::AbandonPayment {
            order: OrderId(order),
            buyer: BuyerId(buyer),
        }),
        (any::<u128>(), prop::collection::vec(any::<u128>(), 0..4)).prop_map(|(order, tickets)| {
            Command::RefundTickets {
                order: OrderId(order),
                tickets: tickets.into_iter().map(TicketId).collect(),
            }
        }),
        (any::<[u128; 2]>(), prop::collection::vec(any::<u8>(), 0..4)).prop_map(|([order, buyer], types)| {
            Command::SetTicketTypes {
                order: OrderId(order),
                buyer: BuyerId(buyer),
                types,
            }
        }),
        any::<u128>().prop_map(|order| Command::SendTickets { order: OrderId(order) }),
        prop::collection::vec(any::<(u128, bool)>(), 0..3).prop_map(|results| {
            let result = |(order, is_sent)| MailResult {
                order: OrderId(order),
                reason: MailReason::RefundAndChange,
                number: MailNumber(order as u8),
                is_sent,
            };
            Command::RecordMails {
                results: results.into_iter().map(result).collect(),
            }
        }),
        any::<(u128, u8, Option<u32>, u64, u32, u64)>().prop_map(
            |(order, attempt, opened_s, total, failures, report)| {
                Command::RecordReturned {
                    order: OrderId(order),
                    attempt,
                    opened_s,
                    total: Money(total),
                    failures,
                    carried: Vec::new(),
                    report,
                }
            }
        ),
        refund_report().prop_map(|report| Command::RecordRefunds(Box::new(report))),
        (any::<(u128, u8, u32, u8)>(), result()).prop_map(|((order, attempt, opened_s, failures), result)| {
            Command::RecordRefund {
                order: OrderId(order),
                attempt,
                opened_s,
                failures,
                result,
            }
        }),
        any::<u128>().prop_map(|order| Command::SettleRefunds { order: OrderId(order) }),
        any::<u128>().prop_map(|order| Command::StartRefund { order: OrderId(order) }),
        (any::<u16>(), any::<u64>(), prop::collection::vec(message(), 0..4)).prop_map(|(from, first, messages)| {
            Command::Deliver {
                from: ShardId(from),
                first,
                messages,
            }
        }),
        any::<(u16, u64)>().prop_map(|(to, through)| Command::Acknowledge {
            to: ShardId(to),
            through
        }),
        any::<(u128, u64, Vec<u8>)>().prop_map(|(event, round, signature)| Command::DrawQueue {
            event: EventId(event),
            round,
            signature,
        }),
        Just(Command::Tick),
        Just(Command::ExtendHolds),
        Just(Command::ResetClock),
        any::<u16>().prop_map(|version| Command::SetVersion { version }),
        any::<u128>().prop_map(|event| Command::RemoveEvent { event: EventId(event) }),
    ]
}

fn rejection() -> impl Strategy<Value = Rejection> {
    let plain = prop::sample::select(vec![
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
        Rejection::PassRequired,
        Rejection::PassExpired,
        Rejection::PassSpent,
        Rejection::OrderUnknown,
        Rejection::OrderNotOfBuyer,
        Rejection::OrderNotHeldYet,
        Rejection::HoldExpired,
        Rejection::OrderInPayment,
        Rejection::PaymentAttemptsMax,
        Rejection::PaymentStale,
        Rejection::RefundImpossible,
        Rejection::TextTooLong,
        Rejection::LegEnded,
        Rejection::LegUnknown,
        Rejection::VersionOld,
        Rejection::EventInUse,
        Rejection::TicketUnknown,
        Rejection::RosterOpen,
        Rejection::BeaconRoundEarly,
        Rejection::BeaconSignatureWrong,
        Rejection::RefundNotFailed,
        Rejection::DoorsMax,
        Rejection::ImportedTicketsMax,
        Rejection::VoucherUnknown,
        Rejection::VoucherOver,
        Rejection::VoucherUsedUp { left: 7 },
        Rejection::VoucherNotForSeats,
    ]);
    prop_oneof![
        plain,
        any::<u16>().prop_map(|section| Rejection::SectionUnknown {
            section: SectionNo(section)
        }),
        any::<(u16, u16)>().prop_map(|(section, seat)| Rejection::SeatUnknown {
            section: SectionNo(section),
            seat: SeatNo(seat)
        }),
        any::<(u16, u16)>().prop_map(|(section, seat)| Rejection::SeatNotAvailable {
            section: SectionNo(section),
            seat: SeatNo(seat)
        }),
        any::<u16>().prop_map(|max| Rejection::OrderSeatsMax { max }),
        any::<u16>().prop_map(|left| Rejection::BuyerSeatsMax { left }),
        any::<u32>().prop_map(|left| Rejection::NotEnoughSeats { left }),
        why().prop_map(|why| Rejection::OrderClosed { why }),
        any::<u64>().prop_map(|expected| Rejection::DeliveryGap { expected }),
        any::<u64>().prop_map(|expected| Rejection::BeaconRoundWrong { expected }),
        any::<u64>().prop_map(|until| Rejection::UnpaidOrdersMax {
            until: Timestamp(until)
        }),
        any::<u16>().prop_map(|left| Rejection::InstrumentSeatsMax { left }),
        any::<u64>().prop_map(|price| Rejection::PriceChanged { price: Money(price) }),
    ]
}

fn acceptance() -> impl Strategy<Value = Acceptance> {
    let phase = prop_oneof![
        prop::sample::select(vec![
            OrderPhase::Opening,
            OrderPhase::Held,
            OrderPhase::Paying,
            OrderPhase::InDoubt,
            OrderPhase::Committed,
            OrderPhase::Paid,
            OrderPhase::Refunding,
            OrderPhase::Refunded,
            OrderPhase::AwaitingBuyer,
        ]),
        why().prop_map(OrderPhase::Closed),
    ];
    prop_oneof![
        Just(Acceptance::EventInstalled),
        prop::collection::vec(any::<u64>(), 0..9).prop_map(|indexes| Acceptance::QueueJoined { indexes }),
        any::<u64>().prop_map(|until| Acceptance::OrderOpened {
            until: Timestamp(until)
        }),
        (any::<u64>(), prop::collection::vec(held(), 0..4)).prop_map(|(until, legs)| {
            Acceptance::OrderHeld {
                until: Timestamp(until),
                legs,
            }
        }),
        held().prop_map(Acceptance::LegHeld),
        rejection().prop_map(Acceptance::LegRefused),
        rejection().prop_map(Acceptance::OrderRefused),
        any::<u16>().prop_map(|version| Acceptance::VersionSet { version }),
        Just(Acceptance::EventRemoved),
        Just(Acceptance::QueueDrawn),
        Just(Acceptance::OrderClosed),
        phase.prop_map(|phase| Acceptance::Payment { phase }),
        any::<u64>().prop_map(|through| Acceptance::Delivered { through }),
        Just(Acceptance::Acknowledged),
        any::<u32>().prop_map(|swept| Acceptance::Ticked { swept }),
        any::<(u32, u64)>().prop_map(|(holds, by_ms)| Acceptance::HoldsExtended { holds, by_ms }),
    ]
}

proptest! {
    #[test]
    fn every_command_survives_encoding(command in command()) {
        let bytes = proto::encode_command(&command);
        prop_assert_eq!(proto::decode_command(&bytes), Ok(command));
    }

    #[test]
    fn every_outcome_survives_encoding(outcome in prop_oneof![acceptance().prop_map(Ok), rejection().prop_map(Err)]) {
        let bytes = proto::encode_outcome(&outcome);
        prop_assert_eq!(proto::decode_outcome(&bytes), Ok(outcome));
    }

    #[test]
    fn every_rejection_is_written_with_its_number(rejection in rejection()) {
        let outcome = Outcome::decode(&proto::encode_outcome(&Err(rejection))[..]);
        let Ok(Some(Kind::Rejection(written))) = outcome.map(|outcome| outcome.kind) else {
            panic!("{rejection:?} is not written as a rejection");
        };
        prop_assert_eq!(written.number, rejection.number());
    }

    #[test]
    fn arbitrary_bytes_are_decoded_or_refused_and_never_panic(bytes in prop::collection::vec(any::<u8>(), 0..200)) {
        let _ = proto::decode_command(&bytes);
        let _ = proto::decode_outcome(&bytes);
    }

    #[test]
    fn a_command_with_one_flipped_bit_never_panics(command in command(), index: prop::sample::Index, bit in 0u8..8) {
        let mut bytes = proto::encode_command(&command).to_vec();
        if !bytes.is_empty() {
            let index = index.index(bytes.len());
            bytes[index] ^= 1 << bit;
        }
        let _ = proto::decode_command(&bytes);
    }
}
