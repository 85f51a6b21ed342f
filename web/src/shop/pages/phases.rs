//! The terms, times and links of sale phases, which the tour's page and the waiting room share.

use api_types::events::EventView;
use api_types::tours::{Access, MemberCheck, PhaseState, PhaseView, TourView};
use catalogue::text;
use ledger::Timestamp;
use locale::format::LocalTime;

use crate::shop::format::number;
use crate::shop::texts::fill;
use crate::shop::{Language, Visitor};
use crate::texts::{PageTexts, TourTexts};

/// Who may enter a phase, and how many a ballot selects.
pub(super) fn terms(language: Language, phase: &PhaseView) -> String {
    let r = TourTexts::of(language);
    let access = match phase.access {
        Access::Everybody => r.for_everybody,
        Access::SharedCode => r.for_shared_code,
        Access::GeneratedCodes | Access::ListedCodes => r.for_single_codes,
        Access::MemberNumbers if phase.member_checks == [MemberCheck::Email] => r.for_members_by_address,
        Access::MemberNumbers => r.for_members,
        Access::EmailAddresses => r.for_addresses,
    };
    match &phase.ballot {
        Some(ballot) => {
            let winners = number(language, ballot.winners.into());
            format!("{access} {}", fill(r.ballot_terms, &[&winners]))
        }
        None => access.to_owned(),
    }
}

/// The label of the field for the code; `None` if none is needed.
pub(super) fn code_label(r: &TourTexts, phase: &PhaseView) -> Option<&'static str> {
    let asks_for = |check| phase.member_checks.contains(&check);
    match phase.access {
        Access::Everybody | Access::EmailAddresses => None,
        Access::SharedCode => Some(r.access_code),
        Access::GeneratedCodes | Access::ListedCodes => Some(r.personal_code),
        Access::MemberNumbers => Some(
            match (asks_for(MemberCheck::Surname), asks_for(MemberCheck::Postcode)) {
                (true, true) => r.member_with_either,
                (true, false) => r.member_with_surname,
                (false, true) => r.member_with_postcode,
                (false, false) => r.member_number,
            },
        ),
    }
}

/// An RFC 3339 time at the venue of `night`.
pub(super) fn venue_time(night: &EventView, at: &str) -> LocalTime {
    let zone = night.about.time_zone.as_deref().unwrap_or_default();
    LocalTime::new(text::parse_time(at).unwrap_or_default(), zone)
}

/// The present year at the venue of `night`.
pub(super) fn this_year(visitor: &Visitor, night: &EventView) -> i16 {
    let zone = night.about.time_zone.as_deref().unwrap_or_default();
    LocalTime::new(visitor.shop.now(), zone).civil_date().year()
}

/// An RFC 3339 time at the venue, with its zone.
pub(super) fn short_time(visitor: &Visitor, night: &EventView, at: &str) -> String {
    let time = venue_time(night, at);
    time.with_zone(time.short(visitor.language, this_year(visitor, night)))
}

/// `at` is an RFC 3339 time.
pub(super) fn has_passed(at: &str, now: Timestamp) -> bool {
    text::parse_time(at).is_some_and(|at| at <= now)
}

pub(super) fn is_closed_ballot(phase: &PhaseView, now: Timestamp) -> bool {
    let ballot = phase.ballot.as_ref();
    ballot.is_some_and(|it| phase.state == PhaseState::Ended || has_passed(&it.closes_at, now))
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

/// The phase for a visitor who has not chosen one: a running phase for everybody, or else the first one that can be
/// joined.
pub(super) fn main_phase(tour: &TourView, now: Timestamp) -> Option<&PhaseView> {
    let phases = tour.phases.iter().filter(|it| it.state != PhaseState::Ended);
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
