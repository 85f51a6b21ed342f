//! Accounts: sign-in with email codes or passkeys, sessions and profiles.
//!
//! A session gives its holder tokens that are valid for [`TOKEN_MS`] and verified by their signature alone. It is renewed
//! against the replicated state, so signing out everywhere takes effect within that time.

mod code_demand;
pub mod code_link;
pub(crate) mod code_mail;
pub mod code_queue;
pub mod codes;
pub mod me;
pub mod passkeys;
mod profile_change;
pub mod provider_session;
pub mod sessions;

pub use sessions::TOKEN_MS;
