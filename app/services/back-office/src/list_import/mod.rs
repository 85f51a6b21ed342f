//! Interpretation of uploaded ticket lists and guest lists (ADR 0114). It is pure: a file and corrections give rows and
//! a preview.
//!
//! A row is valid only if every column that decides validity has a value that is known, or chosen by the caller, to be
//! valid.
//!
//! | module | step |
//! |---|---|
//! | `choices` | the caller's corrections |
//! | `source`, `sheets`, `layout`, `titles`, `outline` | the sheet, its header and its rows |
//! | `terms`, `headings` | the possible meanings of a heading |
//! | `columns`, `column`, `content`, `dates` | one meaning per column, checked against its cells |
//! | `status_words`, `validity` | valid, void or undecided |
//! | `questions`, `doubts` | the order of the questions about structure (ADR 0114), and their answers |
//! | `shape`, `subheadings`, `odd_tickets`, `odd_guests`, `repeats`, `unclear_columns` | the checks that raise them |
//! | `table` | all of these steps, and access to cells by meaning |
//! | `tickets`, `guests`, `guest_line`, `parties` | the two kinds of list |
//! | `entries`, `entry_column`, `entry_statuses` | access lists of phases, of which one column is read |
//! | `findings` | notes, questions and faults |

mod choices;
mod column;
mod columns;
mod content;
mod dates;
mod doubts;
pub(crate) mod entries;
mod entry_column;
mod entry_statuses;
pub(crate) mod findings;
mod guest_line;
pub(crate) mod guests;
mod headings;
mod layout;
mod member_check;
mod odd_guests;
mod odd_tickets;
mod outline;
mod parties;
mod questions;
mod repeats;
mod shape;
mod sheets;
mod source;
mod status_words;
mod subheadings;
mod table;
mod terms;
pub(crate) mod tickets;
mod titles;
mod unclear_columns;
mod validity;

pub use choices::{Choices, ListKind};
