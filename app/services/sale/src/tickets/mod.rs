//! Tickets as their holders see them, and the forms of their codes.

pub mod days;
pub mod delivery;
pub mod forms;
pub mod scans;
pub mod show;
pub mod shown_code;
pub mod words;
