//! Valid tickets whose money has gone back to the buyer ([`ledger::Ledger::unpaid_tickets`]).
//!
//! Their orders can be in any shard. Only the local replicas are read, and a missing one counts as having no such
//! ticket, so a door does not wait for the shard of an order.

use api_types::problem::Problem;
use base::Context;
use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use catalogue::EventRecord;
use catalogue::backend::read;
use ledger::{OrderId, TicketId};
use sale::tickets::forms::code_forms;

pub(super) fn is_unpaid(context: &Context, order: OrderId, ticket: TicketId) -> bool {
    let Ok(is_unpaid) = read(&*context.backend, order.home(), |ledger, _| {
        let order = ledger.order(order);
        order.is_some_and(|it| ledger.unpaid_tickets(it).contains(&ticket))
    }) else {
        tracing::debug!(%order, "a ticket is scanned without a replica of its order");
        return false;
    };
    is_unpaid
}

/// The hashes of the newest codes of all unpaid tickets of an event, as scanners get them.
pub(super) fn hashes(context: &Context, event: &EventRecord) -> Result<Vec<String>, Problem> {
    let mut hashes = Vec::new();
    for shard in context.router()?.shards() {
        let Ok(tickets) = read(&*context.backend, shard, |ledger, _| {
            ledger.unpaid_tickets_of(event.plan.event)
        }) else {
            tracing::debug!(%shard, "scanners do not learn a shard's unpaid tickets");
            continue;
        };
        for ticket in tickets {
            let forms = code_forms(context, ticket)?;
            hashes.push(URL_SAFE_NO_PAD.encode(forms.short(forms.revision).hash()));
        }
    }
    Ok(hashes)
}
