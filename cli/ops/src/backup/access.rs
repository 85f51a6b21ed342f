//! The list of everyone who has access to a restored state. Removals that no scheduled backup has recorded are lost,
//! and only the operator can know them.

use std::fmt;

use base::identity::{Role, key};
use catalogue::{Catalogue, KeyId, KeyRecord, text};
use ledger::{BuyerId, Timestamp};
use people::secrets::{PeopleSecrets, Purpose};
use people::{HouseId, HouseRole, People};
use serde::Deserialize;

use super::cluster_state::ClusterState;

/// One line for each holder of access.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Access {
    pub staff: Vec<String>,
    /// Members of houses.
    pub members: Vec<String>,
    /// The admins who are locked out of their house, and so have no access to it.
    pub locked: Vec<String>,
    pub keys: Vec<String>,
    pub scanners: Vec<String>,
    pub webhooks: Vec<String>,
}

/// The fields that profiles and members' contacts have in common.
#[derive(Deserialize)]
struct Contact {
    email: Option<String>,
    name: Option<String>,
}

impl Access {
    /// Keys that had expired at the state's last entry are left out.
    pub(crate) fn of(state: &ClusterState, secrets: &PeopleSecrets) -> Self {
        let now = Timestamp(state.group(cluster::SYSTEM_GROUP).stamped_ms());
        let mut access = Self::default();
        state.replicas.people.read(|people, _, _| {
            access.add_staff(people, secrets);
            state.replicas.catalogue.read(|catalogue, _, _| {
                access.add_members(people, catalogue, secrets);
                access.add_programs(catalogue, now);
            });
        });
        access
    }

    fn add_staff(&mut self, people: &People, secrets: &PeopleSecrets) {
        for (id, person) in people.persons() {
            let roles: Vec<&str> = person.roles.iter().map(|role| Role::of_staff(role).name()).collect();
            if !roles.is_empty() {
                let name = name_of(id, secrets.open(Purpose::Profile, &person.profile));
                self.staff.push(format!("{name}: {}", roles.join(", ")));
            }
        }
    }

    fn add_members(&mut self, people: &People, catalogue: &Catalogue, secrets: &PeopleSecrets) {
        for (house, id, role, member) in people.all_members() {
            // A founder who was alone in their house has no contact.
            let profile = || secrets.open(Purpose::Profile, &people.person(id)?.profile);
            let name = name_of(id, secrets.open(Purpose::Member, &member.contact).or_else(profile));
            let (role, house) = (role_label(role), house_name(catalogue, house));
            if member.is_locked {
                self.locked.push(format!("{name} is locked out of {house}"));
            } else {
                self.members.push(format!("{name}: {role}, in {house}"));
            }
        }
    }

    fn add_programs(&mut self, catalogue: &Catalogue, now: Timestamp) {
        // Webhooks and scanners end with the key that has set them up.
        let lasts = |key: Option<KeyId>| key.is_none_or(|id| catalogue.key(id).is_some_and(|it| it.is_valid_at(now)));
        let is_valid = |key: &KeyRecord| key.is_valid_at(now) && lasts(key.set_up_by_key);
        for (id, record) in catalogue.keys().filter(|(_, record)| is_valid(record)) {
            let event = record
                .event
                .map_or(String::new(), |event| format!(" for event {}", text::id(event.0)));
            let house = record
                .house
                .map_or(String::new(), |house| format!(" of {}", house_name(catalogue, house)));
            let until = record
                .expires_at
                .map_or(String::new(), |end| format!(" until {}", text::time(end)));
            let line = format!(
                "{id} {:?}: {}{event}{house}{until}",
                record.name,
                key::role(record.role).name()
            );
            if record.is_scanner() {
                self.scanners.push(line);
            } else {
                self.keys.push(line);
            }
        }
        for webhook in catalogue
            .subscriptions()
            .values()
            .filter(|it| it.is_enabled() && lasts(it.settings.key))
        {
            // The URL can contain a token.
            let (id, house) = (text::id(webhook.id.0), house_name(catalogue, webhook.house));
            self.webhooks
                .push(format!("{id} {:?} of {house}", webhook.settings.description));
        }
    }
}

/// The email address, or else the name or the id. Quoted, because users have typed it.
fn name_of(person: BuyerId, contact: Option<impl AsRef<[u8]>>) -> String {
    let contact = contact.and_then(|plain| serde_json::from_slice::<Contact>(plain.as_ref()).ok());
    let name = contact.and_then(|it| it.email.filter(|email| !email.is_empty()).or(it.name));
    name.map_or_else(|| format!("person {}", text::id(person.0)), |name| format!("{name:?}"))
}

fn role_label(role: HouseRole) -> &'static str {
    match role {
        HouseRole::Everything => "admin",
        HouseRole::Sale => "sales",
        HouseRole::BoxOffice => "box office",
        HouseRole::Cashier => "cashier",
        HouseRole::Gate => "doors",
        HouseRole::Numbers => "reports only",
    }
}

fn house_name(catalogue: &Catalogue, house: HouseId) -> String {
    let known = catalogue.house(house).filter(|known| !known.name.is_empty());
    let name = known.map_or(String::new(), |known| format!(" {:?}", known.name));
    format!("house {}{name}", text::id(house.0))
}

impl fmt::Display for Access {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        for line in &self.locked {
            writeln!(
                f,
                "WARNING: {line}, as an admin who was removed, demoted or erased. If the house has no other admin, an \
                 operator can invite one (docs/operators/restore-reference.md#access)"
            )?;
        }
        let kinds = [
            ("staff", &self.staff),
            ("member", &self.members),
            ("API key", &self.keys),
            ("scanner", &self.scanners),
            ("webhook", &self.webhooks),
        ];
        if kinds.iter().all(|(_, lines)| lines.is_empty()) {
            return f.write_str("ACCESS: this state has no staff, members of houses, API keys, scanners or webhooks");
        }
        f.write_str(
            "ACCESS: these have access, even if it was withdrawn after the last scheduled backup. Withdraw it again before you resume \
             (docs/operators/restore.md, \"Check who has access\"):",
        )?;
        for (kind, lines) in kinds {
            lines.iter().try_for_each(|line| write!(f, "\n  {kind} {line}"))?;
        }
        Ok(())
    }
}
