//! Tools that use a cluster from outside, over HTTP: local clusters of child processes ([`local_cluster`]),
//! the sale with simulated buyers behind `usher demo` ([`demo`]), load generation ([`load`]), measurements
//! ([`pauses`], [`scaling`], [`scale_out`], [`stadium`], [`idle_clients`], [`overload`], [`attackers`], [`scalper`], [`doors`], [`beside`], [`first_copy`], [`years`], [`counts`]) and the sandbox payment provider ([`sandbox`]).
//!
//! The modules form a line; each imports only those before it: `client`, `local_cluster`, `load`, `demo`,
//! `pauses`, `scaling`, `scale_out`, `stadium`, `idle_clients`, `overload`, `attackers`, `scalper`, `doors`, `beside`, `first_copy`, `years`, `counts`. `random`, `statistics` and `progress` are helpers of all of them, and `sandbox`
//! stands alone.

pub mod attackers;
pub mod beside;
pub mod client;
pub mod counts;
pub mod demo;
pub mod doors;
pub mod first_copy;
pub mod idle_clients;
pub mod load;
pub mod local_cluster;
pub mod overload;
pub mod pauses;
pub mod progress;
pub mod random;
pub mod sandbox;
pub mod scale_out;
pub mod scaling;
pub mod scalper;
pub mod stadium;
pub mod statistics;
pub mod years;
