//! Folders of [Fluent](https://projectfluent.org) files: reading them, and generating typed tables from them in build
//! scripts.
//!
//! A folder has a subfolder for each language. The path of a file below that, without `.ftl`, is the name of a table.
//! The crate `locale` formats the messages, and has the tests.

mod folder;
mod generate;
mod syntax;

pub use folder::{File, FileError, read_folder};
pub use generate::{Part, generate, generate_part};
pub use syntax::{Definition, SyntaxError, parse};
