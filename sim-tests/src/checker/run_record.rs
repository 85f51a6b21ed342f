//! The history of a run for the checkers: requests and answers, and the committed log. Plain data, so that tests
//! can write a history by hand.

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use catalogue::codec::SystemCommand;
use catalogue::feed::FeedLine;
use catalogue::text::parse_order;
use ledger::change::Change;
use ledger::command::{OpenOrder, QueuePass};
use ledger::events::EventRules;
use ledger::queue::ClosedRoster;
use ledger::seats::Counts;
use ledger::{
    BuyerId, Command, EventId, HoldGeneration, LegKey, OrderId, Outcome, SectionKey, SectionNo, ShardId, Timestamp,
};

use super::archive_loses_nothing::ArchiveStep;
use super::order_books::OrderBooks;
use crate::feed_watch::ObservedFeeds;
use crate::gateway::ReceivedCalls;
use crate::history::{ForbiddenRequest, Op, Success};
use crate::workload::subscriber::Deliveries;

#[derive(Default)]
pub struct RunRecord {
    pub ops: Vec<Op>,
    /// Every success that a client was told, in order.
    pub successes: Vec<Success>,
    /// Requests that must be refused, and their answers.
    pub forbidden_requests: Vec<ForbiddenRequest>,
    /// The committed log and its effects, by shard and index. Empty for real processes.
    pub entries: Vec<Entry>,
    /// The commands in the log of the system group, with the indexes of their entries. Empty for real processes.
    pub system_commands: Vec<(u64, SystemCommand)>,
    /// The postings and documents of paid orders along the shards' logs.
    pub books: OrderBooks,
    /// Sealed and dropped events along those logs.
    pub archive_steps: Vec<ArchiveStep>,
    /// The facts that follow from the log, by group.
    pub facts: BTreeMap<ShardId, Vec<FeedLine>>,
    /// The facts that replicas had.
    pub feeds: ObservedFeeds,
    /// `None` if the run has had no webhook.
    pub deliveries: Option<Deliveries>,
    /// Orders whose money people have returned at the payment provider, or whose debit has bounced.
    pub undone_at_provider: Vec<OrderId>,
    /// Number of payments that the provider has ever declined or cancelled, by order.
    pub refused_payments: BTreeMap<OrderId, usize>,
    /// The calls that have arrived at providers, by account.
    pub received_calls: BTreeMap<&'static str, ReceivedCalls>,
    /// Waiting rooms at the end of the run.
    pub rooms: Vec<RoomView>,
    /// Names of the event's sections, by number.
    pub sections: Vec<String>,
    /// Violations of Raft's safety properties.
    pub raft_violations: Vec<String>,
    /// Differences between replicas at the same index.
    pub replica_differences: Vec<String>,
    /// Node, group and checkpoint of each replica that was quarantined.
    pub quarantines: Vec<(usize, u32, u64)>,
    /// Entries whose replay gives other outcomes than the leader sent.
    pub outcome_differences: Vec<String>,
    /// What the shards of an event contradict each other in at the end.
    pub shard_disagreements: Vec<String>,
    /// Entries whose replay through snapshots gives another state than a replica had.
    pub state_differences: Vec<String>,
    /// Wall clock at the beginning of the run, in ms.
    pub epoch_ms: u64,
    /// Maximum error of any node's wall clock.
    pub clock_error_ms: u64,
    /// Until this time, nodes compared their clocks and at most one clock has jumped.
    pub clocks_agree_until: Duration,
    /// End of the last fault.
    pub healed_at: Option<Duration>,
    pub ended_at: Duration,
}

impl RunRecord {
    /// Converts a time of the run to the wall clock, in ms.
    pub fn wall_ms(&self, at: Duration) -> u64 {
        self.epoch_ms + at.as_millis() as u64
    }

    /// The clock of a shard's ledger at a time of the run, in ms.
    pub fn ledger_clock_ms(&self, shard: ShardId, at: Duration) -> u64 {
        let of_shard = self.entries.iter().filter(|entry| entry.shard == shard);
        let applied = of_shard.filter(|entry| entry.applied_at <= at);
        applied.map(|entry| entry.clock.0).max().unwrap_or_default()
    }

    /// Orders that were opened again after their shard had forgotten them: a clock that jumps ahead can make an hour of
    /// a second.
    pub fn opened_again(&self) -> BTreeSet<OrderId> {
        let mut opened = BTreeSet::new();
        let orders = self.changes().filter_map(|(_, change)| match change {
            Change::OrderOpened { order } => Some(order.order),
            _ => None,
        });
        orders.filter(|order| !opened.insert(*order)).collect()
    }

    /// The tour of each night and phase, with the rules of that member.
    pub fn tours(&self) -> BTreeMap<EventId, (EventId, &EventRules)> {
        let commands = self.entries.iter().flat_map(|entry| &entry.commands);
        let rules = commands.filter_map(AppliedCommand::rules);
        rules
            .filter_map(|(event, rules)| Some((event, (rules.tour.as_ref()?.id, rules))))
            .collect()
    }

    /// The sections that are extras.
    pub fn extras(&self) -> BTreeSet<(EventId, SectionNo)> {
        let mut extras = BTreeSet::new();
        for applied in self.entries.iter().flat_map(|entry| &entry.commands) {
            if let Command::InstallEvent(plan) = &applied.command {
                let sections = (0..plan.sections.len() as u16).map(SectionNo);
                extras.extend(sections.filter(|it| plan.is_extra(*it)).map(|it| (plan.event, it)));
            }
        }
        extras
    }

    /// The waiting room that the pass of an order names, or else that of its event.
    pub fn room_of(&self, open: &OpenOrder) -> Option<&RoomView> {
        let phase = QueuePass::phase_of(open.pass);
        self.rooms
            .iter()
            .find(|room| room.phase == phase && room.nights.contains(&open.event))
    }

    /// The facts of a group according to the log.
    pub fn facts_of(&self, group: ShardId) -> &[FeedLine] {
        self.facts.get(&group).map_or(&[], Vec::as_slice)
    }

    /// All changes with their entries.
    pub fn changes(&self) -> impl Iterator<Item = (&Entry, &Change)> {
        self.entries.iter().flat_map(|entry| {
            let changes = entry.commands.iter().flat_map(|applied| &applied.changes);
            changes.map(move |change| (entry, change))
        })
    }

    /// The changes of the states of orders, with their entries. Reports about an order's money and corrections are left
    /// out.
    pub fn order_changes(&self) -> impl Iterator<Item = (&Entry, OrderId, &Change)> {
        self.changes().filter_map(|(entry, change)| match change {
            Change::OrderBooked(_)
            | Change::OrderCorrected { .. }
            | Change::RefundFailed { .. }
            | Change::CreditChanged { .. } => None,
            _ => Some((entry, change.order()?.order, change)),
        })
    }

    /// All entries in the order in which they were first applied.
    pub fn by_time(&self) -> Vec<&Entry> {
        let mut all: Vec<_> = self.entries.iter().collect();
        all.sort_by_key(|entry| (entry.applied_at, entry.shard, entry.index));
        all
    }

    /// Requests grouped by client and idempotency key or path: each group is a request with its repetitions.
    pub fn requests(&self, wanted: impl Fn(&Op) -> bool) -> BTreeMap<(&str, &str, &str), Vec<&Op>> {
        let mut all: BTreeMap<_, Vec<_>> = BTreeMap::new();
        for op in self.ops.iter().filter(|op| wanted(op)) {
            let key = op.key.as_deref().unwrap_or_default();
            all.entry((op.who.as_str(), key, op.path.as_str()))
                .or_default()
                .push(op);
        }
        all
    }
}

/// A committed entry and its effects.
#[derive(Clone, Debug)]
pub struct Entry {
    pub shard: ShardId,
    pub index: u64,
    pub term: u64,
    pub at: Timestamp,
    /// The ledger's clock after the entry.
    pub clock: Timestamp,
    /// Time when its leader proposed the entry, if it was observed.
    pub proposed_at: Option<Duration>,
    /// Time when the first replica applied the entry.
    pub applied_at: Duration,
    pub commands: Vec<AppliedCommand>,
    /// State of the changed sections after the entry.
    pub sections: Vec<SectionCount>,
    /// State of the affected buyers after the entry.
    pub buyers: Vec<BuyerCount>,
    /// The phases that the shard has paused after the entry.
    pub paused_phases: Vec<EventId>,
}

/// A command and its effects.
#[derive(Clone, Debug)]
pub struct AppliedCommand {
    pub command: Command,
    pub outcome: Outcome,
    pub changes: Vec<Change>,
    /// Holds that the command created, with their generations.
    pub holds: Vec<(LegKey, HoldGeneration)>,
    /// Generations that the command's pins named.
    pub pins: Vec<(LegKey, HoldGeneration)>,
}

impl AppliedCommand {
    /// The event whose rules the command sets, and these rules.
    pub fn rules(&self) -> Option<(EventId, &EventRules)> {
        match &self.command {
            Command::InstallEvent(plan) => Some((plan.event, &plan.rules)),
            Command::SetRules { event, rules, .. } => Some((*event, rules)),
            _ => None,
        }
    }

    /// The event whose rules the command sets, the shard that keeps its waiting room, and the people that it admits per
    /// minute.
    pub fn admission_rate(&self) -> Option<(EventId, ShardId, u64)> {
        let (event, rules) = self.rules()?;
        let queue = rules.queue.as_ref();
        Some((
            event,
            rules.waiting_room_shard,
            queue.map_or(0, |queue| queue.admit_per_minute.into()),
        ))
    }
}

/// A section after an entry.
#[derive(Clone, Debug)]
pub struct SectionCount {
    pub key: SectionKey,
    /// `None` for an area, whose places depend on its pools.
    pub capacity: Option<u32>,
    /// The ledger's counts by state.
    pub counts: Counts,
    /// The same, counted seat by seat; `None` for standing areas.
    pub by_seat: Option<Counts>,
    /// Number of valid tickets.
    pub tickets: u32,
    /// Those of them that their holders sell on.
    pub on_sale: u32,
    pub revision: u64,
}

/// A buyer after an entry.
#[derive(Clone, Debug)]
pub struct BuyerCount {
    pub event: EventId,
    /// The event's own id if it is in no tour.
    pub tour: EventId,
    pub buyer: BuyerId,
    /// The ledger's count of the buyer's seats.
    pub ledger_count: u32,
    /// Sum of the buyer's orders in this shard.
    pub of_orders: u32,
    /// The part of it that the box office has sold, which has no limits.
    pub by_office: u32,
    /// The event's limit per person.
    pub max: u32,
    /// Of the other orders.
    pub largest: u32,
    /// The event's limit per order.
    pub order_max: u32,
    /// Indexes of the passes with which the buyer's sessions at the event and in its phases were opened.
    pub sessions: Vec<u64>,
    /// The orders that are not refunded, each with its valid tickets or held seats, without extras.
    pub orders: Vec<(OrderId, u32)>,
    /// One for each paid order with a promo code.
    pub codes: Vec<CodeUse>,
}

/// The tickets of an order to which a promo code applies.
#[derive(Clone, Debug)]
pub struct CodeUse {
    /// The number of the code's voucher in its event.
    pub voucher: u16,
    pub tickets: u32,
    /// The voucher's limit for all buyers together.
    pub tickets_max: u32,
}

/// A waiting room.
#[derive(Clone, Debug)]
pub struct RoomView {
    pub event: EventId,
    /// The number of the phase; 0 for the own waiting room of an event.
    pub phase: u8,
    /// The events to which it admits.
    pub nights: Vec<EventId>,
    pub shard: ShardId,
    /// All people in the order of arrival.
    pub roster: Vec<BuyerId>,
    /// Indexes of the verified entries, up to the last entry that was ever unverified.
    pub verified: Vec<u64>,
    /// By the index of an entry under an alias: the person who was verified there, because their first entry had
    /// lapsed.
    pub moved: BTreeMap<u64, BuyerId>,
    pub pseudonym_key: [u8; 32],
    /// `None` for an event of an earlier cluster version.
    pub groups: Option<GroupsView>,
    /// `None` before the sale opens.
    pub closed: Option<ClosedRoster>,
    /// `None` before the draw.
    pub drawn: Option<DrawnView>,
}

/// The inputs of a draw with groups.
#[derive(Clone, Debug, Default)]
pub struct GroupsView {
    /// The id of each entry's mailbox and its group's tag, by index.
    pub entries: Vec<(BuyerId, u128)>,
    pub exempt: Vec<u128>,
    /// Indexes of the entries that the published roster marks as unverified.
    pub unverified: Vec<u64>,
}

#[derive(Clone, Debug)]
pub struct DrawnView {
    pub at: Timestamp,
    pub people: u64,
    /// Merkle root of the roster.
    pub root: [u8; 32],
    /// The beacon's value.
    pub public_value: Vec<u8>,
    pub seed: [u8; 32],
    /// Queue positions of the participants, by index.
    pub positions: Vec<u64>,
}

impl RoomView {
    /// The position of an index: drawn, or by arrival for those who came after the roster was closed. They know it
    /// before the draw.
    pub fn position(&self, index: u64) -> Option<u64> {
        let drawn = self.drawn.as_ref();
        let people = drawn.map(|drawn| drawn.people);
        if people.or(self.closed.map(|closed| closed.people))? > index {
            drawn?.positions.get(index as usize).copied()
        } else {
            (index < self.roster.len() as u64).then_some(index)
        }
    }
}

/// The order id in a path such as `/api/v1/orders/{id}/...`.
pub fn order_in(path: &str) -> Option<OrderId> {
    let rest = path.strip_prefix("/api/v1/orders/")?;
    parse_order(rest.split(['/', '?']).next()?)
}
