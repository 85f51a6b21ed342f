//! `GET /api/v1/orders/{id}/tickets.pdf` and `/event.ics`, and `POST /api/v1/orders/{id}/mail`.

use api_types::problem::{Code, Problem};
use catalogue::EventRecord;
use ledger::orders::Order;
use ledger::outcome::OrderPhase;
use locale::Language;

use super::tickets::{Words, order_page};
use crate::accounts::Profile;
use crate::auth::{Caller, Role};
use crate::halls::Places;
use crate::orders::FoundOrder;
use crate::tickets::held::find_with_tickets;
use crate::{Context, blocking};

/// A file about an order that `has_file`.
pub async fn file<T: Send + 'static>(
    context: Context,
    caller: Caller,
    id: &str,
    has_file: impl FnOnce(&Order, &EventRecord) -> bool,
    write: impl FnOnce(&Context, &Words<'_>) -> T + Send + 'static,
) -> Result<T, Problem> {
    let (found, record, holder) = find_with_tickets(&context, id, &caller).await?;
    let order = match found {
        FoundOrder::Open(order) if has_file(&order, &record) => order,
        _ => return Err(no_tickets()),
    };
    if order.phase() == OrderPhase::Paid {
        context.check_delivered(&caller, order.id, &record)?;
    }
    // Buyers with a token of another issuer have no profile here.
    let for_house = caller.role != Role::Buyer;
    let profile = context.recipient(holder, order.id)?;
    let profile = profile.unwrap_or_else(|| Profile::new(String::new(), Language::En));
    let written = blocking::run(move || {
        let words = Words {
            places: &Places::of(&context, &record),
            order: &order,
            holder,
            for_house,
            profile: &profile,
            page: order_page(&context, &order),
        };
        write(&context, &words)
    });
    written
        .await
        .ok_or_else(|| Problem::new(Code::INTERNAL, "the file could not be written"))
}

pub fn no_tickets() -> Problem {
    Problem::new(Code::NOT_PAID, "the order has no valid tickets")
}

pub fn is_paid(order: &Order, _: &EventRecord) -> bool {
    order.phase() == OrderPhase::Paid
}
