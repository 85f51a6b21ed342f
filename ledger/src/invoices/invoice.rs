//! Invoices, their corrections, and the number series of an event.

use std::collections::BTreeMap;
use std::hash::{Hash, Hasher};

use crate::ids::*;

/// A document's number in its series, and when it was issued, in 8 bytes.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Issued {
    /// From 1; 0: there is no such document.
    pub number: u32,
    /// In seconds since the Unix epoch.
    pub at_s: u32,
}

/// A credit note for a part of an invoice, or for the rest of it.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct Correction {
    pub issued: Issued,
    /// The returned seats by their places in the order, bit 0 for the first seat of the first leg. 0 stands for the rest of the order.
    pub seats: u64,
    /// The part of their price that the organizer keeps, in hundredths of a percent.
    pub kept_share: u16,
}

/// An invoice for seats that tickets of the order got later. The first invoice is for all others.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct FurtherInvoice {
    pub issued: Issued,
    /// As [`Invoice::facts`].
    pub facts: u8,
    /// As [`Correction::seats`].
    pub seats: u64,
}

/// The invoice of an order.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Invoice {
    pub issued: Issued,
    /// [`EventRules::invoice_facts`](crate::event::EventRules::invoice_facts) at that time.
    pub facts: u8,
    /// Oldest first.
    pub corrections: Vec<Correction>,
    /// Oldest first.
    pub further: Vec<FurtherInvoice>,
}

impl Invoice {
    /// The seats of the first invoice, and of each further one.
    pub fn seats(&self) -> Vec<u64> {
        let further = self.further.iter().map(|further| further.seats);
        let first = further
            .clone()
            .fold(u64::MAX, |first, seats| first & !seats);
        std::iter::once(first).chain(further).collect()
    }
}

/// As [`Invoice::facts`]. A type of its own, because replicas of releases without it must have the same digest.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct FactsNumber(pub u8);

impl Hash for FactsNumber {
    fn hash<H: Hasher>(&self, state: &mut H) {
        let Self(number) = self;
        if *number > 0 {
            number.hash(state);
        }
    }
}

/// The last numbers of an event in a shard.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct InvoiceSeries {
    pub(super) invoices: u32,
    pub(super) corrections: u32,
}

pub(crate) type InvoiceCounts = BTreeMap<EventId, InvoiceSeries>;

impl Issued {
    pub(super) fn next(last: &mut u32, now: Timestamp) -> Self {
        *last += 1;
        Self {
            number: *last,
            at_s: u32::try_from(now.0 / 1_000).unwrap_or(u32::MAX),
        }
    }

    pub fn exists(self) -> bool {
        self.number > 0
    }
}

/// A document that does not exist adds nothing, so that replicas of releases without invoices have the same digest.
impl Hash for Issued {
    fn hash<H: Hasher>(&self, state: &mut H) {
        let Self { number, at_s } = self;
        if self.exists() {
            (number, at_s).hash(state);
        }
    }
}

impl InvoiceSeries {
    /// Counts the documents of an order that a snapshot contains.
    pub(super) fn note(&mut self, invoice: &Invoice) {
        let further = invoice.further.iter().map(|further| further.issued.number);
        let last = further.chain([invoice.issued.number]).max();
        self.invoices = self.invoices.max(last.unwrap_or(0));
        let corrections = invoice.corrections.iter();
        let last = corrections.map(|correction| correction.issued.number).max();
        self.corrections = self.corrections.max(last.unwrap_or(0));
    }
}
