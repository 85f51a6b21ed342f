//! `/resume`: sends the form again that a visitor had sent before signing in.

use askama::Template;
use axum::Extension;
use axum::extract::State;
use axum::response::Response;
use http::{HeaderMap, header};
use serde::Deserialize;

use super::Params;
use crate::shop::Shop;
use crate::shop::frame::Frame;
use crate::shop::own_path::own_path;
use crate::shop::render::{private_html, redirect};
use crate::shop::visitor::{Failure, PendingForm, Visitor};
use crate::texts::PageTexts;

#[derive(Template)]
#[template(path = "shop/resume.html")]
struct ResumePage {
    frame: Frame,
    pending: PendingForm,
}

#[derive(Default, Deserialize)]
#[serde(default)]
pub struct ResumeQuery {
    /// The page to show if the form is gone.
    to: String,
}

pub async fn show(
    State(shop): State<Shop>,
    Extension(visitor): Extension<Visitor>,
    Params(query): Params<ResumeQuery>,
    headers: HeaderMap,
) -> Result<Response, Failure> {
    visitor.person()?;
    let Some(pending) = PendingForm::read(shop.cookies(), &headers) else {
        return Ok(redirect(own_path(&query.to)));
    };
    let mut response = private_html(&ResumePage {
        frame: visitor.frame(&shop, PageTexts::of(visitor.language).signed_in),
        pending,
    });
    let forget = PendingForm::forget(shop.cookies());
    let headers = response.headers_mut();
    headers.extend(forget.map(|cookie| (header::SET_COOKIE, cookie)));
    Ok(response)
}
