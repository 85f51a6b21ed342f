//! Replacement of a ticket code that was copied or published.

use api_types::problem::{Code, Problem};
use api_types::tickets::{RenewRequest, TicketView};
use base::auth::Task;
use base::identity::{Caller, Role};
use base::{Context, rejections};
use ledger::{Acceptance, Command};
use sale::tickets::show::{self, REVISIONS_MAX};

/// Every earlier code of a ticket stays in the list that all scanners load. A holder gets new codes up to this
/// revision.
const RENEWED_BY_HOLDER_MAX: u16 = 20;

/// A holder transfers the ticket up to this revision.
pub(crate) const TRANSFERRED_MAX: u16 = 50;

/// # Errors
/// `NEW_CODES_MAX` if a ticket at `revision` has had its last new code.
pub(crate) fn check_revision(revision: u16, max: u16) -> Result<(), Problem> {
    if ledger::shard_generation::renewals(revision) < max {
        return Ok(());
    }
    let detail = format!("the ticket has had {max} new codes; ask the box office");
    Err(Problem::new(Code::NEW_CODES_MAX, detail))
}

/// Gives a ticket a new code, for its holder (up to revision 20) or the box office (up to 200).
pub async fn renew(context: &Context, caller: Caller, id: &str, request: RenewRequest) -> Result<TicketView, Problem> {
    let ticket = show::find(context, &caller, id).await?;
    ticket.check_holder()?;
    let max = match caller.role {
        // No door reads the codes of an archived event, and a new one would restore it.
        Role::Buyer if context.is_archive() => {
            return Err(Problem::new(Code::EVENT_ARCHIVED, "the event is over"));
        }
        Role::Buyer => RENEWED_BY_HOLDER_MAX,
        _ => {
            context.require(&caller, Task::People, &*context.event(ticket.event())?)?;
            REVISIONS_MAX
        }
    };
    let (ticket, from) = (ticket.id(), request.revision);
    check_revision(from, max)?;
    let deadline = context.config.limits.deadline;
    let command = Command::RenewTicket { ticket, from };
    let committed = context.backend.propose(ticket.shard(), command, deadline);
    match committed.await?.outcome.map_err(rejections::problem)? {
        Acceptance::TicketRenewed { .. } => {}
        _ => return Err(rejections::unexpected_acceptance()),
    }
    context.backend.catch_up(ticket.shard(), deadline).await?;
    Ok(show::find(context, &caller, id).await?.view)
}
