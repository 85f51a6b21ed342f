//! The last step: a summary of the answers, and the button that opens the shop.

use std::sync::Arc;

use askama::Template;
use axum::Extension;
use axum::extract::State;
use axum::response::Response;
use base::legal::LegalPage;
use http::{HeaderValue, StatusCode, header};
use locale::Language;
use mail::ServerAddress;

use super::mail_server::sender_address;
use super::page::{html, redirect};
use super::place::Summary;
use super::state::Setup;
use super::steps::Visit;
use crate::serve::opener::Opened;

#[derive(Template)]
#[template(path = "setup/open.html")]
struct Page<'a> {
    visit: &'a Visit,
    domain: &'a str,
    backups: Option<Summary>,
    failure: Option<String>,
}

impl Page<'_> {
    fn mail(&self) -> Option<String> {
        let mail = self.visit.answers.mail.as_ref()?;
        let server = ServerAddress::parse(&mail.smtp).ok()?.host;
        let sender = sender_address(&mail.from);
        Some(format!("From {sender}, through {server}"))
    }

    /// The titles of the legal pages that are given.
    fn legal(&self) -> Option<String> {
        let legal = self.visit.answers.legal.as_ref()?.checked().ok()?;
        let title = |(page, _): &(LegalPage, _)| page.title(Language::EN);
        let titles: Vec<&str> = legal.0.iter().map(title).collect();
        (!titles.is_empty()).then(|| titles.join(", "))
    }
}

async fn page(setup: &Setup, visit: &Visit, failure: Option<String>) -> Response {
    let status = match failure {
        Some(_) => StatusCode::INTERNAL_SERVER_ERROR,
        None => StatusCode::OK,
    };
    let page = Page {
        visit,
        domain: setup.draft.site.domain.host(),
        backups: Summary::of(setup, &visit.answers).await,
        failure,
    };
    html(status, &page)
}

pub async fn show(State(setup): State<Arc<Setup>>, Extension(visit): Extension<Visit>) -> Response {
    page(&setup, &visit, None).await
}

pub async fn submit(State(setup): State<Arc<Setup>>, Extension(visit): Extension<Visit>) -> Response {
    match setup.opener.open().await {
        Ok(opened) => enter_shop(setup.opened.get_or_init(|| opened)),
        Err(reason) => page(&setup, &visit, Some(reason)).await,
    }
}

/// Signs the browser in, and sends it to the node.
pub fn enter_shop(opened: &Opened) -> Response {
    let mut response = redirect(&opened.next);
    let headers = response.headers_mut();
    for cookie in &opened.cookies {
        headers.append(header::SET_COOKIE, cookie.clone());
    }
    // This connection does not lead to the node.
    headers.insert(header::CONNECTION, HeaderValue::from_static("close"));
    response
}
