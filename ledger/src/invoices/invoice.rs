//! Invoices, their corrections, and the number series of an event.

use std::collections::BTreeMap;
use std::hash::{Hash, Hasher};

use crate::ids::*;
use crate::{Money, PlaceMask};

/// A document's number in its series, and when it was issued, in 8 bytes.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Issued {
    /// Number of the document in its series, from 1; 0 if there is no such document. The documents of test orders count
    /// from [`Self::TEST_BASE`] + 1.
    pub number: u32,
    /// When the document was issued, in seconds since the Unix epoch.
    pub at_s: u32,
}

/// A credit note for a part of an invoice, or for the rest of it.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Correction {
    /// The document number and issue time of the correction (credit note). From cluster version 6 on, a correction with
    /// an amount of 0 gets no number, and only records when its tickets were returned.
    pub issued: Issued,
    /// The returned tickets that this correction (credit note) covers, as their indexes in the order. An empty set has
    /// a special meaning, which depends on the field `exact`:
    ///
    /// - If `exact` is `None`, the correction covers all remaining tickets of the order.
    /// - If `exact` is set, the correction covers a refund for which no tickets were returned.
    pub seats: PlaceMask,
    /// The part of the returned seats' price that the organizer keeps, in hundredths of a percent.
    pub kept_share: u16,
    /// The amount by which this correction (credit note) reduces the invoice. `None` if the amount is simply the price
    /// of the returned tickets less the fee `kept_share`.
    ///
    /// Example: a ticket cost €50, and €20 of that were refunded earlier. When the ticket is returned, the correction
    /// stores €30.
    pub exact: Option<ExactAmount>,
}

/// The amount by which a correction (credit note) reduces an invoice, together with the index of that invoice.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ExactAmount {
    /// Index of the corrected invoice in [`Invoice::seats`]: 0 for the first invoice.
    pub invoice: u8,
    /// The amount by which the correction reduces the invoice.
    pub amount: Money,
    /// Whether the amount is invoiced again, because the refund for which an earlier correction was issued has failed.
    /// From cluster version 8 on.
    pub is_reversal: bool,
}

impl Hash for ExactAmount {
    fn hash<H: Hasher>(&self, state: &mut H) {
        (self.invoice, self.amount).hash(state);
        // Replicas of earlier releases do not have this field, and must have the same digest.
        if self.is_reversal {
            self.is_reversal.hash(state);
        }
    }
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

/// The reissue of an invoice for another recipient. It consists of two documents: a cancellation of the invoice's
/// remaining amount, and a replacement with the same content. Later corrections refer to the replacement.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Reissue {
    /// Index of the replaced invoice in its order, counted like [`ExactAmount::invoice`]: 0 for the first one.
    pub invoice: u8,
    /// Identifies the recipient of the replacement invoice. An order's invoice recipients are numbered in sequence: the
    /// original recipient is 0, and the first new recipient is 1.
    pub recipient: u8,
    /// The document number and issue time of the correction that cancels the replaced invoice. Corrections are numbered
    /// separately from invoices.
    pub cancellation: Issued,
    /// The number and issue time of the invoice that replaces the cancelled invoice. The number comes from the same
    /// sequence as those of ordinary invoices.
    pub replacement: Issued,
}

/// An additional invoice for the seats to which tickets were moved after the sale. The order's first invoice covers all
/// other seats.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct FurtherInvoice {
    pub issued: Issued,
    /// Version of the event's facts (name, venue, seller, tax) that this invoice prints; see [`Invoice::facts`].
    pub facts: u8,
    /// The places of the order that this invoice is for.
    pub seats: PlaceMask,
    /// The event's next unused correction (credit note) number at the time when this invoice was issued. It is used to
    /// sort invoices and corrections that were issued in the same second. It is 0 below cluster version 5.
    pub next_correction: u32,
}

impl FurtherInvoice {
    /// A placeholder for [`Self::next_correction`] while the command that issues this invoice is running. The real
    /// number is set at the end of the command, when the command's corrections (credit notes) have been numbered.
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
    /// Version of the event's details (name, venue, seller, tax) that the invoice prints: the value of
    /// [`EventRules::invoice_facts`](crate::events::EventRules::invoice_facts) when it was issued.
    pub facts: u8,
    /// The credit notes for all invoices of the order, oldest first.
    pub corrections: Vec<Correction>,
    /// Additional invoices for seats to which tickets were moved, oldest first.
    pub further: Vec<FurtherInvoice>,
    /// Replacements of invoices for another recipient, oldest first.
    pub reissues: Vec<Reissue>,
}

impl Invoice {
    /// The number of the order's current invoice recipient, to whom new invoices and credit notes are addressed; see
    /// [`Reissue::recipient`].
    pub fn recipient(&self) -> u8 {
        self.reissues.last().map_or(0, |last| last.recipient)
    }

    /// The numbers and issue times of all of an order's invoices, including additional and reissued invoices, in no
    /// particular order.
    pub fn invoice_numbers(&self) -> impl Iterator<Item = Issued> + '_ {
        let further = self.further.iter().map(|further| further.issued);
        let replacements = self.reissues.iter().map(|reissue| reissue.replacement);
        std::iter::once(self.issued).chain(further).chain(replacements)
    }

    /// The numbers and issue times of all of an order's corrections (credit notes), including cancellations of
    /// invoices, in no particular order.
    pub fn correction_numbers(&self) -> impl Iterator<Item = Issued> + '_ {
        let corrections = self.corrections.iter().map(|correction| correction.issued);
        let cancellations = self.reissues.iter().map(|reissue| reissue.cancellation);
        corrections.filter(|it| it.exists()).chain(cancellations)
    }

    /// The places that each invoice is for: first those of the order's first invoice, then those of each additional
    /// one.
    pub fn seats(&self) -> Vec<PlaceMask> {
        let further = self.further.iter().map(|further| further.seats);
        let first = further.clone().fold(PlaceMask::ALL, PlaceMask::without);
        std::iter::once(first).chain(further).collect()
    }
}

/// The version of the event details that an invoice prints, in its stored form; see [`Invoice::facts`]. The value 0
/// adds nothing to the state digest, so that replicas of older releases, which lack this field, compute the same
/// digest.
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

/// The last invoice number and the last correction number that an event has used in a shard.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct InvoiceSeries {
    pub(super) invoices: u32,
    pub(super) corrections: u32,
}

/// An event's series in a shard. Test orders have their own, so that they leave no gap in the real one.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct EventSeries {
    real: InvoiceSeries,
    test: InvoiceSeries,
}

impl Default for EventSeries {
    fn default() -> Self {
        Self {
            real: InvoiceSeries::default(),
            test: InvoiceSeries {
                invoices: Issued::TEST_BASE,
                corrections: Issued::TEST_BASE,
            },
        }
    }
}

impl EventSeries {
    pub(super) fn of(&mut self, is_test: bool) -> &mut InvoiceSeries {
        if is_test { &mut self.test } else { &mut self.real }
    }
}

pub(crate) type InvoiceCounts = BTreeMap<EventId, EventSeries>;

impl Issued {
    pub const TEST_BASE: u32 = 1 << 31;

    /// Whether the document is in the series of test orders. An order's first invoice decides that for all of its
    /// documents.
    pub fn is_test(self) -> bool {
        self.number > Self::TEST_BASE
    }

    /// The position of the document in its series, from 1.
    pub fn position(self) -> u32 {
        self.number % Self::TEST_BASE
    }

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

/// Hashes the number and time of an invoice or credit note for the state digest that replicas compare. Nothing is
/// hashed if no document was issued, so that replicas of older releases without invoices compute the same digest.
impl Hash for Issued {
    fn hash<H: Hasher>(&self, state: &mut H) {
        let Self { number, at_s } = self;
        if self.exists() {
            (number, at_s).hash(state);
        }
    }
}

impl InvoiceSeries {
    /// Raises the last used invoice number and correction number to the highest numbers in `invoice`. This rebuilds the
    /// counters when an order is restored from a snapshot.
    pub(super) fn note(&mut self, invoice: &Invoice) {
        let last = invoice.invoice_numbers().map(|it| it.number).max();
        self.invoices = self.invoices.max(last.unwrap_or(0));
        let last = invoice.correction_numbers().map(|it| it.number).max();
        self.corrections = self.corrections.max(last.unwrap_or(0));
    }
}
