//! Internal items that have unit tests in `web/tests/shop/units/`. Inline tests would compile the crate a second time.

pub use crate::organizer::amounts::{percent, read as read_amount, whole, write as write_amount};
pub use crate::organizer::causes::event_refusal;
pub use crate::organizer::closing_page::{closing_verdict, signed};
pub use crate::organizer::counter::cash::tenders;
pub use crate::organizer::file::FileForm;
pub use crate::organizer::form_state::FormState;
pub use crate::organizer::halls::lines::read as read_hall;
pub use crate::organizer::halls::row_names::row_names;
pub use crate::organizer::held_back::{ids as held_back_ids, of_ids, read as read_held_back};
pub use crate::organizer::lists::filter::{query_fields, remember, remembered};
pub use crate::organizer::order_history::days;
pub use crate::organizer::pieces::{add_up, field as piece_field, pieces};
pub use crate::organizer::rate::suggest as suggest_rate;
pub use crate::organizer::reservations::invoice::proposed_due;
pub use crate::organizer::review::reasons::Line as ReasonLine;
pub use crate::organizer::seating::reseat::{move_value, read_move};
pub use crate::organizer::takings::midnight;
pub use crate::organizer::times::{from_field, to_field};
pub use crate::organizer::webhooks::fact_types::{GERMAN, filter, meaning};
pub use crate::texts::{HallTexts, ReviewTexts};
