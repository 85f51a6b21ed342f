//! A line of HTML that brings the tickets to the organizer's own website.

use api_types::client::calls;
use api_types::events::EventView;
use askama::Template;
use web::shop::{Frame, Id, Language, PageResult, Shop, Visitor, embed, private_html};

use super::event::require_own;
use crate::texts::{OrganizerTexts, SnippetTexts};

#[derive(Template)]
#[template(path = "organizer/website.html")]
struct WebsitePage {
    frame: Frame,
    o: &'static OrganizerTexts,
    snippet: Snippet,
}

/// `/organizer/events/{id}/website`.
pub async fn show(visitor: &Visitor, Id(id): Id) -> PageResult {
    require_own(visitor.person()?, &id).await?;
    let event = visitor.person()?.send(calls::event_show(&id)).await?;
    let snippet = Snippet::of_event(&visitor.shop, visitor.language, &event);
    Ok(private_html(&WebsitePage {
        frame: visitor.frame(snippet.s.title).with_script("copy.js"),
        o: OrganizerTexts::of(visitor.language),
        snippet,
    }))
}

pub struct Snippet {
    pub s: &'static SnippetTexts,
    pub more: &'static str,
    /// `None` if the shop does not know its own address.
    pub html: Option<String>,
}

impl Snippet {
    fn of_event(shop: &Shop, language: Language, event: &EventView) -> Self {
        let (s, address) = (SnippetTexts::of(language), shop.address_of(&event.event_id));
        Self::new(address, s, s.event_more, &event.public_path())
    }

    /// `organizer` is the name that the API gives to the owner of the events, and `event` the id of one of them.
    pub fn of_events(shop: &Shop, language: Language, organizer: &str, event: &str) -> Self {
        let s = SnippetTexts::of(language);
        Self::new(
            shop.address_of(event),
            s,
            s.events_more,
            &format!("/?organizer={organizer}"),
        )
    }

    fn new(address: &str, s: &'static SnippetTexts, more: &'static str, path: &str) -> Self {
        let (script, text) = (embed::SCRIPT, s.tickets);
        let html = format!(
            r#"<a href="{address}{path}" data-usher>{text}</a><script async src="{address}{script}"></script>"#
        );
        Self {
            s,
            more,
            html: (!address.is_empty()).then_some(html),
        }
    }
}
