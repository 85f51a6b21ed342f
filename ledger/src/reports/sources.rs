//! Counts of page visits by source, such as a tracking link or a campaign. A node's report and an event's totals in the
//! ledger both have one row per source, and the same limits on the number of rows.

use std::hash::{Hash, Hasher};

use crate::limits::{LINK_SOURCES_MAX, SOURCES_MAX};

/// The name of the catch-all row in a table of page visits by source. Once the table has its maximum number of rows,
/// visits from new sources are counted in this row.
pub const OTHER_SOURCE: &str = "other";

/// The visits from one source: a row of an event's totals, or of a node's report.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SourceVisits {
    pub name: String,
    /// Whether the source is one of the organizer's tracking links. The number of rows for tracking links is limited
    /// separately, so that other sources cannot use up those rows.
    pub is_link: bool,
    /// Whether an order has come from the source. Such rows are limited separately too, because a visit needs no
    /// account.
    pub has_orders: bool,
    /// Number of page visits from this source. It is 0 if the source is known only from an order.
    pub visits: u64,
    /// The random id of the node's report that contains these visits. It is used to detect a report that arrives twice.
    /// In an event's totals, this is the id of the latest report that has added visits to the row.
    pub report: u64,
}

impl Hash for SourceVisits {
    fn hash<H: Hasher>(&self, state: &mut H) {
        let Self {
            name,
            is_link,
            has_orders,
            visits,
            report,
        } = self;
        (name, is_link, visits, report).hash(state);
        // Replicas of earlier releases do not have this field, and must have the same digest.
        if *has_orders {
            has_orders.hash(state);
        }
    }
}

impl SourceVisits {
    /// Adds these visits to the row of their source in `totals`. If the source has no row and the limit of rows is
    /// reached, the visits are counted under [`OTHER_SOURCE`].
    pub fn add_to(mut self, totals: &mut Vec<Self>) {
        let row_of = |name: &str| totals.iter().position(|it| it.name == name);
        let mut row = row_of(&self.name);
        if row.is_none() && !self.has_room_in(totals) {
            (self.name, self.is_link, self.has_orders) = (OTHER_SOURCE.to_owned(), false, false);
            row = row_of(OTHER_SOURCE);
        }
        match row {
            Some(row) => {
                let is_promoted = self.rank() > totals[row].rank() && self.has_room_in(totals);
                let total = &mut totals[row];
                total.visits = total.visits.saturating_add(self.visits);
                if is_promoted {
                    (total.is_link, total.has_orders) = (self.is_link, self.has_orders);
                }
                total.report = self.report;
            }
            None => totals.push(self),
        }
    }

    /// Rows of the same rank share a limit: tracking links, other sources with orders, and the rest.
    fn rank(&self) -> (bool, bool) {
        (self.is_link, self.has_orders && !self.is_link)
    }

    fn has_room_in(&self, totals: &[Self]) -> bool {
        let alike = totals.iter().filter(|it| it.rank() == self.rank());
        let rows_max = if self.is_link { LINK_SOURCES_MAX } else { SOURCES_MAX };
        alike.filter(|it| it.name != OTHER_SOURCE).count() < rows_max
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn junk_counts_as_other_and_leaves_room_for_tracking_links_and_orders() {
        let mut totals = Vec::new();
        let mut visit = |name: String, is_link| {
            let (visits, report) = (1, 0);
            SourceVisits {
                has_orders: name.starts_with("order"),
                name,
                is_link,
                visits,
                report,
            }
            .add_to(&mut totals);
        };
        (0..10_000).for_each(|number| visit(format!("junk-{number}"), false));
        visit("junk-0".to_owned(), false);
        (0..=LINK_SOURCES_MAX).for_each(|number| visit(format!("link-{number}"), true));
        visit("junk-1".to_owned(), true);
        visit("later-junk".to_owned(), false);
        (0..=SOURCES_MAX).for_each(|number| visit(format!("order-{number}"), false));
        assert_eq!(totals.len(), 2 * SOURCES_MAX + 1 + LINK_SOURCES_MAX);
        let visits = |name: &str| totals.iter().find(|it| it.name == name).map(|it| it.visits);
        assert_eq!(visits("junk-0"), Some(2));
        assert_eq!(visits("link-0"), Some(1));
        assert_eq!(visits("order-0"), Some(1));
        assert_eq!(visits(OTHER_SOURCE), Some(10_000 - SOURCES_MAX as u64 + 3));
    }
}
