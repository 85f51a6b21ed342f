//! Parts of the crate `after_sale`, tested without a server.

mod feed_cursor;
mod pass_versions;
mod standby_fitting;
mod standby_mails;
mod standby_offers;
mod standby_terms;
mod subscriptions;
