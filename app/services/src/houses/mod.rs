//! Houses: organizers with several people, and with a name, a logo, a colour and legal pages of their own.
//!
//! | module | contents |
//! |---|---|
//! | `own` | `/api/v1/house`: the caller's house |
//! | `members`, `member_view` | `/api/v1/house/members`, and how members see each other |
//! | `invitation` | the mail to a new member |
//! | `face` | what a house says about itself, as organizers read and change it |
//! | `public` | the same as buyers see it, in place of the shop's own |
//! | `colour` | colours, and the text that can be read on them |
//!
//! What members may do is decided in [`crate::auth`].

mod colour;
mod face;
mod invitation;
mod member_view;
pub mod members;
pub mod own;
pub(crate) mod public;

pub use colour::Colour;
pub use public::legal_links;
