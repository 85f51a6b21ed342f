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
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Correction {
    /// From cluster version 6 on it has no number if it takes back nothing. It then only records when its seats were returned.
    pub issued: Issued,
    /// The returned seats by their places in the order, bit 0 for the first seat of the first leg. Without `exact`, 0 stands for the
    /// rest of the order; with it, for money that was refunded without tickets.
    pub seats: u64,
    /// The part of their price that the organizer keeps, in hundredths of a percent.
    pub kept_share: u16,
    /// `None`: it takes back the price of its seats, less `kept_share`.
    pub exact: Option<ExactAmount>,
}

/// What a correction takes back.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct ExactAmount {
    /// Index in [`Invoice::seats`]: 0 for the first invoice.
    pub invoice: u8,
    /// Minor units.
    pub amount: u64,
}

impl Hash for Correction {
    fn hash<H: Hasher>(&self, state: &mut H) {
        let Self {
            issued,
            seats,
            kept_share,
            exact,
        } = self;
        (issued, seats, kept_share).hash(state);
        // Replicas of earlier releases do not have this field, and must have the same digest.
        if let Some(exact) = exact {
            exact.hash(state);
        }
        if !issued.exists() {
            issued.at_s.hash(state);
        }
    }
}

/// The cancellation of what was left of an invoice, and the invoice with the same content that replaces it. Later corrections refer to
/// the replacement.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Reissue {
    /// As [`ExactAmount::invoice`].
    pub invoice: u8,
    /// Number of the replacement's recipient, from 1. The first documents of an order are for recipient 0.
    pub recipient: u8,
    /// In the series of corrections.
    pub cancellation: Issued,
    /// In the series of invoices.
    pub replacement: Issued,
}

/// An invoice for seats that tickets of the order got later. The first invoice is for all others.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct FurtherInvoice {
    pub issued: Issued,
    /// As [`Invoice::facts`].
    pub facts: u8,
    /// As [`Correction::seats`].
    pub seats: u64,
    /// The next number in the series of corrections at that time, which orders the documents of one second. 0 if it was issued below
    /// cluster version 5.
    pub next_correction: u32,
}

impl FurtherInvoice {
    /// [`Self::next_correction`] until the end of the command, when the corrections that precede the invoice have their numbers.
    pub(super) const UNSETTLED: u32 = u32::MAX;
}

impl Hash for FurtherInvoice {
    fn hash<H: Hasher>(&self, state: &mut H) {
        let Self {
            issued,
            facts,
            seats,
            next_correction,
        } = self;
        (issued, facts, seats).hash(state);
        // Replicas of earlier releases do not have this field, and must have the same digest.
        if *next_correction > 0 {
            next_correction.hash(state);
        }
    }
}

/// The invoice of an order.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Invoice {
    pub issued: Issued,
    /// [`EventRules::invoice_facts`](crate::events::EventRules::invoice_facts) at that time.
    pub facts: u8,
    /// Oldest first.
    pub corrections: Vec<Correction>,
    /// Oldest first.
    pub further: Vec<FurtherInvoice>,
    /// Oldest first.
    pub reissues: Vec<Reissue>,
}

impl Invoice {
    /// Number of the recipient of new documents; see [`Reissue::recipient`].
    pub fn recipient(&self) -> u8 {
        self.reissues.last().map_or(0, |last| last.recipient)
    }

    /// All documents in the series of invoices, in no particular order.
    pub fn invoice_numbers(&self) -> impl Iterator<Item = Issued> + '_ {
        let further = self.further.iter().map(|further| further.issued);
        let replacements = self.reissues.iter().map(|reissue| reissue.replacement);
        std::iter::once(self.issued)
            .chain(further)
            .chain(replacements)
    }

    /// All documents in the series of corrections, in no particular order.
    pub fn correction_numbers(&self) -> impl Iterator<Item = Issued> + '_ {
        let corrections = self.corrections.iter().map(|correction| correction.issued);
        let cancellations = self.reissues.iter().map(|reissue| reissue.cancellation);
        corrections.filter(|it| it.exists()).chain(cancellations)
    }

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
            ..Self::unnumbered(now)
        }
    }

    pub(super) fn unnumbered(now: Timestamp) -> Self {
        Self {
            number: 0,
            at_s: u32::try_from(now.0 / 1_000).unwrap_or(u32::MAX),
        }
    }

    pub fn at(self) -> Timestamp {
        Timestamp(u64::from(self.at_s) * 1_000)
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
        let last = invoice.invoice_numbers().map(|it| it.number).max();
        self.invoices = self.invoices.max(last.unwrap_or(0));
        let last = invoice.correction_numbers().map(|it| it.number).max();
        self.corrections = self.corrections.max(last.unwrap_or(0));
    }
}
