//! The public HTTP API: routes, authentication, load shedding, OpenAPI.
//!
//! Nothing is decided here. Every change is a command that a log entry accepts or refuses; reads come from a
//! local replica or the node's read model, and state how fresh they are.
//!
//! | module | contents |
//! |---|---|
//! | `routes` | the route table: each route is declared there, once |
//! | `guard`, `load_class` | the middleware around every route: access, load shedding, problems, metrics |
//! | `idempotency` | binds an `Idempotency-Key` to its first request |
//! | `events`, `queue`, `reserve`, `orders`, `tickets`, `webhook` | handlers |
//! | `drafts` | events that are not published yet |
//! | `houses` | organizers with several people, and what they say in place of the shop |
//! | `office` | finding orders of people who call |
//! | `lists` | attendees, orders, sales and answers, for spreadsheets and on paper |
//! | `letters` | writing to everybody who has a ticket |
//! | `review` | orders that look like a reseller's |
//! | `delivery` | tickets that come shortly before the doors open |
//! | `standby` | people who wait for tickets of a sold-out event |
//! | `gate` | the doors of an event |
//! | `live` | a running sale for its organizer |
//! | `halls` | hall plans and pictures; what is painted on a seat |
//! | `mails` | mails about orders, tickets as a PDF |
//! | `receipts` | receipts and invoices |
//! | `wallet` | tickets in Apple Wallet and Google Wallet |
//! | `accounts` | signing in, sessions, profiles |
//! | `language` | languages, and tables of texts |
//! | `history` | the port to the read model; lists and the feed |
//! | `clients` | limits for a single client address |
//! | `cors` | access for web pages of other origins |
//! | `auth` | identity tokens, API keys, roles, audit log entries |
//! | `calculations`, `shared_results`, `short_cache` | answers that cost much, for many at once |
//! | `extract`, `problem`, `rejections`, `event_stream`, `gzip`, `format`, `blocking` | requests and responses |
//! | `metrics`, `probes`, `openapi` | for operators and for programs |

pub mod accounts;
pub mod after_sale;
pub mod auth;
pub mod blocking;
mod calculations;
pub mod clients;
pub mod config;
mod delivery;
pub mod drafts;
pub mod events;
pub mod gate;
pub mod gzip;
pub mod halls;
pub mod history;
pub mod houses;
pub mod idempotency;
pub mod input;
pub mod legal;
pub mod letters;
pub mod lists;
pub mod live;
pub mod load_class;
pub mod mails;
pub mod metrics;
pub mod office;
pub mod orders;
pub mod queue;
pub mod receipts;
pub mod rejections;
mod replicas;
pub mod reserve;
pub mod review;
pub mod shared_results;
pub mod short_cache;
pub mod standby;
mod tasks;
pub mod tickets;
pub mod vouchers;
pub mod wallet;
pub mod webhook;

mod context;

pub use context::{Context, Resources};
