//! Limits over all shards of an event: per person, per card, per voucher, and of unpaid bank transfers (P7, ADR 0106).
//!
//! Each [`Counter`](crate::quotas::Counter) has a keeper: the home of the person or card, or the event's first shard
//! for the others. Any other shard asks the keeper before it uses more (`Step::Quota`), and reports its own count after
//! each change.

mod counter;
mod counts;
mod homes;
mod state;
mod voucher_uses;

pub use counter::{Claimant, Counter};
pub(crate) use state::Quotas;
pub(crate) use voucher_uses::{VoucherUses, voucher_counters};
