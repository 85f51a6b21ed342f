//! Services for ticket holders: transfers, returns, resale and new codes.

pub mod answers;
pub mod offer_link;
mod offer_mail;
pub mod offers;
pub mod renew;
pub mod resales;
pub mod returns;

use api_types::problem::Problem;
use base::Context;
use base::identity::Caller;
use ledger::limits::SEATS_PER_ORDER_MAX;
use sale::tickets::show::{self, VisibleTicket};

/// Refuses a list without tickets, or with more than an order can have.
pub fn check_count(field: &str, count: usize) -> Result<(), Problem> {
    let is_possible = (1..=usize::from(SEATS_PER_ORDER_MAX)).contains(&count);
    is_possible.then_some(()).ok_or_else(|| {
        let detail = format!("1 to {SEATS_PER_ORDER_MAX} tickets");
        Problem::field(field, detail)
    })
}

/// The caller's own tickets with these ids.
///
/// # Errors
/// `TICKET_PASSED_ON` for a ticket that has been transferred to another holder.
async fn own_tickets(context: &Context, caller: &Caller, ids: &[String]) -> Result<Vec<VisibleTicket>, Problem> {
    check_count("ticket_ids", ids.len())?;
    let mut tickets: Vec<VisibleTicket> = Vec::with_capacity(ids.len());
    for (number, id) in ids.iter().enumerate() {
        let field = format!("ticket_ids[{number}]");
        let ticket = show::find(context, caller, id).await;
        let ticket = ticket.map_err(|problem| problem.at(field.clone()))?;
        if tickets.iter().any(|known| known.id() == ticket.id()) {
            return Err(Problem::field(field, "this ticket is listed twice"));
        }
        let is_own = ticket.check_holder();
        is_own.map_err(|problem| problem.at(field))?;
        tickets.push(ticket);
    }
    Ok(tickets)
}
