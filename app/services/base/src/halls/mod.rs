//! Read access to hall plans and pictures: documents that organizers upload and events refer to.
//!
//! A document never changes, so its address can be cached for ever. Routes that read one are public, as the shop's
//! pages are.

mod categories;
mod colour_space;
mod documents;
pub mod find;
pub mod image;
mod metadata;
mod place;
pub mod seat_ids;

pub use colour_space::{ColourError, ColourSpace};
pub use find::hall as load_hall;
pub use image::Picture;
pub use metadata::without_metadata;
pub use place::{InHall, Places};
