//! Requests, answers and errors of the public HTTP API, shared by the server and its clients.
//!
//! `api/openapi.json` is generated from these types, so their names and comments are public. [`client`] has one
//! function per route. Rules and validation are in `services`.

// First, because `client` uses its macros.
#[macro_use]
mod routes;

pub mod accounts;
pub mod after_sale;
pub mod alarms;
mod area_kind;
pub mod auth;
pub mod backup_place;
pub mod bank;
pub mod bank_account;
pub mod bank_transfer;
pub mod batches;
pub mod client;
pub mod crowd;
pub mod debts;
pub mod drafts;
pub mod event_settlement;
pub mod events;
pub mod feed;
pub mod festival;
pub mod gate;
pub mod gauge;
pub mod halls;
pub mod history;
pub mod home;
pub mod houses;
pub mod imports;
pub mod letters;
pub mod lists;
pub mod live;
pub mod news;
pub mod office;
pub mod orders;
pub mod phases;
pub mod problem;
pub mod productions;
pub mod questions;
pub mod queue;
pub mod queue_groups;
pub mod readiness;
pub mod receipts;
pub mod record;
pub mod reservations;
pub mod reserve;
pub mod restore;
pub mod review;
pub mod sale_health;
mod schema;
pub mod season;
pub mod standby;
pub mod statement;
pub mod subscriptions;
pub mod test_orders;
pub mod tickets;
pub mod tour_live;
pub mod tours;
pub mod translations;
pub mod versions;
pub mod vouchers;
pub mod wallet;
pub mod webhook;
