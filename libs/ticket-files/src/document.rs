//! Content of a PDF with tickets.

use std::sync::Arc;

use crate::drawing::Drawing;
use crate::logo::Logo;

/// All tickets of an order.
#[derive(Clone, Debug)]
pub struct Document<'a> {
    pub title: String,
    /// BCP 47.
    pub language: &'a str,
    pub pages: Vec<Page>,
    /// Stands below the beginning of a text that continues on the page after the tickets.
    pub continued: String,
    /// Of who sells the tickets.
    pub logo: Option<Arc<Logo>>,
}

/// A ticket. All texts are in the buyer's language.
#[derive(Clone, Debug, Default)]
pub struct Page {
    pub event: String,
    /// Who sells the tickets.
    pub seller: String,
    /// Date and time.
    pub when: String,
    /// Venue and address.
    pub place: String,
    /// Row and number, or the name of a standing area.
    pub label: String,
    /// The ticket in one line, as in `Stalls F 12, Enter by Door 2`. PDF readers list the pages by it.
    pub line: String,
    /// Colour of the category, and of the text on it.
    pub colours: [[u8; 3]; 2],
    /// Block, row, seat, door: a name and a value.
    pub facts: Vec<(String, String)>,
    /// The content of the code; empty if it is not on paper.
    pub code: String,
    /// What to do with the code.
    pub hint: String,
    /// Below: a headline and a text.
    pub notes: Vec<(String, String)>,
    pub drawing: Option<Drawing>,
}
