//! The lists of days and areas, with what is sold and what remains.

use api_types::events::{Area, AreaKind, Audience, Day, PriceTier, SalePeriod, SectionView};
use askama::Template;
use locale::format::{fill, number, ticket_price};
use web::shop::format::event_time;
use web::shop::{Frame, Language, Visitor};

use super::area_form::{path, standing_sections};
use super::setup::Setup;
use crate::organizer::form_state::FormState;
use crate::texts::{AreaSetupTexts, OrganizerTexts};

#[derive(Template)]
#[template(path = "organizer/areas/overview.html")]
pub struct OverviewPage<'a> {
    frame: Frame,
    o: &'static OrganizerTexts,
    a: &'static AreaSetupTexts,
    setup: &'a Setup,
    pub input: FormState,
    is_saved: bool,
    /// Path of the draft; `None` for a published event.
    draft: Option<&'a str>,
    days: Vec<Line>,
    groups: [Group; 2],
}

/// A day or a tier.
struct Line {
    name: String,
    terms: String,
    figures: Vec<String>,
    is_current: bool,
}

/// Tickets, or extras and donations.
struct Group {
    title: &'static str,
    more: &'static str,
    areas: Vec<AreaLine>,
    /// Address and text of each link to a form for a new area.
    links: Vec<(String, String)>,
}

struct AreaLine {
    name: String,
    path: String,
    terms: String,
    figures: Vec<String>,
    tiers: Vec<Line>,
    is_closed: bool,
    question: String,
}

pub fn audience(a: &AreaSetupTexts, audience: Audience) -> &'static str {
    match audience {
        Audience::Public => a.public,
        Audience::Code => a.code,
        Audience::BoxOffice => a.box_office,
        Audience::Closed => a.closed,
    }
}

impl<'a> OverviewPage<'a> {
    pub fn new(visitor: &Visitor, setup: &'a Setup, done: &str) -> Self {
        let language = visitor.language;
        let (o, a) = (OrganizerTexts::of(language), AreaSetupTexts::of(language));
        let words = Words { language, o, a, setup };
        let areas = |is_extra: bool| {
            let areas = setup.products.areas.iter().filter(|it| it.is_extra() == is_extra);
            areas.map(|it| words.area(it)).collect()
        };
        let new = |kind, label: &str| (path(setup, kind, ""), label.to_owned());
        let mut ticket_links = vec![new(AreaKind::Ticket, a.add_ticket)];
        ticket_links.extend(
            standing_sections(setup).map(|it| (path(setup, AreaKind::Ticket, &it.name), fill(a.convert, &[&it.name]))),
        );
        Self {
            frame: visitor.frame(a.title),
            o,
            a,
            setup,
            input: FormState::default(),
            is_saved: done == "saved",
            draft: setup.path.strip_suffix("/areas").filter(|_| setup.event().is_none()),
            days: setup.products.days.iter().map(|it| words.day(it)).collect(),
            groups: [
                Group {
                    title: a.tickets,
                    more: a.tickets_more,
                    areas: areas(false),
                    links: ticket_links,
                },
                Group {
                    title: a.extras,
                    more: a.extras_more,
                    areas: areas(true),
                    links: vec![
                        new(AreaKind::Extra, a.add_extra),
                        new(AreaKind::Donation, a.add_donation),
                    ],
                },
            ],
        }
    }
}

struct Words<'a> {
    language: Language,
    o: &'static OrganizerTexts,
    a: &'static AreaSetupTexts,
    setup: &'a Setup,
}

impl Words<'_> {
    fn time(&self, at: &str) -> String {
        let zone = Some(&*self.setup.zone).filter(|it| !it.is_empty());
        event_time(self.language, Some(at), zone)
    }

    fn count(&self, count: impl Into<u64>) -> String {
        number(self.language, count.into())
    }

    fn capacity(&self, capacity: Option<u32>) -> Option<String> {
        capacity.map(|it| fill(self.o.places, &[&self.count(it)]))
    }

    /// The sections of the areas that `is_meant` selects, including removed tiers. A draft has none.
    fn sections(&self, is_meant: impl Fn(&Area) -> bool) -> Vec<&SectionView> {
        let Some(event) = self.setup.event() else {
            return Vec::new();
        };
        let sections = event.sections.iter();
        sections.filter(|it| event.area_of(it).is_some_and(&is_meant)).collect()
    }

    /// Sold, reserved and remaining places. Empty for a draft.
    fn figures(&self, sections: &[&SectionView], remaining: Option<u64>) -> Vec<String> {
        let sold: u64 = sections.iter().map(|it| it.counts.sold).sum();
        let held: u64 = sections.iter().map(|it| it.counts.held).sum();
        let figures = [
            (self.o.sold, Some(sold)),
            (self.o.held, Some(held).filter(|it| *it > 0)),
            (self.a.remaining, remaining),
        ];
        let figures = figures.into_iter().filter(|_| self.setup.event().is_some());
        figures
            .filter_map(|(words, count)| Some(fill(words, &[&self.count(count?)])))
            .collect()
    }

    fn day(&self, day: &Day) -> Line {
        let sections = self.sections(|it| !it.is_extra() && it.days.contains(&day.name));
        // The blocked places of an area are those of imported tickets.
        let taken: u64 = sections
            .iter()
            .map(|it| it.counts.sold + it.counts.held + it.counts.blocked)
            .sum();
        let remaining = day.capacity.map(|it| u64::from(it).saturating_sub(taken));
        let mut terms = vec![format!("{} – {}", self.time(&day.starts_at), self.time(&day.ends_at))];
        terms.extend(self.capacity(day.capacity));
        Line {
            name: day.name.clone(),
            terms: terms.join(" · "),
            figures: self.figures(&sections, remaining),
            is_current: false,
        }
    }

    fn area(&self, area: &Area) -> AreaLine {
        let (a, event) = (self.a, self.setup.event());
        let terms = [
            Some(audience(a, area.audience).to_owned()),
            (area.kind == AreaKind::Donation).then(|| a.donation.to_owned()),
            (!area.days.is_empty()).then(|| fill(a.valid_on, &[&area.days.join(", ")])),
            self.capacity(area.capacity),
            area.needs_ticket.then(|| a.needs_ticket.to_owned()),
            area.max_per_order.map(|it| fill(a.per_order, &[&self.count(it)])),
            area.opens_at
                .as_ref()
                .map(|it| fill(self.o.scheduled, &[&self.time(it)])),
            area.ends_at.as_ref().map(|it| fill(a.sold_until, &[&self.time(it)])),
        ];
        let sections = self.sections(|it| it.name == area.name);
        let section = |number: usize| {
            let is_tier = |it: &&SectionView| it.area.as_ref().and_then(|it| it.tier).map(usize::from) == Some(number);
            sections.iter().copied().find(is_tier)
        };
        let current = event.and_then(|it| it.tier_for(area, 1)).map(|it| &it.name);
        let tiers = area.tiers.iter().enumerate().map(|(number, tier)| {
            let section = section(number).filter(|_| area.tiers.len() > 1);
            let has_ended = section
                .and_then(|it| it.area.as_ref())
                .is_some_and(|it| it.period == SalePeriod::Ended);
            let remaining = section
                .filter(|_| tier.quantity.is_some() && !has_ended)
                .map(SectionView::remaining);
            Line {
                name: tier.name.clone().unwrap_or_default(),
                terms: self.tier(tier),
                figures: section.map_or(Vec::new(), |it| self.figures(&[it], remaining)),
                is_current: section.is_some_and(|it| Some(&it.name) == current),
            }
        });
        // The last tier has no quantity of its own, so it has all places that remain.
        let is_limited = area.capacity.is_some() || !area.is_extra();
        let last = section(area.tiers.len().saturating_sub(1)).filter(|_| is_limited);
        AreaLine {
            name: area.name.clone(),
            path: path(self.setup, area.kind, &area.name),
            terms: terms.into_iter().flatten().collect::<Vec<_>>().join(" · "),
            figures: self.figures(&sections, last.map(SectionView::remaining)),
            tiers: tiers.collect(),
            is_closed: area.audience == Audience::Closed,
            question: match event {
                Some(_) => fill(a.close_sure, &[&area.name]),
                None => fill(a.remove_sure, &[&area.name]),
            },
        }
    }

    fn tier(&self, tier: &PriceTier) -> String {
        let price = |amount| ticket_price(self.language, amount, &self.setup.currency);
        let mut terms = vec![price(tier.price)];
        terms.extend(
            tier.type_prices
                .iter()
                .map(|(name, it)| format!("{name}: {}", price(it.0))),
        );
        terms.extend(tier.quantity.map(|it| fill(self.a.tier_quantity, &[&self.count(it)])));
        terms.extend(tier.until.iter().map(|it| fill(self.a.tier_until, &[&self.time(it)])));
        terms.join(" · ")
    }
}
