//! Process tests: the real program with real disks, sockets and processes, and the simulator's buyers and
//! checkers.
//!
//! ```text
//!   seed ─► plan: faults in rounds                buyers ──HTTP──► node 1, 2, 3  (usher start)
//!             │  kill -9, power failure,                              │  each with a disk that
//!             │                                                        │  loses unsynced writes
//!             │  SIGSTOP, bad links ──► cluster ──────────────► links (a TCP proxy for each ordered pair)
//!             └► many small sales ──► histories ─► evidence from the operators' API and a backup ─► checkers
//! ```
//!
//! These tests cover what the simulator cannot: the real system's files, locks, sockets and threads, and
//! restarts on the data of the previous process. They are not reproducible: the plan follows from the seed, the
//! timing does not. The provider, the proxies and the buyers survive all faults.
//!
//! One or two nodes are killed at a random time, leaders more often, and restarted after 0 to 1.5 s. A power failure is
//! SIGKILL to all nodes at once. A pause lasts 0.1 to 5 s. Links are broken, refused, slow, half-open or one-way. Holds
//! last 6 to 10 s, so that many of them expire.

pub mod command;
pub mod connection_owner;
pub mod evidence;
pub mod holds;
pub mod http_endpoint;
pub mod ledgers;
pub mod links;
pub mod machine;
pub mod node_program;
pub mod plan;
pub mod run;
pub mod sales;
