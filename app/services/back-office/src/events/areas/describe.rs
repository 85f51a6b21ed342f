//! Validation of requested areas, and the assignment of sections to their tiers.

use std::collections::BTreeSet;

use api_types::events::{Area, AreaKind, Audience, Day, PRICE_MAX, PriceTier, TIERS_PER_AREA_MAX};
use api_types::problem::{FieldCause, Problem};
use base::input::at_most;
use base::text_fields::lines;
use catalogue::{AreaDetails, EventDetails, Tier};
use charts::Hall;
use ledger::SectionNo;
use ledger::events::{self, Layout, SectionPlan};
use ledger::limits::{AREAS_PER_EVENT_MAX, DAYS_PER_EVENT_MAX, SEATS_PER_LEG_MAX, SECTIONS_PER_EVENT_MAX};

use super::{days, read_capacity, read_name, read_time};
use crate::events::request::SECTION_NAME_CHARS_MAX;
use crate::tax::read_tax_rate;

const DESCRIPTION_CHARS_MAX: usize = 1_000;
const TIER_NAME_CHARS_MAX: usize = 32;

/// A request about areas, and the sections that the event has before it.
pub(in crate::events) struct AreaChange<'a> {
    /// `None` keeps the days.
    pub days: Option<&'a [Day]>,
    /// Each replaces the area of its name, or is added.
    pub areas: &'a [Area],
    pub names: &'a [String],
    pub sections: &'a [SectionPlan],
    pub hall: Option<&'a Hall>,
}

/// # Errors
/// The first field that is not valid.
pub(in crate::events) fn describe(change: &AreaChange<'_>, details: &mut EventDetails) -> Result<(), Problem> {
    if let Some(requested) = change.days {
        days::replace(details, days::read(requested)?);
    }
    days::fit_event(details);
    at_most("areas", change.areas.len(), AREAS_PER_EVENT_MAX)?;
    let (mut count, mut named) = (change.sections.len(), BTreeSet::new());
    for (at, requested) in change.areas.iter().enumerate() {
        let path = format!("areas[{at}]");
        let mut area = read_terms(&path, requested, details)?;
        let known = known_area(&path, &area, change, details)?;
        if !named.insert(area.name.clone()) {
            return Err(Problem::invalid(path + ".name", FieldCause::NameTaken));
        }
        area.tiers = read_tiers(&path, &requested.tiers, &area)?;
        assign_sections(&mut area, known, &mut count);
        set_ticket_types(&path, &requested.tiers, &area, details)?;
        match details.areas.iter_mut().find(|it| it.name == area.name) {
            Some(known) => *known = area,
            None => details.areas.push(area),
        }
    }
    check_whole(change, details, count)
}

/// The area without its tiers.
fn read_terms(path: &str, area: &Area, details: &EventDetails) -> Result<AreaDetails, Problem> {
    let field = |name: &str| format!("{path}.{name}");
    let time = |name: &str, time: &Option<String>| time.as_deref().map(|it| read_time(field(name), it)).transpose();
    let (opens_at, ends_at) = (time("opens_at", &area.opens_at)?, time("ends_at", &area.ends_at)?);
    if ends_at.is_some_and(|end| Some(end) <= opens_at) {
        return Err(Problem::invalid(field("ends_at"), FieldCause::SaleEndsBeforeOpening));
    }
    at_most(&field("days"), area.days.len(), DAYS_PER_EVENT_MAX)?;
    let is_day = |name: &str| details.days.iter().any(|day| day.name == name.trim());
    if let Some(name) = area.days.iter().find(|name| !is_day(name)) {
        let name = name.chars().take(64).collect();
        return Err(Problem::invalid(field("days"), FieldCause::DayUnknown { name }));
    }
    let days = details.days.iter().map(|day| day.name.clone());
    check_kind(path, area)?;
    let description = area.description.as_deref().filter(|it| !it.trim().is_empty());
    let description = description.map_or(Some(String::new()), |it| lines(it, DESCRIPTION_CHARS_MAX));
    let too_long = FieldCause::TextInvalid {
        max: DESCRIPTION_CHARS_MAX,
    };
    let tax_rate = area.tax_rate.as_ref();
    Ok(AreaDetails {
        name: read_name(field("name"), &area.name, SECTION_NAME_CHARS_MAX)?,
        description: description.ok_or_else(|| Problem::invalid(field("description"), too_long))?,
        kind: match area.kind {
            AreaKind::Ticket => events::AreaKind::Admission,
            AreaKind::Extra => events::AreaKind::Extra,
            AreaKind::Donation => events::AreaKind::Donation,
        },
        audience: match area.audience {
            Audience::Public => events::Audience::Public,
            Audience::Code => events::Audience::Code,
            Audience::BoxOffice => events::Audience::Office,
            Audience::Closed => events::Audience::Closed,
        },
        opens_at,
        ends_at,
        capacity: read_capacity(field("capacity"), area.capacity)?,
        days: days.filter(|day| area.days.iter().any(|it| it.trim() == day)).collect(),
        tiers: Vec::new(),
        retired_tiers: Vec::new(),
        needs_ticket: area.needs_ticket,
        order_max: area.max_per_order,
        tax_rate: tax_rate.map(|it| read_tax_rate(it, &field("tax_rate"))).transpose()?,
    })
}

/// Refuses fields that have no meaning for the area's kind.
fn check_kind(path: &str, area: &Area) -> Result<(), Problem> {
    let (is_extra, is_donation) = (area.is_extra(), area.kind == AreaKind::Donation);
    let has_types = area.tiers.iter().any(|tier| !tier.type_prices.is_empty());
    let misplaced = [
        ("needs_ticket", area.needs_ticket && area.kind != AreaKind::Extra),
        ("max_per_order", area.max_per_order.is_some() && !is_extra),
        ("days", is_donation && !area.days.is_empty()),
        ("tiers", is_extra && has_types || is_donation && area.tiers.len() > 1),
    ];
    if let Some((name, _)) = misplaced.into_iter().find(|(_, it)| *it) {
        return Err(Problem::invalid(format!("{path}.{name}"), FieldCause::NotForThisKind));
    }
    let (min, max) = (1, SEATS_PER_LEG_MAX as u64);
    if area.max_per_order.is_none_or(|it| (min..=max).contains(&it.into())) {
        Ok(())
    } else {
        Err(Problem::invalid(
            format!("{path}.max_per_order"),
            FieldCause::OutOfRange { min, max },
        ))
    }
}

/// The tiers that an area of this name has so far. A standing section without a hall plan is an area with one tier.
fn known_area(
    path: &str,
    area: &AreaDetails,
    change: &AreaChange<'_>,
    details: &EventDetails,
) -> Result<Vec<Tier>, Problem> {
    let taken = || Problem::invalid(format!("{path}.name"), FieldCause::NameTaken);
    let section = change.names.iter().position(|name| *name == area.name);
    let mut categories = change.hall.iter().flat_map(|hall| &hall.categories);
    let (kind, tiers) = match (details.area_named(&area.name), section) {
        (Some(known), _) => (known.kind, known.all_tiers().cloned().collect()),
        (None, None) if categories.any(|it| it.is_called(&area.name)) => return Err(taken()),
        (None, None) => (area.kind, Vec::new()),
        (None, Some(at)) => {
            let plan = change
                .sections
                .get(at)
                .filter(|it| it.area.is_none() && change.hall.is_none());
            if !plan.is_some_and(|it| matches!(it.layout, Layout::Standing { .. })) {
                return Err(taken());
            }
            let section = SectionNo(at as u16);
            (
                events::AreaKind::Admission,
                vec![Tier {
                    section,
                    ..Tier::default()
                }],
            )
        }
    };
    if kind == area.kind {
        Ok(tiers)
    } else {
        Err(Problem::invalid(format!("{path}.kind"), FieldCause::CannotChange))
    }
}

/// The tiers without their sections. Together they cover the area's sale, and each of them can become the current one.
fn read_tiers(path: &str, tiers: &[PriceTier], area: &AreaDetails) -> Result<Vec<Tier>, Problem> {
    if !(1..=TIERS_PER_AREA_MAX).contains(&tiers.len()) {
        let (min, max) = (1, TIERS_PER_AREA_MAX as u64);
        return Err(Problem::invalid(
            format!("{path}.tiers"),
            FieldCause::OutOfRange { min, max },
        ));
    }
    let mut valid: Vec<Tier> = Vec::new();
    for (at, tier) in tiers.iter().enumerate() {
        let field = |name: &str| format!("{path}.tiers[{at}].{name}");
        let name = match tier.name.as_deref() {
            None if tiers.len() == 1 => String::new(),
            name => read_name(field("name"), name.unwrap_or_default(), TIER_NAME_CHARS_MAX)?,
        };
        let (min, max) = (u64::from(area.kind == events::AreaKind::Donation), PRICE_MAX);
        let mut prices = tier.type_prices.values().map(|it| it.0).chain([tier.price]);
        let until = tier
            .until
            .as_deref()
            .map(|it| read_time(field("until"), it))
            .transpose()?;
        let quantity = read_capacity(field("quantity"), tier.quantity)?;
        let earlier = valid.iter().map(|it| it.until).chain([area.opens_at]).max().flatten();
        let is_last = at + 1 == tiers.len();
        let fault = if prices.any(|it| !(min..=max).contains(&it)) {
            Some(("price", FieldCause::OutOfRange { min, max }))
        } else if valid.iter().any(|it| it.name == name) {
            Some(("name", FieldCause::NameTaken))
        } else if is_last && (quantity.is_some() || until.is_some()) {
            Some((
                if until.is_some() { "until" } else { "quantity" },
                FieldCause::LastTierEnds,
            ))
        } else if !is_last && quantity.is_none() && until.is_none() {
            Some(("quantity", FieldCause::TierNeverEnds))
        } else if until.is_some() && until <= earlier {
            Some(("until", FieldCause::TierEndsTooEarly))
        } else if tiers[..at].iter().any(|it| is_cheaper(tier, it)) {
            Some(("price", FieldCause::TierIsCheaper))
        } else {
            None
        };
        if let Some((name, cause)) = fault {
            return Err(Problem::invalid(field(name), cause));
        }
        valid.push(Tier {
            section: SectionNo::default(),
            name,
            quantity,
            until,
        });
    }
    Ok(valid)
}

/// A later tier can be reserved before it is the current one, by a party for which the earlier ones have too few
/// places.
fn is_cheaper(tier: &PriceTier, earlier: &PriceTier) -> bool {
    let mut types = tier.type_prices.iter();
    tier.price < earlier.price
        || types.any(|(name, price)| earlier.type_prices.get(name).is_some_and(|it| price.0 < it.0))
}

/// Gives each tier the section of the `known` one with its name, or a new one. The first tier can gain or lose its
/// name.
fn assign_sections(area: &mut AreaDetails, mut known: Vec<Tier>, count: &mut usize) {
    for (at, tier) in area.tiers.iter_mut().enumerate() {
        let named = known.iter().position(|it| it.name == tier.name);
        let unnamed = known.iter().position(|it| it.name.is_empty() || tier.name.is_empty());
        tier.section = match named.or(unnamed.filter(|_| at == 0)) {
            Some(found) => known.remove(found).section,
            None => SectionNo(std::mem::replace(count, *count + 1) as u16),
        };
    }
    area.retired_tiers = known;
}

/// Excludes the ticket types from the tiers that have no price for them.
fn set_ticket_types(
    path: &str,
    requested: &[PriceTier],
    area: &AreaDetails,
    details: &mut EventDetails,
) -> Result<(), Problem> {
    let further = details.ticket_types.get_mut(1..).unwrap_or_default();
    for (at, (requested, tier)) in requested.iter().zip(&area.tiers).enumerate() {
        let mut names = requested.type_prices.keys();
        if names.any(|name| !further.iter().any(|it| it.name == *name)) {
            let detail = "names of the event's ticket types after the first one";
            return Err(Problem::field(format!("{path}.tiers[{at}].type_prices"), detail));
        }
        for kind in further.iter_mut() {
            kind.set_sold_in(tier.section, requested.type_prices.contains_key(&kind.name));
        }
    }
    Ok(())
}

/// Checks what also depends on the areas that the request leaves as they are.
fn check_whole(change: &AreaChange<'_>, details: &EventDetails, count: usize) -> Result<(), Problem> {
    let tiers = details.areas.iter().flat_map(AreaDetails::sections).count();
    if tiers > AREAS_PER_EVENT_MAX || count > SECTIONS_PER_EVENT_MAX {
        let detail = format!("at most {AREAS_PER_EVENT_MAX} tiers in all areas, including removed ones");
        return Err(Problem::field("areas", detail));
    }
    let names = details.section_names(change.names, count).unwrap_or_default();
    if names.iter().collect::<BTreeSet<_>>().len() != count {
        return Err(Problem::invalid("areas", FieldCause::NameTaken));
    }
    for area in &details.areas {
        let is_day = |name: &&String| details.days.iter().any(|day| day.name == **name);
        if let Some(name) = area.days.iter().find(|name| !is_day(name)) {
            let (name, area) = (name.clone(), area.name.clone());
            return Err(Problem::invalid("days", FieldCause::DayInUse { name, area }));
        }
        let has_limit = details.days_of_area(area).any(|day| day.capacity.is_some());
        if !(area.is_extra() || area.capacity.is_some() || has_limit) {
            let at = change.areas.iter().position(|it| it.name.trim() == area.name);
            let field = at.map_or("days".to_owned(), |at| format!("areas[{at}].capacity"));
            let area = area.name.clone();
            return Err(Problem::invalid(field, FieldCause::CapacityMissing { area }));
        }
    }
    for (at, question) in details.questions.iter().enumerate() {
        if question.areas.iter().any(|name| details.area_named(name).is_none()) {
            let field = format!("about.questions[{at}].areas");
            return Err(Problem::field(field, "names of areas of the event"));
        }
        let is_type = |name: &String| details.ticket_types.iter().any(|it| it.name == *name);
        if !question.ticket_types.iter().all(is_type) {
            let field = format!("about.questions[{at}].ticket_types");
            return Err(Problem::field(field, "names of ticket types of the event"));
        }
    }
    Ok(())
}
