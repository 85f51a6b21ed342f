//! The nights and phases of a tour, and their public view.

use api_types::translations::Translations;
use std::sync::Arc;

use api_types::events::CountsView;
use api_types::problem::Problem;
use api_types::tours::{
    Access, BallotTerms, MemberCheck, NightCount, NightView, PhaseState, PhaseView, PriceList, TourView,
};
use base::Context;
use base::auth::{Rights, Task};
use catalogue::backend::read_catalogue;
use catalogue::{EventRecord, ListKind, PhaseAccess, text};
use ledger::events::{EventRules, NEVER, Phase, Sale};
use ledger::seats::Counts;
use ledger::{EventId, Timestamp};
use locale::format::known;
use people::HouseId;

use super::areas;
use super::browse::{counts_by_section, public_tour_id, sale_state};
use super::price_list::PriceLists;
use super::sale_state::is_over;

/// The nights and phases of a tour that are not archived, according to the local catalogue replica.
pub struct Members {
    pub tour: EventId,
    /// The tour's events, sorted by their start.
    pub nights: Vec<Arc<EventRecord>>,
    /// The tour's sale phases, sorted by their opening time.
    pub phases: Vec<Arc<EventRecord>>,
}

impl Members {
    /// Reads all nights and sale phases of the tour to which the event `record` belongs.
    pub fn of(context: &Context, record: &EventRecord) -> Self {
        let tour = record.plan.tour_id();
        let (mut phases, mut nights): (Vec<_>, Vec<_>) = read_catalogue(&*context.live().backend, |it| {
            it.tour(tour).cloned().partition(|it| it.plan.is_phase())
        });
        nights.sort_by_key(|it| (it.details.starts_at, it.created_at));
        phases.sort_by_key(|it| (it.plan.rules.opens_at, it.created_at));
        Self { tour, nights, phases }
    }

    /// The `tour_id` in answers to staff: the id of the first night, or without access to that night the public one.
    /// `record` is any member of the tour.
    pub fn id_for(&self, rights: &Rights, record: &EventRecord) -> String {
        if rights.may_at(Task::Figures, self.tour, HouseId(record.organizer)) {
            text::id(self.tour.0)
        } else {
            public_tour_id(self.tour)
        }
    }

    /// The tour's sale phases, each as its event record and its phase rules.
    pub fn terms(&self) -> impl Iterator<Item = (&Arc<EventRecord>, &Phase)> {
        let phases = self.phases.iter();
        phases.filter_map(|record| Some((record, record.plan.rules.phase()?)))
    }

    /// The API view of the tour: its nights without prices, and its phases with the seats that each can still sell.
    ///
    /// # Errors
    /// This node has no replica of a shard.
    pub fn view(&self, context: &Context, record: &EventRecord) -> Result<TourView, Problem> {
        let (context, now) = (context.live(), context.backend.now());
        let (mut nights, mut on_sale) = (Vec::new(), Vec::new());
        // As in the waiting rooms of the phases, paused nights count if no other night sells.
        let is_running = |it: &&Arc<EventRecord>| !it.plan.rules.sale.is_over() && !is_over(it, now);
        let mut running = self.nights.iter().filter(is_running);
        let are_all_paused = running.all(|it| it.plan.rules.sale == Sale::Paused);
        for night in &self.nights {
            let sections = counts_by_section(&context, night)?;
            nights.push(night_view(night, &sections, now));
            let is_selling = is_running(&night) && (are_all_paused || night.plan.rules.sale != Sale::Paused);
            on_sale.push((night, if is_selling { sections } else { Vec::new() }));
        }
        let phases = self.terms().map(|(record, phase)| {
            let has_ended = record.plan.rules.has_phase_ended(now);
            let ceiling = if has_ended { 0 } else { phase.ceiling_percent };
            let available = on_sale.iter().map(|(night, sections)| NightCount {
                event_id: text::id(night.plan.event.0),
                seats: areas::places_left(night, sections, ceiling, |section| {
                    let area = night.plan.area(section);
                    area.is_none_or(|it| it.is_public_admission() && now < it.ends_at)
                }),
            });
            phase_view(record, phase, available.collect(), now)
        });
        let any_night = self.nights.first().map_or(record, Arc::as_ref);
        Ok(TourView {
            tour_id: public_tour_id(self.tour),
            max_per_buyer: any_night.plan.rules.buyer_seats_max,
            nights,
            phases: phases.collect(),
            price_lists: Vec::new(),
        })
    }
}

/// Returns the public view of the tour that `event` belongs to. `event` is one of the tour's nights or sale phases.
///
/// Unlisted nights are omitted, except `event` itself. If that would leave no night, all nights are shown.
pub fn show(context: &Context, prices: &PriceLists, event: EventId) -> Result<TourView, Problem> {
    let record = context.event_or_phase(event)?;
    let mut members = Members::of(context, &record);
    let is_shown = |it: &Arc<EventRecord>| it.details.is_listed() || it.plan.event == event;
    if members.nights.iter().any(is_shown) {
        members.nights.retain(is_shown);
    }
    let mut tour = members.view(context, &record)?;
    let live = context.live();
    for (night, record) in tour.nights.iter_mut().zip(&members.nights) {
        let list = prices.of(&live, record)?;
        night.price_list = list.map(|list| index_in(&mut tour.price_lists, list));
    }
    Ok(tour)
}

/// The number of a section's seats that a sale phase can still sell before `ceiling_percent` of the section's seats for
/// sale are taken. Example: with 100 seats, 30 taken and a ceiling of 50 %, the result is 20. For areas, see
/// [`areas::places_left`].
pub fn available_below(section: &CountsView, ceiling_percent: u8) -> u64 {
    let counts = Counts {
        available: section.available as u32,
        sold: (section.held + section.sold) as u32,
        ..Counts::default()
    };
    counts.available_below(ceiling_percent).into()
}

pub fn time_unless_never(at: Timestamp) -> Option<String> {
    (at < NEVER).then(|| text::time(at))
}

/// Adds `list` unless an equal one is known.
fn index_in(known: &mut Vec<PriceList>, list: PriceList) -> u16 {
    let index = known.iter().position(|it| *it == list).unwrap_or_else(|| {
        known.push(list);
        known.len() - 1
    });
    index as u16
}

fn night_view(night: &EventRecord, by_section: &[CountsView], now: Timestamp) -> NightView {
    let counts = areas::total(night, by_section, now);
    let (rules, details) = (&night.plan.rules, &night.details);
    let own_sale_at = match rules.sale {
        // A night that was opened early waits only for the phases.
        Sale::Open if now < rules.phases_until() => rules.phases_until(),
        _ => rules.opens_at.max(rules.phases_until()),
    };
    NightView {
        event_id: text::id(night.plan.event.0),
        slug: details.slug().map(str::to_owned),
        name: night.name.clone(),
        translations: Translations::of_text(&details.translations, &night.name),
        venue: night.venue.clone(),
        town: known(&details.town),
        starts_at: details.starts_at.map(text::time),
        time_zone: known(&details.time_zone),
        sale: sale_state(night, now, &counts, by_section).into(),
        own_sale_at: time_unless_never(own_sale_at),
        available: counts.available,
        price_list: None,
    }
}

pub fn access_of(record: &EventRecord) -> Access {
    match &record.details.access {
        None => Access::Everybody,
        Some(PhaseAccess::SharedCode(_)) => Access::SharedCode,
        Some(PhaseAccess::GeneratedCodes { .. }) => Access::GeneratedCodes,
        Some(PhaseAccess::List { kind, .. }) => match kind {
            ListKind::Codes => Access::ListedCodes,
            ListKind::MemberNumbers => Access::MemberNumbers,
            ListKind::Emails => Access::EmailAddresses,
        },
    }
}

fn check_view(check: catalogue::MemberCheck) -> MemberCheck {
    match check {
        catalogue::MemberCheck::Email => MemberCheck::Email,
        catalogue::MemberCheck::Surname => MemberCheck::Surname,
        catalogue::MemberCheck::Postcode => MemberCheck::Postcode,
    }
}

fn phase_view(record: &EventRecord, phase: &Phase, available: Vec<NightCount>, now: Timestamp) -> PhaseView {
    let rules = &record.plan.rules;
    PhaseView {
        phase_id: text::id(record.plan.event.0),
        number: phase.number,
        name: record.name.clone(),
        opens_at: text::time(rules.opens_at),
        ends_at: time_unless_never(phase.ends_at),
        state: phase_state(rules, now),
        access: access_of(record),
        member_checks: record.details.member_checks().into_iter().map(check_view).collect(),
        ballot: phase.ballot.map(|ballot| BallotTerms {
            closes_at: text::time(ballot.closes_at),
            winners: ballot.winners,
        }),
        verify_at_turn: rules.verifies_at_turn(),
        ceiling_percent: phase.ceiling_percent,
        available,
    }
}

fn phase_state(rules: &EventRules, now: Timestamp) -> PhaseState {
    match rules.ballot() {
        _ if rules.has_phase_ended(now) => PhaseState::Ended,
        _ if rules.sale == Sale::Paused => PhaseState::Paused,
        _ if now >= rules.opens_at => PhaseState::Open,
        Some(ballot) if now >= ballot.closes_at => PhaseState::RegistrationClosed,
        _ => PhaseState::Scheduled,
    }
}
