//! Renewal of a ticket's QR code, for example because the code was copied. The new code makes all earlier codes of the
//! ticket invalid.

use crate::change::Change;
use crate::ids::*;
use crate::outcome::{Acceptance, Outcome, Rejection};
use crate::seats::TicketState;
use crate::shard_generation;
use crate::state::Ledger;

impl Ledger {
    /// Handles [`Command::RenewTicket`](crate::Command::RenewTicket): gives a ticket a new code, if it still has the
    /// revision `from`.
    pub(crate) fn renew_ticket(&mut self, id: TicketId, from: u16) -> Outcome {
        let ticket = self.tickets().get(id).ok_or(Rejection::TicketUnknown)?;
        if ticket.state == TicketState::Void {
            return Err(Rejection::TicketUnknown);
        }
        let now = self.tickets.revision(id);
        let revision = if now == from { self.next_revision(id)? } else { now };
        if revision != now {
            self.tickets.set_revision(id, revision);
            self.record_change(Change::TicketRenewed {
                event: ticket.section.event,
                ticket: id,
                revision,
            });
        }
        Ok(Acceptance::TicketRenewed { revision })
    }

    /// The revision of a ticket's next code.
    pub(crate) fn next_revision(&self, id: TicketId) -> Result<u16, Rejection> {
        let next = shard_generation::next_revision(self.tickets.revision(id), self.code_series());
        next.ok_or(Rejection::Overloaded)
    }
}
