//! Accounts: sign-in with emailed codes or passkeys, sessions, profiles, and consent to news.
//!
//! A signed-in person authenticates requests with a session token. A token is verified by its signature alone, and
//! expires after [`TOKEN_MS`]. Only the renewal of a token checks that the session still exists. After a person signs
//! out everywhere, their tokens therefore keep working for at most [`TOKEN_MS`].

mod code_demand;
pub mod code_link;
pub(crate) mod code_mail;
pub mod code_queue;
pub mod codes;
pub mod me;
pub mod news;
pub mod passkeys;
mod profile_change;
pub mod provider_session;
pub mod restore_link;
pub mod sessions;
pub mod settlement_mails;

pub use sessions::TOKEN_MS;
