//! Parts of the crate `base`, tested without a server.

mod address_block;
mod api_key;
mod calculations;
mod collation;
mod colour;
mod destinations;
mod document_cache;
mod google_api;
mod jwt;
mod legal;
mod logo;
mod markdown;
mod metrics;
mod one_time;
mod origin;
mod pass_token;
mod pools;
mod queue_token;
mod request_rates;
mod rights;
mod session_token;
mod short_cache;
mod source_name;
mod superseded;
mod ticket_code;
mod ticket_token;
