//! `/organizer/archive`: the list of archived events; and the buttons that archive and restore an event.

use api_types::client::calls;
use api_types::events::{ArchiveState, ArchivedQuery, ArchivedSummary};
use askama::Template;
use http::StatusCode;
use locale::format::fill;
use serde::Deserialize;
use web::shop::format::number;
use web::shop::own_path::encode;
use web::shop::{Frame, Language, PageResult, Params, Refusal, Visitor, private_html, private_html_with, redirect};

use super::ending::EndingPage;
use super::events::when;
use crate::texts::{ArchiveTexts, OrganizerTexts};

/// The limit of the API.
const SEARCH_CHARS_MAX: usize = 100;

#[derive(Template)]
#[template(path = "organizer/archive.html")]
struct ArchivePage {
    frame: Frame,
    o: &'static OrganizerTexts,
    a: &'static ArchiveTexts,
    search: String,
    events: Vec<Entry>,
    /// Address of the next page.
    next: Option<String>,
}

struct Entry {
    id: String,
    name: String,
    /// Day, time and venue.
    when: String,
    orders: String,
    is_cancelled: bool,
}

#[derive(Default, Deserialize)]
#[serde(default)]
pub struct PageQuery {
    search: String,
    after: String,
}

pub async fn show(visitor: &Visitor, Params(params): Params<PageQuery>) -> PageResult {
    let language = visitor.language;
    let search: String = params.search.chars().take(SEARCH_CHARS_MAX).collect();
    let query = ArchivedQuery {
        after: Some(params.after).filter(|after| !after.is_empty()),
        limit: None,
        search: Some(search.clone()),
    };
    let call = calls::archived_events().query(&query);
    let list = visitor.person()?.send(call).await?;
    let next = |after: String| format!("/organizer/archive?search={}&after={after}", encode(&search));
    let next = list.next.map(next);
    let a = ArchiveTexts::of(language);
    let events = list.events.into_iter();
    Ok(private_html(&ArchivePage {
        frame: visitor.frame(a.title),
        o: OrganizerTexts::of(language),
        a,
        search,
        events: events.map(|event| entry(language, event)).collect(),
        next,
    }))
}

fn entry(language: Language, event: ArchivedSummary) -> Entry {
    let (starts_at, zone) = (event.starts_at.as_deref(), event.time_zone.as_deref());
    let orders = number(language, event.orders);
    Entry {
        when: format!("{}. {}", when(language, starts_at, zone), event.venue),
        orders: fill(ArchiveTexts::of(language).orders, &[&orders]),
        is_cancelled: event.cancelled,
        id: event.event_id,
        name: event.name,
    }
}

/// `action` is `archive` or `restore`.
pub async fn act(visitor: &Visitor, action: &str, id: &str) -> PageResult {
    let call = match action {
        "archive" => calls::event_archive(id),
        _ => calls::event_restore(id),
    };
    let answer = visitor.person()?.send(call).await;
    if let Some(obstacle) = answer.as_ref().err().and_then(Refusal::archive_obstacle) {
        let mut page = EndingPage::read(visitor, id).await?;
        page.obstacle = Some(obstacle);
        return Ok(private_html_with(StatusCode::CONFLICT, &page));
    }
    let done = match answer?.status {
        ArchiveState::Live => "?done=restored",
        ArchiveState::Archiving | ArchiveState::Archived | ArchiveState::Restoring => "",
    };
    Ok(redirect(&format!("/organizer/events/{id}/live{done}")))
}
