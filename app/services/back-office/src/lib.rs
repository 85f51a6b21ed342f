//! The services of organizers and box offices, and the jobs that archive events and erase old data. No buyer waits for
//! them.

pub mod archive;
pub mod backup_place;
pub mod bank_statements;
mod batch;
pub mod body_rights;
pub mod drafts;
pub mod event_settlement;
pub mod events;
pub mod halls;
pub mod home;
pub mod houses;
pub mod imported_tickets;
pub mod letters;
mod list_import;
pub mod lists;
pub mod live;
pub mod mail_sources;
pub mod office;
pub mod phases;
pub mod postpone;
pub mod productions;
pub mod queue_groups;
pub mod queue_message;
pub mod readiness;
pub mod record;
pub mod rehearsal;
pub mod resale_watch;
pub mod reseating;
pub mod restored;
pub mod retention;
pub mod review;
mod rules;
pub mod season;
pub mod shop_problems;
pub mod statement;
pub mod tax;
pub mod texts;
pub mod translations;
pub mod vouchers;

/// Private parts that `api/tests/services/back_office/` tests on their own. Inline tests would make cargo compile this
/// crate twice.
#[doc(hidden)]
pub mod parts {
    pub use crate::batch::TimeBudget;
    pub use crate::events::slug::words as slug_words;
    pub use crate::halls::reduce::reduce as reduce_picture;
    pub use crate::halls::scale::prepare as prepare_picture;
    pub use crate::list_import::guests::read as read_guests;
    pub use crate::list_import::tickets::read as read_tickets;
    pub use crate::list_import::{Choices, ListKind};
    pub use crate::live::days::SoldOverTime;
    pub use crate::live::forecast::{Span, sold_out};
    pub use crate::live::trouble::Observed as ObservedSale;
    pub use crate::office::named::{SeatName, typed_code};
    pub use crate::office::people_index::{Source, Stored};
    pub use crate::office::reservations::together::Cells;
    pub use crate::readiness::forecast::Demand;
    pub use crate::resale_watch::schedule::Schedule as ReviewSchedule;
    pub use crate::reseating::placing::{Chair, Placed, Room};
    pub use crate::review::addresses::Parts;
    pub use crate::review::groups::groups;
    pub use crate::review::paid_orders::{KnownEvent, PaidOrder, PaidOrders};
    pub use crate::review::scores::scored;
    pub use crate::review::signals::signals;
    pub use crate::review::weights::{SCORE_MAX, defaults};
    pub use crate::statement::month::{Month, first_day};
}
