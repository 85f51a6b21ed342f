//! Orders: reading, paying, cancelling and refunding them. An order that the caller may not see is answered
//! like one that does not exist.

pub mod answers;
pub mod cancel;
pub(crate) mod companions;
mod every;
pub mod expected_price;
pub mod find;
pub mod pay;
pub mod payable;
pub mod refund;
pub mod seat_view;
pub mod show;
pub mod ticket_types;
pub mod view;

pub(crate) use answers::names::{set_names, write as write_names};
pub(crate) use answers::{
    Answered, copy_answers, holder_answers, kept_until as answers_kept_until, move_answers,
    save_holder_answers, split_answers,
};
pub use find::{FoundOrder, find_own_held, find_visible, wait_until_held};
pub(crate) use find::{find_with_event, unknown as unknown_order};
pub(crate) use seat_view::{seat_id, type_name};
pub use show::linearizable;
pub(crate) use view::currency;
pub use view::status;
