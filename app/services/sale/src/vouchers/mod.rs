//! Promo codes as buyers enter them.

pub mod offer;
pub mod text;
pub mod tries;
