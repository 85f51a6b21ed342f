//! The sections of an event in a hall with a plan.

use std::collections::{BTreeMap, BTreeSet};

use api_types::events::{CategoryPrice, HeldBack, PRICE_MAX};
use api_types::problem::{FieldCause, Problem};
use base::input::at_most;
use charts::{Chair, Hall, Places, Section};
use ledger::events::{Grid, Layout};
use ledger::limits::SECTIONS_PER_EVENT_MAX;
use ledger::{Money, SeatNo};

use super::request::ValidSection;

/// Seats, rows and blocks that `held_back` names: all seats of the largest stadiums.
const HELD_BACK_MAX: usize = 150_000;

/// No block or row of a hall has a longer name.
const NAME_BYTES_MAX: usize = 1_000;

/// Block, row and seat; `None` stands for all.
type Selection<'a> = (&'a str, Option<&'a str>, Option<&'a str>);

fn selections_of(back: &HeldBack) -> impl Iterator<Item = Selection<'_>> {
    let listed = back.seats.iter().flatten().map(|seat| Some(seat.as_str()));
    let seats = listed.chain(back.seats.is_none().then_some(None));
    seats.map(|seat| (back.block.as_str(), back.row.as_deref(), seat))
}

/// Sections with their prices, in the order of the hall.
///
/// # Errors
/// A category without a price (each is named by its key or its name), a price for no category, or a seat that the hall
/// does not have.
pub(crate) fn sections(
    hall: &Hall,
    prices: &BTreeMap<String, CategoryPrice>,
    types: usize,
    held_back: &[HeldBack],
) -> Result<Vec<(String, ValidSection)>, Problem> {
    if hall.sections.len() > SECTIONS_PER_EVENT_MAX {
        let detail = format!(
            "this hall has {} sections; an event has at most {SECTIONS_PER_EVENT_MAX}",
            hall.sections.len()
        );
        return Err(Problem::field("chart", detail));
    }
    at_most("prices", prices.len(), SECTIONS_PER_EVENT_MAX)?;
    let seats = held_back.iter().map(|held| selections_of(held).count());
    at_most("held_back", seats.sum(), HELD_BACK_MAX)?;
    // Both names are compared for each of the entry's seats.
    let is_long = |held: &HeldBack| held.block.len().max(held.row.as_ref().map_or(0, String::len)) > NAME_BYTES_MAX;
    if let Some(at) = held_back.iter().position(is_long) {
        return Err(no_such_seats(at));
    }
    let known = |name: &String| hall.categories.iter().any(|category| category.is_called(name));
    if let Some(key) = prices.keys().find(|key| !known(key)) {
        let describe = |category: &charts::Category| format!("{} ({})", category.key, category.name);
        let known = hall.categories.iter().map(describe).collect();
        return Err(Problem::invalid(
            format!("prices.{key}"),
            FieldCause::CategoryUnknown { known },
        ));
    }
    let used: BTreeSet<u8> = hall.sections.iter().map(|section| section.category).collect();
    let mut by_category = BTreeMap::new();
    for number in used {
        let category = &hall.categories[usize::from(number)];
        let field = format!("prices.{}", category.key);
        let price = prices.iter().find(|(name, _)| category.is_called(name));
        let price = price.map(|(_, price)| price);
        let missing = || {
            Problem::invalid(
                &*field,
                FieldCause::PriceMissing {
                    category: category.name.clone(),
                },
            )
        };
        let prices = match price.ok_or_else(missing)? {
            CategoryPrice::One(price) => vec![Money(price.0); types],
            CategoryPrice::ByType(prices) if prices.len() == types => {
                prices.iter().map(|price| Money(price.0)).collect()
            }
            CategoryPrice::ByType(_) => {
                return Err(Problem::field(
                    field,
                    format!("{types} prices, one for each ticket type"),
                ));
            }
        };
        if prices.iter().any(|price| *price > Money(PRICE_MAX)) {
            return Err(Problem::field(field, format!("at most {PRICE_MAX}")));
        }
        by_category.insert(number, prices);
    }
    let amounts: BTreeSet<Money> = by_category.values().map(|prices| prices[0]).collect();
    // An index, because a hall has up to 750,000 chairs and a request as many selections.
    let selections = held_back.iter().flat_map(selections_of);
    let mut positions = BTreeMap::new();
    for selection in selections {
        let next = positions.len();
        positions.entry(selection).or_insert(next);
    }
    let blocks: BTreeSet<&str> = held_back.iter().map(|held| &*held.block).collect();
    let mut found = vec![false; positions.len()];
    let numbered = hall.sections.iter().zip(hall.best_seats());
    let sections = numbered.map(|(section, best)| {
        let prices = &by_category[&section.category];
        let layout = match &section.places {
            Places::Standing { capacity } => Layout::Standing { capacity: *capacity },
            Places::Seated { rows, seats_per_row } => {
                let block = hall.block_of(section).name.as_str();
                let has_selections = blocks.contains(block);
                let is_held_back = |row: u16, chair: &Chair| {
                    let (row, seat) = (Some(&*rows[usize::from(row)].label), Some(&*chair.number));
                    let mut is_meant = false;
                    let ways = [(None, None), (row, None), (None, seat), (row, seat)];
                    for (row, seat) in ways.into_iter().filter(|_| has_selections) {
                        if let Some(at) = positions.get(&(block, row, seat)) {
                            found[*at] = true;
                            is_meant = true;
                        }
                    }
                    is_meant
                };
                let rows = rows.len() as u16;
                Layout::Seated(Grid {
                    best_row: best.row,
                    behind: best.behind,
                    ..grid(section, rows, *seats_per_row, is_held_back)
                })
            }
        };
        let valid = ValidSection {
            layout,
            price: prices[0],
            // Categories are in the order in which a file happens to name them, so the price decides.
            tier: amounts.iter().filter(|other| **other > prices[0]).count() as u16,
            type_prices: prices[1..].to_vec(),
        };
        (section.name.clone(), valid)
    });
    let sections = sections.collect();
    let is_found = |held: &HeldBack| selections_of(held).any(|selection| found[positions[&selection]]);
    match held_back.iter().position(|held| !is_found(held)) {
        None => Ok(sections),
        Some(at) => Err(no_such_seats(at)),
    }
}

fn no_such_seats(at: usize) -> Problem {
    let detail = "the hall has no such seats; write them as they are painted";
    Problem::field(format!("held_back[{at}]"), detail)
}

fn grid(section: &Section, rows: u16, seats_per_row: u16, mut is_held_back: impl FnMut(u16, &Chair) -> bool) -> Grid {
    let mut grid = Grid {
        rows,
        seats_per_row,
        ..Grid::default()
    };
    let cell = |row: u16, column: u16| SeatNo(row * seats_per_row + column);
    let mut next = 0;
    for (row, chair) in section.chairs() {
        let seat = cell(row, chair.column);
        grid.absent.extend((next..seat.0).map(SeatNo));
        next = seat.0 + 1;
        if is_held_back(row, chair) {
            grid.blocked.push(seat);
        }
        if chair.is_wheelchair_place() {
            grid.accessible.push(seat);
        }
    }
    grid.absent.extend((next..rows * seats_per_row).map(SeatNo));
    grid
}
