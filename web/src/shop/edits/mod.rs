//! Forms that save only what their user has changed.
//!
//! ```text
//! GET  ─► page ─► its form gets the hidden field `shown_fields`, with a digest of each value
//! POST ─► the same page once more: the stored values and their version
//!      ─► merge of shown, submitted and stored values ─► conflict: a page with both values
//!                                                    └─► the form's handler ─► version outdated: from the start
//! ```
//!
//! Values are read from the rendered HTML, so a handler gets a form that looks as if it had been opened a moment ago. A
//! submission without `shown_fields` reaches it unchanged.
//!
//! A page has at most one such form, whose `action` is the address that shows it. Its attribute `data-edit` holds the
//! version of the stored values, which the handler gets as [`Form::expected_version`]. [`lists`] explains `data-lists`,
//! and [`merge`] `data-groups`.
//!
//! A hidden field gets its present value. With `data-unmerged` it keeps the submitted one, as an idempotency key has
//! to.
//!
//! Refusing every outdated form would stop people who edit different fields, and a comparison in each handler could be
//! forgotten. Two edits of one long text are a conflict. An order's answers, names and pro forma invoices and an entry
//! of a waiting list have no version, so the later of two saves within milliseconds wins. The checkout has no
//! page for conflicts, and only leaves out unchanged answers (`pages/holders.rs`).

mod conflict;
mod controls;
pub(super) mod digests;
mod lists;
mod merge;

use std::sync::Arc;

use api_types::problem::Code;
use axum::body::{Body, to_bytes};
use axum::extract::Request;
use axum::response::Response;
use futures::future::BoxFuture;
use http::request::Parts;
use http::{Method, header};

use self::controls::EditForm;
use self::digests::{Digests, Values};
use super::visitor::{Failure, Form, Visitor};

const SHOWN: &str = "shown_fields";
/// Attempts to save values that others change at the same moment.
const ATTEMPTS_MAX: usize = 4;
/// The API's refusals of an outdated version.
const OUTDATED: [Code; 5] = [
    Code::VERSION_CONFLICT,
    Code::DRAFT_CHANGED,
    Code::HOUSE_CHANGED,
    Code::MEMBER_CHANGED,
    Code::WEBHOOK_CHANGED,
];

type PageResult = Result<Response, Failure>;
pub(super) type Endpoint = Arc<dyn Fn(Request) -> BoxFuture<'static, PageResult> + Send + Sync>;

/// The endpoints for GET and POST of a page with such a form.
pub(super) fn endpoints(show: Endpoint, save: Endpoint) -> (Endpoint, Endpoint) {
    let page = show.clone();
    let get: Endpoint = Arc::new(move |request| {
        let response = page(request);
        Box::pin(async move { with_shown(response.await?, None).await })
    });
    let post: Endpoint = Arc::new(move |request| Box::pin(submit(show.clone(), save.clone(), request)));
    (get, post)
}

async fn submit(show: Endpoint, save: Endpoint, request: Request) -> PageResult {
    let (mut parts, _) = request.into_parts();
    let visitor = Visitor::of(&parts.extensions)?;
    let form: Form = parts.extensions.remove().ok_or(Failure::Internal)?;
    let mut shown = form.all(SHOWN).next().map(digests::decode).transpose()?;
    let mut submitted = Values::new();
    for (name, value) in form.0.into_iter().filter(|(name, _)| name != SHOWN) {
        submitted.entry(name).or_default().push(value);
    }
    if let Some(shown) = &mut shown {
        conflict::keep_undecided(shown, &mut submitted);
    }
    let mut attempt = 0;
    loop {
        attempt += 1;
        let stored = match shown {
            Some(_) => stored_form(&show, parts.clone()).await?,
            None => None,
        };
        let (Some(shown), Some(stored)) = (&shown, stored) else {
            // If the page no longer has the form, the handler explains why.
            match save(with_form(parts.clone(), &submitted)).await {
                Err(failure) if is_outdated(&failure) && attempt < ATTEMPTS_MAX => continue,
                answer => return answer,
            }
        };
        let mut merged = merge::merge(shown.clone(), submitted.clone(), &stored);
        if !merged.conflicts.is_empty() || attempt > ATTEMPTS_MAX {
            let shown = (SHOWN, digests::encode(&stored.digests()));
            return Ok(conflict::page(&visitor, &stored, merged, shown));
        }
        let version = vec![stored.version.clone()];
        merged.values.insert(Form::VERSION.to_owned(), version);
        match save(with_form(parts.clone(), &merged.values)).await {
            Err(failure) if is_outdated(&failure) => {}
            // A page that shows the form again has the merged values.
            answer => return with_shown(answer?, Some(stored.digests())).await,
        }
    }
}

fn is_outdated(failure: &Failure) -> bool {
    matches!(failure, Failure::Refused(refusal) if refusal.is_any(&OUTDATED))
}

fn with_form(mut parts: Parts, values: &Values) -> Request {
    parts.extensions.insert(Form(digests::pairs(values)));
    Request::from_parts(parts, Body::empty())
}

/// The form as its page shows it now; `None` if the page has none.
async fn stored_form(show: &Endpoint, mut parts: Parts) -> Result<Option<EditForm>, Failure> {
    parts.method = Method::GET;
    let mut response = match show(Request::from_parts(parts, Body::empty())).await {
        Err(Failure::Redirect(_)) => return Ok(None),
        response => response?,
    };
    if let Some(failure) = response.extensions_mut().remove::<Failure>() {
        return Err(failure);
    }
    let html = text_of(response.into_body()).await?;
    Ok(controls::find(&html).map(|form| EditForm::read(&html[form])))
}

/// Adds [`SHOWN`] to the form in a page: `shown`, or else the digests of the form's own values.
async fn with_shown(response: Response, shown: Option<Digests>) -> PageResult {
    let kind = response.headers().get(header::CONTENT_TYPE);
    if !kind.is_some_and(|it| it.as_bytes().starts_with(b"text/html")) {
        return Ok(response);
    }
    let (mut parts, body) = response.into_parts();
    let mut html = text_of(body).await?;
    if let Some(form) = controls::find(&html) {
        let shown = shown.unwrap_or_else(|| EditForm::read(&html[form.clone()]).digests());
        let value = digests::encode(&shown);
        let field = format!("<input type=\"hidden\" name=\"{SHOWN}\" value=\"{value}\">\n");
        html.insert_str(form.end, &field);
    }
    parts.headers.remove(header::CONTENT_LENGTH);
    Ok(Response::from_parts(parts, html.into()))
}

async fn text_of(body: Body) -> Result<String, Failure> {
    let bytes = to_bytes(body, usize::MAX).await.ok();
    let text = bytes.and_then(|it| String::from_utf8(it.into()).ok());
    text.ok_or_else(|| {
        tracing::error!("a rendered page could not be read");
        Failure::Internal
    })
}
