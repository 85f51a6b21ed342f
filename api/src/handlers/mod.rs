//! Handlers of the routes that need more than a call of their service: headers, files, several statuses, or a cache of
//! the node. Each is named like its route, and gets the arguments that its row in `app/api-types/src/routes/` lists.

pub mod accounts;
pub mod after_sale;
pub mod archive;
pub mod bank;
pub mod batches;
pub mod debts;
pub mod event_settlement;
pub mod events;
pub mod feed;
pub mod gate;
pub mod halls;
pub mod houses;
pub mod letters;
pub mod lists;
pub mod live;
pub mod mails;
pub mod office;
pub mod orders;
pub mod probes;
pub mod queue;
pub mod receipts;
pub mod reservations;
pub mod review;
pub mod standby;
pub mod statement;
pub mod subscriptions;
pub mod tickets;
pub mod tours;
pub mod vouchers;
pub mod wallet;
pub mod webhook;
