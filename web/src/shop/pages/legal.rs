//! `GET /imprint`, `/privacy`, `/terms` and `/contact`: what the shop says about itself. Below `/e/{event}`, it is the house that
//! runs the event.

use api_types::client::calls;
use askama::Template;
use axum::Extension;
use axum::extract::State;
use axum::response::Response;
use services::legal::{LegalPage, Statement};

use super::Id;
use crate::shop::Shop;
use crate::shop::frame::Frame;
use crate::shop::render::{html, redirect};
use crate::shop::visitor::{Failure, Visitor};

#[derive(Template)]
#[template(path = "shop/legal.html")]
struct TextPage<'a> {
    frame: Frame,
    title: &'static str,
    paragraphs: Vec<&'a str>,
}

pub async fn show(
    page: LegalPage,
    State(shop): State<Shop>,
    Extension(visitor): Extension<Visitor>,
) -> Result<Response, Failure> {
    let statement = shop.state.config.shop.legal.get(page);
    let text = match statement.ok_or(Failure::NotFound)? {
        Statement::At(address) => return Ok(redirect(address)),
        Statement::Text(text) => text,
    };
    let title = page.title(visitor.language);
    Ok(html(&TextPage {
        frame: visitor.frame(&shop, title),
        title,
        paragraphs: text.split("\n\n").collect(),
    }))
}

pub async fn of_event(
    page: LegalPage,
    State(shop): State<Shop>,
    Extension(visitor): Extension<Visitor>,
    Id(id): Id,
) -> Result<Response, Failure> {
    let event = shop
        .api
        .send(visitor.caller(), calls::event_show(&id))
        .await?;
    let house = shop
        .api
        .send(visitor.caller(), calls::house_of_event(&id))
        .await?;
    let text = match page {
        LegalPage::Imprint => house.imprint,
        LegalPage::Privacy => house.privacy,
        LegalPage::Terms => house.terms,
        LegalPage::Contact => house.contact,
    };
    let text = match text.as_deref().map(Statement::parse) {
        Some(Ok(Statement::Text(text))) => text,
        Some(Ok(Statement::At(address))) => return Ok(redirect(&address)),
        // The house has removed it, and the shop's own applies.
        Some(Err(_)) | None => return Ok(redirect(&format!("/{}", page.name()))),
    };
    let title = page.title(visitor.language);
    Ok(html(&TextPage {
        frame: visitor.frame(&shop, title).of_event(&shop, &event),
        title,
        paragraphs: text.split("\n\n").collect(),
    }))
}
