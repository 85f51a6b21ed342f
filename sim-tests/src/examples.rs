//! The crate's programs as modules of its unit tests, whose build checks and lints them.
//!
//! As programs they need the library, which CI would compile once more only for them. Each `main` is public, so that it does not
//! count as dead code here.

#[path = "../examples/real.rs"]
pub mod real_processes;
#[path = "../examples/sim.rs"]
pub mod sim;
#[path = "../examples/usher_on_test_disk.rs"]
pub mod usher_on_test_disk;
