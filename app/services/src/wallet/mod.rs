//! Tickets in Apple Wallet and Google Wallet, if the operator has configured signing keys (`docs/operators/wallets.md`).
//!
//! | module | contents |
//! |---|---|
//! | `signing` | signing keys |
//! | `content` | a ticket as wallets show it |
//! | `files` | the files and links with which people add tickets |
//! | `google_api` | storage of passes at Google |
//! | `updates` | the web service that updates Apple Wallet passes |
//! | `versions` | dates for conditional requests |
//! | `notices` | push notifications about changed passes |
//! | `token` | authentication tokens in passes |
//! | `pictures`, `texts` | pictures and labels of passes |
//!
//! The formats are in the crate `wallets`. Passes in Google Wallet are not updated: the holder adds the ticket again.

mod content;
pub mod files;
mod google_api;
mod keys;
mod notices;
mod pictures;
mod signing;
mod texts;
mod token;
pub mod updates;
mod versions;

pub use google_api::{GOOGLE_DEADLINE, GoogleApi, GoogleRequest, GoogleTransport};
pub use keys::WalletKeys;
pub use notices::{PassPushes, PushAnswer, serve_notices};
pub use pictures::WalletPictures;
pub(crate) use token::PassTokens;
pub use versions::PassVersions;
pub use wallets::apple::BUNDLE_PASSES_MAX;
