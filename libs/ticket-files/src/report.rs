//! Content of a report: tables of figures on landscape pages.

/// All texts are in the reader's language.
#[derive(Clone, Debug, Default)]
pub struct Report<'a> {
    /// BCP 47.
    pub language: &'a str,
    pub title: String,
    /// Paragraphs below the title.
    pub lead: Vec<String>,
    /// From top to bottom. The tables of a band stand side by side, and a table that is alone can continue on further
    /// pages.
    pub bands: Vec<Vec<ReportTable>>,
    /// As [`Receipt::page`](crate::Receipt::page).
    pub page: String,
}

#[derive(Clone, Debug, Default)]
pub struct ReportTable {
    /// Can be empty.
    pub title: String,
    pub head: Vec<String>,
    /// The number of columns with words. The others contain numbers.
    pub word_columns: usize,
    pub rows: Vec<ReportRow>,
    /// Paragraphs below the table.
    pub notes: Vec<String>,
}

#[derive(Clone, Debug, Default)]
pub struct ReportRow {
    /// As many as the table's `head`.
    pub cells: Vec<String>,
    /// A sum is bold, and has a line above it.
    pub is_sum: bool,
}
