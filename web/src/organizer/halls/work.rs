//! `/organizer/halls/check` and `/organizer/halls/save`: the editor sends the hall that is being drawn as a file in a form, and gets
//! an answer in JSON. The API alone validates a plan.

use api::bodies::BodyRule;
use api_types::client::calls;
use api_types::halls::{ChartAnswer, UploadQuery};
use axum::Extension;
use axum::extract::{Request, State};
use axum::response::{IntoResponse, Response};
use http::header;
use serde::Serialize;

use super::draft_hall::ForDraft;
use super::faults::{FaultView, Faults};
use crate::organizer::file::FileForm;
use crate::shop::Shop;
use crate::shop::pages::Params;
use crate::shop::visitor::{Failure, Visitor};

#[derive(Serialize)]
struct CheckResult {
    /// The page that follows, if the plan was stored.
    next: Option<String>,
    faults: Vec<FaultView>,
}

pub async fn check(
    State(shop): State<Shop>,
    Extension(visitor): Extension<Visitor>,
    request: Request,
) -> Result<Response, Failure> {
    submit(&shop, &visitor, request, None).await
}

pub async fn save(
    State(shop): State<Shop>,
    Extension(visitor): Extension<Visitor>,
    Params(query): Params<ForDraft>,
    request: Request,
) -> Result<Response, Failure> {
    submit(&shop, &visitor, request, Some(query)).await
}

/// With `stored`, a plan without faults is stored.
async fn submit(
    shop: &Shop,
    visitor: &Visitor,
    request: Request,
    stored: Option<ForDraft>,
) -> Result<Response, Failure> {
    let caller = visitor.person()?;
    let form = FileForm::receive(shop, visitor, request, BodyRule::HALL_PLAN, "").await?;
    let (_, plan) = form.and_then(|form| form.file).ok_or(Failure::BadForm)?;
    let query = UploadQuery {
        check: stored.is_none(),
        ..UploadQuery::default()
    };
    let verdict = match shop
        .api
        .send(caller, calls::chart_create(plan).query(&query))
        .await
    {
        Ok(ChartAnswer { chart_id, .. }) => CheckResult {
            next: match stored.zip(chart_id) {
                Some((stored, chart)) => Some(stored.next(shop, caller, &chart).await?),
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
