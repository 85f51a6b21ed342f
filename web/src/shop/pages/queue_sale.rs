//! The news of a sale above a buyer's position: its pause, and the organizer's message. `queue-sale.js` keeps them up
//! to date.

use api_types::queue::QueueSale;
use askama::Template;
use catalogue::text;

use crate::shop::Frame;
use crate::shop::format::{Show, Time};
use crate::shop::texts::fill;
use crate::texts::DrawTexts;

#[derive(Template)]
#[template(path = "shop/queue_sale.html")]
pub(super) struct SaleNews {
    d: &'static DrawTexts,
    is_paused: bool,
    has_tickets: bool,
    from: String,
    /// Empty without a message.
    text: String,
    posted_at: Option<Time>,
}

impl SaleNews {
    /// `frame` has the name of the event's house.
    pub fn of(frame: &Frame, sale: &QueueSale) -> Self {
        let (d, message) = (DrawTexts::of(frame.language), sale.message.as_ref());
        let posted_at = message.and_then(|it| text::parse_time(&it.posted_at));
        Self {
            d,
            is_paused: sale.is_paused,
            has_tickets: sale.has_tickets,
            from: fill(d.message_from, &[&frame.shop]),
            text: message.map(|it| it.text.clone()).unwrap_or_default(),
            posted_at: posted_at.map(|at| Time::new(frame.language, at, Show::Clock)),
        }
    }
}
