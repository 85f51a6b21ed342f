//! Use of the catalogue's caps, as the metrics report it.

use catalogue::version::NEWEST;
use catalogue::{Capacity, Catalogue, CatalogueCommand, Closing, Draft, DraftId};
use ledger::{BuyerId, Money, Timestamp};
use people::HouseId;
use people::caps::Cap;
use people::shares::Usage;

#[test]
fn a_cap_of_houses_shows_the_fullest_one_and_its_share() {
    let capacity = Capacity {
        draft_bytes: 1_000,
        ..Capacity::default()
    };
    let mut catalogue = Catalogue::default().at_version(NEWEST).with_capacity(capacity);
    let closing = |id| Closing {
        id,
        clerk: BuyerId(1),
        at: Timestamp(1),
        currency: "EUR".to_owned(),
        opening: Money::ZERO,
        sums: Vec::new(),
        content: Default::default(),
    };
    for (house, count) in [(0, 2_u32), (7, 5), (u128::MAX, 1)] {
        for after in 0..count {
            let close = CatalogueCommand::CloseTill {
                house: HouseId(house),
                after,
                closing: Box::new(closing(u128::from(after) + 1)),
            };
            catalogue.apply(&close).expect("the next closing");
        }
    }
    for (id, organizer, bytes) in [(1, 1, 100), (2, 1, 100), (3, 2, 300)] {
        let draft = Draft {
            organizer,
            revision: 1,
            changed_at: Timestamp(1),
            body: vec![0; bytes].into(),
        };
        let save = CatalogueCommand::SaveDraft {
            draft: DraftId(id),
            content: Box::new(draft),
        };
        catalogue.apply(&save).expect("there is room");
    }
    let caps = Catalogue::caps(&|look| look(&catalogue), Timestamp(1));
    for expected in [
        Cap::new("house_closings", 5, 100_000),
        Cap::new("house_drafts", 2, 200),
        Cap::new("draft_bytes", 500, 1_000),
        Cap::new("house_draft_bytes", 300, 700),
    ] {
        assert!(caps.contains(&expected), "{expected:?}: {caps:?}");
    }
    let allows = |own| Usage { own, total: own + 200 }.is_within_share(1_000);
    assert!(allows(700) && !allows(701));
}
