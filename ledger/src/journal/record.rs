//! Recording of postings.
//!
//! A handler calls [`Ledger::begin_posting`] before it changes the payments, tickets or credit of a paid order. At the
//! end of the command, [`Ledger::finish_postings`] appends the difference. An invariant detects a change without that
//! call.

use std::borrow::Cow;

use probes::planted;

use super::cause::Cause;
use super::posting::{Posting, PostingKind, VoidTime};
use super::state::Before;
use super::totals::{Flow, OrderMoney, Totals, unsigned};
use crate::ids::*;
use crate::orders::Order;
use crate::state::Ledger;
use crate::version;
use crate::{Money, PlaceMask};

impl Ledger {
    /// Oldest first. Changes below cluster version 8 have none.
    pub fn void_times_of(&self, order: OrderId) -> &[VoidTime] {
        self.void_times.get(&order).map_or(&[], Vec::as_slice)
    }

    /// The postings of an order, oldest first. The list is empty until the order is paid.
    pub fn postings(&self, order: &Order) -> Cow<'_, [Posting]> {
        match self.journal.stored.get(&order.id) {
            Some(stored) => Cow::Borrowed(stored),
            None => Cow::Owned(self.derive_postings(order)),
        }
    }

    pub fn money_of(&self, order: &Order) -> OrderMoney {
        let attempts = self.payments.of_order(order);
        let stuck = attempts.filter(|(_, attempt)| attempt.is_stuck());
        OrderMoney {
            stuck: stuck.fold(Money::ZERO, |sum, (_, stuck)| sum.saturating_add(stuck.amount)),
            ..Totals::of(&*self.postings(order)).money()
        }
    }

    /// The stored postings of an order that a clerk's request has caused.
    pub fn postings_of_request(&self, id: OrderId, request: u64) -> Totals {
        let stored = self.journal.stored.get(&id).into_iter().flatten();
        Totals::of(stored.filter(|posting| request != 0 && posting.request == request))
    }

    /// Posts the sale of an order that has just been paid.
    pub(crate) fn post_sale(&mut self, id: OrderId) {
        if let Some(order) = self.orders.get(&id)
            && self.version >= version::JOURNAL
        {
            // Without a payment, the state has no time of the sale. The time of an earlier payment changes with its
            // refund.
            let has_credit = order.credit().is_some();
            let has_refund = || self.payments.of_order(order).any(|(_, it)| it.is_returned());
            if has_credit || order.attempts > 1 && has_refund() {
                let mut postings = self.derive_postings(order);
                postings.iter_mut().for_each(|it| it.at = self.clock.now);
                self.journal.stored.insert(id, postings);
            }
        }
        self.count_order(id);
        self.report_booking(id, 0, &[]);
    }

    /// Saves the state of a paid order before the present command changes it, so that the difference can be posted. The
    /// call has no effect for an order that was never paid, or whose state this command has already saved.
    pub(crate) fn begin_posting(&mut self, id: OrderId) {
        let Some(order) = self.orders.get(&id).filter(|order| order.was_paid()) else {
            return;
        };
        if self.journal.open.iter().any(|open| open.order == id) {
            return;
        }
        let before = Before {
            order: id,
            derived: self.derive_postings(order),
            valid_places: order.valid_places(),
            corrections: order.corrections().len(),
            payments: self.booked_payments(order),
        };
        self.uncount_order(id, &before.derived);
        self.journal.open.push(before);
    }

    /// Appends the postings for all changes that the present command has made to paid orders. The invoice corrections
    /// that the command has issued then get the amounts that were posted.
    pub(crate) fn finish_postings(&mut self, cause: Cause) {
        for before in std::mem::take(&mut self.journal.open) {
            let id = before.order;
            if self.version >= version::JOURNAL {
                self.append_postings(before, cause);
            }
            self.count_order(id);
        }
    }

    fn append_postings(&mut self, before: Before, cause: Cause) {
        let Some(order) = self.orders.get(&before.order) else {
            return;
        };
        let after = self.derive_postings(order);
        let added = self.difference(order, &before, &after, cause);
        let is_corrected = !added.is_empty() || order.corrections().len() > before.corrections;
        let is_changed = is_corrected
            || order.valid_places() != before.valid_places
            || self.booked_payments(order) != before.payments;
        let seats = before.valid_places.without(order.valid_places());
        if !is_corrected && !seats.is_empty() && self.version >= version::VOID_TIMES {
            let times = self.void_times.entry(before.order).or_default();
            times.push(VoidTime {
                seats,
                at: self.clock.now,
            });
        }
        let rise = unsigned(Totals::of(&added).invoiced());
        let stored = self.journal.stored.get(&before.order);
        let earlier_postings = stored.unwrap_or(&before.derived).len();
        if after != before.derived {
            let stored = self.journal.stored.entry(before.order);
            let stored = stored.or_insert(before.derived);
            stored.extend(added);
            planted!(PostingsRewritten => stored.clone_from(&after));
        }
        if is_corrected {
            let invoiced = unsigned(Totals::of(&after).invoiced());
            self.on_postings_appended(before.order, before.corrections, invoiced, rise);
        }
        if is_changed {
            self.report_booking(before.order, earlier_postings, &before.payments);
        }
    }

    /// The postings that have to be appended so that an order's totals change from those of `before` to those of
    /// `after`. Example: if its refunds have risen from 30 to 50, the result has a refund of 20.
    fn difference(&self, order: &Order, before: &Before, after: &[Posting], cause: Cause) -> Vec<Posting> {
        let valid = order.valid_places();
        let posting = |(flow, amount): (Flow, i128)| {
            let seats = match flow.kind {
                PostingKind::Payment | PostingKind::CreditSpent => valid.without(before.valid_places),
                PostingKind::Refund
                | PostingKind::ProviderRefund
                | PostingKind::Fee
                | PostingKind::CreditGranted
                | PostingKind::FailedPayment => before.valid_places.without(valid),
                PostingKind::Chargeback | PostingKind::Debt | PostingKind::Offset | PostingKind::Payout => {
                    PlaceMask::NONE
                }
            };
            let posting = flow.posting(order, amount, self.clock.now, seats);
            Posting {
                by: posting.by.or(cause.by),
                request: cause.request,
                ..posting
            }
        };
        let changes = Totals::of(after).since(&Totals::of(&before.derived));
        changes.into_iter().map(posting).collect()
    }

    /// The postings that the changes made so far would add to an order at the end of the command. A dry run uses them
    /// as a preview.
    pub(crate) fn pending_postings(&self, id: OrderId, cause: Cause) -> Vec<Posting> {
        let before = self.journal.open.iter().find(|open| open.order == id);
        let Some((before, order)) = before.zip(self.orders.get(&id)) else {
            return Vec::new();
        };
        self.difference(order, before, &self.derive_postings(order), cause)
    }

    /// Migration for the upgrade to the cluster version `JOURNAL`: stores the postings of all orders that have an
    /// unfinished refund.
    ///
    /// Postings that are not stored are computed from the order's present state. Without this migration, each retry of
    /// a refund would change the time of the refund's posting.
    pub(crate) fn store_unfinished_postings(&mut self, version: u16) {
        if self.version >= version::JOURNAL || version < version::JOURNAL {
            return;
        }
        let orders = self.payments.unfinished().map(|key| key.order);
        let orders = orders.filter_map(|id| self.orders.get(&id));
        let derived = orders.map(|order| (order.id, self.derive_postings(order)));
        let derived: Vec<_> = derived.filter(|(_, all)| !all.is_empty()).collect();
        self.journal.stored.extend(derived);
    }

    /// Checks the journal for consistency, and returns the first order whose stored postings have other totals than the
    /// postings derived from the order's current state. Returns `None` if there is no such order.
    pub(crate) fn first_unposted_change(&self) -> Option<OrderId> {
        let differs = |(id, stored): &(&OrderId, &Vec<Posting>)| {
            self.orders.get(id).is_none_or(|order| {
                let derived = Totals::of(&self.derive_postings(order));
                !derived.since(&Totals::of(*stored)).is_empty()
            })
        };
        self.journal.stored.iter().find(differs).map(|(id, _)| *id)
    }
}
