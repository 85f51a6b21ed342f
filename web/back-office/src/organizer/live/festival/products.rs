//! The tables of a festival's tickets with their price tiers, and of its extras.

use api_types::events::{AreaKind, Audience, SaleState};
use api_types::festival::{ProductFigures, TierFigures, TierState};
use api_types::live::CategoryView;
use locale::format::{fill, price, ticket_price};

use super::{Source, Ticket, width};
use crate::organizer::live::tables;
use crate::texts::{FestivalFigureTexts, OrganizerTexts};

pub struct Products {
    pub tickets: Vec<TicketLine>,
    /// One for each day whose last tickets several products share.
    pub notes: Vec<String>,
    pub revenue: String,
    pub extras: Vec<ExtraLine>,
    pub extras_revenue: String,
}

pub struct TicketLine {
    pub letter: &'static str,
    pub name: String,
    /// Who can buy it; empty for the public.
    pub audience: &'static str,
    pub tiers: Vec<TierBar>,
    pub sold: String,
    /// With a star if other products have the same tickets.
    pub available: String,
    pub revenue: String,
}

pub struct TierBar {
    pub name: String,
    pub price: String,
    pub width: String,
    /// Empty unless buyers get this tier now.
    pub on_sale: &'static str,
    pub words: String,
}

pub struct ExtraLine {
    pub name: String,
    /// Empty for a donation.
    pub price: String,
    /// Empty without a limit.
    pub width: String,
    pub words: String,
    pub revenue: String,
}

impl Products {
    pub(super) fn new(source: &Source<'_>) -> Self {
        let f = FestivalFigureTexts::of(source.language);
        let (mut notes, mut sharing) = (Vec::new(), Vec::new());
        for gauge in source
            .figures
            .days
            .iter()
            .map(|it| &it.gauge)
            .filter(|it| it.available > 0)
        {
            let day = gauge.day.clone().unwrap_or_default();
            let limited = source
                .tickets
                .iter()
                .filter(|it| it.figures.days.contains(&day) && it.category.counts.available == gauge.available);
            let limited: Vec<usize> = limited.map(|it| it.index).collect();
            if limited.len() > 1 {
                notes.push(fill(f.shared, &[&source.number(gauge.available), &day]));
                sharing.extend(limited);
            }
        }
        let revenue = |products: &[ProductFigures]| {
            let sum = products
                .iter()
                .try_fold(0, |sum, it| Some(it.revenue?.saturating_add(sum)));
            amount(source, sum)
        };
        let tickets = source.tickets.iter();
        let extras = source.live.extras.iter().zip(&source.figures.extras);
        Self {
            tickets: tickets
                .map(|it| TicketLine::of(source, it, sharing.contains(&it.index)))
                .collect(),
            notes,
            revenue: revenue(&source.figures.tickets),
            extras: extras
                .map(|(extra, figures)| ExtraLine::of(source, extra, figures))
                .collect(),
            extras_revenue: revenue(&source.figures.extras),
        }
    }
}

/// Empty for a member who may not see amounts.
fn amount(source: &Source<'_>, sum: Option<u64>) -> String {
    sum.map_or(String::new(), |it| price(source.language, it, &source.live.currency))
}

impl Ticket<'_> {
    /// Whether only the box office issues it, and for nothing.
    pub(super) fn is_complimentary(&self) -> bool {
        self.figures.audience == Audience::BoxOffice && self.figures.tiers.iter().all(|it| it.price == 0)
    }
}

impl TicketLine {
    fn of(source: &Source<'_>, ticket: &Ticket<'_>, is_shared: bool) -> Self {
        let (f, figures) = (FestivalFigureTexts::of(source.language), ticket.figures);
        let tiers = figures.tiers.iter().filter(|_| !ticket.is_complimentary());
        let star = if is_shared { "*" } else { "" };
        Self {
            letter: ticket.letter,
            name: ticket.name.clone(),
            audience: match figures.audience {
                _ if ticket.is_complimentary() => f.complimentary,
                Audience::Public if figures.tiers.is_empty() => f.seats,
                Audience::Public => "",
                Audience::Code => f.with_code,
                Audience::BoxOffice => f.box_office,
                Audience::Closed => f.closed,
            },
            tiers: tiers.map(|tier| TierBar::of(source, figures, tier)).collect(),
            sold: source.number(ticket.category.counts.sold),
            available: source.number(ticket.category.counts.available) + star,
            revenue: amount(source, figures.revenue),
        }
    }
}

impl TierBar {
    fn of(source: &Source<'_>, product: &ProductFigures, tier: &TierFigures) -> Self {
        let language = source.language;
        let (o, f) = (OrganizerTexts::of(language), FestivalFigureTexts::of(language));
        let sold = source.number(tier.sold);
        let is_on_sale = tier.state == TierState::Current
            && product.audience == Audience::Public
            && source.live.sale() == SaleState::Open;
        Self {
            name: tier.name.clone().unwrap_or_default(),
            price: ticket_price(language, tier.price, &source.live.currency),
            width: width(tier.sold, tier.sold + tier.available),
            on_sale: if is_on_sale { o.open } else { "" },
            words: match tier.state {
                TierState::SoldOut => format!("{}. {sold}", o.sold_out),
                TierState::Ended => format!("{}. {}", f.ended, fill(o.sold, &[&sold])),
                TierState::Upcoming if tier.sold == 0 => f.upcoming.to_owned(),
                TierState::Upcoming | TierState::Current => fill(o.sold, &[&sold]),
            },
        }
    }
}

impl ExtraLine {
    fn of(source: &Source<'_>, extra: &CategoryView, figures: &ProductFigures) -> Self {
        let (language, currency) = (source.language, &source.live.currency);
        let (o, f) = (OrganizerTexts::of(language), FestivalFigureTexts::of(language));
        let mut line = Self {
            name: tables::name(extra),
            price: String::new(),
            width: String::new(),
            words: String::new(),
            revenue: amount(source, figures.revenue),
        };
        if figures.kind == AreaKind::Donation {
            return line;
        }
        let current = figures.tiers.iter().find(|it| it.state == TierState::Current);
        if let Some(tier) = current.or(figures.tiers.last()) {
            line.price = ticket_price(language, tier.price, currency);
        }
        let (count, sold) = (extra.counts.sold, source.number(extra.counts.sold));
        line.width = figures.capacity.map_or(String::new(), |all| width(count, all));
        line.words = match figures.capacity {
            None => fill(o.sold, &[&sold]),
            Some(all) if count >= all => format!("{}. {sold}", o.sold_out),
            Some(all) => format!("{sold} {}", fill(f.of_capacity, &[&source.number(all)])),
        };
        line
    }
}
