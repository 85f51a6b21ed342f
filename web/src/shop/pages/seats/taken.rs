//! Seats to offer when the chosen ones were taken a moment ago, or cannot be chosen: as many as were asked for, at one
//! tap.

use std::collections::{BTreeMap, BTreeSet};

use api_types::events::EventView;
use api_types::halls::PlaceView;
use api_types::problem::Code;
use catalogue::seat_ids::parse_seat_id;

use crate::shop::format::ticket_price;
use crate::shop::places::names;
use crate::shop::texts::fill;
use crate::shop::{Form, Language, Refusal, Shop, places};
use crate::texts::PageTexts;

pub struct Instead {
    pub seats: Vec<String>,
    /// Names the seats and their price.
    pub text: String,
    /// The idempotency key of the new order.
    pub key: String,
}

/// The seats that the API's refusal offers. `None` if it names too few.
pub fn instead(shop: &Shop, language: Language, event: &EventView, form: &Form, refusal: &Refusal) -> Option<Instead> {
    let count = form.all("seat").count();
    let offered = refusal.members.get("available_alternatives")?.as_array()?;
    let offered: Vec<&str> = offered.iter().filter_map(|id| id.as_str()).collect();
    let seats = choose(&offered, count)?;
    let t = PageTexts::of(language);
    let places = seats.iter().map(|id| places::of_seat(shop, event, id));
    let places: Vec<PlaceView> = places.collect::<Option<_>>()?;
    let prices = seats.iter().map(|id| {
        let (section, ..) = parse_seat_id(id)?;
        let mut sections = event.sections.iter();
        Some(sections.find(|known| known.name == section)?.price)
    });
    let prices: BTreeSet<u64> = prices.collect::<Option<_>>()?;
    let names = names(t, &places);
    let described = match prices.first() {
        Some(each) if prices.len() == 1 => {
            fill(t.seats_each, &[&names, &ticket_price(language, *each, &event.currency)])
        }
        _ => names,
    };
    let text = if refusal.is(Code::SINGLE_SEAT_LEFT) {
        t.instead
    } else {
        t.free_instead
    };
    Some(Instead {
        seats: seats.iter().map(|id| (*id).to_owned()).collect(),
        text: fill(text, &[&described]),
        key: shop.new_key(),
    })
}

/// `count` neighbours if there are some, and otherwise the first ones, which are nearest to the seats that were taken.
pub fn choose<'a>(offered: &[&'a str], count: usize) -> Option<Vec<&'a str>> {
    if count == 0 || offered.len() < count {
        return None;
    }
    let mut by_row: BTreeMap<(&str, u16), Vec<(u16, &str)>> = BTreeMap::new();
    for id in offered {
        let (section, row, number) = parse_seat_id(id)?;
        by_row.entry((section, row)).or_default().push((number, id));
    }
    let is_run = |window: &&[(u16, &str)]| usize::from(window[count - 1].0 - window[0].0) == count - 1;
    by_row.values_mut().for_each(|seats| seats.sort_unstable());
    let runs = by_row.values().flat_map(|seats| seats.windows(count).filter(is_run));
    // The run with the nearest seat; of two such runs the one whose other seats are nearer.
    let distances = |run: &&[(u16, &'a str)]| {
        let distance = |id: &str| offered.iter().position(|known| *known == id);
        let mut all: Vec<_> = run.iter().map(|(_, id)| distance(id)).collect();
        all.sort_unstable();
        all
    };
    let run = runs.min_by_key(distances);
    let run = run.map(|run| run.iter().map(|(_, id)| *id).collect());
    Some(run.unwrap_or_else(|| offered[..count].to_vec()))
}
