//! Events: creating them, reading them and their seat maps, running their sales.

pub mod about;
mod amount;
mod broadcasts;
pub(crate) mod browse;
pub(crate) mod change;
mod changing_codes;
mod copy;
mod correct;
mod counts;
pub(crate) mod create;
pub(crate) mod delete;
pub(crate) mod doors;
mod filter;
mod in_hall;
mod installation;
mod organizer_name;
pub(crate) mod own;
mod payment_rate;
pub(crate) mod questions;
pub(crate) mod refunds;
mod rendered_events;
mod rendered_maps;
mod request;
mod reschedule;
pub(crate) mod sale;
pub(crate) mod seats;
mod shift;
mod stream;

pub use about::About;
pub use browse::{EventSummary, summaries};
pub(crate) use browse::{counts_by_section, sale_state};
pub(crate) use copy::request_like;
pub(crate) use counts::CountsView;
pub use create::event_of_key;
pub use doors::DoorRules;
pub(crate) use filter::Filter;
pub(crate) use installation::wait_until_installed;
pub(crate) use organizer_name::organizer_name;
pub use questions::Question;
pub(crate) use questions::{is_line, lines};
pub(crate) use rendered_events::RenderedEvents;
pub(crate) use rendered_maps::SeatMaps;
pub(crate) use request::{CreateRequest, PRICE_MAX};
pub use sale::{SaleAnswer, SaleRequest, change_sale};

use ledger::EventId;

use crate::extract::PathText;
use crate::problem::{Code, Problem};
use catalogue::text;

pub(crate) fn event_in_path(path: &PathText) -> Result<EventId, Problem> {
    text::parse_event(&path.0).ok_or_else(unknown)
}

fn unknown() -> Problem {
    Problem::new(Code::EVENT_UNKNOWN, "no such event")
}
