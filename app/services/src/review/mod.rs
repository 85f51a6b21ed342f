//! Orders that look like a reseller's, for the people of the box office (ADR 0062, ADR 0063). Nothing happens to an order until one of
//! them decides, and nothing is stored about people for it: the signs follow from what the cluster knows of orders anyway.
//!
//! | module | contents |
//! |---|---|
//! | `paid_orders`, `read` | the orders of an event, and of the same house's other events, from the ledgers |
//! | `groups` | orders of one person, or that were paid with one card, belong together |
//! | `addresses` | e-mail addresses that were made after one pattern |
//! | `signs` | what speaks for a reseller, and for an honest buyer |
//! | `weights` | how much each sign counts |
//! | `scores` | the groups with the highest scores |
//! | `list`, `view` | the orders to look at |
//! | `decide` | delivering tickets later, or looking at an order no more |
//! | `trial`, `rules` | the weights of a house, and what they would have done at past events |
//!
//! Tickets are held back in [`crate::delivery`].

mod addresses;
pub mod decide;
mod groups;
pub mod list;
mod paid_orders;
mod read;
pub mod rules;
mod scores;
mod signs;
pub mod trial;
mod view;
mod weights;

pub(crate) use scores::ReviewCache;
