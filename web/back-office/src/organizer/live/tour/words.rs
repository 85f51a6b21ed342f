//! The headline of a tour and the tabs of its phases, as texts.

use api_types::tour_live::{LivePhase, LiveTour};
use api_types::tours::{Access, PhaseState};
use locale::format::fill;
use web::shop::format::number;

use super::phase::is_paused;
use crate::organizer::live::queue::paused;
use crate::organizer::live::words::{Times, parse};
use crate::texts::{OrganizerTexts, TimelineTexts, TourLiveTexts};

pub struct PhaseTab {
    pub path: String,
    pub name: String,
    pub is_selected: bool,
    /// The class of its mark: `ended`, `open` or `coming`.
    pub stage: &'static str,
    /// Empty unless it is open or paused.
    pub badge: &'static str,
    pub when: String,
    pub terms: String,
    /// Empty before the opening.
    pub sold: String,
    pub registered: String,
}

impl PhaseTab {
    pub fn of(times: &Times<'_>, night: &str, live: &LivePhase, selected: Option<&LivePhase>) -> Self {
        let (language, phase) = (times.language, &live.phase);
        let (t, u) = (TimelineTexts::of(language), TourLiveTexts::of(language));
        let (opens_at, ends_at) = (parse(&phase.opens_at), phase.ends_at.as_deref().map(parse));
        let (stage, when) = match (phase.state, ends_at) {
            (PhaseState::Ended, Some(end)) if end <= times.now => ("ended", fill(u.ended_on, &[&times.date(end)])),
            (PhaseState::Ended, _) => ("ended", t.ended.to_owned()),
            _ if times.now < opens_at => ("coming", fill(t.from, &[&times.short(opens_at)])),
            (_, Some(end)) => ("open", fill(u.until, &[&times.short(end)])),
            (_, None) => ("open", u.without_end.to_owned()),
        };
        let seats = match live.share_percent {
            Some(share) => fill(u.share, &[&share.to_string()]),
            None => u.all_seats.to_owned(),
        };
        let access = match phase.access {
            Access::Everybody if phase.ballot.is_some() => u.by_ballot,
            Access::Everybody => u.for_everyone,
            Access::SharedCode => u.with_shared_code,
            Access::GeneratedCodes | Access::ListedCodes => u.with_single_code,
            Access::MemberNumbers => u.with_member_number,
            Access::EmailAddresses => u.for_listed_addresses,
        };
        let sold = number(language, live.sold.iter().sum());
        Self {
            path: super::path(night, Some(live)),
            name: phase.name.clone(),
            is_selected: selected.is_some_and(|it| it.phase.number == phase.number),
            stage,
            badge: match phase.state {
                PhaseState::Open => t.open,
                PhaseState::Paused => t.paused,
                _ => "",
            },
            when,
            terms: format!("{seats}, {access}"),
            sold: if times.now < opens_at {
                String::new()
            } else {
                fill(OrganizerTexts::of(language).sold, &[&sold])
            },
            registered: fill(u.registered, &[&number(language, live.registered)]),
        }
    }
}

/// The sentence before the time of the figures; empty unless the phase is open or paused.
pub fn state(times: &Times<'_>, tour: &LiveTour, selected: Option<&LivePhase>) -> String {
    let u = TourLiveTexts::of(times.language);
    match selected.map(|it| (it.phase.state, &it.phase.opens_at)) {
        Some((PhaseState::Open, at)) if !is_paused(tour, selected) => fill(u.on_sale_since, &[&times.short(parse(at))]),
        Some((PhaseState::Open | PhaseState::Paused, _)) => u.is_paused.to_owned(),
        _ => String::new(),
    }
}

/// A pause, otherwise the estimate of the selected phase, otherwise its opening, otherwise its sold tickets.
pub fn headline(times: &Times<'_>, tour: &LiveTour, selected: Option<&LivePhase>) -> String {
    let (language, u) = (times.language, TourLiveTexts::of(times.language));
    if is_paused(tour, selected) {
        return match selected.filter(|it| it.phase.state != PhaseState::Ended) {
            Some(live) => paused(times, &live.queue),
            None => paused(times, tour.nights.iter().flat_map(|it| &it.queue)),
        };
    }
    let Some(live) = selected else {
        let sold = tour.nights.iter().map(|it| it.counts.sold).sum();
        return fill(OrganizerTexts::of(language).sold, &[&number(language, sold)]);
    };
    let (name, opens_at) = (live.phase.name.as_str(), parse(&live.phase.opens_at));
    if let Some(span) = &live.sold_out {
        fill(u.sells_out, &[name, &times.middle(span)])
    } else if times.now < opens_at && live.phase.state != PhaseState::Ended {
        fill(u.opens, &[name, &times.date(opens_at), &times.clock(opens_at)])
    } else {
        fill(u.has_sold, &[name, &number(language, live.sold.iter().sum())])
    }
}
