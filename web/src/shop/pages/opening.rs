//! `/e/{event}/opening.ics`: the beginning of a sale for the visitor's calendar.

use api_types::client::calls;
use api_types::events::SaleState;
use axum::response::IntoResponse;
use catalogue::text;
use http::header;
use locale::format::calendar_time;
use ticket_files::calendar::Entry;

use crate::shop::texts::fill;
use crate::shop::{Failure, Id, PageResult, Visitor};
use crate::texts::PageTexts;

pub async fn calendar(visitor: &Visitor, Id(id): Id) -> PageResult {
    let shop = &visitor.shop;
    let event = visitor.caller().send(calls::event_show(&id)).await?;
    let opens_at = text::parse_time(&event.opens_at).ok_or(Failure::NotFound)?;
    let page = shop.config.public_url.as_ref();
    let entry = Entry {
        uid: format!("opening-{id}"),
        sequence: event.notice,
        title: fill(PageTexts::of(visitor.language).sale_of, &[&event.name]),
        place: page.map_or(shop.config.name.to_string(), |url| format!("{url}/e/{id}")),
        description: String::new(),
        starts_at_ms: opens_at.0,
        ends_at_ms: None,
        written_at_ms: shop.now().0,
        is_cancelled: event.sale() == SaleState::Cancelled,
    };
    let headers = [
        (header::CONTENT_TYPE, "text/calendar; charset=utf-8"),
        (
            header::CONTENT_DISPOSITION,
            "attachment; filename=\"opening.ics\"",
        ),
    ];
    Ok((headers, entry.file(calendar_time)).into_response())
}
