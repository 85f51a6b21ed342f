//! The recipient and the expiry of an email for the outbox.

use catalogue::backend::{BackendError, read_people};
use ledger::Timestamp;
use people::address::Address;
use people::{NotAnAddress, PeopleCommand};

use crate::Context;

/// The largest difference from this node's clock at which the time of the people's store counts as current.
const STORE_TIME_OFFSET_MS_MAX: u64 = 60_000;

impl Context {
    /// Reads an address that a person has typed, and to which emails will be sent. An address that SMTP cannot carry is
    /// accepted only if an account has it, because a lenient mail server may deliver to it.
    ///
    /// # Errors
    /// Why the text is not such an address.
    pub fn recipient(&self, typed: &str) -> Result<Address, NotAnAddress> {
        let address = Address::typed(typed)?;
        if let Err(why) = address.check_deliverable() {
            let person = self.config.people.person_id(&address);
            if read_people(&*self.backend, |people, _| people.person(person).is_none()) {
                return Err(why);
            }
        }
        Ok(address)
    }

    /// The expiry of an email that is queued now, and is worth sending for `ms`. The people's store deletes emails by
    /// the time of its log, so the expiry counts from that time, and not from this node's clock.
    ///
    /// # Errors
    /// The log cannot be written.
    pub async fn mail_expiry(&self, ms: u64) -> Result<Timestamp, BackendError> {
        let backend = &*self.backend;
        let stored = read_people(backend, |people, _| people.now());
        if stored.0.abs_diff(backend.now().0) <= STORE_TIME_OFFSET_MS_MAX {
            return Ok(stored.plus_ms(ms));
        }
        // Either this node's clock is wrong, or the store's time is old, because it moves only with commands.
        let numbers = Vec::new();
        let command = PeopleCommand::FinishMails { numbers };
        let stamped = backend.propose_people(None, command, self.config.limits.deadline);
        Ok(stamped.await?.at.max(stored).plus_ms(ms))
    }
}
