use proto::{messages, numbered};

use crate::{Actor, AuditEntry, AuditRecord, Restore};

messages! {
    AuditRecord = AuditRecord { number, at: at_ms, entry }
    AuditEntry = AuditEntry { id, actor, request, action, about }
    Restore = Restore { mark, cuts_s, code_series }
}

numbered! { Actor = Actor {
    Unproven = 1,
    Certificate { name, role } = 2,
    Key { id as key_id, name, role } = 3,
    Person { id, role } = 4,
    CommandLine = 5,
    Cluster = 6,
}}

/// The id of an originator has 128 bits, also that of a key.
mod key_id {
    use proto::DecodeError;
    use proto::error::narrow;
    use proto::v1::Id;
    use proto::wire::Wire;

    use crate::KeyId;

    pub fn encode(key: &KeyId) -> Option<Id> {
        u128::from(key.0).encode()
    }

    pub fn decode(wire: Option<Id>, field: &'static str) -> Result<KeyId, DecodeError> {
        narrow(u128::decode(wire, field)?, field).map(KeyId)
    }
}
