//! Facts and links that an event's page and a festival's page have in common.

use api_types::client::calls;
use api_types::events::{Audience, Day, EventView, SaleState};
use catalogue::text;
use locale::format::LocalTime;

use super::sale_summary::prices;
use crate::shop::areas::{public_admissions, public_tiers};
use crate::shop::event_facts::EventFacts;
use crate::shop::format::event_time;
use crate::shop::structured_data::StructuredData;
use crate::shop::texts::fill;
use crate::shop::{Language, Refusal, Visitor};
use crate::texts::{CodeTexts, PageTexts, StandbyTexts};

/// The lowest and the highest price of a ticket; empty if none is public.
pub fn price_range(language: Language, event: &EventView) -> String {
    let all = || public_admissions(event).map(|section| section.price);
    let range = all().min().zip(all().max());
    range.map_or(String::new(), |it| prices(language, it.into(), &event.currency))
}

pub fn structured_data(visitor: &Visitor, event: &EventView) -> StructuredData {
    let (language, about) = (visitor.language, &event.about);
    let when = event_time(language, about.starts_at.as_deref(), about.time_zone.as_deref());
    let range = price_range(language, event);
    StructuredData::of(&visitor.shop, language, event, &when, &range)
}

/// The text of the link for promo codes; empty if none would change anything.
pub fn code_link(language: Language, event: &EventView) -> &'static str {
    let has_hidden = event.areas.iter().any(|it| it.audience == Audience::Code);
    if event.has_vouchers && (!event.is_free() || has_hidden) {
        CodeTexts::of(language).have_code
    } else {
        ""
    }
}

/// Doors, end and age, as sentences.
pub fn facts(language: Language, event: &EventView, shown: &EventFacts) -> Vec<String> {
    let (t, about) = (PageTexts::of(language), &event.about);
    let local = |at: &Option<String>| {
        let zone = about.time_zone.as_deref().unwrap_or_default();
        Some(LocalTime::new(text::parse_time(at.as_deref()?)?, zone))
    };
    let doors = Some(shown.doors.clone()).filter(|doors| !doors.is_empty());
    let ends = local(&about.ends_at).filter(|_| event.days.is_empty());
    let ends = ends.map(|at| {
        let start = local(&about.starts_at);
        let end = if start.is_some_and(|it| it.civil_date() == at.civil_date()) {
            at.clock(language)
        } else {
            at.date_and_clock(language)
        };
        fill(t.ends, &[&end])
    });
    let age = about.age_min.map(|age| fill(t.age, &[&age.to_string()]));
    doors.into_iter().chain(ends).chain(age).collect()
}

/// `Day 1: Friday 2 July 2027, 14:00 – 03:00`. The name is left out if the date contains it.
pub fn day(language: Language, event: &EventView, day: &Day) -> String {
    let zone = event.about.time_zone.as_deref().unwrap_or_default();
    let [from, until] = [&day.starts_at, &day.ends_at].map(|at| text::parse_time(at).unwrap_or_default());
    let start = LocalTime::new(from, zone).date_and_clock(language);
    let end = if until.since_ms(from) < 86_400_000 {
        LocalTime::new(until, zone).clock(language)
    } else {
        LocalTime::new(until, zone).date_and_clock(language)
    };
    let name = event.label(&day.name);
    if start.to_lowercase().contains(&name.to_lowercase()) {
        format!("{start} – {end}")
    } else {
        format!("{name}: {start} – {end}")
    }
}

/// While other tickets are on sale: the text of the link to the waiting list, and the names of the sold-out tickets.
pub async fn waiting_list(visitor: &Visitor, event: &EventView) -> Result<Option<(&'static str, String)>, Refusal> {
    let has_gone = public_tiers(event).any(|it| it.counts.available == 0);
    if !(visitor.shop.state.config.shop.sends_mail && has_gone && event.sale() == SaleState::Open) {
        return Ok(None);
    }
    let call = calls::standby_show(&event.event_id);
    let list = visitor.caller().send(call).await?;
    let names = Vec::from_iter(list.categories.iter().map(|it| event.label(it)));
    let label = StandbyTexts::of(visitor.language).tell_me;
    Ok(list.open.then(|| (label, names.join(", "))))
}
