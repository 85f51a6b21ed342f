//! `/resume`: sends the form again that a visitor had sent before signing in.

use askama::Template;
use http::{HeaderMap, header};
use serde::Deserialize;

use crate::shop::own_path::own_path;
use crate::shop::visitor::PendingForm;
use crate::shop::{Frame, PageResult, Params, Visitor, private_html, redirect};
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
    /// The page to show if the form is gone, or was replaced by that of another tab.
    to: String,
}

pub async fn show(visitor: &Visitor, Params(query): Params<ResumeQuery>, headers: HeaderMap) -> PageResult {
    visitor.person()?;
    let Some(pending) = PendingForm::read(visitor.shop.cookies(), &headers, &query.to) else {
        return Ok(redirect(own_path(&query.to)));
    };
    let mut response = private_html(&ResumePage {
        frame: visitor.frame(PageTexts::of(visitor.language).signed_in),
        pending,
    });
    let forget = PendingForm::forget(visitor.shop.cookies());
    let headers = response.headers_mut();
    headers.extend(forget.map(|cookie| (header::SET_COOKIE, cookie)));
    Ok(response)
}
