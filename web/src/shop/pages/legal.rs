//! `GET /imprint`, `/privacy`, `/terms` and `/contact`: what the shop says about itself. Below `/e/{event}`, it is the house that
//! runs the event.

use std::sync::Arc;

use api_types::client::calls;
use api_types::translations::{Translations, translate};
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
    let page = page_at(&route)?;
    let statement = visitor.shop.state.config.shop.legal.get(page);
    let text = match statement.ok_or(Failure::NotFound)? {
        Statement::At(address) => return Ok(redirect(address)),
        Statement::Text(text) => text,
    };
    let title = page.title(visitor.language);
    Ok(html(&TextPage {
        frame: visitor.frame(title),
        title,
        text: Text::of(text, 2),
    }))
}

pub async fn of_event(visitor: &Visitor, route: MatchedPath, Id(id): Id) -> PageResult {
    let page = page_at(&route)?;
    let event = visitor.caller().send(calls::event_show(&id)).await?;
    let house = visitor.caller().send(calls::house_of_event(&id)).await?;
    let text = match page {
        LegalPage::Imprint => house.imprint,
        LegalPage::Privacy => house.privacy,
        LegalPage::Terms => house.terms,
        LegalPage::Contact => house.contact,
    };
    let translations = Translations::texts(&house.translations);
    let statement = text.as_deref().map(|original| {
        let translated = translate(translations, visitor.language, original);
        Statement::parse(translated).or_else(|_| Statement::parse(original))
    });
    let text = match statement {
        Some(Ok(Statement::Text(text))) => text,
        Some(Ok(Statement::At(address))) => return Ok(redirect(&address)),
        // The house has removed it, and the shop's own applies.
        Some(Err(_)) | None => return Ok(redirect(&format!("/{}", page.name()))),
    };
    let title = page.title(visitor.language);
    Ok(html(&TextPage {
        frame: visitor.frame(title).of_event(&visitor.shop, &event),
        title,
        text: Text::of(&text, 2),
    }))
}

/// The page that the last segment of a route names.
fn page_at(route: &MatchedPath) -> Result<LegalPage, Failure> {
    let name = route.as_str().rsplit('/').next();
    let mut pages = LegalPage::ALL.into_iter();
    pages
        .find(|page| Some(page.name()) == name)
        .ok_or(Failure::NotFound)
}
