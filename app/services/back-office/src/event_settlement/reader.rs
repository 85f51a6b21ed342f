//! One pass over the orders of an event. Each slice takes a turn in the pool `calculations`, and a shard is locked for
//! one order at a time. An order is read together with its postings, so tickets and money agree even during a sale.

use std::collections::BTreeMap;
use std::sync::{Arc, Mutex};

use api_types::event_settlement::EventSettlement;
use api_types::orders::currency;
use api_types::problem::Problem;
use base::archive::OpenEvent;
use base::halls::Places;
use base::{Context, rejections};
use catalogue::text;
use ledger::orders::Order;
use ledger::{EventId, OrderId, PlaceMask, TicketId};
use sale::orders::credit_balances::Unspent;
use sale::tickets::scans::use_of;

use super::places::Capacities;
use super::sales::{FrozenCredit, Sales};
use super::{methods, mornings};
use crate::lists::export::in_turn;
use crate::lists::money::whole;
use crate::lists::source;

/// Orders of a slice.
const SLICE: usize = 2_000;

/// The settlement of one event, live or archived. The nights of a tour share `unspent`.
pub async fn read(context: &Context, event: EventId, unspent: &mut Unspent) -> Result<EventSettlement, Problem> {
    for shard in context.router()?.shards() {
        context.ensure_current(shard).await?;
    }
    let read = |event: OpenEvent| async move {
        let reader = Arc::new(Mutex::new(Reader {
            event,
            orders: None,
            sales: Sales::default(),
        }));
        loop {
            if let Some(read) = in_turn(context, &reader, Reader::next).await? {
                return Ok(read);
            }
        }
    };
    let read = context.read_event(event, read).await?;
    let (mut view, frozen) = read.ok_or_else(rejections::unknown_event)?;
    for (account, amount) in frozen {
        view.frozen_credit += whole(unspent.take(context, account, amount)?.0);
    }
    Ok(view)
}

struct Reader {
    event: OpenEvent,
    /// The orders that are left; `None` before the first slice.
    orders: Option<Vec<OrderId>>,
    sales: Sales,
}

impl Reader {
    /// Adds a slice of orders. After the last one, returns the settlement and the credit that may be set off in it.
    fn next(&mut self) -> Result<Option<(EventSettlement, FrozenCredit)>, Problem> {
        let (context, record) = (&self.event.context, &*self.event.record);
        let places = Places::of(context, record)?;
        let orders = match &mut self.orders {
            Some(orders) => orders,
            none => none.insert(source::orders(context, record)?),
        };
        for _ in 0..SLICE {
            let Some(id) = orders.pop() else {
                return Ok(Some((self.view(&places)?, self.sales.frozen_credit.clone())));
            };
            if let Some(paid) = source::order(context, id)?.filter(|it| it.order.was_paid()) {
                let scanned = scanned_places(context, &paid.order)?;
                self.sales.add(&places, &paid, scanned)?;
            }
        }
        Ok(None)
    }

    fn view(&self, places: &Places<'_>) -> Result<EventSettlement, Problem> {
        let (context, record, sales) = (&self.event.context, places.record(), &self.sales);
        let capacities = Capacities::read(context, places, sales)?;
        let (groups, extras) = capacities.groups();
        let (retained, other_refunds) = (sales.retained.amounts(), sales.other_refunds.amounts());
        let charged_back = sales.charged_back.amounts();
        let rows = groups.iter().chain(&extras).flat_map(|group| &group.rows);
        let total = rows
            .map(|row| row.amounts)
            .chain([retained, charged_back, other_refunds])
            .sum();
        let days = &record.details.days;
        let last_day = days.last().filter(|_| days.len() > 1);
        Ok(EventSettlement {
            name: record.name.clone(),
            venue: record.venue.clone(),
            starts_at: record.details.starts_at.map(text::time),
            last_day_at: last_day.map(|it| text::time(it.starts_at)),
            time_zone: record.details.time_zone.clone(),
            seller: context.seller(record),
            at: text::time(context.live().backend.now()),
            currency: currency(record),
            is_tour: false,
            is_night: record.plan.rules.tour.is_some(),
            is_cancelled: mornings::is_cancelled(record),
            groups,
            admissions: capacities.admissions(),
            days: capacities.days(),
            extras,
            retained,
            charged_back,
            other_refunds,
            total,
            fees_per_ticket: sales.fees_per_ticket.iter().copied().collect(),
            tax_rates: sales.tax_rates.iter().copied().collect(),
            methods: methods::of_journal(&sales.posted),
            refunded_tickets: sales.refunded_tickets,
            chargeback_orders: sales.chargeback_orders,
            chargeback_tickets: sales.chargeback_tickets,
            void_chargeback_tickets: sales.void_chargeback_tickets,
            frozen_credit: 0,
        })
    }
}

/// The places of an order whose tickets have passed a door. A ticket's scans are in the shard of its seat.
fn scanned_places(context: &Context, order: &Order) -> Result<PlaceMask, Problem> {
    let mut by_shard = BTreeMap::<_, Vec<(u8, TicketId)>>::new();
    for leg in order.held_legs().iter().map(|it| usize::from(it.leg)) {
        for (ordinal, id) in (0..).zip(order.leg_tickets(leg)) {
            let place = order.place(leg, ordinal);
            by_shard.entry(id.shard()).or_default().push((place, id));
        }
    }
    let mut scanned = PlaceMask::NONE;
    for (shard, own) in by_shard {
        scanned = scanned.with(context.read(shard, |ledger, _| {
            let tickets = ledger.tickets();
            let is_used = |id| {
                let scans = tickets.get(id).map(|ticket| tickets.scans(&ticket));
                scans.is_some_and(|scans| use_of(&scans).is_some())
            };
            let used = own.iter().filter(|(_, id)| is_used(*id));
            used.map(|(place, _)| *place).collect::<PlaceMask>()
        })?);
    }
    Ok(scanned)
}
