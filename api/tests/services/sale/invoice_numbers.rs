//! Invoice numbers, and the sequence of an order's documents.

use catalogue::Restore;
use ledger::invoices::{Correction, FurtherInvoice, Invoice, Issued};
use ledger::{EventId, ShardId};
use sale::parts::{Step, steps};
use sale::receipts::number::Series;

#[test]
fn a_series_names_the_event_the_shard_and_the_last_restore_before_the_document() {
    let restore = |mark, cut_s| Restore {
        mark,
        cuts_s: vec![0, cut_s],
        code_series: Vec::new(),
    };
    let restores = [restore(33, 100), restore(u32::MAX, 200)];
    let series = Series::new(&restores, EventId(0x1_0000_0083), ShardId(2));
    let first = |at_s| series.invoice(Issued { number: 1, at_s });
    assert_eq!(first(100), "04000043-2-1");
    assert_eq!(first(101), "04000043-2-0011-1");
    assert_eq!(first(200), "04000043-2-0011-1");
    assert_eq!(first(201), "04000043-2-ZZZZ-1");
}

#[test]
fn documents_of_one_second_keep_their_positions_in_every_release() {
    let issued = |number| Issued { number, at_s: 9 };
    let [first, second] = [1, 2].map(|number| Correction {
        issued: issued(number),
        ..Correction::default()
    });
    for (next_correction, position) in [(0, 2), (2, 1)] {
        let further = FurtherInvoice {
            issued: issued(2),
            next_correction,
            ..FurtherInvoice::default()
        };
        let invoice = Invoice {
            corrections: vec![first, second],
            further: vec![further],
            ..Invoice::default()
        };
        let mut expected = vec![Step::Correction(first), Step::Correction(second)];
        expected.insert(position, Step::Further(1));
        assert_eq!(steps(&invoice), expected);
    }
}
