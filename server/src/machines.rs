//! The replicated state machines: one ledger per shard, and the system group's catalogue and people's store.
//!
//! They decode an entry's commands, apply them and encode the outcomes. The rules are in the crates `ledger`
//! and `cluster`: this module only passes each command to the state that it concerns.

use std::collections::BTreeMap;
use std::sync::Arc;

use bytes::Bytes;
use catalogue::codec::SystemCommand;
use catalogue::feed::{AuditFact, encode_audit_facts};
use catalogue::{Catalogue, CatalogueCommand, version};
use cluster::SYSTEM_GROUP;
use ledger::{BuyerId, Command, Ledger, ShardId, Timestamp};
use people::codec::FrozenPeople;
use people::{HouseId, People, PeopleCommand};
use raft_node::feed::Facts;
use raft_node::machine::{
    EncodedParts, Entry, FrozenState, Machine, PartReader, RestoreError, UnsupportedEntry, digest_of_parts,
};
use raft_node::{generation, watch};

use super::ledgers::{Ledgers, SharedLedger};
use super::node_config::WrapMachine;
use super::planted_panic::PlantedPanic;
use super::shared_state::{Applied, Emptied, SharedState};
use super::snapshot_header;

/// Read access to this node's replicas.
pub struct Replicas {
    pub catalogue: Arc<SharedState<Catalogue>>,
    pub people: Arc<SharedState<People>>,
    pub ledgers: Ledgers,
}

impl Replicas {
    /// See [`People::forget_staff_sessions`].
    pub fn forget_staff_sessions(&self) {
        self.people.write().machine.forget_staff_sessions();
    }

    /// See [`People::lock_admin`].
    pub fn lock_admin(&self, house: HouseId, person: BuyerId) {
        self.people.write().machine.lock_admin(house, person);
    }

    /// Changes whenever the catalogue's events, files or placement may have changed. Most entries, such as sign-ins,
    /// leave it as it is.
    pub(crate) fn catalogue_revision(&self) -> (u64, u64) {
        let state = &self.catalogue;
        state.read(|catalogue, _, _| (state.times_replaced(), catalogue.revision()))
    }

    /// Waits until [`Self::catalogue_revision`] differs from `seen`, and returns it. `applied` is the system group's.
    pub(crate) async fn next_catalogue_revision(
        &self,
        applied: &mut watch::Receiver<raft_node::Applied>,
        seen: Option<(u64, u64)>,
    ) -> (u64, u64) {
        loop {
            let now = self.catalogue_revision();
            if Some(now) != seen {
                return now;
            }
            if applied.next_change().await.is_err() {
                std::future::pending::<()>().await;
            }
        }
    }
}

/// Creates empty state machines, and read access to them.
pub(crate) struct MachineFactory {
    /// The newest cluster version of which this release can apply entries.
    pub(crate) supports: u16,
    pub(crate) planted: Option<PlantedPanic>,
    pub(crate) wrap: Option<WrapMachine>,
}

impl MachineFactory {
    /// Those of the system group and of the first `shards` shards, by group number.
    pub(crate) fn first(&self, shards: u16) -> (BTreeMap<u32, Box<dyn Machine>>, Replicas) {
        let machine = SystemMachine {
            supports: self.supports,
            panics_at: self.panics_at(SYSTEM_GROUP),
            ..SystemMachine::default()
        };
        let replicas = Replicas {
            catalogue: machine.catalogue.clone(),
            people: machine.people.clone(),
            ledgers: Ledgers::default(),
        };
        let system = self.wrapped(SYSTEM_GROUP, Box::new(machine));
        let mut machines = BTreeMap::from([(SYSTEM_GROUP, system)]);
        for shard in (1..=shards).map(ShardId) {
            let (machine, ledger) = self.ledger(shard);
            machines.insert(shard.0.into(), machine);
            replicas.ledgers.insert(shard, ledger);
        }
        (machines, replicas)
    }

    pub(crate) fn ledger(&self, shard: ShardId) -> (Box<dyn Machine>, SharedLedger) {
        let (mut machine, ledger) = LedgerMachine::new(shard);
        machine.supports = self.supports;
        machine.panics_at = self.panics_at(shard.0.into());
        (self.wrapped(shard.0.into(), Box::new(machine)), ledger)
    }

    fn panics_at(&self, group: u32) -> Option<u64> {
        Some(self.planted.filter(|panic| panic.group == group)?.entry)
    }

    fn wrapped(&self, group: u32, machine: Box<dyn Machine>) -> Box<dyn Machine> {
        match &self.wrap {
            Some(wrap) => wrap(group, machine),
            None => machine,
        }
    }
}

#[cfg(all(test, not(madsim)))]
impl Default for MachineFactory {
    fn default() -> Self {
        Self {
            supports: version::NEWEST,
            planted: None,
            wrap: None,
        }
    }
}

pub struct LedgerMachine {
    shard: ShardId,
    /// Newest cluster version by which it can decide.
    supports: u16,
    ledger: Arc<SharedState<Ledger>>,
    /// The facts of the entry applied last.
    facts: Option<Facts>,
    /// See [`PlantedPanic`].
    panics_at: Option<u64>,
}

impl Emptied for Ledger {
    fn emptied(&self) -> Self {
        Self::new(self.shard())
    }
}

impl Emptied for Catalogue {
    fn emptied(&self) -> Self {
        Self::default()
    }
}

impl Emptied for People {
    fn emptied(&self) -> Self {
        Self::default()
    }
}

impl LedgerMachine {
    /// An empty ledger and read access to it.
    pub fn new(shard: ShardId) -> (Self, Arc<SharedState<Ledger>>) {
        let mut ledger = Ledger::new(shard);
        ledger.keep_changes(true);
        let ledger = SharedState::new(ledger);
        let machine = Self {
            shard,
            supports: version::NEWEST,
            ledger: ledger.clone(),
            facts: None,
            panics_at: None,
        };
        (machine, ledger)
    }
}

impl Machine for LedgerMachine {
    fn apply(&mut self, entry: Entry<'_>) -> Result<Vec<Bytes>, UnsupportedEntry> {
        let stamp = ledger::Stamp {
            at: Timestamp(entry.stamp.at_ms),
            entropy: entry.stamp.draw,
        };
        let commands = decode_commands(&entry, proto::decode_command)?;
        let needs = commands.iter().filter_map(|command| match command {
            Command::SetVersion { version } => Some(*version),
            _ => None,
        });
        check_supported(&entry, needs.max(), self.supports)?;
        let mut state = self.ledger.write();
        let mut outcomes = Vec::with_capacity(if entry.awaited { commands.len() } else { 0 });
        for command in &commands {
            let outcome = state.machine.apply(stamp, command);
            outcomes.extend(entry.awaited.then_some(outcome));
        }
        assert!(self.panics_at != Some(entry.index), "a planted panic");
        state.index = entry.index;
        state.at_ms = entry.stamp.at_ms;
        let end = state.machine.feed_sequence() + 1;
        self.facts = {
            let changes = state.machine.take_changes();
            facts_of(&entry, end, changes.as_slice(), proto::facts::encode)
        };
        drop(state);
        Ok(outcomes.iter().map(proto::encode_outcome).collect())
    }

    fn take_facts(&mut self) -> Option<Facts> {
        self.facts.take()
    }

    fn feed_end(&self) -> u64 {
        self.ledger.read(|ledger, _, _| ledger.feed_sequence() + 1)
    }

    fn next_due_ms(&self) -> Option<u64> {
        self.ledger.read(|ledger, _, _| ledger.next_due().map(|due| due.0))
    }

    fn stamped_ms(&self) -> u64 {
        self.ledger.read(|ledger, _, _| ledger.now().0)
    }

    fn tick_command(&self) -> Bytes {
        proto::encode_command(&Command::Tick)
    }

    fn first_command(&self) -> Option<Bytes> {
        Some(proto::encode_command(&Command::ExtendHolds))
    }

    fn reset_clock_command(&self) -> Option<Bytes> {
        Some(reset_clock_command(self.shard.0.into()))
    }

    fn digest(&self) -> [u8; 32] {
        self.ledger.read(|ledger, _, _| ledger.digest())
    }

    fn is_checkable(&self) -> bool {
        self.ledger.read(|ledger, _, _| ledger.version()) >= version::REPLICA_CHECKS
    }

    fn save(&self) -> Vec<Bytes> {
        self.freeze().parts().collect()
    }

    fn freeze(&self) -> Box<dyn FrozenState> {
        let (ledger, index, at_ms) = self.ledger.copy();
        let header = snapshot_header::header(index, at_ms);
        Box::new(FrozenLedger { header, ledger })
    }

    fn restore(&mut self, parts: Vec<Bytes>) -> Result<(), RestoreError> {
        self.restore_from(&mut parts.into_iter().map(Ok))
    }

    fn restore_from(&mut self, parts: &mut PartReader<'_>) -> Result<(), RestoreError> {
        let (mut machine, index, at_ms) =
            snapshot_header::decode(parts, |parts| proto::snapshot::restore_from(self.shard, parts))?;
        check_restored(machine.version(), self.supports)?;
        machine.keep_changes(true);
        self.ledger.write().restore(Applied { machine, index, at_ms });
        Ok(())
    }

    fn discard(&mut self) -> Option<Box<dyn Machine>> {
        self.ledger.write().discard();
        Some(Box::new(Self::new(self.shard).0))
    }
}

/// The system group's state machine. Catalogue and people's store have a lock each: every request reads the catalogue,
/// and must not wait while many people sign in.
pub struct SystemMachine {
    pub catalogue: Arc<SharedState<Catalogue>>,
    pub people: Arc<SharedState<People>>,
    /// Newest cluster version of which it can apply entries.
    supports: u16,
    /// The facts of the entry applied last.
    facts: Option<Facts>,
    /// See [`PlantedPanic`].
    panics_at: Option<u64>,
}

impl Default for SystemMachine {
    fn default() -> Self {
        Self {
            catalogue: SharedState::new(Catalogue::default()),
            people: SharedState::new(People::default()),
            supports: version::NEWEST,
            facts: None,
            panics_at: None,
        }
    }
}

impl SystemMachine {
    fn required_version(command: &SystemCommand) -> u16 {
        match command {
            SystemCommand::Catalogue(command) => command.min_version(),
            SystemCommand::People(command) => command.min_version(),
        }
    }
}

impl Machine for SystemMachine {
    fn apply(&mut self, entry: Entry<'_>) -> Result<Vec<Bytes>, UnsupportedEntry> {
        let commands = decode_commands(&entry, catalogue::codec::decode_system_command)?;
        let needs = commands.iter().map(|(_, command)| Self::required_version(command));
        check_supported(&entry, needs.max(), self.supports)?;
        let at = Timestamp(entry.stamp.at_ms);
        let mut facts: Vec<AuditFact> = Vec::new();
        let outcomes = commands.iter().map(|(by, command)| match command {
            SystemCommand::Catalogue(command) => {
                let mut state = self.catalogue.write();
                let outcome = state.machine.apply_reported(at, by.as_ref(), command, &mut facts);
                catalogue::codec::encode_outcome(&outcome)
            }
            SystemCommand::People(command) => {
                let version = self.catalogue.read(|catalogue, _, _| catalogue.version());
                let outcome = self.people.write().machine.apply(at, version, command);
                if matches!(command, PeopleCommand::ResetClock) {
                    self.catalogue.write().machine.rewind_histories(at);
                }
                if by.is_some() && outcome.is_ok() {
                    let mut state = self.catalogue.write();
                    let noted = CatalogueCommand::AddAuditEntry;
                    // Never refused: the store exists from a later version on than the audit log.
                    let _ = state.machine.apply_reported(at, by.as_ref(), &noted, &mut facts);
                }
                people::codec::encode_outcome(&outcome)
            }
        });
        let outcomes = outcomes.collect();
        let (mut people, mut catalogue) = (self.people.write(), self.catalogue.write());
        assert!(self.panics_at != Some(entry.index), "a planted panic");
        (people.index, people.at_ms) = (entry.index, entry.stamp.at_ms);
        (catalogue.index, catalogue.at_ms) = (entry.index, entry.stamp.at_ms);
        let end = catalogue.machine.audit_log().next_number();
        self.facts = facts_of(&entry, end, &facts, encode_audit_facts);
        Ok(outcomes)
    }

    fn take_facts(&mut self) -> Option<Facts> {
        self.facts.take()
    }

    fn feed_end(&self) -> u64 {
        self.catalogue
            .read(|catalogue, _, _| catalogue.audit_log().next_number())
    }

    fn next_due_ms(&self) -> Option<u64> {
        None
    }

    fn stamped_ms(&self) -> u64 {
        // The clock of the people's store does not follow the commands of the catalogue.
        self.people.read(|people, _, at_ms| people.now().0.max(at_ms))
    }

    fn tick_command(&self) -> Bytes {
        Bytes::new()
    }

    fn first_command(&self) -> Option<Bytes> {
        None
    }

    fn reset_clock_command(&self) -> Option<Bytes> {
        Some(reset_clock_command(SYSTEM_GROUP))
    }

    fn digest(&self) -> [u8; 32] {
        self.people.read(|people, _, _| {
            self.catalogue.read(|catalogue, _, _| {
                // Without the header, which contains the position in the log.
                let people = people::codec::parts(people);
                digest_of_parts(catalogue::codec::system_parts(catalogue, people))
            })
        })
    }

    fn is_checkable(&self) -> bool {
        self.catalogue.read(|catalogue, _, _| catalogue.version()) >= version::REPLICA_CHECKS
    }

    fn save(&self) -> Vec<Bytes> {
        self.freeze().parts().collect()
    }

    fn freeze(&self) -> Box<dyn FrozenState> {
        let (catalogue, index, at_ms) = self.catalogue.copy();
        Box::new(FrozenSystem {
            header: snapshot_header::header(index, at_ms),
            catalogue,
            people: self.people.read(|people, _, _| FrozenPeople::of(people)),
        })
    }

    fn restore(&mut self, parts: Vec<Bytes>) -> Result<(), RestoreError> {
        self.restore_from(&mut parts.into_iter().map(Ok))
    }

    fn restore_from(&mut self, parts: &mut PartReader<'_>) -> Result<(), RestoreError> {
        let ((catalogue, people), index, at_ms) =
            snapshot_header::decode(parts, |parts| catalogue::codec::restore_system(parts))?;
        check_restored(catalogue.version(), self.supports)?;
        self.people.write().restore(Applied {
            machine: people,
            index,
            at_ms,
        });
        self.catalogue.write().restore(Applied {
            machine: catalogue,
            index,
            at_ms,
        });
        Ok(())
    }

    fn discard(&mut self) -> Option<Box<dyn Machine>> {
        self.catalogue.write().discard();
        self.people.write().discard();
        Some(Box::new(Self::default()))
    }
}

/// The first state of a generation that continues this replica.
pub(crate) fn first_state(replica: &SharedState<Ledger>, number: u8) -> Box<dyn FrozenState> {
    const _: () = assert!(generation::base(1) == ledger::shard_generation::base(1));
    let (mut ledger, _, at_ms) = replica.copy();
    ledger.begin_generation(number);
    let header = snapshot_header::header(generation::base(number), at_ms);
    Box::new(FrozenLedger { header, ledger })
}

/// A copy of a shard's state, which is encoded while further entries are applied (ADR 0095).
struct FrozenLedger {
    header: Bytes,
    ledger: Ledger,
}

impl FrozenState for FrozenLedger {
    fn parts(&self) -> EncodedParts<'_> {
        Box::new(std::iter::once(self.header.clone()).chain(proto::snapshot::parts(&self.ledger)))
    }

    fn digest(&self) -> [u8; 32] {
        self.ledger.digest()
    }
}

/// As [`FrozenLedger`], for the system group.
struct FrozenSystem {
    header: Bytes,
    catalogue: Catalogue,
    people: FrozenPeople,
}

impl FrozenState for FrozenSystem {
    fn parts(&self) -> EncodedParts<'_> {
        let parts = catalogue::codec::system_parts(&self.catalogue, self.people.parts());
        Box::new(std::iter::once(self.header.clone()).chain(parts))
    }

    fn digest(&self) -> [u8; 32] {
        digest_of_parts(self.parts().skip(1))
    }
}

/// A group's [`Machine::reset_clock_command`].
pub(crate) fn reset_clock_command(group: u32) -> Bytes {
    match group {
        SYSTEM_GROUP => catalogue::codec::encode_people_command(None, &PeopleCommand::ResetClock),
        _ => proto::encode_command(&Command::ResetClock),
    }
}

/// The facts of an entry, after which the feed ends at `end`.
fn facts_of<T>(entry: &Entry<'_>, end: u64, facts: &[T], encode: fn(&[T]) -> Bytes) -> Option<Facts> {
    (!facts.is_empty()).then(|| Facts {
        first: end - facts.len() as u64,
        count: facts.len() as u32,
        index: entry.index,
        at_ms: entry.stamp.at_ms,
        bytes: encode(facts),
    })
}

/// Decodes all commands of an entry. An entry of which one command cannot be decoded is not applied at all.
fn decode_commands<C>(
    entry: &Entry<'_>,
    decode: impl Fn(&[u8]) -> Result<C, proto::DecodeError>,
) -> Result<Vec<C>, UnsupportedEntry> {
    let mut commands = Vec::with_capacity(entry.commands.len());
    for bytes in entry.commands {
        commands.push(decode(bytes).map_err(|error| UnsupportedEntry {
            index: entry.index,
            reason: error.to_string(),
        })?);
    }
    Ok(commands)
}

/// Checks that this release supports the cluster version that an entry needs, if it needs one.
fn check_supported(entry: &Entry<'_>, needs: Option<u16>, supports: u16) -> Result<(), UnsupportedEntry> {
    match needs.filter(|needs| *needs > supports) {
        None => Ok(()),
        Some(needs) => Err(UnsupportedEntry {
            index: entry.index,
            reason: format!("it requires cluster version {needs}"),
        }),
    }
}

fn check_restored(version: u16, supports: u16) -> Result<(), RestoreError> {
    if version <= supports {
        return Ok(());
    }
    Err(RestoreError {
        part: 0,
        reason: format!(
            "the cluster is at version {version}, but this release supports only {supports}; run a newer release"
        ),
    })
}

#[cfg(test)]
mod tests {
    use catalogue::{EventDetails, EventRecord, ReturnDeadline};
    use ledger::{EventId, Money, examples};
    use raft_node::Stamp;

    use super::*;

    /// The event has allowed returns until 2 s, and again until the wrong time of 9 s. The clock is reset to 5 s.
    #[test]
    fn a_deadline_that_was_replaced_under_a_wrong_clock_applies_to_no_order_after_the_reset() {
        let replaced_at = |ms| ReturnDeadline {
            until: Timestamp(ms),
            allows_returns: true,
            end: None,
        };
        let section = examples::section(ShardId(1), examples::seated(1, 2), Money(100));
        let record = EventRecord {
            plan: examples::event(EventId(1), vec![section]),
            name: "Show".to_owned(),
            venue: "Hall".to_owned(),
            section_names: vec!["A".to_owned()],
            organizer: 1,
            created_at: Timestamp(0),
            details: EventDetails {
                earlier_deadlines: vec![replaced_at(2_000), replaced_at(9_000)],
                ..EventDetails::default()
            },
            request_hash: None,
        };
        for (to, until) in [(version::HISTORIES_REWOUND - 1, 9_000), (version::NEWEST, 5_000)] {
            let mut system = SystemMachine::default();
            for command in [
                CatalogueCommand::FixShards { shards: 1 },
                CatalogueCommand::RaiseVersion { to },
                CatalogueCommand::CreateEvent(Box::new(record.clone())),
            ] {
                let outcome = system.catalogue.write().machine.apply(&command);
                outcome.expect("a new cluster");
            }
            let commands = [reset_clock_command(SYSTEM_GROUP)];
            let reset = Entry {
                index: 1,
                term: 1,
                stamp: Stamp {
                    at_ms: 5_000,
                    draw: [0; 32],
                },
                commands: &commands,
                awaited: false,
            };
            system.apply(reset).expect("a known command");
            let event = system.catalogue.read(|it, _, _| it.event(EventId(1)).cloned());
            let details = event.expect("it was created").details.clone();
            assert_eq!(details.earlier_deadlines, [replaced_at(2_000), replaced_at(until)]);
            let can_return = |ms| details.is_in_return_period(&[Timestamp(ms)], Timestamp(7_000));
            assert_eq!([4_000, 6_000].map(can_return), [true, until > 6_000]);
        }
    }
}
