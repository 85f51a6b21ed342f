//! The nights of a tour with their states and lowest prices, for its page and for the choice after admission.

use api_types::events::{EventView, SaleState, public_path};
use api_types::tours::{NightView, PhaseState, PhaseView, TourView};
use askama::Template;
use catalogue::text;
use ledger::Timestamp;
use locale::format::{LocalTime, month};

use super::prices;
use super::purchases::UnpaidOrder;
use super::sale::Sale;
use crate::shop::format::ticket_price;
use crate::shop::pages::phases::{available, has_passed};
use crate::shop::pages::sale_summary::FEW;
use crate::shop::texts::fill;
use crate::shop::{Language, Visitor};
use crate::texts::{PageTexts, TourTexts};

/// A longer list has the months as headings, and is folded on the tour's page.
const UNFOLDED_MAX: usize = 8;

#[derive(Template)]
#[template(path = "shop/nights.html")]
pub struct NightList {
    /// Of the months' headings.
    level: u8,
    shown: Vec<NightLine>,
    folded: Vec<NightLine>,
    /// The text that opens the fold.
    more: String,
    /// The words before and after the lowest of several prices.
    from: (String, String),
}

struct NightLine {
    /// Empty unless a heading precedes the night.
    month: String,
    /// `None` if the night cannot be chosen.
    path: Option<String>,
    /// Empty if the night has no date, as `time`.
    day: String,
    time: String,
    place: String,
    state: String,
    /// The number of seats if there are only a few, or else 0.
    dots: u64,
    is_gone: bool,
    /// Empty if it is not shown.
    price: String,
    has_higher_prices: bool,
}

/// The sale whose seats a list counts.
#[derive(Clone, Copy)]
pub enum Stock<'a> {
    Phase(&'a PhaseView),
    Own,
    /// No sale is open, so the list has only prices.
    Hidden,
}

impl<'a> Stock<'a> {
    pub fn of(sale: Sale<'a>, now: Timestamp) -> Self {
        match sale {
            Sale::Phase(phase) if has_passed(&phase.opens_at, now) => Self::Phase(phase),
            Sale::Own => Self::Own,
            _ => Self::Hidden,
        }
    }

    /// The seats that can be bought, or `None` before the sale. The error is the text that says why there are none.
    pub fn seats(self, language: Language, night: &NightView) -> Result<Option<u64>, &'static str> {
        let (t, r) = (PageTexts::of(language), TourTexts::of(language));
        let some = |seats, none| {
            if seats > 0 { Ok(Some(seats)) } else { Err(none) }
        };
        match (night.sale(), self) {
            (SaleState::SoldOut, _) => Err(t.sold_out),
            (SaleState::Paused, _) => Err(t.paused),
            (SaleState::Closed, _) => Err(t.closed),
            (SaleState::Cancelled, _) => Err(t.event_cancelled),
            (_, Self::Phase(phase)) if phase.state == PhaseState::Paused => Err(t.paused),
            (_, Self::Phase(phase)) => some(available(phase, &night.event_id), r.none_available),
            (SaleState::Open, Self::Own) => some(night.available, t.none_free),
            _ => Ok(None),
        }
    }
}

impl NightList {
    /// Each night leads to its details. `first` is the night whose name the page has.
    pub fn overview(visitor: &Visitor, first: &EventView, tour: &TourView, stock: Stock) -> Self {
        let details = |night: &NightView, _| {
            let path = public_path(&night.event_id, night.slug.as_deref());
            Some(format!("{path}/details"))
        };
        let mut list = Self::new(visitor, first, tour, stock, &[], details);
        list.level = 3;
        list.folded = list.shown.split_off(UNFOLDED_MAX.min(list.shown.len()));
        let more = TourTexts::of(visitor.language).more_nights;
        list.more = fill(more, &[&list.folded.len().to_string()]);
        list
    }

    /// Each night of which the phase has seats leads to them. Another night leads to the buyer's unpaid order for it.
    pub fn choice(
        visitor: &Visitor,
        first: &EventView,
        tour: &TourView,
        phase: &PhaseView,
        unpaid: &[UnpaidOrder],
    ) -> Self {
        let seats = |night: &NightView, is_gone: bool| {
            let held = unpaid.iter().find(|it| it.night.event_id == night.event_id);
            if is_gone {
                held.map(|it| it.path.clone())
            } else {
                Some(format!("/e/{}/seats", night.event_id))
            }
        };
        Self::new(visitor, first, tour, Stock::Phase(phase), unpaid, seats)
    }

    /// `path` gets a night, and whether it has no seats.
    fn new(
        visitor: &Visitor,
        first: &EventView,
        tour: &TourView,
        stock: Stock,
        unpaid: &[UnpaidOrder],
        path: impl Fn(&NightView, bool) -> Option<String>,
    ) -> Self {
        let language = visitor.language;
        let (t, r) = (PageTexts::of(language), TourTexts::of(language));
        let nights = Vec::from_iter(upcoming(tour, visitor.shop.now()));
        let mut last_month = None;
        let line = |night: &&NightView| {
            let start = start(night);
            let own_month = start.as_ref().map(|it| it.civil_date().first_of_month());
            let heading = own_month.filter(|_| own_month != last_month && nights.len() > UNFOLDED_MAX);
            last_month = own_month;
            let seats = stock.seats(language, night);
            let held = unpaid.iter().find(|it| it.night.event_id == night.event_id);
            let range = prices::range(tour.prices_of(night)).filter(|_| seats.is_ok());
            NightLine {
                month: heading.map_or(String::new(), |it| {
                    format!("{} {}", month(language, it.month()), it.year())
                }),
                path: path(night, seats.is_err()),
                day: (start.as_ref()).map_or(String::new(), |it| it.short_day_of_month(language)),
                time: start.map_or(String::new(), |it| {
                    format!("{} {}", it.weekday_short(language), it.clock(language))
                }),
                place: if night.name == first.name {
                    place(night)
                } else {
                    format!("{}, {}", night.name, place(night))
                },
                state: match seats {
                    Err(why) => held.map_or(why, |it| it.state).to_owned(),
                    Ok(Some(few)) if few < FEW => fill(t.left, &[&few.to_string()]),
                    Ok(Some(_)) => r.available.to_owned(),
                    Ok(None) => String::new(),
                },
                dots: seats.ok().flatten().filter(|it| *it < FEW).unwrap_or(0),
                is_gone: seats.is_err() && held.is_none(),
                price: range.map_or(String::new(), |[min, _]| ticket_price(language, min, &first.currency)),
                has_higher_prices: range.is_some_and(|[min, max]| min < max),
            }
        };
        Self {
            level: 2,
            shown: nights.iter().map(line).collect(),
            folded: Vec::new(),
            more: String::new(),
            from: r.from_price.around(),
        }
    }
}

fn is_over(night: &NightView) -> bool {
    matches!(night.sale(), SaleState::Closed | SaleState::Cancelled)
}

/// The night whose title and picture the tour has: the first one that has not been closed or cancelled.
pub fn leading_night(tour: &TourView) -> Option<&NightView> {
    tour.nights.iter().min_by_key(|it| is_over(it))
}

/// The nights except those that have begun and sell no more.
pub fn upcoming(tour: &TourView, now: Timestamp) -> impl Iterator<Item = &NightView> {
    let has_begun = move |it: &NightView| it.starts_at.as_deref().is_some_and(|at| has_passed(at, now));
    let nights = tour.nights.iter();
    nights.filter(move |it| !(is_over(it) && has_begun(it)))
}

/// At the venue; `None` if it is not known.
pub fn start(night: &NightView) -> Option<LocalTime> {
    let at = night.starts_at.as_deref().and_then(text::parse_time)?;
    let zone = night.time_zone.as_deref().unwrap_or_default();
    Some(LocalTime::new(at, zone))
}

/// Venue and town.
pub fn place(night: &NightView) -> String {
    match &night.town {
        Some(town) => format!("{}, {town}", night.venue),
        None => night.venue.clone(),
    }
}

/// `5 nights` and `18 June to 3 July 2027`, for the upcoming nights that are not cancelled; `None` if the tour lists
/// only one. The year is left out if it is `year`.
pub fn span(visitor: &Visitor, tour: &TourView, year: i16) -> Option<(String, String)> {
    let (language, now) = (visitor.language, visitor.shop.now());
    upcoming(tour, now).nth(1)?;
    let r = TourTexts::of(language);
    let nights = Vec::from_iter(upcoming(tour, now).filter(|it| it.sale() != SaleState::Cancelled));
    let first = nights.iter().find_map(|it| start(it));
    let last = nights.iter().rev().find_map(|it| start(it));
    let dates = first.zip(last).map(|(first, last)| {
        let end = last.day_of_month(language, year);
        if first.civil_date() == last.civil_date() {
            end
        } else {
            let begin = first.day_of_month(language, last.civil_date().year());
            fill(r.many_nights, &[&begin, &end])
        }
    });
    let count = fill(r.nights, &[&nights.len().to_string()]);
    Some((count, dates.unwrap_or_default()))
}
