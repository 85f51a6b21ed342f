//! Parts of the crate `sale`, tested without a server.

mod billing_address;
mod brand;
mod challenge;
mod deadlines;
mod invoice_amounts;
mod invoice_numbers;
mod invoice_remainder;
mod joins;
mod orphan_rule;
mod passkeys;
mod paying_commands;
mod promo_codes;
mod queue_status;
mod return_path;
