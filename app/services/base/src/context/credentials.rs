//! Checks of sessions and API keys against the local replica.

use catalogue::backend::read_people;
use catalogue::{KeyId, version};
use people::SessionId;

use super::Context;

impl Context {
    /// Whether the local replica knows that a session has ended. One that has just begun at another node is unknown,
    /// and not over.
    pub fn is_session_over(&self, session: SessionId) -> bool {
        let now = self.backend.now();
        read_people(&*self.backend, |people, _| people.is_session_over(session, now))
    }

    /// Whether a key was revoked or has expired. What it has set up ends with it.
    pub fn has_key_ended(&self, id: KeyId) -> bool {
        let (key, now) = (self.backend.api_key(id), self.backend.now());
        !key.is_some_and(|key| key.is_valid_at(now))
    }

    /// Whether records can name the key that has set them up or that they replace.
    pub fn records_key_setups(&self) -> bool {
        self.backend.version() >= version::KEY_SETUPS
    }
}
