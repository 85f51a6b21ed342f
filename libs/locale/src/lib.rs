//! Languages, Fluent messages, and formatting of prices, numbers and times for pages, emails and tickets (ADR 0104).

// Generated tables name this crate.
extern crate self as locale;

mod currencies;
mod folder;
pub mod format;
mod language;
mod matching;
mod message;
mod numbers;
pub mod stored;
mod table;
mod texts {
    include!(concat!(env!("OUT_DIR"), "/texts.rs"));
}

pub use currencies::CURRENCIES;
pub use folder::Folder;
pub use language::Language;
pub use message::{Message, Translation};
pub use table::{Table, TableCache};
pub use texts::TABLES;
