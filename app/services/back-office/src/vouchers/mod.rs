//! Promo codes as organizers create, change and end them.

pub(crate) mod change;
pub mod codes;
pub(crate) mod inherit;
pub mod manage;
mod view;
