//! Vouchers: organizers make and end them, and people use their codes.

mod change;
pub mod codes;
pub mod manage;
pub mod offer;
mod text;
mod tries;
pub mod use_code;
mod view;

pub(crate) use offer::free_seats as free_kept_seats;
pub(crate) use text::code_of;
pub use tries::CodeTries;
