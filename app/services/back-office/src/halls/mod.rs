//! Upload and management of hall plans and pictures.

pub mod charts;
pub mod files;
pub mod import;
pub mod pictures;
pub(crate) mod scale;
pub mod upload;
