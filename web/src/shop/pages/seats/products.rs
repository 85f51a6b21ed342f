//! The list of tickets without numbered seats, or of extras: description, days, price tiers, and a quantity for each ticket type.
//!
//! A quantity's field names the tier whose price the page shows, so a buyer never gets another price without seeing it.

use std::sync::Arc;

use api_types::events::{
    Area, AreaKind, CountsView, Day, EventView, SalePeriod, SaleState, SectionView, TicketTypeView,
};
use api_types::orders::OrderView;
use api_types::problem::Code;
use askama::Template;
use catalogue::text;
use locale::format::LocalTime;

use super::choice::{Choice, field_name};
use super::wish::COUNT_MAX;
use crate::shop::areas::{
    FEW_IN_CATEGORY, is_listed, is_to_come, period, product_name, shown_tier,
};
use crate::shop::format::{number, price, ticket_price};
use crate::shop::markdown::Text;
use crate::shop::places::joined;
use crate::shop::texts::fill;
use crate::shop::{Language, Refusal};
use crate::texts::{PageTexts, ProductTexts};

/// `{{ products|safe }}` writes it into a page.
#[derive(Template)]
#[template(path = "shop/products.html")]
pub struct Products {
    lines: Vec<Product>,
}

struct Product {
    name: String,
    /// `Sold out`, or how few are left; otherwise empty.
    state: String,
    is_gone: bool,
    description: Option<Arc<Text>>,
    /// Days, conditions, tiers and the start of the sale, as sentences.
    facts: Vec<String>,
    /// That the chosen quantity has another price than the buyer saw before.
    new_price: Option<String>,
    /// That a smaller quantity is cheaper, and the address that chooses it.
    fewer: Option<(String, String)>,
    rows: Vec<Row>,
}

/// A ticket type with its price.
struct Row {
    /// Empty if the product has only one type.
    ticket_type: String,
    condition: &'static str,
    price: String,
    /// The price in minor units.
    amount: u64,
    field: String,
    /// Quantities with their labels; empty if none can be chosen.
    options: Vec<(u64, String)>,
    chosen: u64,
}

/// Content of the list.
#[derive(Clone, Copy)]
pub struct Listing<'a> {
    pub language: Language,
    pub event: &'a EventView,
    /// Names of the areas that the buyer's promo code names.
    pub unlocked: &'a [String],
    /// `None` for a list without quantities.
    pub choice: Option<&'a Choice>,
    /// The order that the choice replaces. Its places keep their tier.
    pub held: Option<&'a OrderView>,
    /// Address of the page.
    pub page: &'a str,
}

impl Products {
    pub fn is_empty(&self) -> bool {
        self.lines.is_empty()
    }

    pub fn has_quantities(&self) -> bool {
        let mut rows = self.lines.iter().flat_map(|it| &it.rows);
        rows.any(|it| !it.options.is_empty())
    }

    pub fn new_prices(&self) -> Vec<&str> {
        let lines = self.lines.iter();
        lines.filter_map(|it| it.new_price.as_deref()).collect()
    }
}

impl<'a> Listing<'a> {
    /// The ticket areas. Without numbered seats, the other standing sections come first.
    pub fn tickets(self) -> Products {
        let sections = self.event.sections.iter().filter(|it| it.area.is_none());
        let plain = (!self.event.has_seats()).then_some(sections);
        let plain = plain.into_iter().flatten();
        let mut products = self.areas(|it| !it.is_extra());
        let plain = plain.map(|it| self.product(None, it));
        products.lines.splice(..0, plain);
        products
    }

    pub fn areas(self, is_meant: impl Fn(&Area) -> bool) -> Products {
        let areas = self.event.areas.iter();
        let listed = areas.filter(|it| is_meant(it) && is_listed(it, self.unlocked));
        let lines = listed.filter_map(|area| Some(self.product(Some(area), self.tier(area)?)));
        Products {
            lines: lines.collect(),
        }
    }

    /// The sections of an area, with those of removed tiers.
    fn sections(self, name: &str) -> impl Iterator<Item = &'a SectionView> {
        let sections = self.event.sections.iter();
        sections.filter(move |it| it.area.as_ref().map_or(&it.name, |area| &area.name) == name)
    }

    /// The places that the buyer can have in a section.
    fn places(self, section: &SectionView) -> u64 {
        match period(section) {
            SalePeriod::Open => held_in(self.held, &section.name) + section.remaining(),
            SalePeriod::Scheduled | SalePeriod::Ended => held_in(self.held, &section.name),
        }
    }

    /// The chosen quantity of a product, in whichever tier: of one ticket type, or of all.
    fn chosen(self, name: &str, ticket_type: Option<usize>) -> u64 {
        let counts = self.sections(name).filter_map(|section| {
            let choice = self.choice?;
            match ticket_type {
                Some(number) => Some(choice.count_of(&section.name, number)),
                None => choice.standing.get(&section.name).copied(),
            }
        });
        counts.map(u64::from).sum()
    }

    /// The tier for the chosen quantity. If none has enough places, the one with the most.
    fn tier(self, area: &'a Area) -> Option<&'a SectionView> {
        let count = self.chosen(&area.name, None);
        let held = self
            .sections(&area.name)
            .find(|it| held_in(self.held, &it.name) > 0);
        let open = self.event.tiers_of(area).map(|(_, it)| it).chain(held);
        let open = open.filter(|it| self.places(it) > 0);
        held.filter(|it| self.places(it) >= count)
            .or_else(|| self.event.tier_for(area, count))
            .or_else(|| open.min_by_key(|it| std::cmp::Reverse(self.places(it))))
            .or_else(|| shown_tier(self.event, area))
    }

    fn product(self, area: Option<&'a Area>, section: &'a SectionView) -> Product {
        let (t, p) = (
            PageTexts::of(self.language),
            ProductTexts::of(self.language),
        );
        let name = area.map_or(&section.name, |it| &it.name);
        let places = self.places(section);
        let opens_later = period(section) == SalePeriod::Scheduled;
        Product {
            name: self.event.label(name).to_owned(),
            state: match places {
                _ if opens_later => String::new(),
                0 if period(section) == SalePeriod::Ended => t.closed.to_owned(),
                0 if self.may_return(area, name) => t.reserved.to_owned(),
                0 => t.sold_out.to_owned(),
                _ if area.is_some_and(|it| it.kind == AreaKind::Donation) => String::new(),
                few if few < FEW_IN_CATEGORY => {
                    let has_more = self.sections(name).any(|it| self.places(it) > few);
                    let left = if has_more { p.left_at_price } else { t.left };
                    fill(left, &[&number(self.language, few)])
                }
                _ => String::new(),
            },
            is_gone: places == 0 && !opens_later,
            description: area.and_then(|it| Some(Text::of(it.description.as_ref()?, 3))),
            facts: area.map_or(Vec::new(), |area| {
                let opens_at = area.opens_at.as_deref().filter(|_| opens_later);
                let facts = [
                    self.days(area),
                    area.needs_ticket.then(|| p.needs_ticket.to_owned()),
                    self.tiers(area, section),
                    opens_at.map(|at| fill(p.opens, &[&self.time(at)])),
                ];
                facts.into_iter().flatten().collect()
            }),
            new_price: self.new_price(name, section),
            fewer: area.and_then(|area| self.fewer(area, section)),
            rows: self.rows(area, name, section),
        }
    }

    /// Whether unpaid reservations hold places of a product, or of one of its days, and none of those is sold out.
    fn may_return(self, area: Option<&Area>, name: &str) -> bool {
        let is_valid = |area: &Area, day: &Day| !area.is_extra() && area.days.contains(&day.name);
        let mut is_held = self.sections(name).any(|it| it.counts.held > 0);
        let days = self.event.days.iter();
        for day in days.filter(|day| area.is_some_and(|it| is_valid(it, day))) {
            let areas = self.event.areas.iter().filter(|it| is_valid(it, day));
            let sections = areas.flat_map(|it| self.sections(&it.name));
            let counts = CountsView::total(&Vec::from_iter(sections.map(|it| it.counts)));
            if day.capacity.is_some_and(|it| counts.sold >= it.into()) {
                return false;
            }
            is_held |= counts.held > 0;
        }
        is_held && self.event.sale() == SaleState::Open
    }

    fn local(self, at: &str) -> LocalTime {
        let zone = self.event.about.time_zone.as_deref().unwrap_or_default();
        LocalTime::new(text::parse_time(at).unwrap_or_default(), zone)
    }

    fn time(self, at: &str) -> String {
        let time = self.local(at);
        time.with_zone(time.short_with_year(self.language))
    }

    fn price(self, amount: u64) -> String {
        ticket_price(self.language, amount, &self.event.currency)
    }

    /// `Valid on Friday 2 July and Saturday 3 July.`
    fn days(self, area: &Area) -> Option<String> {
        let days = self.event.days.iter();
        let days = days.filter(|it| area.days.contains(&it.name));
        let days = days.map(|it| self.local(&it.starts_at).day(self.language));
        let days = joined(PageTexts::of(self.language), &days.collect::<Vec<_>>());
        let valid_on = ProductTexts::of(self.language).valid_on;
        (!days.is_empty()).then(|| fill(valid_on, &[&days]))
    }

    /// `Early bird €99 until 1 March, then Regular €129.`
    fn tiers(self, area: &'a Area, shown: &SectionView) -> Option<String> {
        let p = ProductTexts::of(self.language);
        let tiers = self.event.tiers_of(area);
        let tiers = tiers.skip_while(|(_, it)| it.name != shown.name);
        let tiers = tiers.filter(|(_, it)| is_to_come(it));
        let parts = tiers.map(|(tier, section)| {
            let name = self.event.label(tier.name.as_deref().unwrap_or_default());
            let named = format!("{name} {}", self.price(section.price));
            let named = named.trim_start();
            match (tier.quantity, tier.until.as_deref().map(|at| self.time(at))) {
                (None, None) => named.to_owned(),
                (Some(_), None) => fill(p.tier_limited, &[named]),
                (None, Some(until)) => fill(p.tier_until, &[named, &until]),
                (Some(_), Some(until)) => fill(p.tier_limited_until, &[named, &until]),
            }
        });
        let all = parts.reduce(|first, next| fill(p.then, &[&first, &next]));
        let is_told = area.tiers.len() > 1 && is_to_come(shown);
        all.filter(|_| is_told).map(|all| format!("{all}."))
    }

    fn new_price(self, name: &str, shown: &SectionView) -> Option<String> {
        let choice = self.choice.filter(|_| self.places(shown) > 0)?;
        let mut sections = self.sections(name);
        let seen = sections.find(|it| choice.standing.contains_key(&it.name))?;
        let (old, new) = (self.price(seen.price), self.price(shown.price));
        let p = ProductTexts::of(self.language);
        (seen.name != shown.name).then(|| fill(p.new_price, &[self.event.label(name), &new, &old]))
    }

    fn fewer(self, area: &'a Area, shown: &SectionView) -> Option<(String, String)> {
        let cheaper = self.event.tier_for(area, 1)?;
        let count = u8::try_from(self.places(cheaper)).ok()?;
        if cheaper.price >= shown.price || u64::from(count) >= self.chosen(&area.name, None) {
            return None;
        }
        let mut choice = self.choice?.clone();
        let is_other = |section: &String| product_name(self.event, section) != area.name;
        choice.standing.retain(|section, _| is_other(section));
        choice.types.retain(|(section, _), _| is_other(section));
        choice.add(&cheaper.name, 0, count);
        let p = ProductTexts::of(self.language);
        let text = fill(p.fewer, &[&count.to_string(), &self.price(cheaper.price)]);
        Some((text, choice.path(self.page)))
    }

    fn rows(self, area: Option<&Area>, name: &str, section: &SectionView) -> Vec<Row> {
        let (event, p) = (self.event, ProductTexts::of(self.language));
        let extra = area.filter(|it| it.is_extra());
        let limit = match extra {
            Some(extra) => extra.max_per_order.map_or(COUNT_MAX, u16::from),
            None => event.max_per_order.min(event.max_per_buyer).min(COUNT_MAX),
        };
        let most = self.sections(name).map(|it| self.places(it)).max();
        let most = most.unwrap_or(0).min(limit.into());
        let is_donation = extra.is_some_and(|it| it.kind == AreaKind::Donation);
        let label = |count: u64| match is_donation {
            true => price(self.language, count * section.price, &event.currency),
            false => count.to_string(),
        };
        let row = |number: usize, known: Option<&TicketTypeView>, amount: u64| {
            let chosen = self.chosen(name, Some(number)).min(COUNT_MAX.into());
            let counts = (0..=most.max(chosen)).filter(|_| most > 0 && self.choice.is_some());
            Row {
                ticket_type: known.map_or(String::new(), |it| event.label(&it.name).to_owned()),
                condition: match known.is_some_and(|it| it.needs_adult) {
                    true => p.needs_adult,
                    false => "",
                },
                price: match is_donation {
                    true => fill(p.steps, &[&self.price(amount)]),
                    false => self.price(amount),
                },
                amount,
                field: field_name(&section.name, number),
                options: counts.map(|count| (count, label(count))).collect(),
                chosen,
            }
        };
        let prices = std::iter::once(&section.price).chain(&section.type_prices);
        let types = event.ticket_types.iter().zip(prices).enumerate();
        let sold = types.filter(|(number, (known, _))| {
            let is_kept = self.chosen(name, Some(*number)) > 0;
            let is_on_sale = !known.companion && !known.retired;
            extra.is_none()
                && !section.excluded_types.contains(&known.name)
                && (is_on_sale || is_kept)
        });
        let sold: Vec<_> = sold.collect();
        match sold[..] {
            [] | [(0, _)] => vec![row(0, None, section.price)],
            _ => sold
                .into_iter()
                .map(|(number, (known, amount))| row(number, Some(known), *amount))
                .collect(),
        }
    }
}

/// Takes a refused tier out of the choice for this quantity. A view can be older than the refusal, and would offer that tier again.
pub fn apply_refusal(
    event: &mut EventView,
    choice: &Choice,
    held: Option<&OrderView>,
    refusal: &Refusal,
) {
    let name = refusal.text("section");
    let refused = event.sections.iter_mut().find(|it| Some(&*it.name) == name);
    let Some(SectionView {
        name,
        area: Some(tier),
        ..
    }) = refused
    else {
        return;
    };
    if refusal.is(Code::AREA_NOT_ON_SALE) && tier.period == SalePeriod::Open {
        tier.period = SalePeriod::Ended;
    } else if refusal.members.contains_key("next_tier") {
        let wanted = choice.standing.get(name).copied().map_or(0, u64::from);
        tier.remaining = tier
            .remaining
            .min(wanted.saturating_sub(held_in(held, name) + 1));
    }
}

fn held_in(order: Option<&OrderView>, section: &str) -> u64 {
    let seats = order.into_iter().flat_map(|it| &it.seats);
    let own = seats.filter(|it| it.section() == section);
    own.map(|it| u64::from(it.ticket_count())).sum()
}
