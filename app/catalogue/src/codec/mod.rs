//! Declarations of how the catalogue's types are written as Protobuf, in logs and snapshots: see [`proto::wire`].

mod alarms;
mod archive;
mod audit_log;
mod commands;
mod events;
mod inbox;
mod keys;
mod nodes;
mod people;
mod repairs;
mod settings;
mod settlement_mails;
mod snapshot;
mod subscriptions;

pub use commands::{decode_audited, decode_command, decode_outcome, encode_audited, encode_command, encode_outcome};
pub use people::{SystemCommand, decode_system_command, encode_people_command, restore_system, system_parts};
pub use snapshot::{restore, save};
