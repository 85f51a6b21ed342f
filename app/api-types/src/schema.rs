//! The derive macros for OpenAPI schemas. Only the test that generates `api/openapi.json` uses their code.
//!
//! Release builds get empty macros. In the profile of the tests, the linker removes the code from the program. A
//! cargo feature would make the program and its tests compile all dependent crates separately.

#[cfg(not(debug_assertions))]
pub(crate) use no_schema::{IntoParams, ToSchema};
#[cfg(debug_assertions)]
pub(crate) use utoipa::{IntoParams, ToSchema};
