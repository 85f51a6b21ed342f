//! The table of the sources that have sold the most tickets of a tour.

use api_types::tour_live::LiveTour;
use locale::format::fill;
use web::shop::Language;
use web::shop::format::number;

use crate::organizer::live::bar::Bar;
use crate::texts::TourLiveTexts;

/// If there are more sources, the last of these lines adds up the rest.
const LINES_MAX: usize = 5;

pub struct SourceLine {
    pub name: String,
    /// Whether the line is about one source.
    pub is_named: bool,
    pub bar: Bar,
    /// Empty for the orders without a source.
    pub visits: String,
    pub tickets: String,
}

impl SourceLine {
    pub fn all(language: Language, tour: &LiveTour) -> Vec<Self> {
        let u = TourLiveTexts::of(language);
        let named = match tour.sources.len() {
            count @ ..=LINES_MAX => count,
            _ => LINES_MAX - 1,
        };
        let (first, rest) = tour.sources.split_at(named);
        let first = first.iter().map(|it| (it.name.clone(), Some(it.visits), it.tickets));
        let mut lines: Vec<_> = first.collect();
        if !rest.is_empty() {
            let visits = rest.iter().map(|it| it.visits).fold(0, u64::saturating_add);
            let name = fill(u.more_sources, &[&number(language, rest.len() as u64)]);
            lines.push((name, Some(visits), rest.iter().map(|it| it.tickets).sum()));
        }
        lines.push((u.no_source.to_owned(), None, tour.without_source));
        let most = lines.iter().map(|it| it.2).max().unwrap_or(0);
        let lines = lines.into_iter().enumerate();
        let lines = lines.map(|(position, (name, visits, tickets))| Self {
            name,
            is_named: position < named,
            bar: Bar::new(most, [(visits.map_or("outside", |_| "own"), tickets)], None),
            visits: visits.map_or(String::new(), |it| number(language, it)),
            tickets: number(language, tickets),
        });
        lines.collect()
    }
}
