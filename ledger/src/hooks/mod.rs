//! The points at which side features take part in the life of an order.
//!
//! `orders/` and `payments/` call a hook, and the hook calls the features. All of it happens within the same log entry.
//!
//! | step | hook | features |
//! |---|---|---|
//! | admission | `privileges`, `check_reserved_sections` | box office, presale, waiting list |
//! | holding seats | `before_seats_held`, `confirm_privileges` | blocked seats, seats of a voucher |
//! | order opened | `on_order_opened` | box office, voucher |
//! | order closed unpaid | `on_order_closed` | voucher, credit |
//! | commit point | `prepare_commit`, `on_seats_sold` | resale |
//! | order paid | `on_order_paid` | takings, invoice, email |
//! | refund | `on_order_refunded`, `on_tickets_refunded` | surcharges, credit, invoice, voucher, email |
//!
//! Any change of a paid order also runs inside `Ledger::recount_sale`, which updates the takings.

mod opening;
mod sale;

pub(crate) use opening::Privileges;
