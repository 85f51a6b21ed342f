//! The live figures of a festival, which is an event with days.
//!
//! | module | contents |
//! |---|---|
//! | `days` | a card for each day |
//! | `history` | the chart of tickets by product |
//! | `products` | the tables of tickets, tiers and extras |

mod days;
mod history;
mod products;

use api_types::events::SaleState;
use api_types::festival::{FestivalFigures, ProductFigures};
use api_types::gauge::Gauge;
use api_types::live::{CategoryView, LiveSale};
use catalogue::text;
use locale::format::{LocalTime, fill};
use web::shop::Language;
use web::shop::categories::letter;
use web::shop::format::number;

use self::days::DayCard;
use self::history::History;
pub use self::history::Range;
use self::products::Products;
use super::tables;
use crate::texts::{FestivalFigureTexts, OrganizerTexts};

pub struct Festival {
    pub f: &'static FestivalFigureTexts,
    pub headline: String,
    pub on_sale_since: String,
    pub sold: String,
    pub days: Vec<DayCard>,
    pub history: History,
    pub products: Products,
}

/// A category of seats or an area with tickets.
struct Ticket<'a> {
    /// The position among the sale's categories.
    index: usize,
    letter: &'static str,
    name: String,
    category: &'a CategoryView,
    figures: &'a ProductFigures,
}

/// The figures of a festival, and the language in which they are shown.
struct Source<'a> {
    language: Language,
    live: &'a LiveSale,
    figures: &'a FestivalFigures,
    tickets: Vec<Ticket<'a>>,
}

impl Festival {
    /// `None` for an event without days.
    pub fn of(language: Language, live: &LiveSale, range: Range) -> Option<Self> {
        let (f, figures) = (FestivalFigureTexts::of(language), live.festival.as_ref()?);
        let tickets = live.categories.iter().zip(&figures.tickets).enumerate();
        let tickets = tickets.map(|(index, (category, figures))| Ticket {
            index,
            letter: letter(category.zone),
            name: tables::name(category),
            category,
            figures,
        });
        let source = Source {
            language,
            live,
            figures,
            tickets: tickets.collect(),
        };
        let year = source.local(&live.at).civil_date().year();
        let opened = source.local(&live.opens_at).day_of_month(language, year);
        Some(Self {
            f,
            headline: source.headline(),
            on_sale_since: fill(f.on_sale_since, &[&opened]),
            sold: source.number(live.counts.sold),
            days: DayCard::all(&source),
            history: History::new(&source, range),
            products: Products::new(&source),
        })
    }
}

impl Source<'_> {
    fn number(&self, value: u64) -> String {
        number(self.language, value)
    }

    /// An RFC 3339 time at the venue.
    fn local(&self, at: &str) -> LocalTime {
        let zone = self.live.time_zone.as_deref().unwrap_or_default();
        LocalTime::new(text::parse_time(at).unwrap_or_default(), zone)
    }

    /// The fullest day while tickets are sold and it is nearly full, and otherwise the number of tickets.
    fn headline(&self) -> String {
        let f = FestivalFigureTexts::of(self.language);
        let fullest = Gauge::fullest(self.figures.days.iter().map(|it| &it.gauge));
        match (self.live.sale(), fullest.filter(|it| it.is_nearly_full())) {
            (SaleState::SoldOut, _) => OrganizerTexts::of(self.language).sold_out.to_owned(),
            (SaleState::Open, Some(gauge)) => {
                let day = gauge.day.as_deref().unwrap_or_default();
                match gauge.available + gauge.held {
                    0 => fill(f.day_sold_out, &[day]),
                    _ => fill(f.day_has_left, &[day, &self.number(gauge.available)]),
                }
            }
            _ => fill(f.tickets_sold, &[&self.number(self.live.counts.sold)]),
        }
    }
}

/// `part` as a percentage of `all`, for an attribute of a bar.
fn width(part: u64, all: u64) -> String {
    format!("{:.1}%", part.min(all) as f64 * 100.0 / all.max(1) as f64)
}
