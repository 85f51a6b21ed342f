//! Reservations in JSON.

use std::collections::BTreeMap;

use api_types::orders::Price;
use api_types::problem::{Code, Problem};
use api_types::reservations::{ReservationList, ReservationView};
use api_types::reserve::StandingWant;
use base::auth::Task;
use base::halls::Places;
use base::identity::Caller;
use base::{Context, blocking};
use catalogue::backend::SYSTEM;
use catalogue::{EventRecord, text};
use ledger::command::CloseReason;
use ledger::orders::Order;
use ledger::outcome::OrderPhase;
use sale::orders::answers::stored::answers_of;
use sale::orders::every::orders_of_event;
use sale::orders::own_sale::may_hand_out;
use sale::orders::recipient::recipient_of;
use sale::orders::reservation::{is_long, is_reservation};
use sale::orders::{FoundOrder, status};
use sale::receipts::pro_forma::ProForma;
use sale::tickets::words::order_name;

use super::tickets::{self, Kind};
use super::{find, lines};

const LISTED_MAX: usize = 2_000;

/// A reservation, also after its payment or expiry.
pub async fn show(context: &Context, caller: Caller, id: &str) -> Result<ReservationView, Problem> {
    let (found, record) = find::reservation(context, &caller, id).await?;
    let order = find::open_or_expired(context, &found)?;
    let with_customer = may_hand_out(context, &caller, Task::Customers, &record, order.id).await?;
    let phase = match found {
        FoundOrder::Open(_) => order.phase(),
        FoundOrder::Closed(_) => OrderPhase::Closed(CloseReason::Expired),
    };
    Ok(ReservationView {
        status: status(phase).into(),
        ..of(context, &record, &order, with_customer)?
    })
}

/// The unpaid reservations of an event.
pub async fn list(context: &Context, caller: Caller, event: &str) -> Result<ReservationList, Problem> {
    let unknown = || Problem::new(Code::EVENT_UNKNOWN, "no such event");
    context.backend.catch_up(SYSTEM, context.config.limits.deadline).await?;
    let record = context.event(text::parse_event(event).ok_or_else(unknown)?)?;
    context.require(&caller, Task::Counter, &record)?;
    context.catch_up_event(&record.plan).await?;
    let with_customers = context.rights(&caller).may(Task::Customers, &record);
    let context = context.clone();
    let listed = blocking::run(move || unpaid(&context, &record, with_customers));
    listed
        .await
        .ok_or_else(|| Problem::new(Code::NOT_READY, "the node is stopping"))?
}

fn unpaid(context: &Context, record: &EventRecord, with_customers: bool) -> Result<ReservationList, Problem> {
    let mut orders = Vec::new();
    for shard in record.plan.shards() {
        orders_of_event(context, shard, record.plan.event, |order| {
            if order.is_reservation() && !order.is_sold() {
                orders.push(order.clone());
            }
        })?;
    }
    orders.retain(|order| is_reservation(context, order));
    orders.sort_by_key(|order| (order.until, order.id));
    let mut reservations = Vec::new();
    for order in orders.iter().take(LISTED_MAX) {
        if is_long(order) || customer(context, record, order)? != (None, None) {
            reservations.push(of(context, record, order, with_customers)?);
        }
    }
    Ok(ReservationList {
        reservations,
        more: orders.len() > LISTED_MAX,
    })
}

pub(super) fn of(
    context: &Context,
    record: &EventRecord,
    order: &Order,
    with_customer: bool,
) -> Result<ReservationView, Problem> {
    let ((name, email), invoices) = if with_customer {
        (customer(context, record, order)?, ProForma::all(context, order)?)
    } else {
        Default::default()
    };
    let (mut tickets, mut extras) = lines::divide(record, order);
    for lines in [&mut tickets, &mut extras] {
        lines.retain(|(place, _)| remains(order, (*place).into()));
    }
    let kinds = Vec::from_iter(tickets.iter().map(|(_, line)| Kind::of(line)));
    let extras = extras.chunk_by(|one, next| one.1.section == next.1.section);
    let extras = extras.map(|lines| StandingWant {
        section: record.section_name(lines[0].1.section).to_owned(),
        count: lines.len() as u8,
    });
    Ok(ReservationView {
        order_id: text::id(order.id.0),
        number: order_name(order.id),
        event_id: text::id(order.event.0),
        status: status(order.phase()).into(),
        until: text::time(order.until),
        name,
        email,
        seats: rows(&Places::of(context, record)?, order, |block, row, seats| {
            format!("{block} {row}: {seats}")
        }),
        tickets: tickets::counted(record, &kinds),
        extras: extras.collect(),
        price: Price::of(record, order.amount().0),
        invoices: invoices.into_iter().map(|invoice| invoice.view).collect(),
    })
}

/// Name and email address.
pub(super) fn customer(
    context: &Context,
    record: &EventRecord,
    order: &Order,
) -> Result<(Option<String>, Option<String>), Problem> {
    let profile = recipient_of(context, order.buyer, order.id)?;
    let (name, email) = profile.map(|it| (it.name, it.email)).unzip();
    let on_tickets = answers_of(context, order.buyer, order.id)?.any_name(record);
    Ok((name.flatten().or(on_tickets), email))
}

/// Whether an order still has a place. A paid order can have returned or moved it.
fn remains(order: &Order, place: usize) -> bool {
    !order.was_paid() || order.valid_places().contains(place as u8)
}

/// The seats with one entry per row, which `name` writes from block, row and seat numbers.
pub(super) fn rows(places: &Places<'_>, order: &Order, name: impl Fn(&str, &str, &str) -> String) -> Vec<String> {
    let seats = order.held_seats().into_iter().enumerate();
    let mut seats = Vec::from_iter(seats.filter(|it| remains(order, it.0)).map(|it| it.1));
    seats.sort_unstable();
    let (mut numbered, mut standing) = (Vec::new(), BTreeMap::<_, u8>::new());
    for (section, seat) in seats {
        match seat {
            Some(seat) => numbered.push(places.seat(section, seat)),
            None => *standing.entry(places.record().section_name(section)).or_default() += 1,
        }
    }
    let rows = numbered.chunk_by(|one, next| one.block == next.block && one.row_label == next.row_label);
    let rows = rows.map(|row| {
        let labels = row.iter().map(|seat| seat.seat_label.as_str()).collect();
        name(&row[0].block, &row[0].row_label, &ranges(labels))
    });
    rows.chain(standing.iter().map(|(section, count)| format!("{count} × {section}")))
        .collect()
}

/// `1-4, 7`.
fn ranges(mut labels: Vec<&str>) -> String {
    let number = |label: &str| label.parse::<u32>().ok();
    labels.sort_by_key(|label| number(label));
    let runs = labels.chunk_by(|one, next| number(one).zip(number(next)).is_some_and(|(one, next)| next - one == 1));
    let runs = runs.map(|run| match run {
        [first, .., last] => format!("{first}-{last}"),
        single => single.concat(),
    });
    runs.collect::<Vec<_>>().join(", ")
}
