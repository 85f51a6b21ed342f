//! The handler of each command, in the core or in a side feature.

mod commands;
