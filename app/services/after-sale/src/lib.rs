//! The services around sold tickets: their holders, waiting lists, wallets and doors, the feed of changes, and the
//! reconciliation after a restore.

pub mod account;
pub mod admin_mail;
pub mod alarms;
pub mod feed;
pub mod gate;
pub mod history;
pub mod holders;
pub mod restore;
pub mod standby;
pub mod subscriptions;
pub mod texts;
pub mod wallet;

/// Private parts that `api/tests/services/after_sale/` tests on their own. Inline tests would make cargo compile this
/// crate twice.
#[doc(hidden)]
pub mod parts {
    pub use crate::standby::end_mail::message as end_message;
    pub use crate::standby::fitting::{are_together, spread};
    pub use crate::standby::offer_mail::Offered;
    pub use crate::standby::offers::{OfferOrder, Step, next_step};
    pub use crate::standby::terms::{has_ended, is_over, offer_until};
    pub use crate::subscriptions::retry::pause_ms;
}
