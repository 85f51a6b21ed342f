//! The webhooks of a house with their states.

use api_types::client::calls;
use askama::Template;
use serde::Deserialize;
use web::shop::{Frame, PageResult, Params, Visitor, private_html};

use super::summary::{HouseZone, Summary};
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

pub async fn show(visitor: &Visitor, Params(query): Params<ListQuery>) -> PageResult {
    let (caller, language) = (visitor.person()?, visitor.language);
    let list = caller.send(calls::subscriptions_list()).await?;
    let zone = HouseZone::read(caller).await?;
    let mut summaries = Vec::new();
    for webhook in &list.webhooks {
        summaries.push(Summary::read(caller, language, &zone, webhook).await);
    }
    let w = WebhookTexts::of(language);
    Ok(private_html(&ListPage {
        frame: visitor.frame(w.webhooks),
        o: OrganizerTexts::of(language),
        w,
        summaries,
        was_deleted: query.deleted,
    }))
}
