//! Reports as pages, files and printouts, and announcements to ticket holders.
//!
//! | module | contents |
//! |---|---|
//! | `page` | lists with a filter and a preview |
//! | `filter` | filter fields, and the cookie that keeps them |
//! | `choices` | options of the filter |
//! | `file` | lists for spreadsheets |
//! | `sources` | sales by source and by promo code, and tracking links |
//! | `settlement` | the settlement of an event or a tour |
//! | `door` | the list for the door, to print |
//! | `letters` | announcements to ticket holders |

mod choices;
mod door;
mod file;
pub(crate) mod filter;
mod letters;
mod page;
mod settlement;
mod sources;

use api_types::problem::Code;
use web::shop::{Failure, Pages, Refusal};

pub fn routes() -> Pages {
    Pages::at_operator_domain()
        .page("/organizer/events/{id}/lists", page::show)
        .page("/organizer/events/{id}/lists/file", file::send)
        .page("/organizer/events/{id}/sources", sources::show)
        .form(sources::act)
        .page("/organizer/events/{id}/tour/sources", sources::show_tour)
        .form(sources::act_in_tour)
        .edit(
            "/organizer/events/{id}/settlement",
            settlement::show::<false>,
            settlement::save::<false>,
        )
        .edit(
            "/organizer/events/{id}/tour/settlement",
            settlement::show::<true>,
            settlement::save::<true>,
        )
        .page("/organizer/events/{id}/settlement/file", settlement::file)
        .page("/organizer/events/{id}/door-list", door::show)
        .page("/organizer/events/{id}/letters", letters::show)
        .form(letters::act)
}

/// Events of others look like unknown ones.
fn failure(refusal: Refusal) -> Failure {
    if refusal.is(Code::FORBIDDEN) {
        Failure::NotFound
    } else {
        refusal.into()
    }
}
