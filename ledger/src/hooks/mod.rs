//! The moments at which side features take part in the life of an event, an order or a ticket.
//!
//! The core calls a hook, and the hook calls the features. All of it happens within the same log entry.
//!
//! Whatever decides an order's money or counts towards a limit is core. A test holds this boundary by names, so a
//! method of the core cannot share its name with a feature's. A crate for the core would have to be generic over the
//! features' data, and visibility cannot hide the queries that other crates call. The folders import each other,
//! because `Ledger` contains their tables and their handlers are its methods.
//!
//! | moment | hook | features |
//! |---|---|---|
//! | rules of an event change | `on_rules_changed` | return terms, email |
//! | admission | `privileges`, `special_terms`, `check_reserved_sections` | box office, presale, waiting list |
//! | holding seats | `before_seats_held`, `confirm_privileges` | blocked seats, seats of a voucher |
//! | order opened | `on_order_opened` | box office, voucher, bank transfer, renewal |
//! | other ticket types | `on_prices_changed` | credit |
//! | order replaced | `check_replacement`, `on_order_replaced` | voucher, credit, bank transfer |
//! | another buyer | `check_buyer_change`, `confirm_buyer_change` | voucher |
//! | order closed unpaid | `on_order_closed` | credit, bank transfer, expired reservations |
//! | pin and commit point | `on_pin_requested`, `commit_may_ask`, `prepare_commit`, `on_seats_sold` | resale |
//! | order paid | `on_order_paid` | invoice, email |
//! | entry | `on_ticket_admitted` | resale |
//! | refund | `on_order_refunded`, `on_tickets_refunded`, `on_refund_failed` | credit, invoice, email |
//! | loss at a provider | `on_dashboard_refund`, `on_payment_disputed`, `on_payment_bounced` | credit, resale, email |
//! | paid order changes | `before_paid_order_changes`, `on_postings_appended`, `on_order_counted` | takings, invoice |

mod events;
mod hold;
mod opening;
mod postings;
mod refunds;
mod sale;

pub(crate) use opening::Privileges;
