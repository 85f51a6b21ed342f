//! `/organizer/halls/check` and `/organizer/halls/save`: the editor sends the hall that is being drawn as a file in a
//! form, and gets an answer in JSON. The API alone validates a plan.

use api::bodies::BodyRule;
use api_types::client::calls;
use api_types::halls::{ChartAnswer, UploadQuery};
use axum::extract::Request;
use axum::response::IntoResponse;
use http::header;
use serde::Serialize;
use web::shop::{Failure, PageResult, Params, Visitor};

use super::draft_hall::ForDraft;
use super::faults::{FaultView, Faults};
use crate::organizer::file::FileForm;

#[derive(Serialize)]
struct CheckResult {
    /// The page that follows, if the plan was stored.
    next: Option<String>,
    faults: Vec<FaultView>,
}

pub async fn check(visitor: &Visitor, request: Request) -> PageResult {
    submit(visitor, request, None).await
}

pub async fn save(visitor: &Visitor, Params(query): Params<ForDraft>, request: Request) -> PageResult {
    submit(visitor, request, Some(query)).await
}

/// With `stored`, a plan without faults is stored.
async fn submit(visitor: &Visitor, request: Request, stored: Option<ForDraft>) -> PageResult {
    let caller = visitor.person()?;
    let form = FileForm::receive(visitor, request, BodyRule::HALL_PLAN, "").await?;
    let (_, plan) = form.and_then(|form| form.file).ok_or(Failure::BadForm)?;
    let query = UploadQuery {
        check: stored.is_none(),
        ..UploadQuery::default()
    };
    let verdict = match caller.send(calls::chart_create(plan).query(&query)).await {
        Ok(ChartAnswer { chart_id, .. }) => CheckResult {
            next: match stored.zip(chart_id) {
                Some((stored, chart)) => Some(stored.next(caller, &chart).await?),
                None => None,
            },
            faults: Vec::new(),
        },
        Err(refusal) => {
            let faults = Faults::of(visitor.language, &refusal).ok_or(refusal)?;
            CheckResult {
                next: None,
                faults: faults.listed,
            }
        }
    };
    let headers = [(header::CACHE_CONTROL, "no-store")];
    Ok((headers, axum::Json(verdict)).into_response())
}
