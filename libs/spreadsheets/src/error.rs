//! Errors of reading a table.

use std::fmt;

use serde::{Deserialize, Serialize};

const SAVE_AS: &str = "save the file as UTF-8 (in Excel: CSV UTF-8)";
const ERROR_CHARS_MAX: usize = 200;

/// Why a file or a cell cannot be read. The API returns the names of variants and fields, so they never change.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, thiserror::Error)]
#[serde(tag = "code", rename_all = "snake_case")]
pub enum ReadError {
    #[error("the file has more than {max} {what}")]
    FileTooLarge { what: String, max: usize },
    #[error("the workbook cannot be read ({error}); save it as .xlsx without a password, or as CSV UTF-8")]
    WorkbookInvalid { error: String },
    #[error("{error}")]
    CsvInvalid { error: String },
    #[error(
        "the file is HTML or XML without a table that can be read; open it in a spreadsheet, and save it as .xlsx or CSV UTF-8"
    )]
    MarkupWithoutTable,
    #[error("line {line} is not in UTF-8, unlike others; {SAVE_AS}")]
    EncodingMixed { line: usize },
    #[error("the encoding of the file's letters is not known; {SAVE_AS}")]
    EncodingUnknown,
    #[error(
        "a cell is a number with more than 15 digits, of which spreadsheets forget the last; format the column as text and paste it again"
    )]
    CellRounded,
    #[error(
        "a cell is a date, which spreadsheets make of labels such as 1-2; format the column as text and type it again"
    )]
    CellIsDate,
    #[error("a cell has the error {error}")]
    CellHasError { error: String },
}

pub(crate) fn damaged(error: impl fmt::Display) -> ReadError {
    // A parser's message can quote the file.
    let error = error.to_string().chars().take(ERROR_CHARS_MAX).collect();
    ReadError::WorkbookInvalid { error }
}

/// Name of an encoding that the file does not declare. It is displayed as a note for the uploader.
#[derive(Clone, Copy, Debug)]
pub struct GuessedEncoding<'a>(pub &'a str);

impl fmt::Display for GuessedEncoding<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "the letters were read as {}; if names are wrong, {SAVE_AS}", self.0)
    }
}
