//! The seats of a published event, for the box office.
//!
//! | module | page |
//! |---|---|
//! | `choose` | seats on the map, or as written rows; taking them out of the sale, and putting them back |
//! | `naming` | there: blocking seats with a name and a release time |
//! | `blocks` | the named blocks |
//! | `keep` | there: reserving seats for a customer until a day |
//! | `reseat` | other seats for all holders in a row that is no longer used |
//! | `guests` | complimentary tickets for a list of names |
//! | `guest_list` | that list, typed or from a file |
//! | `words` | the seats of an event as rows of text |
//! | `texts` | what these pages say |

mod blocks;
mod choose;
mod guest_list;
mod guests;
mod keep;
mod naming;
pub(crate) mod reseat;
mod words;

pub use self::words::EventSeats;
use web::shop::Pages;

pub fn routes() -> Pages {
    let path = |page: &str| format!("/organizer/events/{{id}}/{page}");
    Pages::at_operator_domain()
        .page(&path("seats"), choose::show)
        .form(choose::act)
        .page(&path("seats/blocks"), blocks::show)
        .form(blocks::act)
        .page(&path("reseat"), reseat::show)
        .form(reseat::act)
        .page(&path("guests"), guests::show)
        .form(guests::act)
}
