//! Golden values with the sources of cluster version 6.

use ledger::command::OpenOrder;
use ledger::reports::SourceVisits;
use ledger::snapshot::Part;
use ledger::{Command, SourceId};

use super::commands::{BUYER, EVENT, ORDER};
use super::snapshots::parts_with_request_hash;

fn sources() -> [SourceVisits; 2] {
    let source = |name: &str, is_link, visits| SourceVisits {
        name: name.to_owned(),
        is_link,
        has_orders: false,
        visits,
        report: 0x5001,
    };
    [source("poster", true, 12), source("news/email", false, 0)]
}

pub fn commands() -> [(&'static str, Command); 3] {
    let open = OpenOrder {
        order: ORDER,
        event: EVENT,
        buyer: BUYER,
        pass: None,
        legs: Vec::new(),
        instead_of: None,
        voucher: None,
        office: None,
        source: SourceId::of("poster"),
    };
    let with_orders = sources().map(|it| SourceVisits { has_orders: true, ..it });
    let with_orders = Command::CountVisits {
        event: EVENT,
        sources: with_orders.into(),
    };
    let (event, sources) = (EVENT, sources().into());
    [
        ("open_order_with_source", Command::OpenOrder(Box::new(open))),
        ("count_visits", Command::CountVisits { event, sources }),
        ("count_visits_with_orders", with_orders),
    ]
}

pub fn parts_with_sources() -> Vec<Part> {
    let mut parts = parts_with_request_hash();
    if let Some(Part::Head(head)) = parts.first_mut() {
        head.version = 6;
    }
    if let Some(Part::Orders(orders)) = parts.last_mut() {
        orders[0].source = SourceId::of("poster");
    }
    parts.push(Part::SourceVisits(sources().map(|it| (EVENT, it)).into()));
    parts
}
