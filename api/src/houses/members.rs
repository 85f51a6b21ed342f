//! `/api/v1/house/members`: who works for a house, and with which role.

use axum::extract::State;
use catalogue::AuditEntry;
use catalogue::backend::{SYSTEM, read_people};
use catalogue::text;
use http::StatusCode;
use ledger::BuyerId;
use people::address::Address;
use people::{HouseId, Invitation, PeopleCommand};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::member_view::{Contact, MemberView, founder};
use crate::auth::rights::role_named;
use crate::auth::{AuditContext, Caller, ChosenHouse, Task};
use crate::extract::{Json, PathText};
use crate::problem::{Code, Problem};
use crate::rejections;
use crate::state::AppState;
use locale::Language;

const ROLES: &str = "everything, sale, box_office, gate or numbers";

#[derive(Debug, Serialize, Deserialize, ToSchema)]
pub struct MemberList {
    pub members: Vec<MemberView>,
}

#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct InvitationRequest {
    #[schema(max_length = 254)]
    email: String,
    #[schema(pattern = "^(everything|sale|box_office|gate|numbers)$")]
    role: String,
    /// Language of the mail to somebody who has not signed in before.
    #[serde(default)]
    language: Language,
}

#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct MemberChange {
    #[schema(pattern = "^(everything|sale|box_office|gate|numbers)$")]
    role: String,
    /// The revision that was read. The change is refused if somebody else has changed the member since.
    #[schema(minimum = 0, maximum = 9007199254740991i64)]
    revision: Option<u64>,
}

/// The members of the house.
#[utoipa::path(get, path = "/api/v1/house/members", tag = "houses",
    params(("Usher-House" = Option<String>, Header, description = "id of one of the caller's houses")),
    responses((status = 200, body = MemberList), (status = "4XX", body = crate::problem::ProblemBody)))]
pub async fn list(
    State(state): State<AppState>,
    caller: Caller,
    chosen: ChosenHouse,
) -> Result<axum::Json<MemberList>, Problem> {
    caller.require_all_events()?;
    let house = state.rights(&caller).house(chosen, Task::House)?;
    state.catch_up_with_members().await?;
    let members = state.members(&caller, house).into_iter();
    let members = members.map(|found| state.member_view(&caller, &found));
    Ok(axum::Json(MemberList {
        members: members.collect(),
    }))
}

/// Invites somebody by e-mail. The invitation holds as soon as the owner of the address signs in. Repeating it changes nothing.
#[utoipa::path(post, path = "/api/v1/house/members", tag = "houses", request_body = InvitationRequest,
    params(("Usher-House" = Option<String>, Header, description = "id of one of the caller's houses")),
    responses((status = 201, body = MemberView), (status = "4XX", body = crate::problem::ProblemBody)))]
pub async fn invite(
    State(state): State<AppState>,
    caller: Caller,
    chosen: ChosenHouse,
    audit: AuditContext,
    Json(request): Json<InvitationRequest>,
) -> Result<(StatusCode, axum::Json<MemberView>), Problem> {
    caller.require_all_events()?;
    let house = state.rights(&caller).house(chosen, Task::House)?;
    let address =
        Address::typed(&request.email).map_err(|why| Problem::field("email", why.to_string()))?;
    let role = role_named(&request.role).ok_or_else(|| Problem::field("role", ROLES))?;
    state.catch_up_with_members().await?;
    let name = state.house_name(house).ok_or_else(|| {
        let detail = "the invitation names the house: PATCH /api/v1/house";
        Problem::new(Code::HOUSE_NAMELESS, detail)
    })?;
    let person = state.config.people.person_id(&address);
    let contact = Contact {
        email: Some(address.to_string()),
        name: None,
    };
    let invitation = Invitation {
        house,
        founder: founder(&caller, house),
        founder_contact: state.seal_contact(&state.contact_of(&caller)),
        person,
        revision: state.member_revision(house, person),
        role,
        contact: state.seal_contact(&contact),
        mail: state.invitation_mail(person, &address, &name, role, request.language),
    };
    let about = format!(
        "{} {} {}",
        text::id(house.0),
        text::id(person.0),
        request.role
    );
    let entry = audit.entry(&state, "house.invite", about);
    state.revoke_orphaned_scanners(&audit, house).await?;
    state
        .change_members(entry, PeopleCommand::Invite(Box::new(invitation)))
        .await?;
    let member = state.member(&caller, house, person)?;
    Ok((StatusCode::CREATED, axum::Json(member)))
}

/// Gives a member another role.
#[utoipa::path(patch, path = "/api/v1/house/members/{id}", tag = "houses", request_body = MemberChange,
    params(("id" = String, Path), ("Usher-House" = Option<String>, Header, description = "id of one of the caller's houses")),
    responses((status = 200, body = MemberView), (status = "4XX", body = crate::problem::ProblemBody)))]
pub async fn change(
    State(state): State<AppState>,
    caller: Caller,
    chosen: ChosenHouse,
    audit: AuditContext,
    PathText(id): PathText,
    Json(request): Json<MemberChange>,
) -> Result<axum::Json<MemberView>, Problem> {
    caller.require_all_events()?;
    let house = state.rights(&caller).house(chosen, Task::House)?;
    let role = role_named(&request.role).ok_or_else(|| Problem::field("role", ROLES))?;
    let person = text::parse_id(&id).map(BuyerId).ok_or_else(unknown)?;
    let present = state.current_revision(house, person).await?;
    let command = PeopleCommand::ChangeMember {
        house,
        person,
        revision: request.revision.unwrap_or(present),
        role,
    };
    let about = format!(
        "{} {} {}",
        text::id(house.0),
        text::id(person.0),
        request.role
    );
    let entry = audit.entry(&state, "house.member", about);
    state.revoke_orphaned_scanners(&audit, house).await?;
    state.change_members(entry, command).await?;
    state.member(&caller, house, person).map(axum::Json)
}

/// Removes a member, who loses access with the next request. Everybody can leave a house.
#[utoipa::path(delete, path = "/api/v1/house/members/{id}", tag = "houses",
    params(("id" = String, Path), ("Usher-House" = Option<String>, Header, description = "id of one of the caller's houses")),
    responses((status = 204, description = "The person is no member"), (status = "4XX", body = crate::problem::ProblemBody)))]
pub async fn remove(
    State(state): State<AppState>,
    caller: Caller,
    chosen: ChosenHouse,
    audit: AuditContext,
    PathText(id): PathText,
) -> Result<StatusCode, Problem> {
    caller.require_all_events()?;
    let person = text::parse_id(&id).map(BuyerId).ok_or_else(unknown)?;
    let task = match person == caller.person {
        true => Task::Figures,
        false => Task::House,
    };
    let house = state.rights(&caller).house(chosen, task)?;
    let about = format!("{} {}", text::id(house.0), text::id(person.0));
    let entry = audit.entry(&state, "house.remove", about);
    let command = PeopleCommand::RemoveMember {
        house,
        person,
        revision: state.current_revision(house, person).await?,
    };
    state.change_members(entry, command).await?;
    Ok(StatusCode::NO_CONTENT)
}

fn unknown() -> Problem {
    Problem::new(Code::MEMBER_UNKNOWN, "somebody may have removed them")
}

impl AppState {
    fn member(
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
        entry: AuditEntry,
        command: PeopleCommand,
    ) -> Result<(), Problem> {
        let deadline = self.config.limits.deadline;
        let committed = self
            .backend
            .propose_people(Some(entry), command, deadline)
            .await?;
        let refused = |rejection| rejections::people(rejection, self.backend.now());
        committed.outcome.map_err(refused)?;
        self.catch_up_with_members().await
    }
}
