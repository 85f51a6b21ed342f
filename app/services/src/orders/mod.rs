//! Orders: reading, paying, cancelling and refunding them. An order that the caller may not see is answered
//! like one that does not exist.

pub mod answers;
pub mod cancel;
pub(crate) mod companions;
mod corrections;
mod every;
pub(crate) mod expected_price;
pub(crate) mod find;
pub(crate) mod origin;
pub mod pay;
pub(crate) mod payable;
pub mod refund;
pub mod refund_notice;
pub(crate) mod reservation;
pub(crate) mod seat_view;
pub mod show;
pub mod ticket_types;
pub(crate) mod view;

pub(crate) use answers::names::{set_names, write as write_names};
pub(crate) use answers::{
    Answered, copy_answers, holder_answers, kept_until as answers_kept_until, move_answers,
    save_holder_answers, split_answers,
};
pub(crate) use api_types::orders::currency;
pub use find::{FoundOrder, find_visible};
pub(crate) use find::{find_own_held, find_with_event, unknown as unknown_order, wait_until_held};
pub(crate) use seat_view::{is_complimentary, is_waived, seat_id, type_label, type_name};
pub(crate) use show::linearizable;
pub(crate) use view::status;
