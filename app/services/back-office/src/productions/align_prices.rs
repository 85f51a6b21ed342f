//! The part of a change that `align_prices` adds for another date.
//!
//! The date's tiers get new prices, and further tiers can follow its last one. No tier is removed, reopened or
//! refilled, and none loses a ticket type. Capacities belong to a date's venue, so no area is ever added.

use api_types::events::{Amount, Area, ChangeRequest, PriceTier, TicketTypeChange};
use api_types::problem::Problem;
use base::Context;
use base::halls::Places;
use catalogue::EventRecord;
use ledger::events::{Audience, Layout};
use sale::events::areas::area_view;

use crate::events::copy::only_for;

/// `request` with the prices of `origin` in the areas of `date`. New ends of tiers still have the times of `origin`.
///
/// # Errors
/// `date` lacks a ticket that `origin` sells, or has other tiers. A missing extra and the closed areas of `origin` are
/// left out.
pub(super) fn aligned(
    context: &Context,
    request: &ChangeRequest,
    origin: &EventRecord,
    date: &EventRecord,
) -> Result<ChangeRequest, Problem> {
    let mut request = request.clone();
    if !request.align_prices {
        return Ok(request);
    }
    let mut copies = Vec::new();
    for area in &origin.details.areas {
        if area.audience == Audience::Closed {
            continue;
        }
        let area = area_view(origin, area);
        match own_area(date, &area.name) {
            Some(own) if own.kind == area.kind => copies.push((own, area.tiers)),
            _ if area.is_extra() => {}
            _ => {
                let detail = format!("this date has no ticket {}", area.name);
                return Err(Problem::field("areas", detail));
            }
        }
    }
    for area in date.details.areas.iter().filter(|it| !it.is_extra()) {
        let own = area_view(date, area);
        if let Some(tier) = take_section_prices(&mut request.ticket_types, &own) {
            copies.push((own, vec![tier]));
        }
    }
    for (own, mut tiers) in copies {
        for tier in &mut tiers {
            let is_kept = |name: &str| has_type(date, name) || !is_retired(&request, origin, name);
            tier.type_prices.retain(|name, _| is_kept(name));
        }
        request.areas.push(with_prices(date, own, tiers)?);
    }
    let places = Places::of(context, date)?;
    for change in &mut request.ticket_types {
        let mut types = date.details.ticket_types.iter();
        let own = types.find(|it| !change.ordinary && it.name == change.name);
        if let Some(mut sold) = own.and_then(|it| only_for(&places, it)) {
            sold.extend(change.prices.keys().cloned());
            change.only_for.get_or_insert(sold);
        }
    }
    Ok(request)
}

/// Gives the area `own` of `date` the prices of `tiers`.
///
/// # Errors
/// `tiers` do not begin with those of `own`, or would add tiers to an area that has removed some.
fn with_prices(date: &EventRecord, own: Area, mut tiers: Vec<PriceTier>) -> Result<Area, Problem> {
    let known = date.details.area_named(&own.name);
    let has_removed = known.is_some_and(|it| !it.retired_tiers.is_empty());
    let adds_tiers = tiers.len() > own.tiers.len();
    // Only a single tier can lack a name.
    let is_same =
        |(own, tier): (&PriceTier, &PriceTier)| own.name == tier.name || own.name.is_none() || tier.name.is_none();
    if tiers.len() < own.tiers.len() || (adds_tiers && has_removed) || !own.tiers.iter().zip(&tiers).all(is_same) {
        let detail = format!("this date has other price tiers for {}", own.name);
        return Err(Problem::field("align_prices", detail));
    }
    for (at, tier) in tiers.iter_mut().enumerate() {
        let before = own.tiers.get(at).or(own.tiers.last());
        for (name, price) in before.iter().flat_map(|it| &it.type_prices) {
            tier.type_prices.entry(name.clone()).or_insert(*price);
        }
    }
    // The last tier has no end, and needs one if others follow.
    let unchanged = own.tiers.len().saturating_sub(usize::from(adds_tiers));
    for (tier, own) in tiers.iter_mut().zip(&own.tiers).take(unchanged) {
        tier.name.clone_from(&own.name);
        tier.until.clone_from(&own.until);
        tier.quantity = own.quantity;
    }
    Ok(Area { tiers, ..own })
}

/// Moves the prices for an ordinary section with the name of the area `own` out of `changes`, into a single tier.
fn take_section_prices(changes: &mut [TicketTypeChange], own: &Area) -> Option<PriceTier> {
    let mut tier = None;
    for change in changes {
        if let Some(names) = &mut change.only_for {
            names.retain(|name| *name != own.name);
        }
        let Some(price) = change.prices.remove(&own.name) else {
            continue;
        };
        let tier = tier.get_or_insert_with(|| PriceTier {
            price: own.tiers.first().map_or(0, |it| it.price),
            ..PriceTier::default()
        });
        if change.ordinary {
            tier.price = price.0;
        } else {
            _ = tier.type_prices.insert(change.name.clone(), price);
        }
    }
    tier
}

pub(super) fn has_type(event: &EventRecord, name: &str) -> bool {
    event.details.ticket_types.iter().any(|it| it.name == name)
}

/// Whether `origin` has retired this ticket type after `request`.
fn is_retired(request: &ChangeRequest, origin: &EventRecord, name: &str) -> bool {
    let change = request.ticket_types.iter().find(|it| it.name == name);
    let mut types = origin.details.ticket_types.iter();
    let was_retired = types.any(|it| it.is_retired && it.name == name);
    change.and_then(|it| it.retired).unwrap_or(was_retired)
}

/// The area of this name, or the one that a standing section of this name becomes.
fn own_area(date: &EventRecord, name: &str) -> Option<Area> {
    if let Some(area) = date.details.area_named(name) {
        return Some(area_view(date, area));
    }
    let number = date.section_no(name)?;
    let section = date.plan.section(number)?;
    let further = date.details.ticket_types.iter().skip(1);
    let prices = further.zip(&section.type_prices);
    let sold = prices.filter(|(kind, _)| kind.is_sold_in(number));
    let tier = PriceTier {
        price: section.price.0,
        type_prices: sold.map(|(kind, price)| (kind.name.clone(), Amount(price.0))).collect(),
        ..PriceTier::default()
    };
    match section.layout {
        Layout::Standing { capacity } if date.details.chart.is_none() => Some(Area {
            name: name.to_owned(),
            capacity: Some(capacity + date.details.deducted_places(number)),
            tiers: vec![tier],
            ..Area::default()
        }),
        _ => None,
    }
}
