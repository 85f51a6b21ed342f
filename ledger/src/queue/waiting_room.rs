//! A waiting room: closing the roster, the draw, and its status.
//!
//! A buyer's queue position never gets worse: the index is permanent, the position is fixed by the draw (or
//! equals the index after it), and the cursor only grows.

use probes::planted;

use super::admission::{Admission, Terms};
use super::ballot_mails::BallotMails;
use super::beacon::Beacon;
use super::claims::{Claim, Claims};
use super::codes::Codes;
use super::draw;
use super::groups::roster_root;
use super::lost_draw::LostDraw;
use super::merkle::Hash;
use super::order::QueueOrder;
use super::rollbacks::Rollback;
use super::roster::Roster;
use super::turn_clock::{Pause, TurnClock};
use crate::clock::Rewind;
use crate::events::{Ballot, DrawRules, EventPlan, EventRules, Layout, NEVER, Sale};
use crate::ids::*;
use crate::outcome::Rejection;
use crate::seats::{FirstOrders, Stock};
use crate::version;

/// The waiting room of one event. Methods take the event's rules as a parameter, because the event's plan owns them.
#[derive(Clone, Debug)]
pub struct WaitingRoom {
    pub(super) event: EventId,
    pub(super) roster: Roster,
    pub(super) claims: Claims,
    pub(super) codes: Codes,
    pub(super) ballot_mails: BallotMails,
    /// The summary of the roster at the time when it was closed for the draw of queue positions. `None` before the sale
    /// opens. Also `None` if the draw uses the operator's secret instead of a public random value.
    pub(super) closed: Option<ClosedRoster>,
    pub(super) draw: Option<Draw>,
    pub(super) admission: Admission,
    pub(super) clock: TurnClock,
    /// The last stock report of each shard, sorted by shard.
    pub(super) stock: Vec<(ShardId, Stock)>,
    /// The restores and repairs that have affected the roster, oldest first.
    pub(super) rollbacks: Vec<Rollback>,
    /// Whether the waiting room has to check, at its next update, if its draw of queue positions was lost. The flag is
    /// set after a restore or repair, because the draw may have been made in the log entries that were lost.
    pub(super) is_closing_in_doubt: bool,
    pub(super) lost_draw: Option<LostDraw>,
}

/// The roster as it was when the sale opened. It takes part in the draw.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct ClosedRoster {
    pub at: Timestamp,
    /// Number of people in the closed roster. They have the indexes below this number.
    pub people: u64,
    /// The closed roster's fingerprint: the root of its Merkle tree, or its [`roster_root`] if it has groups.
    pub root: Hash,
    /// The round of the beacon that decides the draw.
    pub round: u64,
}

/// The result of the draw.
#[derive(Clone, Debug)]
pub struct Draw {
    pub at: Timestamp,
    /// Number of buyers who took part in the draw. Their roster indexes run from 0 to `people - 1`.
    pub people: u64,
    /// The roster's fingerprint.
    pub root: Hash,
    /// The publicly verifiable random value from which the draw's seed is derived. It is empty if fewer than two people
    /// took part in the draw.
    pub public_value: Vec<u8>,
    pub seed: Hash,
    pub order: QueueOrder,
}

impl Draw {
    /// The queue position that the draw has given to the buyer with this index in the roster. `None` if the buyer did
    /// not take part in the draw.
    pub fn position(&self, index: u64) -> Option<u64> {
        self.order.position(index)
    }

    /// The roster index of the buyer to whom the draw has given the queue position `position`. `None` if the draw has
    /// no such position.
    pub fn index(&self, position: u64) -> Option<u64> {
        self.order.index(position)
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum WaitingRoomState {
    /// Buyers join; the sale has not opened.
    Lobby,
    /// The roster is closed, and the random value for the draw has not been published yet.
    Drawing,
    /// Buyers are being admitted.
    Open,
    Paused,
    /// No seats are available or held. The waiting room opens again if a refund frees a seat.
    SoldOut,
    Closed,
}

/// The public status of a waiting room.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct WaitingRoomStatus {
    pub state: WaitingRoomState,
    /// Number of buyers who have joined.
    pub joined: u64,
    /// Queue positions below it are admitted, or were passed over.
    pub cursor: u64,
    /// Number of buyers who are admitted.
    pub admitted: u64,
    /// Number of buyers who wait: those whom the cursor has not reached, and those who verified their email address
    /// after being skipped.
    pub waiting: u64,
    /// Number of waiting buyers who verified their email address after admission had skipped them. They are admitted
    /// first.
    pub late: u64,
    /// Buyers with an unverified queue position below this one are asked to verify their email address.
    pub called: u64,
    /// The estimated percentage of the waiting buyers who have verified their email address, or will do so when asked.
    pub verified_percent: u8,
    pub admit_per_minute: u32,
    /// Available seats, as last reported by the shards.
    pub available: u64,
    /// Held or pinned seats, which may become available again.
    pub held: u64,
}

/// Proves that a buyer took part in the draw and got the right queue position.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Proof {
    /// The buyer's index in the roster.
    pub index: u64,
    /// The buyer's queue position.
    pub position: u64,
    /// Sibling hashes from the buyer's leaf to the root.
    pub path: Vec<Hash>,
}

impl WaitingRoom {
    /// Creates an empty waiting room. Until the shards report their stock, it assumes that all seats of the event's
    /// plan are available. A waiting room that serves all nights of a tour starts with no available seats instead.
    pub fn new(plan: &EventPlan) -> Self {
        let shards = plan.rules.tour.iter().flat_map(|tour| tour.shards());
        let mut stock: Vec<_> = shards.map(|shard| (shard, Stock::default())).collect();
        for section in &plan.sections {
            let blocked = match &section.layout {
                Layout::Seated(grid) => grid.blocked.len() as u32,
                Layout::Standing { .. } => 0,
            };
            let available = section.layout.capacity() - blocked;
            match stock.binary_search_by_key(&section.shard, |(shard, _)| *shard) {
                Ok(at) => stock[at].1.available += available,
                Err(at) => {
                    let planned = Stock {
                        available,
                        ..Stock::default()
                    };
                    stock.insert(at, (section.shard, planned));
                }
            }
        }
        Self {
            event: plan.event,
            roster: Roster::new(plan),
            claims: Claims::default(),
            codes: Codes::default(),
            ballot_mails: BallotMails::default(),
            closed: None,
            draw: None,
            admission: Admission::default(),
            clock: TurnClock::default(),
            stock,
            rollbacks: Vec::new(),
            is_closing_in_doubt: false,
            lost_draw: None,
        }
    }

    /// Advances the waiting room to the time `now`. When the registration ends, the roster is closed. Once the queue
    /// positions are drawn and the sale has opened, the admission cursor moves forward. Returns the number of buyers
    /// admitted.
    ///
    /// `version` is the cluster version whose rules apply.
    pub fn step(&mut self, rules: &EventRules, version: u16, now: Timestamp) -> u64 {
        self.check_closing(rules, now);
        let Some(times) = Times::of(rules, now).filter(|it| now >= it.closes_at) else {
            return 0;
        };
        if self.draw.is_none() && self.closed.is_none() && !self.is_undecided() {
            self.close_roster(rules, version, now);
        }
        let admits = now >= times.opens_at && !self.is_stopped();
        let Some(draw) = self.draw.as_ref().filter(|_| admits) else {
            return 0;
        };
        let (terms, now) = (self.terms(rules, version), self.clock.read(now));
        let is_verified = |position| {
            let index = draw.index(position).unwrap_or(position);
            self.claims.verified(index).is_some()
        };
        if self.claims.all().is_empty() {
            self.admission.step(None, terms, now)
        } else {
            self.admission.step(Some(&is_verified), terms, now)
        }
    }

    /// Checks that `round` is the round of the public randomness beacon that decides the waiting room's draw, and that
    /// the round's publication time has been reached.
    pub fn check_round(
        &self,
        rules: &EventRules,
        round: u64,
        now: Timestamp,
    ) -> Result<(Beacon, ClosedRoster), Rejection> {
        let (beacon, _) = rules.public_draw().ok_or(Rejection::Malformed)?;
        let closed = self.closed.ok_or(Rejection::RosterOpen)?;
        if round != closed.round {
            let expected = closed.round;
            return Err(Rejection::BeaconRoundWrong { expected });
        }
        if now < beacon.published_at(round) {
            return Err(Rejection::BeaconRoundEarly);
        }
        Ok((beacon, closed))
    }

    /// Draws the queue positions of the waiting room. The random seed is `signature`, the value that the public
    /// randomness beacon has published for the round number `round`. If the draw has already taken place, nothing
    /// changes.
    pub fn draw_with(
        &mut self,
        rules: &EventRules,
        round: u64,
        signature: &[u8],
        now: Timestamp,
    ) -> Result<(), Rejection> {
        let (beacon, closed) = self.check_round(rules, round, now)?;
        if !beacon.is_valid(round, signature) {
            return Err(Rejection::BeaconSignatureWrong);
        }
        if self.draw.is_none() {
            let closed = if planted!(RosterChangedAfterClosing) {
                self.roster_at(beacon, closed.at).0
            } else {
                closed
            };
            self.hold_draw(closed, signature, now);
        }
        Ok(())
    }

    /// When [`WaitingRoom::step`] is due next. Changes with every join, stock report and change of the rules.
    pub fn next_due(&self, rules: &EventRules, version: u16, now: Timestamp) -> Option<Timestamp> {
        if self.is_closing_in_doubt {
            return Some(now);
        }
        let times = Times::of(rules, now).filter(|_| rules.queue.is_some())?;
        match (&self.draw, self.closed) {
            _ if self.is_undecided() => None,
            _ if now < times.closes_at => Some(times.closes_at),
            // After the closing, the next step is `draw_with`.
            (None, Some(_)) => None,
            (None, None) => Some(now),
            _ if now < times.opens_at => Some(times.opens_at),
            _ if self.is_stopped() => None,
            _ => {
                let terms = self.terms(rules, version);
                let next = self.admission.next_step(terms, self.clock.read(now));
                next.map(|at| self.clock.to_ledger_time(at, now))
            }
        }
    }

    /// Stops admission and the clock of all turns with a `pause`, and lets them continue without one.
    pub(crate) fn set_pause(&mut self, pause: Option<Pause>, now: Timestamp) {
        self.clock.set(pause, now);
    }

    pub(super) fn is_stopped(&self) -> bool {
        self.clock.pause.is_some()
    }

    /// Lets admission continue after the clock was set back. A roster that was closed after the new time and has had no
    /// draw is reopened, because its draw would otherwise wait for a beacon value that lies in the future.
    pub(crate) fn rewind(&mut self, rewind: Rewind) {
        let to = rewind.to;
        let is_reopened = self.draw.is_none() && self.closed.take_if(|it| it.at > to).is_some();
        if is_reopened {
            self.roster.groups.reopen();
        }
        if is_reopened && self.lost_draw == Some(LostDraw::Repeated) {
            // Another round will decide, so the draw no longer repeats a published one.
            self.lost_draw = Some(LostDraw::Redrawn);
        }
        let mut times = self.admission.marks.iter().map(|mark| mark.at);
        let latest = times.rfind(|at| *at <= to).unwrap_or_default();
        self.clock.rewind(rewind, latest);
        let to = self.clock.read(to);
        self.admission.stepped_at = self.admission.stepped_at.min(to);
        self.admission.calls.rewind(to);
        for mark in &mut self.admission.marks {
            mark.at = mark.at.min(to);
        }
    }

    /// Stores the numbers of remaining seats that the shard `from` has reported to this waiting room.
    pub fn update_stock(&mut self, from: ShardId, stock: Stock) {
        if let Ok(at) = self.stock.binary_search_by_key(&from, |(shard, _)| *shard) {
            self.stock[at].1 = stock;
        }
    }

    /// Whether a shard other than `shard` has reported available seats.
    pub(crate) fn has_stock_outside(&self, shard: ShardId) -> bool {
        self.stock.iter().any(|(of, stock)| *of != shard && stock.available > 0)
    }

    pub fn event(&self) -> EventId {
        self.event
    }

    pub fn state(&self, rules: &EventRules) -> WaitingRoomState {
        let left = self
            .stock
            .iter()
            .any(|(_, stock)| stock.available > 0 || stock.held > 0);
        // Earlier phases and further nights can leave seats until a phase opens.
        let left = left || rules.phase().is_some() && self.draw.is_none();
        match rules.sale {
            Sale::Closed | Sale::Cancelled => WaitingRoomState::Closed,
            _ if !left => WaitingRoomState::SoldOut,
            Sale::Paused => WaitingRoomState::Paused,
            // A phase waits for paused nights. That does not delay its draw.
            _ if self.is_stopped() && self.draw.is_some() => WaitingRoomState::Paused,
            Sale::Scheduled | Sale::Open if self.draw.is_some() => WaitingRoomState::Open,
            Sale::Scheduled | Sale::Open if self.closed.is_some() => WaitingRoomState::Drawing,
            Sale::Scheduled | Sale::Open => WaitingRoomState::Lobby,
        }
    }

    pub fn status(&self, rules: &EventRules) -> WaitingRoomStatus {
        self.status_with(self.joined(), rules)
    }

    pub(super) fn status_with(&self, joined: u64, rules: &EventRules) -> WaitingRoomStatus {
        let (cursor, calls) = (self.cursor(), &self.admission.calls);
        WaitingRoomStatus {
            state: self.state(rules),
            joined,
            cursor,
            admitted: cursor.saturating_sub(calls.passed) + calls.late_admitted,
            waiting: self.admissible(joined, rules).saturating_sub(cursor) + calls.late_waiting(),
            late: calls.late_waiting(),
            called: calls.called,
            verified_percent: calls.verified_percent(cursor) as u8,
            admit_per_minute: rules.queue.as_ref().map_or(0, |queue| queue.admit_per_minute),
            available: self.available(),
            held: self.stock.iter().map(|(_, stock)| u64::from(stock.held)).sum(),
        }
    }

    /// Number of buyers who have joined.
    pub fn joined(&self) -> u64 {
        self.roster.len()
    }

    /// The queue position up to which admission has advanced. Everyone at a lower position has been admitted or
    /// skipped. The value never decreases.
    pub fn cursor(&self) -> u64 {
        self.admission.cursor
    }

    /// The ids of all mailboxes that have joined, in the order of their arrival. [`Self::account`] has the buyer behind
    /// one.
    pub fn roster(&self) -> &[BuyerId] {
        self.roster.people()
    }

    /// The verification state of each roster entry, by index. Entries beyond the end of the list are verified.
    pub fn claims(&self) -> &[Claim] {
        self.claims.all()
    }

    /// The single-use code with which each roster entry has joined, by index; 0 for none. Entries beyond the end of the
    /// list have none.
    pub fn codes(&self) -> &[u64] {
        self.codes.all()
    }

    /// Whether the entry with this index is verified and admitted.
    pub fn is_admitted(&self, index: u64) -> bool {
        let entry = self.claims.verified(index);
        entry.is_some_and(|entry| match entry.late {
            Some(late) => u64::from(late) < self.admission.calls.late_admitted,
            None => self.position(index).is_some_and(|it| it < self.cursor()),
        })
    }

    /// The queue position of a roster index; `None` until the roster is closed. A buyer in the closed roster gets the
    /// drawn position, or `None` until the draw. For a buyer who joined later, the position equals the index.
    pub fn position(&self, index: u64) -> Option<u64> {
        let people = self.people_in_draw()?;
        if index < people {
            return self.draw.as_ref()?.position(index);
        }
        (index < self.joined()).then_some(index)
    }

    /// Number of people who take part in the draw; `None` before the roster is closed.
    pub fn people_in_draw(&self) -> Option<u64> {
        let drawn = self.draw.as_ref().map(|draw| draw.people);
        drawn.or(self.closed.map(|closed| closed.people))
    }

    /// The time at which the admission cursor passed a queue position; `None` if it has not yet. Old history of the
    /// cursor is discarded, so for a buyer whose queue pass has long expired the result can be later than the true
    /// time. The pass still counts as expired.
    ///
    /// The time is postponed by all pauses between then and `now`, so that deadlines can be counted from it.
    pub fn reached(&self, position: u64, now: Timestamp) -> Option<Timestamp> {
        if position >= self.cursor() {
            return None;
        }
        let at = self.admission.reached(position)?;
        Some(self.clock.to_ledger_time(at, now))
    }

    /// The time of the first admission within the last `span_ms`, and the number of buyers admitted in that span;
    /// `None` if there were none. Pauses do not count towards the span, and postpone that time.
    pub fn admitted_within(&self, span_ms: u64, now: Timestamp) -> Option<(Timestamp, u64)> {
        let (marks, reading) = (&self.admission.marks, self.clock.read(now));
        let old = marks.partition_point(|mark| reading.since_ms(mark.at) >= span_ms);
        let before = marks.get(old.saturating_sub(1))?.admitted();
        let first = marks.range(old..).find(|mark| mark.admitted() > before)?;
        let began = self.clock.to_ledger_time(first.at, now);
        Some((began, marks.back()?.admitted().saturating_sub(before)))
    }

    /// The roster as it was closed for the draw; `None` before the sale opens, and for draws with an operator's secret.
    pub fn closed_roster(&self) -> Option<&ClosedRoster> {
        self.closed.as_ref()
    }

    /// The result of the draw; `None` before it.
    pub fn draw(&self) -> Option<&Draw> {
        self.draw.as_ref()
    }

    /// The proof that the roster entry `index` took part in the draw; `None` before the draw, and for buyers who joined
    /// after the roster was closed.
    pub fn proof(&self, index: u64) -> Option<Proof> {
        let draw = self.draw.as_ref()?;
        let position = draw.position(index)?;
        let path = self.roster.proof(index, draw.people)?;
        Some(Proof { index, position, path })
    }

    /// Heap memory in bytes.
    pub fn heap_bytes(&self) -> usize {
        self.roster.heap_bytes()
            + self.claims.heap_bytes()
            + self.codes.heap_bytes()
            + self.draw.as_ref().map_or(0, |draw| draw.order.heap_bytes())
            + self.admission.marks.capacity() * size_of::<super::CursorMark>()
            + self.stock.capacity() * size_of::<(ShardId, Stock)>()
    }

    /// Closes the roster. The draw normally waits for a public random value. It takes place at once if fewer than two
    /// people have joined, or if the event draws with an operator's secret.
    fn close_roster(&mut self, rules: &EventRules, version: u16, now: Timestamp) {
        let Some(queue) = &rules.queue else { return };
        match &queue.draw {
            DrawRules::Public { beacon, .. } => {
                // A ballot's round follows from the end of its registration, so that a rollback leaves no choice of
                // rounds. After a longer delay, the roster would not be published well before that round's value.
                let end = rules.ballot().map(|ballot| ballot.closes_at);
                let is_on_time =
                    |end: &Timestamp| version >= version::ROLLBACKS && now.since_ms(*end) <= beacon.delay_ms() / 2;
                let (closed, unverified) = self.roster_at(*beacon, end.filter(is_on_time).unwrap_or(now));
                self.set_closed(closed, unverified, now);
            }
            DrawRules::Secret { secret, public_value } => {
                let (people, root) = (self.roster.len(), self.roster.tree_root());
                let seed = draw::secret_seed(secret, &root, people, public_value);
                self.set_draw(people, root, seed, public_value, now);
            }
        }
    }

    pub(super) fn set_closed(&mut self, closed: ClosedRoster, unverified: Vec<u32>, now: Timestamp) {
        self.closed = Some(closed);
        self.roster.groups.unverified = unverified;
        if closed.people < 2 {
            self.hold_draw(closed, &[], now);
        }
    }

    /// The roster with everyone who has joined so far, and the unverified entries of limited groups that its root
    /// covers.
    pub(super) fn roster_at(&self, beacon: Beacon, at: Timestamp) -> (ClosedRoster, Vec<u32>) {
        let round = beacon.deciding_round(at);
        let round = if planted!(RandomnessTakenEarly) {
            round.saturating_sub(2)
        } else {
            round
        };
        let (mut root, unverified) = (self.roster.tree_root(), self.unverified_of_groups());
        if self.roster.has_groups {
            let terms = self.roster.groups.terms_hash(&unverified);
            root = roster_root(&root, &terms);
        }
        let closed = ClosedRoster {
            at,
            people: self.roster.len(),
            root,
            round,
        };
        (closed, unverified)
    }

    fn hold_draw(&mut self, closed: ClosedRoster, signature: &[u8], now: Timestamp) {
        let ClosedRoster { people, root, .. } = closed;
        let seed = draw::seed(self.roster.has_groups, &root, people, signature);
        self.set_draw(people, root, seed, signature, now);
    }

    fn set_draw(&mut self, people: u64, root: Hash, seed: Hash, public_value: &[u8], now: Timestamp) {
        self.draw = Some(Draw {
            at: now,
            people,
            root,
            public_value: public_value.to_vec(),
            seed,
            order: self.order(&seed, people),
        });
        self.admission.open(self.clock.read(now), self.available());
    }

    /// How many of the `joined` queue positions can be admitted: all of them, or the number of winners if the sale is a
    /// ballot. The result is never below the cursor, so lowering the number of winners revokes no admission.
    fn admissible(&self, joined: u64, rules: &EventRules) -> u64 {
        let winners = |ballot: Ballot| self.cursor().max(ballot.winners.into());
        rules.ballot().map_or(joined, |ballot| joined.min(winners(ballot)))
    }

    fn available(&self) -> u64 {
        self.stock.iter().map(|(_, stock)| u64::from(stock.available)).sum()
    }

    fn terms(&self, rules: &EventRules, version: u16) -> Terms {
        let mut first_orders = FirstOrders::default();
        for (_, stock) in &self.stock {
            first_orders.add(stock.first_orders);
        }
        Terms {
            rate: rules
                .queue
                .as_ref()
                .map_or(0, |queue| u64::from(queue.admit_per_minute)),
            joined: self.admissible(self.joined(), rules),
            available: self.available(),
            hold_ms: rules.hold_ms,
            first_orders: (version >= version::FIRST_ORDERS_COUNTED).then_some(first_orders),
        }
    }
}

/// The time at which a waiting room's roster closes, and the time at which admission begins. The two times differ only
/// if the sale is a ballot (a ticket lottery).
struct Times {
    closes_at: Timestamp,
    opens_at: Timestamp,
}

impl Times {
    /// The times at which the roster closes and admission begins under these rules. `None` if no opening is scheduled,
    /// for example because the sale is paused, closed or cancelled.
    fn of(rules: &EventRules, now: Timestamp) -> Option<Self> {
        let opens_at = match rules.sale {
            Sale::Scheduled => rules.opens_at,
            Sale::Open => Timestamp(0),
            Sale::Paused | Sale::Closed | Sale::Cancelled => return None,
        };
        let opens_at = opens_at.max(rules.phases_until());
        let closes_at = rules.ballot().map_or(opens_at, |ballot| ballot.closes_at);
        let is_possible = rules.phases_until() < NEVER && !rules.has_phase_ended(now);
        is_possible.then_some(Self { closes_at, opens_at })
    }
}
