//! Hall plans and pictures: documents that organizers upload and events refer to.
//!
//! A document never changes, so its address can be cached for ever. Routes that read one are public, as the shop's pages are.

mod cache;
mod categories;
pub(crate) mod charts;
mod find;
mod image;
pub(crate) mod pictures;
mod place;
mod scale;
pub(crate) mod show;
mod upload;

pub use self::image::Picture;
pub(crate) use self::image::recognise as recognise_picture;
pub use cache::LoadedHall;
pub(crate) use cache::{ExportedPlans, Halls};
pub(crate) use find::hall as load_hall;
pub(crate) use place::{InHall, PlaceView, Places};
