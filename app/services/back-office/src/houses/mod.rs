//! Management of a house: its members and its organizer profile. `base::auth` decides what members may do.

mod invitation;
mod member_events;
mod member_view;
pub mod members;
pub mod own;
mod profile;
mod seller;
pub mod tracking_links;
mod workspace;

pub use member_view::member_addresses;
pub use workspace::{CurrentEvent, CurrentTour, Workspace};
