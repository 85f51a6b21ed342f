//! The house that owns the shop: the one that the setup of `usher serve` has founded.
//!
//! The setup of every release has left the founder's id in the audit log. The catalogue copies it before newer records
//! evict it.

use people::HouseId;

use crate::{Actor, Catalogue, version};

/// The name of the setup in the audit log: of its certificate, and of its request as the founder.
pub const SETUP_ACTOR: &str = "setup";
/// The setup ends before the shop listens, so its records are among the first.
const SETUP_RECORDS_MAX: usize = 256;

impl Catalogue {
    /// `None` in a cluster that an operator has formed.
    pub fn owner(&self) -> Option<HouseId> {
        self.owner.or_else(|| self.owner_in_audit_log())
    }

    /// Runs before a record is added to the audit log.
    pub(crate) fn keep_owner(&mut self) {
        if self.version() >= version::OWNER {
            self.owner = self.owner();
        }
    }

    /// An organizer's first house has the id of that person.
    fn owner_in_audit_log(&self) -> Option<HouseId> {
        let first = self.audit_log.records().take(SETUP_RECORDS_MAX);
        let mut entries = first.map(|record| &record.entry);
        // A request's name alone proves nothing.
        entries.find(|it| matches!(&it.actor, Actor::Certificate { name, .. } if name == SETUP_ACTOR))?;
        entries.find_map(|entry| match entry.actor {
            Actor::Person { id, .. } if entry.request == SETUP_ACTOR => Some(HouseId(id)),
            _ => None,
        })
    }
}
