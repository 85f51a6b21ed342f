//! Goal: closings of a house are numbered without gaps, stay as they are, and no payment is in two of them.

use bytes::Bytes;
use catalogue::codec;
use catalogue::version::{NEWEST, TILLS_CLOSED};
use catalogue::{
    CLOSING_BYTES_MAX, Catalogue, CatalogueAcceptance, CatalogueCommand, CatalogueOutcome, CatalogueRejection,
    ClosedSum, Closing,
};
use ledger::{BuyerId, Money, Timestamp};
use people::HouseId;

const HOUSE: HouseId = HouseId(1);

fn closing(id: u128, clerk: u128) -> Closing {
    Closing {
        id,
        clerk: BuyerId(clerk),
        at: Timestamp(1_000),
        currency: "EUR".to_owned(),
        opening: Money(20_000),
        sums: vec![ClosedSum {
            way: 1,
            taken: Money(5_000),
            returned: Money::ZERO,
            payments: 1,
            counted: Some(Money(25_000)),
        }],
        content: Bytes::from_static(b"till 1"),
    }
}

fn close(catalogue: &mut Catalogue, after: u32, closing: Closing) -> CatalogueOutcome {
    catalogue.apply(&CatalogueCommand::CloseTill {
        house: HOUSE,
        after,
        closing: Box::new(closing),
    })
}

#[test]
fn of_two_closings_after_the_same_one_the_second_is_refused() {
    let mut catalogue = Catalogue::default().at_version(NEWEST);
    let closed = |number| Ok(CatalogueAcceptance::TillClosed { number });
    let conflict = Err(CatalogueRejection::ClosingConflict);
    assert_eq!(close(&mut catalogue, 0, closing(11, 1)), closed(1));
    assert_eq!(close(&mut catalogue, 0, closing(12, 1)), conflict);
    assert_eq!(close(&mut catalogue, 0, closing(13, 2)), closed(2));
    assert_eq!(close(&mut catalogue, 1, closing(14, 1)), closed(3));
    let francs = Closing {
        currency: "CHF".to_owned(),
        ..closing(15, 1)
    };
    assert_eq!(close(&mut catalogue, 0, francs), closed(4));
    // The first request is repeated, with what was counted meanwhile.
    let repeated = Closing {
        opening: Money::ZERO,
        ..closing(11, 1)
    };
    assert_eq!(close(&mut catalogue, 3, repeated), closed(1));
    let known: Vec<_> = catalogue.closings(HOUSE).collect();
    let ids: Vec<_> = known.iter().map(|(number, kept)| (*number, kept.id)).collect();
    assert_eq!(ids, [(1, 11), (2, 13), (3, 14), (4, 15)]);
    assert_eq!(*known[0].1, closing(11, 1));
    assert_eq!(catalogue.closings(HouseId(2)).count(), 0);

    let restored = codec::restore(&codec::save(&catalogue)).expect("its own snapshot");
    assert!(restored == catalogue);
}

#[test]
fn a_closing_needs_its_version_and_a_short_remark() {
    let mut old = Catalogue::default().at_version(TILLS_CLOSED - 1);
    let required = TILLS_CLOSED;
    let too_low = Err(CatalogueRejection::VersionTooLow { required });
    assert_eq!(close(&mut old, 0, closing(1, 1)), too_low);
    let mut catalogue = Catalogue::default().at_version(NEWEST);
    let long = Closing {
        content: vec![0; CLOSING_BYTES_MAX + 1].into(),
        ..closing(1, 1)
    };
    let too_large = Err(CatalogueRejection::ClosingTooLarge);
    assert_eq!(close(&mut catalogue, 0, long), too_large);
    assert_eq!(catalogue.closings(HOUSE).count(), 0);
}
