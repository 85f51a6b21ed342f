//! `/organizer/backups`: the place of the shop's backups, for its own admins.

use api_types::backup_place::{BackupPlace, NewBackupPlace};
use api_types::client::calls;
use api_types::versions::VersionQuery;
use askama::Template;
use locale::format::fill;
use web::shop::{Done, Form, Frame, PageResult, Params, Refusal, Visitor, private_html_with, redirect};

use super::form_state::FormState;
use crate::texts::{BackupTexts, OrganizerTexts};

pub const PATH: &str = "/organizer/backups";

#[derive(Template)]
#[template(path = "organizer/backups.html")]
struct BackupsPage {
    frame: Frame,
    o: &'static OrganizerTexts,
    b: &'static BackupTexts,
    /// `None` if only the settings change it.
    place: Option<BackupPlace>,
    version: u64,
    has_moved: bool,
    input: FormState,
}

pub async fn show(visitor: &Visitor, Params(query): Params<Done>) -> PageResult {
    render(visitor, None, query.done == "moved").await
}

pub async fn save(visitor: &Visitor, form: Form) -> PageResult {
    let (caller, b) = (visitor.person()?, BackupTexts::of(visitor.language));
    let mut input = FormState::of(&form);
    input.set("secret_key", "");
    let query = VersionQuery {
        expected_version: form.expected_version(),
    };
    match NewBackupPlace::of_form(|name| form.get(name)) {
        None => input.refuse("kind", b.no_kind),
        Some(place) => match caller.send(calls::backup_place_change(&place).query(&query)).await {
            Ok(()) => return Ok(redirect(&format!("{PATH}?done=moved"))),
            Err(refusal) => {
                let (field, why) = explain(b, &refusal).ok_or(refusal)?;
                input.refuse(&field, why);
            }
        },
    }
    render(visitor, Some(input), false).await
}

/// The refused field, and the reason.
fn explain(b: &BackupTexts, refusal: &Refusal) -> Option<(String, String)> {
    let why = match refusal.text("reason")? {
        "missing" => b.missing.to_owned(),
        "malformed" => b.malformed.to_owned(),
        "inside_shop" => b.inside_shop.to_owned(),
        "not_public" => b.not_public.to_owned(),
        "not_empty" => b.not_empty.to_owned(),
        "failed" => fill(b.failed, &[refusal.text("failure")?]),
        _ => return None,
    };
    Some((refusal.text("field")?.to_owned(), why))
}

async fn render(visitor: &Visitor, refused: Option<FormState>, has_moved: bool) -> PageResult {
    let (language, b) = (visitor.language, BackupTexts::of(visitor.language));
    let view = visitor.person()?.send(calls::backup_place_show()).await?;
    let input = refused.unwrap_or_else(|| view.place.as_ref().map(form_of).unwrap_or_default());
    let page = BackupsPage {
        frame: visitor.frame(b.title),
        o: OrganizerTexts::of(language),
        b,
        place: view.place,
        version: view.version,
        has_moved,
        input,
    };
    Ok(private_html_with(page.input.status(), &page))
}

/// A present second place is filled in, so that a change by another admin is noticed, and the keys of a bucket can be
/// replaced.
fn form_of(place: &BackupPlace) -> FormState {
    let mut input = FormState::default();
    if let Some(bucket) = place.to.strip_prefix("s3://") {
        input.set("kind", "bucket");
        input.set("bucket", bucket);
        input.set("endpoint", place.endpoint.clone().unwrap_or_default());
        input.set("region", place.region.clone().unwrap_or_default());
    } else if place.is_on_same_disk != Some(true) {
        input.set("kind", "directory");
        input.set("directory", &place.to);
    }
    input
}
