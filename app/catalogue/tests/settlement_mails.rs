//! Goal: a recipient of a settlement keeps their progress when the list changes, and no address outlasts its last email
//! or its event.

use bytes::Bytes;
use catalogue::settlement_mails::{Recipient, SettlementScope};
use catalogue::{Catalogue, CatalogueCommand, CatalogueRejection, version};
use ledger::{BuyerId, EventId, Timestamp};

const SCOPE: SettlementScope = SettlementScope {
    event: EventId(7),
    is_tour: true,
};

pub fn set(replaces: &[u128], people: &[u128], at: u64) -> CatalogueCommand {
    let recipient = |person: &u128| Recipient {
        person: BuyerId(*person),
        mailbox: BuyerId(*person),
        contact: Bytes::from_static(b"sealed"),
        mailed_until: Timestamp(at),
    };
    CatalogueCommand::SetSettlementRecipients {
        scope: SCOPE,
        replaces: replaces.iter().copied().map(BuyerId).collect(),
        recipients: people.iter().map(recipient).collect(),
    }
}

pub fn mailed(person: u128, morning: u64, is_last: bool) -> CatalogueCommand {
    CatalogueCommand::RecordSettlementMailed {
        scope: SCOPE,
        person: BuyerId(person),
        morning: Timestamp(morning),
        is_last,
    }
}

pub fn with_two_recipients() -> Catalogue {
    let mut catalogue = Catalogue::default().at_version(version::SETTLEMENT_MAILS);
    let shards = CatalogueCommand::FixShards { shards: 2 };
    let event = crate::events::event(SCOPE.event.0, 1, 1, 1);
    for command in [shards, event, set(&[], &[1, 2], 10)] {
        catalogue.apply(&command).expect("a valid command");
    }
    catalogue
}

#[test]
fn recipients_keep_their_progress_until_their_last_email() {
    let mut catalogue = with_two_recipients();
    let mut after = |command: CatalogueCommand| {
        catalogue.apply(&command)?;
        let recipients = catalogue.settlement_recipients(SCOPE).iter();
        Ok(Vec::from_iter(recipients.map(|it| (it.person.0, it.mailed_until.0))))
    };
    assert_eq!(after(mailed(2, 30, false)), Ok(vec![(1, 10), (2, 30)]));
    assert_eq!(after(mailed(2, 20, false)), Ok(vec![(1, 10), (2, 30)]));
    for _ in 0..2 {
        assert_eq!(after(set(&[1, 2], &[2, 3], 40)), Ok(vec![(2, 30), (3, 40)]));
    }
    let conflict = CatalogueRejection::VersionConflict { version: 0 };
    assert_eq!(after(set(&[1, 2], &[4], 50)), Err(conflict));
    for people in [vec![4, 4], Vec::from_iter(0..11)] {
        assert_eq!(after(set(&[2, 3], &people, 50)), Err(CatalogueRejection::EventInvalid));
    }
    assert_eq!(after(mailed(2, 60, true)), Ok(vec![(3, 40)]));
    assert_eq!(after(mailed(2, 60, true)), Ok(vec![(3, 40)]));

    // An unsubscription outlasts an email that was under way, and later changes of the list.
    assert_eq!(after(mailed(3, u64::MAX, true)), Ok(vec![]));
    assert_eq!(after(mailed(3, 70, true)), Ok(vec![]));
    assert_eq!(after(set(&[], &[2], 80)), Ok(vec![(2, 80)]));
    assert_eq!(after(set(&[2], &[2, 3], 80)), Err(CatalogueRejection::EventInvalid));
    // A restore repeats it, also for a recipient whom its backup lacks.
    assert_eq!(after(mailed(4, u64::MAX, true)), Ok(vec![(2, 80)]));
    assert_eq!(after(set(&[2], &[4], 90)), Err(CatalogueRejection::EventInvalid));
}
