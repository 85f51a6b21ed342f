//! Internal notes on an order, which the buyer never sees, and an alternative address for its emails.
//!
//! Both are personal data, so they are in the people's store, encrypted (ADR 0056).

use api_types::office::{MailToRequest, MailToView, NoteRequest, NoteView};
use api_types::problem::{Code, Problem};
use bytes::Bytes;
use catalogue::backend::{SYSTEM, read_people};
use catalogue::{text, version};
use ledger::command::CloseReason;
use ledger::orders::Order;
use ledger::{BuyerId, OrderId, Timestamp};
use locale::Language;
use people::address::Address;
use people::secrets::Purpose;
use people::{Note, OrderFile, PeopleCommand};
use serde::{Deserialize, Serialize};

use super::people_search::order_contact;
use crate::Context;
use crate::accounts::Profile;
use crate::auth::{AuditContext, Caller, Task};
use crate::events::lines;
use crate::idempotency::RequestKey;
use crate::input::id_of_key;
use crate::orders::{FoundOrder, answers_kept_until, find_visible};
use crate::superseded::{PRESENT, Superseded};

const NOTE_CHARS_MAX: usize = 2_000;

/// As it is stored. Without `Debug`, so that it does not get into logs.
#[derive(Clone, Default, Serialize, Deserialize)]
pub(super) struct MailTo {
    /// Empty, from cluster version 6 on: the buyer's own address.
    pub email: String,
    #[serde(flatten, with = "locale::stored")]
    language: Language,
    /// What the order's issued documents state.
    #[serde(default, skip_serializing_if = "Superseded::is_empty")]
    earlier: Superseded<MailTo>,
    /// The owner's latest erasure before the address was entered, in ms; 0 if there was none. Earlier releases stored nothing.
    #[serde(default)]
    pub after_erasure_ms: Option<u64>,
}

/// Writes a note about an order, which everybody of the house sees who may find people.
pub async fn add_note(
    context: &Context,
    caller: Caller,
    audit: AuditContext,
    id: &str,
    key: RequestKey,
    request: NoteRequest,
) -> Result<NoteView, Problem> {
    let (found, record) = find_visible(context, id, &caller, Task::People, false).await?;
    let note = lines(&request.text, NOTE_CHARS_MAX).filter(|note| charts::is_visible(note));
    let note = note.ok_or_else(|| {
        let detail = format!("1 to {NOTE_CHARS_MAX} characters");
        Problem::field("text", detail)
    })?;
    let order = found.id();
    context
        .backend
        .catch_up(SYSTEM, context.config.limits.deadline)
        .await?;
    let id_of = |key: &str| id_of_key("usher note 1", caller.person.0, key);
    let key = read_people(&*context.backend, |people, _| {
        let file = people.order_file(found.buyer(), order);
        let mut notes = file.into_iter().flat_map(|file| &file.notes);
        key.across_upgrade(|key| notes.any(|note| note.id == id_of(key)))
    });
    let secrets = &context.config.people;
    let command = PeopleCommand::AddNote {
        person: found.buyer(),
        order,
        note: Note {
            // The store compares it with the other notes of the order.
            id: key.map_or_else(|| context.random_id(), id_of),
            author: caller.person,
            content: secrets.seal(Purpose::Note, context.random_bytes(), note.as_bytes()),
            at: Timestamp::default(),
        },
        until: answers_kept_until(&record, context.backend.now()),
    };
    let entry = audit.entry(context, "order.note", text::id(order.0));
    context
        .store_for(found.event(), Some(entry), command)
        .await?;
    Ok(NoteView { text: note })
}

/// Deletes a note.
pub async fn remove_note(
    context: &Context,
    caller: Caller,
    audit: AuditContext,
    id: &str,
    note: &str,
) -> Result<(), Problem> {
    let (found, _) = find_visible(context, id, &caller, Task::People, false).await?;
    let order = found.id();
    let unknown = || Problem::new(Code::NOT_FOUND, "the order has no such note");
    let command = PeopleCommand::RemoveNote {
        person: found.buyer(),
        order,
        note: text::parse_id(note).ok_or_else(unknown)?,
    };
    let entry = audit.entry(context, "order.note_delete", text::id(order.0));
    context
        .store_for(found.event(), Some(entry), command)
        .await?;
    Ok(())
}

/// Sends the mails about an order to another address than that of the buyer's account, for example after a typing error.
pub async fn set_mail_to(
    context: &Context,
    caller: Caller,
    audit: AuditContext,
    id: &str,
    request: MailToRequest,
) -> Result<MailToView, Problem> {
    let (found, record) = find_visible(context, id, &caller, Task::People, true).await?;
    let (buyer, order) = (found.buyer(), found.id());
    let email = request.email.as_deref().map(str::trim).unwrap_or_default();
    let own = context.own_address(&found);
    let typed = match email {
        "" => None,
        typed => {
            let address = Address::typed(typed);
            let address = address.map_err(|why| Problem::field("email", why.to_string()))?;
            Some(address).filter(|address| own != Some(address.to_string()))
        }
    };
    let email = typed.as_ref().map(Address::to_string);
    let address = context
        .seal_mail_to(&found, typed.as_ref(), request.language)
        .await?;
    let command = PeopleCommand::SetMailTo {
        person: buyer,
        order,
        address,
        until: answers_kept_until(&record, context.backend.now()),
    };
    let entry = audit.entry(context, "order.mail_address", text::id(order.0));
    context
        .store_for(found.event(), Some(entry), command)
        .await?;
    context.report_correction(order).await?;
    Ok(MailToView::new(own, email))
}

impl Context {
    /// The next value of [`OrderFile::mail_to`]. It keeps the present one if the order has documents.
    async fn seal_mail_to(
        &self,
        found: &FoundOrder,
        email: Option<&Address>,
        language: Language,
    ) -> Result<Bytes, Problem> {
        let until = match found {
            FoundOrder::Open(order) if order.invoice().is_some() => {
                Some(self.finish_second().await)
            }
            _ => None,
        };
        let file = self.order_file(found.buyer(), found.id()).await?;
        let mut present = self.stored_mail_to(&file.mail_to)?;
        let owner = email.map(|address| self.config.people.person_id(address));
        let erased_at = |owner| read_people(&*self.backend, |people, _| people.erased_at(owner));
        let mut next = MailTo {
            email: email.map(Address::to_string).unwrap_or_default(),
            after_erasure_ms: owner.map(|owner| erased_at(owner).map_or(0, |at| at.0)),
            language: email.map_or(Language::default(), |_| language),
            earlier: std::mem::take(&mut present.earlier),
        };
        let differs = (&next.email, next.language) != (&present.email, present.language);
        if let Some(until) = until.filter(|_| differs) {
            next.earlier.push(until, present);
        }
        // Earlier releases would send mails to the empty address.
        let keeps_earlier =
            !next.earlier.is_empty() && self.backend.version() >= version::DOCUMENTS_FIXED;
        if email.is_none() && !keeps_earlier {
            return Ok(Bytes::new());
        }
        let plain = serde_json::to_vec(&next).expect("an address can be written as JSON");
        let secrets = &self.config.people;
        Ok(secrets.seal(Purpose::MailTo, self.random_bytes(), &plain))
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
        self.mail_to_at(sealed, PRESENT)
    }

    fn mail_to_at(&self, sealed: &[u8], at: Timestamp) -> Result<Option<MailTo>, Problem> {
        let stored = self.stored_mail_to(sealed)?;
        let applied = stored.earlier.at(at).cloned().unwrap_or(stored);
        Ok(Some(applied).filter(|to| !to.email.is_empty()))
    }

    fn stored_mail_to(&self, sealed: &[u8]) -> Result<MailTo, Problem> {
        if sealed.is_empty() {
            return Ok(MailTo::default());
        }
        let plain = self.config.people.open(Purpose::MailTo, sealed);
        let address = plain.and_then(|plain| serde_json::from_slice(&plain).ok());
        address.ok_or_else(unreadable)
    }

    /// The address in [`OrderFile::mail_to`].
    pub(crate) fn corrected_address(&self, sealed: &[u8]) -> Result<Option<String>, Problem> {
        Ok(self.open_mail_to(sealed)?.map(|to| to.email))
    }

    /// The buyer's address as the house sees it. A cancelled or replaced reservation has lost its customer, and must not reveal
    /// instead whether the entered address has an account.
    fn own_address(&self, found: &FoundOrder) -> Option<String> {
        let (buyer, order) = (found.buyer(), found.id());
        if let FoundOrder::Closed(closed) = found
            && matches!(closed.why, CloseReason::Cancelled | CloseReason::Refused)
        {
            read_people(&*self.backend, |it, _| it.customer(buyer, order).map(drop))?;
        }
        order_contact(self, buyer, order).map(|own| own.email)
    }

    pub(super) fn mail_to_view(
        &self,
        found: &FoundOrder,
        file: &OrderFile,
    ) -> Result<MailToView, Problem> {
        let corrected = self.open_mail_to(&file.mail_to)?;
        let own = self.own_address(found);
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
        self.recipient_at(buyer, order, PRESENT)
    }

    /// [`Self::recipient`] as it was at a time.
    pub(crate) fn recipient_at(
        &self,
        buyer: BuyerId,
        order: OrderId,
        at: Timestamp,
    ) -> Result<Option<Profile>, Problem> {
        let file = read_people(&*self.backend, |people, _| {
            let file = people.order_file(buyer, order);
            file.map(|file| file.mail_to.clone()).unwrap_or_default()
        });
        let corrected = self.mail_to_at(&file, at)?;
        let profile = self.order_profile_at(buyer, order, at)?;
        Ok(match (profile, corrected) {
            (Some(profile), Some(to)) => Some(Profile {
                email: to.email,
                ..profile
            }),
            (None, Some(to)) => Some(Profile::new(to.email, to.language)),
            (profile, None) => profile,
        })
    }

    /// Whether mails about an order have no recipient. Nothing is decrypted in that case.
    pub(crate) fn lacks_address(&self, buyer: BuyerId, order: OrderId) -> bool {
        matches!(self.recipient(buyer, order), Ok(None))
    }

    /// Whether the box office has served a customer without an email address, who expects no mail.
    pub(crate) fn is_walk_in(&self, order: &Order) -> bool {
        order.is_by_office() && self.lacks_address(order.buyer, order.id)
    }
}

fn unreadable() -> Problem {
    tracing::error!(
        "a note or an address cannot be decrypted; do all nodes have the same `secret`?"
    );
    Problem::new(Code::INTERNAL, "a note or an address cannot be read")
}
