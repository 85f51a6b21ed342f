//! `/e/{event}/opening.ics`: the beginning of a sale or a phase for the visitor's calendar. `closing.ics` has the end
//! of a ballot's registration.

use api_types::events::SaleState;
use axum::response::IntoResponse;
use catalogue::text;
use http::header;
use locale::Message;
use locale::format::calendar_time;
use ticket_files::calendar::Entry;

use super::room::Room;
use crate::shop::texts::fill;
use crate::shop::{Failure, Id, PageResult, Visitor};
use crate::texts::{PageTexts, TourTexts};

pub async fn calendar(visitor: &Visitor, Id(id): Id) -> PageResult {
    let room = Room::load(visitor, &id).await?;
    let title = PageTexts::of(visitor.language).sale_of;
    file(visitor, &room, "opening", title, room.opens_at.as_deref())
}

pub async fn closing(visitor: &Visitor, Id(id): Id) -> PageResult {
    let room = Room::load(visitor, &id).await?;
    let title = TourTexts::of(visitor.language).closing_of;
    let at = room.ballot().map(|ballot| ballot.closes_at.as_str());
    file(visitor, &room, "closing", title, at)
}

fn file(visitor: &Visitor, room: &Room, name: &str, title: Message<1>, at: Option<&str>) -> PageResult {
    let (shop, id, event) = (&visitor.shop, &room.id, &room.event);
    let at = at.and_then(text::parse_time).ok_or(Failure::NotFound)?;
    let path = if room.phase.is_some() { "/queue" } else { "" };
    let page = shop.config.public_url.as_ref();
    let entry = Entry {
        uid: format!("{name}-{id}"),
        title: fill(title, &[&room.name()]),
        place: page.map_or(shop.config.name.to_string(), |url| format!("{url}/e/{id}{path}")),
        description: String::new(),
        starts_at_ms: at.0,
        ends_at_ms: None,
        written_at_ms: shop.now().0,
        is_cancelled: event.sale() == SaleState::Cancelled,
    };
    let disposition = format!("attachment; filename=\"{name}.ics\"");
    let headers = [
        (header::CONTENT_TYPE, "text/calendar; charset=utf-8"),
        (header::CONTENT_DISPOSITION, disposition.as_str()),
    ];
    Ok((headers, entry.file(calendar_time)).into_response())
}
