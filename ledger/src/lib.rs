//! The rules of a ticket sale as a pure, replicated state machine.
//!
//! [`Ledger::apply`] is the only entrance: it takes a stamped command and returns an outcome. The same
//! commands give the same outcomes and the same digest on every replica, and also through a snapshot taken at
//! any point. Deliberately absent are async code, clocks, randomness, floats, iteration in hash order,
//! encoding and I/O. Time and randomness arrive as data in the [`Stamp`].
//!
//! Files in this folder hold plain data types and collections. A folder holds the state of one area together with the
//! `impl Ledger` blocks of the commands that change it. `xtask/tests/ledger_hooks.rs` reads the three tables below.
//!
//! # Core
//!
//! It stores and reads the plain values that side features keep in plans, commands and orders. It never calls a side
//! feature, and never touches its tables.
//!
//! | promise | where |
//! |---|---|
//! | P1 a seat is sold to at most one order | `seats/`, `events/` |
//! | P2 an order is all or nothing | `orders/`, `transactions/`, `messages/` |
//! | P3 a sealed event does not change, and returns as it was dropped | `archive/` |
//! | P4 at most one charge per order; refunds, fees, debts and losses | `payments/` |
//! | P5 holds end on time | `due.rs`, `orders/`, `seats/` |
//! | P6 a fair draw | `queue/` |
//! | P7 limits per buyer, card and promo code, over all nights of a tour | `buyers/`, `quotas/` |
//! | P8 every command can be repeated | ids chosen by the caller, `orders/` |
//! | P11 a ticket admits once | `gate/` |
//! | P13 money is posted once, and postings never change | `journal/` |
//!
//! # Side features
//!
//! They need the same log entry as the order that they change. They may call the core and each other.
//!
//! | feature | where |
//! |---|---|
//! | transfers, returns, resale, seat changes | `after_sale/` |
//! | store credit | `credit/` |
//! | exchanges for another event | `exchanges/` |
//! | invoice numbers | `invoices/` |
//! | emails about orders | `mail/` |
//! | box office, bank transfers, seats for the waiting list | `office/` |
//! | repair of a lost shard | `repair/` |
//! | sales figures, visits and queries | `reports/` |
//! | promo codes | `vouchers/` |
//!
//! # Wiring
//!
//! | list | where |
//! |---|---|
//! | the moments at which the core lets side features take part | `hooks/` |
//! | the handler of each command, message, step and deadline | `dispatch/` |
//! | all tables, for snapshots, the digest and the archive | `state/` |
//! | all invariants | `invariants.rs` |

pub mod after_sale;
pub mod agreement;
mod apply;
pub mod archive;
pub mod buyers;
pub mod change;
pub mod checkouts;
pub mod clock;
pub mod command;
pub mod credit;
pub mod digest;
mod dispatch;
pub mod due;
pub mod events;
pub mod examples;
pub mod exchanges;
mod feed;
pub mod gate;
mod hooks;
pub mod ids;
pub mod invariants;
pub mod invoices;
pub mod journal;
pub mod limits;
pub mod mail;
pub mod messages;
mod money;
pub mod office;
mod order_types;
pub mod orders;
pub mod outcome;
mod part;
pub mod payments;
mod place_mask;
mod queries;
pub mod queue;
pub mod quotas;
pub mod repair;
mod repair_step;
pub mod reports;
mod rollbacks;
pub mod scan;
pub mod seat_list;
pub mod seats;
pub mod shard_generation;
pub mod slab;
pub mod slot_index;
mod slot_sets;
pub mod snapshot;
mod state;
pub mod step;
mod stored_seats;
pub mod table;
pub mod text;
mod transaction_records;
pub mod transactions;
pub mod version;
pub mod vouchers;

pub use change::Change;
pub use command::{Command, Stamp};
pub use ids::*;
pub use money::Money;
pub use outcome::{Acceptance, Outcome, Rejection};
pub use place_mask::PlaceMask;
pub use state::Ledger;
