//! A correct sale passes, and each kind of error is reported as a violation of its promise.

use serde_json::json;

use super::agreement::ReportedDigests;
use super::client_record::OrderSeats;
use super::fetch::Digest;
use super::provider::Payment;
use super::replica::{Group, Order, Replica, Section, SoldSeat};
use super::*;

/// A small sale: two paid orders (one of them half standing), one cancelled.
struct Sale {
    orders: Vec<ClientOrder>,
    replica: Replica,
    payments: Vec<Payment>,
}

fn client_order(order: &str, numbered: &[&str], standing: u64, amount: u64, outcome: OrderOutcome) -> ClientOrder {
    let standing = match standing {
        0 => vec![],
        count => vec![("floor".to_owned(), count)],
    };
    let numbered = numbered.iter().map(ToString::to_string).collect();
    ClientOrder {
        order: order.to_owned(),
        event: "e-1".to_owned(),
        seats: OrderSeats { numbered, standing },
        amount,
        currency: "EUR".to_owned(),
        outcome,
    }
}

fn order(id: &str, phase: &str, amount: u64, tickets: &[&str]) -> Order {
    let tickets = tickets.iter().map(ToString::to_string).collect();
    Order {
        at_provider: phase.eq_ignore_ascii_case("paid").then_some(amount as i64),
        pending_refunds: 0,
        order_id: id.to_owned(),
        phase: phase.to_owned(),
        amount,
        currency: "EUR".to_owned(),
        tickets,
    }
}

fn sold(seat: Option<&str>, order: &str) -> SoldSeat {
    SoldSeat {
        seat: seat.map(str::to_owned),
        order_id: order.to_owned(),
        ticket_id: None,
    }
}

fn payment(id: &str, order: &str, amount: u64, status: &str) -> Payment {
    let captured_amount = if status == "captured" { amount } else { 0 };
    let (id, order, status) = (id.to_owned(), order.to_owned(), status.to_owned());
    Payment {
        id,
        key: String::new(),
        order,
        amount,
        currency: "EUR".to_owned(),
        status,
        captured_amount,
        refunded_amount: 0,
        disputed_amount: 0,
    }
}

impl Sale {
    fn correct() -> Self {
        let paid = |tickets: &[&str]| OrderOutcome::Paid {
            tickets: tickets.iter().map(ToString::to_string).collect(),
        };
        let seated = Section {
            event_id: "E1".to_owned(),
            sold: 3,
            sold_seats: vec![
                sold(Some("A-1-1"), "01"),
                sold(Some("A-1-2"), "01"),
                sold(Some("A-1-3"), "02"),
            ],
            ..Section::default()
        };
        let standing = Section {
            event_id: "E1".to_owned(),
            section: json!("floor"),
            sold: 1,
            sold_seats: vec![sold(None, "02")],
            ..Section::default()
        };
        let group = Group {
            applied: 9,
            orders: vec![
                order("0-1", "Paid", 200, &["t1", "t2"]),
                order("02", "paid", 150, &["t3", "t4"]),
                order("03", "closed", 100, &[]),
            ],
            sections: vec![seated, standing],
            ..Group::default()
        };
        Self {
            orders: vec![
                client_order("01", &["A-1-1", "A-1-2"], 0, 200, paid(&["t1", "t2"])),
                client_order("02", &["A-1-3"], 1, 150, paid(&["t3", "t4"])),
                client_order("03", &["A-1-4"], 0, 100, OrderOutcome::Cancelled),
            ],
            replica: Replica {
                is_shard_node: false,
                node: "one".to_owned(),
                groups: vec![group],
            },
            payments: vec![
                payment("p1", "01", 200, "captured"),
                payment("p2", "02", 150, "declined"),
                payment("p3", "02", 150, "captured"),
                payment("p4", "03", 100, "cancelled"),
            ],
        }
    }

    fn check(&self) -> VerificationReport {
        let mut report = VerificationReport::default();
        let evidence = Evidence {
            orders: Some(&self.orders),
            replica: &self.replica,
            payments: Some(&self.payments),
            settled: true,
        };
        check(&evidence, &mut report);
        report
    }

    /// The promises that are reported as violated after `change`.
    fn violated_by(change: impl FnOnce(&mut Self)) -> Vec<Promise> {
        let mut sale = Self::correct();
        change(&mut sale);
        let report = sale.check();
        let promises = Promise::ALL.into_iter();
        let broken = |promise: &Promise| report.verdict(*promise) == Verdict::Broken;
        promises.filter(broken).collect()
    }
}

#[test]
fn a_correct_sale_has_no_violations_and_is_counted() {
    let report = Sale::correct().check();
    assert!(!report.is_broken(), "{:#?}", report.lines());
    assert_eq!((report.orders_paid, report.charges), (2, 2));
    assert_eq!((report.double_sold, report.lost_acks), (0, 0));
}

#[test]
fn a_seat_sold_twice_is_found_in_the_replica_and_in_the_records_of_clients() {
    let violated = Sale::violated_by(|sale| {
        sale.replica.groups[0].sections[0].sold_seats[1].seat = Some("A-1-3".to_owned());
    });
    assert!(violated.contains(&Promise::P1), "{violated:?}");
    let mut sale = Sale::correct();
    sale.orders[1].seats.numbered[0] = "A-1-1".to_owned();
    let report = sale.check();
    assert_eq!(report.double_sold, 1);
    assert!(!report.held(Promise::P1));
}

#[test]
fn a_lost_order_a_lost_payment_and_a_paid_cancellation_are_lost_acknowledgements() {
    let lost = |change: fn(&mut Sale)| {
        let mut sale = Sale::correct();
        change(&mut sale);
        (sale.check().lost_acks, sale.check().held(Promise::P3))
    };
    assert_eq!(lost(|sale| drop(sale.replica.groups[0].orders.remove(1))), (1, false));
    // Replicas need not list orders that ended without a sale.
    assert_eq!(lost(|sale| drop(sale.replica.groups[0].orders.remove(2))), (0, true));
    assert_eq!(
        lost(|sale| sale.replica.groups[0].orders[0].phase = "closed".into()),
        (1, false)
    );
    assert_eq!(
        lost(|sale| sale.replica.groups[0].orders[2].phase = "paid".into()),
        (1, false)
    );
    let moved = |sale: &mut Sale| {
        sale.replica.groups[0].sections[0].sold_seats[0].seat = Some("A-9-9".into());
    };
    assert_eq!(lost(moved), (1, false));
}

#[test]
fn an_incomplete_order_and_a_missing_ticket_are_found() {
    let half = |sale: &mut Sale| drop(sale.replica.groups[0].sections[1].sold_seats.pop());
    assert_eq!(Sale::violated_by(half), [Promise::P2, Promise::P3]);
    let ticket = |sale: &mut Sale| drop(sale.replica.groups[0].orders[0].tickets.pop());
    assert_eq!(Sale::violated_by(ticket), [Promise::P2]);
    let leftover = |sale: &mut Sale| {
        sale.replica.groups[0].sections[0]
            .sold_seats
            .push(sold(Some("A-1-4"), "03"));
    };
    assert_eq!(Sale::violated_by(leftover), [Promise::P2]);
}

#[test]
fn every_kind_of_wrong_charge_is_found() {
    let changes: [fn(&mut Sale); 8] = [
        |sale| sale.payments.push(payment("p5", "01", 200, "captured")),
        |sale| sale.payments.push(payment("p5", "03", 100, "captured")),
        |sale| drop(sale.payments.remove(0)),
        |sale| sale.payments[0].captured_amount = 199,
        |sale| sale.payments[3].status = "authorized".to_owned(),
        // Most of the money was returned, and the buyer still has the seats.
        |sale| sale.payments[0].refunded_amount = 150,
        // 200 yen instead of 200 euros.
        |sale| sale.payments[0].currency = "JPY".to_owned(),
        |sale| sale.replica.groups[0].orders[0].currency = "JPY".to_owned(),
    ];
    for (index, change) in changes.into_iter().enumerate() {
        assert_eq!(Sale::violated_by(change), [Promise::P4], "change {index}");
    }
}

#[test]
fn replicas_that_differ_are_found_if_they_are_at_the_same_index() {
    let sale = Sale::correct();
    let mut other = sale.replica.clone();
    other.groups[0].sections[0].held = 1;
    let differ = |other: Replica| {
        let mut report = VerificationReport::default();
        let replicas = [sale.replica.clone(), other];
        check_replicas(&replicas, &mut report);
        report.verdict(Promise::P3) == Verdict::Broken
    };
    assert!(differ(other.clone()));
    other.groups[0].applied += 1;
    assert!(!differ(other));
}

/// A ticket admits one person: of two buyers with one ticket, the second is turned away at the entrance.
#[test]
fn two_orders_with_one_ticket_are_found() {
    let in_replica = |sale: &mut Sale| {
        sale.replica.groups[0].orders[1].tickets[0] = "t1".to_owned();
    };
    assert_eq!(Sale::violated_by(in_replica), [Promise::P2]);
    let on_a_seat = |sale: &mut Sale| {
        sale.replica.groups[0].sections[1].sold_seats[0].ticket_id = Some("T-1".to_owned());
    };
    assert_eq!(Sale::violated_by(on_a_seat), [Promise::P2]);
    let told_to_a_client = |sale: &mut Sale| {
        let tickets = vec!["t3".to_owned(), "t1".to_owned()];
        sale.orders[1].outcome = OrderOutcome::Paid { tickets };
    };
    assert_eq!(Sale::violated_by(told_to_a_client), [Promise::P2]);
    let twice_in_one_order = |sale: &mut Sale| {
        sale.replica.groups[0].orders[0].tickets[1] = "t1".to_owned();
    };
    assert_eq!(Sale::violated_by(twice_in_one_order), [Promise::P2]);
}

/// The number of places is right, but the buyer paid for another view.
#[test]
fn a_place_in_another_standing_section_than_paid_for_is_found() {
    let moved = |sale: &mut Sale| {
        sale.replica.groups[0].sections[1].section = json!("balcony");
    };
    assert_eq!(Sale::violated_by(moved), [Promise::P3]);
}

#[test]
fn a_promise_without_sufficient_input_is_not_reported_as_held() {
    let sale = Sale::correct();
    let mut report = VerificationReport::default();
    let evidence = Evidence {
        orders: None,
        replica: &sale.replica,
        payments: None,
        settled: false,
    };
    check(&evidence, &mut report);
    let promises = Promise::ALL.into_iter();
    let held: Vec<_> = promises.filter(|&promise| report.held(promise)).collect();
    assert_eq!(held, [Promise::P1, Promise::P2]);
    let lines = report.lines().join("\n");
    assert!(lines.contains("P4 not judged"), "{lines}");
    assert!(lines.contains("--provider"), "{lines}");
    assert!(!report.is_broken());
}

#[test]
fn a_violated_invariant_that_a_node_reports_is_a_violation() {
    let mut replica = Sale::correct().replica;
    replica.groups[0].broken = Some("a seat has one status".to_owned());
    let mut report = VerificationReport::default();
    check_replicas(&[replica], &mut report);
    assert_eq!(report.verdict(Promise::Invariants), Verdict::Broken);
}

#[test]
fn the_provider_has_what_the_postings_say() {
    let changes: [fn(&mut Sale); 3] = [
        // A debt or credit: the tickets are void, and the money is still at the provider.
        |_| {},
        |sale| {
            sale.payments[0].disputed_amount = 50;
            sale.replica.groups[0].orders[0].at_provider = Some(150);
        },
        |sale| {
            sale.payments[0].refunded_amount = 50;
            sale.replica.groups[0].orders[0].pending_refunds = 50;
        },
    ];
    for (index, change) in changes.into_iter().enumerate() {
        let mut sale = Sale::correct();
        sale.replica.groups[0].orders[0].phase = "refunded".into();
        change(&mut sale);
        assert!(sale.check().held(Promise::P4), "change {index}");
    }
    let unposted = |sale: &mut Sale| sale.payments[0].disputed_amount = 50;
    assert_eq!(Sale::violated_by(unposted), [Promise::P4]);
}

/// While a cluster sells, some payments are authorized or captured and their orders are not paid yet.
#[test]
fn a_payment_in_progress_is_a_violation_only_after_the_sale() {
    let mut sale = Sale::correct();
    let group = &mut sale.replica.groups[0];
    group.orders.push(order("04", "paying", 70, &[]));
    group.orders.push(order("05", "committed", 80, &[]));
    sale.payments.push(payment("p5", "04", 70, "authorized"));
    sale.payments.push(payment("p6", "05", 80, "captured"));
    let verdict = |settled| {
        let mut report = VerificationReport::default();
        let evidence = Evidence {
            orders: None,
            replica: &sale.replica,
            payments: Some(&sale.payments),
            settled,
        };
        check(&evidence, &mut report);
        (report.held(Promise::P4), report.violations(Promise::P4).len())
    };
    assert_eq!(verdict(false), (true, 0));
    assert_eq!(verdict(true), (false, 2));
}

#[test]
fn seats_without_numbers_are_not_mistaken_for_one_seat_that_was_sold_twice() {
    let mut sale = Sale::correct();
    let floor = &mut sale.replica.groups[0].sections[1];
    floor.sold_seats = vec![sold(Some("floor"), "02")];
    floor.normalize();
    assert_eq!(floor.sold_seats, [sold(None, "02")]);
    assert!(!sale.check().is_broken());
}

#[test]
fn digests_are_compared_only_at_equal_indexes() {
    let digest = |applied, digest: &str| Digest {
        group: 1,
        applied,
        digest: digest.to_owned(),
    };
    let mut reported = ReportedDigests::default();
    reported.add(0, [digest(5, "aa")]);
    reported.add(1, [digest(6, "bb")]);
    assert_eq!(reported.not_compared(2), [1]);
    reported.add(0, [digest(6, "bb")]);
    assert_eq!((reported.not_compared(2), reported.differences()), (vec![], vec![]));
    reported.add(1, [digest(5, "ff")]);
    assert_eq!(reported.differences(), [(1, 5)]);
}

#[test]
fn a_shard_node_is_compared_in_the_shards_that_it_has() {
    let group = |shard, digest: &str| Group {
        shard,
        digest: digest.to_owned(),
        ..Group::default()
    };
    let node = |is_shard_node, groups| Replica {
        is_shard_node,
        groups,
        ..Replica::default()
    };
    let differs_from_core_node = |other: Replica| {
        let mut report = VerificationReport::default();
        let core = node(false, vec![group(1, "aa"), group(2, "bb")]);
        check_replicas(&[core, other], &mut report);
        report.verdict(Promise::P3) == Verdict::Broken
    };
    assert!(!differs_from_core_node(node(true, vec![group(2, "bb")])));
    assert!(differs_from_core_node(node(true, vec![group(2, "ff")])));
    assert!(differs_from_core_node(node(false, vec![group(2, "bb")])));

    let mut reported = ReportedDigests::default();
    let digest = |applied| Digest {
        group: 1,
        applied,
        digest: "aa".to_owned(),
    };
    reported.add(0, [digest(5)]);
    reported.add_absence(1, 1);
    assert!(reported.not_compared(2).is_empty());
    // The shard has moved to that node.
    reported.add(1, [digest(4)]);
    assert_eq!(reported.not_compared(2), [1]);
}
