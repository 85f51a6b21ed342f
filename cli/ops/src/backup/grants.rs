//! The access to a cluster at its newest scheduled backup, saved beside the backups.
//!
//! An earlier state has keys, members and roles that were withdrawn since, and a state keeps no lasting record of a withdrawal. A restore
//! therefore withdraws whatever a later list lacks. A list has only ids, and nothing about buyers.

use std::collections::BTreeSet;
use std::path::Path;

use base::auth::Task;
use catalogue::codec::{encode_command, encode_people_command};
use catalogue::{CatalogueCommand, KeyId};
use cluster::SYSTEM_GROUP;
use ledger::{BuyerId, EventId, Timestamp};
use people::{HouseId, HouseRole, People, PeopleCommand, Roles};
use serde::{Deserialize, Serialize};

use super::BackupError;
use super::cluster_state::ClusterState;

/// Persisted as JSON: field names do not change.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub struct Grants {
    /// The time of the system group's last entry.
    at_ms: u64,
    /// The API keys and scanners that are not revoked.
    keys: BTreeSet<u64>,
    /// People with their [`Roles::bits`].
    staff: Vec<(u128, u8)>,
    /// Sorted by house and person.
    members: Vec<Membership>,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
struct Membership {
    house: u128,
    person: u128,
    #[serde(with = "RoleName")]
    role: HouseRole,
    events: Vec<u128>,
}

impl Membership {
    /// Whether this allows no task and no event that `other` does not.
    fn is_within(&self, other: &Self) -> bool {
        let adds = |task: Task| task.is_of(self.role) && !task.is_of(other.role);
        // No events means all of them.
        let has_no_new_event = other.events.is_empty()
            || (!self.events.is_empty() && self.events.iter().all(|it| other.events.contains(it)));
        has_no_new_event && !Task::ALL.into_iter().any(adds)
    }
}

#[derive(Serialize, Deserialize)]
#[serde(remote = "HouseRole", rename_all = "snake_case")]
enum RoleName {
    Everything,
    Sale,
    BoxOffice,
    Gate,
    Numbers,
    Cashier,
}

impl Grants {
    pub(super) fn of(state: &ClusterState) -> Self {
        let keys = state.replicas.catalogue.read(|catalogue, _, _| {
            let valid = catalogue.keys().filter(|(_, it)| it.revoked_at.is_none());
            valid.map(|(id, _)| id.0).collect()
        });
        state.replicas.people.read(|people, _, _| {
            let roles = people.persons().map(|(id, it)| (id.0, it.roles.bits()));
            let members = people
                .all_members()
                .map(|(house, person, role, member)| Membership {
                    house: house.0,
                    person: person.0,
                    role,
                    events: member.events.iter().map(|event| event.0).collect(),
                });
            Self {
                at_ms: state.group(SYSTEM_GROUP).stamped_ms(),
                keys,
                staff: roles.filter(|(_, roles)| *roles != 0).collect(),
                members: members.collect(),
            }
        })
    }

    pub(super) fn read(path: &Path) -> Result<Self, BackupError> {
        let text = std::fs::read(path).map_err(BackupError::file(path))?;
        serde_json::from_slice(&text).map_err(|error| {
            let name = path.file_name().unwrap_or_default().display();
            BackupError::Invalid(format!(
                "{name} beside the backups is damaged ({error}). Move it away, and check who has access after the restore"
            ))
        })
    }

    pub(super) fn write(&self, path: &Path) -> Result<(), BackupError> {
        let text = serde_json::to_vec(self).expect("numbers and names");
        std::fs::write(path, text).map_err(BackupError::file(path))
    }

    /// Withdraws what the lists lack that are later than `state`. It grants nothing. Returns the members who were removed or demoted,
    /// and stay because their house has no other admin.
    pub(super) fn apply_later(
        lists: &[Self],
        state: &mut ClusterState,
    ) -> Result<BTreeSet<(HouseId, BuyerId)>, BackupError> {
        let mut kept_admins = BTreeSet::new();
        let at_ms = state.group(SYSTEM_GROUP).stamped_ms();
        let mut later = Vec::from_iter(lists.iter().filter(|list| list.at_ms > at_ms));
        later.sort_by_key(|list| list.at_ms);
        for list in later {
            let restored = Self::of(state);
            for key in restored.keys.difference(&list.keys) {
                let (key, at) = (KeyId(*key), Timestamp(at_ms));
                state.append(encode_command(&CatalogueCommand::RevokeKey { key, at }))?;
            }
            let people = &state.replicas.people;
            for command in people.read(|people, _, _| list.changes_of(&restored, people)) {
                state.append(encode_people_command(None, &command))?;
            }
            let members = Self::of(state).members;
            for (member, _) in list.withdrawals(&members) {
                kept_admins.insert((HouseId(member.house), BuyerId(member.person)));
            }
        }
        Ok(kept_admins)
    }

    /// Those of `members` whom this list lacks or gives only a part of their rights, each with its entry in this list.
    fn withdrawals<'a>(
        &'a self,
        members: &'a [Membership],
    ) -> Vec<(&'a Membership, Option<&'a Membership>)> {
        let mut withdrawn = Vec::new();
        for member in members {
            let id = |it: &Membership| (it.house, it.person);
            let later = self.members.binary_search_by_key(&id(member), id);
            let later = later.ok().map(|at| &self.members[at]);
            if later.is_none_or(|it| it.is_within(member) && !member.is_within(it)) {
                withdrawn.push((member, later));
            }
        }
        // Removals first: if one admin has to stay, it is one who still belongs to the house.
        withdrawn.sort_by_key(|(_, later)| later.is_some());
        withdrawn
    }

    /// The commands that withdraw from the staff and members of `restored`, which describes `people`, what this list lacks.
    fn changes_of(&self, restored: &Self, people: &People) -> Vec<PeopleCommand> {
        let staff = restored.staff.iter().filter_map(|&(person, roles)| {
            let later = self.staff.iter().find(|(id, _)| *id == person);
            let kept = roles & later.map_or(0, |(_, roles)| *roles);
            Some(PeopleCommand::SetRoles {
                person: BuyerId(person),
                roles: Roles::from_bits(kept).filter(|_| kept != roles)?,
                profile: people.person(BuyerId(person))?.sealed_profile(),
            })
        });
        let changed = self.withdrawals(&restored.members);
        let members = changed.into_iter().map(|(member, later)| {
            let (house, person) = (HouseId(member.house), BuyerId(member.person));
            let revision = people.member_revision(house, person);
            match later {
                Some(later) => PeopleCommand::ChangeMember {
                    house,
                    person,
                    revision,
                    role: later.role,
                    events: later.events.iter().copied().map(EventId).collect(),
                },
                None => PeopleCommand::RemoveMember {
                    house,
                    person,
                    revision,
                },
            }
        });
        staff.chain(members).collect()
    }
}
