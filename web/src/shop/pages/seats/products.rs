//! Tickets without numbered seats, and extras, as buyers see them: description, days, price tiers, and a quantity for
//! each ticket type.
//!
//! A quantity's field names the tier whose price the page shows, so a buyer never gets another price without seeing it.

use api_types::events::{
    Area, AreaKind, Audience, CountsView, Day, EventView, SalePeriod, SaleState, SectionView, TicketTypeView,
};
use api_types::orders::OrderView;
use api_types::problem::Code;
use catalogue::text;
use ledger::limits::SEATS_PER_LEG_MAX;
use locale::format::LocalTime;
use serde_json::{Value, json};

pub use super::cards::Products;
use super::cards::{Product, Row};
use super::choice::{Choice, field_name};
use super::tiers::Tiers;
use super::wish::COUNT_MAX;
use crate::shop::areas::{FEW_IN_CATEGORY, counted_name, is_listed, period, product_name, shown_tier};
use crate::shop::categories::letter;
use crate::shop::format::{number, price};
use crate::shop::markdown::Text;
use crate::shop::texts::fill;
use crate::shop::{Language, Refusal};
use crate::texts::{EntryTexts, PageTexts, ProductTexts};

/// Content of the list.
#[derive(Clone, Copy)]
pub struct Listing<'a> {
    pub language: Language,
    pub event: &'a EventView,
    /// Names of the areas that the buyer's promo code names.
    pub unlocked: &'a [String],
    /// `None` for a list without quantities.
    pub choice: Option<&'a Choice>,
    /// The order that the choice replaces. Its places keep their tier, unless an earlier one is cheaper and has enough
    /// places.
    pub held: Option<&'a OrderView>,
    /// Address of the page.
    pub page: &'a str,
}

impl<'a> Listing<'a> {
    pub fn without_quantities(language: Language, event: &'a EventView, unlocked: &'a [String]) -> Self {
        Self {
            language,
            event,
            unlocked,
            choice: None,
            held: None,
            page: "",
        }
    }

    pub fn tickets(self) -> Products {
        Products::new(self.tickets_on_offer(false))
    }

    /// The ticket areas, with those for a single day last. Without numbered seats, the other standing sections come
    /// first. A visitor who `lacks_turn` in the waiting room gets only the areas that their promo code unlocks.
    pub(super) fn tickets_on_offer(self, lacks_turn: bool) -> Vec<Product> {
        if lacks_turn {
            return self.areas(|it| !it.is_extra() && it.audience == Audience::Code);
        }
        let sections = self.event.sections.iter().filter(|it| it.area.is_none());
        let plain = (!self.event.has_seats()).then_some(sections);
        let plain = plain.into_iter().flatten().map(|it| self.product(None, it));
        let mut products: Vec<_> = plain.chain(self.areas(|it| !it.is_extra())).collect();
        products.sort_by_key(|it| it.day);
        products
    }

    pub fn extras(self) -> Products {
        let more = ProductTexts::of(self.language).more_extras;
        Products::of_extras(self.areas(Area::is_extra), |count| fill(more, &[&count.to_string()]))
    }

    fn areas(self, is_meant: impl Fn(&Area) -> bool) -> Vec<Product> {
        let areas = self.event.areas.iter();
        let listed = areas.filter(|it| is_meant(it) && is_listed(it, self.unlocked));
        let products = listed.filter_map(|area| {
            let tier = self.tier(area, self.chosen(&area.name, None))?;
            Some(self.product(Some(area), tier))
        });
        products.collect()
    }

    /// The notice about chosen products that the lists no longer offer, so that the form leaves them out.
    pub fn unavailable(self) -> Option<String> {
        let mut names = Vec::new();
        for (section, count) in &self.choice?.standing {
            let name = product_name(self.event, section);
            let area = self.event.areas.iter().find(|it| it.name == name);
            let places = self.sections(name).map(|it| self.places(it)).max();
            let is_hidden = area.is_some_and(|it| !is_listed(it, self.unlocked));
            // An address can name any section, and must not reveal a hidden one.
            if places == Some(0) && !is_hidden {
                names.push(counted_name(self.event, section, (*count).into()));
            }
        }
        let pattern = EntryTexts::of(self.language).unavailable;
        (!names.is_empty()).then(|| fill(pattern, &[&names.join(", ")]))
    }

    /// The most tickets in one order, and the words for that limit.
    pub fn ticket_limit(self) -> (u16, String) {
        let (event, p) = (self.event, ProductTexts::of(self.language));
        let (max, words) = if event.max_per_buyer <= event.max_per_order {
            (event.max_per_buyer, p.per_person)
        } else {
            (event.max_per_order, p.per_order)
        };
        (max, fill(words, &[&max.to_string()]))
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

    /// The tier for a quantity. If none has enough places, the one with the most.
    fn tier(self, area: &'a Area, count: u64) -> Option<&'a SectionView> {
        let held = self.sections(&area.name).find(|it| held_in(self.held, &it.name) > 0);
        let open = self.event.tiers_of(area).map(|(_, it)| it).chain(held);
        let open = open.filter(|it| self.places(it) > 0);
        let on_sale = self.event.tier_for(area, count);
        let is_undercut = |held: &SectionView| {
            let tiers = self.event.tiers_of(area).map(|(_, it)| it);
            let mut earlier = tiers.take_while(|it| it.name != held.name);
            on_sale.is_some_and(|new| new.price < held.price && earlier.any(|it| it.name == new.name))
        };
        held.filter(|it| self.places(it) >= count && !is_undercut(it))
            .or(on_sale)
            .or_else(|| open.min_by_key(|it| std::cmp::Reverse(self.places(it))))
            .or_else(|| shown_tier(self.event, area))
    }

    fn product(self, area: Option<&'a Area>, section: &'a SectionView) -> Product {
        let (t, p) = (PageTexts::of(self.language), ProductTexts::of(self.language));
        let name = area.map_or(&section.name, |it| &it.name);
        let places = self.places(section);
        let opens_later = period(section) == SalePeriod::Scheduled;
        let is_gone = places == 0 && !opens_later;
        let on_sale = area.filter(|_| !is_gone);
        let kind = area.map_or(AreaKind::Ticket, |it| it.kind);
        let (max, limit) = self.limit(area, name, section);
        Product {
            name: self.event.label(name).to_owned(),
            kind: match kind {
                AreaKind::Ticket => "ticket",
                AreaKind::Extra => "extra",
                AreaKind::Donation => "donation",
            },
            letter: match kind {
                AreaKind::Ticket => letter(section.zone),
                AreaKind::Extra | AreaKind::Donation => "",
            },
            day: match area.map_or(&[][..], |it| &it.days) {
                [only] => self.event.days.iter().position(|it| it.name == *only),
                _ => None,
            },
            days: area.map_or(Vec::new(), |area| self.days(area)),
            state: match places {
                _ if opens_later => String::new(),
                0 if period(section) == SalePeriod::Ended => t.closed.to_owned(),
                0 if self.may_return(area, name) => t.reserved.to_owned(),
                0 => t.sold_out.to_owned(),
                _ if kind == AreaKind::Donation => String::new(),
                few if few < FEW_IN_CATEGORY => {
                    let has_more = self.sections(name).any(|it| self.places(it) > few);
                    let left = if has_more { p.left_at_price } else { t.left };
                    fill(left, &[&number(self.language, few)])
                }
                _ => String::new(),
            },
            is_gone,
            description: on_sale.and_then(|it| Some(Text::of(it.description.as_ref()?, 3))),
            facts: on_sale.map_or(Vec::new(), |area| {
                let opens_at = area.opens_at.as_deref().filter(|_| opens_later);
                let is_donation = kind == AreaKind::Donation;
                let facts = [
                    is_donation.then(|| fill(p.steps, &[&self.price(section.price)])),
                    area.needs_ticket.then(|| p.needs_ticket.to_owned()),
                    opens_at.map(|at| fill(p.opens, &[&self.time(at)])),
                ];
                facts.into_iter().flatten().collect()
            }),
            tiers: on_sale.and_then(|area| Tiers::of(self, area, section)),
            new_price: self.new_price(name, section),
            fewer: area.and_then(|area| self.fewer(area, section)),
            tier_changes: on_sale.and_then(|area| self.tier_changes(area, max)),
            max,
            limit,
            rows: if is_gone {
                Vec::new()
            } else {
                self.rows(area, name, section, max)
            },
        }
    }

    /// The tiers of the quantities up to `max`, as JSON for `steppers.js`; `None` if they all have the same tier.
    fn tier_changes(self, area: &'a Area, max: u64) -> Option<String> {
        self.choice?;
        let counts = 0..=max;
        let mut tiers = Vec::from_iter(counts.filter_map(|it| Some((it, self.tier(area, it)?))));
        tiers.dedup_by(|later, earlier| later.1.name == earlier.1.name);
        let [(_, first), (too_many, _), ..] = tiers[..] else {
            return None;
        };
        let p = ProductTexts::of(self.language);
        let (left, old) = ((too_many - 1).to_string(), self.price(first.price));
        let changes = tiers.iter().map(|&(from, section)| {
            let rows = self.rows(Some(area), &area.name, section, 0).into_iter();
            let rows = rows
                .map(|it| json!({"type": it.ticket_type, "field": it.field, "amount": it.amount, "price": it.price}));
            let why = if section.price == first.price {
                String::new()
            } else {
                fill(p.quantity_price, &[&left, &old, &self.price(section.price)])
            };
            let name = Tiers::of(self, area, section).map_or(String::new(), |it| it.current);
            json!({"from": from, "name": name, "why": why, "rows": Vec::from_iter(rows)})
        });
        Some(Value::from_iter(changes).to_string())
    }

    /// The highest quantity of a product, and the reason for it.
    fn limit(self, area: Option<&Area>, name: &str, section: &SectionView) -> (u64, String) {
        let (t, p) = (PageTexts::of(self.language), ProductTexts::of(self.language));
        let allowed = match area.filter(|it| it.is_extra()) {
            Some(extra) => extra.max_per_order.map_or(SEATS_PER_LEG_MAX as u16, u16::from),
            None => self.ticket_limit().0,
        };
        let left = self.sections(name).map(|it| self.places(it)).max();
        match (left.unwrap_or(0), u64::from(allowed)) {
            (left, allowed) if left < allowed => (left, fill(t.left, &[&left.to_string()])),
            (_, allowed) => {
                let most = self.quantity(area, section, allowed);
                (allowed, fill(p.per_order, &[&most]))
            }
        }
    }

    /// A quantity as it is shown. That of a donation is its amount.
    fn quantity(self, area: Option<&Area>, section: &SectionView, count: u64) -> String {
        if area.is_some_and(|it| it.kind == AreaKind::Donation) {
            price(self.language, count * section.price, &self.event.currency)
        } else {
            count.to_string()
        }
    }

    /// Whether unpaid reservations hold places of a product, or of one of its days, and none of those is sold out.
    fn may_return(self, area: Option<&Area>, name: &str) -> bool {
        let is_valid = |area: &Area, day: &Day| !area.is_extra() && area.days.contains(&day.name);
        let sold: u64 = self.sections(name).map(|it| it.counts.sold).sum();
        let capacity = area.and_then(|it| it.capacity);
        if capacity.is_some_and(|it| sold >= it.into()) {
            return false;
        }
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

    pub(super) fn local(self, at: &str) -> LocalTime {
        let zone = self.event.about.time_zone.as_deref().unwrap_or_default();
        LocalTime::new(text::parse_time(at).unwrap_or_default(), zone)
    }

    pub(super) fn time(self, at: &str) -> String {
        let time = self.local(at);
        time.with_zone(time.short_with_year(self.language))
    }

    pub(super) fn price(self, amount: u64) -> String {
        match amount {
            0 => PageTexts::of(self.language).free.to_owned(),
            _ => price(self.language, amount, &self.event.currency),
        }
    }

    /// `Fri 14`, or the name of the day if another one would look the same.
    pub(super) fn day_label(self, day: &Day) -> String {
        let short = |day: &Day| {
            let at = self.local(&day.starts_at);
            let (weekday, number) = (at.weekday_short(self.language), at.civil_date().day());
            let pattern = ProductTexts::of(self.language).day;
            fill(pattern, &[&weekday, &number.to_string()])
        };
        let own = short(day);
        match self.event.days.iter().filter(|it| short(it) == own).count() {
            1 => own,
            _ => self.event.label(&day.name).to_owned(),
        }
    }

    /// The labels of the days on which a product is valid. An extra for all days needs none.
    fn days(self, area: &Area) -> Vec<String> {
        if area.is_extra() && area.days.len() == self.event.days.len() {
            return Vec::new();
        }
        let days = self.event.days.iter();
        let days = days.filter(|it| area.days.contains(&it.name));
        days.map(|it| self.day_label(it)).collect()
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

    fn rows(self, area: Option<&Area>, name: &str, section: &SectionView, most: u64) -> Vec<Row> {
        let (event, p) = (self.event, ProductTexts::of(self.language));
        let extra = area.filter(|it| it.is_extra());
        let label = |count: u64| self.quantity(area, section, count);
        let row = |number: usize, known: Option<&TicketTypeView>, amount: u64| {
            let chosen = self.chosen(name, Some(number)).min(COUNT_MAX.into());
            let counts = (0..=most.max(chosen)).filter(|_| most > 0 && self.choice.is_some());
            Row {
                ticket_type: known.map_or(String::new(), |it| event.label(&it.name).to_owned()),
                condition: if known.is_some_and(|it| it.needs_adult) {
                    p.needs_adult
                } else {
                    ""
                },
                price: self.price(amount),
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
            extra.is_none() && !section.excluded_types.contains(&known.name) && (is_on_sale || is_kept)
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

/// Takes a refused tier out of the choice for this quantity. A view can be older than the refusal, and would offer that
/// tier again.
pub fn apply_refusal(event: &mut EventView, choice: &Choice, held: Option<&OrderView>, refusal: &Refusal) {
    let name = refusal.text("section");
    let refused = event.sections.iter_mut().find(|it| Some(&*it.name) == name);
    let Some(SectionView {
        name, area: Some(tier), ..
    }) = refused
    else {
        return;
    };
    if refusal.is(Code::AREA_NOT_ON_SALE) && tier.period == SalePeriod::Open {
        tier.period = SalePeriod::Ended;
    } else if refusal.members.contains_key("next_tier") {
        let wanted = choice.standing.get(name).copied().map_or(0, u64::from);
        tier.remaining = tier.remaining.min(wanted.saturating_sub(held_in(held, name) + 1));
    }
}

fn held_in(order: Option<&OrderView>, section: &str) -> u64 {
    let seats = order.into_iter().flat_map(|it| &it.seats);
    let own = seats.filter(|it| it.section() == section);
    own.map(|it| u64::from(it.ticket_count())).sum()
}
