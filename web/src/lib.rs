//! The pages that a sale waits for, and the assets and texts of all pages. The crate `web-back-office` has the other
//! pages.
//!
//! | module | for | gets its data |
//! |---|---|---|
//! | [`shop`] | buyers | on the server, through the typed client of `api-types` |
//! | [`gate`] | door staff | in the browser, from the public API |
//!
//! [`shop`] lists what pages read from the services' context instead of the API. All files are embedded in the program.
//! Pages contact other origins only for the payment provider's form, a CAPTCHA, and the check of a public draw.

mod domains;
#[doc(hidden)]
pub mod for_tests;
mod front;
pub mod gate;
pub mod page_headers;
mod router;
pub mod shop;
pub mod texts;

pub use router::router;

/// All Fluent files of the program.
pub fn text_tables() -> Vec<&'static locale::Table> {
    let crates: [&[locale::Table]; 6] = [
        &locale::TABLES,
        &base::texts::TABLES,
        &sale::texts::TABLES,
        &after_sale::texts::TABLES,
        &back_office::texts::TABLES,
        &texts::TABLES,
    ];
    crates.into_iter().flatten().collect()
}
