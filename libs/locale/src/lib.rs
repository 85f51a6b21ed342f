//! Languages, tables of texts, and formatting of prices, numbers and times for pages, emails and tickets.

pub mod format;
mod language;

pub use language::{Language, Translated};
