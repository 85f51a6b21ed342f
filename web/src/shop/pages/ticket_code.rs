//! `/T/CODE`: what a phone shows when its camera reads a ticket's code. It names the event and nothing else, because
//! any person may have photographed the code.

use api_types::client::calls;
use api_types::events::SaleState;
use askama::Template;
use axum::extract::Path;
use catalogue::text;
use sale::tickets::show::event_of_code;

use crate::shop::event_facts::EventFacts;
use crate::shop::{Failure, Frame, PageResult, Visitor, private_html};
use crate::texts::PageTexts;

#[derive(Template)]
#[template(path = "shop/ticket_code.html")]
struct TicketCodePage {
    frame: Frame,
    event: EventFacts,
    is_cancelled: bool,
}

pub async fn show(visitor: &Visitor, Path(code): Path<String>) -> PageResult {
    page(visitor, &code).await
}

/// The same for a code that changes, with its digits behind it.
pub async fn show_changing(visitor: &Visitor, Path((code, _)): Path<(String, String)>) -> PageResult {
    page(visitor, &code).await
}

async fn page(visitor: &Visitor, code: &str) -> PageResult {
    let core = visitor.shop.core()?;
    let event = event_of_code(&core, code).ok_or(Failure::NotFound)?;
    let event = visitor.caller().send(calls::event_show(&text::id(event.0))).await?;
    let t = PageTexts::of(visitor.language);
    Ok(private_html(&TicketCodePage {
        frame: visitor.frame(t.a_ticket).of_event(&visitor.shop, &event),
        event: EventFacts::of(visitor.language, &event),
        is_cancelled: event.sale() == SaleState::Cancelled,
    }))
}
