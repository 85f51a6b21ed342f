//! The caches that a [`Context`](crate::Context) holds. The modules that fill them stand above it.

pub mod archives;
pub(crate) mod claims;
pub mod documents;
pub mod halls;
pub(crate) mod paper_logos;
