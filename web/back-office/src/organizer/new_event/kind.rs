//! The four kinds of a new event. A kind only decides what the first draft contains, and is not stored.

use crate::organizer::form_state::FormState;
use crate::texts::OrganizerTexts;

#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Kind {
    Date,
    Dates,
    Tour,
    Festival,
}

impl Kind {
    const ALL: [Self; 4] = [Self::Date, Self::Dates, Self::Tour, Self::Festival];

    /// The chosen kind, by default one date.
    pub fn of(input: &FormState) -> Self {
        let chosen = Self::ALL.into_iter().find(|it| input.is("kind", it.value()));
        chosen.unwrap_or(Self::Date)
    }

    /// Its value in the form and in the query.
    pub fn value(self) -> &'static str {
        match self {
            Self::Date => "date",
            Self::Dates => "dates",
            Self::Tour => "tour",
            Self::Festival => "festival",
        }
    }
}

/// A kind as a page offers it.
pub struct KindCard {
    pub value: &'static str,
    pub name: &'static str,
    pub more: &'static str,
}

impl OrganizerTexts {
    pub fn event_kinds(&self) -> [KindCard; 4] {
        Kind::ALL.map(|kind| {
            let (name, more) = match kind {
                Kind::Date => (self.kind_date, self.kind_date_more),
                Kind::Dates => (self.kind_dates, self.kind_dates_more),
                Kind::Tour => (self.kind_tour, self.kind_tour_more),
                Kind::Festival => (self.kind_festival, self.kind_festival_more),
            };
            let value = kind.value();
            KindCard { value, name, more }
        })
    }
}
