use proto::{messages, newtypes, numbers};

use crate::{KeyId, KeyRecord, KeyRole};

newtypes!(KeyId(u64));

numbers! {
    KeyRole { Organizer = 1, Operator = 2, Gate = 3, ReadOnly = 4 }
}

// The message also has the id of the key.
messages! {
    KeyRecord = ApiKey {
        role, name, event, hash, created_at: created_at_ms, expires_at: expires_at_ms,
        revoked_at: revoked_at_ms, set_up_by, last_contact_at: last_contact_at_ms, house,
        set_up_by_key, replaces,
    }
}
