//! Corrections of a published event: prices, limits, seats that are for sale, numbers of places, and the begin of the
//! sale.
//!
//! A corrected event is validated like a new one. Unpaid orders keep their prices, and tickets stay valid.

use api_types::events::{ChangeRequest, CreateRequest, SectionCorrection, SectionRequest};
use api_types::problem::{Code, Problem};
use base::Context;
use base::halls::Places;
use base::input::at_most;
use catalogue::{EventDetails, EventRecord, text};
use charts::Hall;
use ledger::events::{Audience, EventRules, Grid, Layout, SectionPlan};
use ledger::limits::SECTIONS_PER_EVENT_MAX;
use ledger::{SectionNo, Timestamp};

use super::areas::plan_sections;
use super::copy::request_like;
use super::create::check_end;
use super::request::{ValidSection, validate_event};
use super::ticket_types::set_prices;

/// Rules and sections after the correction. Imported tickets are deducted only from areas.
///
/// # Errors
/// The first field that a new event could not have either.
pub(crate) fn corrected_plan(
    change_request: &ChangeRequest,
    context: &Context,
    record: &EventRecord,
    details: &EventDetails,
) -> Result<(EventRules, Vec<SectionPlan>), Problem> {
    let rules = &record.plan.rules;
    let start = record.details.starts_at.unwrap_or(rules.opens_at);
    let mut request = request_like(context, record, start)?;
    let hall = context.hall_of(record)?;
    apply_corrections(change_request, &mut request, hall.as_ref().map(|loaded| &loaded.hall))?;
    let draw = rules.queue.as_ref().map(|queue| queue.draw.clone());
    let valid = validate_event(&request, draw, hall.as_ref().map(|loaded| &loaded.hall))?;
    let opens_at = match &change_request.opens_at {
        Some(_) => valid.rules.opens_at,
        None => rules.opens_at,
    };
    check_opening(context, record, opens_at)?;
    let rules = EventRules {
        opens_at,
        order_seats_max: valid.rules.order_seats_max,
        buyer_seats_max: valid.rules.buyer_seats_max,
        ..rules.clone()
    };
    check_end(details, &rules)?;
    let full = record.details.with_full_capacities(&record.plan.sections);
    let sections = full.iter().zip(valid.sections);
    let sections = sections.map(|(known, (_, section))| corrected(known, section, hall.is_some()));
    let mut sections: Vec<SectionPlan> = sections.collect();
    sections.extend_from_slice(&record.plan.sections[sections.len()..]);
    let places = Places::of(context, record)?;
    set_prices(&change_request.ticket_types, &places, details, &mut sections)?;
    let first_shard = record.plan.first_shard();
    plan_sections(&change_request.areas, details, first_shard, &mut sections)?;
    let rules = with_kept_sections(rules, &record.plan.sections, &sections);
    Ok((with_added_tiers(rules, details), sections))
}

/// While seats are kept for the waiting list, so are the tiers that go on sale. The list's next pass releases those
/// that it does not need.
fn with_kept_sections(mut rules: EventRules, before: &[SectionPlan], after: &[SectionPlan]) -> EventRules {
    let is_online = |section: &SectionPlan| {
        section
            .area
            .as_ref()
            .is_none_or(|area| !area.is_extra() && matches!(area.audience, Audience::Public | Audience::Code))
    };
    let kept = &mut rules.standby_sections;
    if !kept.is_empty() {
        for (number, section) in (0..).map(SectionNo).zip(after) {
            if is_online(section) && !before.get(usize::from(number.0)).is_some_and(is_online) {
                kept.push(number);
            }
        }
        kept.sort_unstable();
        kept.dedup();
    }
    rules
}

/// A voucher for an area also counts in the tiers that are added to it.
fn with_added_tiers(mut rules: EventRules, details: &EventDetails) -> EventRules {
    for sections in rules.vouchers.iter_mut().map(|it| &mut it.sections) {
        let areas = sections.iter().filter_map(|it| details.area_of(*it));
        let tiers: Vec<_> = areas.flat_map(|area| area.sections()).collect();
        sections.extend(tiers);
        sections.sort_unstable();
        sections.dedup();
    }
    rules
}

fn apply_corrections(
    change_request: &ChangeRequest,
    request: &mut CreateRequest,
    hall: Option<&Hall>,
) -> Result<(), Problem> {
    at_most("sections", change_request.sections.len(), SECTIONS_PER_EVENT_MAX)?;
    at_most("prices", change_request.prices.len(), SECTIONS_PER_EVENT_MAX)?;
    if let Some(opens_at) = &change_request.opens_at {
        request.opens_at.clone_from(opens_at);
    }
    request.max_per_order = change_request.max_per_order.unwrap_or(request.max_per_order);
    request.max_per_buyer = change_request.max_per_buyer.unwrap_or(request.max_per_buyer);
    for (name, price) in &change_request.prices {
        // The present price stands under the category's key, and would come before one under its name.
        let mut categories = hall.iter().flat_map(|hall| &hall.categories);
        let category = categories.find(|category| category.is_called(name));
        let key = category.map_or(name, |category| &category.key);
        request.prices.insert(key.clone(), price.clone());
    }
    if let Some(held_back) = &change_request.held_back {
        request.held_back.clone_from(held_back);
    }
    let mut known = request.sections.as_mut();
    for (at, correction) in change_request.sections.iter().enumerate() {
        if request.areas.iter().any(|it| it.name == correction.name) {
            let detail = "this section is an area; change it in `areas`";
            return Err(Problem::field(format!("sections[{at}].name"), detail));
        }
        let sections = known.iter_mut().flat_map(|sections| sections.iter_mut());
        let mut sections = sections.filter(|section| section.name == correction.name);
        let section = sections.next().ok_or_else(|| {
            let detail = "the event has no section of this name";
            Problem::field(format!("sections[{at}].name"), detail)
        })?;
        apply_section_correction(correction, section, at)?;
    }
    Ok(())
}

fn apply_section_correction(
    correction: &SectionCorrection,
    section: &mut SectionRequest,
    at: usize,
) -> Result<(), Problem> {
    section.price = correction.price.unwrap_or(section.price);
    if let Some(prices) = &correction.type_prices {
        section.type_prices.clone_from(prices);
    }
    if let Some(blocked) = &correction.blocked {
        section.blocked.clone_from(blocked);
    }
    match (correction.capacity, section.capacity) {
        (Some(_), None) => {
            let detail = "this section has numbered seats, which stay where they are";
            Err(Problem::field(format!("sections[{at}].capacity"), detail))
        }
        (capacity, known) => {
            section.capacity = capacity.or(known);
            Ok(())
        }
    }
}

/// The capacities of a hall plan are not applied again, because a repair may have lowered them.
fn corrected(known: &SectionPlan, section: ValidSection, has_hall: bool) -> SectionPlan {
    let layout = match (&known.layout, section.layout) {
        (Layout::Seated(grid), Layout::Seated(corrected)) => Layout::Seated(Grid {
            blocked: corrected.blocked,
            ..grid.clone()
        }),
        (Layout::Standing { .. }, places @ Layout::Standing { .. }) if !has_hall => places,
        (known, _) => known.clone(),
    };
    SectionPlan {
        layout,
        price: section.price,
        type_prices: section.type_prices,
        ..known.clone()
    }
}

fn check_opening(context: &Context, record: &EventRecord, opens_at: Timestamp) -> Result<(), Problem> {
    let (rules, now) = (&record.plan.rules, context.backend.now());
    if opens_at != rules.opens_at {
        if !context.is_scheduled(record) || rules.opens_at <= now {
            let detail = "the sale has opened";
            return Err(Problem::new(Code::TRANSITION_ILLEGAL, detail).at("opens_at"));
        }
        if opens_at <= now {
            let detail = format!("a time after {}", text::time(now));
            return Err(Problem::field("opens_at", detail));
        }
    }
    Ok(())
}
