//! Warnings about likely mistakes in an event before it is published. The API accepts such an event.

use api_types::events::{EventView, SectionView};
use catalogue::text;
use locale::format::{fill, price};
use web::shop::{Language, Shop};

use super::draft::Draft;
use super::further_dates;
use crate::texts::{AreaSetupTexts, NewEventTexts, OrganizerTexts};

/// A price below this part of the usual one may lack digits.
const LOW: u64 = 10;
const HOUR_MS: u64 = 3_600_000;
const YEAR_MS: u64 = 365 * 24 * HOUR_MS;

/// Parts of the names that organizers give a ticket type for companions, in lower case.
const COMPANION_WORDS: [&str; 3] = ["companion", "carer", "begleit"];

/// Sentences about what should be looked at again. `event` is what `draft` would become.
pub fn warnings(shop: &Shop, language: Language, event: &EventView, draft: &Draft) -> Vec<String> {
    let (o, now) = (OrganizerTexts::of(language), shop.now());
    let mut found = prices(language, event);
    let house = text::parse_id(&draft.house);
    if has_price(event) && house.is_some_and(|house| shop.lacks_payment_provider(house)) {
        found.insert(0, o.no_provider.to_owned());
    }
    let a = AreaSetupTexts::of(language);
    found.extend(ticket_types(o, a, event));
    let time = |at: &Option<String>| at.as_deref().and_then(text::parse_time);
    let about = &event.about;
    let opens_at = text::parse_time(&event.opens_at);
    let sale_starts = opens_at.map_or(now, |at| at.max(now));
    if sale_starts == now && further_dates::of(&draft.event).is_some_and(|it| it.as_tour) {
        found.push(NewEventTexts::of(language).tour_opens_at_once.to_owned());
    }
    let last_day = event.days.last().and_then(|it| text::parse_time(&it.ends_at));
    let event_ends = last_day.or(time(&about.ends_at));
    for area in &event.areas {
        // A tier with a quantity can still sell out, and so make way for the next one.
        let followed = area.tiers.iter().rev().skip(1);
        let mut endless = followed.filter(|it| it.quantity.is_none());
        if let Some(tier) = endless.rfind(|it| event_ends.is_some_and(|end| time(&it.until) >= Some(end))) {
            let amount = price(language, tier.price, &event.currency);
            found.push(fill(a.tier_ends_late, &[&area.name, &amount]));
        }
        let tiers = area.tiers.iter();
        let ended = tiers.filter(|it| time(&it.until).is_some_and(|end| end <= sale_starts));
        found.extend(ended.map(|tier| {
            let amount = price(language, tier.price, &event.currency);
            fill(a.tier_never_sold, &[&area.name, &amount])
        }));
    }
    // In `event`, the first day has replaced the draft's own start.
    let entered_start = draft.starts_at();
    match time(&about.starts_at) {
        None => found.push(o.no_date.to_owned()),
        Some(starts) => {
            let doors = time(&about.doors_at);
            let first_day = event.days.first().and_then(|it| text::parse_time(&it.starts_at));
            let checks = [
                (
                    first_day.is_some_and(|it| it.0.abs_diff(entered_start.unwrap_or(starts).0) >= 24 * HOUR_MS),
                    a.first_day_differs,
                ),
                (opens_at >= Some(starts), o.opens_late),
                (
                    first_day.is_none() && time(&about.sale_ends_at) > Some(starts),
                    o.sold_after_start,
                ),
                (
                    doors.is_some_and(|doors| starts.since_ms(doors) > 6 * HOUR_MS),
                    o.doors_early,
                ),
                (starts.since_ms(now) > 2 * YEAR_MS, o.far_away),
            ];
            let checks = checks.into_iter().filter(|(is_strange, _)| *is_strange);
            found.extend(checks.map(|(_, text)| text.to_owned()));
        }
    }
    found
}

/// Whether any ticket or extra costs something.
fn has_price(event: &EventView) -> bool {
    let mut sections = event.sections.iter();
    sections.any(|it| it.price > 0 || it.type_prices.iter().any(|price| *price > 0))
}

fn prices(language: Language, event: &EventView) -> Vec<String> {
    let o = OrganizerTexts::of(language);
    let currency = &*event.currency;
    let shown = |amount| price(language, amount, currency);
    let unit = 10u64.pow(locale::format::decimals(currency));
    let mut all: Vec<u64> = event.admissions().map(|section| section.price).collect();
    all.sort_unstable();
    let usual = all.get(all.len() / 2).copied().unwrap_or(0);
    let mut found = Vec::new();
    for section in event.admissions() {
        let name = section.category_name.as_ref().unwrap_or(&section.name);
        let full = section.price;
        if full > 0 && full < usual / LOW {
            found.push(fill(o.price_low, &[name, &shown(full), &shown(usual)]));
        } else if (1..unit).contains(&full) {
            found.push(fill(o.price_tiny, &[name, &shown(full)]));
        }
        found.extend(
            higher_than_full(event, section)
                .map(|(kind, reduced)| fill(o.reduced_higher, &[name, kind, &shown(reduced), &shown(full)])),
        );
    }
    // Sections of one category have the same prices.
    found.dedup();
    found
}

/// Whether any buyer can take a priced ticket for nothing, by choosing the further type with this index.
fn is_free_for_all(event: &EventView, at: usize) -> bool {
    let kind = &event.ticket_types[at + 1];
    let is_free = |section: &SectionView| {
        section.price > 0 && section.type_prices.get(at) == Some(&0) && !section.excluded_types.contains(&kind.name)
    };
    !kind.companion && !kind.needs_adult && event.sections.iter().any(is_free)
}

/// Whether the organizer has to confirm a free ticket type before publishing.
pub fn has_type_free_for_all(event: &EventView) -> bool {
    (1..event.ticket_types.len()).any(|number| is_free_for_all(event, number - 1))
}

/// Ticket types that more buyers can choose than the organizer may think, or none.
fn ticket_types(o: &OrganizerTexts, a: &AreaSetupTexts, event: &EventView) -> Vec<String> {
    let sections = &event.sections;
    let has_wheelchair_spaces = sections.iter().any(|section| section.accessible > 0);
    let types = event.ticket_types.iter().skip(1).enumerate();
    let warnings = types.filter_map(|(at, kind)| {
        let name = kind.name.to_lowercase();
        let warning = if sections.iter().all(|it| it.excluded_types.contains(&kind.name)) {
            Some(a.type_unsold)
        } else if kind.companion {
            (!has_wheelchair_spaces).then_some(o.companion_impossible)
        } else if is_free_for_all(event, at) {
            Some(o.type_free)
        } else {
            let is_named_so = COMPANION_WORDS.iter().any(|word| name.contains(word));
            is_named_so.then_some(o.companion_for_all)
        };
        Some(fill(warning?, &[&kind.name]))
    });
    warnings.collect()
}

fn higher_than_full<'a>(event: &'a EventView, section: &'a SectionView) -> impl Iterator<Item = (&'a str, u64)> {
    let types = event.ticket_types.iter().skip(1);
    let reduced = types.zip(&section.type_prices);
    reduced
        .filter(|(_, price)| **price > section.price)
        .map(|(kind, price)| (&*kind.name, *price))
}
