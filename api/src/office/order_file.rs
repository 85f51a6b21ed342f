//! What the box office keeps about an order: notes that colleagues read and the buyer never does, and another address for its mails.
//!
//! Both are personal data, so they are in the people's store, encrypted (ADR 0056).

use axum::extract::State;
use bytes::Bytes;
use catalogue::AuditEntry;
use catalogue::backend::{SYSTEM, read_people};
use catalogue::text;
use http::StatusCode;
use ledger::{BuyerId, OrderId};
use people::address::Address;
use people::secrets::Purpose;
use people::{Note, OrderFile, PeopleCommand};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::people_search::order_contact;
use crate::accounts::Profile;
use crate::auth::{AuditContext, Caller, Task};
use crate::events::lines;
use crate::extract::{Json, PathText, PathTexts, id_of_key};
use crate::idempotency::RequestKey;
use crate::orders::{answers_kept_until, find_visible};
use crate::problem::{Code, Problem};
use crate::rejections;
use crate::state::AppState;
use locale::Language;

const NOTE_CHARS_MAX: usize = 2_000;

#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct NoteRequest {
    /// Plain text.
    #[schema(min_length = 1, max_length = 2000)]
    text: String,
}

#[derive(Serialize, ToSchema)]
pub struct NoteView {
    pub text: String,
}

#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct MailToRequest {
    /// Null or empty: the buyer's own address again.
    #[schema(max_length = 254)]
    email: Option<String>,
    /// `en` or `de`, of the mails to somebody who has no account.
    #[serde(default)]
    language: Language,
}

/// Where the mails about an order go.
#[derive(Serialize, ToSchema)]
pub struct MailToView {
    /// Null if the order has no address at all.
    pub email: Option<String>,
    /// The address of the buyer's account, to which no mails about this order go; null if there is no other one.
    pub instead_of: Option<String>,
}

/// As it is stored. Without `Debug`, so that it does not get into logs.
#[derive(Serialize, Deserialize)]
pub(super) struct MailTo {
    pub email: String,
    language: Language,
}

/// Writes a note about an order, which everybody of the house sees who may find people. The buyer does not.
#[utoipa::path(post, path = "/api/v1/organizer/orders/{id}/notes", tag = "orders", params(("id" = String, Path)),
    request_body = NoteRequest,
    responses((status = 201, body = NoteView), (status = "4XX", body = crate::problem::ProblemBody)))]
pub async fn add_note(
    State(state): State<AppState>,
    caller: Caller,
    audit: AuditContext,
    PathText(id): PathText,
    RequestKey(key): RequestKey,
    Json(request): Json<NoteRequest>,
) -> Result<(StatusCode, axum::Json<NoteView>), Problem> {
    let (found, record) = find_visible(&state, &id, &caller, Task::People, false).await?;
    let note = lines(&request.text, NOTE_CHARS_MAX).filter(|note| charts::is_visible(note));
    let note = note.ok_or_else(|| {
        let detail = format!("1 to {NOTE_CHARS_MAX} characters");
        Problem::field("text", detail)
    })?;
    let order = found.id();
    let secrets = &state.config.people;
    let command = PeopleCommand::AddNote {
        person: found.buyer(),
        order,
        note: Note {
            id: match key {
                // The store compares it with the other notes of the order.
                Some(key) => id_of_key("usher note 1", caller.person.0, &key),
                None => state.random_id(),
            },
            author: caller.person,
            content: secrets.seal(Purpose::Note, state.random_bytes(), note.as_bytes()),
            at: ledger::Timestamp::default(),
        },
        until: answers_kept_until(&record, state.backend.now()),
    };
    let entry = audit.entry(&state, "order.note", text::id(order.0));
    state.change_order_file(entry, command).await?;
    Ok((StatusCode::CREATED, axum::Json(NoteView { text: note })))
}

/// Deletes a note.
#[utoipa::path(delete, path = "/api/v1/organizer/orders/{id}/notes/{note}", tag = "orders",
    params(("id" = String, Path), ("note" = String, Path, description = "`note_id` in the order's history")),
    responses((status = 204), (status = "4XX", body = crate::problem::ProblemBody)))]
pub async fn remove_note(
    State(state): State<AppState>,
    caller: Caller,
    audit: AuditContext,
    path: PathTexts<2>,
) -> Result<StatusCode, Problem> {
    let PathTexts([id, note]) = path;
    let (found, _) = find_visible(&state, &id, &caller, Task::People, false).await?;
    let order = found.id();
    let unknown = || Problem::new(Code::NOT_FOUND, "the order has no such note");
    let command = PeopleCommand::RemoveNote {
        person: found.buyer(),
        order,
        note: text::parse_id(&note).ok_or_else(unknown)?,
    };
    let entry = audit.entry(&state, "order.note_delete", text::id(order.0));
    state.change_order_file(entry, command).await?;
    Ok(StatusCode::NO_CONTENT)
}

/// Sends the mails about an order to another address than that of the buyer's account, for example after a typing error. The account
/// keeps the order.
#[utoipa::path(patch, path = "/api/v1/organizer/orders/{id}/mail-address", tag = "orders", params(("id" = String, Path)),
    request_body = MailToRequest,
    responses((status = 200, body = MailToView), (status = "4XX", body = crate::problem::ProblemBody)))]
pub async fn set_mail_to(
    State(state): State<AppState>,
    caller: Caller,
    audit: AuditContext,
    PathText(id): PathText,
    Json(request): Json<MailToRequest>,
) -> Result<axum::Json<MailToView>, Problem> {
    let (found, record) = find_visible(&state, &id, &caller, Task::People, false).await?;
    let (buyer, order) = (found.buyer(), found.id());
    let email = request.email.as_deref().map(str::trim).unwrap_or_default();
    let own = order_contact(&state, buyer, order).map(|own| own.email);
    let email = match email {
        "" => None,
        typed => {
            let address = Address::typed(typed);
            let address = address.map_err(|why| Problem::field("email", why.to_string()))?;
            Some(address.to_string()).filter(|email| own.as_ref() != Some(email))
        }
    };
    let address = email.as_ref().map_or(Bytes::new(), |email| {
        let mail_to = MailTo {
            email: email.clone(),
            language: request.language,
        };
        let plain = serde_json::to_vec(&mail_to).expect("an address can be written as JSON");
        let secrets = &state.config.people;
        secrets.seal(Purpose::MailTo, state.random_bytes(), &plain)
    });
    let command = PeopleCommand::SetMailTo {
        person: buyer,
        order,
        address,
        until: answers_kept_until(&record, state.backend.now()),
    };
    let entry = audit.entry(&state, "order.mail_address", text::id(order.0));
    state.change_order_file(entry, command).await?;
    Ok(axum::Json(MailToView::new(own, email)))
}

impl MailToView {
    fn new(own: Option<String>, corrected: Option<String>) -> Self {
        match corrected {
            Some(email) => Self {
                email: Some(email),
                instead_of: own,
            },
            None => Self {
                email: own,
                instead_of: None,
            },
        }
    }
}

impl AppState {
    async fn change_order_file(
        &self,
        entry: AuditEntry,
        command: PeopleCommand,
    ) -> Result<(), Problem> {
        let deadline = self.config.limits.deadline;
        let changed = self.backend.propose_people(Some(entry), command, deadline);
        let outcome = changed.await?.outcome;
        let saved = outcome.map_err(|why| rejections::people(why, self.backend.now()));
        saved.map(drop)
    }

    /// What the box office keeps about an order, also if it was changed through another node a moment ago.
    pub(super) async fn order_file(
        &self,
        buyer: BuyerId,
        order: OrderId,
    ) -> Result<OrderFile, Problem> {
        let deadline = self.config.limits.deadline;
        self.backend.catch_up(SYSTEM, deadline).await?;
        let file = read_people(&*self.backend, |people, _| {
            people.order_file(buyer, order).cloned()
        });
        Ok(file.unwrap_or_default())
    }

    /// # Errors
    /// The note was damaged, or encrypted with the secret of another cluster.
    pub(super) fn open_note(&self, sealed: &[u8]) -> Result<String, Problem> {
        let plain = self.config.people.open(Purpose::Note, sealed);
        let note = plain.and_then(|plain| String::from_utf8(plain).ok());
        note.ok_or_else(unreadable)
    }

    /// `None`: mails go to the buyer's own address.
    ///
    /// # Errors
    /// As [`Self::open_note`].
    pub(super) fn open_mail_to(&self, sealed: &[u8]) -> Result<Option<MailTo>, Problem> {
        if sealed.is_empty() {
            return Ok(None);
        }
        let plain = self.config.people.open(Purpose::MailTo, sealed);
        let address = plain.and_then(|plain| serde_json::from_slice(&plain).ok());
        address.map(Some).ok_or_else(unreadable)
    }

    pub(super) fn mail_to_view(
        &self,
        buyer: BuyerId,
        order: OrderId,
        file: &OrderFile,
    ) -> Result<MailToView, Problem> {
        let corrected = self.open_mail_to(&file.mail_to)?;
        let own = order_contact(self, buyer, order).map(|own| own.email);
        Ok(MailToView::new(own, corrected.map(|to| to.email)))
    }

    /// The buyer of an order with the address for its mails, from the local replica; `None` if there is no address.
    ///
    /// # Errors
    /// It was damaged, or encrypted with the secret of another cluster.
    pub(crate) fn recipient(
        &self,
        buyer: BuyerId,
        order: OrderId,
    ) -> Result<Option<Profile>, Problem> {
        let file = read_people(&*self.backend, |people, _| {
            let file = people.order_file(buyer, order);
            file.map(|file| file.mail_to.clone()).unwrap_or_default()
        });
        let corrected = self.open_mail_to(&file)?;
        let profile = self.order_profile(buyer, order)?;
        Ok(match (profile, corrected) {
            (Some(profile), Some(to)) => Some(Profile {
                email: to.email,
                ..profile
            }),
            (None, Some(to)) => Some(Profile::new(to.email, to.language)),
            (profile, None) => profile,
        })
    }
}

fn unreadable() -> Problem {
    tracing::error!(
        "a note or an address cannot be decrypted; do all nodes have the same `secret`?"
    );
    Problem::new(Code::INTERNAL, "a note or an address cannot be read")
}
