//! Tickets in Apple Wallet and Google Wallet, if the operator has what signs them (`docs/operators/wallets.md`).
//!
//! | module | contents |
//! |---|---|
//! | `signing` | whether the operator has what signs tickets |
//! | `content` | a ticket as wallets show it |
//! | `files` | the files and links with which people add tickets |
//! | `updates` | what phones with Apple Wallet ask for, later |
//! | `notices` | telling these phones that a ticket has changed |
//! | `token` | how a phone proves that it has a ticket |
//! | `keys`, `pictures`, `texts` | what all tickets need |
//!
//! The formats are in the crate `wallets`. Google Wallet never asks: whoever wants to see a change there adds the ticket again.

pub mod content;
pub mod files;
mod keys;
pub mod notices;
mod pictures;
pub mod signing;
mod texts;
mod token;
pub mod updates;

pub use keys::WalletKeys;
pub use notices::{PassPushes, PushAnswer, serve_notices};
pub(crate) use pictures::WalletPictures;
pub(crate) use token::PassTokens;
