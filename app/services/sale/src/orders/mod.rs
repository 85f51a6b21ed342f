//! Finding, showing and cancelling orders. If the caller may not see an order, the response is the same as if the order
//! did not exist.

pub mod answers;
pub mod cancel;
pub mod companions;
pub mod complimentary;
pub mod conditions;
pub mod contact;
pub mod corrections;
pub mod credit_balances;
pub mod every;
pub mod find;
pub mod frozen_credit;
pub mod held_tickets;
pub mod holder_lock;
pub mod misdirected;
pub mod origin;
pub mod overdrawn;
pub mod own_sale;
pub mod payer;
pub(crate) mod payment_account;
pub mod recipient;
pub mod refund_notice;
pub mod reminder;
pub mod reservation;
pub(crate) mod seat_view;
pub mod show;
pub mod ticket_types;
pub mod view;

pub(crate) use answers::copy_answers;
pub use answers::names::{set_names, write as write_names};
pub(crate) use answers::replaced::keep_answers;
pub use answers::stored::Answered;
pub use answers::{holder_answers, kept_until as answers_kept_until, move_answers, save_holder_answers, split_answers};
pub use find::{FoundOrder, find_visible, unknown as unknown_order, wait_until_held};
pub(crate) use find::{find_as_customer, find_own_held};
pub(crate) use seat_view::{is_complimentary, is_waived};
pub use seat_view::{type_label, type_name};
pub use view::status;
