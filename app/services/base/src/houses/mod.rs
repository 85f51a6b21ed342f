//! Houses as buyers see them: name, logo, colour and legal pages.

pub mod colour;
pub mod public;
