//! The webhooks of a house with their states.

use api_types::client::calls;
use askama::Template;
use axum::Extension;
use axum::extract::State;
use axum::response::Response;
use serde::Deserialize;

use super::summary::{HouseZone, Summary};
use crate::shop::Shop;
use crate::shop::frame::Frame;
use crate::shop::pages::Params;
use crate::shop::render::private_html;
use crate::shop::visitor::{Failure, Visitor};
use crate::texts::{OrganizerTexts, WebhookTexts};

#[derive(Template)]
#[template(path = "organizer/webhooks/list.html")]
struct ListPage {
    frame: Frame,
    o: &'static OrganizerTexts,
    w: &'static WebhookTexts,
    summaries: Vec<Summary>,
    was_deleted: bool,
}

#[derive(Default, Deserialize)]
#[serde(default)]
pub struct ListQuery {
    deleted: bool,
}

pub async fn show(
    State(shop): State<Shop>,
    Extension(visitor): Extension<Visitor>,
    Params(query): Params<ListQuery>,
) -> Result<Response, Failure> {
    let (caller, language) = (visitor.person()?, visitor.language);
    let list = shop.api.send(caller, calls::subscriptions_list()).await?;
    let zone = HouseZone::read(&shop, caller).await?;
    let mut summaries = Vec::new();
    for webhook in &list.webhooks {
        summaries.push(Summary::read(&shop, caller, language, &zone, webhook).await);
    }
    let w = WebhookTexts::of(language);
    Ok(private_html(&ListPage {
        frame: visitor.frame(&shop, w.webhooks),
        o: OrganizerTexts::of(language),
        w,
        summaries,
        was_deleted: query.deleted,
    }))
}
