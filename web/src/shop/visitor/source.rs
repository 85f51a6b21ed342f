//! The source of a visit, which travels in the addresses of the shop's links, forms and redirects instead of a cookie (ADR 0142).
//!
//! Pages do not deal with it: the middleware adds it to what they have rendered, for the visitors who have one.

use axum::body::to_bytes;
use axum::response::{IntoResponse, Response};
use base::sources::SourceName;
use http::{HeaderValue, StatusCode, header};
use ledger::EventId;

use crate::shop::Shop;
use crate::shop::own_path::encode;

/// The parameter of tracking links. In the shop's own links, a mark follows the name after `~`: the event whose visit has been counted.
pub const PARAMETER: &str = "src";
const UTM: [&str; 3] = ["utm_source", "utm_medium", "utm_campaign"];

/// The beginning of a tag, and the text before the address in it.
const ADDRESSES: [(&str, &str); 5] = [
    ("a ", " href=\""),
    ("form ", " action=\""),
    ("meta ", ";url="),
    ("div ", " data-then=\""),
    ("div ", " data-order-poll=\""),
];

/// Beginnings of the paths at which no purchase continues.
const ENDS: [&str; 5] = ["//", "/account", "/api/", "/my", "/organizer"];

pub struct Source {
    pub name: SourceName,
    /// The name with its mark. It has no character that HTML escapes.
    value: String,
    /// The event for which this request is a new visit.
    visited: Option<EventId>,
}

impl Source {
    /// The source in a path's query. That of a tracking link wins over `utm_` parameters, which advertising platforms append.
    pub(super) fn read(shop: &Shop, path: &str) -> Option<Self> {
        let (page, query) = path.split_once('?')?;
        let field = |name: &str| {
            let mut fields = form_urlencoded::parse(query.as_bytes());
            let found = fields.find(|(known, _)| known == name);
            found.map(|(_, value)| value).unwrap_or_default()
        };
        let own = field(PARAMETER);
        let (name, mark) = own.split_once('~').unwrap_or((&own, ""));
        let name = SourceName::parse(name)
            .or_else(|| SourceName::of_parts(UTM.map(field).iter().map(|it| &**it)))
            .filter(|_| shop.state.counts_sources())?;
        let counted = u16::from_str_radix(mark, 16).ok();
        let visited = event_at(shop, page).filter(|event| Some(mark_of(*event)) != counted);
        let value = match visited.map(mark_of).or(counted) {
            Some(mark) => format!("{}~{mark:x}", name.as_str()),
            None => name.as_str().to_owned(),
        };
        Some(Self {
            name,
            value,
            visited,
        })
    }

    /// Counts the visit of an event's page, unless the visitor comes from another page of the same event.
    pub(super) fn count(&self, shop: &Shop) {
        if let Some(record) = self
            .visited
            .and_then(|event| shop.state.backend.event(event))
        {
            shop.state.count_visit(&record, &self.name);
        }
    }

    /// The path that has named this source, as the shop's own link. Opening it again is no new visit.
    pub(super) fn own_link(&self, path: &str) -> String {
        let (page, query) = path.split_once('?').unwrap_or((path, ""));
        let others = query
            .split('&')
            .filter(|it| !is_source(it) && !it.starts_with("utm_"));
        let fields: String = others.flat_map(|it| [it, "&"]).collect();
        format!("{page}?{fields}{}", self.field())
    }

    fn field(&self) -> String {
        let (name, mark) = self.value.split_at(self.name.as_str().len());
        format!("{PARAMETER}={}{mark}", encode(name))
    }

    /// `None` if the address is no page of a purchase, or has a source.
    pub(super) fn added_to(&self, address: &str) -> Option<String> {
        with_field(address, "&", &self.field())
    }

    /// Adds the source to a redirect, or to the links and forms of a page.
    pub(super) async fn carry(&self, mut response: Response) -> Response {
        let headers = response.headers_mut();
        let location = headers
            .get(header::LOCATION)
            .and_then(|it| it.to_str().ok());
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
    fn in_page(&self, html: &str) -> String {
        let (field, mut page) = (self.field(), String::with_capacity(html.len() + 1_024));
        for piece in html.split_inclusive('<') {
            let is_form = piece.starts_with("form ") || piece.starts_with("form>");
            let mut kinds = ADDRESSES
                .iter()
                .filter(|it| piece.starts_with(it.0))
                .peekable();
            if (is_form || kinds.peek().is_some())
                && let Some(end) = piece.find('>')
            {
                let (tag, rest) = piece.split_at(end + 1);
                let changed = kinds.find_map(|(_, before)| in_tag(tag, before, &field));
                page.push_str(changed.as_deref().unwrap_or(tag));
                // Such a form replaces the query of its address.
                if is_form && !tag.contains(" method=\"post\"") {
                    page.extend([
                        "<input type=\"hidden\" name=\"",
                        PARAMETER,
                        "\" value=\"",
                        &self.value,
                        "\">",
                    ]);
                }
                page.push_str(rest);
                continue;
            }
            page.push_str(piece);
        }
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

/// The tag with `field` in the address that follows the text `before`.
fn in_tag(tag: &str, before: &str, field: &str) -> Option<String> {
    let (start, rest) = tag.split_at(tag.find(before)? + before.len());
    let (address, end) = rest.split_at(rest.find('"')?);
    Some([start, &with_field(address, "&#38;", field)?, end].concat())
}

/// `and` separates the fields of a query.
fn with_field(address: &str, and: &str, field: &str) -> Option<String> {
    // In HTML, `&#38;` is an ampersand.
    let mut hashes = address.match_indices('#').map(|(at, _)| at);
    let end = hashes.find(|at| !address[..*at].ends_with('&'));
    let (target, fragment) = address.split_at(end.unwrap_or(address.len()));
    let (path, query) = target.split_once('?').unwrap_or((target, ""));
    let is_page = path.starts_with('/') && !path.contains('.');
    if !is_page
        || ENDS.iter().any(|it| path.starts_with(it))
        || query.split(['&', ';']).any(is_source)
    {
        return None;
    }
    let and = if query.is_empty() { "" } else { and };
    Some([path, "?", query, and, field, fragment].concat())
}
