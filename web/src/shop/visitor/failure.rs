//! Failures of pages, and the error page.
//!
//! A handler returns a [`Failure`]. Its response has no body yet: the middleware renders the page, because only the
//! middleware has the visitor's language.

use api_types::problem::Code;
use askama::Template;
use axum::response::{IntoResponse, Response};
use http::{HeaderValue, StatusCode, header};

use super::session::SitePart;
use super::{Form, PendingForm, Visitor, session};
use crate::shop::api_client::Refusal;
use crate::shop::frame::{Frame, Refresh};
use crate::shop::own_path::encode;
use crate::shop::render::{html, private_html_with, redirect};
use crate::shop::texts::{PageProblem, ProblemText, problem_text};
use crate::texts::AccountTexts;

#[derive(Clone, Debug)]
pub enum Failure {
    /// The API refused the request.
    Refused(Refusal),
    /// The page needs a person.
    SignIn {
        /// The page to show afterwards if the form is gone; `None`: the same page.
        back: Option<String>,
    },
    /// The page is at another path of this site.
    Redirect(String),
    NotFound,
    /// The page itself refused the request.
    Page(StatusCode, PageProblem),
    /// The form could not be read.
    BadForm,
    Internal,
}

impl From<Refusal> for Failure {
    fn from(refusal: Refusal) -> Self {
        match refusal.code() {
            // The token was revoked or its key has changed.
            Some(Code::UNAUTHENTICATED) => Self::SignIn { back: None },
            _ => Self::Refused(refusal),
        }
    }
}

/// See the module's documentation.
impl IntoResponse for Failure {
    fn into_response(self) -> Response {
        let mut response = StatusCode::INTERNAL_SERVER_ERROR.into_response();
        response.extensions_mut().insert(self);
        response
    }
}

#[derive(Template)]
#[template(path = "shop/failure.html")]
struct FailurePage<'a> {
    frame: Frame,
    text: ProblemText,
    /// The form to send again with the same idempotency key, if that may help.
    again: Option<&'a Form>,
    retry_after_s: u32,
    /// The request's id; empty if there is none.
    reference: String,
}

/// For a form that is too long for a cookie: the page keeps it while its sender signs in beside it.
#[derive(Template)]
#[template(path = "organizer/signed_out.html")]
struct SignedOutPage<'a> {
    frame: Frame,
    a: &'static AccountTexts,
    form: &'a Form,
}

impl Failure {
    pub(super) fn render(self, visitor: &Visitor, form: &Form) -> Response {
        let explained = |refusal: Refusal| (problem_text(visitor.language, refusal.code()), refusal);
        let (text, refusal) = match self {
            Self::SignIn { back } => {
                let back = back.unwrap_or_else(|| visitor.path.clone());
                return sign_in(visitor, form, &back);
            }
            Self::Redirect(path) => return redirect(&path),
            Self::Refused(refusal) => explained(refusal),
            Self::Page(status, problem) => {
                let refusal = Refusal {
                    status: status.as_u16(),
                    ..Refusal::default()
                };
                (problem.text(visitor.language), refusal)
            }
            Self::NotFound => explained(Code::NOT_FOUND.into()),
            Self::BadForm => explained(Code::BODY_INVALID.into()),
            Self::Internal => explained(Code::INTERNAL.into()),
        };
        let status = StatusCode::from_u16(refusal.status).unwrap_or(StatusCode::INTERNAL_SERVER_ERROR);
        let is_temporary = refusal.is_temporary();
        let retry_after_s = refusal.retry_after.unwrap_or(2).clamp(1, 60);
        let again = Some(form).filter(|form| is_temporary && !form.0.is_empty());
        let mut frame = visitor.frame(text.title);
        if again.is_some() {
            frame = frame.with_script("page.js");
        } else if is_temporary {
            frame.refresh = Some(Refresh {
                after_s: retry_after_s,
                also_with_scripts: true,
            });
        }
        let page = FailurePage {
            frame,
            text,
            again,
            retry_after_s,
            reference: refusal.instance,
        };
        let mut response = (status, html(&page)).into_response();
        let headers = response.headers_mut();
        headers.insert(header::CACHE_CONTROL, HeaderValue::from_static("no-store"));
        if is_temporary {
            headers.insert(header::RETRY_AFTER, retry_after_s.into());
        }
        response
    }
}

/// Leads to the sign-in page and back to the page that was asked for, or sends its form again. A session that the API
/// no longer accepts ends.
fn sign_in(visitor: &Visitor, form: &Form, back: &str) -> Response {
    let (path, kept) = PendingForm::keep(visitor.shop.cookies(), &visitor.path, form, back);
    if visitor.site_part == SitePart::Organizer && kept.is_none() && !form.0.is_empty() {
        let a = AccountTexts::of(visitor.language);
        let page = SignedOutPage {
            frame: visitor.frame(a.signed_out),
            a,
            form,
        };
        return private_html_with(StatusCode::UNAUTHORIZED, &page);
    }
    let mut response = redirect(&format!("/signin?return_to={}", encode(&path)));
    response
        .headers_mut()
        .extend(kept.map(|cookie| (header::SET_COOKIE, cookie)));
    if visitor.is_signed_in() {
        for cookie in session::end(visitor.shop.cookies(), visitor.site_part) {
            response.headers_mut().append(header::SET_COOKIE, cookie);
        }
    }
    response
}
