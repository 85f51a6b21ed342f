//! `/organizer/events/{id}/ticket-types`: adding and retiring the ticket types of a published event.

use std::collections::BTreeSet;

use api_types::events::{Amount, ChangeRequest, EventView, SectionView, TicketTypeChange};
use askama::Template;
use ledger::limits::TICKET_TYPES_MAX;
use locale::format::{fill, ticket_price};
use web::shop::categories::zones;
use web::shop::{Failure, Form, Frame, Id, PageResult, Visitor, invalid_form, private_html};

use super::all_dates::{Change, DateChoice, is_all, is_changeable};
use super::form_state::FormState;
use super::production::event_to_change;
use super::{amounts, facts};
use crate::texts::{OrganizerTexts, TicketTypeTexts};

/// The API's limit.
const NAME_CHARS_MAX: usize = 64;

#[derive(Template)]
#[template(path = "organizer/ticket_types.html")]
struct TicketTypesPage {
    frame: Frame,
    o: &'static OrganizerTexts,
    y: &'static TicketTypeTexts,
    event: EventView,
    lines: Vec<TypeLine>,
    prices: Vec<PriceField>,
    dates: DateChoice,
    is_changeable: bool,
    has_room: bool,
    input: FormState,
}

struct TypeLine {
    name: String,
    prices: String,
    is_retired: bool,
    question: String,
}

/// The price of a new type in one category.
struct PriceField {
    category: String,
    field: String,
    label: String,
}

/// The name of each category with its first section, the best one first. Without a hall plan, each section is a category.
fn categories(event: &EventView) -> Vec<(&String, &SectionView)> {
    let sections = zones(event).into_values().flatten();
    let named = sections.map(|it| (it.category_name.as_ref().unwrap_or(&it.name), it));
    let mut seen = BTreeSet::new();
    named.filter(|(name, _)| seen.insert(*name)).collect()
}

/// The price of the type with this number in each category.
fn prices(event: &EventView, number: usize) -> impl Iterator<Item = (String, Amount)> {
    categories(event)
        .into_iter()
        .filter_map(move |(name, section)| {
            let mut prices = std::iter::once(&section.price).chain(&section.type_prices);
            Some((name.clone(), Amount(*prices.nth(number)?)))
        })
}

/// An empty change of the type with this number.
pub fn select(event: &EventView, number: usize) -> TicketTypeChange {
    let further = event.ticket_types.get(number).filter(|_| number > 0);
    TicketTypeChange {
        name: further.map(|it| it.name.clone()).unwrap_or_default(),
        ordinary: number == 0,
        ..TicketTypeChange::default()
    }
}

/// The changes that give another date the types and prices of `event`.
pub fn present(event: &EventView) -> Vec<TicketTypeChange> {
    let change = |number: usize| {
        let known = event.ticket_types.get(number);
        TicketTypeChange {
            name: known.map(|it| it.name.clone()).unwrap_or_default(),
            ordinary: number == 0,
            add: true,
            companion: known.is_some_and(|it| it.companion),
            retired: known.map(|it| it.retired),
            prices: prices(event, number).collect(),
        }
    };
    (0..event.ticket_types.len().max(1)).map(change).collect()
}

pub async fn show(visitor: &Visitor, Id(id): Id) -> PageResult {
    Ok(private_html(&TicketTypesPage::read(visitor, &id).await?))
}

pub async fn act(visitor: &Visitor, form: Form, Id(id): Id) -> PageResult {
    let mut page = TicketTypesPage::read(visitor, &id).await?;

    let ticket_types = match (form.get("retire"), form.get("resume")) {
        ("", "") => page.read_new_type(&form),
        ("", number) => vec![set_retired(&page.event, number, false)?],
        (number, _) => vec![set_retired(&page.event, number, true)?],
    };
    if page.input.faults() > 0 {
        return Ok(invalid_form(&page));
    }
    let change = Change::Event(Box::new(ChangeRequest {
        ticket_types,
        all_dates: is_all(form.get("dates")),
        ..ChangeRequest::default()
    }));
    let back = format!("/organizer/events/{id}/ticket-types");
    Ok(change.apply(visitor, &id, &back).await?)
}

fn set_retired(
    event: &EventView,
    number: &str,
    is_retired: bool,
) -> Result<TicketTypeChange, Failure> {
    let number = number.parse().map_err(|_| Failure::BadForm)?;
    Ok(TicketTypeChange {
        retired: Some(is_retired),
        ..select(event, number)
    })
}

impl TicketTypesPage {
    async fn read(visitor: &Visitor, id: &str) -> Result<Self, Failure> {
        let (event, _) = event_to_change(visitor, id).await?;
        let language = visitor.language;
        let (o, y) = (OrganizerTexts::of(language), TicketTypeTexts::of(language));
        let priced = |(name, price): (String, Amount)| {
            format!(
                "{name}: {}",
                ticket_price(language, price.0, &event.currency)
            )
        };
        let types = event.ticket_types.iter().enumerate();
        let lines = types
            .map(|(number, known)| TypeLine {
                name: known.name.clone(),
                prices: Vec::from_iter(prices(&event, number).map(priced)).join("; "),
                is_retired: known.retired,
                question: fill(y.retire_sure, &[&known.name]),
            })
            .collect();
        // Fields are named after sections, because a change of prices can reorder the categories.
        let field = |(name, section): (&String, &SectionView)| {
            let number = event.sections.iter().position(|it| it.name == section.name);
            PriceField {
                category: name.clone(),
                field: format!("price-{}", number.unwrap_or_default()),
                label: fill(y.price, &[name]),
            }
        };
        let prices = categories(&event).into_iter().map(field).collect();
        let mut input = FormState::default();
        input.set("ordinary", o.full_price);
        Ok(Self {
            dates: DateChoice::of(visitor, &event).await?,
            frame: visitor.frame(o.ticket_types),
            o,
            y,
            lines,
            prices,
            is_changeable: is_changeable(&visitor.shop, &event),
            has_room: event.ticket_types.len() < TICKET_TYPES_MAX,
            input,
            event,
        })
    }

    /// The changes that add the form's type. Errors are noted at their fields.
    fn read_new_type(&mut self, form: &Form) -> Vec<TicketTypeChange> {
        self.input = FormState::of(form);
        let (o, event, input) = (self.o, &self.event, &mut self.input);
        let mut name = |field: &str| {
            facts::require(o, input, &[field]);
            facts::text_of(o, input, field, NAME_CHARS_MAX);
            input.text(field).to_owned()
        };
        let first = event.ticket_types.first();
        let ordinary = TicketTypeChange {
            name: first.map_or_else(|| name("ordinary"), |it| it.name.clone()),
            ..select(event, 0)
        };
        let mut new = TicketTypeChange {
            name: name("name"),
            add: true,
            companion: form.get("companion") == "1",
            ..TicketTypeChange::default()
        };
        for PriceField {
            category, field, ..
        } in &self.prices
        {
            match amounts::read(input.text(field), &event.currency) {
                Some(amount) => {
                    new.prices.insert(category.clone(), Amount(amount));
                }
                None => input.refuse(field, o.no_amount),
            }
        }
        // A second click finds the same type.
        let differs = |known: &TicketTypeChange| {
            known.prices != new.prices
                || known.companion != new.companion
                || known.retired == Some(true)
        };
        let known = present(event).into_iter().find(|it| it.name == new.name);
        if new.name == ordinary.name || known.as_ref().is_some_and(differs) {
            input.refuse("name", self.y.taken);
        } else if known.is_none() && !self.has_room {
            input.refuse("name", self.y.full);
        }
        vec![ordinary, new]
    }
}
