//! What happens with tickets after the sale.
//!
//! | module | contents |
//! |---|---|
//! | `rules` | what an event allows |
//! | `laws` | what the laws of some places ask of those rules |
//! | `moves` | the box office gives tickets other seats |
//! | `reseating` | other seats for everybody in a row that is no longer used |
//! | `offers` | holders pass tickets on |
//! | `offer_mail` | the mails about that |
//! | `returns` | holders return tickets |
//! | `credit` | what they get for them in place of money, and pay with |
//! | `resales` | holders sell tickets on |

pub(crate) mod credit;
mod laws;
pub(crate) mod moves;
mod offer_mail;
pub(crate) mod offers;
pub(crate) mod resales;
pub(crate) mod reseating;
pub(crate) mod returns;
pub(crate) mod rules;

use ledger::limits::SEATS_PER_ORDER_MAX;

pub use self::laws::{Jurisdiction, LAWS_CHECKED_ON};
pub(crate) use self::rules::check_rules;
pub use self::rules::{AfterSaleRules, ReturnRules};
use crate::auth::Caller;
use crate::problem::Problem;
use crate::state::AppState;
use crate::tickets::show::{self, TicketView};

/// Refuses a list without tickets, or with more than an order can have.
pub(crate) fn check_count(field: &str, count: usize) -> Result<(), Problem> {
    let is_possible = (1..=usize::from(SEATS_PER_ORDER_MAX)).contains(&count);
    is_possible.then_some(()).ok_or_else(|| {
        let detail = format!("1 to {SEATS_PER_ORDER_MAX} tickets");
        Problem::field(field, detail)
    })
}

/// The caller's own tickets with these ids.
///
/// # Errors
/// `TICKET_PASSED_ON` for one that belongs to somebody else now.
async fn own_tickets(
    state: &AppState,
    caller: &Caller,
    ids: &[String],
) -> Result<Vec<TicketView>, Problem> {
    check_count("ticket_ids", ids.len())?;
    let mut tickets: Vec<TicketView> = Vec::with_capacity(ids.len());
    for (number, id) in ids.iter().enumerate() {
        let field = format!("ticket_ids[{number}]");
        let ticket = show::find(state, caller, id).await;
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
