//! `/organizer/subscribers`: the number of people who have agreed to the house's news, and their export.

use api_types::client::calls;
use api_types::news::SubscribersQuery;
use askama::Template;
use locale::format::number;
use serde::Deserialize;
use web::shop::render::private_file;
use web::shop::{Frame, PageResult, Params, Visitor, private_html};

use crate::texts::{ListTexts, OrganizerTexts, SubscriberTexts};

#[derive(Template)]
#[template(path = "organizer/subscribers.html")]
struct SubscribersPage {
    frame: Frame,
    o: &'static OrganizerTexts,
    s: &'static SubscriberTexts,
    l: &'static ListTexts,
    count: String,
}

#[derive(Default, Deserialize)]
#[serde(default)]
pub struct FileQuery {
    format: String,
}

pub async fn show(visitor: &Visitor) -> PageResult {
    let call = calls::subscribers().query(&SubscribersQuery::default());
    let count = visitor.person()?.send(call).await?.count;
    let language = visitor.language;
    let s = SubscriberTexts::of(language);
    Ok(private_html(&SubscribersPage {
        frame: visitor.frame(s.title),
        o: OrganizerTexts::of(language),
        s,
        l: ListTexts::of(language),
        count: number(language, count as u64),
    }))
}

/// The file for browsers, which have a cookie instead of a token.
pub async fn file(visitor: &Visitor, Params(FileQuery { format }): Params<FileQuery>) -> PageResult {
    let call = calls::subscribers().query(&SubscribersQuery {
        format: Some(format),
        language: Some(visitor.language.without_region()),
    });
    let file = visitor.person()?.open(call.request()).await?;
    Ok(private_file(file))
}
