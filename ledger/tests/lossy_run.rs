//! A random run of three shards that follows from one seed: a network that loses, repeats and reorders
//! packets, API servers that stop half way, and a payment provider whose answers get lost.

use std::collections::{BTreeMap, BTreeSet};

use ledger::command::*;
use ledger::messages::Message;
use ledger::orders::Order;
use ledger::outcome::OrderPhase;
use ledger::payments::{PaymentDue, PaymentResult, PaymentStep};
use ledger::seat_list::SeatList;
use ledger::seats::LegState;
use ledger::*;
use test_ledger::commands::{answer, new_order, start_payment};
use test_ledger::names::EVENT;
use test_ledger::{Rng, World, plan, restored};

pub const SHARDS: u16 = 3;
pub const HOLD_MS: u64 = 20_000;
pub const BUYER_MAX: u16 = 6;

#[derive(Clone)]
pub enum Packet {
    Messages {
        from: ShardId,
        to: ShardId,
        first: u64,
        messages: Vec<Message>,
    },
    Acknowledgement {
        from: ShardId,
        to: ShardId,
        through: u64,
    },
}

/// The state of one payment attempt at the provider.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Money {
    Authorized,
    Declined,
    Cancelled,
    Captured,
    Refunded,
}

pub struct Run {
    pub world: World,
    pub rng: Rng,
    /// Packets that are under way.
    pub network: Vec<Packet>,
    pub orders: Vec<(OrderId, BuyerId)>,
    /// By order and attempt.
    pub money: BTreeMap<(OrderId, u8), Money>,
}

impl Run {
    pub fn new(seed: u64) -> Self {
        let mut world = World::new(SHARDS);
        world.now = Timestamp(1_000);
        let mut event = plan::event((1..=SHARDS).map(|shard| plan::seated(shard, 2, 4, 10)).collect());
        event.rules.hold_ms = HOLD_MS;
        event.rules.buyer_seats_max = BUYER_MAX;
        for outcome in world.apply_everywhere(&Command::InstallEvent(Box::new(event))) {
            outcome.unwrap();
        }
        Self {
            world,
            rng: Rng::new(seed),
            network: Vec::new(),
            orders: Vec::new(),
            money: BTreeMap::new(),
        }
    }

    pub fn any_shard(&mut self) -> ShardId {
        ShardId(1 + self.rng.below(usize::from(SHARDS)) as u16)
    }

    pub fn step(&mut self) {
        match self.rng.below(16) {
            0 | 1 => self.open(),
            2..=4 => self.send(),
            5..=8 => self.receive(),
            9 => self.drive_order(),
            10 | 11 => self.pay(),
            12 => self.answer_payments(true),
            13 => self.tick(),
            14 => self.advance_clock(),
            _ => self.close_or_refund(),
        }
    }

    pub fn open(&mut self) {
        let home = self.any_shard();
        let buyer = BuyerId(self.rng.below(4) as u128 + 1);
        let id = OrderId::new(home, u128::from(self.rng.next()));
        let mut legs = Vec::new();
        let first = self.rng.below(usize::from(SHARDS)) as u16;
        for at in 0..1 + self.rng.below(3) as u16 {
            let section = (first + at) % SHARDS;
            let seat = SeatNo(self.rng.below(8) as u16);
            let seats = SeatList::new(&[seat]).unwrap();
            let want = if self.rng.one_in(4) {
                Want::Best {
                    sections: vec![SectionNo(section)],
                    count: 2,
                    accessible: false,
                }
            } else {
                Want::Seats {
                    section: SectionNo(section),
                    seats,
                }
            };
            legs.push(LegWant {
                shard: ShardId(section + 1),
                want,
            });
        }
        let open = Command::OpenOrder(Box::new(new_order(id, EVENT, buyer, legs)));
        let answer = self.world.apply(home, &open);
        if !matches!(answer, Ok(Acceptance::OrderRefused(_)) | Err(_)) {
            self.orders.push((id, buyer));
            assert_eq!(self.world.apply(home, &open), answer, "a repeat gets the same answer");
        }
    }

    pub fn any_order(&mut self) -> Option<(OrderId, BuyerId)> {
        let at = self.rng.below(self.orders.len());
        self.orders.get(at).copied()
    }

    /// An API server requests the legs of an order and reports them to the home shard. It may stop at any
    /// point.
    pub fn drive_order(&mut self) {
        let Some((id, _)) = self.any_order() else {
            return;
        };
        let Some(order) = self.world.shard(id.home()).order(id).cloned() else {
            return;
        };
        let mut legs = Vec::new();
        for (number, leg) in order.legs.iter().enumerate() {
            let Some(want) = leg.want().filter(|_| !self.rng.one_in(6)) else {
                return;
            };
            let key = LegKey {
                order: id,
                leg: number as u8,
            };
            let hold = HoldLeg {
                leg: key,
                event: EVENT,
                buyer: order.buyer,
                want,
                until: order.until,
                phase: 0,
            };
            if let Ok(Acceptance::LegHeld(held)) = self.world.apply(leg.shard, &Command::HoldLeg(Box::new(hold))) {
                legs.push(held);
            }
        }
        if !self.rng.one_in(4) {
            let _ = self.world.apply(id.home(), &Command::RecordHeld { order: id, legs });
        }
    }

    pub fn pay(&mut self) {
        let Some((order, buyer)) = self.any_order() else {
            return;
        };
        let _ = self.world.apply(order.home(), &start_payment(order, buyer, "card"));
    }

    pub fn close_or_refund(&mut self) {
        let Some((order, buyer)) = self.any_order() else {
            return;
        };
        let command = if self.rng.one_in(2) {
            Command::CloseOrder {
                order,
                buyer,
                why: CloseReason::Cancelled,
            }
        } else {
            Command::StartRefund { order }
        };
        let _ = self.world.apply(order.home(), &command);
    }

    /// An outbox relay sends some messages of an outbox, possibly again.
    pub fn send(&mut self) {
        let from = self.any_shard();
        let boxes: Vec<(ShardId, u64, Vec<Message>)> = self
            .world
            .shard(from)
            .outboxes()
            .filter(|(_, outbox)| !outbox.is_empty())
            .map(|(to, outbox)| (to, outbox.first(), outbox.messages().cloned().collect()))
            .collect();
        let at = self.rng.below(boxes.len());
        let Some((to, first, messages)) = boxes.get(at).cloned() else {
            return;
        };
        let skip = self.rng.below(messages.len().min(2));
        let take = 1 + self.rng.below(messages.len());
        let messages: Vec<Message> = messages.into_iter().skip(skip).take(take).collect();
        self.network.push(Packet::Messages {
            from,
            to,
            first: first + skip as u64,
            messages,
        });
    }

    /// Any packet arrives or is lost. Some are kept, to arrive again.
    pub fn receive(&mut self) {
        if self.network.is_empty() {
            return;
        }
        let at = self.rng.below(self.network.len());
        let packet = if self.rng.one_in(3) {
            self.network[at].clone()
        } else {
            self.network.swap_remove(at)
        };
        if self.rng.one_in(5) {
            return;
        }
        match packet {
            Packet::Messages {
                from,
                to,
                first,
                messages,
            } => match self.world.apply(to, &Command::Deliver { from, first, messages }) {
                Ok(Acceptance::Delivered { through }) => {
                    self.network.push(Packet::Acknowledgement { from, to, through });
                }
                Err(Rejection::DeliveryGap { expected }) => assert!(first > expected),
                other => panic!("{other:?}"),
            },
            Packet::Acknowledgement { from, to, through } => {
                self.world.apply(from, &Command::Acknowledge { to, through }).unwrap();
            }
        }
    }

    pub fn tick(&mut self) {
        let shard = self.any_shard();
        self.world.apply(shard, &Command::Tick).unwrap();
    }

    pub fn advance_clock(&mut self) {
        let ms = [10, 500, 3_000, 12_000, 20_000, 600_000];
        self.world.now.0 += ms[self.rng.below(ms.len())];
        if self.rng.one_in(4) {
            let shard = self.any_shard();
            self.world.apply(shard, &Command::ExtendHolds).unwrap();
        }
        if self.rng.one_in(8) {
            let at = self.rng.below(usize::from(SHARDS));
            self.world.shards[at] = restored(&self.world.shards[at]);
        }
    }

    /// The provider carries out all pending calls. With `faults`, it refuses some, and some answers are lost.
    pub fn answer_payments(&mut self, faults: bool) {
        for shard in 0..usize::from(SHARDS) {
            for due in self.world.shards[shard].payments_due(usize::MAX) {
                if faults && due.step == PaymentStep::Refund && self.rng.one_in(3) {
                    self.refund_pauses(&due);
                    continue;
                }
                let lost = faults && self.rng.one_in(4);
                let refuses = faults && self.rng.one_in(4);
                let call_lost = lost && self.rng.one_in(2);
                let mut result = PaymentResult::Unknown;
                if !call_lost {
                    result = self.call(&due, refuses);
                }
                if lost {
                    result = PaymentResult::Unknown;
                }
                let record = answer(&due, result);
                self.world.apply(due.order.home(), &record).unwrap();
            }
        }
    }

    /// The provider accepts a refund and carries it out later, or it fails.
    fn refund_pauses(&mut self, due: &PaymentDue) {
        let result = if self.rng.one_in(2) {
            PaymentResult::Accepted { reference: "r".into() }
        } else {
            PaymentResult::Refused { reason: "no".into() }
        };
        self.world.apply(due.order.home(), &answer(due, result)).unwrap();
    }

    /// Carries out a call of the provider. A repeated call has no further effect.
    pub fn call(&mut self, due: &PaymentDue, refuses: bool) -> PaymentResult {
        let key = (due.order, due.attempt);
        let now = self.money.get(&key).copied();
        let next = match (due.step, now) {
            (PaymentStep::Authorize, None) if refuses => Some(Money::Declined),
            (PaymentStep::Authorize, None) => Some(Money::Authorized),
            (PaymentStep::Capture, Some(Money::Authorized)) if refuses => None,
            (PaymentStep::Capture, Some(Money::Authorized)) => Some(Money::Captured),
            (PaymentStep::Cancel, None | Some(Money::Authorized)) => Some(Money::Cancelled),
            (PaymentStep::Refund, Some(Money::Captured)) => Some(Money::Refunded),
            _ => None,
        };
        if let Some(next) = next {
            self.money.insert(key, next);
        }
        let after = self.money.get(&key).copied();
        let done = match due.step {
            PaymentStep::Authorize => matches!(after, Some(Money::Authorized | Money::Captured | Money::Refunded)),
            PaymentStep::Capture => matches!(after, Some(Money::Captured | Money::Refunded)),
            PaymentStep::Cancel => matches!(after, Some(Money::Cancelled | Money::Declined)),
            PaymentStep::Refund => after == Some(Money::Refunded),
        };
        if done {
            PaymentResult::Done { reference: "r".into() }
        } else {
            PaymentResult::Refused { reason: "no".into() }
        }
    }

    /// Properties that hold at any time: at most one captured payment per order, and sold seats belong to
    /// sold orders.
    pub fn check_safety(&self) {
        for (id, _) in &self.orders {
            let captured = self
                .money
                .iter()
                .filter(|((order, _), money)| order == id && **money == Money::Captured);
            assert!(captured.count() <= 1, "{id} was charged twice");
        }
        for shard in &self.world.shards {
            for leg in shard.seats().legs() {
                if leg.state != LegState::Sold {
                    continue;
                }
                // After the order has closed, the message that releases the leg is under way.
                let home = self.world.shard(leg.key.order.home());
                let known =
                    home.order(leg.key.order).is_some_and(Order::is_sold) || home.closed_order(leg.key.order).is_some();
                assert!(known, "{:?} is sold, but its order is not", leg.key);
            }
        }
    }

    /// Ends all faults: messages arrive, clocks advance, and the provider answers.
    pub fn end_faults(&mut self) {
        for _ in 0..40 {
            self.world.now.0 += 30_000;
            self.world.apply_everywhere(&Command::Tick);
            self.world.deliver_all();
            self.answer_payments(false);
        }
        let pauses = |shard: &Ledger| shard.paused_refunds_count() > 0;
        while self.world.shards.iter().any(pauses) {
            self.world.now.0 += 3_600_000;
            self.world.apply_everywhere(&Command::Tick);
            self.answer_payments(false);
        }
        assert_eq!(self.world.deliver_all(), 0, "messages never end");
    }

    /// Every order has ended, and seats, payments and allowances agree with it.
    pub fn check_final_state(&self) {
        let mut bought: BTreeMap<BuyerId, u16> = BTreeMap::new();
        let mut paid = BTreeSet::new();
        for (id, buyer) in &self.orders {
            let home = self.world.shard(id.home());
            let Some(order) = home.order(*id) else {
                assert!(
                    home.closed_order(*id).is_some() || self.world.now.0 > 3_600_000,
                    "{id} is forgotten"
                );
                continue;
            };
            match order.phase() {
                OrderPhase::Paid => {
                    paid.insert(*id);
                    *bought.entry(*buyer).or_default() += order.seat_count();
                    for (number, part) in order.legs.iter().enumerate() {
                        let leg = self.world.shard(part.shard).seats().leg(LegKey {
                            order: *id,
                            leg: number as u8,
                        });
                        let leg = leg.expect("a paid order has all legs");
                        assert_eq!((leg.state, leg.seats.count()), (LegState::Sold, part.count()));
                    }
                    assert_eq!(
                        self.money.get(&(*id, order.attempts)),
                        Some(&Money::Captured),
                        "{id} is paid"
                    );
                }
                OrderPhase::Refunded => {}
                other => panic!("{id} has not ended: {other:?}"),
            }
        }
        for ((order, attempt), money) in &self.money {
            let settled = !matches!(money, Money::Authorized | Money::Captured);
            assert!(
                settled || paid.contains(order),
                "{order} attempt {attempt} is {money:?}"
            );
        }
        for shard in &self.world.shards {
            for leg in shard.seats().legs() {
                assert!(
                    paid.contains(&leg.key.order),
                    "{:?} has seats, but its order is not paid",
                    leg.key
                );
            }
            assert!(shard.payments_due(1).is_empty());
        }
        for buyer in (1..=4).map(BuyerId) {
            let bought = bought.get(&buyer).copied().unwrap_or(0);
            let homes = self.world.shards.iter().map(|shard| shard.buyer(EVENT, buyer).seats);
            assert_eq!(homes.sum::<u16>(), bought, "{buyer:?}'s allowance");
        }
    }
}
