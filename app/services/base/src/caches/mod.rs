//! The caches that a [`Context`](crate::Context) holds. They are filled by modules that depend on the context.

pub mod archives;
pub(crate) mod claims;
pub mod documents;
pub mod halls;
pub(crate) mod paper_logos;
