//! Tests that need no server.

mod client;
// Other builds have no schemas: see `src/schema.rs`.
#[cfg(all(debug_assertions, not(madsim)))]
mod openapi;
