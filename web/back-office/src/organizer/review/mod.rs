//! `/organizer/events/{id}/review`: fraud review of orders that look like a reseller's.
//!
//! | module | contents |
//! |---|---|
//! | `page` | the orders with their reasons and buttons |
//! | `reasons` | risk signals as sentences |
//! | `rules` | points of each risk signal, with a trial on past events |
//! | `texts` | the words |

mod page;
pub(crate) mod reasons;
mod rules;

use web::shop::Pages;

pub fn routes() -> Pages {
    let path = "/organizer/events/{id}/review";
    Pages::at_operator_domain().page(path, page::show).form(page::act).edit(
        &format!("{path}/rules"),
        rules::show,
        rules::act,
    )
}
