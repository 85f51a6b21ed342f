//! The journal's part of the ledger's state.

use std::collections::BTreeMap;

use super::booked::BookedPayment;
use super::index::Index;
use super::posting::Posting;
use crate::PlaceMask;
use crate::ids::OrderId;

#[derive(Clone, Debug, Default)]
pub(crate) struct Journal {
    /// The complete list of postings for each order whose postings are stored. For an order without an entry here, the
    /// postings are derived from the order's state.
    pub(crate) stored: BTreeMap<OrderId, Vec<Posting>>,
    /// The earlier state of each order that the present command changes. The list is empty between commands.
    pub(crate) open: Vec<Before>,
    pub(crate) index: Index,
}

/// The state of an order before the present command changed it.
#[derive(Clone, Debug)]
pub(crate) struct Before {
    pub(crate) order: OrderId,
    pub(super) derived: Vec<Posting>,
    pub(super) valid_places: PlaceMask,
    pub(super) corrections: usize,
    pub(super) payments: Vec<BookedPayment>,
}
