//! The forms in which the codes of one ticket exist: keyed, or with the ticket's own id (ADR 0078).
//!
//! A code that was issued below cluster version 5 is *old*. It contains the ticket's own id, so its typed code can be calculated.
//! It keeps that form until the ticket gets a new code or the house refuses old typed codes. Tokens always contain the own id.

use api_types::problem::Problem;
use base::Context;
use base::keys::code::ShortCode;
use base::keys::code_id::CodeIds;
use catalogue::EventRecord;
use ledger::TicketId;
use ledger::seats::TicketState;

#[derive(Clone, Copy)]
pub struct CodeForms {
    ids: CodeIds,
    ticket: TicketId,
    /// The highest revision of the ticket's code that has the old, unkeyed form; `None` if none has. See
    /// [`ledger::Ledger::last_old_revision`].
    last_old: Option<u16>,
    refuses_old: bool,
    pub is_void: bool,
    /// The ticket's present revision.
    pub revision: u16,
}

/// Reads which of a ticket's codes contain its id in encrypted form (keyed), and which contain the plain id (old). A ticket that the local
/// replica lacks is assumed to have keyed codes.
pub fn code_forms(
    context: &Context,
    event: &EventRecord,
    ticket: TicketId,
) -> Result<CodeForms, Problem> {
    let (last_old, is_void, revision) = context.read(ticket.shard(), |ledger, _| {
        let tickets = ledger.tickets();
        let state = tickets.get(ticket).map(|ticket| ticket.state);
        let is_void = state == Some(TicketState::Void);
        let last_old = ledger.last_old_revision(ticket);
        (last_old, is_void, tickets.revision(ticket))
    })?;
    Ok(CodeForms {
        ids: context.code_ids,
        ticket,
        last_old,
        refuses_old: last_old.is_some() && refuses_old_codes(context, event),
        is_void,
        revision,
    })
}

pub fn refuses_old_codes(context: &Context, event: &EventRecord) -> bool {
    let house = context.house_of(event);
    house.is_some_and(|house| house.refuses_old_codes)
}

impl CodeForms {
    fn is_old(self, revision: u16) -> bool {
        self.last_old.is_some_and(|last| revision <= last)
    }

    fn is_keyed(self, revision: u16) -> bool {
        self.refuses_old || !self.is_old(revision)
    }

    /// The id in the QR code that the holder is shown.
    pub fn id(self, revision: u16) -> TicketId {
        match self.is_keyed(revision) {
            true => self.ids.of(self.ticket, revision),
            false => self.ticket,
        }
    }

    /// The typed code that the holder is shown, and that names the ticket in the scanners' list.
    pub fn short(self, revision: u16) -> ShortCode {
        ShortCode::of(self.id(revision), revision)
    }

    /// The short code that scanners derive from a signed token or an old QR code; `None` if there is none besides [`Self::short`]. It
    /// must not admit when it is typed, because it can be calculated from the ticket's id.
    pub fn signed_only(self, revision: u16) -> Option<ShortCode> {
        let exists = revision == 0 || self.is_old(revision);
        (exists && self.is_keyed(revision)).then(|| ShortCode::of(self.ticket, revision))
    }

    /// All short codes, old and keyed, that a revoked revision of the ticket's code can have. Scanners need each of them, so that every
    /// release refuses the code.
    pub fn refused(self, revision: u16) -> impl Iterator<Item = ShortCode> {
        // The ledger cannot tell whether a void ticket was old.
        let may_be_keyed = self.is_void && self.last_old != Some(u16::MAX);
        let keyed = (may_be_keyed && !self.is_keyed(revision))
            .then(|| ShortCode::of(self.ids.of(self.ticket, revision), revision));
        let shown = std::iter::once(self.short(revision));
        shown.chain(self.signed_only(revision)).chain(keyed)
    }
}
