//! Format of invoice numbers: `7K4MQ2XA-1-123`, with the event, the home shard of the order, and the number in this
//! series. Numbers of corrections have a series of their own: `7K4MQ2XA-1-C12`.

use ledger::orders::Order;
use ledger::{EventId, OrderId, Timestamp};

/// Without letters that are mistaken for digits.
const LETTERS: &[u8; 32] = b"0123456789ABCDEFGHJKMNPQRSTVWXYZ";

fn series(event: EventId, order: OrderId) -> String {
    // Ids are random in their lower half.
    let letters = (0..8).map(|at| {
        let letter = event.0 >> (5 * (7 - at)) & 31;
        char::from(LETTERS[letter as usize])
    });
    format!("{}-{}", letters.collect::<String>(), order.home().0)
}

pub fn of_invoice(event: EventId, order: OrderId, number: u32) -> String {
    format!("{}-{number}", series(event, order))
}

pub fn of_correction(event: EventId, order: OrderId, number: u32) -> String {
    format!("{}-C{number}", series(event, order))
}

/// The time of a document. Only its second is kept.
pub fn seconds(at_s: u32) -> Timestamp {
    Timestamp(u64::from(at_s) * 1_000)
}

/// The documents of an order: number, time, and whether it is a correction. The invoices come first, also those for better seats.
pub fn of_order(order: &Order) -> Vec<(String, Timestamp, bool)> {
    let Some(invoice) = order.invoice() else {
        return Vec::new();
    };
    let (event, id) = (order.event, order.id);
    let further = invoice.further.iter().map(|further| further.issued);
    let invoices = std::iter::once(invoice.issued).chain(further);
    let invoices = invoices.map(|issued| {
        let number = of_invoice(event, id, issued.number);
        (number, seconds(issued.at_s), false)
    });
    let corrections = invoice.corrections.iter().map(|correction| {
        let issued = correction.issued;
        let number = of_correction(event, id, issued.number);
        (number, seconds(issued.at_s), true)
    });
    invoices.chain(corrections).collect()
}

#[cfg(test)]
mod tests {
    use ledger::ShardId;

    use super::*;

    #[test]
    fn numbers_name_their_series() {
        let (event, order) = (EventId(0x1_0000_0083), OrderId::new(ShardId(12), 5));
        assert_eq!(of_invoice(event, order, 7), "04000043-12-7");
        assert_eq!(of_correction(event, order, 300), "04000043-12-C300");
    }
}
