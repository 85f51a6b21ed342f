//! Tickets in Apple Wallet and Google Wallet, if the operator has configured signing keys
//! (`docs/operators/wallets.md`).
//!
//! The formats are in the crate `wallets`. Passes in Google Wallet are not updated: the holder adds the ticket again.
//!
//! Adding a ticket stores nothing. A phone's token for updates follows from the cluster's secret, the ticket and its
//! code's revision, so an old pass learns that it is void, and never the new code. Updates at Google would cost a call,
//! and a list of changed tickets a write, for each ticket of a changed event.

mod content;
pub mod files;
mod notices;
mod pictures;
pub mod signing;
mod texts;
pub mod updates;
mod versions;

pub use wallets::apple::BUNDLE_PASSES_MAX;

pub use notices::{PassPushes, PushAnswer, serve_notices};
pub use pictures::WalletPictures;
pub use versions::PassVersions;
