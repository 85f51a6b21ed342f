//! Staff: people who may sign in with a role. And the list of erased people and revoked consents, which a restore from
//! a backup needs.

use std::sync::Arc;

use axum::extract::{Query, State};
use axum::http::StatusCode;
use axum::response::{IntoResponse, Response};
use axum::{Extension, Json};
use base::identity::Role;
use base::people::profile::Profile;
use catalogue::backend::SYSTEM;
use ledger::{BuyerId, Timestamp};
use locale::Language;
use people::address::Address;
use people::{PeopleCommand, PeopleRejection, Revocation, Roles, StaffRole};
use serde::{Deserialize, Serialize};

use super::access::Identity;
use super::commit::COMMIT_TIMEOUT;
use super::{Admin, problem};

/// Body of `POST /admin/staff`.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct StaffRequest {
    pub email: String,
    /// `organizer`, `operator` or `gate`.
    pub role: String,
    /// Takes the role away instead of giving it. The person's sessions with this role end.
    #[serde(default)]
    pub remove: bool,
}

/// A person with staff roles.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct StaffView {
    pub email: String,
    pub name: Option<String>,
    pub roles: Vec<String>,
    /// The person's id in the audit log.
    pub person_id: String,
}

/// A person whose data was erased.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ErasedView {
    pub person_id: String,
    pub erased_at: String,
}

/// A revoked consent to the news of a house.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct RevokedView {
    pub person_id: String,
    pub house_id: String,
    pub revoked_at: String,
}

/// An entry of `GET /admin/erased`. A revocation has no `erased_at`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(untagged)]
pub enum ErasedEntry {
    Person(ErasedView),
    Consent(RevokedView),
}

impl ErasedEntry {
    /// The entries for these erasures and revocations.
    pub fn list(erased: Vec<(BuyerId, Timestamp)>, revoked: Vec<Revocation>) -> Vec<Self> {
        let erased = erased.into_iter().map(|(person, at)| ErasedView {
            person_id: catalogue::text::id(person.0),
            erased_at: catalogue::text::time(at),
        });
        let revoked = revoked.into_iter().map(|it| RevokedView {
            person_id: catalogue::text::id(it.person.0),
            house_id: catalogue::text::id(it.house.0),
            revoked_at: catalogue::text::time(it.at),
        });
        erased.map(Self::Person).chain(revoked.map(Self::Consent)).collect()
    }
}

#[derive(Deserialize)]
pub(super) struct ErasedQuery {
    /// Adds the revoked consents.
    #[serde(default)]
    revocations: bool,
}

/// People that [`list`] reads under one lock.
const PAGE_PEOPLE: usize = 4_096;

pub(super) async fn list(State(admin): State<Arc<Admin>>) -> Json<Vec<StaffView>> {
    let (mut staff, mut next) = (Vec::new(), Some(BuyerId(0)));
    // In pages, because no entry is applied during a read.
    while let Some(from) = next {
        next = admin.replicas.people.read(|people, _, _| {
            let mut persons = people.persons_from(from);
            let page = persons.by_ref().take(PAGE_PEOPLE);
            let page = page.filter(|(_, person)| person.roles != Roles::default());
            staff.extend(page.map(|(id, person)| (id, person.clone())));
            persons.next().map(|(id, _)| id)
        });
        tokio::task::yield_now().await;
    }
    let views = staff.into_iter().filter_map(|(id, person)| {
        let profile = admin.context.open_profile(&person.profile).ok()?;
        Some(StaffView {
            email: profile.email,
            name: profile.name,
            roles: person.roles.iter().map(role_name).collect(),
            person_id: catalogue::text::id(id.0),
        })
    });
    Json(views.collect())
}

fn role_name(role: StaffRole) -> String {
    Role::of_staff(role).name().to_owned()
}

pub(super) async fn change(
    State(admin): State<Arc<Admin>>,
    Extension(identity): Extension<Identity>,
    Json(request): Json<StaffRequest>,
) -> Response {
    let invalid = |detail: &str| problem(StatusCode::BAD_REQUEST, "STAFF_INVALID", detail.to_owned());
    let address = match Address::typed(&request.email) {
        Ok(address) => address,
        Err(why) => return invalid(&format!("email: {why}")),
    };
    let mut known = StaffRole::ALL.into_iter();
    let Some(role) = known.find(|role| role_name(*role) == request.role) else {
        return invalid("role: must be organizer, operator or gate");
    };
    let person = admin.api.config.people.person_id(&address);
    let backend = &admin.context.backend;
    // The new set of roles is computed from the present one.
    if let Err(error) = backend.catch_up(SYSTEM, COMMIT_TIMEOUT).await {
        return not_committed(error.to_string());
    }
    let roles = current_roles(&admin, person);
    let (roles, action) = if request.remove {
        (roles.without(role), "staff.remove")
    } else {
        (roles.with(role), "staff.add")
    };
    let entry = identity.audit_entry(action, format!("{} {}", catalogue::text::id(person.0), request.role));
    let profile = Profile::new(address.to_string(), Language::default());
    let command = PeopleCommand::SetRoles {
        person,
        roles,
        profile: admin.context.seal_profile(&profile),
    };
    let committed = backend.propose_people(Some(entry), command, COMMIT_TIMEOUT);
    match committed.await {
        Ok(committed) => match committed.outcome {
            Ok(_) => {
                let roles: Vec<String> = roles.iter().map(role_name).collect();
                Json(serde_json::json!({ "roles": roles })).into_response()
            }
            Err(rejection) => {
                let code = match rejection {
                    PeopleRejection::VersionTooLow { .. } => "VERSION_TOO_LOW",
                    _ => "REFUSED",
                };
                problem(StatusCode::CONFLICT, code, rejection.to_string())
            }
        },
        Err(error) => not_committed(format!("{error}; repeating the request is safe")),
    }
}

fn current_roles(admin: &Admin, person: BuyerId) -> Roles {
    admin
        .replicas
        .people
        .read(|people, _, _| people.person(person).map_or(Roles::default(), |person| person.roles))
}

fn not_committed(detail: String) -> Response {
    problem(StatusCode::SERVICE_UNAVAILABLE, "NOT_COMMITTED", detail)
}

pub(super) async fn erased(State(admin): State<Arc<Admin>>, Query(query): Query<ErasedQuery>) -> Response {
    if let Err(error) = admin.context.backend.catch_up(SYSTEM, COMMIT_TIMEOUT).await {
        return not_committed(error.to_string());
    }
    // With retention periods the list is long, so it is formatted without the lock.
    let people = &admin.replicas.people;
    let erased = people.read(|people, _, _| Vec::from_iter(people.erased()));
    let revoked = if query.revocations {
        people.read(|people, _, _| Vec::from_iter(people.revocations()))
    } else {
        Vec::new()
    };
    Json(ErasedEntry::list(erased, revoked)).into_response()
}
