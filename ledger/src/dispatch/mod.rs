//! The handler of each command, message, step and deadline, in the core or in a side feature. Nothing is decided here.

mod commands;
mod deadlines;
mod messages;
mod steps;
