//! The access to a cluster at its newest scheduled backup, saved beside the backups.
//!
//! An earlier state has keys, webhooks, members, roles, passkeys and sessions that were withdrawn since, and a state
//! keeps no lasting record of a withdrawal. A restore therefore withdraws whatever a later list lacks. A list has only
//! ids and hashes, and names no buyer.

use std::collections::BTreeSet;
use std::path::Path;

use base::auth::Task;
use catalogue::codec::{encode_command, encode_people_command};
use catalogue::settlement_mails::{Recipient, SettlementScope, UNSUBSCRIBED};
use catalogue::subscriptions::{Settings, State, Subscription};
use catalogue::{Catalogue, CatalogueCommand, KeyId};
use cluster::SYSTEM_GROUP;
use ledger::{BuyerId, EventId, Timestamp};
use people::{HouseId, HouseRole, People, PeopleCommand, Roles};
use serde::{Deserialize, Serialize};
use sha2::{Digest, Sha256};

use super::BackupError;
use super::cluster_state::ClusterState;

/// Persisted as JSON: field names do not change.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub struct Grants {
    /// The time of the system group's last entry.
    at_ms: u64,
    /// The API keys and scanners that are not revoked.
    keys: BTreeSet<u64>,
    /// The webhooks that are enabled, each as the [`receiver_hash`] of its id and URL.
    webhooks: BTreeSet<u64>,
    /// All webhooks, with the generations of their secrets.
    webhook_secrets: Vec<(u128, u128)>,
    /// The [`short_hash`] of each passkey's person and id.
    passkeys: BTreeSet<u64>,
    /// The lower halves of the ids of the sessions that can be renewed.
    sessions: BTreeSet<u64>,
    /// People with their [`Roles::bits`].
    staff: Vec<(u128, u8)>,
    /// Sorted by house and person.
    members: Vec<Membership>,
    /// The [`recipient_hash`] of each recipient of a settlement. `None` in lists of earlier releases.
    settlement_recipients: Option<BTreeSet<u64>>,
    /// The unsubscriptions from settlements: event or tour, whether it is a tour, and the pseudonym of the address.
    #[serde(default)]
    unsubscriptions: BTreeSet<(u128, bool, u128)>,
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
        let fits = |role: &HouseRole| Task::ALL.iter().all(|it| !it.is_of(*role) || is_shared(*it));
        let roles = [self.role, later.role, Cashier, Gate, Numbers];
        // No events means all of them.
        let mut events = if self.events.is_empty() {
            later.events.clone()
        } else {
            self.events.clone()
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

fn short_hash(owner: u128, bytes: &[u8]) -> u64 {
    let hash = Sha256::digest([&owner.to_be_bytes()[..], bytes].concat());
    u64::from_be_bytes(std::array::from_fn(|at| hash[at]))
}

fn receiver_hash(webhook: &Subscription) -> u64 {
    let settings = &webhook.settings;
    let url = [settings.url.0.as_bytes(), &settings.sealed_url[..]].concat();
    short_hash(webhook.id.0, &url)
}

fn recipient_hash(scope: SettlementScope, recipient: &Recipient) -> u64 {
    let person = recipient.person.0.to_be_bytes();
    short_hash(scope.event.0, &[&person[..], &[scope.is_tour.into()]].concat())
}

impl Grants {
    pub(super) fn of(state: &ClusterState) -> Self {
        let (keys, webhooks, webhook_secrets) = state.replicas.catalogue.read(|catalogue, _, _| {
            let valid = catalogue.keys().filter(|(_, it)| it.revoked_at.is_none());
            let all = catalogue.subscriptions().values();
            let enabled = all.clone().filter(|it| it.is_enabled());
            (
                valid.map(|(id, _)| id.0).collect(),
                enabled.map(|it| receiver_hash(it)).collect(),
                all.map(|it| (it.id.0, it.generation)).collect(),
            )
        });
        let (settlement_recipients, unsubscriptions) = state.replicas.catalogue.read(|catalogue, _, _| {
            let lists = catalogue.settlement_mails();
            let hashes = lists.flat_map(|(scope, all)| all.iter().map(move |it| recipient_hash(scope, it)));
            let stopped = catalogue.settlement_unsubscriptions();
            let stopped = stopped.map(|(scope, it)| (scope.event.0, scope.is_tour, it.person.0));
            (Some(hashes.collect()), stopped.collect())
        });
        state.replicas.people.read(|people, _, _| {
            let roles = people.persons().map(|(id, it)| (id.0, it.roles.bits()));
            let members = people.all_members().map(|(house, person, role, member)| Membership {
                house: house.0,
                person: person.0,
                role,
                events: member.events.iter().map(|event| event.0).collect(),
            });
            let (mut passkeys, mut sessions) = (BTreeSet::new(), BTreeSet::new());
            for (id, person) in people.persons() {
                passkeys.extend(person.passkeys.iter().map(|it| short_hash(id.0, &it.id)));
                sessions.extend(people.sessions_of(id).map(|(it, _)| it.0 as u64));
            }
            Self {
                at_ms: state.group(SYSTEM_GROUP).stamped_ms(),
                keys,
                webhooks,
                webhook_secrets,
                passkeys,
                sessions,
                staff: roles.filter(|(_, roles)| *roles != 0).collect(),
                members: members.collect(),
                settlement_recipients,
                unsubscriptions,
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

    /// Withdraws what the lists lack that are later than `state`. It grants nothing. A member who was removed or
    /// demoted is locked instead if their house has no other admin.
    pub(super) fn apply_later(lists: &[Self], state: &mut ClusterState) -> Result<(), BackupError> {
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
            let catalogue = &state.replicas.catalogue;
            for command in catalogue.read(|catalogue, _, _| list.rotations(catalogue, at_ms)) {
                state.append(encode_command(&command))?;
            }
            for &(event, is_tour, person) in list.unsubscriptions.difference(&restored.unsubscriptions) {
                let event = EventId(event);
                state.append(encode_command(&CatalogueCommand::RecordSettlementMailed {
                    scope: SettlementScope { event, is_tour },
                    person: BuyerId(person),
                    morning: UNSUBSCRIBED,
                    is_last: true,
                }))?;
            }
            let catalogue = &state.replicas.catalogue;
            for command in catalogue.read(|catalogue, _, _| list.removed_recipients(catalogue)) {
                state.append(encode_command(&command))?;
            }
            let people = &state.replicas.people;
            for command in people.read(|people, _, _| list.ended_sign_ins(people)) {
                state.append(encode_people_command(None, &command))?;
            }
            let people = &state.replicas.people;
            for command in people.read(|people, _, _| list.changes_of(&restored, people)) {
                state.append(encode_people_command(None, &command))?;
            }
            let members = Self::of(state).members;
            for (member, _) in list.withdrawals(&members) {
                kept_admins.insert((HouseId(member.house), BuyerId(member.person)));
            }
            kept_admins.extend(state.replicas.people.read(|people, _, _| list.former_founders(people)));
        }
        for (house, person) in kept_admins {
            state.replicas.lock_admin(house, person);
        }
        Ok(())
    }

    /// The founders who are alone in a house, and so have no record, but are not among its admins in this list.
    fn former_founders(&self, people: &People) -> Vec<(HouseId, BuyerId)> {
        let houses = BTreeSet::from_iter(self.members.iter().map(|it| HouseId(it.house)));
        let founders = people.persons().map(|(id, _)| (people.own_house(id), id));
        let former = founders.filter(|&(house, person)| {
            let is_admin =
                |it: &Membership| (it.house, it.person, it.role) == (house.0, person.0, HouseRole::Everything);
            houses.contains(&house) && people.members(house).next().is_none() && !self.members.iter().any(is_admin)
        });
        former.collect()
    }

    /// The commands that disable the webhooks that this list lacks, or has with another URL. An admin can enable them
    /// again.
    fn disablings(&self, catalogue: &Catalogue) -> Vec<CatalogueCommand> {
        let all = catalogue.subscriptions().values();
        let withdrawn = all.filter(|it| it.is_enabled() && !self.webhooks.contains(&receiver_hash(it)));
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

    /// The commands that give webhooks the secrets of this list. The earlier secret expires as if it was rotated at
    /// `at_ms`.
    fn rotations(&self, catalogue: &Catalogue, at_ms: u64) -> Vec<CatalogueCommand> {
        let rotations = catalogue.subscriptions().values().filter_map(|it| {
            let &(_, generation) = self.webhook_secrets.iter().find(|(id, _)| *id == it.id.0)?;
            (generation != it.generation).then_some(CatalogueCommand::RotateSecret {
                subscription: it.id,
                generation,
                at: Timestamp(at_ms),
            })
        });
        rotations.collect()
    }

    /// The commands that remove the recipients of settlements whom this list lacks.
    fn removed_recipients(&self, catalogue: &Catalogue) -> Vec<CatalogueCommand> {
        let changes = catalogue.settlement_mails().filter_map(|(scope, known)| {
            let listed = self.settlement_recipients.as_ref()?;
            let mut recipients = known.to_vec();
            recipients.retain(|it| listed.contains(&recipient_hash(scope, it)));
            (recipients != known).then(|| CatalogueCommand::SetSettlementRecipients {
                scope,
                replaces: known.iter().map(|it| it.person).collect(),
                recipients,
            })
        });
        changes.collect()
    }

    /// The commands that remove the passkeys and end the sessions that this list lacks.
    fn ended_sign_ins(&self, people: &People) -> Vec<PeopleCommand> {
        let mut commands = Vec::new();
        for (person, record) in people.persons() {
            for passkey in &record.passkeys {
                if !self.passkeys.contains(&short_hash(person.0, &passkey.id)) {
                    let id = passkey.id.clone();
                    commands.push(PeopleCommand::RemovePasskey { person, id });
                }
            }
            for (session, known) in people.sessions_of(person) {
                // Expired sessions need no command, and fronts would have to load them all as ended ones.
                if known.until.0 > self.at_ms && !self.sessions.contains(&(session.0 as u64)) {
                    commands.push(PeopleCommand::EndSession { session });
                }
            }
        }
        commands
    }

    /// Those of `members` whom this list lacks or gives only a part of their rights, each with what is left of them.
    fn withdrawals<'a>(&self, members: &'a [Membership]) -> Vec<(&'a Membership, Option<Membership>)> {
        let mut withdrawn = Vec::new();
        for member in members {
            let id = |it: &Membership| (it.house, it.person);
            let later = self.members.binary_search_by_key(&id(member), id);
            let left = later.ok().and_then(|at| member.shared_with(&self.members[at]));
            if left.as_ref() != Some(member) {
                withdrawn.push((member, left));
            }
        }
        // Removals first: if one admin has to stay, it is one who still belongs to the house.
        withdrawn.sort_by_key(|(_, later)| later.is_some());
        withdrawn
    }

    /// The commands that withdraw from the staff and members of `restored`, which describes `people`, what this list
    /// lacks.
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
    use base::auth::rights::{is_admin, runs_doors, runs_shop};
    use bytes::Bytes;
    use catalogue::EventRecord;
    use ledger::{Money, ShardId, examples};
    use people::secrets::{PeopleSecrets, Purpose};
    use people::{Invitation, StaffRole};
    use raft_node::Stamp;
    use raft_node::backup::{LogEntry, LogPosition};

    use super::*;
    use crate::backup::Access;
    use crate::backup::restore::{audit_entry, raise};

    /// A raised state whose last entry is at 1 ms.
    fn empty_state() -> ClusterState {
        let mut state = ClusterState::empty(0);
        let (at, stamp) = (
            LogPosition { term: 1, index: 0 },
            Stamp {
                at_ms: 1,
                draw: [0; 32],
            },
        );
        let first = encode_command(&CatalogueCommand::FixShards { shards: 1 });
        state
            .apply(SYSTEM_GROUP, &LogEntry::with_command(at, stamp, first))
            .expect("the first entry");
        let entry = audit_entry(uuid::Uuid::max(), "test", String::new());
        raise(&mut state, &entry).expect("raised");
        state
    }

    #[test]
    fn an_unsubscription_from_settlements_is_repeated_even_if_the_state_lacks_the_recipient() {
        let section = examples::section(ShardId(1), examples::seated(2, 3), Money(100));
        let create = CatalogueCommand::CreateEvent(Box::new(EventRecord {
            plan: examples::event(EventId(7), vec![section]),
            name: "Show".to_owned(),
            venue: "Hall".to_owned(),
            section_names: vec!["Stalls".to_owned()],
            organizer: 1,
            created_at: Timestamp(0),
            details: Default::default(),
            request_hash: None,
        }));
        let scope = SettlementScope {
            event: EventId(7),
            is_tour: false,
        };
        let recipient = |person| Recipient {
            person: BuyerId(person),
            mailbox: BuyerId(person),
            contact: Bytes::from_static(b"contact"),
            mailed_until: Timestamp(0),
        };
        let add = CatalogueCommand::SetSettlementRecipients {
            scope,
            replaces: Vec::new(),
            recipients: vec![recipient(1), recipient(2)],
        };
        let unsubscribe = |person| CatalogueCommand::RecordSettlementMailed {
            scope,
            person: BuyerId(person),
            morning: UNSUBSCRIBED,
            is_last: true,
        };
        let (mut restored, mut lost) = (empty_state(), empty_state());
        for command in [create, add] {
            restored.append(encode_command(&command)).expect("applied");
            lost.append(encode_command(&command)).expect("applied");
        }
        for person in [2, 3] {
            lost.append(encode_command(&unsubscribe(person))).expect("applied");
        }
        let later = Grants {
            at_ms: 2,
            ..Grants::of(&lost)
        };
        Grants::apply_later(&[later], &mut restored).expect("applied");
        restored.replicas.catalogue.read(|catalogue, _, _| {
            assert_eq!(catalogue.settlement_recipients(scope), [recipient(1)]);
            for person in [2, 3] {
                let refused = catalogue.unsubscribed_recipient(scope, &[recipient(person)]);
                assert_eq!(refused, Some(BuyerId(person)), "the house cannot add them again");
            }
        });
    }

    #[test]
    fn a_founder_who_has_handed_over_a_house_does_not_get_it_back() {
        let (house, founder) = (HouseId(1), BuyerId(1));
        let secrets = PeopleSecrets::new(|_| [1; 32]);
        let profile = secrets.seal(Purpose::Profile, [0; 12], br#"{"email": "olga@example.org"}"#);
        let set_roles = |roles| PeopleCommand::SetRoles {
            person: founder,
            roles,
            profile: profile.clone(),
        };
        let organizer = Roles::default().with(StaffRole::Organizer);
        let appoint = set_roles(organizer.with(StaffRole::Operator));
        let invite = PeopleCommand::Invite(Box::new(Invitation {
            house,
            founder,
            founder_contact: Bytes::new(),
            person: BuyerId(2),
            revision: 0,
            role: HouseRole::Gate,
            events: Vec::new(),
            contact: Bytes::new(),
            mail: Bytes::new(),
        }));
        let has_access = |state: &ClusterState| {
            state.replicas.people.read(|people, _, _| {
                runs_doors(people, house, EventId(7), founder)
                    || is_admin(people, house, founder, true)
                    || state.replicas.catalogue.read(|it, _, _| runs_shop(people, it, founder))
            })
        };
        for commands in [vec![&appoint], vec![&appoint, &invite]] {
            let mut state = empty_state();
            for command in commands {
                state.append(encode_people_command(None, command)).expect("applied");
            }
            assert!(has_access(&state));
            let successor = Membership {
                house: house.0,
                person: 3,
                role: HouseRole::Everything,
                events: Vec::new(),
            };
            let later = Grants {
                at_ms: 2,
                members: vec![successor],
                ..Grants::of(&state)
            };
            Grants::apply_later(&[later], &mut state).expect("applied");
            let access = Access::of(&state, &secrets);
            assert_eq!(access.locked.len(), 1, "{access}");
            assert!(
                access.locked[0].starts_with("\"olga@example.org\" is locked out of house "),
                "{access}"
            );
            assert!(access.members.is_empty(), "{access}");
            assert!(!has_access(&state));
            assert_eq!(state.replicas.people.read(|it, _, _| it.check_invariants()), Ok(()));
            for roles in [organizer, organizer.with(StaffRole::Gate), Roles::default()] {
                state
                    .append(encode_people_command(None, &set_roles(roles)))
                    .expect("applied");
                assert!(!has_access(&state), "{roles:?}");
            }
            state.append(encode_people_command(None, &appoint)).expect("applied");
            assert!(has_access(&state), "an operator can unlock the house");
        }
    }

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
