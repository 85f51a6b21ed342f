//! Vouchers: organizers make and end them, and people use their codes.

mod change;
pub(crate) mod codes;
pub(crate) mod manage;
pub(crate) mod offer;
mod text;
mod tries;
pub(crate) mod use_code;
mod view;

pub(crate) use offer::free_seats as free_kept_seats;
pub(crate) use text::code_of;
pub(crate) use tries::CodeTries;
