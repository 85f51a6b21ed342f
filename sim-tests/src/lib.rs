//! Deterministic simulation of whole clusters, and the checkers that verify the promises.
//!
//! ```text
//!  seed ─► scenario (knobs, printed) ─► world: nodes run server::run over simulated
//!            │                           disk, clock, entropy, network; provider on the side
//!            └► workload: buyers through the real axum Router ─► history ─► checkers ─► verdict
//! ```
//!
//! One `u64` determines the run. Built with `--cfg madsim` (`cargo xtask sim` does that), it contains the simulated
//! world, which has no real time, sockets, files or threads; each seed needs a process of its own. Built without the
//! cfg, it contains the process tests ([`real`]), which use the same buyers and checkers through another
//! [`endpoint::Endpoint`].

mod cancellations;
pub mod checker;
pub mod client;
pub mod committed_log;
pub mod earlier_release;
pub mod endpoint;
pub mod fault;
pub mod feed_watch;
pub mod final_state;
pub mod gateway;
pub mod history;
#[cfg(madsim)]
pub mod mailbox;
pub mod phone_wallets;
pub mod receiver;
pub mod release_changes;
pub mod scenario;
pub mod seed;
pub mod unfinished_refunds;
pub mod workload;

#[cfg(madsim)]
pub mod nemesis;
#[cfg(madsim)]
pub mod plan;
#[cfg(madsim)]
pub mod platform;
#[cfg(not(madsim))]
pub mod real;
#[cfg(madsim)]
pub mod run;
#[cfg(madsim)]
pub mod steps;
#[cfg(madsim)]
pub mod timeline;
#[cfg(madsim)]
pub mod world;
