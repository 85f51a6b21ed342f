//! The checks of a cluster with an archive. Each archived event is checked alone, with the payments of its orders, so
//! only one file is in memory at a time. The remaining payments belong to the live state.

use std::collections::{BTreeMap, BTreeSet};

use catalogue::text::parse_id;
use server::archive_view::ArchivedFileView;

use super::checks::{Evidence, check};
use super::client_record::plain_id;
use super::provider::Payment;
use super::replica::{Group, Order, Replica, Section};
use crate::verify::report::{Promise, VerificationReport};

/// The result for one archived event.
pub(crate) struct CheckedEvent {
    event: String,
    orders: Vec<u128>,
    pub(crate) report: VerificationReport,
}

/// A replica and the provider's payments, from which archived events are taken out one by one.
pub(crate) struct Sales {
    /// By [`plain_id`].
    orders: BTreeMap<String, Order>,
    sections: Vec<Section>,
    /// By [`plain_id`] of the order. `None`: P4 is not judged.
    payments: Option<BTreeMap<String, Vec<Payment>>>,
    /// By [`plain_id`].
    archived_events: BTreeSet<String>,
    archived: VerificationReport,
}

impl Sales {
    pub(crate) fn new(groups: Vec<Group>, payments: Option<Vec<Payment>>) -> Self {
        let (mut orders, mut sections) = (BTreeMap::new(), Vec::new());
        for group in groups {
            orders.extend(group.orders.into_iter().map(|order| (plain_id(&order.order_id), order)));
            sections.extend(group.sections);
        }
        let payments = payments.map(|payments| {
            let mut by_order: BTreeMap<String, Vec<Payment>> = BTreeMap::new();
            for payment in payments {
                by_order.entry(plain_id(&payment.order)).or_default().push(payment);
            }
            by_order
        });
        Self {
            orders,
            sections,
            payments,
            archived_events: BTreeSet::new(),
            archived: VerificationReport::default(),
        }
    }

    pub(crate) fn check_archived(&self, event: &str, file: &ArchivedFileView) -> CheckedEvent {
        let groups: Vec<Group> = file.groups.iter().map(Group::from_view).collect();
        let orders = groups.iter().flat_map(|group| &group.orders);
        let ids: Vec<String> = orders.map(|order| plain_id(&order.order_id)).collect();
        let payments = self.payments.as_ref().map(|by_order| {
            let own = ids.iter().filter_map(|id| by_order.get(id));
            own.flatten().cloned().collect::<Vec<_>>()
        });
        let mut report = check_groups(groups, payments.as_deref());
        report.events_archived = 1;
        let broken = file.groups.iter().filter_map(|group| group.broken.as_ref());
        for problem in file.problems.iter().chain(broken) {
            report.add_violation(Promise::Invariants, format!("archived event {event}: {problem}"));
        }
        CheckedEvent {
            event: plain_id(event),
            orders: ids.iter().filter_map(|id| parse_id(id)).collect(),
            report,
        }
    }

    /// Takes an event's payments out, and what shards have of it while it is being archived or restored.
    pub(crate) fn take_out(&mut self, checked: &CheckedEvent) {
        for id in checked.orders.iter().map(|id| format!("{id:032x}")) {
            self.orders.remove(&id);
            if let Some(payments) = &mut self.payments {
                payments.remove(&id);
            }
        }
        self.archived_events.insert(checked.event.clone());
        self.archived.add(&checked.report);
    }

    /// Checks the live state, and returns the report about it and the archived events.
    pub(crate) fn check(mut self) -> VerificationReport {
        let archived = &self.archived_events;
        self.sections
            .retain(|section| !archived.contains(&plain_id(&section.event_id)));
        let live = Group {
            orders: self.orders.into_values().collect(),
            sections: self.sections,
            ..Group::default()
        };
        let payments = self
            .payments
            .map(|by_order| by_order.into_values().flatten().collect::<Vec<_>>());
        let mut report = check_groups(vec![live], payments.as_deref());
        report.add(&self.archived);
        report
    }
}

fn check_groups(groups: Vec<Group>, payments: Option<&[Payment]>) -> VerificationReport {
    let replica = Replica {
        groups,
        ..Replica::default()
    };
    let evidence = Evidence {
        orders: None,
        replica: &replica,
        payments,
        settled: false,
    };
    let mut report = VerificationReport::default();
    check(&evidence, &mut report);
    report
}
