//! The sale phases and nights of a tour, as the event page and the waiting room show them.

use api_types::events::{EventView, SaleState, public_path};
use api_types::tours::{Access, NightView, PhaseState, PhaseView, TourView};
use askama::Template;
use catalogue::text;
use ledger::Timestamp;
use locale::format::LocalTime;

use super::events::FEW;
use crate::shop::format::number;
use crate::shop::texts::fill;
use crate::shop::{Language, Visitor};
use crate::texts::{PageTexts, TourTexts};

/// A longer list of nights is folded.
const UNFOLDED_MAX: usize = 5;

/// The part of a night's page about its tour.
#[derive(Template)]
#[template(path = "shop/tour.html")]
pub struct TourSection {
    r: &'static TourTexts,
    /// Those that have not ended, and then the night's own sale.
    phases: Vec<PhaseLine>,
    other_nights: Vec<NightLine>,
}

pub(super) struct PhaseLine {
    pub name: String,
    /// Labels and times.
    pub times: Vec<(&'static str, String)>,
    /// Access, the terms of a ballot, and a pause.
    pub terms: String,
    /// The path of the waiting room, and the text of the link.
    pub link: Option<(String, &'static str)>,
    /// Paths of calendar files, and the texts of their links.
    pub calendars: Vec<(String, &'static str)>,
}

pub(super) struct NightLine {
    /// `None` if the night cannot be chosen.
    pub path: Option<String>,
    pub label: String,
    pub state: String,
}

impl TourSection {
    /// `None` if there is nothing to list.
    pub fn of(visitor: &Visitor, event: &EventView, tour: &TourView) -> Option<Self> {
        let t = PageTexts::of(visitor.language);
        let mut phases = Vec::new();
        if event.sells_in_phases()
            && !matches!(event.sale(), SaleState::Closed | SaleState::Cancelled)
        {
            let listed = tour
                .phases
                .iter()
                .filter(|it| it.state != PhaseState::Ended);
            phases.extend(listed.map(|phase| PhaseLine::of(visitor, event, phase)));
            phases.extend(PhaseLine::own_sale(visitor, event, tour));
        }
        let others = tour
            .nights
            .iter()
            .filter(|it| it.event_id != event.event_id);
        let line = |night: &NightView| NightLine {
            path: Some(public_path(&night.event_id, night.slug.as_deref())),
            label: night_label(visitor.language, tour, night),
            state: why_not_on_sale(t, night).unwrap_or_default().to_owned(),
        };
        let section = Self {
            r: TourTexts::of(visitor.language),
            phases,
            other_nights: others.map(line).collect(),
        };
        Some(section).filter(|it| !it.phases.is_empty() || !it.other_nights.is_empty())
    }
}

impl PhaseLine {
    /// Times are those at the venue of `event`.
    pub fn of(visitor: &Visitor, event: &EventView, phase: &PhaseView) -> Self {
        let (language, now) = (visitor.language, visitor.shop.now());
        let r = TourTexts::of(language);
        let path = format!("/e/{}", phase.phase_id);
        let time = |at: &str| short_time(visitor, event, at);
        let (mut times, mut calendars) = (Vec::new(), Vec::new());
        let mut terms = vec![access_text(r, phase.access).to_owned()];
        if let Some(ballot) = &phase.ballot {
            terms.push(fill(
                r.ballot_terms,
                &[&number(language, ballot.winners.into())],
            ));
            if has_passed(&ballot.closes_at, now) {
                times.push((r.registration_closed, time(&ballot.closes_at)));
            } else {
                times.push((r.registration_closes, time(&ballot.closes_at)));
                calendars.push((format!("{path}/closing.ics"), r.closing_to_calendar));
            }
        }
        if has_passed(&phase.opens_at, now) {
            times.push((r.opened, time(&phase.opens_at)));
        } else {
            times.push((r.opens, time(&phase.opens_at)));
            calendars.push((format!("{path}/opening.ics"), r.opening_to_calendar));
        }
        times.extend(phase.ends_at.as_deref().map(|at| (r.ends, time(at))));
        if phase.state == PhaseState::Paused {
            terms.push(format!("{}.", PageTexts::of(language).paused));
        }
        Self {
            name: phase.name.clone(),
            times,
            terms: terms.join(" "),
            link: Some((room_path(phase), button(visitor, phase))),
            calendars,
        }
    }

    /// `None` if the phases last until the night begins.
    fn own_sale(visitor: &Visitor, event: &EventView, tour: &TourView) -> Option<Self> {
        let (t, r) = (
            PageTexts::of(visitor.language),
            TourTexts::of(visitor.language),
        );
        let at = own_sale_at(event, tour)?;
        let path = format!("/e/{}", event.event_id);
        Some(Self {
            name: r.general_sale.to_owned(),
            times: vec![(r.opens, short_time(visitor, event, at))],
            terms: r.for_everybody.to_owned(),
            link: event
                .queue
                .is_some()
                .then(|| (format!("{path}/queue"), t.join_queue)),
            calendars: vec![(format!("{path}/opening.ics"), r.opening_to_calendar)],
        })
    }
}

fn access_text(r: &TourTexts, access: Access) -> &'static str {
    match access {
        Access::Everybody => r.for_everybody,
        Access::SharedCode => r.for_shared_code,
        Access::GeneratedCodes | Access::ListedCodes => r.for_single_codes,
        Access::MemberNumbers => r.for_members,
        Access::EmailAddresses => r.for_addresses,
    }
}

/// An RFC 3339 time at the venue, with its zone.
fn short_time(visitor: &Visitor, event: &EventView, at: &str) -> String {
    let zone = event.about.time_zone.as_deref().unwrap_or_default();
    let year = LocalTime::new(visitor.shop.now(), zone).civil_date().year();
    let time = LocalTime::new(text::parse_time(at).unwrap_or_default(), zone);
    time.with_zone(time.short(visitor.language, year))
}

/// `at` is an RFC 3339 time.
pub(super) fn has_passed(at: &str, now: Timestamp) -> bool {
    text::parse_time(at).is_some_and(|at| at <= now)
}

pub(super) fn is_closed_ballot(phase: &PhaseView, now: Timestamp) -> bool {
    let ballot = phase.ballot.as_ref();
    ballot.is_some_and(|it| phase.state == PhaseState::Ended || has_passed(&it.closes_at, now))
}

/// When the night's own sale opens after the phases; `None` if that is not before the night.
pub(super) fn own_sale_at<'a>(event: &EventView, tour: &'a TourView) -> Option<&'a str> {
    let night = tour
        .nights
        .iter()
        .find(|it| it.event_id == event.event_id)?;
    let starts_at = night.starts_at.as_deref().and_then(text::parse_time);
    let at = night.own_sale_at.as_deref();
    at.filter(|at| starts_at.is_none_or(|start| text::parse_time(at) < Some(start)))
}

pub(super) fn room_path(phase: &PhaseView) -> String {
    format!("/e/{}/queue", phase.phase_id)
}

/// The text of the button that leads into a phase.
pub(super) fn button(visitor: &Visitor, phase: &PhaseView) -> &'static str {
    let r = TourTexts::of(visitor.language);
    match phase.ballot {
        None => PageTexts::of(visitor.language).join_queue,
        Some(_) if is_closed_ballot(phase, visitor.shop.now()) => r.see_result,
        Some(_) => r.register,
    }
}

/// The phase for a visitor who has not chosen one: a running phase for everybody, or else the first one that can be joined.
pub(super) fn main_phase(tour: &TourView, now: Timestamp) -> Option<&PhaseView> {
    let phases = tour
        .phases
        .iter()
        .filter(|it| it.state != PhaseState::Ended);
    phases.min_by_key(|phase| {
        let is_general = phase.state == PhaseState::Open && phase.access == Access::Everybody;
        (is_closed_ballot(phase, now), !is_general)
    })
}

/// The seats of a night that a phase can sell now.
pub(super) fn available(phase: &PhaseView, night: &str) -> u64 {
    let count = phase.available.iter().find(|it| it.event_id == night);
    count.map_or(0, |it| it.seats)
}

/// The nights for an admitted buyer to choose from.
pub(super) fn choices(language: Language, tour: &TourView, phase: &PhaseView) -> Vec<NightLine> {
    let (t, r) = (PageTexts::of(language), TourTexts::of(language));
    let line = |night: &NightView| {
        let is_paused = phase.state == PhaseState::Paused;
        let seats = if is_paused {
            0
        } else {
            available(phase, &night.event_id)
        };
        NightLine {
            path: (seats > 0).then(|| format!("/e/{}/seats", night.event_id)),
            label: night_label(language, tour, night),
            state: match seats {
                0 => why_not_on_sale(t, night)
                    .unwrap_or(if is_paused {
                        t.paused
                    } else {
                        r.none_available
                    })
                    .to_owned(),
                few if few < FEW => fill(t.few_left, &[&few.to_string()]),
                _ => r.available.to_owned(),
            },
        }
    };
    tour.nights.iter().map(line).collect()
}

fn why_not_on_sale(t: &PageTexts, night: &NightView) -> Option<&'static str> {
    match night.sale() {
        SaleState::Scheduled | SaleState::Open => None,
        SaleState::SoldOut => Some(t.sold_out),
        SaleState::Paused => Some(t.paused),
        SaleState::Closed => Some(t.closed),
        SaleState::Cancelled => Some(t.event_cancelled),
    }
}

/// Day and time at the venue; `None` if they are not known.
pub(super) fn night_date(language: Language, night: &NightView) -> Option<String> {
    let at = night.starts_at.as_deref().and_then(text::parse_time)?;
    let zone = night.time_zone.as_deref().unwrap_or_default();
    Some(LocalTime::new(at, zone).short_with_year(language))
}

/// The date, and whatever else differs between the nights.
fn night_label(language: Language, tour: &TourView, night: &NightView) -> String {
    let differs = |part: fn(&NightView) -> Option<&String>| {
        let is_special = tour.nights.iter().any(|other| part(other) != part(night));
        part(night).filter(|_| is_special).cloned()
    };
    let parts = [
        Some(night_date(language, night).unwrap_or_else(|| night.name.clone())),
        differs(|it| Some(&it.name)).filter(|_| night.starts_at.is_some()),
        differs(|it| Some(&it.venue)),
        differs(|it| it.town.as_ref()),
    ];
    Vec::from_iter(parts.into_iter().flatten()).join(", ")
}
