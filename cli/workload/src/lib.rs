//! Tools that use a cluster from outside, over HTTP: local clusters of child processes ([`local_cluster`]), a
//! [`client`] for them, the sale with simulated buyers behind `usher demo` ([`demo`]), the benchmarks ([`mod@bench`])
//! and the sandbox payment provider ([`sandbox`]).
//!
//! `demo` and `bench` use the other modules, and not each other.

pub mod bench;
pub mod client;
pub mod demo;
pub mod local_cluster;
pub mod one_thread;
pub mod progress;
pub mod random;
pub mod sandbox;
pub mod statistics;
