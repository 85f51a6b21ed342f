//! What people can see and change about themselves. The caller is identified by a token of a session of this cluster.

use std::collections::BTreeMap;
use std::sync::Arc;

use axum::extract::State;
use bytes::Bytes;
use catalogue::backend::{SYSTEM, read_people};
use http::StatusCode;
use ledger::{BuyerId, OrderId, Timestamp};
use people::{InvoiceAddress, PeopleCommand, Person, StaffRole};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::Profile;
use super::passkeys::PasskeyView;
use crate::auth::rights::role_name;
use crate::auth::{Caller, Role};
use crate::extract::Json;
use crate::problem::{Code, Problem};
use crate::receipts::Address;
use crate::standby::StandbyEntryView;
use crate::state::{AppState, CURRENT_MS_MAX};
use catalogue::text;
use locale::Language;

const NAME_CHARS_MAX: usize = 200;

#[derive(Serialize, ToSchema)]
pub struct MeView {
    /// The person's id in orders and feeds. It is a keyed hash of the e-mail address.
    person_id: String,
    email: String,
    name: Option<String>,
    language: Language,
    /// When the person agreed to get news by e-mail; null without consent.
    news_consent_at: Option<String>,
    /// Staff roles that this person can sign in with. Members of a house sign in as organizers.
    roles: Vec<&'static str>,
    /// When the cluster first knew the person.
    known_since: String,
    passkeys: Vec<PasskeyView>,
}

#[derive(Serialize, ToSchema)]
pub struct SessionView {
    started_at: String,
    until: String,
    /// `buyer` or a staff role.
    role: &'static str,
}

/// Everything that the cluster stores under the person's name. Orders and tickets are at `/api/v1/orders` and
/// `/api/v1/tickets`.
#[derive(Serialize, ToSchema)]
pub struct PersonData {
    profile: MeView,
    sessions: Vec<SessionView>,
    /// Mails that have not been sent yet.
    #[schema(minimum = 0, maximum = 1000000)]
    mails_waiting: usize,
    /// What the person has answered for tickets.
    answers: Vec<GivenAnswers>,
    houses: Vec<Membership>,
    /// Companies to which invoices are addressed.
    invoice_addresses: Vec<GivenAddress>,
    /// Sold-out events for which the person waits.
    standby: Vec<StandbyEntryView>,
    /// Tickets in Apple Wallet, one for each phone that wants to know of their changes.
    wallet_tickets: Vec<WalletTicket>,
    /// What box offices have entered about the person.
    customer_records: Vec<CustomerRecord>,
}

#[derive(Serialize, ToSchema)]
pub struct CustomerRecord {
    order_id: String,
    name: Option<String>,
    email: String,
}

#[derive(Serialize, ToSchema)]
pub struct WalletTicket {
    ticket_id: String,
    /// When the phone is forgotten.
    until: String,
}

#[derive(Serialize, ToSchema)]
pub struct GivenAddress {
    order_id: String,
    address: Address,
    /// When it is deleted.
    until: String,
}

#[derive(Serialize, ToSchema)]
pub struct GivenAnswers {
    order_id: String,
    /// For each ticket with answers: the answers by the id of their question.
    tickets: Vec<BTreeMap<String, String>>,
}

/// A house for which the person works.
#[derive(Serialize, ToSchema)]
pub struct Membership {
    house_id: String,
    /// `everything`, `sale`, `box_office`, `gate` or `numbers`.
    role: &'static str,
}

/// Absent members stay as they are.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct ProfileChange {
    /// Empty to delete it.
    #[schema(max_length = 200)]
    name: Option<String>,
    language: Option<Language>,
    /// Whether the person agrees to get news by e-mail.
    news_consent: Option<bool>,
}

/// The caller's profile.
#[utoipa::path(get, path = "/api/v1/me", tag = "accounts",
    responses((status = 200, body = MeView), (status = "4XX", body = crate::problem::ProblemBody)))]
pub async fn show(
    State(state): State<AppState>,
    caller: Caller,
) -> Result<axum::Json<MeView>, Problem> {
    let person = state.current_person(caller.person).await?;
    Ok(axum::Json(state.me_view(caller.person, &person)?))
}

/// Changes the caller's profile.
#[utoipa::path(patch, path = "/api/v1/me", tag = "accounts", request_body = ProfileChange,
    responses((status = 200, body = MeView), (status = "4XX", body = crate::problem::ProblemBody)))]
pub async fn change(
    State(state): State<AppState>,
    caller: Caller,
    Json(change): Json<ProfileChange>,
) -> Result<axum::Json<MeView>, Problem> {
    let person = state.current_person(caller.person).await?;
    let mut profile = state.open_profile(&person.profile)?;
    if let Some(name) = change.name {
        let name = name.trim();
        let is_seen = name.trim().is_empty() || charts::is_visible(name);
        if name.chars().count() > NAME_CHARS_MAX || name.chars().any(char::is_control) || !is_seen {
            let detail = format!("at most {NAME_CHARS_MAX} characters in one line");
            return Err(Problem::field("name", detail));
        }
        profile.name = (!name.is_empty()).then(|| name.to_owned());
    }
    profile.language = change.language.unwrap_or(profile.language);
    match change.news_consent {
        None => {}
        Some(false) => profile.news_consent_ms = None,
        Some(true) => {
            let now = state.backend.now().0;
            profile.news_consent_ms.get_or_insert(now);
        }
    }
    let sealed = state.seal_profile(&profile);
    let command = PeopleCommand::SetProfile {
        person: caller.person,
        profile: sealed.clone(),
    };
    state.propose_people(command).await?;
    let changed = Person {
        profile: sealed,
        ..(*person).clone()
    };
    Ok(axum::Json(state.me_view(caller.person, &changed)?))
}

/// Everything that is stored about the caller, except what box offices have written about their orders.
#[utoipa::path(get, path = "/api/v1/me/data", tag = "accounts",
    responses((status = 200, body = PersonData), (status = "4XX", body = crate::problem::ProblemBody)))]
pub async fn data(
    State(state): State<AppState>,
    caller: Caller,
) -> Result<axum::Json<PersonData>, Problem> {
    caller.require_all_events()?;
    let person = state.current_person(caller.person).await?;
    let (sessions, mails_waiting, answers, addresses, houses, wallet_tickets) =
        read_people(&*state.backend, |people, _| {
            let sessions = people
                .sessions_of(caller.person)
                .map(|(_, session)| SessionView {
                    started_at: text::time(session.started_at),
                    until: text::time(session.until),
                    role: session.role.map_or(Role::Buyer, Role::of_staff).name(),
                });
            let mails = people
                .mails()
                .filter(|(_, mail)| mail.person == caller.person);
            let answers = people.answers_of(caller.person);
            let answers: Vec<(OrderId, Bytes)> = answers
                .map(|(order, answers)| (order, answers.content.clone()))
                .collect();
            let addresses = people.invoice_addresses_of(caller.person);
            let addresses: Vec<(OrderId, InvoiceAddress)> = addresses
                .map(|(order, address)| (order, address.clone()))
                .collect();
            let houses = people.houses_of(caller.person);
            let houses = houses.map(|(house, role)| Membership {
                house_id: text::id(house.0),
                role: role_name(role),
            });
            let houses = houses.collect();
            let passes = people.wallet_passes_of(caller.person);
            let passes = passes.map(|(ticket, until)| WalletTicket {
                ticket_id: text::id(ticket.0),
                until: text::time(until),
            });
            (
                sessions.collect(),
                mails.count(),
                answers,
                addresses,
                houses,
                passes.collect(),
            )
        });
    let answers = answers.into_iter().map(|(order, sealed)| {
        Ok(GivenAnswers {
            order_id: text::id(order.0),
            tickets: state.open_answers(&sealed)?.tickets(),
        })
    });
    let addresses = addresses.into_iter().map(|(order, known)| {
        Ok(GivenAddress {
            order_id: text::id(order.0),
            address: state.open_address(&known.content)?,
            until: text::time(known.until),
        })
    });
    let records: Vec<(OrderId, Bytes)> = read_people(&*state.backend, |people, _| {
        let records = people.customers_of(caller.person);
        records
            .map(|(order, sealed)| (order, sealed.clone()))
            .collect()
    });
    let records = records.into_iter().map(|(order, sealed)| {
        let profile = state.open_profile(&sealed)?;
        Ok(CustomerRecord {
            order_id: text::id(order.0),
            name: profile.name,
            email: profile.email,
        })
    });
    Ok(axum::Json(PersonData {
        customer_records: records.collect::<Result<_, Problem>>()?,
        profile: state.me_view(caller.person, &person)?,
        sessions,
        houses,
        mails_waiting,
        answers: answers.collect::<Result<_, Problem>>()?,
        invoice_addresses: addresses.collect::<Result<_, Problem>>()?,
        standby: state.standby_of(caller.person),
        wallet_tickets,
    }))
}

/// Erases the caller's personal data and ends all of their sessions. Orders and tickets remain valid, and addresses on invoices stay
/// as long as the law of keeping books requires. Staff and members of houses who have a passkey must have signed in with it.
#[utoipa::path(delete, path = "/api/v1/me", tag = "accounts",
    responses((status = 204), (status = "4XX", body = crate::problem::ProblemBody)))]
pub async fn erase(State(state): State<AppState>, caller: Caller) -> Result<StatusCode, Problem> {
    caller.require_all_events()?;
    state.require_passkey_if_protected(&caller).await?;
    let person = caller.person;
    state
        .propose_people(PeopleCommand::Erase { person })
        .await?;
    Ok(StatusCode::NO_CONTENT)
}

/// Ends the session to which the caller's token belongs. The token of a buyer stays valid until it expires.
#[utoipa::path(delete, path = "/api/v1/me/session", tag = "accounts",
    responses((status = 204), (status = "4XX", body = crate::problem::ProblemBody)))]
pub async fn sign_out(
    State(state): State<AppState>,
    caller: Caller,
) -> Result<StatusCode, Problem> {
    if let Some(session) = caller.session {
        state
            .propose_people(PeopleCommand::EndSession { session })
            .await?;
    }
    Ok(StatusCode::NO_CONTENT)
}

/// Ends all sessions of the caller. Tokens of buyers stay valid until they expire.
#[utoipa::path(delete, path = "/api/v1/me/sessions", tag = "accounts",
    responses((status = 204), (status = "4XX", body = crate::problem::ProblemBody)))]
pub async fn sign_out_everywhere(
    State(state): State<AppState>,
    caller: Caller,
) -> Result<StatusCode, Problem> {
    let person = caller.person;
    state
        .propose_people(PeopleCommand::EndSessions { person })
        .await?;
    Ok(StatusCode::NO_CONTENT)
}

impl AppState {
    /// A person of the local replica, which is brought up to date if it may lack them.
    pub(super) async fn current_person(&self, person: BuyerId) -> Result<Arc<Person>, Problem> {
        let read = || {
            read_people(&*self.backend, |people, freshness| {
                let is_current = freshness.age_ms <= CURRENT_MS_MAX;
                (people.person(person).cloned(), is_current)
            })
        };
        if let (Some(person), true) = read() {
            return Ok(person);
        }
        self.backend
            .catch_up(SYSTEM, self.config.limits.deadline)
            .await?;
        // The stated age is a bound and can still be high: after a start, until the leader has answered.
        let (caught_up, _) = read();
        caught_up.ok_or_else(|| {
            let detail = "this person has not signed in here, or was erased";
            Problem::new(Code::PERSON_UNKNOWN, detail)
        })
    }

    fn me_view(&self, id: BuyerId, person: &Person) -> Result<MeView, Problem> {
        let profile: Profile = self.open_profile(&person.profile)?;
        let is_member = read_people(&*self.backend, |people, _| {
            people.houses_of(id).next().is_some()
        });
        let roles = match is_member {
            true => person.roles.with(StaffRole::Organizer),
            false => person.roles,
        };
        let roles = roles.iter().map(|role| Role::of_staff(role).name());
        Ok(MeView {
            person_id: text::id(id.0),
            email: profile.email,
            name: profile.name,
            language: profile.language,
            news_consent_at: profile.news_consent_ms.map(|at| text::time(Timestamp(at))),
            roles: roles.collect(),
            known_since: text::time(person.created_at),
            passkeys: person
                .passkeys
                .iter()
                .map(|passkey| self.passkey_view(passkey))
                .collect(),
        })
    }
}
