//! Orders: reading, paying, cancelling and refunding them. An order that the caller may not see is answered
//! like one that does not exist.

pub(crate) mod answers;
pub(crate) mod cancel;
pub(crate) mod companions;
mod every;
mod expected_price;
mod find;
pub(crate) mod pay;
mod payable;
pub(crate) mod refund;
mod seat_view;
pub(crate) mod show;
pub(crate) mod ticket_types;
mod view;

pub(crate) use answers::kept_until as answers_kept_until;
pub(crate) use answers::names::{set_names, write as write_names};
pub(crate) use answers::{
    Answered, copy_answers, holder_answers, move_answers, save_holder_answers, split_answers,
};
pub(crate) use expected_price::ExpectedPrice;
pub(crate) use find::{
    FoundOrder, find_own_held, find_visible, find_with_event, unknown as unknown_order,
    wait_until_held,
};
pub(crate) use seat_view::{SeatView, seat_id, type_name};
pub(crate) use show::linearizable;
pub(crate) use view::{OrderStatusAnswer, OrderView, Price, currency, status};
