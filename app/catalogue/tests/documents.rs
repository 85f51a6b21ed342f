//! Goal: one organizer cannot fill the space that all share, and replicas that restore a snapshot agree with the
//! others.

use bytes::Bytes;
use catalogue::codec;
use catalogue::parts::house_bytes_max;
use catalogue::version::NEWEST;
use catalogue::{Catalogue, CatalogueCommand, CatalogueRejection, DocumentId, Piece};

const SIZE: usize = 4 << 20;

/// Uploads documents of the largest size until one is refused. Returns how many were stored.
fn fill(catalogue: &mut Catalogue, owner: Option<u128>, first: u32) -> usize {
    let mut stored = 0;
    loop {
        let mut document = vec![0; SIZE];
        document[..4].copy_from_slice(&(first + stored as u32).to_be_bytes());
        for piece in Piece::all(&document.into(), owner) {
            match catalogue.apply(&CatalogueCommand::StorePiece(piece)) {
                Ok(_) => {}
                Err(refused) => {
                    assert_eq!(refused, CatalogueRejection::DocumentsMax);
                    return stored;
                }
            }
        }
        stored += 1;
    }
}

#[test]
fn who_has_stored_much_leaves_room_for_the_others() {
    let mut catalogue = Catalogue::default().at_version(NEWEST);
    assert_eq!(fill(&mut catalogue, Some(1), 0), 48);
    assert_eq!(fill(&mut catalogue, Some(2), 1_000), 16);
    assert_eq!(fill(&mut catalogue, None, 2_000), 0);

    let restored = codec::restore(&codec::save(&catalogue)).expect("its own snapshot");
    assert!(restored == catalogue);
    let mut document = vec![0; SIZE];
    document[..4].copy_from_slice(&1_000u32.to_be_bytes());
    let id = DocumentId::of(&Bytes::from(document));
    assert!(restored.documents().owners(id).eq([2]));
}

/// Replicas of cluster version 4 decide by this formula.
#[test]
fn the_bytes_of_a_house_are_limited_as_in_earlier_releases() {
    for (size, others, own) in
        (0..24).flat_map(|size| (0..30).flat_map(move |others| (1..30).map(move |own| (size, others, own))))
    {
        let share = size / 4;
        let max = if own > share { size - share } else { size };
        assert_eq!(own <= house_bytes_max(size, others), own + others <= max);
    }
}
