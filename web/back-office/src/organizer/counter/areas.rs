//! Tickets without seats and extras at the counter: a quantity for each area and ticket type.

use api_types::events::{Area, AreaKind, SectionView};
use api_types::orders::OrderView;
use api_types::reserve::StandingWant;
use ledger::limits::{LEGS_PER_ORDER_MAX, SEATS_PER_LEG_MAX};
use locale::format::{fill, number, ticket_price};

use super::Counter;
use crate::organizer::offers::{self, AreaOffer};

pub struct AreaRow {
    pub name: String,
    /// The places that are left, and its tier.
    pub note: String,
    pub quantities: Vec<Quantity>,
}

pub struct Quantity {
    pub field: String,
    /// Ticket type and price.
    pub label: String,
    pub options: Vec<String>,
}

fn field(key: &str, ticket_type: usize) -> String {
    format!("{key}-{ticket_type}")
}

impl Counter<'_> {
    fn offers(&self) -> Vec<AreaOffer<'_>> {
        offers::areas(&self.event, self.shop.now())
    }

    /// The number of the ticket type of each place that the form asks for in an area.
    fn area_types(&self, offer: &AreaOffer<'_>) -> Vec<usize> {
        let types = 0..self.event.ticket_types.len().max(1);
        let places = |kind| vec![kind; self.number(&field(&offer.key, kind)).unwrap_or(0)];
        types.flat_map(places).collect()
    }

    /// The same for each area that the form asks for.
    pub(super) fn chosen_areas(&self) -> Vec<(&Area, Vec<usize>)> {
        let offers = self.offers();
        let areas = offers.iter().map(|it| (it.area, self.area_types(it)));
        areas.filter(|(_, types)| !types.is_empty()).collect()
    }

    /// Whether the form asks for the extras that `order` has.
    pub(super) fn has_extras_of(&self, order: &OrderView) -> bool {
        let offers = self.offers();
        offers.iter().filter(|it| it.area.is_extra()).all(|offer| {
            let places = order.seat_of_each_ticket();
            let own = places.filter(|it| it.area() == Some(&offer.area.name));
            own.count() == self.area_types(offer).len()
        })
    }

    /// The places in each area's first tier that has them all. With an order whose tickets are `kept`, only those of
    /// extras.
    ///
    /// # Errors
    /// The message for the clerk.
    pub(super) fn area_wants(&self, kept: Option<&OrderView>) -> Result<Vec<StandingWant>, String> {
        let places = |tier: &SectionView| {
            let own = kept.into_iter().flat_map(OrderView::seat_of_each_ticket);
            tier.remaining() + own.filter(|it| it.section() == tier.name).count() as u64
        };
        let mut wants = Vec::new();
        for offer in self.offers() {
            let (name, count) = (&offer.area.name, self.area_types(&offer).len());
            if count > self.count_max() {
                return Err(format!("{name}: {}", self.too_many()));
            } else if count > 0 && (kept.is_none() || offer.area.is_extra()) {
                let most = offer.tiers.iter().map(|it| places(it)).max().unwrap_or(0);
                if most < count as u64 {
                    return Err(offer.too_few(self.language, most));
                }
                // The API chooses the tier for this quantity.
                let section = offer.current().name.clone();
                wants.push(StandingWant {
                    section,
                    count: count as u8,
                });
            }
        }
        if wants.len() > LEGS_PER_ORDER_MAX {
            Err(self.k.too_many_areas.to_owned())
        } else {
            Ok(wants)
        }
    }

    /// Selects the quantities of an order.
    pub(super) fn select_areas_as(&mut self, order: &OrderView) {
        let mut fields = Vec::new();
        for offer in self.offers() {
            for seat in order.seats.iter().filter(|it| it.area() == Some(&offer.area.name)) {
                let mut types = self.event.ticket_types.iter();
                let kind = types.position(|it| Some(&*it.name) == seat.ticket_type());
                fields.push((field(&offer.key, kind.unwrap_or(0)), seat.ticket_count()));
            }
        }
        for (field, count) in fields {
            let sum = self.number(&field).unwrap_or(0) + usize::from(count);
            self.input.set(&field, sum.to_string());
        }
    }

    /// An area of which `order` has places shows their tier, also if they were its last ones.
    pub(super) fn area_rows(&self, order: Option<&OrderView>) -> Vec<AreaRow> {
        let row = |offer: &AreaOffer<'_>| {
            let seats = order.into_iter().flat_map(|it| &it.seats);
            let own: Vec<_> = seats.filter(|it| it.area() == Some(&offer.area.name)).collect();
            let is_own = |section: &&SectionView| own.iter().any(|it| it.section() == section.name);
            let section = self.event.sections.iter().find(is_own).unwrap_or(offer.current());
            let held: u64 = own.iter().map(|it| u64::from(it.ticket_count())).sum();
            let tier = self.event.tiers_of(offer.area).find(|(_, it)| it.name == section.name);
            let left = match offer.remaining() {
                _ if offer.area.capacity.is_none() && offer.area.kind != AreaKind::Ticket => None,
                0 => Some(self.k.sold_out.to_owned()),
                left => Some(fill(self.k.left, &[&number(self.language, left)])),
            };
            let tier = tier.and_then(|(it, _)| Some((it.name.as_ref()?, it.quantity)));
            let tier = tier.map(|(name, quantity)| match quantity {
                Some(_) => format!("{name}: {}", number(self.language, section.remaining())),
                None => name.clone(),
            });
            let notes = left.into_iter().chain(tier);
            let usual = if offer.area.is_extra() {
                SEATS_PER_LEG_MAX
            } else {
                self.count_max()
            };
            let max = offer.area.max_per_order.map_or(usual as u64, u64::from);
            AreaRow {
                name: offer.area.name.clone(),
                note: notes.collect::<Vec<_>>().join(" · "),
                quantities: self.quantities(offer, section, max.min(offer.remaining() + held)),
            }
        };
        self.offers().iter().map(row).collect()
    }

    /// One for each ticket type that is sold in `section`.
    fn quantities(&self, offer: &AreaOffer<'_>, section: &SectionView, max: u64) -> Vec<Quantity> {
        let prices = std::iter::once(&section.price).chain(&section.type_prices);
        let quantity = |(at, price): (usize, &u64)| {
            let price = ticket_price(self.language, *price, &self.event.currency);
            let label = match self.event.ticket_types.get(at) {
                Some(kind) if kind.retired || section.excluded_types.contains(&kind.name) => {
                    return None;
                }
                Some(kind) if !offer.area.is_extra() => format!("{} {price}", kind.name),
                _ => price,
            };
            let options = (0..=max).map(|it| it.to_string()).collect();
            Some(Quantity {
                field: field(&offer.key, at),
                label,
                options,
            })
        };
        prices.enumerate().filter_map(quantity).collect()
    }
}
