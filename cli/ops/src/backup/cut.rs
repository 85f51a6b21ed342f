//! Consistent cuts: the log position of each group at which the states of all groups fit together.
//!
//! Each group commits on its own. Positions read from one group after the other therefore fall between a
//! message and its effect: a leg may hold seats for an order that its home shard has not opened, or a message
//! may have arrived that its sender has not sent, and would send again under the same number. Whatever one
//! group's state implies about another group's past is a [`Dependency`]. A cut is consistent when no
//! dependency is unmet.
//!
//! [`make_consistent`] repairs an inconsistent cut by applying further entries to the groups that are behind.
//! This terminates: everything that led to an entry was committed before the entry was proposed, and all
//! entries of the first cut were proposed before the commit indexes were read a second time. So the second
//! commit indexes bound all entries that can be needed. The notion is from Chandy and Lamport, "Distributed
//! Snapshots" (1985); see also ADR 0010.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt;

use catalogue::Catalogue;
use catalogue::archive::ArchiveStatus;
use cluster::SYSTEM_GROUP;
use cluster::route::{fixed_home, registrar};
use ledger::archive::{ArchiveMark, MarkState};
use ledger::command::QueuePass;
use ledger::events::EventPlan;
use ledger::messages::Message;
use ledger::orders::Order;
use ledger::quotas::Claimant;
use ledger::step::Step;
use ledger::{EventId, HoldGeneration, Ledger, LegKey, OrderId, ShardId};
use probes::planted;
use raft_node::backup::{LogEntry, OfflineReplicaError};
use server::machines::Replicas;

use super::cluster_state::ClusterState;

/// Something that must have happened in one group, because another group's state follows from it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Dependency {
    /// Shard `to` has received message `number`: shard `from` has sent it.
    MessageSent { from: ShardId, to: ShardId, number: u64 },
    /// Shard `from` has the acknowledgement of message `number`: shard `to` has received it.
    MessageReceived { from: ShardId, to: ShardId, number: u64 },
    /// A shard has this version of an event: the catalogue has it, too, live or archived, or has deleted the event.
    EventInCatalogue { event: EventId, version: u64 },
    /// The catalogue records that a shard has this version of an event: the shard has it, or has removed the event, or
    /// has dropped it for an archiving that the catalogue has not undone.
    EventInstalled {
        event: EventId,
        shard: ShardId,
        version: u64,
    },
    /// A leg has seats in `shard`: its home shard has opened the order.
    OrderOpened { leg: LegKey, shard: ShardId },
    /// The home shard records that a leg is held in `shard`: that shard has held it.
    LegHeld {
        leg: LegKey,
        shard: ShardId,
        generation: HoldGeneration,
    },
    /// The home shard has redeemed a pass: the waiting room of the event or phase, in `shard`, has admitted the buyer
    /// with this index.
    BuyerAdmitted { event: EventId, shard: ShardId, index: u64 },
    /// Shard `known_in` has an order or a count of a buyer or a card: their registrar, `shard`, has applied their
    /// claim.
    HomeClaimed {
        event: EventId,
        shard: ShardId,
        claimant: Claimant,
        known_in: ShardId,
    },
    /// A shard has this mark: the catalogue has taken the step that leads to it. That is `Begin` for every mark,
    /// `Record` for a dropped event, and `BeginRestore` for one that is open again after its `Record`.
    MarkInCatalogue {
        event: EventId,
        shard: ShardId,
        mark: ArchiveMark,
    },
    /// The catalogue has archived an event with this seal: the shard has accepted the seal.
    EventSealed { event: EventId, shard: ShardId, seal: u64 },
}

impl Dependency {
    /// The group that has to advance until the dependency is met.
    pub fn required_group(&self) -> u32 {
        match *self {
            Self::MessageSent { from, .. } => from.0.into(),
            Self::MessageReceived { to, .. } => to.0.into(),
            Self::EventInCatalogue { .. } | Self::MarkInCatalogue { .. } => SYSTEM_GROUP,
            Self::OrderOpened { leg, .. } => leg.order.home().0.into(),
            Self::EventInstalled { shard, .. }
            | Self::EventSealed { shard, .. }
            | Self::LegHeld { shard, .. }
            | Self::HomeClaimed { shard, .. }
            | Self::BuyerAdmitted { shard, .. } => shard.0.into(),
        }
    }

    /// The group whose state has the dependency; `None` where it cannot be derived.
    pub fn dependent_group(&self, replicas: &Replicas) -> Option<u32> {
        match *self {
            Self::MessageSent { to, .. } => Some(to.0.into()),
            Self::MessageReceived { from, .. } => Some(from.0.into()),
            Self::EventInCatalogue { event, version } => {
                let mut shards = replicas.ledgers.iter();
                let found = shards.find(|(_, shard)| shard.read(|ledger, _, _| has_event(ledger, event, version)));
                found.map(|(shard, _)| shard.0.into())
            }
            Self::EventInstalled { .. } | Self::EventSealed { .. } => Some(SYSTEM_GROUP),
            Self::OrderOpened { shard, .. } | Self::MarkInCatalogue { shard, .. } => Some(shard.0.into()),
            Self::LegHeld { leg, .. } => Some(leg.order.home().0.into()),
            Self::HomeClaimed { known_in, .. } => Some(known_in.0.into()),
            Self::BuyerAdmitted { .. } => None,
        }
    }

    /// Whether an unmet dependency proves an inconsistency. The others can be unmet in consistent states,
    /// because a home shard forgets orders that were closed long ago, and a waiting room its buyers.
    pub fn is_strict(&self) -> bool {
        !matches!(
            self,
            Self::OrderOpened { .. } | Self::LegHeld { .. } | Self::BuyerAdmitted { .. }
        )
    }

    pub fn is_met(&self, replicas: &Replicas) -> bool {
        let in_shard = |shard: ShardId, check: &dyn Fn(&Ledger) -> bool| {
            let replica = replicas.ledgers.get(shard);
            replica.is_some_and(|replica| replica.read(|ledger, _, _| check(ledger)))
        };
        match *self {
            Self::MessageSent { from, to, number } => in_shard(from, &|ledger| {
                ledger.outbox(to).map_or(1, |outbox| outbox.next()) > number
            }),
            Self::MessageReceived { from, to, number } => {
                in_shard(to, &|ledger| ledger.received_through(from) >= number)
            }
            Self::EventInCatalogue { event, version } => replicas.catalogue.read(|catalogue, _, _| {
                let record = catalogue.event(event);
                let archived = catalogue.archive().event(event);
                record.is_some_and(|record| record.plan.version >= version)
                    || archived.is_some_and(|archived| archived.version >= version)
                    || catalogue.is_deleted(event)
            }),
            Self::EventInstalled { event, shard, version } => {
                in_shard(shard, &|ledger| match ledger.archive_mark(event) {
                    Some(ArchiveMark {
                        seal,
                        state: MarkState::Dropped,
                    }) => replicas
                        .catalogue
                        .read(|catalogue, _, _| catalogue.event(event).is_none() || !has_ended(catalogue, event, seal)),
                    _ => has_event(ledger, event, version) || ledger.has_removed(event),
                })
            }
            Self::MarkInCatalogue { event, mark, .. } => replicas
                .catalogue
                .read(|catalogue, _, _| has_led_to(catalogue, event, mark)),
            Self::EventSealed { event, shard, seal } => in_shard(shard, &|ledger| {
                ledger.archive_mark(event).is_some_and(|mark| mark.seal >= seal)
            }),
            Self::HomeClaimed {
                event, shard, claimant, ..
            } => in_shard(shard, &|ledger| {
                ledger.home_of(event, claimant).is_some() || ledger.has_removed(event)
            }),
            Self::OrderOpened { leg, shard } => in_shard(leg.order.home(), &|home| {
                has_order(home, leg.order) || is_releasing(home, leg, shard)
            }),
            Self::LegHeld { shard, generation, .. } => {
                in_shard(shard, &|ledger| ledger.seats().marks().0 >= generation)
            }
            Self::BuyerAdmitted { event, shard, index } => in_shard(shard, &|ledger| {
                let room = ledger.waiting_room(event);
                room.is_some_and(|room| room.is_admitted(index))
            }),
        }
    }
}

fn has_event(ledger: &Ledger, event: EventId, version: u64) -> bool {
    let known = ledger.event(event);
    known.is_some_and(|known| known.plan.version >= version)
}

/// Whether the attempt to archive an event with this seal was recorded or cancelled.
fn has_ended(catalogue: &Catalogue, event: EventId, seal: u64) -> bool {
    let archive = catalogue.archive();
    archive.last_seal() >= seal && !archive.sealing().any(|open| open == (event, seal))
}

/// See [`Dependency::MarkInCatalogue`]. An open mark implies no `Cancel`, because a message can break a seal.
fn has_led_to(catalogue: &Catalogue, event: EventId, mark: ArchiveMark) -> bool {
    let archive = catalogue.archive();
    let is_archived =
        archive.status(event) == ArchiveStatus::Archived && archive.event(event).is_some_and(|it| it.seal == mark.seal);
    archive.last_seal() >= mark.seal
        && match mark.state {
            MarkState::Sealed => true,
            MarkState::Dropped => has_ended(catalogue, event, mark.seal),
            MarkState::Open => !is_archived,
        }
}

fn has_order(home: &Ledger, order: OrderId) -> bool {
    home.order(order).is_some() || home.closed_order(order).is_some()
}

/// Whether the home shard has forgotten the order, and the message that releases the leg is still in its
/// outbox.
fn is_releasing(home: &Ledger, leg: LegKey, shard: ShardId) -> bool {
    let Some(outbox) = home.outbox(shard) else {
        return false;
    };
    let mut messages = outbox.messages();
    messages.any(|message| matches!(message, Message::Release { leg: of } if *of == leg))
}

impl fmt::Display for Dependency {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::MessageSent { from, to, number } => write!(
                f,
                "shard {to} has received message {number} of shard {from}, which has not sent it"
            ),
            Self::MessageReceived { from, to, number } => write!(
                f,
                "shard {from} has an acknowledgement of message {number} to shard {to}, which has not received it"
            ),
            Self::EventInCatalogue { event, version } => write!(
                f,
                "a shard has version {version} of event {}, which the catalogue does not have",
                uuid::Uuid::from_u128(event.0)
            ),
            Self::EventInstalled { event, shard, version } => write!(
                f,
                "the catalogue records version {version} of event {} in shard {shard}, which does not have it",
                uuid::Uuid::from_u128(event.0)
            ),
            Self::OrderOpened { leg, shard } => write!(
                f,
                "shard {shard} has seats for order {}, which its home shard has not opened",
                leg.order
            ),
            Self::LegHeld { leg, shard, .. } => write!(
                f,
                "order {} has seats in shard {shard}, which has not held them",
                leg.order
            ),
            Self::HomeClaimed { event, shard, .. } => write!(
                f,
                "a buyer or a card has a home at event {}, which shard {shard} has not recorded",
                uuid::Uuid::from_u128(event.0)
            ),
            Self::BuyerAdmitted { event, index, .. } => write!(
                f,
                "the buyer with index {index} in the waiting room of event {} has reserved, but was not admitted",
                uuid::Uuid::from_u128(event.0)
            ),
            Self::MarkInCatalogue { event, shard, mark } => write!(
                f,
                "shard {shard} has {} event {} with seal {}, which the catalogue has not requested",
                match mark.state {
                    MarkState::Sealed => "sealed",
                    MarkState::Dropped => "dropped",
                    MarkState::Open => "reopened",
                },
                uuid::Uuid::from_u128(event.0),
                mark.seal
            ),
            Self::EventSealed { event, shard, seal } => write!(
                f,
                "the catalogue has archived event {} with seal {seal}, which shard {shard} has not accepted",
                uuid::Uuid::from_u128(event.0)
            ),
        }
    }
}

/// The last entry of a group that a backup must contain, given the commit index that the group's leader
/// reported before the backup began: it covers everything that was acknowledged until then.
pub fn last_required_index(commit_index: u64) -> u64 {
    planted!(BackupWithoutLastSegment => return commit_index.saturating_sub(50));
    commit_index
}

/// All dependencies between these states that are not met.
pub fn unmet_dependencies(replicas: &Replicas) -> Vec<Dependency> {
    let mut found = Vec::new();
    replicas.catalogue.read(|catalogue, _, _| {
        let installed = catalogue.installed().filter(|(.., version)| *version > 0);
        found.extend(installed.map(|(event, shard, version)| Dependency::EventInstalled { event, shard, version }));
        for archived in catalogue.archive().events() {
            let (event, seal) = (archived.event, archived.seal);
            let shards = archived.contents.shards.iter();
            found.extend(shards.map(|&shard| Dependency::EventSealed { event, shard, seal }));
        }
    });
    let mut dropped = BTreeSet::new();
    for (shard, replica) in replicas.ledgers.iter() {
        let marks: Vec<_> = replica.read(|ledger, _, _| ledger.archive_marks().collect());
        for (event, mark) in marks {
            found.push(Dependency::MarkInCatalogue { event, shard, mark });
            if mark.state == MarkState::Dropped {
                dropped.insert((shard, event));
            }
        }
    }
    for (shard, replica) in replicas.ledgers.iter() {
        replica.read(|ledger, _, _| add_dependencies_of(shard, ledger, replicas, &dropped, &mut found));
    }
    found.retain(|dependency| !dependency.is_met(replicas));
    found
}

/// `dropped`: the events that each shard has dropped, together with their orders and waiting rooms.
fn add_dependencies_of(
    shard: ShardId,
    ledger: &Ledger,
    replicas: &Replicas,
    dropped: &BTreeSet<(ShardId, EventId)>,
    found: &mut Vec<Dependency>,
) {
    for from in replicas.ledgers.shards() {
        let number = ledger.received_through(from);
        if number > 0 {
            let to = shard;
            found.push(Dependency::MessageSent { from, to, number });
        }
    }
    for (to, outbox) in ledger.outboxes() {
        if outbox.first() > 1 {
            found.push(Dependency::MessageReceived {
                from: shard,
                to,
                number: outbox.first() - 1,
            });
        }
    }
    found.extend(ledger.events().map(|event| Dependency::EventInCatalogue {
        event: event.plan.event,
        version: event.plan.version,
    }));
    add_claims_of(ledger, dropped, found);
    // A transaction holds seats before its order exists.
    let prepared = ledger.prepared_steps().filter_map(|it| match &it.step {
        Step::Hold { hold, .. } => Some(hold.leg),
        _ => None,
    });
    let prepared: BTreeSet<LegKey> = prepared.collect();
    let legs = ledger.seats().legs();
    let foreign = legs.into_iter().filter(|leg| {
        let home = leg.key.order.home();
        home != shard && !prepared.contains(&leg.key) && !dropped.contains(&(home, leg.event))
    });
    found.extend(foreign.map(|leg| Dependency::OrderOpened { leg: leg.key, shard }));
    for order in ledger.orders() {
        for held in order.held_legs() {
            let part = &order.legs[usize::from(held.leg)];
            if part.shard != shard {
                found.push(Dependency::LegHeld {
                    leg: LegKey {
                        order: order.id,
                        leg: held.leg,
                    },
                    shard: part.shard,
                    generation: held.generation,
                });
            }
        }
        if let Some((plan, index)) = admitted_by(ledger, order)
            && !dropped.contains(&(plan.rules.waiting_room_shard, plan.event))
        {
            found.push(Dependency::BuyerAdmitted {
                event: plan.event,
                shard: plan.rules.waiting_room_shard,
                index,
            });
        }
    }
}

/// The event or phase whose waiting room has issued an order's pass, and the buyer's index in it. `None` without a
/// pass, and after the phase was archived or deleted.
pub(crate) fn admitted_by<'a>(home: &'a Ledger, order: &Order) -> Option<(&'a EventPlan, u64)> {
    let (plan, index) = match QueuePass::phase_and_index(order.pass_index()?) {
        (0, index) => (&home.event(order.event)?.plan, index),
        (number, index) => (home.phase(order.event, number)?, index),
    };
    plan.rules.queue.is_some().then_some((plan, index))
}

/// Without its claim, a restored buyer or card could get a second home, and a second purchase limit.
fn add_claims_of(ledger: &Ledger, dropped: &BTreeSet<(ShardId, EventId)>, found: &mut Vec<Dependency>) {
    for (event, claimant) in ledger.claimants() {
        let Some(plan) = ledger.event(event).map(|it| &it.plan) else {
            continue;
        };
        // An event of an earlier release has payments without claims.
        let is_claimed = plan.rules.claimed_homes || ledger.home_of(event, claimant).is_some();
        let shard = registrar(plan, claimant);
        if is_claimed && fixed_home(plan, claimant).is_none() && !dropped.contains(&(shard, event)) {
            found.push(Dependency::HomeClaimed {
                event,
                shard,
                claimant,
                known_in: ledger.shard(),
            });
        }
    }
}

/// Applies entries of `remaining`, the entries of each group after its current position, until they can meet
/// no further dependency. Returns the dependencies that are still unmet; in a consistent state none of them
/// is strict.
pub fn make_consistent(
    state: &mut ClusterState,
    remaining: &BTreeMap<u32, Vec<LogEntry>>,
) -> Result<Vec<Dependency>, OfflineReplicaError> {
    loop {
        let (mut advanced, unmet) = (false, unmet_dependencies(&state.replicas));
        planted!(BackupCutNotClosed => return Ok(unmet));
        for dependency in &unmet {
            let group = dependency.required_group();
            // A shard that was added during the backup is not part of it.
            let Some(entries) = remaining.get(&group) else {
                continue;
            };
            let first = entries.first().map_or(0, |entry| entry.at.index);
            while !dependency.is_met(&state.replicas) {
                let offset = state.group(group).next().checked_sub(first);
                let Some(entry) = offset.and_then(|offset| entries.get(offset as usize)) else {
                    break;
                };
                state.apply(group, entry)?;
                advanced = true;
            }
        }
        if !advanced {
            return Ok(unmet);
        }
    }
}
