//! Random actions of buyers, holders, clerks and the provider. Most begin before the earlier ones have ended.

use ledger::command::*;
use ledger::event::Layout;
use ledger::orders::Order;
use ledger::outcome::OrderPhase;
use ledger::payment::{PaymentResult, PaymentStep};
use ledger::quota::Claimant;
use ledger::repair::ProviderPayment;
use ledger::scan::{ScanAction, ScanId};
use ledger::seat_list::SeatList;
use ledger::seats::{Ticket, TicketState};
use ledger::*;

use super::sale::{CARD, KEPT_SHARE, PLACES, SHARDS, Sale};
use crate::common::names::*;
use crate::common::world::answer;

const CODE: VoucherCode = VoucherCode {
    voucher: 1,
    single: 0,
};

type Step = fn(&mut Sale) -> Option<()>;

/// Each step with its weight.
const STEPS: [(usize, Step); 14] = [
    (8, Sale::open),
    (4, Sale::change_order),
    (7, Sale::pay),
    (14, Sale::call_provider),
    (5, Sale::resell),
    (3, Sale::offer),
    (4, Sale::accept),
    (1, Sale::give),
    (3, Sale::give_back),
    (4, Sale::move_tickets),
    (3, Sale::exchange),
    (1, Sale::scan),
    (2, Sale::wait),
    (2, Sale::repeat),
];

impl Sale {
    pub fn play(&mut self) {
        self.act(150);
        self.settle();
    }

    pub fn act(&mut self, count: usize) {
        let steps = STEPS
            .iter()
            .flat_map(|(weight, step)| std::iter::repeat_n(*step, *weight));
        let steps: Vec<Step> = steps.collect();
        let pace = 2 + self.rng.below(4);
        for _ in 0..count {
            steps[self.rng.below(steps.len())](self);
            while !self.rng.one_in(pace) && self.deliver().is_some() {}
        }
    }

    pub fn settle(&mut self) {
        while self.deliver().or_else(|| self.call_provider()).is_some() {}
    }

    /// A step that needs no registrar, which may be closed.
    pub fn act_during_repair(&mut self) {
        let steps: [Step; 6] = [
            Self::call_provider,
            Self::resell,
            Self::give_back,
            Self::move_tickets,
            Self::scan,
            Self::wait,
        ];
        steps[self.rng.below(steps.len())](self);
    }

    fn person(&mut self) -> BuyerId {
        BuyerId(1 + self.rng.below(6) as u128)
    }

    pub fn new_id(&mut self, home: ShardId) -> OrderId {
        OrderId::new(home, self.rng.next().into())
    }

    fn order(&mut self, phase: OrderPhase) -> Option<Order> {
        self.pick(self.orders(phase))
    }

    /// A valid ticket, and perhaps others of the same order and holder.
    pub fn some_tickets(&mut self) -> Option<(Ticket, Vec<TicketId>)> {
        let mut valid = self.tickets(TicketState::Valid);
        let first = self.pick(valid.clone())?;
        valid.retain(|it| {
            (it.order, it.buyer) == (first.order, first.buyer)
                && (*it == first || !self.rng.one_in(3))
        });
        Some((first, valid.iter().map(|it| it.id).collect()))
    }

    /// Up to three seats in one or two sections, whether they are available or not.
    pub fn legs(&mut self, count: usize) -> Vec<LegWant> {
        let (first, number, step) = (
            1 + self.rng.below(count),
            self.rng.below(4),
            1 + self.rng.below(3),
        );
        let parts = [(number, first), ((number + step) % 4, count - first)];
        let parts = parts.into_iter().filter(|(_, count)| *count > 0);
        parts
            .map(|(number, count)| {
                let (section, plan, from) = (
                    SectionNo(number as u16),
                    &self.plan.sections[number],
                    self.rng.below(3) as u16,
                );
                let seats: Vec<_> = (from..).take(count).map(|it| SeatNo(it % PLACES)).collect();
                let want = match plan.layout {
                    Layout::Seated(_) => Want::Seats {
                        section,
                        seats: SeatList::new(&seats).expect("few seats"),
                    },
                    Layout::Standing { .. } => Want::Standing {
                        section,
                        count: count as u8,
                    },
                };
                LegWant {
                    shard: plan.shard,
                    want,
                }
            })
            .collect()
    }

    /// As [`Self::legs`], sometimes with the seats of a section in several legs, as a large group has them.
    pub fn group_legs(&mut self, count: usize) -> Vec<LegWant> {
        let mut legs = self.legs(count);
        if let LegWant {
            shard,
            want: Want::Seats { section, seats },
        } = legs[0].clone()
            && seats.as_slice()[0] == SeatNo(0)
        {
            let lists = seats.as_slice().chunks(1).filter_map(SeatList::new);
            let wants = lists.map(|seats| Want::Seats { section, seats });
            legs.splice(..1, wants.map(|want| LegWant { shard, want }));
        }
        legs
    }

    fn open(&mut self) -> Option<()> {
        let earlier = self.order(OrderPhase::Held).filter(|_| self.rng.one_in(3));
        let buyer = match (&earlier, self.person()) {
            // The box office can give the seats to another of its customers.
            (Some(order), other) if !order.is_by_office() || other.0 <= 4 => order.buyer,
            (_, other) => other,
        };
        let count = [1, 1, 2, 2, 3][self.rng.below(5)];
        let legs = self.legs(count);
        let home = self.introduce(Claimant::Person(buyer), legs[0].shard);
        let office = (buyer.0 > 4).then_some(OfficeOrder::until(self.world.now.plus_ms(90_000)));
        self.unlimited.extend(office.as_ref().map(|_| buyer));
        let open = OpenOrder {
            order: self.new_id(home),
            event: EVENT,
            buyer,
            pass: None,
            legs,
            instead_of: earlier.map(|it| it.id),
            voucher: self.rng.one_in(2).then_some(CODE),
            office,
        };
        self.send(home, &Command::OpenOrder(Box::new(open)))
    }

    fn change_order(&mut self) -> Option<()> {
        let held = self.order(OrderPhase::Held)?;
        let (order, buyer, to, new) = (
            held.id,
            held.buyer,
            self.person(),
            self.new_id(held.id.home()),
        );
        self.introduce(Claimant::Person(to), order.home());
        let command = match self.rng.below(4) {
            0 => Command::CloseOrder {
                order,
                buyer,
                why: CloseReason::Cancelled,
            },
            1 => Command::UseVoucher {
                order,
                buyer,
                code: held.voucher().is_none().then_some(CODE),
            },
            _ if held.is_by_office() && held.seat_count() > 1 => {
                self.unlimited.insert(to);
                Command::SplitOrder(SplitOrder {
                    order,
                    seats: held.seat_count(),
                    places: 1 + self.rng.below(2) as u64,
                    part: new,
                    buyer: to,
                })
            }
            _ => Command::ChangeBuyer(ChangeBuyer {
                order,
                from: buyer,
                new_order: new,
                to,
            }),
        };
        self.send(order.home(), &command)
    }

    fn pay(&mut self) -> Option<()> {
        let held = self.order(OrderPhase::Held)?;
        let (order, buyer) = (held.id, held.buyer);
        self.introduce(Claimant::Card(CARD), order.home());
        let instrument = (!self.rng.one_in(4)).then_some(CARD);
        self.send(
            order.home(),
            &Command::StartPayment {
                order,
                buyer,
                method: "card".into(),
                instrument,
                price: None,
            },
        )
    }

    fn call_provider(&mut self) -> Option<()> {
        let due = self.pick(
            self.world
                .shards
                .iter()
                .flat_map(|it| it.payments_due(9))
                .collect(),
        )?;
        let reference = match due.reference.is_empty() {
            true => format!("{} {} {}", due.order, due.attempt, due.opened_s),
            false => due.reference.clone(),
        };
        let is_declined = due.step == PaymentStep::Authorize
            && self.rng.one_in(6)
            && !self.payments.contains_key(&reference);
        if is_declined {
            let reason = "declined".into();
            return self.send(
                due.order.home(),
                &answer(&due, PaymentResult::Refused { reason }),
            );
        }
        match due.step {
            PaymentStep::Authorize | PaymentStep::Capture => {
                let payment = ProviderPayment {
                    order: due.order,
                    attempt: due.attempt,
                    opened_s: due.opened_s,
                    reference: reference.clone(),
                    amount: due.amount,
                    is_captured: false,
                };
                let known = self.payments.entry(reference.clone()).or_insert(payment);
                known.is_captured |= due.step == PaymentStep::Capture;
            }
            PaymentStep::Refund if due.has_parts => {}
            PaymentStep::Cancel | PaymentStep::Refund => drop(self.payments.remove(&reference)),
        }
        self.send(
            due.order.home(),
            &answer(&due, PaymentResult::Done { reference }),
        )
    }

    fn resell(&mut self) -> Option<()> {
        let (
            Ticket {
                id: ticket,
                buyer: holder,
                ..
            },
            _,
        ) = self.some_tickets()?;
        let resale = (!self.rng.one_in(5)).then_some(Resale {
            until: self.world.now.plus_ms(40_000),
            kept_share: KEPT_SHARE,
        });
        self.send(
            ticket.shard(),
            &Command::ResellTicket {
                ticket,
                holder,
                resale,
            },
        )
    }

    fn offer(&mut self) -> Option<()> {
        let (Ticket { buyer: holder, .. }, tickets) = self.some_tickets()?;
        let offer = Some(TicketOffer {
            to: self.person(),
            until: self.world.now.plus_ms(20_000),
        });
        tickets.into_iter().try_for_each(|ticket| {
            self.send(
                ticket.shard(),
                &Command::OfferTicket {
                    ticket,
                    holder,
                    offer,
                },
            )
        })
    }

    fn accept(&mut self) -> Option<()> {
        let offer = |it: Ticket| {
            Some((
                it.id,
                self.world
                    .shard(it.id.shard())
                    .tickets()
                    .ownership(it.id)
                    .offer?
                    .to,
            ))
        };
        let offers: Vec<_> = self
            .tickets(TicketState::Valid)
            .into_iter()
            .filter_map(offer)
            .collect();
        let (_, buyer) = self.pick(offers.clone())?;
        let tickets: Vec<_> = offers
            .iter()
            .filter(|it| it.1 == buyer)
            .map(|it| it.0)
            .collect();
        let home = self.introduce_at(buyer, &tickets)?;
        self.send(home, &Command::AcceptTickets { tickets, buyer })
    }

    fn introduce_at(&mut self, person: BuyerId, tickets: &[TicketId]) -> Option<ShardId> {
        tickets
            .iter()
            .map(|it| self.introduce(Claimant::Person(person), it.shard()))
            .max()
    }

    fn give(&mut self) -> Option<()> {
        let ((first, tickets), to) = (self.some_tickets()?, BuyerId(6));
        self.unlimited.insert(to);
        self.introduce_at(to, &tickets);
        self.send(
            first.id.shard(),
            &Command::GiveTickets {
                tickets,
                from: first.buyer,
                to,
            },
        )
    }

    fn give_back(&mut self) -> Option<()> {
        let (Ticket { order, buyer, .. }, tickets) = self.some_tickets()?;
        if self.rng.one_in(3) {
            self.refunded.extend(&tickets);
            return self.send(order.home(), &Command::RefundTickets { order, tickets });
        }
        let refund = self
            .world
            .shard(order.home())
            .refund_by_rules(order, &tickets)?
            .money;
        self.send(
            order.home(),
            &Command::ReturnTickets {
                order,
                tickets,
                refund,
                credit: None,
                holder: Some(buyer),
            },
        )
    }

    fn move_tickets(&mut self) -> Option<()> {
        let (Ticket { order, buyer, .. }, tickets) = self.some_tickets()?;
        // A received ticket counts nowhere for a moment while a clerk moves it to another shard (ADR 0106).
        if self.world.shard(order.home()).order(order)?.buyer != buyer {
            self.unlimited.insert(buyer);
        }
        let legs = self.group_legs(tickets.len());
        let mut moved = MoveTickets {
            order,
            types: Vec::new(),
            tickets,
            legs,
            price: MovedPrice::Kept,
        };
        if self.rng.one_in(2) {
            moved.price = MovedPrice::New {
                expected: self.world.shard(order.home()).price_after_move(&moved)?,
                method: "office:cash:1".into(),
            };
        }
        self.send(order.home(), &Command::MoveTickets(Box::new(moved)))
    }

    fn scan(&mut self) -> Option<()> {
        let Ticket {
            id: ticket,
            section,
            ..
        } = self.some_tickets()?.0;
        let revision = self.world.shard(ticket.shard()).tickets().revision(ticket);
        let scan = Scan {
            id: ScanId(self.rng.next()),
            ticket,
            revision,
            action: ScanAction::Entry,
            at: self.world.now,
            is_offline: false,
        };
        let scans = RecordScans {
            event: section.event,
            door: "north".into(),
            re_entry: false,
            scans: vec![scan],
        };
        self.send(ticket.shard(), &Command::RecordScans(Box::new(scans)))
    }

    /// Long enough for the home shard to request missing legs, and sometimes for transactions to time out.
    fn wait(&mut self) -> Option<()> {
        self.world.now = self
            .world
            .now
            .plus_ms([3_000, 3_000, 16_000][self.rng.below(3)]);
        for shard in SHARDS {
            self.send(shard, &Command::Tick);
        }
        Some(())
    }

    fn repeat(&mut self) -> Option<()> {
        let back = self.rng.below(20);
        let (shard, _, command, _) = self.world.log.iter().flatten().nth_back(back)?.clone();
        self.send(shard, &command)
    }
}
