//! The state and the headline of one event's sale, as texts.

use api_types::events::SaleState;
use api_types::live::LiveSale;
use locale::format::fill;
use web::shop::format::number;

use super::festival::Festival;
use super::queue::paused;
use super::rooms::sells_in_phases;
use super::words::{Times, parse};
use crate::organizer::events;
use crate::texts::{LiveTexts, OrganizerTexts, TourLiveTexts};

/// The markup of the sentence before the time of the figures.
pub fn state(times: &Times<'_>, live: &LiveSale, festival: Option<&Festival>) -> String {
    let (opens_at, in_phases) = (parse(&live.opens_at), sells_in_phases(live));
    // The organizer can have opened the sale early.
    let is_on_sale = live.sale() == SaleState::Open && !in_phases && opens_at <= times.now;
    match festival {
        Some(festival) if is_on_sale => format!("{}.", festival.on_sale_since),
        None if is_on_sale => {
            let words = TourLiveTexts::of(times.language).on_sale_since;
            fill(words, &[&times.short(opens_at)])
        }
        _ if live.sale() == SaleState::Scheduled && !in_phases => {
            let words = OrganizerTexts::of(times.language).scheduled;
            fill(words, &[&times.short(opens_at)]) + "."
        }
        _ => events::state(times.language, live.sale(), &live.opens_at, in_phases) + ".",
    }
}

/// The most important fact about a sale that is not in trouble.
pub fn headline(times: &Times<'_>, live: &LiveSale, festival: Option<&Festival>) -> String {
    let language = times.language;
    let (o, l) = (OrganizerTexts::of(language), LiveTexts::of(language));
    match (live.sale(), &live.sold_out, festival) {
        (SaleState::Scheduled, ..) if !sells_in_phases(live) => {
            let at = parse(&live.opens_at);
            fill(l.opens, &[&times.date(at), &times.clock(at)])
        }
        (SaleState::Paused, ..) => paused(times, live.queue.as_ref().filter(|_| !sells_in_phases(live))),
        (.., Some(festival)) => festival.headline.clone(),
        (SaleState::Open, Some(span), _) => fill(l.sells_out, &[&times.middle(span)]),
        (SaleState::SoldOut, ..) => o.sold_out.to_owned(),
        _ => fill(o.sold, &[&number(language, live.counts.sold)]),
    }
}
