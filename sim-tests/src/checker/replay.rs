//! Replays the committed log: applied to new ledgers, every entry has to give the same outcomes and states as
//! before, even though the ledgers are saved to snapshots and restored in between.

use std::collections::{BTreeMap, BTreeSet};

use catalogue::backend::SYSTEM;
use catalogue::codec::{SystemCommand, decode_system_command};
use catalogue::feed::{Fact, FeedLine, decode_facts};
use ledger::change::Change;
use ledger::command::CloseReason;
use ledger::events::DrawRules;
use ledger::outcome::{LegSeats, OrderPhase};
use ledger::queue::Standing;
use ledger::seats::{Counts, SeatStatus, TicketState};
use ledger::{Command, EventId, Ledger, OrderId, SeatNo, SectionKey, ShardId, Timestamp};
use probes::Mark;
use raft_node::machine::{self, Machine};
use server::machines::SystemMachine;

use super::archive_loses_nothing::{ArchiveStep, ArchiveWatch};
use super::effects;
use super::order_books::OrderBooks;
use super::run_record::{AppliedCommand, BuyerCount, CodeUse, DrawnView, Entry, GroupsView, RoomView, SectionCount};
use crate::committed_log::{GroupLog, Logged};

/// Number of entries between two snapshots.
const SNAPSHOT_EVERY: u64 = 61;

/// The result of a replay.
#[derive(Default)]
pub struct Replayed {
    pub entries: Vec<Entry>,
    pub books: OrderBooks,
    pub archive_steps: Vec<ArchiveStep>,
    /// Waiting rooms at the end.
    pub rooms: Vec<RoomView>,
    /// Outcomes that differ from those sent by leaders.
    pub outcome_differences: Vec<String>,
    /// States that differ from those of replicas.
    pub state_differences: Vec<String>,
    pub shard_disagreements: Vec<String>,
}

/// Replays the logs of all shards.
pub fn replay(logs: &BTreeMap<ShardId, GroupLog>) -> Replayed {
    let mut replayed = Replayed::default();
    let mut ledgers = Vec::new();
    for (shard, log) in logs {
        let mut replayer = Replayer {
            shard: *shard,
            ledger: fresh(Ledger::new(*shard)),
            into: &mut replayed,
            term_of: BTreeMap::new(),
            term: 0,
            revisions: BTreeMap::new(),
            freed_by: BTreeMap::new(),
            first_join: None,
            archive: ArchiveWatch::default(),
        };
        for (index, logged) in log {
            replayer.replay_entry(*index, logged);
        }
        replayer.rooms();
        let last = log.keys().next_back().copied().unwrap_or_default();
        replayer.into.books.read_all(&replayer.ledger, last);
        ledgers.push(replayer.ledger);
    }
    let ledgers: Vec<&Ledger> = ledgers.iter().collect();
    let events: BTreeSet<EventId> = ledgers.iter().flat_map(|it| it.seats().event_ids()).collect();
    let found = events
        .into_iter()
        .filter_map(|event| ledger::agreement::disagreements(&ledgers, event));
    replayed.shard_disagreements = found.flatten().collect();
    replayed
}

/// The feeds that follow from the replayed entries of shards.
pub fn shard_facts(entries: &[Entry]) -> BTreeMap<ShardId, Vec<FeedLine>> {
    let mut feeds: BTreeMap<ShardId, Vec<FeedLine>> = BTreeMap::new();
    for entry in entries {
        let changes = entry.commands.iter().flat_map(|applied| &applied.changes);
        let feed = feeds.entry(entry.shard).or_default();
        add_facts(feed, entry.index, entry.at, changes.cloned().map(Fact::Change));
    }
    feeds
}

/// The feed that follows from the log of the system group. It ends at an entry that cannot be replayed, which no
/// replica's feed does.
pub fn system_facts(log: &GroupLog) -> Vec<FeedLine> {
    let (mut system, mut feed) = (SystemMachine::default(), Vec::new());
    for (index, logged) in log {
        let Some((stamp, commands)) = &logged.batch else {
            continue;
        };
        let entry = machine::Entry {
            index: *index,
            term: logged.term,
            stamp: *stamp,
            commands,
            awaited: false,
        };
        let applied = probes::without_counting(|| system.apply(entry));
        let bytes = system.take_facts().map(|facts| facts.bytes);
        let (Ok(_), Ok(facts)) = (applied, decode_facts(SYSTEM, &bytes.unwrap_or_default())) else {
            break;
        };
        add_facts(&mut feed, *index, Timestamp(stamp.at_ms), facts);
    }
    feed
}

/// The commands in the log of the system group, with the indexes of their entries. [`system_facts`] reveals unreadable
/// ones.
pub fn system_commands(log: &GroupLog) -> Vec<(u64, SystemCommand)> {
    let mut commands = Vec::new();
    for (index, logged) in log {
        let batch = logged.batch.iter().flat_map(|(_, batch)| batch);
        let decoded = batch.filter_map(|bytes| decode_system_command(bytes).ok());
        commands.extend(decoded.map(|(_, command)| (*index, command)));
    }
    commands
}

fn add_facts(feed: &mut Vec<FeedLine>, index: u64, at: Timestamp, facts: impl IntoIterator<Item = Fact>) {
    let numbered = (feed.len() as u64 + 1..).zip(facts);
    feed.extend(numbered.map(|(number, fact)| FeedLine {
        number,
        index,
        at,
        fact,
    }));
}

fn fresh(mut ledger: Ledger) -> Ledger {
    ledger.keep_changes(true);
    ledger
}

struct Replayer<'a> {
    shard: ShardId,
    ledger: Ledger,
    into: &'a mut Replayed,
    /// The term in which each order was first opened.
    term_of: BTreeMap<OrderId, u64>,
    term: u64,
    /// The latest revision of each section.
    revisions: BTreeMap<SectionKey, u64>,
    first_join: Option<u64>,
    archive: ArchiveWatch,
    /// How each free seat was freed last.
    freed_by: BTreeMap<(SectionKey, SeatNo), FreedBy>,
}

/// How a seat became free.
#[derive(Clone, Copy, PartialEq, Eq)]
enum FreedBy {
    /// Its hold expired.
    Expired,
    /// Its order was refunded.
    Refunded,
}

impl Replayer<'_> {
    fn replay_entry(&mut self, index: u64, logged: &Logged) {
        let Some((stamp, batch)) = &logged.batch else {
            return;
        };
        self.mark_term_change(logged.term);
        let at = Timestamp(stamp.at_ms);
        let mut commands = Vec::with_capacity(batch.len());
        for (number, bytes) in batch.iter().enumerate() {
            let Ok(command) = proto::decode_command(bytes) else {
                let found = format!("shard {} entry {index}: unreadable", self.shard);
                self.into.outcome_differences.push(found);
                continue;
            };
            let stamp = ledger::Stamp {
                at,
                entropy: stamp.draw,
            };
            let books = &mut self.into.books;
            let parts = effects::by_message(&self.ledger, stamp, &command, |ledger, applied| {
                books.read_after(ledger, index, applied)
            });
            let outcome = probes::without_counting(|| self.ledger.apply(stamp, &command));
            let sent = logged.outcomes.as_ref().and_then(|sent| sent.get(number));
            if let Some(sent) = sent.filter(|sent| **sent != proto::encode_outcome(&outcome)) {
                let sent = proto::decode_outcome(sent);
                self.into.outcome_differences.push(format!(
                    "shard {} entry {index}: {command:?} was answered with {sent:?}, and its replay gives {outcome:?}",
                    self.shard
                ));
            }
            let applied = effects::of(&mut self.ledger, command, outcome);
            if parts.is_none() {
                self.into.books.read_after(&self.ledger, index, &applied);
            }
            let steps = self.archive.steps_after(&self.ledger, index, &applied.command);
            self.into.archive_steps.extend(steps);
            match parts {
                Some(parts) if parts.iter().flat_map(|it| &it.changes).eq(&applied.changes) => commands.extend(parts),
                _ => commands.push(applied),
            }
        }
        self.mark_rare_events(&commands);
        let digest = logged.digest.filter(|digest| *digest != self.ledger.digest());
        if digest.is_some() {
            self.into.state_differences.push(format!(
                "shard {}: a replica differs from the log after entry {index}",
                self.shard
            ));
        }
        let mut paused_phases = Vec::from_iter(self.ledger.all_phases().map(|it| it.event));
        paused_phases.retain(|it| self.ledger.pause(*it).is_some());
        let entry = Entry {
            shard: self.shard,
            index,
            term: logged.term,
            at,
            clock: self.ledger.now(),
            proposed_at: logged.proposed_at,
            applied_at: logged.applied_at,
            sections: self.sections(&commands),
            buyers: self.buyers(&commands),
            paused_phases,
            commands,
        };
        // A checkpoint changes nothing, not even the ledger's clock.
        if !batch.is_empty() {
            self.into.entries.push(entry);
        }
        if index.is_multiple_of(SNAPSHOT_EVERY) {
            self.through_a_snapshot(index);
            self.into.books.read_all(&self.ledger, index);
        }
    }

    /// The sections that an entry changed, including those whose seats were changed and restored, which shows
    /// only in their revision.
    fn sections(&mut self, commands: &[AppliedCommand]) -> Vec<SectionCount> {
        let changes = commands.iter().flat_map(|applied| &applied.changes);
        let moved = changes.filter_map(|change| change.seat_change().map(|moved| moved.section));
        let mut touched: BTreeSet<SectionKey> = moved.collect();
        if commands
            .iter()
            .any(|applied| matches!(applied.command, Command::InstallEvent(_)))
        {
            for event in self.ledger.seats().event_ids() {
                touched.extend(self.ledger.seats().sections(event).map(|section| section.key()));
            }
        }
        for event in self.ledger.seats().event_ids() {
            for section in self.ledger.seats().sections(event) {
                let (key, revision) = (section.key(), section.revision());
                if self.revisions.insert(key, revision) != Some(revision) {
                    touched.insert(key);
                }
            }
        }
        touched.into_iter().filter_map(|key| self.count(key)).collect()
    }

    fn count(&self, key: SectionKey) -> Option<SectionCount> {
        let mut sections = self.ledger.seats().sections(key.event);
        let section = sections.find(|section| section.key() == key)?;
        let plan = self.ledger.event(key.event)?.plan.section(key.section)?;
        let mut seats = Counts::default();
        for status in section.states().flatten() {
            *match status {
                SeatStatus::Available => &mut seats.available,
                SeatStatus::Held => &mut seats.held,
                SeatStatus::Pinned => &mut seats.pinned,
                SeatStatus::Sold => &mut seats.sold,
                SeatStatus::Blocked => &mut seats.blocked,
            } += 1;
        }
        let tickets = self.ledger.tickets().sorted();
        let valid = tickets
            .iter()
            .filter(|ticket| ticket.section == key && ticket.state == TicketState::Valid);
        Some(SectionCount {
            key,
            capacity: plan.area.is_none().then(|| plan.layout.capacity()),
            counts: section.counts(),
            by_seat: (seats.capacity() > 0).then_some(seats),
            tickets: valid.count() as u32,
            on_sale: self.ledger.seats().tickets_on_sale(key).count() as u32,
            revision: section.revision(),
        })
    }

    fn buyers(&self, commands: &[AppliedCommand]) -> Vec<BuyerCount> {
        let changes = commands.iter().flat_map(|applied| &applied.changes);
        let turned = changes.filter_map(|change| change.order());
        let touched: BTreeSet<_> = turned.map(|order| (order.event, order.buyer)).collect();
        if touched.is_empty() {
            return Vec::new();
        }
        let orders = self.ledger.orders();
        let count = |(event, buyer): (EventId, ledger::BuyerId)| {
            let plan = &self.ledger.event(event)?.plan;
            let (rules, rooms) = (&plan.rules, self.ledger.phases(event).chain([plan]));
            let sessions = rooms.filter_map(|it| self.ledger.buyer(it.event, buyer).session);
            let own = orders.iter().filter(|order| {
                let refunded = matches!(order.phase(), OrderPhase::Refunding | OrderPhase::Refunded);
                (order.event, order.buyer) == (event, buyer) && !refunded
            });
            let seats = |by_office: bool| {
                let orders = own.clone().filter(move |order| order.is_by_office() == by_office);
                orders.map(|order| u32::from(order.admission_count(plan)))
            };
            let paid = own.clone().filter(|order| order.phase() == OrderPhase::Paid);
            let codes = paid.filter_map(|order| {
                let voucher = rules.voucher(order.voucher()?.code.voucher)?;
                Some(CodeUse {
                    voucher: voucher.number,
                    tickets: order.voucher_tickets(),
                    tickets_max: voucher.tickets_max,
                })
            });
            Some(BuyerCount {
                event,
                tour: plan.tour_id(),
                buyer,
                ledger_count: self.ledger.buyer(event, buyer).seats.into(),
                of_orders: seats(false).chain(seats(true)).sum(),
                by_office: seats(true).sum(),
                max: rules.buyer_seats_max.into(),
                largest: seats(false).max().unwrap_or(0),
                order_max: rules.order_seats_max.into(),
                sessions: sessions.map(|session| session.index).collect(),
                orders: own
                    .clone()
                    .map(|order| (order.id, order.admission_count(plan).into()))
                    .collect(),
                codes: codes.collect(),
            })
        };
        touched.into_iter().filter_map(count).collect()
    }

    fn through_a_snapshot(&mut self, index: u64) {
        let before = self.ledger.digest();
        match proto::snapshot::restore(self.shard, &proto::snapshot::save(&self.ledger)) {
            Ok(restored) => self.ledger = fresh(restored),
            Err((part, error)) => self.into.state_differences.push(format!(
                "shard {}: part {part} of a snapshot of entry {index}: {error}",
                self.shard
            )),
        }
        if self.ledger.digest() != before {
            self.into.state_differences.push(format!(
                "shard {}: a snapshot of entry {index} is not what it was taken of",
                self.shard
            ));
        }
    }

    fn rooms(&mut self) {
        for event in self.ledger.events() {
            let rules = &event.plan.rules;
            let Some((room, queue)) = self.ledger.waiting_room(event.plan.event).zip(rules.queue.as_ref()) else {
                continue;
            };
            let drawn = room.draw().map(|drawn| DrawnView {
                at: drawn.at,
                people: drawn.people,
                root: drawn.root,
                public_value: drawn.public_value.clone(),
                seed: drawn.seed,
                positions: (0..drawn.people)
                    .map(|index| drawn.position(index).unwrap_or(u64::MAX))
                    .collect(),
            });
            let roster = Vec::from_iter((0..).map_while(|index| room.account(index)));
            self.into.rooms.push(RoomView {
                event: event.plan.event,
                phase: rules.phase().map_or(0, |phase| phase.number),
                nights: match rules.phase() {
                    Some(_) => self.ledger.other_nights(event.plan.event).map(|it| it.event).collect(),
                    None => vec![event.plan.event],
                },
                shard: self.shard,
                groups: rules.has_groups().then(|| GroupsView {
                    entries: ((0..).zip(room.roster()))
                        .map(|(index, mailbox)| (*mailbox, room.group_of(index).0))
                        .collect(),
                    exempt: room.exemptions().iter().map(|it| it.group.0).collect(),
                    unverified: (room.details_in(0..room.joined()).iter())
                        .filter_map(|it| it.was_unverified.then_some(it.index.into()))
                        .collect(),
                }),
                verified: (0..)
                    .zip(room.claims())
                    .filter(|(_, it)| matches!(it.standing, Standing::Verified | Standing::Late(_)))
                    .map(|(index, _)| index)
                    .collect(),
                moved: (room.claims().iter().zip(&roster))
                    .filter_map(|(claim, person)| match claim.standing {
                        Standing::Moved(to) => Some((to.into(), *person)),
                        _ => None,
                    })
                    .collect(),
                pseudonym_key: match queue.draw {
                    DrawRules::Public { pseudonym_key, .. } => pseudonym_key,
                    DrawRules::Secret { secret, .. } => secret,
                },
                roster,
                closed: room.closed_roster().copied(),
                drawn,
            });
        }
    }

    /// Marks rare events that only the whole log shows.
    fn mark_term_change(&mut self, term: u64) {
        if term == self.term {
            return;
        }
        let mut legs = self.ledger.seats().legs().into_iter();
        if self.term > 0 && legs.any(|leg| leg.state == ledger::seats::LegState::Pinned) {
            probes::reached(Mark::LeaderChangedWhilePinned);
        }
        self.term = term;
    }

    /// Marks seats that are requested again.
    fn mark_seat_reuse(&mut self, command: &Command, change: &Change) {
        let Some(moved) = change.seat_change() else {
            return;
        };
        let LegSeats::Numbered(seats) = &moved.seats else {
            return;
        };
        for seat in seats.as_slice() {
            let seat = (moved.section, *seat);
            match change {
                Change::SeatsFreed(_) if matches!(command, Command::Tick) => {
                    self.freed_by.insert(seat, FreedBy::Expired);
                }
                Change::SaleRevoked(_) | Change::SeatReturned { .. } => {
                    self.freed_by.insert(seat, FreedBy::Refunded);
                }
                Change::SeatsHeld(_) if self.freed_by.get(&seat) == Some(&FreedBy::Expired) => {
                    self.freed_by.remove(&seat);
                    probes::reached(Mark::SeatHeldAfterExpiry);
                }
                Change::SeatsSold(_) if self.freed_by.remove(&seat) == Some(FreedBy::Refunded) => {
                    probes::reached(Mark::SeatSoldAfterRefund);
                }
                _ => {}
            }
        }
    }

    fn mark_rare_events(&mut self, commands: &[AppliedCommand]) {
        let mut expired = false;
        for applied in commands {
            match &applied.command {
                Command::OpenOrder(open) => {
                    let first = *self.term_of.entry(open.order).or_insert(self.term);
                    if first != self.term {
                        probes::reached(Mark::RepeatedAfterFailover);
                    }
                }
                Command::JoinQueue { .. } | Command::JoinWithCodes { .. } => {
                    self.first_join.get_or_insert(self.term);
                }
                _ => {}
            }
            for change in &applied.changes {
                self.mark_seat_reuse(&applied.command, change);
                match change {
                    Change::OrderClosed {
                        why: CloseReason::Expired,
                        ..
                    } => expired = true,
                    Change::OrderCommitted { .. } if expired => {
                        probes::reached(Mark::ExpiryThenSale);
                    }
                    Change::QueueDrawn { .. } if self.first_join.is_some_and(|term| term != self.term) => {
                        probes::reached(Mark::DrawAfterFailover);
                    }
                    _ => {}
                }
            }
        }
    }
}
