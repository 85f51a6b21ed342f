//! `GET /imprint`, `/privacy`, `/terms` and `/contact`, also below `/e/{event}`: the legal pages of the house whose
//! brand the page has, or else the operator's.

use std::sync::Arc;

use api_types::client::calls;
use askama::Template;
use axum::extract::MatchedPath;
use base::legal::{LegalPage, Statement};

use crate::shop::markdown::Text;
use crate::shop::render::html;
use crate::shop::{Failure, Frame, Id, PageResult, Visitor, redirect};

#[derive(Template)]
#[template(path = "shop/legal.html")]
struct TextPage {
    frame: Frame,
    title: &'static str,
    text: Arc<Text>,
}

pub async fn show(visitor: &Visitor, route: MatchedPath) -> PageResult {
    let (page, language) = (page_at(&route)?, visitor.language);
    let title = page.title(language);
    let frame = visitor.frame(title);
    let brand = frame.brand.as_ref();
    let own = brand.and_then(|it| Statement::parse(it.statement(page, language)).ok());
    let operators = visitor.shop.state.config.shop.legal.get(page);
    let operators = operators.filter(|_| brand.is_none_or(|it| it.allows_operators(page)));
    let text = match own.as_ref().or(operators).ok_or(Failure::NotFound)? {
        Statement::At(address) => return Ok(redirect(address)),
        Statement::Text(text) => text,
    };
    Ok(html(&TextPage {
        frame,
        title,
        text: Text::of(text, 2),
    }))
}

pub async fn of_event(visitor: &Visitor, route: MatchedPath, Id(id): Id) -> PageResult {
    visitor.caller().send(calls::event_show(&id).unparsed()).await?;
    show(visitor, route).await
}

/// The page that the last segment of a route names.
fn page_at(route: &MatchedPath) -> Result<LegalPage, Failure> {
    let name = route.as_str().rsplit('/').next();
    let mut pages = LegalPage::ALL.into_iter();
    pages.find(|page| Some(page.name()) == name).ok_or(Failure::NotFound)
}
