//! Members as other members see them: with the invited email address. An invitation must not reveal whether that
//! address has an account, or its owner's name.

use api_types::houses::MemberView;
use base::Context;
use base::auth::rights::role_name;
use base::identity::{Caller, Role};
use bytes::Bytes;
use catalogue::backend::read_people;
use catalogue::text;
use ledger::{BuyerId, EventId};
use people::secrets::Purpose;
use people::{HouseId, HouseRole, Member};
use serde::{Deserialize, Serialize};

/// A member's contact details, as other members see them.
#[derive(Default, Serialize, Deserialize)]
pub(super) struct Contact {
    pub email: Option<String>,
    pub name: Option<String>,
}

/// The only member of a house without recorded members.
pub(super) fn founder(caller: &Caller, house: HouseId) -> BuyerId {
    match caller.role {
        Role::Organizer => caller.person,
        _ => BuyerId(house.0),
    }
}

/// A member as the store has it.
pub struct StoredMember {
    pub person: BuyerId,
    role: HouseRole,
    events: Option<Vec<EventId>>,
    revision: u64,
    contact: Bytes,
}

pub fn members_of(context: &Context, caller: &Caller, house: HouseId) -> Vec<StoredMember> {
    read_people(&*context.backend, |people, _| {
        let found = |person: BuyerId, role, contact| StoredMember {
            person,
            role,
            events: people.member_events(house, person).map(Vec::from),
            revision: people.member_revision(house, person),
            contact,
        };
        let of_record =
            |(person, role, member): (BuyerId, HouseRole, &Member)| found(person, role, member.contact.clone());
        let members: Vec<StoredMember> = people.members(house).map(of_record).collect();
        if members.is_empty() {
            let founder = founder(caller, house);
            vec![found(founder, HouseRole::Everything, Bytes::new())]
        } else {
            members
        }
    })
}

/// The recorded members with their roles and invited addresses, for operators.
pub fn member_addresses(context: &Context, house: HouseId) -> Vec<(BuyerId, HouseRole, Option<String>)> {
    read_people(&*context.backend, |people, _| {
        let members = people
            .members(house)
            .map(|(person, role, member)| (person, role, open_contact(context, &member.contact).email));
        members.collect()
    })
}

pub(super) fn view_of_member(context: &Context, caller: &Caller, found: &StoredMember) -> MemberView {
    let is_you = found.person == caller.person;
    let Contact { email, name } = if is_you {
        invited_contact(context, caller)
    } else {
        open_contact(context, &found.contact)
    };
    let ids = |events: &[EventId]| events.iter().map(|event| text::id(event.0)).collect();
    MemberView {
        member_id: text::id(found.person.0),
        email,
        name,
        role: role_name(found.role).to_owned(),
        events: found.events.as_deref().map(ids),
        revision: found.revision,
        is_you,
    }
}

/// The contact details that the caller discloses by inviting others: a person's profile, or the name of a program's
/// key.
pub(super) fn invited_contact(context: &Context, caller: &Caller) -> Contact {
    let key = caller.key.and_then(|key| context.backend.api_key(key));
    let person = read_people(&*context.backend, |people, _| people.person(caller.person).cloned());
    let profile = person.and_then(|person| context.open_profile(&person.profile).ok());
    match profile {
        Some(profile) => Contact {
            email: Some(profile.email),
            name: profile.name,
        },
        None => Contact {
            email: None,
            name: key.map(|key| key.name),
        },
    }
}

pub(super) fn seal_contact(context: &Context, contact: &Contact) -> Bytes {
    let plain = serde_json::to_vec(contact).expect("texts can be written as JSON");
    let secrets = &context.config.people;
    secrets.seal(Purpose::Member, context.random_bytes(), &plain)
}

fn open_contact(context: &Context, sealed: &[u8]) -> Contact {
    let plain = context.config.people.open(Purpose::Member, sealed);
    let contact = plain.and_then(|plain| serde_json::from_slice(&plain).ok());
    contact.unwrap_or_default()
}
