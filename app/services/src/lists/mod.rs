//! `GET /api/v1/organizer/lists/{id}`: attendees, orders, sales, journal and answers of an organizer's events, to look at and as files.
//!
//! | module | contents |
//! |---|---|
//! | `access` | who may read lists |
//! | `query` | which lines a list has, and its form |
//! | `source` | the orders and tickets of an event, one after the other |
//! | `people` | whose they are, decrypted for a few lines at a time |
//! | `attendees`, `orders`, `sales`, `journal` | the lines of each list |
//! | `money` | what each seat of an order has cost, and what was returned |
//! | `columns`, `texts` | names of the columns |
//! | `reader` | a list in slices, so that a long one needs little memory and leaves time for a running sale |
//! | `routes` | the answers |

pub mod access;
mod attendees;
pub mod columns;
mod journal;
mod money;
mod orders;
pub(crate) mod people;
pub mod query;
pub mod reader;
pub mod routes;
mod sales;
pub(crate) mod source;
mod texts;
