//! Goal: two people who change what a house says do not overwrite each other, and its logo cannot disappear.

use bytes::Bytes;
use catalogue::codec;
use catalogue::version::{HOUSES, NEWEST};
use catalogue::{
    Catalogue, CatalogueAcceptance, CatalogueCommand, CatalogueOutcome, CatalogueRejection, DocumentId,
    HOUSE_BYTES_MAX, HOUSES_BYTES_MAX, House, Piece,
};
use people::HouseId;

fn save(catalogue: &mut Catalogue, house: u128, content: House) -> CatalogueOutcome {
    catalogue.apply(&CatalogueCommand::SaveHouse {
        house: HouseId(house),
        content: Box::new(content),
    })
}

fn named(revision: u64, name: &str) -> House {
    House {
        revision,
        name: name.to_owned(),
        ..House::default()
    }
}

#[test]
fn of_two_changes_to_one_revision_the_second_is_refused() {
    let mut catalogue = Catalogue::default().at_version(NEWEST);
    let saved = |revision| Ok(CatalogueAcceptance::HouseSaved { revision });
    assert_eq!(save(&mut catalogue, 1, named(1, "Old Theatre")), saved(1));
    assert_eq!(save(&mut catalogue, 1, named(2, "one")), saved(2));
    assert_eq!(save(&mut catalogue, 1, named(2, "one")), saved(2));
    let conflict = Err(CatalogueRejection::HouseConflict { revision: 2 });
    assert_eq!(save(&mut catalogue, 1, named(2, "two")), conflict);
    assert_eq!(save(&mut catalogue, 1, named(9, "two")), conflict);
    let kept = catalogue.house(HouseId(1)).expect("it was saved");
    assert_eq!(**kept, named(2, "one"));

    let restored = codec::restore(&codec::save(&catalogue)).expect("its own snapshot");
    assert!(restored == catalogue);
}

#[test]
fn a_logo_is_a_stored_picture_and_stays() {
    let mut catalogue = Catalogue::default().at_version(NEWEST);
    let picture = Bytes::from_static(b"a picture");
    let logo = DocumentId::of(&picture);
    let with_logo = House {
        logo: Some(logo),
        ..named(1, "Old Theatre")
    };
    assert_eq!(
        save(&mut catalogue, 1, with_logo.clone()),
        Err(CatalogueRejection::DocumentUnknown)
    );
    for piece in Piece::all(&picture, None) {
        let stored = catalogue.apply(&CatalogueCommand::StorePiece(piece));
        stored.expect("a valid piece");
    }
    save(&mut catalogue, 1, with_logo).expect("the picture exists");
    let delete = CatalogueCommand::DeleteDocument { document: logo };
    assert_eq!(catalogue.apply(&delete), Err(CatalogueRejection::DocumentInUse));
    // Issued receipts still show it.
    let until = ledger::Timestamp(5);
    let replaced = House {
        earlier_logos: vec![catalogue::EarlierLogo {
            until,
            logo: Some(logo),
        }],
        ..named(2, "Old Theatre")
    };
    let shown = [until, until.plus_ms(1)].map(|at| replaced.logo_at(at));
    assert_eq!(shown, [Some(logo), None]);
    let mut earlier_version = Catalogue::default().at_version(5);
    assert_eq!(
        save(&mut earlier_version, 1, replaced.clone()),
        Err(CatalogueRejection::VersionTooLow { required: 6 })
    );
    save(&mut catalogue, 1, replaced).expect("a valid change");
    assert_eq!(catalogue.apply(&delete), Err(CatalogueRejection::DocumentInUse));
    save(&mut catalogue, 1, named(3, "Old Theatre")).expect("a valid change");
    assert!(catalogue.apply(&delete).is_ok());
}

#[test]
fn texts_cannot_fill_the_memory() {
    let mut catalogue = Catalogue::default().at_version(NEWEST);
    let large = |bytes| House {
        terms: "a".repeat(bytes),
        ..named(1, "")
    };
    assert_eq!(
        save(&mut catalogue, 1, large(HOUSE_BYTES_MAX + 1)),
        Err(CatalogueRejection::HouseTooLarge)
    );
    let fitting = (HOUSES_BYTES_MAX / HOUSE_BYTES_MAX) as u128;
    for house in 0..fitting {
        save(&mut catalogue, house, large(HOUSE_BYTES_MAX)).expect("there is room");
    }
    assert_eq!(
        save(&mut catalogue, fitting, large(HOUSE_BYTES_MAX)),
        Err(CatalogueRejection::HousesMax)
    );
}

#[test]
fn houses_need_the_version_that_introduced_them() {
    let mut catalogue = Catalogue::default().at_version(HOUSES - 1);
    assert_eq!(
        save(&mut catalogue, 1, named(1, "Old Theatre")),
        Err(CatalogueRejection::VersionTooLow { required: HOUSES })
    );
}
