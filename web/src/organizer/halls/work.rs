//! `/organizer/halls/check` and `/organizer/halls/save`: the editor sends the hall that is being drawn as a file in a form, and gets
//! an answer in JSON. The API is the only judge of a plan.

use api::extract;
use axum::Extension;
use axum::extract::{Request, State};
use axum::response::{IntoResponse, Response};
use http::header;
use serde::{Deserialize, Serialize};

use super::draft_hall::ForDraft;
use super::faults::{Fault, Faults};
use super::upload::FORM_BYTES_MAX;
use crate::organizer::file::FileForm;
use crate::shop::Shop;
use crate::shop::pages::Params;
use crate::shop::texts::Language;
use crate::shop::visitor::{Failure, Visitor};

/// What the API says about two chairs with the same number. The editor can number such a row again.
const TWICE: &str = "two chairs of the row have this number";

#[derive(Serialize)]
struct Verdict {
    /// The page that follows, if the plan was stored.
    next: Option<String>,
    faults: Vec<ShownFault>,
}

#[derive(Serialize)]
struct ShownFault {
    #[serde(flatten)]
    fault: Fault,
    /// Where it is, in words.
    place: String,
    /// What is wrong, and the language in which it is said.
    text: String,
    language: &'static str,
    /// Whether new numbers mend it.
    is_twice: bool,
}

impl ShownFault {
    fn new(language: Language, fault: Fault) -> Self {
        let said = fault.said(language);
        Self {
            place: fault.place(language),
            is_twice: fault.detail == TWICE,
            text: said.text,
            language: said.language,
            fault,
        }
    }
}

pub async fn check(
    State(shop): State<Shop>,
    Extension(visitor): Extension<Visitor>,
    request: Request,
) -> Result<Response, Failure> {
    judge(&shop, &visitor, request, None).await
}

pub async fn save(
    State(shop): State<Shop>,
    Extension(visitor): Extension<Visitor>,
    Params(asked): Params<ForDraft>,
    request: Request,
) -> Result<Response, Failure> {
    judge(&shop, &visitor, request, Some(asked)).await
}

/// With `stored`, a plan without faults is stored.
async fn judge(
    shop: &Shop,
    visitor: &Visitor,
    request: Request,
    stored: Option<ForDraft>,
) -> Result<Response, Failure> {
    #[derive(Deserialize)]
    struct Accepted {
        chart_id: Option<String>,
    }
    let caller = visitor.person()?;
    let (parts, body) = request.into_parts();
    let content_type = parts.headers.get(header::CONTENT_TYPE);
    let content_type = content_type.and_then(|value| value.to_str().ok());
    let body = extract::file(&parts.headers, body, FORM_BYTES_MAX).await;
    let body = body.map_err(|_| Failure::BadForm)?;
    let form = FileForm::read(content_type.unwrap_or_default(), &body);
    let (_, plan) = form.and_then(|form| form.file).ok_or(Failure::BadForm)?;
    let path = match stored {
        Some(_) => "/api/v1/charts",
        None => "/api/v1/charts?check=true",
    };
    let verdict = match shop.api.upload::<Accepted>(caller, path, plan).await {
        Ok(Accepted { chart_id }) => Verdict {
            next: match stored.zip(chart_id) {
                Some((stored, chart)) => Some(stored.next(shop, caller, &chart).await?),
                None => None,
            },
            faults: Vec::new(),
        },
        Err(refusal) => {
            let faults = Faults::of(visitor.language, &refusal).ok_or(refusal)?;
            let shown = faults.listed.into_iter();
            Verdict {
                next: None,
                faults: shown
                    .map(|fault| ShownFault::new(visitor.language, fault))
                    .collect(),
            }
        }
    };
    let headers = [(header::CACHE_CONTROL, "no-store")];
    Ok((headers, axum::Json(verdict)).into_response())
}
