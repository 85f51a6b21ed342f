//! `/organizer/drafts/{id}/areas` and `/organizer/events/{id}/areas`: days, tickets without seats, and extras (ADR
//! 0137).
//!
//! The query opens the form for the days or for one area. An area's kind is part of it, so that the form has only the
//! fields of that kind.
//!
//! | module | contents |
//! |---|---|
//! | `setup` | the areas of a draft or an event; storing a change |
//! | `overview` | the lists with their figures |
//! | `area_form`, `days_form` | the forms |
//! | `rows` | adding and removing the rows of a form |
//! | `wizard` | the festival template, and the effects of a draft's other pages on its areas |

mod area_form;
mod days_form;
mod overview;
mod rows;
mod setup;
pub mod wizard;

use api_types::events::{AreaKind, Audience};
use serde::Deserialize;
use web::shop::{Failure, Form, PageResult, Params, Visitor, invalid_form, private_html};

use self::area_form::AreaPage;
use self::days_form::DaysPage;
use self::overview::OverviewPage;
use self::setup::Setup;
use super::form_state::FormState;
use super::owner::Owner;

#[derive(Default, Deserialize)]
#[serde(default)]
pub struct PageQuery {
    /// Opens the form for the days.
    days: bool,
    /// Opens the form for an area.
    kind: Option<AreaKind>,
    /// The area or standing section in that form; empty for a new area.
    name: String,
    done: String,
}

pub async fn show(visitor: &Visitor, Params(query): Params<PageQuery>, owner: Owner) -> PageResult {
    let setup = Setup::read(visitor, owner).await?;
    Ok(match query.kind {
        Some(kind) if setup.is_changeable => private_html(&AreaPage::new(visitor, &setup, kind, &query.name)),
        None if query.days && setup.is_changeable => private_html(&DaysPage::new(visitor, &setup)),
        _ => private_html(&OverviewPage::new(visitor, &setup, &query.done)),
    })
}

pub async fn act(visitor: &Visitor, form: Form, Params(query): Params<PageQuery>, owner: Owner) -> PageResult {
    let setup = Setup::read(visitor, owner).await?;
    let input = FormState::of(&form);
    match query.kind {
        Some(kind) => {
            let page = AreaPage::new(visitor, &setup, kind, &query.name);
            page.submit(visitor, input).await
        }
        None if query.days => DaysPage::new(visitor, &setup).submit(visitor, input).await,
        None => withdraw(visitor, &setup, &form).await,
    }
}

/// Closes an area of an event, or removes one from a draft.
async fn withdraw(visitor: &Visitor, setup: &Setup, form: &Form) -> PageResult {
    let (mut after, name) = (setup.products.clone(), form.get("area"));
    match (form.get("action"), setup.event()) {
        ("close", Some(_)) => {
            let area = after.areas.iter_mut().find(|it| it.name == name);
            area.ok_or(Failure::NotFound)?.audience = Audience::Closed;
        }
        ("remove", None) => after.remove_area(name),
        _ => return Err(Failure::BadForm),
    }
    let mut page = OverviewPage::new(visitor, setup, "");
    let saved = setup.save(visitor, &after, &mut page.input, |_, _| None);
    Ok(saved.await?.unwrap_or_else(|| invalid_form(&page)))
}
