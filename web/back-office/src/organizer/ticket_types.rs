//! `/organizer/events/{id}/ticket-types`: adding, changing and retiring the ticket types of a published event.

use std::collections::{BTreeMap, BTreeSet};

use api_types::events::{Amount, ChangeRequest, EarlierValues, EventView, SectionView, TicketTypeChange};
use askama::Template;
use ledger::limits::TICKET_TYPES_MAX;
use locale::format::{fill, ticket_price};
use serde::Deserialize;
use web::shop::categories::zones;
use web::shop::{Failure, Form, Frame, Id, PageResult, Params, Visitor, invalid_form, private_html};

use super::all_dates::{Change, DateChoice, is_all, is_changeable};
use super::form_state::FormState;
use super::production::event_to_change;
use super::{amounts, facts};
use crate::texts::{AreaSetupTexts, OrganizerTexts, TicketTypeTexts};

/// The API's limit.
const NAME_CHARS_MAX: usize = 64;

#[derive(Template)]
#[template(path = "organizer/ticket_types.html")]
struct TicketTypesPage {
    frame: Frame,
    o: &'static OrganizerTexts,
    y: &'static TicketTypeTexts,
    /// `None` without areas.
    areas: Option<&'static AreaSetupTexts>,
    event: EventView,
    /// Number of the type that the form changes; `None` if it adds one.
    edited: Option<usize>,
    lines: Vec<TypeLine>,
    prices: Vec<PriceField>,
    dates: DateChoice,
    is_changeable: bool,
    has_room: bool,
    input: FormState,
}

#[derive(Default, Deserialize)]
#[serde(default)]
pub struct PageQuery {
    /// Number of the type to change.
    edit: Option<usize>,
}

struct TypeLine {
    name: String,
    prices: String,
    is_retired: bool,
    needs_adult: bool,
    question: String,
}

/// The price of the form's type in one category.
struct PriceField {
    category: String,
    field: String,
    label: String,
    /// The field that excludes the type from the category.
    excluded: String,
}

/// The name of each category with its first section, the best one first. Without a hall plan, each section is a
/// category. Areas are left out, because they list their own prices.
fn categories(event: &EventView) -> Vec<(&String, &SectionView)> {
    let sections = zones(event).into_values().flatten().filter(|it| it.area.is_none());
    let named = sections.map(|it| (it.category_name.as_ref().unwrap_or(&it.name), it));
    let mut seen = BTreeSet::new();
    named.filter(|(name, _)| seen.insert(*name)).collect()
}

/// The price of the type with this number in each category in which it is sold.
fn prices(event: &EventView, number: usize) -> impl Iterator<Item = (String, Amount)> {
    let kind = event.ticket_types.get(number);
    categories(event)
        .into_iter()
        .filter(move |(_, section)| kind.is_none_or(|it| !section.excluded_types.contains(&it.name)))
        .filter_map(move |(name, section)| {
            let mut prices = std::iter::once(&section.price).chain(&section.type_prices);
            Some((name.clone(), Amount(*prices.nth(number)?)))
        })
}

/// The price of the type with this number in the first tier of each area for tickets that has one.
fn area_prices(event: &EventView, number: usize) -> impl Iterator<Item = (String, Amount)> {
    let tickets = event.areas.iter().filter(|it| !it.is_extra());
    tickets.filter_map(move |area| {
        let price = area.tiers.iter().find_map(|tier| match number {
            0 => Some(tier.price),
            _ => Some(tier.type_prices.get(&event.ticket_types.get(number)?.name)?.0),
        });
        Some((area.name.clone(), Amount(price?)))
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
        let prices: BTreeMap<_, _> = prices(event, number).collect();
        let is_everywhere = prices.len() == categories(event).len();
        TicketTypeChange {
            name: known.map(|it| it.name.clone()).unwrap_or_default(),
            ordinary: number == 0,
            add: true,
            companion: known.is_some_and(|it| it.companion),
            retired: known.map(|it| it.retired),
            needs_adult: known.map(|it| it.needs_adult),
            only_for: (!is_everywhere).then(|| prices.keys().cloned().collect()),
            prices,
        }
    };
    (0..event.ticket_types.len().max(1)).map(change).collect()
}

pub async fn show(visitor: &Visitor, Id(id): Id, Params(query): Params<PageQuery>) -> PageResult {
    Ok(private_html(&TicketTypesPage::read(visitor, &id, query.edit).await?))
}

pub async fn act(visitor: &Visitor, form: Form, Id(id): Id, Params(query): Params<PageQuery>) -> PageResult {
    let mut page = TicketTypesPage::read(visitor, &id, query.edit).await?;

    let ticket_types = match (form.get("retire"), form.get("resume")) {
        ("", "") => {
            page.input = FormState::of(&form);
            let changes = match page.edited {
                Some(number) => vec![page.read_change(number)],
                None => page.read_new_type(),
            };
            page.confirm_free_type();
            changes
        }
        ("", number) => vec![set_retired(&page.event, number, false)?],
        (number, _) => vec![set_retired(&page.event, number, true)?],
    };
    if page.input.faults() > 0 {
        return Ok(invalid_form(&page));
    }
    let all_dates = is_all(form.get("dates"));
    let earlier = page.edited.filter(|_| all_dates).map(|number| {
        let sold = prices(&page.event, number).map(|(category, _)| category).collect();
        EarlierValues {
            only_for: BTreeMap::from([(page.event.ticket_types[number].name.clone(), sold)]),
            ..EarlierValues::default()
        }
    });
    let change = Change::Event(Box::new(ChangeRequest {
        expected_version: form.expected_version(),
        ticket_types,
        all_dates,
        earlier,
        ..ChangeRequest::default()
    }));
    let back = format!("/organizer/events/{id}/ticket-types");
    Ok(change.apply(visitor, &id, &back).await?)
}

fn set_retired(event: &EventView, number: &str, is_retired: bool) -> Result<TicketTypeChange, Failure> {
    let number = number.parse().map_err(|_| Failure::BadForm)?;
    Ok(TicketTypeChange {
        retired: Some(is_retired),
        ..select(event, number)
    })
}

impl TicketTypesPage {
    async fn read(visitor: &Visitor, id: &str, edited: Option<usize>) -> Result<Self, Failure> {
        let (event, _) = event_to_change(visitor, id).await?;
        let language = visitor.language;
        let (o, y) = (OrganizerTexts::of(language), TicketTypeTexts::of(language));
        let priced =
            |(name, price): (String, Amount)| format!("{name}: {}", ticket_price(language, price.0, &event.currency));
        let types = event.ticket_types.iter().enumerate();
        let lines = types
            .map(|(number, known)| TypeLine {
                name: known.name.clone(),
                prices: Vec::from_iter(prices(&event, number).chain(area_prices(&event, number)).map(priced))
                    .join("; "),
                needs_adult: known.needs_adult,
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
                excluded: format!("excluded-{}", number.unwrap_or_default()),
            }
        };
        let prices: Vec<PriceField> = categories(&event).into_iter().map(field).collect();
        let mut input = FormState::default();
        input.set("ordinary", o.full_price);
        let edited = edited.filter(|it| (1..event.ticket_types.len()).contains(it));
        if let Some(number) = edited {
            let known = &present(&event)[number];
            input.set("adult", if known.needs_adult == Some(true) { "1" } else { "" });
            for it in &prices {
                match known.prices.get(&it.category) {
                    Some(price) => input.set(&it.field, amounts::write(price.0, &event.currency)),
                    None => input.set(&it.excluded, "1"),
                }
            }
        }
        Ok(Self {
            dates: DateChoice::of(visitor, &event).await?,
            frame: visitor.frame(o.ticket_types),
            o,
            y,
            areas: event.areas.first().map(|_| AreaSetupTexts::of(language)),
            edited,
            lines,
            prices,
            is_changeable: is_changeable(&visitor.shop, &event),
            has_room: event.ticket_types.len() < TICKET_TYPES_MAX,
            input,
            event,
        })
    }

    fn edited_name(&self) -> Option<&str> {
        Some(&self.event.ticket_types[self.edited?].name)
    }

    /// The form's price for each category in which its type is sold. Errors are noted at their fields.
    fn read_prices(&mut self) -> BTreeMap<String, Amount> {
        let mut prices = BTreeMap::new();
        for it in &self.prices {
            match amounts::read(self.input.text(&it.field), &self.event.currency) {
                _ if self.input.is(&it.excluded, "1") => {}
                Some(amount) => _ = prices.insert(it.category.clone(), Amount(amount)),
                None => self.input.refuse(&it.field, self.o.no_amount),
            }
        }
        prices
    }

    /// Asks before any buyer can take a priced ticket for nothing.
    fn confirm_free_type(&mut self) {
        let entered = self.read_prices();
        let is_free =
            prices(&self.event, 0).any(|(category, full)| full.0 > 0 && entered.get(&category) == Some(&Amount(0)));
        let is_companion = match self.edited {
            Some(number) => self.event.ticket_types[number].companion,
            None => self.input.is("companion", "1"),
        };
        let has_condition = is_companion || self.input.is("adult", "1");
        if is_free && !has_condition && !self.input.is("free_for_all", "1") {
            self.input.refuse("free_for_all", self.o.free_unconfirmed);
        }
    }

    /// Only what was edited, so that other dates keep the rest of theirs.
    fn read_change(&mut self, number: usize) -> TicketTypeChange {
        let (known, mut prices) = (&present(&self.event)[number], self.read_prices());
        let is_elsewhere = !prices.keys().eq(known.prices.keys());
        let only_for = is_elsewhere.then(|| prices.keys().cloned().collect());
        prices.retain(|category, price| known.prices.get(category) != Some(&*price));
        TicketTypeChange {
            needs_adult: Some(self.input.is("adult", "1")).filter(|it| Some(*it) != known.needs_adult),
            only_for,
            prices,
            ..select(&self.event, number)
        }
    }

    /// The changes that add the form's type. Errors are noted at their fields.
    fn read_new_type(&mut self) -> Vec<TicketTypeChange> {
        let prices = self.read_prices();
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
        let new = TicketTypeChange {
            name: name("name"),
            add: true,
            companion: input.is("companion", "1"),
            needs_adult: Some(input.is("adult", "1")),
            only_for: (prices.len() < self.prices.len()).then(|| prices.keys().cloned().collect()),
            prices,
            ..TicketTypeChange::default()
        };
        // A second click finds the same type.
        let differs = |known: &TicketTypeChange| {
            known.prices != new.prices
                || known.companion != new.companion
                || known.needs_adult != new.needs_adult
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
