//! Matching of another system's labels to the seats and standing sections of an event.
//!
//! Labels are compared as sequences of words and numbers, so `Row F, Seat 07` is `F7`. A label that fits several seats
//! matches none.

use std::collections::{BTreeMap, BTreeSet, HashMap};

use api_types::gate::Details;
use api_types::problem::Problem;
use base::halls::Places;
use catalogue::blocks::EventSeat;
use charts::formats::words;
use ledger::events::{AreaKind, Layout};
use ledger::{SeatNo, SectionNo};

/// Words that only announce a label.
const FILLERS: &str = "section block row seat reihe platz sitz rangee place siege fila asiento butaca rij stoel posto";

/// Seats sort before standing places.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Place {
    Seat(EventSeat),
    /// For an area, its oldest section.
    Standing(SectionNo),
}

impl Place {
    /// The place that an import has given to a ticket.
    pub fn of(ticket: &Details) -> Option<Self> {
        let section = SectionNo(ticket.section_index?);
        Some(match ticket.seat_index {
            Some(seat) => Self::Seat((section, SeatNo(seat))),
            None => Self::Standing(section),
        })
    }

    pub fn give_to(self, ticket: &mut Details) {
        (ticket.section_index, ticket.seat_index) = match self {
            Self::Seat((section, seat)) => (Some(section.0), Some(seat.0)),
            Self::Standing(section) => (Some(section.0), None),
        };
    }
}

/// The form in which labels are compared. It has no comma and no colon, and is its own key, so that a query can list
/// it.
pub(super) fn key(label: &str) -> String {
    let mut parts = Vec::new();
    for word in words(label) {
        let letters: Vec<char> = word.chars().collect();
        for run in letters.chunk_by(|one, next| one.is_numeric() == next.is_numeric()) {
            let zeros = run[..run.len() - 1].iter().take_while(|it| **it == '0');
            parts.push(String::from_iter(&run[zeros.count()..]));
        }
    }
    parts.retain(|part| FILLERS.split(' ').all(|filler| filler != part.as_str()));
    parts.join(" ")
}

pub(super) fn section_key(ticket: &Details) -> String {
    key(ticket.section.as_deref().unwrap_or_default())
}

/// The names of an event's sections, and the caller's choices among them.
pub(super) struct Sections {
    /// The names that people see, by key.
    pub names: BTreeMap<String, String>,
    /// Keys of `names` by the key of a list's section.
    pub chosen: BTreeMap<String, String>,
}

impl Sections {
    /// # Errors
    /// `choices` names a section that the event lacks.
    pub fn of(places: &Places<'_>, choices: Option<&str>) -> Result<Self, Problem> {
        let names = sections(places).map(|(_, _, [name, _])| (key(&name), name));
        let names: BTreeMap<String, String> = names.collect();
        let items = choices.unwrap_or_default().split(',');
        let chosen = items.filter(|item| !item.is_empty()).map(|item| {
            let keys = item.split_once(':').map(|(from, to)| (key(from), key(to)));
            keys.filter(|(_, to)| names.contains_key(to)).ok_or_else(|| {
                let detail = "a section of the list, a colon, and a section of the event";
                Problem::field("sections", detail)
            })
        });
        let chosen = chosen.collect::<Result<_, _>>()?;
        Ok(Self { names, chosen })
    }

    /// The keys under which [`find`] looks a ticket up. One that begins with a bar fits in every section.
    fn keys(&self, ticket: &Details) -> Vec<String> {
        let own = section_key(ticket);
        let section = self.chosen.get(&own).unwrap_or(&own);
        let seat = key(ticket.seat.as_deref().unwrap_or_default());
        match (section.is_empty(), seat.is_empty()) {
            (true, true) => vec!["|".to_owned()],
            (true, false) => vec![format!("|{seat}"), seat],
            // Some systems number the tickets of a standing section.
            (false, _) => vec![format!("{section} {seat}"), section.clone()],
        }
    }
}

/// The sections except donations, each with the name of its block or area, and its own. All tiers of an area have its
/// oldest section.
fn sections<'a>(places: &'a Places<'_>) -> impl Iterator<Item = (SectionNo, &'a Layout, [String; 2])> {
    let record = places.record();
    let all = (0..).map(SectionNo).zip(&record.plan.sections);
    all.filter_map(move |(section, plan)| {
        let own = record.section_name(section).to_owned();
        if let Some(area) = record.details.area_of(section) {
            let named = (area.sections().min()?, &plan.layout, [area.name.clone(), own]);
            return (area.kind != AreaKind::Donation).then_some(named);
        }
        let block = places.in_hall(section).and_then(|it| it.block);
        let block = block.unwrap_or_else(|| own.clone());
        Some((section, &plan.layout, [block, own]))
    })
}

/// The place of each ticket, if exactly one fits.
pub(super) fn find(places: &Places<'_>, known: &Sections, tickets: &[&Details]) -> Vec<Option<Place>> {
    let keys: Vec<Vec<String>> = tickets.iter().map(|it| known.keys(it)).collect();
    let wanted = keys.iter().flatten().map(|it| (it.as_str(), Vec::new()));
    let mut fitting: HashMap<&str, Vec<Place>> = wanted.collect();
    let mut add = |label: &str, place: Place| {
        // Two are as ambiguous as more.
        let found = fitting.get_mut(label);
        if let Some(found) = found.filter(|it| it.len() < 2 && !it.contains(&place)) {
            found.push(place);
        }
    };
    let has_seats = tickets.iter().any(|it| it.seat.is_some());
    let admissions = sections(places).map(|(section, ..)| section);
    let admissions = admissions.filter(|it| !places.record().plan.is_extra(*it));
    let admissions: BTreeSet<SectionNo> = admissions.collect();
    for (section, layout, names) in sections(places) {
        let names = names.map(|name| key(&name));
        let Layout::Seated(grid) = layout else {
            for name in &names {
                add(name, Place::Standing(section));
            }
            if admissions.len() == 1 && admissions.contains(&section) {
                add("|", Place::Standing(section));
            }
            continue;
        };
        let cells = usize::from(grid.rows) * usize::from(grid.seats_per_row);
        let seats = (0..=u16::MAX).take(if has_seats { cells } else { 0 });
        for seat in seats.map(SeatNo).filter(|it| grid.has_seat(*it)) {
            let (view, place) = (places.seat(section, seat), Place::Seat((section, seat)));
            let label = key(&format!("{} {}", view.row_label, view.seat_label));
            add(&format!("|{label}"), place);
            for name in &names {
                add(&format!("{name} {label}"), place);
            }
        }
    }
    let place = |keys: &Vec<String>| {
        let found = keys.iter().flat_map(|it| &fitting[it.as_str()]);
        let found: BTreeSet<Place> = found.copied().collect();
        found.first().copied().filter(|_| found.len() == 1)
    };
    keys.iter().map(place).collect()
}
