//! `/T/CODE`: what a phone shows when its camera reads a ticket's code. It names the event and nothing else, because anybody may
//! have photographed the code.

use api_types::client::calls;
use api_types::events::SaleState;
use askama::Template;
use axum::Extension;
use axum::extract::{Path, State};
use axum::response::Response;
use catalogue::text;

use crate::shop::Shop;
use crate::shop::event_facts::EventFacts;
use crate::shop::frame::Frame;
use crate::shop::render::private_html;
use crate::shop::visitor::{Failure, Visitor};
use crate::texts::PageTexts;

#[derive(Template)]
#[template(path = "shop/ticket_code.html")]
struct TicketCodePage {
    frame: Frame,
    event: EventFacts,
    is_cancelled: bool,
}

pub async fn show(
    State(shop): State<Shop>,
    Extension(visitor): Extension<Visitor>,
    Path(code): Path<String>,
) -> Result<Response, Failure> {
    page(&shop, &visitor, &code).await
}

/// The same for a code that changes, with its digits behind it.
pub async fn show_changing(
    State(shop): State<Shop>,
    Extension(visitor): Extension<Visitor>,
    Path((code, _)): Path<(String, String)>,
) -> Result<Response, Failure> {
    page(&shop, &visitor, &code).await
}

async fn page(shop: &Shop, visitor: &Visitor, code: &str) -> Result<Response, Failure> {
    let event = shop.state.event_of_code(code).ok_or(Failure::NotFound)?;
    let event = shop
        .api
        .send(visitor.caller(), calls::event_show(&text::id(event.0)))
        .await?;
    let t = PageTexts::of(visitor.language);
    Ok(private_html(&TicketCodePage {
        frame: visitor.frame(shop, t.a_ticket),
        event: EventFacts::of(visitor.language, &event),
        is_cancelled: event.sale() == SaleState::Cancelled,
    }))
}
