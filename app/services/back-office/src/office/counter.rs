//! Box office reservations for customers at the counter or on the phone, independent of the state of the online sale.

use api_types::office::OfficeRequest;
use api_types::orders::OrderView;
use api_types::problem::{Code, Problem};
use base::Context;
use base::auth::{AuditContext, Task};
use base::halls::Places;
use base::idempotency::RequestKey;
use base::identity::Caller;
use base::text_fields::is_line;
use catalogue::text;
use ledger::command::OfficeOrder;
use ledger::outcome::OrderPhase;
use sale::orders::view::order_view;
use sale::orders::{FoundOrder, set_names, wait_until_held};
use sale::reserve::{OfficeWish, has_order, reserve_at_office};

use super::customer::{Customer, NAME_CHARS_MAX};
use super::reminders::remind_of;
use super::reservations::deadline::{AT_COUNTER_MS, read_until};

/// Reserves seats as the box office.
pub async fn reserve(
    context: &Context,
    caller: Caller,
    audit: AuditContext,
    key: RequestKey,
    request: OfficeRequest,
) -> Result<OrderView, Problem> {
    let event = text::parse_event(&request.event_id)
        .ok_or_else(|| Problem::new(Code::EVENT_UNKNOWN, "no such event").at("event_id"))?;
    let record = context.event_on_sale(event)?;
    context.require(&caller, Task::Counter, &record)?;

    let now = context.backend.now();
    let until = match &request.until {
        Some(until) => read_until(until, &record, now)?,
        None => now.plus_ms(AT_COUNTER_MS),
    };
    let best = request.best_available.as_ref().map_or(0, |best| best.count);
    let standing = request.general_admission.iter().map(|want| want.count);
    let wanted = standing.chain([best]).map(usize::from).sum::<usize>() + request.seat_ids.len();
    if request.names.len() > wanted {
        return Err(Problem::field("names", "more names than seats"));
    }
    for (number, name) in request.names.iter().enumerate() {
        if !is_line(name, NAME_CHARS_MAX) {
            let detail = format!("1 to {NAME_CHARS_MAX} printable characters");
            return Err(Problem::field(format!("names[{number}]"), detail));
        }
    }
    let (name, email) = (request.name.as_deref(), request.email.as_deref());
    let customer = Customer::read(context, name, email, request.language)?;
    let was_reserved = match &key.before_upgrade {
        Some(key) => has_order(context, &record, customer.buyer(event, key), key).await?,
        None => false,
    };
    let key = key.across_upgrade(|_| was_reserved);
    let key = key.map_or_else(|| text::id(context.random_id()), str::to_owned);
    let buyer = customer.buyer(event, &key);
    let wish = OfficeWish {
        buyer,
        customer: customer.sealed_profile(context),
        key,
        seat_ids: request.seat_ids,
        general_admission: request.general_admission,
        best_available: request.best_available,
        replaces: request.replaces,
        office: OfficeOrder::until(until),
    };
    let order = reserve_at_office(context, &audit, &record, wish).await?;
    let found: FoundOrder = wait_until_held(context, order, buyer).await?;
    let mut names = request.names;
    // Without an address, the customer is found by the name on the tickets.
    if let (Some(name), None, FoundOrder::Open(order)) = (&customer.name, customer.person(), &found) {
        names.resize(order.seat_count().into(), name.clone());
    }
    // A buyer may have corrected the names of a paid order since.
    if let FoundOrder::Open(order) = &found
        && order.phase() == OrderPhase::Held
        && !names.is_empty()
    {
        set_names(context, &record, order, &names).await?;
    }
    remind_of(context, &record, &found).await?;
    let view = order_view(&Places::of(context, &record)?, &found, false);
    Ok(view)
}
