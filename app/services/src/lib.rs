//! The application layer: workflows, rules and background jobs.
//!
//! A service validates a request, checks the caller's rights, proposes commands and returns a typed result or a
//! `Problem`. Only log entries change seats and money; reads come from a local replica or the node's read model.
//! Routes, status codes of successful answers and streams belong to the crate `api`.
//!
//! | module | contents |
//! |---|---|
//! | `context`, `config`, `replicas` | [`Context`]: the node's replicas, settings and keys |
//! | `events`, `drafts`, `halls` | events and their seat maps, unpublished events, hall plans and pictures |
//! | `productions` | changes to all dates of a production |
//! | `queue`, `standby` | the waiting room before a sale; waiting lists of sold-out events |
//! | `reserve`, `orders`, `vouchers`, `webhook` | reservations, payments and refunds, promo codes, the provider's webhooks |
//! | `tickets`, `delivery`, `wallet` | ticket codes, delayed delivery, Apple Wallet and Google Wallet |
//! | `after_sale` | transfers, returns, resale and reseating |
//! | `office` | the box office |
//! | `gate` | the doors of an event |
//! | `list_import` | columns and statuses of uploaded ticket lists and guest lists |
//! | `archive` | archiving finished events, reading them, restoring them |
//! | `restore` | reconciliation of a restored cluster with the payment provider |
//! | `record` | rows of the relational record, for the export to PostgreSQL |
//! | `retention` | erasure of personal data at the end of its retention period |
//! | `review` | fraud review |
//! | `live`, `lists`, `statement`, `history` | live figures, exports, monthly statements, and the port to the read model |
//! | `mails`, `letters`, `receipts` | emails about orders, announcements, receipts and invoices |
//! | `superseded` | earlier values that issued documents still state |
//! | `accounts`, `houses`, `auth`, `legal` | sign-in and profiles, organizers and their members, tokens and rights, legal pages |
//! | `subscriptions` | outgoing webhooks |
//! | `batch` | time budget and item results of requests with many items |
//! | `clients`, `load_class` | request budgets, and the order of load shedding |
//! | `shares`, `body_rights` | the shares of houses in pools, stores and queues; rights that are checked before a body is read |
//! | `calculations`, `blocking`, `tasks` | long work on threads of its own, and background tasks |
//! | `shared_results`, `short_cache` | caches of results that many clients request at once |
//! | `input`, `idempotency`, `rejections`, `gzip` | parsing, idempotency keys, rejections as problems, compression |
//! | `collation` | alphabetical order by language |
//! | `metrics` | names, units and labels of metrics |

pub mod accounts;
pub mod after_sale;
pub mod archive;
pub mod auth;
mod batch;
pub mod blocking;
pub mod body_rights;
mod calculations;
pub mod clients;
mod collation;
pub mod config;
mod context;
pub mod decision;
mod delivery;
pub mod drafts;
pub mod events;
pub mod feed;
pub mod gate;
pub mod gzip;
pub mod halls;
pub mod history;
mod homes;
pub mod houses;
pub mod idempotency;
pub mod input;
pub mod legal;
pub mod letters;
mod list_import;
pub mod lists;
pub mod live;
pub mod load_class;
pub mod mails;
pub mod metrics;
pub mod office;
pub mod orders;
pub mod productions;
pub mod queue;
pub mod receipts;
pub mod record;
pub mod rejections;
mod replicas;
pub mod reserve;
pub mod restore;
pub mod retention;
pub mod review;
pub mod shared_results;
pub mod shares;
pub mod short_cache;
pub mod standby;
pub mod statement;
pub mod subscriptions;
mod superseded;
mod tasks;
pub mod texts;
pub mod tickets;
pub mod vouchers;
pub mod wallet;
pub mod webhook;

pub use context::{Context, Resources, Scope};
