//! The services that handle buyers' requests. A purchase passes through the modules in this sequence: `events`,
//! `queue`, `accounts`, `reserve`, `checkout`, `payment_notices`, and then `tickets`, `receipts` and `mails`.

pub mod accounts;
pub mod bank_transfer;
pub mod brand;
pub mod cancelled_exchange;
pub mod checkout;
pub mod download_threads;
pub mod email;
pub mod events;
pub mod mails;
pub mod orders;
pub mod outflows;
pub mod payment_notices;
pub mod queue;
pub mod receipts;
pub mod reserve;
pub mod test_orders;
pub mod texts;
pub mod tickets;
pub mod vouchers;

/// Exposes internal items to the tests in `api/tests/services/sale/`. The tests are kept outside this crate, because
/// tests inside it would make cargo compile the crate a second time.
#[doc(hidden)]
pub mod parts {
    pub use crate::accounts::passkeys::ceremony::{Ceremony, RelyingParty, is_public_key};
    pub use crate::bank_transfer::offer::last_minute;
    pub use crate::queue::joins::JoinKind;
    pub use crate::queue::position::Position;
    pub use crate::receipts::amounts::{Amounts, Line, Sold, amounts};
    pub use crate::receipts::remainder::{Remainder, Ticket};
    pub use crate::receipts::sequence::{Step, steps};
    pub use crate::reserve::orphan_rule::{Cell, check as check_orphan_rule};
}
