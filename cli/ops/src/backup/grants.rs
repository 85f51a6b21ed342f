//! The access to a cluster at its newest scheduled backup, saved beside the backups.
//!
//! An earlier state has keys, webhooks, members and roles that were withdrawn since, and a state keeps no lasting record of a withdrawal. A restore
//! therefore withdraws whatever a later list lacks. A list has only ids, and nothing about buyers.

use std::collections::BTreeSet;
use std::path::Path;

use base::auth::Task;
use catalogue::codec::{encode_command, encode_people_command};
use catalogue::subscriptions::{Settings, State};
use catalogue::{Catalogue, CatalogueCommand, KeyId};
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
    /// The webhooks that are enabled.
    webhooks: BTreeSet<u128>,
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
    /// The rights that both this and `later` give; `None` if no role or event is left.
    fn shared_with(&self, later: &Self) -> Option<Self> {
        use HouseRole::{Cashier, Gate, Numbers};
        let is_shared = |task: Task| task.is_of(self.role) && task.is_of(later.role);
        let fits = |role: &HouseRole| {
            Task::ALL
                .iter()
                .all(|it| !it.is_of(*role) || is_shared(*it))
        };
        let roles = [self.role, later.role, Cashier, Gate, Numbers];
        // No events means all of them.
        let mut events = match self.events.is_empty() {
            true => later.events.clone(),
            false => self.events.clone(),
        };
        if !later.events.is_empty() {
            events.retain(|it| later.events.contains(it));
            events.first()?;
        }
        Some(Self {
            role: roles.into_iter().find(fits)?,
            events,
            ..*self
        })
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
        let (keys, webhooks) = state.replicas.catalogue.read(|catalogue, _, _| {
            let valid = catalogue.keys().filter(|(_, it)| it.revoked_at.is_none());
            let enabled = catalogue
                .subscriptions()
                .values()
                .filter(|it| it.is_enabled());
            (
                valid.map(|(id, _)| id.0).collect(),
                enabled.map(|it| it.id.0).collect(),
            )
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
                webhooks,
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
            let catalogue = &state.replicas.catalogue;
            for command in catalogue.read(|catalogue, _, _| list.disablings(catalogue)) {
                state.append(encode_command(&command))?;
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

    /// The commands that disable the webhooks that this list lacks. An admin can enable them again.
    fn disablings(&self, catalogue: &Catalogue) -> Vec<CatalogueCommand> {
        let all = catalogue.subscriptions().values();
        let withdrawn = all.filter(|it| it.is_enabled() && !self.webhooks.contains(&it.id.0));
        let commands = withdrawn.map(|it| CatalogueCommand::ChangeSubscription {
            subscription: it.id,
            expected: it.revision,
            settings: Box::new(Settings {
                state: State::DisabledByMember,
                ..it.settings.clone()
            }),
        });
        commands.collect()
    }

    /// Those of `members` whom this list lacks or gives only a part of their rights, each with what is left of them.
    fn withdrawals<'a>(
        &self,
        members: &'a [Membership],
    ) -> Vec<(&'a Membership, Option<Membership>)> {
        let mut withdrawn = Vec::new();
        for member in members {
            let id = |it: &Membership| (it.house, it.person);
            let later = self.members.binary_search_by_key(&id(member), id);
            let left = later
                .ok()
                .and_then(|at| member.shared_with(&self.members[at]));
            if left.as_ref() != Some(member) {
                withdrawn.push((member, left));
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

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_member_keeps_only_what_both_memberships_allow() {
        use HouseRole::{BoxOffice, Cashier, Everything, Gate};
        let member = |role, events: &[u128]| Membership {
            house: 1,
            person: 2,
            role,
            events: events.to_vec(),
        };
        let left = |earlier: Membership, later| earlier.shared_with(&later);
        let (cashier, admin) = (member(Cashier, &[7]), member(Everything, &[]));
        assert_eq!(left(cashier.clone(), admin.clone()), Some(cashier.clone()));
        assert_eq!(left(admin, cashier.clone()), Some(cashier.clone()));
        let (clerk, moved) = (member(BoxOffice, &[7, 8]), member(Cashier, &[7, 9]));
        assert_eq!(left(clerk.clone(), moved), Some(cashier));
        assert_eq!(left(clerk.clone(), member(BoxOffice, &[9])), None);
        let steward = left(clerk, member(Gate, &[]));
        let can = |task: Task| steward.as_ref().is_some_and(|it| task.is_of(it.role));
        assert!(!can(Task::Orders) && !can(Task::Doors));
    }
}
