//! The history of a ticket, including the tickets that it has replaced.
//!
//! The purchase time and the seats come from the order, the scans from the ticket, and
//! transfers, new codes and returns from the read model.

mod chain;
mod entry;

use api_types::problem::Problem;
use api_types::tickets::{TicketHistory, TicketHistoryEntry};
use base::Context;
use base::auth::Task;
use base::halls::Places;
use base::identity::{Caller, Role};
use catalogue::text;
use ledger::orders::Order;
use ledger::{BuyerId, Timestamp};
use sale::orders::contact::order_contact;
use sale::tickets::show::{FoundTicket, find_any, unknown};

use chain::TicketChain;
use entry::Entries;

/// How much the caller may know.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Reader {
    Holder,
    /// The buyer, who has passed the ticket on. What happened to it afterwards is the business of others.
    Giver,
    House {
        with_names: bool,
    },
}

impl Reader {
    fn of(context: &Context, caller: &Caller, found: &FoundTicket) -> Result<Self, Problem> {
        let rights = context.rights(caller);
        match caller.role {
            Role::Buyer if found.ticket.buyer == caller.person => Ok(Self::Holder),
            Role::Buyer if found.bought_by == caller.person => Ok(Self::Giver),
            Role::Buyer => Err(unknown()),
            _ if rights.may(Task::Counter, &found.record) => Ok(Self::House {
                with_names: rights.may(Task::Customers, &found.record),
            }),
            _ => Err(unknown()),
        }
    }
}

/// The history of a ticket.
pub async fn show(context: &Context, caller: Caller, id: &str) -> Result<TicketHistory, Problem> {
    let found = find_any(context, text::parse_ticket(id).ok_or_else(unknown)?).await?;
    let reader = Reader::of(context, &caller, &found)?;
    let order = found.ticket.order;
    let order = context.read(order.home(), |ledger, _| ledger.order(order).cloned())?;
    let chain = TicketChain::of(order.as_ref(), &found);
    let changes = chain.changes(context).await?;
    let complete = changes.is_complete;
    let mut entries = Entries::default();
    if let Some(order) = &order {
        entries.add(bought_at(order), "bought", |_| ());
    }
    chain.scans(context, &found, &mut entries)?;
    let places = Places::of(context, &found.record)?;
    chain.add(&changes.lines, &places, &mut entries);
    let mut history = entries.sorted();
    match reader {
        Reader::Holder => {}
        Reader::Giver => {
            let passed_on = history.iter().position(|entry| entry.kind == "passed_on");
            match passed_on {
                Some(at) => history.truncate(at + 1),
                None => history.retain(|entry| entry.kind == "bought"),
            }
        }
        Reader::House { with_names } => {
            if with_names {
                add_names(context, &found, &mut history);
            }
        }
    }
    Ok(TicketHistory { history, complete })
}

/// When the order was paid, or at least reserved if it has no receipt.
fn bought_at(order: &Order) -> Timestamp {
    let paid = order.invoice().map(|invoice| invoice.issued.at_s);
    paid.map_or(order.ordered_at(), |at_s| Timestamp(u64::from(at_s) * 1_000))
}

/// The first and the last person are known. Nothing is stored about those between them.
fn add_names(context: &Context, found: &FoundTicket, history: &mut [TicketHistoryEntry]) {
    let name = |person: BuyerId| {
        let contact = order_contact(context, person, found.ticket.order)?;
        Some(contact.called())
    };
    let passed_on = |entry: &&mut TicketHistoryEntry| entry.kind == "passed_on";
    if let Some(first) = history.iter_mut().find(passed_on) {
        first.from = name(found.bought_by);
    }
    if let Some(last) = history.iter_mut().rfind(passed_on) {
        last.to = name(found.ticket.buyer);
    }
}
