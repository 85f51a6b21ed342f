//! `/organizer/house/webhooks`: outgoing webhooks of a house.
//!
//! | module | contents |
//! |---|---|
//! | `list` | all webhooks with their states |
//! | `form` | creation and editing |
//! | `detail` | one webhook: test, replay, delivery log |
//! | `secret` | the secret or public key, and its rotation |
//! | `delete` | the confirmation of a deletion |
//! | `summary`, `deliveries` | states and attempts in words |
//! | `fact_types`, `texts` | groups and meanings of the types of facts; all other texts |

mod delete;
mod deliveries;
mod detail;
pub(crate) mod fact_types;
mod form;
mod list;
mod secret;
mod summary;

use web::shop::Pages;

const PATH: &str = "/organizer/house/webhooks";

pub fn routes() -> Pages {
    Pages::at_operator_domain()
        .page(PATH, list::show)
        .page("/organizer/house/webhooks/new", form::show_new)
        .form(form::create)
        .page("/organizer/house/webhooks/{id}", detail::show)
        .form(detail::act)
        .edit("/organizer/house/webhooks/{id}/edit", form::show_edit, form::save)
        .page("/organizer/house/webhooks/{id}/secret", secret::show)
        .form(secret::rotate)
        .page("/organizer/house/webhooks/{id}/delete", delete::show)
        .form(delete::confirm)
}
