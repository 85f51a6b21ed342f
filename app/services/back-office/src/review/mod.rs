//! Fraud review: orders that look like a reseller's. Nothing happens to an order until a clerk decides,
//! and no personal data is stored for the review: the signals are derived from the orders.
//!
//! | module | contents |
//! |---|---|
//! | `paid_orders`, `read` | the orders of an event, and of the same house's other events, from the ledgers |
//! | `addresses`, `patterns` | accounts whose email addresses or names suggest one owner |
//! | `groups` | the orders of one person, card, pattern or recipient are one entry |
//! | `signals`, `growth` | risk and trust signals, and their strength by the size of the group |
//! | `weights` | how much each signal counts |
//! | `scores` | the groups with the highest scores |
//! | `list`, `view` | the orders to review |
//! | `undecided` | the orders that count for an alert; `resale_watch` decides when they are calculated |
//! | `decide` | delaying the delivery of tickets, or releasing an order from the review |
//! | `trial`, `rules` | the weights of a house, and their backtest on past events |
//!
//! Tickets are held back in [`sale::tickets::delivery`]. Their new codes and emails are in `office::delayed`.
//!
//! Networks and devices would be stronger signals, but a record of everyone for the sake of a few. A learning model
//! could not say why an order is listed, and scores that follow each order would slow every payment. A signal grows
//! with the size of its group, because any single resemblance also occurs in families.

pub(crate) mod addresses;
pub mod decide;
pub(crate) mod groups;
mod growth;
pub mod list;
pub(crate) mod paid_orders;
mod patterns;
mod read;
pub mod rules;
pub(crate) mod scores;
pub(crate) mod signals;
pub mod trial;
pub(crate) mod undecided;
mod view;
pub(crate) mod weights;

pub use scores::ReviewCache;
