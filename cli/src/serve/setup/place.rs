//! The question about a second place for the backups. It follows the secret, in the same step.

use std::sync::Arc;

use api_types::backup_place::{BackupPlaceKind, NewBackupPlace};
use askama::Template;
use axum::Extension;
use axum::extract::State;
use axum::response::Response;

use super::form::Form;
use super::page::{html, redirect};
use super::state::Setup;
use super::steps::{Step, Visit};
use crate::backup::place_risk::shares_disk;
use crate::serve::answers::{Answers, PlaceAnswer};
use crate::serve::backup_place::{Place, Refusal};
use crate::serve::settings::given_place;

pub const PATH: &str = "/setup/backups/place";

#[derive(Template)]
#[template(path = "setup/place.html")]
struct Page<'a> {
    visit: &'a Visit,
    form: &'a Form,
}

/// The place, as the last step shows it.
pub struct Summary {
    pub name: String,
    pub is_on_same_disk: bool,
    /// Whether the environment leaves the choice to the setup.
    pub can_change: bool,
}

impl Summary {
    pub async fn of(setup: &Setup, answers: &Answers) -> Option<Self> {
        let dir = &setup.draft.dir;
        let (to, name) = match answers.backup_place.as_ref()? {
            PlaceAnswer::Given(to) => (to.clone(), to.clone()),
            PlaceAnswer::Chosen(entered) => {
                let place = Place::of(entered, dir).ok()?;
                (place.to(dir), place.name(dir))
            }
        };
        Some(Self {
            name,
            // The open shop reports a directory that cannot be read.
            is_on_same_disk: shares_disk(&to, &dir.data()).await.unwrap_or_default(),
            can_change: given_place().is_none(),
        })
    }
}

/// The page that follows the saved secret.
pub fn next_path(answers: &Answers) -> &'static str {
    match answers.backup_place {
        None => PATH,
        Some(_) => Step::next(answers).path(),
    }
}

fn page(visit: &Visit, form: &Form) -> Response {
    html(form.status(), &Page { visit, form })
}

pub async fn show(Extension(visit): Extension<Visit>) -> Response {
    if given_place().is_some() {
        return redirect(Step::next(&visit.answers).path());
    }
    let Some(PlaceAnswer::Chosen(stored)) = &visit.answers.backup_place else {
        return page(&visit, &Form::default());
    };
    let kind = match stored.kind {
        BackupPlaceKind::None => "none",
        BackupPlaceKind::Directory => "directory",
        BackupPlaceKind::Bucket => "bucket",
    };
    let form = Form::with([
        ("kind", kind),
        ("directory", stored.directory.as_str()),
        ("endpoint", stored.endpoint.as_str()),
        ("region", stored.region.as_str()),
        ("bucket", stored.bucket.as_str()),
    ]);
    page(&visit, &form)
}

pub async fn submit(
    State(setup): State<Arc<Setup>>,
    Extension(visit): Extension<Visit>,
    Extension(mut form): Extension<Form>,
) -> Response {
    if given_place().is_some() {
        return redirect(Step::next(&visit.answers).path());
    }
    let mut answers = visit.answers.clone();
    let entered = NewBackupPlace::of_form(|name| form.get(name));
    match entered {
        None => form.fail("Choose one of the three.".to_owned()),
        Some(entered) => match test(&setup, &entered).await {
            Ok(()) => answers.backup_place = Some(PlaceAnswer::Chosen(entered)),
            Err(refusal) => form.refuse(refusal.field, refusal.reason.to_string()),
        },
    }
    if setup.save(&answers, &mut form) {
        redirect(Step::next(&answers).path())
    } else {
        page(&visit, &form)
    }
}

/// The link's holder runs the machine, so a bucket may be in its private network.
async fn test(setup: &Setup, entered: &NewBackupPlace) -> Result<(), Refusal> {
    let place = Place::of(entered, &setup.draft.dir)?;
    place.test([setup.draft.cluster_id; 2]).await
}
