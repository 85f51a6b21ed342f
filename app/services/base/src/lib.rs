//! The base of all services: their [`Context`], and the modules that several kinds of them need.
//!
//! A service validates a request, checks the caller's rights, proposes commands and returns a typed result or a
//! `Problem`. Only log entries change seats and money; reads come from a local replica or the node's read model.
//! Routes, status codes of successful answers and streams belong to the crate `api`.
//!
//! Only this crate gives [`Context`] methods. The services of the other crates are functions that take it.

pub mod address_block;
pub mod alarms;
pub mod archive;
pub mod auth;
pub mod blocking;
pub mod caches;
pub mod clients;
pub mod collation;
pub mod config;
pub mod context;
pub mod decision;
pub mod events;
pub mod gzip;
pub mod halls;
mod homes;
pub mod houses;
pub mod idempotency;
pub mod identity;
pub mod incidents;
pub mod input;
pub mod keys;
pub mod legal;
pub mod load_class;
pub mod markdown;
pub mod metrics;
pub mod name_search;
pub mod origin;
pub mod people;
pub mod pools;
pub mod read_model;
pub mod rejections;
pub mod short_cache;
pub mod sources;
pub mod spelling;
mod tasks;
pub mod text_fields;
pub mod texts;
pub mod versions;

pub use context::{Context, Resources, SaleContext, Scope};
pub use mail_domains;

/// Private parts that `api/tests/services/base/` tests on their own. Inline tests would make cargo compile this crate
/// twice.
#[doc(hidden)]
pub mod parts {
    pub use crate::caches::paper_logos::Paper;
    pub use crate::identity::jwt::sign as sign_jwt;
    pub use crate::identity::session_token::SessionTokens;
}
