//! The people's store as services use it: encrypted profiles, and changes that count towards a house's share.

pub mod profile;
mod shares;
mod store;
pub mod superseded;
