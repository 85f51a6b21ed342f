//! Members of a house: invitations, roles and removal.

use after_sale::admin_mail::{SensitiveChange, announce};
use after_sale::gate::scanners::revoke_orphaned_scanners;
use api_types::houses::{InvitationRequest, MemberChange, MemberList, MemberView};
use api_types::problem::{Code, Problem};
use base::auth::rights::role_named;
use base::auth::{AuditContext, ChosenHouse, Task};
use base::identity::Caller;
use base::{Context, rejections};
use catalogue::backend::{SYSTEM, read_people};
use catalogue::{AuditEntry, text};
use ledger::{BuyerId, EventId};
use people::{HouseId, HouseRole, Invitation, PeopleCommand};

use super::invitation::invitation_mail;
use super::member_events;
use super::member_view::{Contact, founder, invited_contact, members_of, seal_contact, view_of_member};
use super::own::house_name;

const ROLES: &str = "everything, sale, box_office, cashier, gate or numbers";

/// The members of the house.
pub async fn list(context: &Context, caller: Caller, chosen: ChosenHouse) -> Result<MemberList, Problem> {
    caller.require_all_events()?;
    let house = context.rights(&caller).house(chosen, Task::House)?;
    catch_up_with_members(context).await?;
    let members = members_of(context, &caller, house).into_iter();
    let members = members.map(|found| view_of_member(context, &caller, &found));
    Ok(MemberList {
        members: members.collect(),
    })
}

/// Invites a new member by email.
pub async fn invite(
    context: &Context,
    caller: Caller,
    chosen: ChosenHouse,
    audit: AuditContext,
    request: InvitationRequest,
) -> Result<MemberView, Problem> {
    caller.require_all_events()?;
    let house = context.rights(&caller).house(chosen, Task::House)?;
    let address = context
        .recipient(&request.email)
        .map_err(|why| Problem::field("email", why.to_string()))?;
    let role = role_named(&request.role).ok_or_else(|| Problem::field("role", ROLES))?;
    catch_up_with_members(context).await?;
    let name = house_name(context, house).ok_or_else(|| {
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
        founder_contact: seal_contact(context, &invited_contact(context, &caller)),
        person,
        revision: member_revision(context, house, person),
        role,
        events: member_events::of_invitation(context, house, role, &request)?,
        contact: seal_contact(context, &contact),
        mail: invitation_mail(context, person, &address, &name, role, request.language),
    };
    if role == HouseRole::Everything && member_of(context, &caller, house, person).is_err() {
        let change = SensitiveChange::NewAdmin(address.to_string());
        announce(context, &caller, house, change).await?;
    }
    let about = audit_details(house, person, &request.role, &invitation.events);
    let entry = audit.entry(context, "house.invite", about);
    revoke_orphaned_scanners(context, &audit, house).await?;
    change_members(context, house, entry, PeopleCommand::Invite(Box::new(invitation))).await?;
    let member = member_of(context, &caller, house, person)?;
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
    let present = current_revision(context, house, person).await?;
    let events = member_events::of_change(context, house, person, role, &request)?;
    announce_role(context, &caller, house, person, Some(role)).await?;
    let about = audit_details(house, person, &request.role, &events);
    let command = PeopleCommand::ChangeMember {
        house,
        person,
        revision: request.revision.unwrap_or(present),
        role,
        events,
    };
    let entry = audit.entry(context, "house.member", about);
    revoke_orphaned_scanners(context, &audit, house).await?;
    change_members(context, house, entry, command).await?;
    member_of(context, &caller, house, person)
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
    let task = if person == caller.person {
        Task::Figures
    } else {
        Task::House
    };
    let house = context.rights(&caller).house_of_member(chosen, task)?;
    let about = format!("{} {}", text::id(house.0), text::id(person.0));
    let entry = audit.entry(context, "house.remove", about);
    let command = PeopleCommand::RemoveMember {
        house,
        person,
        revision: current_revision(context, house, person).await?,
    };
    announce_role(context, &caller, house, person, None).await?;
    change_members(context, house, entry, command).await?;
    Ok(())
}

/// Sends the admins a notice if another member is about to become or to stop being one. `role` is `None` for a removal.
async fn announce_role(
    context: &Context,
    caller: &Caller,
    house: HouseId,
    person: BuyerId,
    role: Option<HouseRole>,
) -> Result<(), Problem> {
    let member = member_of(context, caller, house, person).ok();
    let Some(member) = member.filter(|it| !it.is_you) else {
        return Ok(());
    };
    let name = member.email.or(member.name).unwrap_or(member.member_id);
    let roles = [role_named(&member.role), role];
    match roles.map(|role| role == Some(HouseRole::Everything)) {
        [false, true] => announce(context, caller, house, SensitiveChange::NewAdmin(name)).await,
        [true, false] => {
            let announced = announce(context, caller, house, SensitiveChange::FormerAdmin(name));
            // A full outbox must not keep an intruder in the team.
            if let Err(problem) = announced.await {
                let code = problem.code().error;
                tracing::warn!(code, "admins get no email about the removal of one");
            }
            Ok(())
        }
        _ => Ok(()),
    }
}

fn audit_details(house: HouseId, person: BuyerId, role: &str, events: &[EventId]) -> String {
    let member = format!("{} {} {role}", text::id(house.0), text::id(person.0));
    match events.len() {
        0 => member,
        count => format!("{member}, events: {count}"),
    }
}

fn unknown() -> Problem {
    Problem::new(Code::MEMBER_UNKNOWN, "somebody may have removed them")
}

pub fn member_of(context: &Context, caller: &Caller, house: HouseId, person: BuyerId) -> Result<MemberView, Problem> {
    let mut members = members_of(context, caller, house).into_iter();
    let found = members.find(|found| found.person == person);
    let view = found.map(|found| view_of_member(context, caller, &found));
    view.ok_or_else(unknown)
}

/// Waits until this node has everything that others have acknowledged.
async fn catch_up_with_members(context: &Context) -> Result<(), Problem> {
    let deadline = context.config.limits.deadline;
    Ok(context.backend.catch_up(SYSTEM, deadline).await?)
}

fn member_revision(context: &Context, house: HouseId, person: BuyerId) -> u64 {
    read_people(&*context.backend, |people, _| people.member_revision(house, person))
}

async fn current_revision(context: &Context, house: HouseId, person: BuyerId) -> Result<u64, Problem> {
    catch_up_with_members(context).await?;
    Ok(member_revision(context, house, person))
}

/// Proposes a change of a house's members, and waits until this node has applied it.
async fn change_members(
    context: &Context,
    house: HouseId,
    entry: AuditEntry,
    command: PeopleCommand,
) -> Result<(), Problem> {
    let outcome = context.propose_for(Some(house), Some(entry), command).await?;
    let refused = |rejection| rejections::people(rejection, context.backend.now());
    outcome.map_err(refused)?;
    catch_up_with_members(context).await
}
