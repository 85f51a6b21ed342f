//! Buyers who order seats in the lost shard and in another one, pay, and have some of their tickets moved or refunded.
//! Others take free tickets.

use std::collections::BTreeMap;
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, Mutex};
use std::time::Duration;

use futures::future::join_all;
use ledger::command::{HoldLeg, LegWant, MoveTickets, MovedPrice, OpenOrder, Want};
use ledger::outcome::OrderPhase;
use ledger::payments::PaymentRef;
use ledger::seat_list::SeatList;
use ledger::seats::ticket_id;
use ledger::{Acceptance, BuyerId, Command, EventId, LegKey, OrderId, SeatNo, SectionNo, ShardId};
use tokio::task::JoinHandle;
use tokio::time::sleep;

use super::{Case, EVENT, FREE_SECTION, OTHER_EVENT, SEATS_PER_SECTION};
use crate::endpoint::Endpoint;
use crate::gateway::SECOND;
use crate::seed::Stream;
use crate::world::{RunningNode, World};

const BUYERS: u64 = 5;
const PROPOSE_WITHIN: Duration = Duration::from_secs(1);

/// The orders that buyers were told are paid, and that they have not changed since.
pub(super) type Told = BTreeMap<OrderId, Purchase>;

#[derive(Clone)]
pub(super) struct Purchase {
    pub legs: Vec<LegWant>,
    /// The buyer has the tickets. As in the API, that needs a core node whose replica has them.
    pub is_shown: bool,
}

pub(super) fn is_free(legs: &[LegWant]) -> bool {
    matches!(legs[0].want, Want::Seats { section, .. } if section.0 == FREE_SECTION)
}

pub(super) struct Buyers {
    shared: Arc<Shared>,
    tasks: Vec<JoinHandle<()>>,
}

struct Shared {
    world: Arc<World>,
    node: RunningNode,
    random: Stream,
    /// The lost shard, and the other one.
    shards: [ShardId; 2],
    told: Mutex<Told>,
    is_over: AtomicBool,
}

impl Buyers {
    pub(super) fn start(case: &Case) -> Self {
        let shared = Arc::new(Shared {
            world: case.world.clone(),
            node: case.core.clone(),
            random: Stream::new(case.world.scenario.entropy, "buyers of the lost shard"),
            shards: [case.shard, case.other_shard()],
            told: Mutex::default(),
            is_over: AtomicBool::new(false),
        });
        let tasks = (0..BUYERS).map(|_| tokio::spawn(shared.clone().shop()));
        let tasks = tasks.chain([tokio::spawn(shared.clone().take_free_tickets())]);
        Self {
            tasks: tasks.collect(),
            shared,
        }
    }

    /// Buys a ticket of the event that has no seats in the lost shard.
    pub(super) async fn buy_elsewhere(&self) -> Result<(), String> {
        let (shard, section) = (self.shared.shards[1], SectionNo(0));
        let want = Want::Standing { section, count: 1 };
        let bought = self.shared.buy(OTHER_EVENT, shard, vec![LegWant { shard, want }]).await;
        bought.map(drop).ok_or("another shard does not sell".to_owned())
    }

    pub(super) async fn stop(self) -> Told {
        self.shared.is_over.store(true, Ordering::Relaxed);
        for ended in join_all(self.tasks).await {
            ended.expect("a buyer does not panic");
        }
        self.shared.told().clone()
    }
}

impl Shared {
    fn told(&self) -> std::sync::MutexGuard<'_, Told> {
        self.told.lock().expect("no holder of the lock panics")
    }

    async fn shop(self: Arc<Self>) {
        while !self.is_over.load(Ordering::Relaxed) {
            let first = self.random.below(3);
            let sections = (first..first + self.random.between(1, 2)).map(|it| it % 3);
            let legs: Vec<LegWant> = sections.map(|it| self.leg(it as u16)).collect();
            let home = self.shards[self.random.below(2) as usize];
            let bought = self.buy(EVENT, home, legs.clone()).await;
            if let Some(order) = bought
                && self.random.percent(50)
            {
                self.pause(0, 600).await;
                self.change(order, legs[0].shard).await;
            }
            self.pause(50, 500).await;
            if let Some(order) = bought.filter(|it| self.is_at_a_core(*it))
                && let Some(purchase) = self.told().get_mut(&order)
            {
                purchase.is_shown = true;
            }
        }
    }

    /// A free ticket counts only when it is shown.
    async fn take_free_tickets(self: Arc<Self>) {
        let home = self.shards[0];
        while !self.is_over.load(Ordering::Relaxed) {
            let bought = self.buy(EVENT, home, vec![self.leg(FREE_SECTION)]).await;
            self.pause(20, 100).await;
            if let Some(order) = bought.filter(|it| !self.is_at_a_core(*it)) {
                self.told().remove(&order);
            }
        }
    }

    /// Whether the replica of a running core node has the order as paid.
    fn is_at_a_core(&self, order: OrderId) -> bool {
        let cores = self.world.members().into_iter();
        cores.filter_map(|it| self.world.running_node(it)).any(|core| {
            let replica = core.replicas.ledgers.get(order.home());
            replica.is_some_and(|it| it.read(|it, _, _| it.order(order).is_some_and(|it| it.is_paid())))
        })
    }

    async fn pause(&self, low_ms: u64, high_ms: u64) {
        sleep(Duration::from_millis(self.random.between(low_ms, high_ms))).await;
    }

    fn leg(&self, number: u16) -> LegWant {
        let (section, seat) = (SectionNo(number), self.random.below(SEATS_PER_SECTION.into()));
        let seats = SeatList::new(&[SeatNo(seat as u16)]).expect("one seat");
        LegWant {
            shard: self.shards[usize::from(number == 1)],
            want: match number {
                2 => Want::Standing { section, count: 1 },
                _ => Want::Seats { section, seats },
            },
        }
    }

    /// `None` after a rejection, and if the outcome is unknown.
    async fn propose(&self, shard: ShardId, command: Command) -> Option<Acceptance> {
        let (client, bytes) = (self.node.node.client(), proto::encode_command(&command));
        let propose = async move { client.propose(shard.0.into(), bytes, PROPOSE_WITHIN).await };
        let committed = self.node.run_inside(propose).await?.ok()?;
        proto::decode_outcome(&committed.outcome).ok()?.ok()
    }

    async fn buy(&self, event: EventId, home: ShardId, legs: Vec<LegWant>) -> Option<OrderId> {
        let id = u128::from(self.random.next());
        let (order, buyer) = (OrderId::new(home, id), BuyerId(id));
        let open = OpenOrder {
            order,
            event,
            buyer,
            pass: None,
            legs: legs.clone(),
            instead_of: None,
            voucher: None,
            office: None,
            source: ledger::SourceId::NONE,
        };
        if let Acceptance::OrderOpened { until } = self.propose(home, Command::OpenOrder(Box::new(open))).await? {
            for (leg, LegWant { shard, want }) in (0..).zip(legs.clone()) {
                let leg = LegKey { order, leg };
                let hold = HoldLeg {
                    leg,
                    event,
                    buyer,
                    want,
                    until,
                    phase: 0,
                };
                let Acceptance::LegHeld(held) = self.propose(shard, Command::HoldLeg(Box::new(hold))).await? else {
                    return None;
                };
                let legs = vec![held];
                self.propose(home, Command::RecordHeld { order, legs }).await?;
            }
        }
        self.pause(0, 500).await;
        let method = if is_free(&legs) {
            String::new()
        } else if self.world.has_accounts() && self.random.percent(50) {
            PaymentRef::new(SECOND, "pm_ok").into()
        } else {
            "pm_ok".to_owned()
        };
        let pay = Command::StartPayment {
            order,
            buyer,
            method,
            instrument: None,
            price: None,
        };
        for _ in 0..20 {
            let phase = OrderPhase::Paid;
            if self.propose(home, pay.clone()).await? == (Acceptance::Payment { phase }) {
                let is_shown = false;
                self.told().insert(order, Purchase { legs, is_shown });
                return Some(order);
            }
            self.pause(50, 150).await;
        }
        None
    }

    /// Refunds or moves the first ticket. A move to another shard is a transaction.
    async fn change(&self, order: OrderId, shard: ShardId) {
        self.told().remove(&order);
        let tickets = vec![ticket_id(shard, LegKey { order, leg: 0 }, 0)];
        let command = if self.random.percent(50) {
            Command::RefundTickets { order, tickets }
        } else {
            Command::MoveTickets(Box::new(MoveTickets {
                order,
                tickets,
                legs: vec![self.leg(self.random.below(2) as u16)],
                price: MovedPrice::Kept,
                types: Vec::new(),
            }))
        };
        self.propose(order.home(), command).await;
    }
}
