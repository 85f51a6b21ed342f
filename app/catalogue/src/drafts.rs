//! Drafts of events: what an organizer has written down and not published yet.
//!
//! A draft belongs to one organizer. Its body is the beginning of a request that creates an event; the catalogue does
//! not read it. Every change names the revision on which it is based, so that two people who edit a draft do not
//! overwrite each other.
//!
//! A draft is not a state of an event: every list, feed, limit and shard would have to leave it out, and it has no
//! valid plan. In a browser, colleagues could not continue it. Publishing uses the ordinary creation of events, so the
//! rules exist once. A production or tour is one draft, because otherwise each setting would be saved in every date.

use std::collections::BTreeMap;
use std::sync::Arc;

use bytes::Bytes;
use ledger::Timestamp;
use people::shares::Usage;

use super::Catalogue;
use super::commands::{CatalogueAcceptance, CatalogueOutcome, CatalogueRejection};

/// Bytes of a draft's body. A log entry has at most 1 MiB.
pub const DRAFT_BYTES_MAX: usize = 256 << 10;
/// Drafts of one organizer.
pub const DRAFTS_PER_ORGANIZER_MAX: usize = 200;
/// Bytes of all drafts. Every node keeps them in memory.
pub const DRAFTS_BYTES_MAX: usize = 32 << 20;

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct DraftId(pub u128);

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Draft {
    /// The person who has begun it.
    pub organizer: u128,
    /// From 1; every change adds 1.
    pub revision: u64,
    /// The proposer's time of the latest change.
    pub changed_at: Timestamp,
    /// JSON.
    pub body: Bytes,
}

pub type Drafts = BTreeMap<DraftId, Arc<Draft>>;

impl Catalogue {
    /// All drafts by id.
    pub fn drafts(&self) -> &Drafts {
        &self.drafts
    }

    /// Stores a draft as the revision that it has. The one before it has to be present; a new draft has revision 1.
    pub(super) fn save_draft(&mut self, id: DraftId, draft: &Draft) -> CatalogueOutcome {
        let saved = Ok(CatalogueAcceptance::DraftSaved {
            revision: draft.revision,
        });
        let known = self.drafts.get(&id);
        let present = known.map_or(0, |known| known.revision);
        if known.is_some_and(|known| is_repetition(known, draft)) {
            return saved;
        }
        if known.is_none() && draft.revision != 1 {
            return Err(CatalogueRejection::DraftUnknown);
        }
        if draft.revision.checked_sub(1) != Some(present) {
            return Err(CatalogueRejection::DraftConflict { revision: present });
        }
        if known.is_some_and(|known| known.organizer != draft.organizer) {
            return Err(CatalogueRejection::DraftUnknown);
        }
        if draft.body.len() > DRAFT_BYTES_MAX {
            return Err(CatalogueRejection::DraftTooLarge);
        }
        let replaced = known.map_or(0, |known| known.body.len());
        let bytes: usize = self.drafts.values().map(|known| known.body.len()).sum();
        let of_organizer = self.drafts.values();
        let of_organizer = of_organizer.filter(|known| known.organizer == draft.organizer);
        let is_one_more = known.is_none() && of_organizer.clone().count() >= self.capacity.drafts_per_house;
        let own: usize = of_organizer.map(|known| known.body.len()).sum();
        let usage = Usage {
            own: own - replaced + draft.body.len(),
            total: bytes - replaced + draft.body.len(),
        };
        let size = self.capacity.draft_bytes;
        // A house above its share can still make a draft shorter.
        let exceeds_share = draft.body.len() > replaced && !self.allows(usage, size);
        if is_one_more || usage.total > size || exceeds_share {
            return Err(CatalogueRejection::DraftsMax);
        }
        self.drafts.insert(id, Arc::new(draft.clone()));
        saved
    }

    /// Deletes a draft that is still at this revision. One that does not exist is deleted.
    pub(super) fn delete_draft(&mut self, id: DraftId, revision: u64) -> CatalogueOutcome {
        match self.drafts.get(&id).map(|known| known.revision) {
            Some(present) if present != revision => {
                return Err(CatalogueRejection::DraftConflict { revision: present });
            }
            _ => self.drafts.remove(&id),
        };
        Ok(CatalogueAcceptance::DraftDeleted)
    }
}

/// Whether `draft` was stored before. Its time is that of the request, and a repeated request has another one.
fn is_repetition(known: &Draft, draft: &Draft) -> bool {
    (known.organizer, known.revision, &known.body) == (draft.organizer, draft.revision, &draft.body)
}
