//! Format of invoice numbers, such as `7K4MQ2XA-1-123`. The three parts are the event, the order's home shard, and a
//! sequence number. Corrections are numbered separately, as in `7K4MQ2XA-1-C12`. So are the documents of test orders:
//! `TEST-7K4MQ2XA-1-1`.
//!
//! A cluster that was restored from a backup reuses sequence numbers that the old cluster may have issued already. To
//! keep invoice numbers unique, it adds a part that identifies the restore: `7K4MQ2XA-1-9F3K-123`.

use base::halls::Places;
use catalogue::Restore;
use ledger::invoices::Issued;
use ledger::orders::Order;
use ledger::{EventId, ShardId, Timestamp};

/// Crockford's Base32 alphabet, which omits letters that are mistaken for digits.
const LETTERS: &[u8; 32] = b"0123456789ABCDEFGHJKMNPQRSTVWXYZ";

/// Encodes the lowest bits of `value` as `count` Base32 characters.
fn letters(value: u128, count: u32) -> String {
    let letter = |at: u32| char::from(LETTERS[(value >> (5 * at) & 31) as usize]);
    (0..count).rev().map(letter).collect()
}

/// The part that identifies a restore in the numbers of documents, such as `9F3K`.
pub fn of_restore(restore: &Restore) -> String {
    letters(restore.mark.into(), 4)
}

fn series(restores: &[Restore], event: EventId, home: ShardId, at_s: u32) -> String {
    // Ids are random in their lower half.
    let series = format!("{}-{}", letters(event.0, 8), home.0);
    match restores.iter().rfind(|it| it.precedes(home, at_s)) {
        Some(restore) => format!("{series}-{}", of_restore(restore)),
        None => series,
    }
}

fn prefix(issued: Issued) -> &'static str {
    if issued.is_test() { "TEST-" } else { "" }
}

/// Formats the invoice and correction numbers of one event at one shard, such as `7K4MQ2XA-1-123`.
pub struct Series<'a> {
    restores: &'a [Restore],
    event: EventId,
    home: ShardId,
}

impl<'a> Series<'a> {
    pub fn new(restores: &'a [Restore], event: EventId, home: ShardId) -> Self {
        Self { restores, event, home }
    }

    pub fn invoice(&self, issued: Issued) -> String {
        let series = series(self.restores, self.event, self.home, issued.at_s);
        format!("{}{series}-{}", prefix(issued), issued.position())
    }

    pub fn correction(&self, issued: Issued) -> String {
        let series = series(self.restores, self.event, self.home, issued.at_s);
        format!("{}{series}-C{}", prefix(issued), issued.position())
    }
}

pub fn of_invoice(places: &Places<'_>, order: &Order, issued: Issued) -> String {
    Series::new(places.restores(), order.event, order.id.home()).invoice(issued)
}

pub fn of_correction(places: &Places<'_>, order: &Order, issued: Issued) -> String {
    Series::new(places.restores(), order.event, order.id.home()).correction(issued)
}

/// Lists an order's invoices, followed by its corrections. Each entry has the document's number, its issue time, and
/// `true` for a correction. An order can have several invoices, for example after a seat upgrade.
pub fn of_order(places: &Places<'_>, order: &Order) -> Vec<(String, Timestamp, bool)> {
    let Some(invoice) = order.invoice() else {
        return Vec::new();
    };
    let invoices = invoice.invoice_numbers();
    let invoices = invoices.map(|it| (of_invoice(places, order, it), it.at(), false));
    let corrections = invoice.correction_numbers();
    let corrections = corrections.map(|it| (of_correction(places, order, it), it.at(), true));
    invoices.chain(corrections).collect()
}
