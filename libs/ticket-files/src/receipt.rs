//! Content of a receipt or an invoice.

use std::sync::Arc;

use crate::logo::Logo;

/// A receipt, an invoice or a correction of one. All texts are in the reader's language.
#[derive(Clone, Debug, Default)]
pub struct Receipt<'a> {
    /// BCP 47.
    pub language: &'a str,
    pub title: String,
    /// Of the seller.
    pub logo: Option<Arc<Logo>>,
    /// Name and address, a line each.
    pub seller: Vec<String>,
    pub recipient: Vec<String>,
    /// Numbers and dates: a name and a value.
    pub facts: Vec<(String, String)>,
    /// The event.
    pub subject: String,
    pub place: String,
    pub lines: Table,
    pub total: (String, String),
    /// Tax by rate; empty without tax.
    pub sums: Table,
    pub notes: Vec<String>,
    /// At the foot of each page if there are several. `{0}` stands for its number, `{1}` for that of all pages.
    pub page: String,
}

/// The first column contains words, the others contain numbers.
#[derive(Clone, Debug, Default)]
pub struct Table {
    pub head: Vec<String>,
    /// As many cells as `head`.
    pub rows: Vec<Vec<String>>,
}
