//! OpenID Connect (OpenID Connect Core 1.0): people sign in at another identity provider, and its tokens are accepted.
//!
//! [`Provider`] verifies tokens with the provider's published keys (RS256 or ES256), which it fetches again when a
//! token names an unknown one, so that the provider can replace its keys at any time. The authorization code flow uses
//! PKCE (RFC 7636). Nothing here creates sessions: the caller decides what an [`Identity`] may do.

#![cfg_attr(madsim, allow(dead_code, reason = "the simulator has no identity providers"))]

mod claims;
#[cfg(not(madsim))]
mod client_auth;
mod client_secret;
#[cfg(not(madsim))]
mod fetch;
#[cfg(not(madsim))]
mod flow;
mod issuer;
mod jwks;
mod provider;
#[cfg(not(madsim))]
mod redeem;
mod token;

pub use claims::Identity;
pub use client_secret::{AppleKey, ClientSecret};
#[cfg(not(madsim))]
pub use flow::Login;
pub use provider::{Provider, Settings};
pub use token::TokenError;

/// Why a sign-in at a provider failed.
#[derive(Debug, thiserror::Error)]
pub enum SignInError {
    /// The provider did not answer, or not as the specification demands. Trying again may help.
    #[error("the identity provider is not available: {0}")]
    Unavailable(String),
    /// The provider refused the code: it was used before, or has expired.
    #[error("the identity provider refused the sign-in: {0}")]
    Refused(String),
    #[error(transparent)]
    Token(#[from] TokenError),
}
