//! Members of a house: invitations, roles and removal.

use api_types::houses::{InvitationRequest, MemberChange, MemberList, MemberView};
use api_types::problem::{Code, Problem};
use catalogue::backend::{SYSTEM, read_people};
use catalogue::{AuditEntry, text};
use ledger::{BuyerId, EventId};
use people::address::Address;
use people::{HouseId, Invitation, PeopleCommand};

use super::member_events;
use super::member_view::{Contact, founder};
use crate::auth::rights::role_named;
use crate::auth::{AuditContext, Caller, ChosenHouse, Task};
use crate::{Context, rejections};

const ROLES: &str = "everything, sale, box_office, gate or numbers";

/// The members of the house.
pub async fn list(
    context: &Context,
    caller: Caller,
    chosen: ChosenHouse,
) -> Result<MemberList, Problem> {
    caller.require_all_events()?;
    let house = context.rights(&caller).house(chosen, Task::House)?;
    context.catch_up_with_members().await?;
    let members = context.members(&caller, house).into_iter();
    let members = members.map(|found| context.member_view(&caller, &found));
    Ok(MemberList {
        members: members.collect(),
    })
}

/// Invites somebody by e-mail.
pub async fn invite(
    context: &Context,
    caller: Caller,
    chosen: ChosenHouse,
    audit: AuditContext,
    request: InvitationRequest,
) -> Result<MemberView, Problem> {
    caller.require_all_events()?;
    let house = context.rights(&caller).house(chosen, Task::House)?;
    let address =
        Address::typed(&request.email).map_err(|why| Problem::field("email", why.to_string()))?;
    let role = role_named(&request.role).ok_or_else(|| Problem::field("role", ROLES))?;
    context.catch_up_with_members().await?;
    let name = context.house_name(house).ok_or_else(|| {
        let detail = "the invitation names the house: PATCH /api/v1/house";
        Problem::new(Code::HOUSE_NAMELESS, detail)
    })?;
    let person = context.config.people.person_id(&address);
    let contact = Contact {
        email: Some(address.to_string()),
        name: None,
    };
    let invitation = Invitation {
        house,
        founder: founder(&caller, house),
        founder_contact: context.seal_contact(&context.contact_of(&caller)),
        person,
        revision: context.member_revision(house, person),
        role,
        events: member_events::of_invitation(context, house, role, &request)?,
        contact: context.seal_contact(&contact),
        mail: context.invitation_mail(person, &address, &name, role, request.language),
    };
    let about = audit_details((house, person), &request.role, &invitation.events);
    let entry = audit.entry(context, "house.invite", about);
    context.revoke_orphaned_scanners(&audit, house).await?;
    context
        .change_members(house, entry, PeopleCommand::Invite(Box::new(invitation)))
        .await?;
    let member = context.member(&caller, house, person)?;
    Ok(member)
}

/// Gives a member another role, or other events.
pub async fn change(
    context: &Context,
    caller: Caller,
    chosen: ChosenHouse,
    audit: AuditContext,
    id: &str,
    request: MemberChange,
) -> Result<MemberView, Problem> {
    caller.require_all_events()?;
    let house = context.rights(&caller).house(chosen, Task::House)?;
    let role = role_named(&request.role).ok_or_else(|| Problem::field("role", ROLES))?;
    let person = text::parse_id(id).map(BuyerId).ok_or_else(unknown)?;
    let present = context.current_revision(house, person).await?;
    let events = member_events::of_change(context, (house, person), role, &request)?;
    let about = audit_details((house, person), &request.role, &events);
    let command = PeopleCommand::ChangeMember {
        house,
        person,
        revision: request.revision.unwrap_or(present),
        role,
        events,
    };
    let entry = audit.entry(context, "house.member", about);
    context.revoke_orphaned_scanners(&audit, house).await?;
    context.change_members(house, entry, command).await?;
    context.member(&caller, house, person)
}

/// Removes a member, who loses access with the next request.
pub async fn remove(
    context: &Context,
    caller: Caller,
    chosen: ChosenHouse,
    audit: AuditContext,
    id: &str,
) -> Result<(), Problem> {
    caller.require_all_events()?;
    let person = text::parse_id(id).map(BuyerId).ok_or_else(unknown)?;
    let task = match person == caller.person {
        true => Task::Figures,
        false => Task::House,
    };
    let house = context.rights(&caller).house_of_member(chosen, task)?;
    let about = format!("{} {}", text::id(house.0), text::id(person.0));
    let entry = audit.entry(context, "house.remove", about);
    let command = PeopleCommand::RemoveMember {
        house,
        person,
        revision: context.current_revision(house, person).await?,
    };
    context.change_members(house, entry, command).await?;
    Ok(())
}

fn audit_details((house, person): (HouseId, BuyerId), role: &str, events: &[EventId]) -> String {
    let member = format!("{} {} {role}", text::id(house.0), text::id(person.0));
    match events.len() {
        0 => member,
        count => format!("{member}, events: {count}"),
    }
}

fn unknown() -> Problem {
    Problem::new(Code::MEMBER_UNKNOWN, "somebody may have removed them")
}

impl Context {
    pub fn member(
        &self,
        caller: &Caller,
        house: HouseId,
        person: BuyerId,
    ) -> Result<MemberView, Problem> {
        let mut members = self.members(caller, house).into_iter();
        let found = members.find(|found| found.person == person);
        let view = found.map(|found| self.member_view(caller, &found));
        view.ok_or_else(unknown)
    }

    /// Waits until this node has everything that others have acknowledged.
    async fn catch_up_with_members(&self) -> Result<(), Problem> {
        let deadline = self.config.limits.deadline;
        Ok(self.backend.catch_up(SYSTEM, deadline).await?)
    }

    fn member_revision(&self, house: HouseId, person: BuyerId) -> u64 {
        read_people(&*self.backend, |people, _| {
            people.member_revision(house, person)
        })
    }

    async fn current_revision(&self, house: HouseId, person: BuyerId) -> Result<u64, Problem> {
        self.catch_up_with_members().await?;
        Ok(self.member_revision(house, person))
    }

    /// Proposes a change of a house's members, and waits until this node has applied it.
    async fn change_members(
        &self,
        house: HouseId,
        entry: AuditEntry,
        command: PeopleCommand,
    ) -> Result<(), Problem> {
        let outcome = self.propose_for(Some(house), Some(entry), command).await?;
        let refused = |rejection| rejections::people(rejection, self.backend.now());
        outcome.map_err(refused)?;
        self.catch_up_with_members().await
    }
}
