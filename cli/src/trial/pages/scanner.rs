//! The scanner's page with a sample ticket beside it, which a button scans without a camera.
//!
//! The page has a path of its own, because the scanner's service worker answers for `/gate` from its stored copy.

use std::sync::Arc;

use api_types::client::calls;
use api_types::gate::SetupRequest;
use askama::Template;
use axum::body::Body;
use axum::extract::{Request, State};
use axum::response::Response;
use axum::{Extension, Router};
use http::{HeaderValue, Uri, header};
use tower::ServiceExt;
use web::shop::redirect;

use super::bar;
use super::failure::Failure;
use crate::trial::api::Error;
use crate::trial::samples::{DOOR, organizer_token, unused_ticket};
use crate::trial::shared::{Samples, Trial};

pub const PATH: &str = "/try/scanner";

const HEAD: &str = r#"<link rel="stylesheet" href="/try/assets/scanner.css"><script type="module" src="/try/assets/scanner.js"></script>"#;

/// The node's router, which has the scanner's page.
#[derive(Clone)]
pub struct Node(pub Router);

#[derive(Template)]
#[template(path = "trial/sample_ticket.html")]
struct SampleTicket<'a> {
    event: &'a str,
    seat: &'a str,
    code: &'a str,
    short_code: &'a str,
    qr_svg: &'a str,
}

/// Makes a setup code, and opens the scanner with it.
pub async fn pair(
    State(trial): State<Arc<Trial>>,
    Extension(samples): Extension<Arc<Samples>>,
) -> Result<Response, Failure> {
    let request = SetupRequest { door: DOOR.to_owned() };
    let token = organizer_token(&trial.api).await?;
    let call = calls::gate_setup_create(&samples.door_event, &request).token(&token);
    let setup = trial.api.send(call).await?;
    Ok(redirect(&format!("{PATH}#{}", setup.setup_code)))
}

pub async fn show(
    State(trial): State<Arc<Trial>>,
    Extension(samples): Extension<Arc<Samples>>,
    Extension(Node(node)): Extension<Node>,
) -> Result<Response, Failure> {
    let ticket = unused_ticket(&trial.api, &samples).await?;
    let seat = match &ticket.place {
        Some(place) => format!("{} {}", place.row_label, place.seat_label),
        None => ticket.section.clone(),
    };
    let sample = SampleTicket {
        event: &samples.season.name,
        seat: &seat,
        code: &ticket.code,
        short_code: &ticket.short_code,
        qr_svg: &ticket_files::code_svg(&ticket.code).map_err(Error::Unexpected)?,
    };
    let sample = sample.to_string();
    let mut request = Request::new(Body::empty());
    *request.uri_mut() = Uri::from_static("/gate");
    let Ok(gate) = node.oneshot(request).await;
    let mut page = bar::rewrite(gate, |html| bar::insert(html, "<header>", HEAD, &sample)).await;
    let no_store = HeaderValue::from_static("no-store");
    page.headers_mut().insert(header::CACHE_CONTROL, no_store);
    Ok(page)
}
