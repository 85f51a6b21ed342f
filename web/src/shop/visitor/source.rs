//! The source of a visit, which travels in the addresses of the shop's links, forms and redirects instead of a cookie.
//!
//! Pages do not deal with it: the middleware adds it to what they have rendered, for the visitors who have one.
//!
//! A cookie would follow a buyer who returns days later, but needs consent in the EU. If each template added the
//! source, any new link could lose it. Files keep their addresses, so caches are not affected.

use std::borrow::Cow;

use axum::body::to_bytes;
use axum::response::{IntoResponse, Response};
use base::sources::SourceName;
use http::{HeaderValue, StatusCode, header};
use ledger::EventId;

use crate::shop::Shop;
use crate::shop::own_path::encode;

/// The parameter of tracking links. In the shop's own links, a mark follows the name after `~`: the event whose visit
/// has been counted.
pub const PARAMETER: &str = "src";
const PARAMETERS: [&str; 4] = [PARAMETER, "utm_source", "utm_medium", "utm_campaign"];

/// Beginnings of the paths at which no purchase continues.
const ENDS: [&str; 5] = ["//", "/account", "/api/", "/my", "/organizer"];

pub struct Source {
    pub name: SourceName,
    /// With its `~`; empty before the first visit of an event.
    mark: String,
    /// Name and mark as a field of a query. Neither has a character that HTML escapes.
    field: String,
    /// The event for which this request is a new visit.
    visited: Option<EventId>,
}

impl Source {
    /// The source in a path's query. That of a tracking link wins over `utm_` parameters, which advertising platforms
    /// append.
    pub(super) fn read(shop: &Shop, path: &str) -> Option<Self> {
        let (page, query) = path.split_once('?')?;
        let mut values = <[Cow<'_, str>; 4]>::default();
        for (name, value) in form_urlencoded::parse(query.as_bytes()) {
            if let Some(at) = PARAMETERS.iter().position(|it| *it == name) {
                values[at] = value;
            }
        }
        let [own, utm @ ..] = values.each_ref().map(|it| &**it);
        let (name, mark) = own.split_once('~').unwrap_or((own, ""));
        let name = SourceName::parse(name).or_else(|| SourceName::of_parts(utm))?;
        let counted = u16::from_str_radix(mark, 16).ok();
        let visited = event_at(shop, page).filter(|event| Some(mark_of(*event)) != counted);
        Some(Self::new(name, counted, visited))
    }

    /// `counted` is the mark that the request has brought.
    pub fn new(name: SourceName, counted: Option<u16>, visited: Option<EventId>) -> Self {
        let mark = visited.map(mark_of).or(counted);
        let mark = mark.map(|it| format!("~{it:x}")).unwrap_or_default();
        Self {
            field: [PARAMETER, "=", &encode(name.as_str()), &mark].concat(),
            name,
            mark,
            visited,
        }
    }

    /// Counts the visit of an event's page, unless the visitor comes from another page of the same event.
    pub(super) fn count(&self, shop: &Shop) {
        if let Some(record) = self.visited.and_then(|event| shop.state.backend.event(event)) {
            shop.state.count_visit(&record, &self.name);
        }
    }

    /// The path that has named this source, as the shop's own link. Opening it again is no new visit.
    pub(super) fn own_link(&self, path: &str) -> String {
        let (page, query) = path.split_once('?').unwrap_or((path, ""));
        let others = query.split('&').filter(|it| !is_source(it) && !it.starts_with("utm_"));
        let fields: String = others.flat_map(|it| [it, "&"]).collect();
        [page, "?", &fields, &self.field].concat()
    }

    /// `None` if the address is no page of a purchase, or has a source.
    pub(super) fn added_to(&self, address: &str) -> Option<String> {
        let (at, separator) = end_of_query(address, "&")?;
        Some([&address[..at], separator, &self.field, &address[at..]].concat())
    }

    /// Adds the source to a redirect, or to the links and forms of a page.
    pub(super) async fn carry(&self, mut response: Response) -> Response {
        let headers = response.headers_mut();
        let location = headers.get(header::LOCATION).and_then(|it| it.to_str().ok());
        let location = location.and_then(|it| HeaderValue::try_from(self.added_to(it)?).ok());
        if let Some(location) = location {
            headers.insert(header::LOCATION, location);
        }
        let kind = headers.get(header::CONTENT_TYPE);
        if !kind.is_some_and(|it| it.as_bytes().starts_with(b"text/html")) {
            return response;
        }
        headers.remove(header::CONTENT_LENGTH);
        let (parts, body) = response.into_parts();
        let bytes = to_bytes(body, usize::MAX).await.ok();
        match bytes.as_deref().and_then(|it| std::str::from_utf8(it).ok()) {
            Some(html) => Response::from_parts(parts, self.in_page(html).into()),
            None => {
                tracing::error!("a rendered page could not be read");
                StatusCode::INTERNAL_SERVER_ERROR.into_response()
            }
        }
    }

    /// Templates escape `<` and `>` in texts and values, so every `<` begins a tag.
    pub fn in_page(&self, html: &str) -> String {
        let (mut page, mut copied) = (String::with_capacity(html.len() + 1_024), 0);
        let mut insert = |at: usize, texts: &[&str]| {
            page.push_str(&html[copied..at]);
            texts.iter().for_each(|text| page.push_str(text));
            copied = at;
        };
        let mut next = 0;
        while let Some(found) = html[next..].find('<') {
            let start = next + found + 1;
            next = start;
            // The texts that can precede an address. Most tags have none, and cost only this test.
            let befores: &[&str] = match &html.as_bytes()[start..] {
                [b'a', b' ', ..] => &[" href=\""],
                [b'f', b'o', b'r', b'm', b' ' | b'>', ..] => &[" action=\""],
                [b'm', b'e', b't', b'a', b' ', b'h', ..] => &[";url="],
                [b'd', b'i', b'v', b' ', ..] => &[" data-then=\"", " data-order-poll=\""],
                _ => continue,
            };
            let Some((tag, _)) = html[start..].split_once('>') else {
                break;
            };
            next += tag.len() + 1;
            if let Some((at, separator)) = befores.iter().find_map(|it| in_tag(tag, it)) {
                insert(start + at, &[separator, self.field.as_str()]);
            }
            // Such a form replaces the query of its address.
            if tag.starts_with("form") && !tag.contains(" method=\"post\"") {
                let (name, mark) = (self.name.as_str(), &self.mark);
                let input = format!("<input type=\"hidden\" name=\"{PARAMETER}\" value=\"{name}{mark}\">");
                insert(next, &[input.as_str()]);
            }
        }
        insert(html.len(), &[]);
        page
    }
}

/// The event of a page. The waiting room of a phase has none.
fn event_at(shop: &Shop, page: &str) -> Option<EventId> {
    let name = page.strip_prefix("/e/")?.split('/').next()?;
    let record = shop.state.event(shop.event_named(name)?).ok()?;
    Some(record.plan.event)
}

fn mark_of(event: EventId) -> u16 {
    event.0 as u16
}

fn is_source(field: &str) -> bool {
    field.split('=').next() == Some(PARAMETER)
}

/// As [`end_of_query`], for the address that follows the text `before` in a tag.
fn in_tag(tag: &str, before: &str) -> Option<(usize, &'static str)> {
    let mut starts = tag.match_indices(before.chars().next()?).map(|(at, _)| at);
    let start = starts.find(|at| tag[*at..].starts_with(before))? + before.len();
    let (address, _) = tag[start..].split_once('"')?;
    end_of_query(address, "&#38;").map(|(at, separator)| (start + at, separator))
}

/// The position of a further field in an address, and the text before it. `and` separates the fields of a query.
fn end_of_query(address: &str, and: &'static str) -> Option<(usize, &'static str)> {
    if !address.starts_with('/') || ENDS.iter().any(|it| address.starts_with(it)) {
        return None;
    }
    // In HTML, `&#38;` is an ampersand.
    let mut hashes = address.match_indices('#').map(|(at, _)| at);
    let end = hashes.find(|at| !address[..*at].ends_with('&'));
    let target = &address[..end.unwrap_or(address.len())];
    let (path, separator) = match target.split_once('?') {
        Some((_, query)) if query.split(['&', ';']).any(is_source) => return None,
        Some((path, "")) => (path, ""),
        Some((path, _)) => (path, and),
        None => (target, "?"),
    };
    (!path.contains('.')).then_some((target.len(), separator))
}
