//! The prices of a tour. Nights with the same venue and prices share a fold.

use api_types::events::{EventView, SaleState};
use api_types::tours::{ListedPrice, NightView, TourView};
use api_types::translations::Translations;
use askama::Template;

use super::nights::{place, start, upcoming};
use crate::shop::categories::letter;
use crate::shop::format::ticket_price;
use crate::shop::pages::sale_summary::prices as prices_between;
use crate::shop::texts::fill;
use crate::shop::{Language, Visitor};
use crate::texts::PageTexts;

/// Of the dates that tell two folds of one venue apart, this many are named.
const NAMED_DATES_MAX: usize = 3;

#[derive(Template)]
#[template(path = "shop/tour_prices.html")]
pub struct PriceFolds {
    t: &'static PageTexts,
    folds: Vec<Fold>,
    is_free: bool,
}

struct Fold {
    place: String,
    /// Empty if the venue has no other fold.
    dates: String,
    range: String,
    /// Letter, name and price of each category.
    lines: Vec<(&'static str, String, String)>,
}

impl PriceFolds {
    pub fn of(visitor: &Visitor, first: &EventView, tour: &TourView) -> Self {
        let (language, currency) = (visitor.language, first.currency.as_str());
        let nights = upcoming(tour, visitor.shop.now());
        let nights = nights.filter(|it| it.price_list.is_some() && it.sale() != SaleState::Cancelled);
        let mut groups: Vec<(String, Vec<&NightView>)> = Vec::new();
        for night in nights {
            let own = place(night);
            let known =
                (groups.iter_mut()).find(|(place, nights)| *place == own && nights[0].price_list == night.price_list);
            match known {
                Some((_, nights)) => nights.push(night),
                None => groups.push((own, vec![night])),
            }
        }
        let fold = |(place, nights): &(String, Vec<&NightView>)| {
            let prices = tour.prices_of(nights[0]);
            let line = |it: &ListedPrice| {
                let price = ticket_price(language, it.price, currency);
                (letter(it.zone), name(language, it), price)
            };
            Fold {
                place: place.clone(),
                dates: match groups.iter().filter(|(other, _)| other == place).count() {
                    1 => String::new(),
                    _ => dates(language, nights),
                },
                range: range(prices).map_or(String::new(), |it| prices_between(language, it, currency)),
                lines: prices.iter().map(line).collect(),
            }
        };
        let mut prices = tour.price_lists.iter().flat_map(|it| &it.categories);
        Self {
            t: PageTexts::of(language),
            folds: groups.iter().map(fold).collect(),
            is_free: prices.all(|it| it.price == 0),
        }
    }
}

/// The lowest and the highest price; `None` without any.
pub fn range(prices: &[ListedPrice]) -> Option<[u64; 2]> {
    let amounts = || prices.iter().map(|it| it.price);
    Some([amounts().min()?, amounts().max()?])
}

fn name(language: Language, category: &ListedPrice) -> String {
    let mut names = category.names.join(", ");
    Translations::replace(&category.translations, language, &mut names);
    and_more(language, names, category.unnamed as usize)
}

fn dates(language: Language, nights: &[&NightView]) -> String {
    let named = nights
        .iter()
        .take(NAMED_DATES_MAX)
        .map(|night| start(night).map_or_else(|| night.name.clone(), |it| it.short_day_of_month(language)));
    let more = nights.len().saturating_sub(NAMED_DATES_MAX);
    and_more(language, Vec::from_iter(named).join(", "), more)
}

fn and_more(language: Language, named: String, more: usize) -> String {
    match more {
        0 => named,
        _ => fill(PageTexts::of(language).and_more, &[&named, &more.to_string()]),
    }
}
