//! Shards with a common clock ([`World`]), and the generator of random commands for all property tests of the ledger.
//!
//! An *action* (`actions/`) reads the shards and sends one or a few commands, most of them valid. A test chooses
//! actions with their weights, bounds their values with a [`Mix`], and implements [`Scenario`], through which every
//! command passes its checks. Models and checks belong to the tests.

pub mod actions;
mod choices;
pub mod commands;
mod mix;
pub mod names;
pub mod plan;
mod rng;
mod scenario;
pub mod seeds;
mod world;

pub use mix::Mix;
pub use rng::Rng;
pub use scenario::{Action, Scenario};
pub use world::{Entry, World, restored};
