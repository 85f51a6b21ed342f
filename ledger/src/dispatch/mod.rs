//! Routing of each command, message, transaction step and deadline to its handler. The business rules are in the
//! handlers, not in this module.

mod commands;
mod deadlines;
mod messages;
mod steps;
