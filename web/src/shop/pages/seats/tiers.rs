//! The previous, the current and the next price tier of a product.

use api_types::events::{Area, PriceTier, SalePeriod, SaleState, SectionView};

use super::products::Listing;
use crate::shop::areas::{is_to_come, period};
use crate::shop::format::number;
use crate::shop::texts::fill;
use crate::texts::{PageTexts, ProductTexts};

pub(super) struct Tiers {
    /// Name of the tier whose prices are shown.
    pub current: String,
    pub steps: Vec<Step>,
    /// When the current tier ends; `None` for the last one.
    pub end: Option<String>,
}

pub(super) struct Step {
    /// `ended`, `now` or `coming`.
    pub stage: &'static str,
    pub name: String,
    pub price: String,
    pub state: String,
    /// Whether its price can no longer be had in any quantity.
    pub is_gone: bool,
}

impl Tiers {
    /// `None` if the area has only one tier, or if `shown` is a tier that the organizer has removed.
    pub fn of<'a>(listing: Listing<'a>, area: &'a Area, shown: &SectionView) -> Option<Self> {
        let (event, language) = (listing.event, listing.language);
        let (t, p) = (PageTexts::of(language), ProductTexts::of(language));
        let all: Vec<_> = event.tiers_of(area).collect();
        let at = all.iter().position(|(_, it)| it.name == shown.name);
        let at = at.filter(|_| all.len() > 1)?;
        let name = |tier: &PriceTier| {
            let name = tier.name.as_deref().unwrap_or_default();
            event.label(name).to_owned()
        };
        let step = |stage, (tier, section): (&PriceTier, &SectionView), state: &str| Step {
            stage,
            name: name(tier),
            price: listing.price(section.price),
            state: state.to_owned(),
            is_gone: stage == "ended" && !is_to_come(section),
        };
        let previous = all[..at].last().map(|&(tier, section)| {
            let state = match (period(section), section.remaining()) {
                (SalePeriod::Ended, _) => p.tier_ended.to_owned(),
                (_, 0) => t.sold_out.to_owned(),
                // The chosen quantity is larger.
                (_, left) => fill(t.left, &[&number(language, left)]),
            };
            step("ended", (tier, section), &state)
        });
        let is_later =
            period(shown) == SalePeriod::Scheduled || event.sale() == SaleState::Scheduled && listing.choice.is_none();
        let state = if is_later { p.tier_first } else { p.tier_now };
        let current = step("now", all[at], state);
        let next = all[at + 1..].iter().find(|(_, it)| is_to_come(it));
        let next = next.map(|it| step("coming", *it, p.tier_next));
        let (tier, label) = (all[at].0, name(all[at].0));
        let until = tier.until.as_deref().map(|at| listing.time(at));
        Some(Self {
            steps: previous.into_iter().chain([current]).chain(next).collect(),
            end: match (tier.quantity, until) {
                (None, None) => None,
                (Some(_), None) => Some(fill(p.tier_limited, &[&label])),
                (None, Some(until)) => Some(fill(p.tier_until, &[&label, &until])),
                (Some(_), Some(until)) => Some(fill(p.tier_limited_until, &[&label, &until])),
            },
            current: label,
        })
    }
}
