//! Internal notes on an order, which the buyer never sees, and an alternative address for its emails.
//!
//! Both are personal data, so they are in the people's store, encrypted.
//!
//! They are erased with the buyer. Emails go only to the alternative address, because a mistyped one belongs to a
//! stranger. Notes are not in a buyer's download of personal data, because colleagues would then write less that helps;
//! the organizer gives them out on request. The order's history is assembled on request, since a log for each order
//! would repeat the same facts and grow with every sale.

use api_types::office::{MailToRequest, MailToView, NoteRequest, NoteView};
use api_types::problem::{Code, Problem};
use base::Context;
use base::auth::{AuditContext, Task};
use base::idempotency::RequestKey;
use base::identity::Caller;
use base::input::id_of_key;
use base::text_fields::lines;
use bytes::Bytes;
use catalogue::backend::{SYSTEM, read_people};
use catalogue::text;
use ledger::{Command, Timestamp};
use locale::Language;
use people::address::Address;
use people::secrets::Purpose;
use people::{Note, OrderFile, PeopleCommand};
use sale::orders::corrections::report_correction;
use sale::orders::misdirected::first_valid_revisions;
use sale::orders::recipient::{MailTo, open_mail_to, order_file_of, own_address, stored_mail_to, unreadable};
use sale::orders::{FoundOrder, answers_kept_until, find_visible};

use super::corrected_address::{move_tickets, remove_name};
use super::new_codes::commit;

const NOTE_CHARS_MAX: usize = 2_000;

/// Adds a note to an order. It is visible to all members of the house who may search for people.
pub async fn add_note(
    context: &Context,
    caller: Caller,
    audit: AuditContext,
    id: &str,
    key: RequestKey,
    request: NoteRequest,
) -> Result<NoteView, Problem> {
    let (found, record) = find_visible(context, id, &caller, Task::Customers, false).await?;
    let note = lines(&request.text, NOTE_CHARS_MAX).filter(|note| charts::is_visible(note));
    let note = note.ok_or_else(|| {
        let detail = format!("1 to {NOTE_CHARS_MAX} characters");
        Problem::field("text", detail)
    })?;
    let order = found.id();
    context.backend.catch_up(SYSTEM, context.config.limits.deadline).await?;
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
    context.store_for(found.event(), Some(entry), command).await?;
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
    let (found, _) = find_visible(context, id, &caller, Task::Customers, false).await?;
    let order = found.id();
    let unknown = || Problem::new(Code::NOT_FOUND, "the order has no such note");
    let command = PeopleCommand::RemoveNote {
        person: found.buyer(),
        order,
        note: text::parse_id(note).ok_or_else(unknown)?,
    };
    let entry = audit.entry(context, "order.note_delete", text::id(order.0));
    context.store_for(found.event(), Some(entry), command).await?;
    Ok(())
}

/// Sends the mails about an order to another address than that of the buyer's account, for example after a typing
/// error.
pub async fn set_mail_to(
    context: &Context,
    caller: Caller,
    audit: AuditContext,
    id: &str,
    request: MailToRequest,
) -> Result<MailToView, Problem> {
    let (found, record) = find_visible(context, id, &caller, Task::Customers, true).await?;
    let (buyer, order) = (found.buyer(), found.id());
    let email = request.email.as_deref().map(str::trim).unwrap_or_default();
    let own = own_address(context, &found);
    let typed = match email {
        "" => None,
        typed => {
            let address = context.recipient(typed);
            let address = address.map_err(|why| Problem::field("email", why.to_string()))?;
            Some(address).filter(|address| own != Some(address.to_string()))
        }
    };
    let email = typed.as_ref().map(Address::to_string);
    let mut next = next_mail_to(context, &found, typed.as_ref(), request.language).await?;
    // First, so that a repeated request still finds the wrong address.
    let has_new_codes = match &found {
        FoundOrder::Open(order) => {
            let has_new_codes = Box::pin(move_tickets(context, &record, order, typed.as_ref())).await?;
            Box::pin(remove_name(context, order, typed.as_ref())).await?;
            let earlier = next.first_valid.take().unwrap_or_default();
            next.first_valid = Some(first_valid_revisions(context, order, typed.as_ref(), &earlier)?);
            has_new_codes
        }
        FoundOrder::Closed(_) => false,
    };
    let has_void_codes = next.first_valid.iter().flatten().any(|(_, revision)| *revision > 0);
    let address = if email.is_none() && next.earlier.is_empty() && !has_void_codes {
        Bytes::new()
    } else {
        next.seal(context)
    };
    let command = PeopleCommand::SetMailTo {
        person: buyer,
        order,
        address,
        until: answers_kept_until(&record, context.backend.now()),
    };
    let entry = audit.entry(context, "order.mail_address", text::id(order.0));
    context.store_for(found.event(), Some(entry), command).await?;
    report_correction(context, order).await?;
    if has_new_codes {
        commit(context, order.home(), Command::SendTickets { order }).await?;
    }
    Ok(MailToView::new(own, email))
}

/// The next content of [`OrderFile::mail_to`]. It keeps the present one if the order has documents.
async fn next_mail_to(
    context: &Context,
    found: &FoundOrder,
    email: Option<&Address>,
    language: Language,
) -> Result<MailTo, Problem> {
    let until = match found {
        FoundOrder::Open(order) if order.invoice().is_some() => Some(context.finish_second().await),
        _ => None,
    };
    let file = order_file_of(context, found.buyer(), found.id()).await?;
    let mut present = stored_mail_to(context, &file.mail_to)?;
    let owner = email.map(|address| context.config.people.person_id(address));
    let erased_at = |owner| read_people(&*context.backend, |people, _| people.erased_at(owner));
    let mut next = MailTo {
        email: email.map(Address::to_string).unwrap_or_default(),
        after_erasure_ms: owner.map(|owner| erased_at(owner).map_or(0, |at| at.0)),
        language: email.map_or(Language::default(), |_| language),
        earlier: std::mem::take(&mut present.earlier),
        is_erased: false,
        first_valid: present.first_valid.take(),
    };
    let differs = (&next.email, next.language) != (&present.email, present.language);
    if let Some(until) = until.filter(|_| differs) {
        next.earlier.push(until, present);
    }
    Ok(next)
}

/// # Errors
/// The note was damaged, or encrypted with the secret of another cluster.
pub(super) fn open_note(context: &Context, sealed: &[u8]) -> Result<String, Problem> {
    let plain = context.config.people.open(Purpose::Note, sealed);
    let note = plain.and_then(|plain| String::from_utf8(plain).ok());
    note.ok_or_else(unreadable)
}

pub(super) fn mail_to_view(context: &Context, found: &FoundOrder, file: &OrderFile) -> Result<MailToView, Problem> {
    let corrected = open_mail_to(context, &file.mail_to)?;
    let is_erased = stored_mail_to(context, &file.mail_to)?.is_erased;
    let own = own_address(context, found).filter(|_| !is_erased);
    Ok(MailToView::new(own, corrected.map(|to| to.email)))
}
