//! The comparison of clients' records, replicas and payments: pure functions, one for each promise.

use std::collections::{BTreeMap, BTreeSet};

use super::charges;
use super::client_record::{ClientOrder, OrderOutcome, plain_id, seat_key, standing_key};
use super::provider::Payment;
use super::replica::{Order, Replica};
use crate::verify::report::{Promise, VerificationReport};

pub struct Evidence<'a> {
    /// All orders that clients were granted. `None`: P3 is not judged.
    pub orders: Option<&'a [ClientOrder]>,
    pub replica: &'a Replica,
    /// All payments of the provider. `None`: P4 is not judged.
    pub payments: Option<&'a [Payment]>,
    /// Whether all sales have ended, so that no payment may be in progress any more.
    pub settled: bool,
}

/// The orders and sales of one replica, indexed by plain order id ([`plain_id`]).
pub(super) struct ReplicaIndex<'a> {
    pub(super) orders: BTreeMap<String, &'a Order>,
    /// Every sold seat and standing place.
    sales: Vec<Sale<'a>>,
    /// Number of seats sold to each order.
    seats_sold: BTreeMap<String, u64>,
}

struct Sale<'a> {
    /// [`seat_key`] or [`standing_key`].
    place: String,
    is_numbered: bool,
    order: String,
    /// `None` if the node does not report it.
    ticket: Option<&'a str>,
}

impl<'a> ReplicaIndex<'a> {
    fn new(replica: &'a Replica) -> Self {
        let orders = replica.groups.iter().flat_map(|group| &group.orders);
        let orders = orders.map(|order| (plain_id(&order.order_id), order));
        let mut sales = Vec::new();
        let mut seats_sold = BTreeMap::new();
        for section in replica.groups.iter().flat_map(|group| &group.sections) {
            for sale in &section.sold_seats {
                let order = plain_id(&sale.order_id);
                *seats_sold.entry(order.clone()).or_default() += 1;
                sales.push(Sale {
                    place: match &sale.seat {
                        Some(seat) => seat_key(&section.event_id, seat),
                        None => standing_key(&section.event_id, &section.name()),
                    },
                    is_numbered: sale.seat.is_some(),
                    order,
                    ticket: sale.ticket_id.as_deref(),
                });
            }
        }
        Self {
            orders: orders.collect(),
            sales,
            seats_sold,
        }
    }

    fn seats_sold(&self, order: &str) -> u64 {
        self.seats_sold.get(order).copied().unwrap_or_default()
    }
}

/// P3 and the ledgers' invariants: replicas at the same log index have the same contents, not only the same
/// digest, and no node reports a violated invariant. Unlike the findings of [`check`], these are certain even
/// if the replicas were read during a sale.
pub fn check_replicas(replicas: &[Replica], report: &mut VerificationReport) {
    let mut first_at_index = BTreeMap::new();
    for replica in replicas {
        report.judged(Promise::Invariants);
        let node = &replica.node;
        for group in &replica.groups {
            let (shard, index) = (group.shard, group.applied);
            if let Some(violation) = &group.broken {
                let what = format!("{node} reports for group {shard}: {violation}");
                report.add_violation(Promise::Invariants, what);
            }
            let (other, first) = first_at_index.entry((shard, index)).or_insert((node, group));
            if *first != group {
                let what = format!("group {shard} differs between {other} and {node} at entry {index}");
                report.add_violation(Promise::P3, what);
            }
        }
    }
    let mut cores = replicas.iter().filter(|replica| !replica.is_shard_node);
    if let Some(first) = cores.next() {
        for other in cores.filter(|other| other.groups.len() != first.groups.len()) {
            let what = format!("{} and {} have different groups", first.node, other.node);
            report.add_violation(Promise::P3, what);
        }
    }
}

/// P1 to P4: compares one replica with the clients' records and the payments, and adds the violations to
/// `report`.
///
/// A replica's groups are read one after the other, so the findings are certain only if nothing changed
/// meanwhile.
pub fn check(evidence: &Evidence<'_>, report: &mut VerificationReport) {
    let replica = ReplicaIndex::new(evidence.replica);
    let orders = evidence.orders.unwrap_or_default();
    check_seats_sold_once(orders, &replica, report);
    check_capacities(evidence.replica, report);
    report.judged(Promise::P1);
    check_orders_complete(orders, &replica, report);
    check_tickets_unique(orders, &replica, report);
    report.judged(Promise::P2);
    check_nothing_lost(orders, &replica, report);
    match evidence.orders {
        Some(_) => report.judged(Promise::P3),
        None => report.not_judged(
            Promise::P3,
            "what clients were told is unknown; `usher demo` records it",
        ),
    }
    let paid = replica.orders.values().filter(|order| order.is_paid());
    report.orders_paid = paid.count() as u64;
    report.seats_sold = replica.sales.len() as u64;
    match evidence.payments {
        Some(payments) => {
            charges::check(orders, payments, &replica, evidence.settled, report);
            report.judged(Promise::P4);
        }
        None => report.not_judged(Promise::P4, "needs the provider's payments: --provider"),
    }
}

/// P1: by the replica, by the clients' records, and by both together.
fn check_seats_sold_once(orders: &[ClientOrder], replica: &ReplicaIndex<'_>, report: &mut VerificationReport) {
    let mut owners: BTreeMap<String, BTreeSet<String>> = BTreeMap::new();
    let mut sales: BTreeMap<&str, u64> = BTreeMap::new();
    for sale in replica.sales.iter().filter(|sale| sale.is_numbered) {
        let owners = owners.entry(sale.place.clone()).or_default();
        owners.insert(sale.order.clone());
        *sales.entry(&sale.place).or_default() += 1;
    }
    for order in orders {
        if matches!(order.outcome, OrderOutcome::Paid { .. }) {
            for seat in order.seat_keys() {
                let owners = owners.entry(seat).or_default();
                owners.insert(plain_id(&order.order));
            }
        }
    }
    for (seat, orders) in owners {
        if orders.len() > 1 || sales.get(seat.as_str()).is_some_and(|&count| count > 1) {
            report.double_sold += 1;
            let what = format!("{seat} is sold to {}", join(&orders));
            report.add_violation(Promise::P1, what);
        }
    }
}

/// P1: no day, area or price tier has more tickets and reservations than places. Sections that share a limit are in one
/// group.
fn check_capacities(replica: &Replica, report: &mut VerificationReport) {
    let mut taken = BTreeMap::new();
    for section in replica.groups.iter().flat_map(|group| &group.sections) {
        // A ticket that is listed for resale is valid, but its place has the status available, or is held for its
        // buyer.
        let tickets = section.sold_seats.len() as u64;
        let places = tickets.max(section.held + section.pinned + section.sold);
        for limit in &section.limits {
            *taken.entry((&section.event_id, limit)).or_insert(0) += places;
        }
    }
    for ((event, limit), taken) in taken {
        let (name, capacity) = (&limit.name, u64::from(limit.capacity));
        let what = format!("{name} of event {event} has {taken} places taken, and a capacity of {capacity}");
        match (taken > capacity, limit.may_be_lowered) {
            (false, _) => {}
            (true, false) => report.add_violation(Promise::P1, what),
            (true, true) => report.not_judged(Promise::P1, what + ", which a correction may have lowered"),
        }
    }
}

/// P2: a paid order has all of its seats and a ticket for each; any other order has none.
fn check_orders_complete(orders: &[ClientOrder], replica: &ReplicaIndex<'_>, report: &mut VerificationReport) {
    let mut violation = |what: String| report.add_violation(Promise::P2, what);
    for (id, order) in &replica.orders {
        let (seats, tickets) = (replica.seats_sold(id), order.tickets.len() as u64);
        if order.is_paid() && (seats == 0 || tickets != seats) {
            violation(format!(
                "order {id} is paid and has {seats} seats and {tickets} tickets"
            ));
        }
        if !order.is_paid() && !order.is_in_progress() && seats > 0 {
            let phase = &order.phase;
            violation(format!("order {id} is {phase} and has {seats} seats"));
        }
    }
    for order in replica.seats_sold.keys() {
        if !replica.orders.contains_key(order) {
            violation(format!("seats are sold to order {order}, which does not exist"));
        }
    }
    for order in orders {
        let OrderOutcome::Paid { tickets } = &order.outcome else {
            continue;
        };
        let id = plain_id(&order.order);
        let (granted, seats) = (order.seats.count(), replica.seats_sold(&id));
        if seats != granted || tickets.len() as u64 != granted {
            let tickets = tickets.len();
            violation(format!(
                "order {id} was granted {granted} seats, and has {seats} seats and {tickets} tickets"
            ));
        }
    }
}

/// P2: a ticket admits one person, so it belongs to one seat of one order.
fn check_tickets_unique(orders: &[ClientOrder], replica: &ReplicaIndex<'_>, report: &mut VerificationReport) {
    let mut owners: BTreeMap<String, BTreeSet<String>> = BTreeMap::new();
    let mut add = |ticket: &str, order: &str| {
        let owners = owners.entry(plain_id(ticket)).or_default();
        owners.insert(order.to_owned())
    };
    let mut repeated = Vec::new();
    for (id, order) in &replica.orders {
        for ticket in &order.tickets {
            if !add(ticket, id) {
                repeated.push(format!("order {id} has ticket {ticket} twice"));
            }
        }
    }
    for sale in &replica.sales {
        if let Some(ticket) = sale.ticket {
            add(ticket, &sale.order);
        }
    }
    for order in orders {
        if let OrderOutcome::Paid { tickets } = &order.outcome {
            for ticket in tickets {
                add(ticket, &plain_id(&order.order));
            }
        }
    }
    let shared = owners.iter().filter(|(_, orders)| orders.len() > 1);
    let shared = shared.map(|(ticket, orders)| format!("{} have ticket {ticket}", join(orders)));
    for what in shared.chain(repeated) {
        report.add_violation(Promise::P2, what);
    }
}

/// P3: every order has the outcome that its client was told.
fn check_nothing_lost(orders: &[ClientOrder], replica: &ReplicaIndex<'_>, report: &mut VerificationReport) {
    let mut lost = |what: String| {
        report.lost_acks += 1;
        report.add_violation(Promise::P3, what);
    };
    let mut sold: BTreeMap<(&str, &str), u64> = BTreeMap::new();
    for sale in &replica.sales {
        *sold.entry((&sale.place, &sale.order)).or_default() += 1;
    }
    for order in orders {
        let id = plain_id(&order.order);
        let (outcome, is_paid) = (&order.outcome, matches!(order.outcome, OrderOutcome::Paid { .. }));
        let Some(found) = replica.orders.get(&id) else {
            // Replicas need not list orders that ended without a sale. The HTTP API must still know them; a
            // caller that has the clients' tokens can check that.
            if is_paid || *outcome == OrderOutcome::Unknown {
                lost(format!("order {id} was granted and does not exist"));
            }
            continue;
        };
        if *outcome != OrderOutcome::Unknown && is_paid != found.is_paid() {
            let phase = &found.phase;
            lost(format!("order {id} is {phase}, but its client was told {outcome:?}"));
        }
        if is_paid {
            for (place, paid) in order.places() {
                let found = sold.get(&(place.as_str(), id.as_str())).copied();
                let found = found.unwrap_or_default();
                if found != paid {
                    lost(format!("order {id} paid for {paid} x {place}, and has {found}"));
                }
            }
        }
    }
}

fn join(orders: &BTreeSet<String>) -> String {
    let orders: Vec<&str> = orders.iter().map(String::as_str).collect();
    orders.join(" and ")
}
