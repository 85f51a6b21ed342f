//! The list of people whose data was erased and of revoked consents to news, kept outside of backups.
//!
//! A backup contains the data of everyone who had not been erased when it was taken. A restore therefore applies the
//! newest list, so that the restored cluster does not have data that a person has had erased, or a consent that they
//! have revoked.

use std::path::Path;

use catalogue::codec::encode_people_command;
use catalogue::text;
use ledger::{BuyerId, OrderId, Timestamp};
use people::address::Address;
use people::secrets::{PeopleSecrets, Purpose};
use people::{HouseId, People, PeopleCommand, Revocation};
use sale::orders::recipient::MailTo;
use sale::orders::reservation::is_offer;
use server::admin::ErasedEntry;
use server::durable_file::{self, PUBLIC};

use super::BackupError;
use super::cluster_state::ClusterState;
use crate::admin_client::AdminClient;

/// Entries in one command, which may have 1 MiB.
const PER_COMMAND_MAX: usize = 10_000;

#[derive(Clone)]
pub struct ErasedPeople(Vec<ErasedEntry>);

impl ErasedPeople {
    /// The present list of a running cluster.
    pub async fn fetch(admin: &str) -> Result<Self, BackupError> {
        let client = AdminClient::new(admin)?;
        Ok(Self(client.get_json("/admin/erased?revocations=true").await?))
    }

    /// The list that a state has itself.
    pub(super) fn of(state: &ClusterState) -> Self {
        let people = &state.replicas.people;
        Self(people.read(|it, _, _| ErasedEntry::list(it.erased().collect(), it.revocations().collect())))
    }

    /// Reads a list that [`Self::write`] wrote. `none` is an empty one.
    pub fn read(path: &Path) -> Result<Self, BackupError> {
        if path == Path::new("none") {
            return Ok(Self(Vec::new()));
        }
        let text = std::fs::read(path).map_err(BackupError::file(path))?;
        serde_json::from_slice(&text).map(Self).map_err(|error| {
            BackupError::Invalid(format!(
                "{}: this is not a list from `usher backup erased`: {error}",
                path.display()
            ))
        })
    }

    /// Replaces the file at `path` atomically and durably.
    pub fn write(&self, path: &Path) -> Result<(), BackupError> {
        let text = serde_json::to_vec_pretty(&self.0).expect("a list of texts");
        durable_file::replace_from(path, text.as_slice(), PUBLIC).map_err(BackupError::file(path))
    }

    /// Every entry of any of the lists, with the latest time of each erasure and revocation.
    pub(super) fn union(lists: Vec<Self>) -> Self {
        let mut all: Vec<ErasedEntry> = lists.into_iter().flat_map(|list| list.0).collect();
        all.sort_by(|a, b| (subject(a), time(b)).cmp(&(subject(b), time(a))));
        all.dedup_by(|a, b| subject(a) == subject(b));
        Self(all)
    }

    /// The number of erased people.
    pub fn len(&self) -> usize {
        let is_person = |entry: &&ErasedEntry| matches!(entry, ErasedEntry::Person(_));
        self.0.iter().filter(is_person).count()
    }

    /// Whether no person is erased.
    pub fn is_empty(&self) -> bool {
        self.len() == 0
    }

    /// Erases these people and revokes these consents in a state that was read from a backup.
    pub(super) fn apply(&self, state: &mut ClusterState, secrets: &PeopleSecrets) -> Result<(), BackupError> {
        let invalid = || BackupError::Invalid("the list of erased people has an invalid entry".to_owned());
        let id = |id: &str| text::parse_id(id).ok_or_else(invalid);
        let (mut erased, mut revoked) = (Vec::new(), Vec::new());
        for entry in &self.0 {
            let (person, house) = subject(entry);
            let person = BuyerId(id(person)?);
            let at = text::parse_time(time(entry)).ok_or_else(invalid)?;
            match house.map(id).transpose()?.map(HouseId) {
                None => erased.push((person, at)),
                Some(house) => revoked.push(Revocation { house, person, at }),
            }
        }
        // A backup from below cluster version 7 has no consents, and would refuse the command.
        state.replicas.people.read(|people, _, _| {
            revoked.retain(|it| people.consent(it.house, it.person).is_some());
        });
        let kept = state
            .replicas
            .people
            .read(|people, _, _| corrections(state, people, secrets, &erased));
        let erased = erased.chunks(PER_COMMAND_MAX).map(<[_]>::to_vec);
        let erasures = erased.map(|erased| PeopleCommand::EraseAgain { erased });
        let revoked = revoked.chunks(PER_COMMAND_MAX).map(<[_]>::to_vec);
        let revocations = revoked.map(|revocations| PeopleCommand::RevokeAgain { revocations });
        for command in erasures.chain(revocations) {
            state.append(encode_people_command(None, &command))?;
        }
        for (person, order, command) in kept {
            let is_deleted = |people: &People, _, _| people.order_file(person, order).is_none();
            if state.replicas.people.read(is_deleted) {
                state.append(encode_people_command(None, &command))?;
            }
        }
        Ok(())
    }
}

/// The commands that store the addresses of other customers again. As in a running cluster, they survive the erasure of
/// a buyer whose address a clerk has entered by mistake. Each order has two: the second is for a house above its share.
fn corrections(
    state: &ClusterState,
    people: &People,
    secrets: &PeopleSecrets,
    erased: &[(BuyerId, Timestamp)],
) -> Vec<(BuyerId, OrderId, PeopleCommand)> {
    let house_of_clerk = |id: OrderId| {
        let shard = state.replicas.ledgers.get(id.home())?;
        let order = shard.read(|ledger, _, _| ledger.order(id).cloned())?;
        if !order.is_by_office() || is_offer(people, &order) {
            return None;
        }
        let events = &state.replicas.catalogue;
        events.read(|it, _, _| it.event(order.event).map(|event| HouseId(event.organizer)))
    };
    let mut commands = Vec::new();
    for &(person, _) in erased {
        for (order, file) in people.order_files_of(person) {
            if let Some(plain) = secrets.open(Purpose::MailTo, &file.mail_to)
                && let Ok(entered) = serde_json::from_slice::<MailTo>(&plain)
                && (entered.is_erased
                    || Address::parse(&entered.email).is_some_and(|it| secrets.person_id(&it) != person))
                && let Some(house) = house_of_clerk(order)
            {
                let store = PeopleCommand::SetMailTo {
                    person,
                    order,
                    address: file.mail_to.clone(),
                    until: file.until,
                };
                let command = Box::new(store.clone());
                commands.push((person, order, PeopleCommand::ForHouse { house, command }));
                commands.push((person, order, store));
            }
        }
    }
    commands
}

/// The id of the person, and for a revocation that of the house.
fn subject(entry: &ErasedEntry) -> (&str, Option<&str>) {
    match entry {
        ErasedEntry::Person(it) => (&it.person_id, None),
        ErasedEntry::Consent(it) => (&it.person_id, Some(&it.house_id)),
    }
}

fn time(entry: &ErasedEntry) -> &str {
    match entry {
        ErasedEntry::Person(it) => &it.erased_at,
        ErasedEntry::Consent(it) => &it.revoked_at,
    }
}
