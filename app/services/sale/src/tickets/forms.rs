//! The two forms of a ticket's code (ADR 0078). A *keyed* code contains the ticket's id in encrypted form. An *old*
//! code, issued below cluster version 5, contains the plain id.
//!
//! Anyone who knows the plain id can calculate an old code's short form, so that form never admits, and tickets show
//! only keyed codes. Printed old QR codes admit by their signature, and so do tokens, which always contain the plain
//! id.

use api_types::problem::Problem;
use base::Context;
use base::keys::code::ShortCode;
use base::keys::code_id::{CodeIds, CodeMarks};
use ledger::TicketId;
use ledger::seats::TicketState;

#[derive(Clone, Copy)]
pub struct CodeForms {
    ids: CodeIds,
    marks: CodeMarks,
    ticket: TicketId,
    /// The highest revision of the ticket's code that contains the ticket's id unencrypted; `None` if no revision does.
    /// See [`ledger::Ledger::last_old_revision`].
    last_old: Option<u16>,
    pub is_void: bool,
    /// The number of the ticket's current code, which increases whenever the ticket gets a new code.
    pub revision: u16,
}

/// Reads which of a ticket's codes contain its id in encrypted form (keyed), and which contain the plain id (old). A
/// ticket that the local replica lacks is assumed to have keyed codes.
pub fn code_forms(context: &Context, ticket: TicketId) -> Result<CodeForms, Problem> {
    let (last_old, is_void, revision) = context.read(ticket.shard(), |ledger, _| {
        let tickets = ledger.tickets();
        let state = tickets.get(ticket).map(|ticket| ticket.state);
        let is_void = state == Some(TicketState::Void);
        let last_old = ledger.last_old_revision(ticket);
        (last_old, is_void, tickets.revision(ticket))
    })?;
    Ok(CodeForms {
        ids: context.code_ids,
        marks: context.code_marks(ticket),
        ticket,
        last_old,
        is_void,
        revision,
    })
}

impl CodeForms {
    fn is_old(self, revision: u16) -> bool {
        self.last_old.is_some_and(|last| revision <= last)
    }

    /// The encrypted id in this revision of the ticket's QR code.
    pub fn id(self, revision: u16) -> TicketId {
        self.ids.of(self.ticket, revision, self.marks)
    }

    /// The ticket's short code, which the holder sees and door staff can type instead of scanning. It also identifies
    /// the ticket in the list that scanners download.
    pub fn short(self, revision: u16) -> ShortCode {
        ShortCode::of(self.id(revision), revision)
    }

    /// A second short code by which scanners must recognize this revision of a ticket's code. A short code is the key
    /// under which a scanner looks up a ticket. The usual one, [`Self::short`], is derived from the encrypted ticket
    /// id. But a signed ticket token contains the plain id, from which a scanner derives this second code.
    ///
    /// Scanners must not accept the second code as typed input, because anyone who knows the ticket's id can calculate
    /// it.
    ///
    /// Returns `None` if this revision never appears with the plain id.
    pub fn signed_only(self, revision: u16) -> Option<ShortCode> {
        let exists = revision == 0 || self.is_old(revision);
        exists.then(|| ShortCode::of(self.ticket, revision))
    }

    /// All short codes that scanners must refuse for a revoked revision of a ticket's code. A short code can be derived
    /// from the plain ticket id or from the encrypted id. Both variants are listed where they can exist, so that
    /// scanners of every release refuse the ticket.
    pub fn refused(self, revision: u16) -> impl Iterator<Item = ShortCode> {
        std::iter::once(self.short(revision)).chain(self.signed_only(revision))
    }
}
