//! The waiting room of an event, in the one shard that keeps it (P6).
//!
//! Before the sale opens, buyers join in any order. At the opening the roster is closed. A public random value that
//! appears later decides the draw, which assigns queue positions to everyone in the roster. Buyers who join later
//! follow in order of arrival. An admission cursor then moves over the positions.
//!
//! | file | content |
//! |---|---|
//! | `waiting_room.rs` | closing the roster, the draw, status |
//! | `joins.rs`, `claims.rs` | joining, and the verification of addresses |
//! | `codes.rs`, `ballot_mails.rs` | single codes of a phase, and the emails with the result of a ballot |
//! | `roster.rs` | the mailboxes in order of arrival |
//! | `groups.rs`, `grouping.rs` | entries with the same private domain, and exemptions |
//! | `pseudonyms.rs`, `merkle.rs` | the published names, the commitment to the roster, and proofs |
//! | `beacon.rs` | public randomness |
//! | `draw.rs`, `order.rs` | seed and permutation; the surplus entries of groups at its end |
//! | `admission.rs`, `calls.rs` | the admission cursor, and unverified positions ahead of it |
//! | `turn_clock.rs` | the clock of admission, which a pause stops |
//! | `rollbacks.rs`, `lost_draw.rs` | entries and draws after a restore or a repair |
//! | `view.rs` | what buyers see, and copies of it |
//! | `saved.rs` | digest and snapshots |
//!
//! The API server decides who may join. The order's home shard spends the passes.

mod admission;
mod ballot_mails;
pub mod beacon;
mod calls;
mod claims;
mod codes;
pub mod draw;
#[cfg(test)]
mod group_tests;
mod grouping;
pub mod groups;
mod joins;
mod lost_draw;
pub mod merkle;
pub mod order;
mod pseudonyms;
#[cfg(test)]
mod rollback_tests;
mod rollbacks;
mod roster;
mod saved;
#[cfg(test)]
mod tests;
mod turn_clock;
#[cfg(test)]
mod verification_tests;
mod view;
mod waiting_room;

pub use admission::{BUYERS_PER_SEAT, CursorMark};
pub use ballot_mails::BallotMails;
pub use calls::Calls;
pub use claims::{Claim, Entry, Standing};
pub use grouping::EntryDetails;
pub use groups::{Exemption, GroupStatus};
pub use joins::JoinRefusal;
pub use lost_draw::{LostDraw, PublishedDraw};
pub use pseudonyms::{GroupTag, pseudonym};
pub use rollbacks::Rollback;
pub use roster::Mailbox;
pub use saved::{RosterPart, SavedDraw, SavedWaitingRoom};
pub use turn_clock::{Pause, TurnClock};
pub use view::{RoomCopy, RoomImage, RoomView};
pub use waiting_room::{ClosedRoster, Draw, Proof, WaitingRoom, WaitingRoomState, WaitingRoomStatus};
