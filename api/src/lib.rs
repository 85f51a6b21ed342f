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

pub mod auth;
pub mod clients;
mod cors;
mod event_stream;
pub mod extract;
mod guard;
pub mod gzip;
pub mod handlers;
mod idempotency;
mod openapi;
mod probes;
mod request_id;
mod routes;

mod state;

pub use event_stream::event_stream;
pub use routes::{Route, admin_router, refusing_router, router, routes};
pub use state::{AppState, Inner};
