//! Shares of houses in what a cluster has only once (ADR 0126). The rules themselves are in [`people::shares`].
//!
//! | module | contents |
//! |---|---|
//! | `tenant` | the house and the caller for whom a request runs |
//! | `pool` | threads, memory and places of a node, divided among tenants |
//! | `pools` | all pools of a node, with their sizes |
//! | `houses` | the house of a request, of a stored record, and of a queued job |

mod houses;
mod pool;
mod pools;
mod tenant;

pub use pool::{Permit, Pool, PoolSize};
pub use pools::{BODY_CLAIM_BYTES_MAX, Pools};
pub use tenant::{Member, Tenant};
