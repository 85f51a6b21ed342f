//! Hall plans and pictures: documents that organizers upload and events refer to.
//!
//! A document never changes, so its address can be cached for ever. Routes that read one are public, as the shop's pages are.

mod cache;
mod categories;
pub mod charts;
mod document_cache;
mod documents;
mod files;
mod find;
mod image;
pub mod import;
pub mod pictures;
mod place;
mod scale;
pub mod show;
pub mod upload;

pub(crate) use cache::Halls;
pub use cache::{ExportedPlans, LoadedHall};
pub use document_cache::{DocumentPin, DocumentPins};
pub use files::move_to_files;
pub(crate) use find::hall as load_hall;
pub(crate) use place::InHall;
pub use place::Places;

pub use self::image::Picture;
