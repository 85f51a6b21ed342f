//! Goal: two people who edit a draft do not overwrite each other, a repeated request changes nothing, and drafts cannot
//! fill the memory that all events share.

use bytes::Bytes;
use catalogue::codec;
use catalogue::version::{DRAFTS, NEWEST};
use catalogue::{
    Catalogue, CatalogueAcceptance, CatalogueCommand, CatalogueOutcome, CatalogueRejection, DRAFT_BYTES_MAX,
    DRAFTS_BYTES_MAX, DRAFTS_PER_ORGANIZER_MAX, Draft, DraftId,
};
use ledger::Timestamp;

fn draft(organizer: u128, revision: u64, body: impl Into<Bytes>) -> Draft {
    Draft {
        organizer,
        revision,
        changed_at: Timestamp(revision),
        body: body.into(),
    }
}

fn save(catalogue: &mut Catalogue, id: u128, draft: Draft) -> CatalogueOutcome {
    catalogue.apply(&CatalogueCommand::SaveDraft {
        draft: DraftId(id),
        content: Box::new(draft),
    })
}

fn delete(catalogue: &mut Catalogue, id: u128, revision: u64) -> CatalogueOutcome {
    let draft = DraftId(id);
    catalogue.apply(&CatalogueCommand::DeleteDraft { draft, revision })
}

#[test]
fn of_two_changes_to_one_revision_the_second_is_refused() {
    let mut catalogue = Catalogue::default().at_version(NEWEST);
    let saved = |revision| Ok(CatalogueAcceptance::DraftSaved { revision });
    assert_eq!(save(&mut catalogue, 1, draft(7, 1, "{}")), saved(1));
    assert_eq!(save(&mut catalogue, 1, draft(7, 2, "one")), saved(2));
    let conflict = Err(CatalogueRejection::DraftConflict { revision: 2 });
    assert_eq!(save(&mut catalogue, 1, draft(7, 2, "two")), conflict);
    // The first request is repeated later.
    let repeated = Draft {
        changed_at: Timestamp(99),
        ..draft(7, 2, "one")
    };
    assert_eq!(save(&mut catalogue, 1, repeated), saved(2));
    let kept = &catalogue.drafts()[&DraftId(1)];
    assert_eq!(**kept, draft(7, 2, "one"));

    let restored = codec::restore(&codec::save(&catalogue)).expect("its own snapshot");
    assert!(restored == catalogue);

    assert_eq!(delete(&mut catalogue, 1, 1), conflict);
    assert_eq!(delete(&mut catalogue, 1, 2), Ok(CatalogueAcceptance::DraftDeleted));
    assert_eq!(delete(&mut catalogue, 1, 2), Ok(CatalogueAcceptance::DraftDeleted));
    let gone = Err(CatalogueRejection::DraftUnknown);
    assert_eq!(save(&mut catalogue, 1, draft(7, 3, "late")), gone);
    assert!(catalogue.drafts().is_empty());
}

#[test]
fn drafts_are_limited_in_size_and_number() {
    let mut catalogue = Catalogue::default().at_version(NEWEST);
    let large = Bytes::from(vec![b' '; DRAFT_BYTES_MAX]);
    let too_large = [&large[..], b" "].concat();
    let refused = save(&mut catalogue, 0, draft(0, 1, too_large));
    assert_eq!(refused, Err(CatalogueRejection::DraftTooLarge));
    for id in 0..DRAFTS_PER_ORGANIZER_MAX as u128 {
        save(&mut catalogue, id, draft(0, 1, "{}")).expect("there is room");
    }
    let full = Err(CatalogueRejection::DraftsMax);
    assert_eq!(save(&mut catalogue, 1_000, draft(0, 1, "{}")), full);
    // A known draft can still be changed, and others have room.
    save(&mut catalogue, 0, draft(0, 2, "{ }")).expect("no further draft");
    let mut stored = 0;
    while save(&mut catalogue, 2_000 + stored, draft(stored + 1, 1, large.clone())) != full {
        stored += 1;
    }
    // The small drafts take the place of one large one.
    let fitting = DRAFTS_BYTES_MAX / DRAFT_BYTES_MAX - 1;
    assert_eq!(stored as usize, fitting);
}

#[test]
fn drafts_wait_until_every_node_can_store_them() {
    let mut catalogue = Catalogue::default().at_version(DRAFTS - 1);
    let required = DRAFTS;
    let refused = save(&mut catalogue, 1, draft(7, 1, "{}"));
    assert_eq!(refused, Err(CatalogueRejection::VersionTooLow { required }));
}
