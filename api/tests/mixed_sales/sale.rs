//! The tour with its phases and accounts, the passing of time, and the check after a step.

use std::collections::BTreeMap;
use std::time::Duration;

use api_types::accounts::{RenewalRequest, StartedSession};
use api_types::client::calls;
use base::halls::Places;
use catalogue::backend::Shards;
use catalogue::text;
use ledger::outcome::OrderPhase;
use ledger::{Ledger, ShardId};
use sale::orders::FoundOrder;
use sale::orders::view::order_view;
use serde_json::{Value, json};
use test_ledger::Rng;
use test_server::backend::START;
use test_server::server::{Answer, SHARDS};

use super::lines::Line;
use super::record::{Content, Effect, Order, Record, State};
use super::{Occurrence, Step, Tally, Violation, limits};
use crate::tours::{HOUR_MS, Tour, id};

pub const NIGHTS: usize = 2;
/// A ballot, a presale with single-use codes, and a general sale without a share.
pub const PHASES: usize = 3;
/// Of each section and each day.
pub const CAPACITY: usize = 10;
pub const TIER_QUANTITY: usize = 3;
pub const PARKING_CAPACITY: usize = 4;
/// The limit of a person, and of an admission.
pub const TICKETS_MAX: usize = 4;
/// The duration of holds and of the box office's reservations. They outlast one wait, and expire in the second.
pub const HOLD_S: u64 = 600;
const WAIT_S: u64 = 400;
const SHARE_PERCENT: usize = 30;
/// A bank transfer expires before the next phase opens.
const PHASE_HOURS: u64 = 72;
/// Five accounts enter the ballot, and the last of them also has a code.
const FANS_PER_PHASE: usize = 4;
/// The last ones never join a phase.
const ACCOUNTS: usize = PHASES * FANS_PER_PHASE + 3;

/// A win, a single-use code or a position in the queue.
pub struct Admission {
    pub account: usize,
    pub phase: usize,
    pub queue_token: String,
}

pub struct Sale {
    pub tour: Tour,
    pub rng: Rng,
    pub accounts: Vec<StartedSession>,
    pub admissions: Vec<Admission>,
    /// Index of the running phase.
    pub phase: usize,
    pub record: Record,
    /// The requests so far, for the report of a violation.
    pub log: Vec<String>,
    phase_ids: Vec<String>,
    price_rises: u64,
}

fn at_hour(hour: u64) -> String {
    text::time(START.plus_ms(hour * HOUR_MS))
}

pub fn email(account: usize) -> String {
    format!("fan{account}@example.org")
}

/// Only Stand and Lawn allow resale. The first tier of Weekend ends with the first phase.
fn describe_night(night: &mut Value, spread: u16) {
    let first = if night["night_of"].is_null() { 1_000 } else { 1_200 };
    let day = |name, hour| json!({"name": name, "starts_at": at_hour(hour), "ends_at": at_hour(hour + 14), "capacity": CAPACITY});
    let (free, reduced) = (json!({"Child": 0}), json!({"Child": 1_500}));
    let fields = json!({
        "opens_at": at_hour(500), "spread": spread, "hold_seconds": HOLD_S, "release_window_seconds": 0,
        "max_per_order": TICKETS_MAX, "max_per_buyer": TICKETS_MAX,
        "about": {"time_zone": "Europe/Berlin", "after_sale": {"returns": {"kept": 0}, "resale": {"kept": 0}}},
        "ticket_types": [{"name": "Adult"}, {"name": "Child", "needs_adult": true}],
        "sections": [
            {"name": "Stand", "rows": 1, "seats_per_row": CAPACITY, "price": 7_000, "type_prices": [2_000]},
            {"name": "Lawn", "capacity": CAPACITY, "price": 3_000, "type_prices": [0]},
        ],
        "days": [day("Friday", first), day("Saturday", first + 24)],
        "areas": [
            {"name": "Friday", "days": ["Friday"], "tiers": [{"price": 5_000, "type_prices": free}]},
            {"name": "Saturday", "days": ["Saturday"], "tiers": [{"price": 6_000, "type_prices": reduced}]},
            {"name": "Weekend", "days": ["Friday", "Saturday"], "tiers": [
                {"name": "Early", "price": 9_900, "quantity": TIER_QUANTITY, "until": at_hour(PHASE_HOURS), "type_prices": free},
                {"name": "Regular", "price": 12_900, "quantity": TIER_QUANTITY, "type_prices": reduced},
                {"name": "Late", "price": 14_900, "type_prices": reduced},
            ]},
            {"name": "Parking", "kind": "extra", "capacity": PARKING_CAPACITY, "tiers": [{"price": 1_000}]},
            {"name": "Donation", "kind": "donation", "tiers": [{"price": 500}]},
        ],
    });
    for (field, value) in fields.as_object().expect("fields") {
        night[field] = value.clone();
    }
}

async fn offer_bank_transfer(tour: &Tour) {
    let (server, olga) = (&tour.server, &tour.olga);
    let revision = server.get("/api/v1/house", olga).await.expect(200)["revision"].take();
    let account = json!({"holder": "Lakeside Ltd", "iban": "DE89370400440532013000"});
    let change = json!({"revision": revision, "face": {"bank_account": account}});
    server.patch("/api/v1/house", olga, change).await.expect(200);
    for night in &tour.nights {
        let terms = json!({"days_to_pay": 1, "ends_days_before": 2, "unpaid_seats_max": 100});
        let path = format!("/api/v1/events/{night}/bank-transfer");
        server.post(&path, olga, terms).await.expect(200);
    }
}

impl Sale {
    /// The tour is on one shard for even seeds, and on several for odd ones.
    pub async fn new(seed: u64) -> Self {
        let spread = if seed.is_multiple_of(2) { 1 } else { SHARDS };
        let tour = Tour::with(|night| describe_night(night, spread)).await;
        offer_bank_transfer(&tour).await;
        let phases = [
            json!({"name": "Ballot", "share_percent": SHARE_PERCENT, "ballot": {"closes_at": at_hour(1), "winners": FANS_PER_PHASE}}),
            json!({"name": "Presale", "share_percent": SHARE_PERCENT, "access": "generated_codes", "codes": FANS_PER_PHASE}),
            json!({"name": "General sale"}),
        ];
        let mut phase_ids = Vec::new();
        for (number, mut phase) in (0..).zip(phases) {
            phase["opens_at"] = json!(at_hour(2 + number * PHASE_HOURS));
            phase["ends_at"] = json!(at_hour(2 + (number + 1) * PHASE_HOURS));
            phase_ids.push(tour.phase(phase).await);
        }
        let mut accounts = Vec::new();
        for account in 0..ACCOUNTS {
            accounts.push(tour.server.start_session(&email(account)).await);
        }
        Self {
            tour,
            rng: Rng::new(seed),
            accounts,
            admissions: Vec::new(),
            phase: 0,
            record: Record::default(),
            log: Vec::new(),
            phase_ids,
            price_rises: 0,
        }
    }

    /// Lets the fans of a phase join, moves the clock to its opening, and waits until they are admitted.
    pub async fn open_phase(&mut self, phase: usize) -> Effect {
        let codes = match phase {
            0 => vec![String::new(); FANS_PER_PHASE + 1],
            1 => {
                let path = format!("{}/2/codes", self.tour.phases_path());
                let file = self.tour.server.get(&path, &self.tour.olga).await;
                let file = String::from_utf8_lossy(&file.bytes);
                file.lines().skip(1).map(str::to_owned).collect()
            }
            _ => vec![String::new(); FANS_PER_PHASE],
        };
        let mut joined = Vec::new();
        for (account, code) in (phase * FANS_PER_PHASE..).zip(codes) {
            let (room, token) = (&self.phase_ids[phase], &self.accounts[account].token);
            let answer = self.tour.join(room, token, &code).await.expect(200);
            joined.push((account, id(&answer, "queue_token")));
        }
        // The roster closes in the first step, and the beacon has its value for the draw after the second.
        for hours in [if phase == 0 { 1 } else { PHASE_HOURS - 1 }, 1] {
            self.tour.advance_hours(hours).await;
            self.settle().await;
        }
        self.tour.server.backend.advance(60_000);
        for (account, queue_token) in joined {
            let is_decided = |it: &Value| it["status"] == "admitted" || it["status"] == "not_selected";
            let status = self.tour.wait_for("/api/v1/queue/status", &queue_token, is_decided);
            if status.await["status"] == "admitted" {
                self.admissions.push(Admission {
                    account,
                    phase,
                    queue_token,
                });
            }
        }
        assert_eq!(self.admissions.len(), (phase + 1) * FANS_PER_PHASE);
        self.phase = phase;
        self.log.push(format!("Phase {phase} opens."));
        Effect::TimePassed
    }

    /// Returns `None` if no order suits the step.
    pub async fn take(&mut self, step: Step) -> Option<Effect> {
        match step {
            Step::Reserve => self.reserve().await,
            Step::ChangeType => self.change_type().await,
            Step::ChangeExtras => self.change_extras().await,
            Step::ChangeBuyer => self.change_buyer().await,
            Step::ChooseBankTransfer => self.choose_bank_transfer().await,
            Step::Cancel => self.cancel().await,
            Step::Pay => self.pay().await,
            Step::List => self.list().await,
            Step::Withdraw => self.withdraw().await,
            Step::Transfer => self.transfer().await,
            Step::Return => self.return_ticket().await,
            Step::ReserveAtOffice => Some(self.reserve_at_office().await),
            Step::AddTicket => self.add_ticket().await,
            Step::RemoveTicket => self.remove_ticket().await,
            Step::MoveToSection => self.move_to_section().await,
            Step::MoveToNight => self.move_to_night().await,
            Step::Renew => self.renew().await,
            Step::PayAtOffice => self.pay_at_office().await,
            Step::RaisePrices => Some(self.raise_prices().await),
            Step::Wait => {
                self.tour.server.backend.advance(WAIT_S * 1_000);
                self.log.push(format!("{WAIT_S} seconds pass."));
                Some(Effect::TimePassed)
            }
        }
    }

    async fn raise_prices(&mut self) -> Effect {
        self.price_rises += 1;
        let rise = 10 * self.price_rises;
        let change = json!({
            "sections": [{"name": "Stand", "price": 7_000 + rise, "type_prices": [2_000 + rise]}, {"name": "Lawn", "price": 3_000 + rise}],
            "areas": [{"name": "Parking", "kind": "extra", "capacity": PARKING_CAPACITY, "tiers": [{"price": 1_000 + rise}]}],
        });
        for night in &self.tour.nights {
            let path = format!("/api/v1/events/{night}");
            let changed = self.tour.server.patch(&path, &self.tour.olga, change.clone());
            changed.await.expect(200);
        }
        self.log.push(format!("Prices rise to {rise} above the first ones."));
        Effect::Accepted
    }

    /// The first night is more popular, so that its limits are reached.
    pub fn any_night(&self) -> usize {
        usize::from(self.rng.one_in(4))
    }

    /// The index and a copy of a random order in this state.
    pub fn any_order(&self, state: State) -> Option<(usize, Order)> {
        let orders = self.record.orders.iter().enumerate();
        let (at, order) = self.rng.pick(orders.filter(|(_, it)| it.state == state))?;
        Some((at, order.clone()))
    }

    /// Sends a request of an account, or with `None` of the organizer. Returns the answer unless it is a refusal.
    pub async fn post(&mut self, account: Option<usize>, path: &str, body: Value) -> Option<Value> {
        let token = account.map_or(&self.tour.olga, |it| &self.accounts[it].token);
        let request = format!("{account:?} POST {path} {body}");
        let answer = self.tour.server.post(path, token, body).await;
        self.accepted(&request, &answer)
    }

    /// Logs a request, and returns its answer unless it is a refusal.
    pub fn accepted(&mut self, request: &str, answer: &Answer) -> Option<Value> {
        let (status, body) = (answer.status, answer.json());
        let summary = ["error", "detail", "order_id"].map(|it| body[it].as_str().unwrap_or_default());
        self.log.push(format!("{request} -> {status} {}", summary.join(" ")));
        let is_decided = !status.is_server_error() && status != 401;
        assert!(is_decided, "{}", self.log.join("\n"));
        status.is_success().then_some(body)
    }

    /// Compares the orders with the record once the step is complete, and checks all limits.
    pub async fn check(&mut self, effect: Effect, tally: &mut Tally) -> Result<(), Violation> {
        self.settle().await;
        if matches!(effect, Effect::TimePassed) {
            self.renew_tokens().await;
        }
        let shown = self.read_orders();
        self.record.update(effect, shown, tally)?;
        let ceiling_percent = [SHARE_PERCENT, 2 * SHARE_PERCENT, 100][self.phase];
        for property in limits::check(&self.record, ceiling_percent)? {
            *tally.entry(Occurrence::LimitReached(property)).or_default() += 1;
        }
        Ok(())
    }

    async fn renew_tokens(&mut self) {
        for session in &mut self.accounts {
            let renewal_token = session.renewal_token.clone();
            let renew = calls::session_renew(&RenewalRequest { renewal_token });
            *session = self.tour.server.call(renew, 200).await;
        }
    }

    /// Waits until no message, payment or deadline is due. A reservation across shards is answered while its order is
    /// still opening.
    async fn settle(&self) {
        let backend = &self.tour.server.backend;
        let now = backend.now();
        let is_idle = |ledger: &Ledger| {
            let mut orders = ledger.orders().into_iter();
            ledger.payments_due_count() == 0
                && ledger.next_due().is_none_or(|due| due > now)
                && orders.all(|it| it.phase() != OrderPhase::Opening)
        };
        for _ in 0..5_000 {
            while backend.deliver() {}
            if (1..=SHARDS).all(|shard| backend.read_ledger(ShardId(shard), is_idle)) {
                return;
            }
            tokio::time::sleep(Duration::from_millis(1)).await;
        }
        panic!("{}\nThe shards stay busy.", self.log.join("\n"));
    }

    /// All orders that have places, as the API shows them. A request for each would take too long, and miss those that
    /// no answer named.
    fn read_orders(&self) -> BTreeMap<String, Content> {
        let (server, mut shown) = (&self.tour.server, BTreeMap::new());
        for (night, event) in self.tour.nights.iter().enumerate() {
            let event = text::parse_event(event).expect("an id");
            let record = server.context.event(event).expect("a night");
            let places = Places::of(&server.context, &record).expect("no hall plan");
            let read = |ledger: &Ledger| Vec::from_iter(ledger.orders_of(event).cloned());
            let orders = (1..=SHARDS).flat_map(|it| server.backend.read_ledger(ShardId(it), read));
            // An order is refunding for as long as the box office owes its money.
            let ended = [OrderPhase::Refunding, OrderPhase::Refunded];
            for order in orders.filter(|it| !ended.contains(&it.phase())) {
                let view = order_view(&places, &FoundOrder::Open(Box::new(order)), false);
                let content = Content {
                    night,
                    lines: view.seats.into_iter().flat_map(Line::all_of).collect(),
                    tickets: view.ticket_ids,
                };
                shown.insert(view.order_id, content);
            }
        }
        shown
    }
}
