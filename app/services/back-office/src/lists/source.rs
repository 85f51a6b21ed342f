//! The orders and tickets of an event, read one after the other, so that the ledgers never wait for a list.

use after_sale::gate::DoorNames;
use api_types::problem::Problem;
use base::Context;
use catalogue::EventRecord;
use ledger::credit::Account;
use ledger::journal::{Posting, VoidTime};
use ledger::orders::Order;
use ledger::outcome::{LegSeats, OrderPhase};
use ledger::payments::unless_default;
use ledger::{Money, OrderId, TicketId, Timestamp};
use sale::orders::every::orders_of_event;

/// An order with its postings.
pub struct PaidOrder {
    pub order: Order,
    /// Empty until the order is paid.
    pub postings: Vec<Posting>,
    pub void_times: Vec<VoidTime>,
    /// See [`ledger::Ledger::frozen_credit`]. `None` if the order has granted no credit.
    pub frozen_credit: Option<(Account, Money)>,
    /// The payment provider's id of the payment; empty without one.
    pub reference: String,
    /// Name of the provider's account that has the payment, unless that is the default one.
    pub payment_account: Option<String>,
}

/// Ids of the event's orders in the order of their time, without those that ended unpaid.
pub fn orders(context: &Context, record: &EventRecord) -> Result<Vec<OrderId>, Problem> {
    let event = record.plan.event;
    let mut found: Vec<(Timestamp, OrderId)> = Vec::new();
    for shard in context.router()?.shards() {
        orders_of_event(context, shard, event, |order| {
            found.push((order.ordered_at(), order.id));
        })?;
    }
    found.sort_unstable();
    Ok(found.into_iter().map(|(_, order)| order).collect())
}

/// `None` if the order has ended meanwhile.
pub fn order(context: &Context, id: OrderId) -> Result<Option<PaidOrder>, Problem> {
    context.read(id.home(), |ledger, _| {
        let order = ledger.order(id)?.clone();
        let payment = ledger.attempt(id, order.attempts);
        let online = payment.filter(|payment| order.is_sold() && payment.is_online());
        let reference = online.and_then(|payment| payment.reference.payment_id());
        Some(PaidOrder {
            postings: ledger.postings(&order).into_owned(),
            void_times: ledger.void_times_of(id).to_vec(),
            frozen_credit: ledger.granted_to(&order).map(|it| (it, ledger.frozen_credit(&order))),
            reference: reference.unwrap_or_default().to_owned(),
            payment_account: online.and_then(|payment| unless_default(payment.provider_account())),
            order,
        })
    })
}

/// Ids of the valid tickets by place, those of other systems at the end.
pub fn tickets(context: &Context, record: &EventRecord) -> Result<Vec<TicketId>, Problem> {
    let mut found = Vec::new();
    for id in orders(context, record)? {
        let order = context.read(id.home(), |ledger, _| ledger.order(id).cloned())?;
        let Some(order) = order.filter(|order| order.phase() == OrderPhase::Paid) else {
            continue;
        };
        for leg in order.held_legs() {
            let returned = order.returned_seats(leg.leg.into());
            let tickets = (0u8..).zip(order.leg_tickets(leg.leg.into()));
            for (ordinal, ticket) in tickets.filter(|(at, _)| !returned.contains(*at)) {
                let seat = match &leg.seats {
                    LegSeats::Numbered(seats) => seats.as_slice().get(usize::from(ordinal)).copied(),
                    LegSeats::Standing(_) => None,
                };
                found.push((leg.section, seat, id, ticket));
            }
        }
    }
    found.sort_unstable();
    let mut tickets: Vec<TicketId> = found.into_iter().map(|(.., ticket)| ticket).collect();
    for shard in context.router()?.shards() {
        context.read(shard, |ledger, _| {
            let imported = ledger.imported().of_event(record.plan.event);
            let valid = imported.filter(|known| !known.ticket.is_void);
            tickets.extend(valid.map(|known| known.ticket.id));
        })?;
    }
    Ok(tickets)
}

/// The names of the event's doors.
pub fn doors(context: &Context, record: &EventRecord) -> Result<DoorNames, Problem> {
    let mut doors = DoorNames::default();
    for shard in context.router()?.shards() {
        context.read(shard, |ledger, _| doors.add(shard, ledger, record.plan.event))?;
    }
    Ok(doors)
}
