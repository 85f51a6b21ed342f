//! A card for each day of a festival, with the products whose tickets admit on it.

use api_types::festival::FestivalDay;
use locale::format::{fill, percent};

use super::{Source, width};
use crate::texts::{FestivalFigureTexts, OrganizerTexts};

pub struct DayCard {
    pub name: String,
    pub date: String,
    pub percent: String,
    pub sold: String,
    /// The capacity, and the reserved tickets if there are any.
    pub of_capacity: String,
    pub available: String,
    pub parts: Vec<DayPart>,
}

/// The tickets of one product.
pub struct DayPart {
    pub letter: &'static str,
    /// Position and size in the day's bar.
    pub x: String,
    pub width: String,
    pub words: String,
}

impl DayCard {
    pub(super) fn all(source: &Source<'_>) -> Vec<Self> {
        source.figures.days.iter().map(|day| Self::of(source, day)).collect()
    }

    fn of(source: &Source<'_>, day: &FestivalDay) -> Self {
        let (language, gauge) = (source.language, &day.gauge);
        let (o, f) = (OrganizerTexts::of(language), FestivalFigureTexts::of(language));
        let name = gauge.day.clone().unwrap_or_default();
        let own = source.tickets.iter().filter(|it| it.figures.days.contains(&name));
        let mut own: Vec<_> = own.filter(|it| it.category.counts.sold > 0).collect();
        // Passes come first, so that they have the same place on every day.
        own.sort_by_key(|it| (std::cmp::Reverse(it.figures.days.len()), it.category.counts.sold));
        let (mut parts, mut before) = (Vec::new(), 0);
        for ticket in own {
            let sold = ticket.category.counts.sold;
            parts.push(DayPart {
                letter: ticket.letter,
                x: width(before, gauge.capacity),
                width: width(sold, gauge.capacity),
                words: format!("{} {}", source.number(sold), ticket.name),
            });
            before += sold;
        }
        let of_capacity = fill(f.of_capacity, &[&source.number(gauge.capacity)]);
        let date = source.local(&day.starts_at);
        Self {
            name,
            date: date.day_of_month(language, date.civil_date().year()),
            percent: percent(language, gauge.percent() as u32 * 100),
            sold: source.number(gauge.sold),
            of_capacity: match gauge.held {
                0 => of_capacity,
                held => format!("{of_capacity}, {}", fill(o.held, &[&source.number(held)])),
            },
            available: fill(o.free, &[&source.number(gauge.available)]),
            parts,
        }
    }
}
