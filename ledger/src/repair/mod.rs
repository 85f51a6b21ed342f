//! Repair of a shard that has lost its voters, from a copy that may lack the newest entries (ADR 0117).
//!
//! ```text
//! copy ──begin_generation──► closed ──rounds of steps──► Open ──► sells again
//! ```
//!
//! A closed shard sells nothing, and has no deadlines, messages, payment calls or emails. The other shards keep selling
//! and never roll back. [`next_round`] compares all shards and the provider's payments, and returns the [`RepairStep`]s
//! that remove the first kind of contradiction. It keeps no state, so a new leader continues a repair by calling it
//! again.
//!
//! | file | content |
//! |---|---|
//! | `closed.rs`, `apply.rs` | the closed shard, and the effect of each step |
//! | `round.rs`, `finding.rs` | the order of the comparisons, and what they report to operators |
//! | `messages.rs` | fences, and transactions whose decision was lost |
//! | `payments.rs` | payments that have begun in the lost entries |
//! | `legs.rs`, `standing.rs` | orders against the seats of other shards |
//! | `counters.rs` | homes, purchase limits and credit |
//!
//! [`RepairStep`]: crate::command::RepairStep

mod apply;
mod closed;
mod counters;
mod finding;
mod legs;
mod messages;
mod payments;
mod round;
mod shards;
mod standing;

pub use finding::{Finding, Measure};
pub use payments::ProviderPayment;
pub use round::{Registrar, next_round};
pub use shards::Round;
