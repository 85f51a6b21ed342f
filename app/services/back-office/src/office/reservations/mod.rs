//! Reservations and groups (ADR 0113).
//!
//! | module | contents |
//! |---|---|
//! | `create`, `change` | the workflows |
//! | `deadline` | the latest deadline; shortening after a change of the event |
//! | `hand_over` | the end of the earlier order after a move to another event |
//! | `find` | reading a reservation, and the rights for it |
//! | `lines` | the lines of a reservation after a change |
//! | `tickets` | ticket types, and their assignment to seats |
//! | `seats`, `together` | the choice of seats; the search for a block of them |
//! | `open` | opening the order, with everything that is stored about its customer |
//! | `documents` | confirmations and pro forma invoices |
//! | `record` | audit records that a repeated request does not add again |
//! | `view` | reservations in JSON |

pub mod change;
pub mod create;
pub(crate) mod deadline;
pub mod documents;
mod find;
mod hand_over;
mod lines;
mod open;
mod record;
mod seats;
mod tickets;
pub(crate) mod together;
pub mod view;
