//! The parts of the overview that are read once for each visit: prices, refunds, resale, and the state of archiving.

use api_types::client::calls;
use api_types::events::{ArchiveState, EventView, SeatMap, SectionView};
use api_types::office::EndedReservation;
use locale::format::fill;
use web::shop::categories::{categories, letter};
use web::shop::format::{number, ticket_price};
use web::shop::{Language, Refusal, Visitor};

use crate::organizer::sale;
use crate::texts::{ArchiveTexts, OrganizerTexts};

#[derive(Default)]
pub struct Summary {
    pub prices: Vec<PriceLine>,
    pub type_names: Vec<String>,
    pub refunds: Vec<String>,
    /// The number of orders whose refunds have failed for lack of funds, in words; empty without any.
    pub unfunded: String,
    pub ended_reservations: Vec<EndedReservation>,
    pub sends_mail: bool,
    /// The number of tickets that are listed for resale, in words; empty without any.
    pub resold: String,
    pub can_restore: bool,
    /// That the event is being archived or restored; empty otherwise.
    pub in_transit: &'static str,
}

/// A category with its price for each ticket type.
pub struct PriceLine {
    pub letter: &'static str,
    pub name: String,
    pub prices: Vec<String>,
}

impl Summary {
    pub async fn read(visitor: &Visitor, id: &str) -> Result<Self, Refusal> {
        let (caller, language) = (visitor.caller(), visitor.language);
        let event = caller.send(calls::event_show(id)).await?;
        let orders = caller.send(calls::event_refunds(id)).await?;
        let archive = caller.send(calls::event_archive_show(id)).await?;
        let a = ArchiveTexts::of(language);
        let resold = resold(visitor, &event).await?;
        Ok(Self {
            prices: prices(language, &event),
            refunds: sale::refunds(language, &orders, &event.currency),
            unfunded: match orders.unfunded {
                0 => String::new(),
                count => fill(
                    OrganizerTexts::of(language).refunds_unfunded,
                    &[&number(language, count)],
                ),
            },
            type_names: event
                .ticket_types
                .into_iter()
                .filter(|it| !it.retired)
                .map(|it| it.name)
                .collect(),
            ended_reservations: orders.ended_reservations,
            sends_mail: visitor.shop.state.config.shop.sends_mail,
            resold,
            can_restore: archive.status == ArchiveState::Archived,
            in_transit: match archive.status {
                ArchiveState::Archiving => a.archiving,
                ArchiveState::Restoring => a.restoring,
                ArchiveState::Live | ArchiveState::Archived => "",
            },
        })
    }
}

/// A line for each category, and for each price tier of an area.
fn prices(language: Language, event: &EventView) -> Vec<PriceLine> {
    let line = |letter, name, section: &SectionView| {
        let prices = std::iter::once(&section.price).chain(&section.type_prices);
        let mut types = event.ticket_types.iter();
        let prices = prices.filter_map(|price| match types.next() {
            Some(kind) if kind.retired => None,
            Some(kind) if section.excluded_types.contains(&kind.name) => Some("–".to_owned()),
            _ => Some(ticket_price(language, *price, &event.currency)),
        });
        PriceLine {
            letter,
            name,
            prices: prices.collect(),
        }
    };
    let categories = categories(event);
    let categories = categories.iter().filter(|it| it.first().area.is_none());
    let mut lines: Vec<_> = categories.map(|it| line(it.letter, it.label(), it.first())).collect();
    for area in &event.areas {
        for (tier, section) in event.tiers_of(area) {
            let name = tier.name.as_ref().map(|tier| format!("{} – {tier}", area.name));
            let letter = if area.is_extra() { "" } else { letter(section.zone) };
            lines.push(line(letter, name.unwrap_or_else(|| area.name.clone()), section));
        }
    }
    lines
}

async fn resold(visitor: &Visitor, event: &EventView) -> Result<String, Refusal> {
    if !event.has_resale() {
        return Ok(String::new());
    }
    let call = calls::seats(&event.event_id).answered_with::<SeatMap>();
    let map = visitor.caller().send(call).await?;
    let sections = map.sections.iter();
    let count: usize = sections.map(|part| part.resold.len() + part.resold_places).sum();
    Ok(match count {
        0 => String::new(),
        count => fill(OrganizerTexts::of(visitor.language).resold, &[&count.to_string()]),
    })
}
