//! An event's sale in a few words, for lists: its prices, its opening, or why it has no tickets.

use api_types::events::{EventSummary, SaleState};
use catalogue::text;
use ledger::Timestamp;

use crate::shop::format::{Show, Time, price, ticket_price};
use crate::shop::texts::{Language, fill};
use crate::texts::{PageTexts, TourTexts};

/// With fewer available seats, a page says how many are left.
pub const FEW: u64 = 10;

/// Markup: a price, the time of the opening, or why there are no tickets.
pub fn state(language: Language, event: &EventSummary) -> String {
    let t = PageTexts::of(language);
    let left = event.counts.available;
    match event.sale() {
        SaleState::SoldOut => t.sold_out.to_owned(),
        SaleState::Paused => t.paused.to_owned(),
        SaleState::Closed => t.closed.to_owned(),
        SaleState::Cancelled => t.event_cancelled.to_owned(),
        SaleState::Scheduled | SaleState::Open if event.sells_in_phases => {
            TourTexts::of(language).see_sale_dates.to_owned()
        }
        SaleState::Scheduled => {
            let opens_at = text::parse_time(&event.opens_at).unwrap_or(Timestamp(0));
            let time = Time::new(language, opens_at, Show::Short);
            format!("{} {time}", t.on_sale_from)
        }
        SaleState::Open if left > 0 && left < FEW => fill(t.few_left, &[&left.to_string()]),
        // An event without a public ticket has no prices.
        SaleState::Open if left == 0 && event.price_max == 0 => String::new(),
        SaleState::Open => prices(language, [event.price_min, event.price_max], &event.currency),
    }
}

/// The lowest and the highest price of a seat.
pub fn prices(language: Language, [min, max]: [u64; 2], currency: &str) -> String {
    let t = PageTexts::of(language);
    let highest = price(language, max, currency);
    match min {
        _ if min == max => ticket_price(language, min, currency),
        0 => fill(t.free_or_up_to, &[&highest]),
        _ => fill(t.price_range, &[&price(language, min, currency), &highest]),
    }
}
