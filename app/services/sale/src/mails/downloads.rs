//! Downloads for an order: its tickets as a PDF, and its event as a calendar file.

use api_types::problem::{Code, Problem};
use api_types::tickets::{ORDERS_PER_FILE_MAX, TicketsFileQuery};
use base::Context;
use base::halls::Places;
use base::identity::{Caller, Role};
use base::people::profile::Profile;
use catalogue::EventRecord;
use ledger::events::Sale;
use ledger::orders::Order;
use ledger::outcome::OrderPhase;
use locale::Language;

use super::calendar::calendar_file;
use super::holders::customer_of;
use super::order_mail::tickets_pdf;
use super::tickets::pages;
use crate::download_threads;
use crate::orders::FoundOrder;
use crate::orders::held_tickets::find_with_tickets;
use crate::orders::recipient::recipient_of;
use crate::tickets::delivery::check_delivered;
use crate::tickets::words::{Words, order_page};

/// Renders the caller's valid tickets of a paid order as a PDF. Staff can name further orders in `query`, whose tickets
/// are added to the same file.
pub async fn tickets(
    context: &Context,
    caller: &Caller,
    id: &str,
    query: &TicketsFileQuery,
) -> Result<Vec<u8>, Problem> {
    let invalid = |detail: &'static str| Problem::new(Code::QUERY_INVALID, detail).at("with");
    let others: Vec<&str> = query.further_orders().collect();
    if !others.is_empty() && caller.role == Role::Buyer {
        return Err(Problem::new(Code::FORBIDDEN, "only staff can combine orders").at("with"));
    }
    if others.len() >= ORDERS_PER_FILE_MAX {
        return Err(invalid("at most 23 further orders"));
    }
    let (mut further, mut houses) = (Vec::new(), Vec::new());
    for other in others {
        let read = |context: &Context, words: &Words<'_>| Ok((words.places.record().organizer, pages(context, words)?));
        let (house, tickets) = file(context, caller, other, is_paid, read).await?;
        houses.push(house);
        further.extend(tickets);
    }
    let write = move |context: &Context, words: &Words<'_>| {
        // A file has one logo.
        let own = words.places.record().organizer;
        if houses.iter().all(|house| *house == own) {
            tickets_pdf(context, words, further)
        } else {
            Err(invalid("orders of the same house"))
        }
    };
    let written = file(context, caller, id, is_paid, write).await?;
    written.ok_or_else(no_tickets)
}

/// Returns the event of an order as an iCalendar file. The order must be paid. If the event was cancelled, a refunded
/// order also gets the file.
pub async fn calendar(context: &Context, caller: &Caller, id: &str) -> Result<String, Problem> {
    let has_entry = |order: &Order, record: &EventRecord| {
        is_paid(order, record) || order.is_sold() && record.plan.rules.sale == Sale::Cancelled
    };
    let write = |context: &Context, words: &Words<'_>| {
        let tickets = match words.order.phase() {
            OrderPhase::Paid => pages(context, words)?,
            _ => Vec::new(),
        };
        // A buyer who has transferred all tickets does not attend.
        let has_event = !tickets.is_empty() || words.is_cancelled();
        has_event.then(|| calendar_file(context, words, &tickets)).transpose()
    };
    let written = file(context, caller, id, has_entry, write).await?;
    let written = written.ok_or_else(no_tickets)?;
    let unknown = || Problem::new(Code::NOT_FOUND, "the date of this event is not known");
    written.ok_or_else(unknown)
}

/// Loads an order that the caller may see, and runs `write` on a blocking thread to produce a download. Fails with
/// `NOT_PAID` unless `has_file` accepts the order.
async fn file<T: Send + 'static>(
    context: &Context,
    caller: &Caller,
    id: &str,
    has_file: impl FnOnce(&Order, &EventRecord) -> bool,
    write: impl FnOnce(&Context, &Words<'_>) -> Result<T, Problem> + Send + 'static,
) -> Result<T, Problem> {
    let (found, record, holder) = find_with_tickets(context, id, caller).await?;
    let order = match found {
        FoundOrder::Open(order) if has_file(&order, &record) => order,
        _ => return Err(no_tickets()),
    };
    if order.phase() == OrderPhase::Paid {
        check_delivered(context, caller, order.id, &record)?;
    }
    // Buyers with a token of another issuer have no profile here.
    let for_house = caller.role != Role::Buyer;
    let profile = recipient_of(context, holder, order.id)?;
    let profile = profile.unwrap_or_else(|| Profile::new(String::new(), Language::EN));
    let for_buyer = holder == order.buyer;
    let holder = if for_house {
        customer_of(context, &order)?
    } else {
        holder
    };
    let (threads, context) = (download_threads::of(context, caller), context.clone());
    let written = threads.run(None, move || -> Result<T, Problem> {
        let words = Words {
            places: &Places::of(&context, &record)?,
            order: &order,
            holder,
            for_buyer,
            for_house,
            profile: &profile,
            page: order_page(&context, &order),
        };
        write(&context, &words)
    });
    written.await?
}

fn no_tickets() -> Problem {
    Problem::new(Code::NOT_PAID, "the order has no valid tickets")
}

fn is_paid(order: &Order, _: &EventRecord) -> bool {
    order.phase() == OrderPhase::Paid
}
