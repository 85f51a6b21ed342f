//! Limits for the keys of scanners: a share for each member and each house (ADR 0013).
//!
//! A setup code works once because its key's id is taken. The key is therefore kept until the code has expired, also
//! after a revocation: otherwise the same code would create it again.

use ledger::Timestamp;
use people::HouseId;

use super::Catalogue;
use super::commands::CatalogueRejection;
use super::records::{KeyId, KeyRecord, KeyRole};

/// Unexpired scanners that one member has set up for one house. Revoked ones count, as in the next two limits.
pub const SCANNERS_PER_MEMBER_MAX: usize = 2_048;
pub const SCANNERS_PER_HOUSE_MAX: usize = 8_192;
/// Unexpired scanners of all houses. Above it, a house gets only [`SCANNERS_PER_HOUSE_MIN`].
pub const SCANNERS_MAX: usize = 131_072;
pub const SCANNERS_PER_HOUSE_MIN: usize = 64;
/// How long an expired key is kept while there is room, so that a proposer whose clock is ahead deletes no valid one.
const EXPIRED_KEPT_MS: u64 = 7 * 24 * 3_600_000;

impl Catalogue {
    /// Checks the limits for a new scanner, and deletes scanners that cannot be used any more.
    pub(super) fn make_room_for_scanner(&mut self, record: &KeyRecord) -> Result<(), CatalogueRejection> {
        let events = &self.events;
        let house_of = |key: &KeyRecord| Some(events.get(&key.event?)?.organizer);
        // A key without a house belongs to a deleted event, whose id is never used again.
        let lasts_beyond =
            |key: &KeyRecord, time: Timestamp| key.expires_at.is_some_and(|end| time < end) && house_of(key).is_some();
        let (now, house) = (record.created_at, house_of(record));
        let (mut all, mut of_house, mut of_member) = (0, 0, 0);
        let scanners = self.keys.values().filter(|key| key.is_scanner());
        for key in scanners.filter(|key| lasts_beyond(key, now)) {
            let is_of_house = house_of(key) == house;
            all += 1;
            of_house += usize::from(is_of_house);
            of_member += usize::from(is_of_house && key.set_up_by == record.set_up_by);
        }
        if of_member >= SCANNERS_PER_MEMBER_MAX
            || of_house >= SCANNERS_PER_HOUSE_MAX
            || (all >= SCANNERS_MAX && of_house >= SCANNERS_PER_HOUSE_MIN)
        {
            return Err(CatalogueRejection::ScannersMax);
        }
        let kept_from = if self.keys.len() < SCANNERS_MAX {
            Timestamp(now.0.saturating_sub(EXPIRED_KEPT_MS))
        } else {
            now
        };
        self.keys
            .retain(|_, key| !key.is_scanner() || lasts_beyond(key, kept_from));
        Ok(())
    }

    /// The keys with the role `gate` for the events of a house, in the order of their ids.
    pub fn gate_keys(&self, house: HouseId) -> Vec<(KeyId, KeyRecord)> {
        let is_wanted = |key: &KeyRecord| {
            let organizer = key.event.and_then(|event| {
                let live = self.event(event).map(|record| record.organizer);
                live.or_else(|| Some(self.archive().event(event)?.organizer))
            });
            key.role == KeyRole::Gate && organizer == Some(house.0)
        };
        let keys = self.keys().filter(|(_, key)| is_wanted(key));
        keys.map(|(id, key)| (id, key.clone())).collect()
    }
}
