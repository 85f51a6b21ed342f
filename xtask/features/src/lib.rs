//! An empty crate with the dependencies of the whole workspace and its tests (ADR 0131).
//!
//! Cargo derives the features of a dependency from the selected packages, so `cargo test -p api` compiles much of the
//! workspace again. `cargo xtask check` also selects this package, which has nothing to build, and so gets the features
//! of `--workspace`.
