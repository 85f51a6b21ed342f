//! Changes to the ticket types of a published event.
//!
//! Orders store a type's number, so types are only appended, and retired instead of removed. Requests select them by
//! name, because the numbers can differ between the dates of a production.

use api_types::events::{PRICE_MAX, TicketTypeChange, TicketTypeRequest};
use api_types::problem::Problem;
use base::halls::Places;
use base::input::at_most;
use catalogue::{EventDetails, EventRecord, TicketType};
use charts::Hall;
use ledger::events::SectionPlan;
use ledger::limits::{SECTIONS_PER_EVENT_MAX, TICKET_TYPES_MAX};
use ledger::{Money, SectionNo};

use super::request::{SECTION_NAME_CHARS_MAX, require_printable};

fn field(at: usize, name: &str) -> String {
    format!("ticket_types[{at}].{name}")
}

fn number(change: &TicketTypeChange, details: &EventDetails) -> Option<usize> {
    let mut known = details.ticket_types.iter();
    if change.ordinary {
        Some(0)
    } else {
        known.position(|it| it.name == change.name)
    }
}

fn unknown(at: usize) -> Problem {
    Problem::field(field(at, "name"), "the event has no such ticket type")
}

/// The requested conditions of a ticket type. `None` keeps one as it is.
pub(super) struct Conditions<'a> {
    needs_adult: Option<bool>,
    only_for: Option<&'a [String]>,
}

/// The names of an event's sections, and its hall plan.
pub(super) type SectionNames<'a> = (&'a [String], Option<&'a Hall>);

impl<'a> Conditions<'a> {
    pub(super) fn requested(request: &'a TicketTypeRequest) -> Self {
        Self {
            needs_adult: Some(request.needs_adult),
            only_for: request.only_for.as_deref(),
        }
    }

    /// Sets them for the type with this `number`, which is entry `at` of the request.
    pub(super) fn apply(
        &self,
        at: usize,
        number: usize,
        (names, hall): SectionNames<'_>,
        details: &mut EventDetails,
    ) -> Result<(), Problem> {
        if number == 0 && (self.needs_adult == Some(true) || self.only_for.is_some()) {
            let name = self.only_for.map_or("needs_adult", |_| "only_for");
            let detail = "the first type is the ordinary one, and has no conditions";
            return Err(Problem::field(field(at, name), detail));
        }
        let mut sold = Vec::new();
        if let Some(wanted) = self.only_for {
            at_most(&field(at, "only_for"), wanted.len(), SECTIONS_PER_EVENT_MAX)?;
            let sections = (0..names.len() as u16).map(SectionNo);
            sold.extend(
                sections
                    .filter(|it| details.area_of(*it).is_none())
                    .map(|it| (it, false)),
            );
            for name in wanted {
                let is_named = |at: usize| match hall.and_then(|it| Some((it, it.sections.get(at)?))) {
                    Some((hall, it)) => hall.categories[usize::from(it.category)].is_called(name),
                    None => names[at] == *name,
                };
                let named = sold.iter_mut().filter(|(it, _)| is_named(it.0.into()));
                if named.map(|(_, is_sold)| *is_sold = true).count() == 0 {
                    let detail = format!("no category or section {name:.64}");
                    return Err(Problem::field(field(at, "only_for"), detail));
                }
            }
        }
        if let Some(known) = details.ticket_types.get_mut(number) {
            known.needs_adult = self.needs_adult.unwrap_or(known.needs_adult);
            for (section, is_sold) in sold {
                known.set_sold_in(section, is_sold);
            }
        }
        Ok(())
    }
}

/// Names, adds and retires types, and sets their conditions. [`set_prices`] has to follow.
pub(super) fn apply(
    changes: &[TicketTypeChange],
    sections: SectionNames<'_>,
    details: &mut EventDetails,
) -> Result<(), Problem> {
    at_most("ticket_types", changes.len(), TICKET_TYPES_MAX)?;
    for (at, change) in changes.iter().enumerate() {
        if !(change.ordinary && change.name.is_empty()) {
            require_printable(&field(at, "name"), &change.name, SECTION_NAME_CHARS_MAX)?;
            if change.ordinary && details.ticket_types.is_empty() {
                details.ticket_types.push(TicketType {
                    name: change.name.clone(),
                    is_named_later: true,
                    ..TicketType::default()
                });
            }
        }
        let number = match number(change, details) {
            Some(number) => number,
            None if change.add => add(change, at, details)?,
            None => return Err(unknown(at)),
        };
        if number == 0 && change.retired == Some(true) {
            let detail = "the first type is the ordinary one, and stays on sale";
            return Err(Problem::field(field(at, "retired"), detail));
        }
        if let Some(known) = details.ticket_types.get_mut(number) {
            if (change.add || change.companion) && change.companion != known.is_companion {
                let detail = "cannot be changed for an existing type";
                return Err(Problem::field(field(at, "companion"), detail));
            }
            known.is_retired = change.retired.unwrap_or(known.is_retired);
        }
        let conditions = Conditions {
            needs_adult: change.needs_adult,
            only_for: change.only_for.as_deref(),
        };
        conditions.apply(at, number, sections, details)?;
    }
    Ok(())
}

/// Appends a type with the tax rate of the ordinary one, and returns its number.
fn add(change: &TicketTypeChange, at: usize, details: &mut EventDetails) -> Result<usize, Problem> {
    let number = details.ticket_types.len();
    if number == 0 {
        let detail = "name the present tickets first, in an entry with `ordinary`";
        return Err(Problem::field(field(at, "add"), detail));
    }
    if number >= TICKET_TYPES_MAX {
        let detail = format!("at most {TICKET_TYPES_MAX} types, including retired ones");
        return Err(Problem::field("ticket_types", detail));
    }
    let mut excluded: Vec<_> = details.areas.iter().flat_map(|it| it.sections()).collect();
    excluded.sort_unstable();
    details.ticket_types.push(TicketType {
        name: change.name.clone(),
        is_companion: change.companion,
        excluded,
        ..TicketType::default()
    });
    if let Some(tax) = details.tax.as_mut().filter(|it| it.rates.len() > 1) {
        tax.rates.push(tax.rates[0].clone());
    }
    Ok(number)
}

/// Writes the prices into the event's `sections`. `details` has the types after [`apply`].
pub(super) fn set_prices(
    changes: &[TicketTypeChange],
    places: &Places<'_>,
    details: &EventDetails,
    sections: &mut [SectionPlan],
) -> Result<(), Problem> {
    for (at, change) in changes.iter().enumerate() {
        let number = number(change, details).ok_or_else(|| unknown(at))?;
        let field = field(at, "prices");
        let prices = by_section(change, places, &field)?;
        let kind = details.ticket_types.get(number);
        for (at, (section, price)) in (0..).map(SectionNo).zip(sections.iter_mut().zip(prices)) {
            let is_area = details.area_of(at).is_some();
            if is_area && price.is_some() {
                return Err(Problem::field(field, "the prices of an area are set in `areas`"));
            }
            let needs_price = !is_area && kind.is_none_or(|it| it.is_sold_in(at));
            let known = match number.checked_sub(1) {
                None => Some(&mut section.price),
                Some(further) => section.type_prices.get_mut(further),
            };
            match (known, price) {
                (Some(known), price) => *known = price.unwrap_or(*known),
                (None, Some(price)) => section.type_prices.push(price),
                (None, None) if !needs_price => section.type_prices.push(section.price),
                (None, None) => {
                    let detail = "a new type needs a price for each category or section";
                    return Err(Problem::field(field, detail));
                }
            }
        }
    }
    Ok(())
}

fn by_section(change: &TicketTypeChange, places: &Places<'_>, field: &str) -> Result<Vec<Option<Money>>, Problem> {
    at_most(field, change.prices.len(), SECTIONS_PER_EVENT_MAX)?;
    let mut prices = vec![None; places.record().plan.sections.len()];
    for (name, price) in &change.prices {
        if price.0 > PRICE_MAX {
            return Err(Problem::field(field, format!("at most {PRICE_MAX}")));
        }
        let unknown = |_| Problem::field(field, format!("no category or section {name:.64}"));
        let sections = places.sections_called(std::slice::from_ref(name));
        for section in sections.map_err(unknown)? {
            prices[usize::from(section.0)] = Some(Money(price.0));
        }
    }
    Ok(prices)
}

/// The event as the model of a copy, which inherits neither retired types nor the questions that only these have.
pub(crate) fn without_retired(record: &EventRecord) -> EventRecord {
    fn retain_on_sale<T>(values: &mut Vec<T>, types: &[TicketType]) {
        let mut types = types.iter();
        values.retain(|_| types.next().is_none_or(|it| !it.is_retired));
    }
    let (types, mut copy) = (&record.details.ticket_types, record.clone());
    retain_on_sale(&mut copy.details.ticket_types, types);
    let is_retired = |name: &String| types.iter().any(|it| it.is_retired && it.name == *name);
    copy.details.questions.retain_mut(|question| {
        let is_for_all = question.ticket_types.is_empty();
        question.ticket_types.retain(|name| !is_retired(name));
        is_for_all || !question.ticket_types.is_empty()
    });
    if let Some(tax) = &mut copy.details.tax {
        retain_on_sale(&mut tax.rates, types);
    }
    for section in &mut copy.plan.sections {
        retain_on_sale(&mut section.type_prices, types.get(1..).unwrap_or_default());
    }
    copy
}
