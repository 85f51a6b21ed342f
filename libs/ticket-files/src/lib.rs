//! Files for the buyer of an order: a PDF with one page for each ticket ([`pdf`]), a receipt ([`receipt_pdf`]), and a
//! calendar file ([`calendar`]). Organizers get reports ([`report_pdf`]). The pictures of tickets' codes, and others of
//! few colours, are written by [`png`](png::png).
//!
//! What a purchase needs several times, and what all tickets of an event share, is calculated once.
//!
//! The texts come from the caller, in the buyer's language. Nothing here knows orders, prices or halls.

pub mod calendar;
mod code;
mod document;
mod drawing;
mod layout;
mod logo;
mod pdf;
pub mod png;
mod receipt;
mod report;
mod text;
mod ticket_qr;

pub use code::{code_png, code_svg, code_text};
pub use document::{Document, Page};
pub use drawing::Drawing;
pub use logo::Logo;
pub use pdf::{pdf, receipt_pdf, report_pdf};
pub use receipt::{Receipt, Table};
pub use report::{Report, ReportRow, ReportTable};
