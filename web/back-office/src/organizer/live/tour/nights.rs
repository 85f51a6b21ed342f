//! The table of a tour's nights, with a bar of the tickets that each phase has sold.

use std::collections::BTreeMap;

use api_types::events::SaleState;
use api_types::tour_live::{LiveNight, LivePhase, LiveTour};
use api_types::tours::PhaseState;
use ledger::events::ALL_PERCENT;
use locale::format::{LocalTime, fill, month, signed_price};
use web::shop::Language;
use web::shop::format::number;

use crate::organizer::live::bar::Bar;
use crate::organizer::live::words::{Times, parse};
use crate::texts::{LiveTexts, OrganizerTexts, TourLiveTexts};

/// More nights are folded by month.
const UNFOLDED_MAX: usize = 20;

pub struct Nights {
    /// The class of each part of the bars, with its label.
    pub legend: Vec<(&'static str, String)>,
    /// The heading of the column of available seats.
    pub available: &'static str,
    /// A single one without a name if the nights are not folded.
    pub months: Vec<Month>,
    pub total: Figures,
}

pub struct Month {
    pub name: String,
    pub total: Figures,
    pub lines: Vec<NightLine>,
}

pub struct NightLine {
    pub id: String,
    pub date: String,
    pub place: String,
    pub bar: Bar,
    pub figures: Figures,
}

/// Of one night or of several.
pub struct Figures {
    pub sold: String,
    pub capacity: String,
    /// A number, or the word that says why there is none.
    pub available: String,
    pub has_available: bool,
    /// An amount for each currency.
    pub income: Vec<String>,
}

/// A night with what follows from the selected phase.
struct Night<'a> {
    live: &'a LiveNight,
    start: Option<LocalTime>,
    /// Empty if the nights are not folded.
    month: String,
    available: u64,
    /// Tickets of the selected phase, of the other phases, and of none.
    own: u64,
    others: u64,
    outside: u64,
}

impl<'a> Night<'a> {
    fn all(language: Language, tour: &'a LiveTour, selected: Option<&LivePhase>) -> Vec<Self> {
        let running = selected.filter(|it| it.phase.state != PhaseState::Ended);
        let night = |(position, live): (usize, &'a LiveNight)| {
            let sold_in = |phase: &LivePhase| phase.sold.get(position).copied().unwrap_or(0);
            let in_phases: u64 = tour.phases.iter().map(sold_in).sum();
            let own = selected.map_or(live.counts.sold, sold_in);
            let zone = live.night.time_zone.as_deref().unwrap_or_default();
            let start = live.night.starts_at.as_deref();
            let start = start.map(|at| LocalTime::new(parse(at), zone));
            Self {
                live,
                month: match start.as_ref().map(LocalTime::civil_date) {
                    _ if tour.nights.len() <= UNFOLDED_MAX => String::new(),
                    Some(date) => format!("{} {}", month(language, date.month()), date.year()),
                    None => TourLiveTexts::of(language).without_date.to_owned(),
                },
                start,
                available: match (running, live.night.sale()) {
                    (Some(it), _) => it.phase.available.get(position).map_or(0, |it| it.seats),
                    (None, SaleState::Open | SaleState::Scheduled) => live.counts.available,
                    (None, _) => 0,
                },
                own,
                others: in_phases.saturating_sub(own),
                outside: live.counts.sold.saturating_sub(in_phases.max(own)),
            }
        };
        tour.nights.iter().enumerate().map(night).collect()
    }

    /// The seats that are not blocked. A cancelled night has none.
    fn for_sale(&self) -> u64 {
        let counts = &self.live.counts;
        match self.live.night.sale() {
            SaleState::Cancelled => 0,
            _ => counts.capacity.saturating_sub(counts.blocked),
        }
    }

    fn line(&self, times: &Times<'_>, limit: Option<u8>) -> NightLine {
        let (language, night) = (times.language, &self.live.night);
        let (o, u) = (OrganizerTexts::of(language), TourLiveTexts::of(language));
        let parts = [
            ("outside", self.outside),
            ("others", self.others),
            ("own", self.own),
            ("reserved", self.live.counts.held),
        ];
        let mut figures = Figures::of(language, std::slice::from_ref(self));
        figures.available = match night.sale() {
            SaleState::Paused => o.paused.to_owned(),
            SaleState::Closed => o.closed.to_owned(),
            SaleState::Cancelled => o.cancelled.to_owned(),
            SaleState::Scheduled | SaleState::Open | SaleState::SoldOut => figures.available,
        };
        NightLine {
            id: night.event_id.clone(),
            date: match &self.start {
                Some(start) => start.short_date(language, times.year()),
                None => u.without_date.to_owned(),
            },
            place: night.town.as_ref().unwrap_or(&night.venue).clone(),
            bar: Bar::new(self.for_sale(), parts, limit),
            figures,
        }
    }
}

impl Nights {
    pub fn of(times: &Times<'_>, tour: &LiveTour, selected: Option<&LivePhase>) -> Self {
        let (language, u) = (times.language, TourLiveTexts::of(times.language));
        let running = selected.filter(|it| it.phase.state != PhaseState::Ended);
        let limit = running.map(|it| it.phase.ceiling_percent);
        let limit = limit.filter(|it| *it < ALL_PERCENT);
        let nights = Night::all(language, tour, selected);
        let months = nights.chunk_by(|one, next| one.month == next.month);
        let months = months.map(|nights| Month {
            name: nights[0].month.clone(),
            total: Figures::of(language, nights),
            lines: nights.iter().map(|it| it.line(times, limit)).collect(),
        });
        let has_outside = nights.iter().any(|it| it.outside > 0);
        let mut legend = Vec::from_iter(has_outside.then(|| ("outside", u.outside_phases.to_owned())));
        legend.extend(phase_legend(language, tour, selected));
        legend.extend(limit.map(|_| ("limit", u.phase_limit.to_owned())));
        Self {
            legend,
            available: match running.map(|it| it.phase.state) {
                Some(PhaseState::Open) => u.available_now,
                _ => u.available,
            },
            months: months.collect(),
            total: Figures::of(language, &nights),
        }
    }
}

fn phase_legend(language: Language, tour: &LiveTour, selected: Option<&LivePhase>) -> Vec<(&'static str, String)> {
    let (l, u) = (LiveTexts::of(language), TourLiveTexts::of(language));
    let others = tour.phases.iter().filter(|it| {
        selected.is_some_and(|own| own.phase.number != it.phase.number) && it.sold.iter().any(|sold| *sold > 0)
    });
    let mut legend = match others.collect::<Vec<_>>()[..] {
        [] => Vec::new(),
        [only] => vec![("others", only.phase.name.clone())],
        _ => vec![("others", u.other_phases.to_owned())],
    };
    let own = selected.map_or(l.sold, |it| it.phase.name.as_str());
    legend.extend([("own", own.to_owned()), ("reserved", l.held.to_owned())]);
    legend
}

impl Figures {
    fn of(language: Language, nights: &[Night<'_>]) -> Self {
        let u = TourLiveTexts::of(language);
        let (mut sold, mut capacity, mut available) = (0, 0, 0);
        let mut income = BTreeMap::<&str, i64>::new();
        for night in nights {
            sold += night.live.counts.sold;
            capacity += night.for_sale();
            available += night.available;
            if let Some(own) = night.live.income {
                let sum = income.entry(night.live.currency.as_str()).or_default();
                *sum = sum.saturating_add(own);
            }
        }
        let income = income.into_iter();
        Self {
            sold: number(language, sold),
            capacity: match capacity {
                0 => String::new(),
                _ => fill(u.of_capacity, &[&number(language, capacity)]),
            },
            available: match available {
                0 => u.none.to_owned(),
                _ => number(language, available),
            },
            has_available: available > 0,
            income: income
                .map(|(currency, sum)| signed_price(language, sum.into(), currency))
                .collect(),
        }
    }
}
