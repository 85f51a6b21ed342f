//! Operations on whole clusters: backup and restore ([`backup`]), a new cluster from surviving data
//! ([`recover`]), verification of the promises ([`verify`]) and of draws ([`draw`]), and the doors of venues
//! without internet ([`gate_relay`]). [`endpoint`], [`entropy`] and [`exit_with_parent`] serve all commands.
//!
//! The simulator uses only [`backup::cut`] and [`backup::cluster_state`]; everything else needs real sockets
//! and files.

#[cfg(not(madsim))]
pub mod address;
#[cfg(not(madsim))]
pub mod admin_client;
pub mod backup;
#[cfg(not(madsim))]
pub mod draw;
#[cfg(not(madsim))]
pub mod endpoint;
#[cfg(not(madsim))]
pub mod entropy;
#[cfg(not(madsim))]
pub mod exit_with_parent;
#[cfg(not(madsim))]
pub mod gate_relay;
#[cfg(not(madsim))]
pub mod payments;
#[cfg(not(madsim))]
pub mod recover;
#[cfg(not(madsim))]
pub mod verify;
