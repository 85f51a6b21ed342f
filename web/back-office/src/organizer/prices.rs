//! `/organizer/drafts/{id}/prices`: prices by category and ticket type.
//!
//! An event without a hall plan has lines with a name and a number of places here.

use std::collections::BTreeSet;

use askama::Template;
use base::caches::documents::DocumentPin;
use catalogue::{DocumentId, text};
use charts::Hall;
use ledger::limits::STANDING_CAPACITY_MAX;
use locale::CURRENCIES;
use locale::format::fill;
use serde_json::{Map, Value, json};
use web::shop::categories::letter;
use web::shop::format::number;
use web::shop::{Failure, Form, Frame, Id, Language, PageResult, Shop, Visitor, invalid_form, private_html, redirect};

use super::areas::wizard;
use super::draft::{Draft, put, text_in};
use super::facts::text_of;
use super::form_state::FormState;
use super::{amounts, held_back, limits, type_conditions};
use crate::texts::{AreaSetupTexts, CorrectTexts, OrganizerTexts, TicketTypeTexts};

/// The API's limit.
const TYPES_MAX: usize = 8;
/// Columns of a new event.
const TYPES: usize = 3;
/// Empty lines for places.
const MORE_LINES: usize = 3;
/// Further sections, which programs have created, are shown as well.
const LINES_MAX: usize = 200;
const NAME_CHARS_MAX: usize = 64;

#[derive(Template)]
#[template(path = "organizer/prices.html")]
struct PricesPage {
    frame: Frame,
    o: &'static OrganizerTexts,
    c: &'static CorrectTexts,
    a: &'static AreaSetupTexts,
    y: &'static TicketTypeTexts,
    input: FormState,
    /// Path of the draft.
    draft: String,
    revision: u64,
    /// When and where, to recognise the event.
    name: String,
    hall: Option<String>,
    currencies: Vec<String>,
    types: Vec<Column>,
    lines: Vec<Line>,
    has_queue: bool,
    /// All prices are on the page for areas.
    is_festival: bool,
}

/// A ticket type.
struct Column {
    number: usize,
    field: String,
    label: String,
    /// The field that ties the type to wheelchair spaces; empty for the first type, which every seat has at first.
    companion: String,
    adult: String,
}

/// A category of the hall, or places that the organizer names.
struct Line {
    letter: &'static str,
    /// Name of a category, or of places that cannot be changed here.
    category: Option<String>,
    places: String,
    name: String,
    count: String,
    /// Fields of the prices, by ticket type.
    prices: Vec<String>,
    /// Fields that exclude each ticket type.
    excluded: Vec<String>,
}

/// The categories or sections that the draft's prices apply to.
enum Places {
    /// Key, name and number of places of each category.
    Hall(Vec<(String, String, u64)>),
    /// Sections of the request that creates the event.
    Sections(Vec<Map<String, Value>>),
}

impl Places {
    /// `None` if the hall plan was deleted. The caller has pinned it with [`pin_hall`].
    fn of(shop: &Shop, draft: &Draft) -> Option<Self> {
        if let Some(chart) = text::parse_id(draft.text("chart")) {
            let hall = shop.state.hall(DocumentId(chart))?;
            return Some(Self::Hall(categories(&hall.hall)));
        }
        let sections = draft.event.get("sections").and_then(Value::as_array);
        let sections = sections.into_iter().flatten();
        let sections = sections.filter_map(|section| section.as_object().cloned());
        Some(Self::Sections(sections.collect()))
    }

    /// Number of places in the hall, or in all sections.
    fn count(&self) -> u64 {
        match self {
            Self::Hall(categories) => categories.iter().map(|(.., places)| places).sum(),
            Self::Sections(sections) => sections.iter().map(places_in).sum(),
        }
    }
}

fn places_in(section: &Map<String, Value>) -> u64 {
    let capacity = section.get("capacity").and_then(Value::as_u64);
    capacity.or_else(|| seats_in_rows(section)).unwrap_or(0)
}

/// The categories that have places.
fn categories(hall: &Hall) -> Vec<(String, String, u64)> {
    let used: BTreeSet<u8> = hall.sections.iter().map(|section| section.category).collect();
    let category = |number: u8| {
        let known = &hall.categories[usize::from(number)];
        let sections = hall.sections.iter();
        let sections = sections.filter(|section| section.category == number);
        let places = sections.map(|section| u64::from(section.capacity())).sum();
        (known.key.clone(), known.name.clone(), places)
    };
    used.into_iter().map(category).collect()
}

/// Loads the draft's hall plan, which is not in memory if only archived events use it.
async fn pin_hall(shop: &Shop, draft: &Draft) -> Result<Option<DocumentPin>, Failure> {
    let Some(chart) = text::parse_id(draft.text("chart")) else {
        return Ok(None);
    };
    let loaded = shop.core()?.load_document(DocumentId(chart)).await;
    loaded.map_err(|problem| Failure::Refused(problem.code().into()))
}

/// The number of tickets that a draft can sell; 0 if its hall plan was deleted.
pub async fn count_places(shop: &Shop, draft: &Draft) -> Result<u64, Failure> {
    let _plan = pin_hall(shop, draft).await?;
    let places = Places::of(shop, draft).map_or(0, |it| it.count());
    Ok(places + wizard::places(&draft.event))
}

pub async fn show(visitor: &Visitor, Id(id): Id) -> PageResult {
    let shop = &visitor.shop;
    let draft = Draft::read(visitor.person()?, &id).await?;
    let _plan = pin_hall(shop, &draft).await?;
    let Some(places) = Places::of(shop, &draft) else {
        return Ok(redirect(&draft.path("")));
    };
    let mut input = fill_form(visitor.language, &draft, &places);
    held_back::show(shop, &draft, &mut input);
    let page = PricesPage::new(visitor, &draft, &places, input);
    Ok(private_html(&page))
}

pub async fn save(visitor: &Visitor, form: Form, Id(id): Id) -> PageResult {
    let shop = &visitor.shop;
    let caller = visitor.person()?;
    let mut draft = Draft::read(caller, &id).await?;
    let _plan = pin_hall(shop, &draft).await?;
    let Some(places) = Places::of(shop, &draft) else {
        return Ok(redirect(&draft.path("")));
    };
    let revision = form.parse("revision")?;
    let mut input = FormState::of(&form);
    let action = form.get("action");
    let o = OrganizerTexts::of(visitor.language);
    read(o, &mut input, &mut draft.event, &places);
    let c = CorrectTexts::of(visitor.language);
    held_back::change(shop, c, &mut input, &mut draft);
    if input.faults() > 0 {
        return Ok(invalid_form(&PricesPage::new(visitor, &draft, &places, input)));
    }
    let draft = draft.save(caller, revision).await?;
    Ok(redirect(&match action {
        "later" => "/organizer?list=drafts".to_owned(),
        "more" => draft.path("/prices"),
        "facts" => draft.path(""),
        "areas" => draft.path("/areas"),
        "tax" => draft.path("/tax"),
        _ => draft.path("/preview"),
    }))
}

impl PricesPage {
    fn has_conditions(&self) -> bool {
        let excluded = self.lines.iter().flat_map(|line| &line.excluded);
        let mut fields = self.types.iter().map(|column| &column.adult).chain(excluded);
        fields.any(|field| self.input.is(field, "1"))
    }

    fn new(visitor: &Visitor, draft: &Draft, places: &Places, input: FormState) -> Self {
        let language = visitor.language;
        let o = OrganizerTexts::of(language);
        let types = columns(&input, draft);
        let column = |at: usize| Column {
            number: at,
            field: format!("type-{at}"),
            label: fill(o.ticket_type, &[&(at + 1).to_string()]),
            companion: match at {
                0 => String::new(),
                _ => format!("companion-{at}"),
            },
            adult: type_conditions::adult_field(at),
        };
        let line = |at: usize| Line {
            letter: letter(at),
            category: None,
            places: String::new(),
            name: format!("section-{at}"),
            count: format!("places-{at}"),
            prices: (0..types).map(|kind| format!("price-{at}-{kind}")).collect(),
            excluded: (0..types)
                .map(|kind| type_conditions::excluded_field(at, kind))
                .collect(),
        };
        let is_festival = wizard::is_festival(&draft.event);
        let count = |places| fill(o.places, &[&number(language, places)]);
        let lines: Vec<Line> = match places {
            _ if is_festival => Vec::new(),
            Places::Hall(categories) => {
                let categories = categories.iter().enumerate();
                let category = |(at, (_, name, places)): (usize, &(String, String, u64))| Line {
                    category: Some(name.clone()),
                    places: count(*places),
                    ..line(at)
                };
                categories.map(category).collect()
            }
            Places::Sections(sections) => {
                let typed_lines = (0..LINES_MAX).rev();
                let mut typed_lines = typed_lines.filter(|at| !input.text(&format!("section-{at}")).is_empty());
                let used = typed_lines.next().map_or(0, |last| last + 1);
                let all = (used + MORE_LINES).min(LINES_MAX).max(sections.len());
                let with_rows = |at: usize| seats_in_rows(sections.get(at)?);
                let line = |at| Line {
                    places: with_rows(at).map_or(String::new(), count),
                    ..line(at)
                };
                (0..all).map(line).collect()
            }
        };
        let mut currencies: Vec<String> = CURRENCIES.iter().map(|it| (*it).to_owned()).collect();
        // The API takes any three letters, so a program's draft can have another code.
        let known = input.get("currency").to_owned();
        if !currencies.contains(&known) && known.len() == 3 {
            currencies.push(known);
        }
        Self {
            frame: visitor.frame(o.prices).with_script("organizer.js"),
            o,
            c: CorrectTexts::of(language),
            a: AreaSetupTexts::of(language),
            y: TicketTypeTexts::of(language),
            is_festival,
            draft: draft.path(""),
            revision: draft.revision,
            name: draft.heading(language),
            hall: match places {
                Places::Hall(_) => Some(draft.text("chart").to_owned()),
                Places::Sections(_) => None,
            },
            currencies,
            types: (0..types).map(column).collect(),
            lines,
            input,
            has_queue: draft.event.get("queue").is_some_and(Value::is_object),
        }
    }
}

/// Seats are named after their section, also those that are not for sale.
fn rename_seats(section: &mut Map<String, Value>, name: &str) {
    let before = format!("{}-", text_in(section, "name"));
    for field in ["blocked", "accessible"] {
        let seats = section.get_mut(field).and_then(Value::as_array_mut);
        for seat in seats.into_iter().flatten() {
            let number = seat.as_str().and_then(|seat| seat.strip_prefix(&before));
            if let Some(number) = number {
                *seat = json!(format!("{name}-{number}"));
            }
        }
    }
}

/// The number of seats in a section with rows, which only programs create.
fn seats_in_rows(section: &Map<String, Value>) -> Option<u64> {
    let count = |name: &str| section.get(name).and_then(Value::as_u64);
    count("rows")?.checked_mul(count("seats_per_row")?)
}

/// How many ticket types the form has.
fn columns(input: &FormState, draft: &Draft) -> usize {
    let known = draft.event.get("ticket_types").and_then(Value::as_array);
    let named = (0..TYPES_MAX).rev();
    let mut named = named.filter(|at| !input.text(&format!("type-{at}")).is_empty());
    let named = named.next().map_or(0, |last| last + 1);
    let used = known.map_or(0, Vec::len).max(named);
    (used + 1).clamp(TYPES, TYPES_MAX)
}

/// The form for the prices that the draft has.
fn fill_form(language: Language, draft: &Draft, places: &Places) -> FormState {
    let mut input = FormState::default();
    let currency = match draft.text("currency") {
        "" => "EUR",
        known => known,
    };
    input.set("currency", currency);
    limits::show(&mut input, &draft.event, places.count() + wizard::places(&draft.event));
    let types = draft.event.get("ticket_types").and_then(Value::as_array);
    let types = types.into_iter().flatten().filter_map(Value::as_object);
    for (at, kind) in types.clone().enumerate() {
        input.set(&format!("type-{at}"), text_in(kind, "name"));
        if kind.get("companion") == Some(&Value::Bool(true)) {
            input.set(&format!("companion-{at}"), "1");
        }
    }
    if input.get("type-0").is_empty() {
        input.set("type-0", OrganizerTexts::of(language).full_price);
    }
    let mut set_prices = |line: usize, prices: Vec<&Value>| {
        for (kind, price) in prices.into_iter().enumerate() {
            let price = price.as_u64().map(|price| amounts::write(price, currency));
            input.set(&format!("price-{line}-{kind}"), price.unwrap_or_default());
        }
    };
    match places {
        Places::Hall(categories) => {
            let known = draft.event.get("prices").and_then(Value::as_object);
            for (at, (key, name, _)) in categories.iter().enumerate() {
                let price = known.and_then(|known| known.get(key).or_else(|| known.get(name)));
                match price {
                    Some(Value::Array(prices)) => set_prices(at, prices.iter().collect()),
                    Some(price) => set_prices(at, vec![price]),
                    None => {}
                }
            }
        }
        Places::Sections(sections) => {
            for (at, section) in sections.iter().enumerate() {
                let further = section.get("type_prices").and_then(Value::as_array);
                let further = further.into_iter().flatten();
                set_prices(at, section.get("price").into_iter().chain(further).collect());
            }
            for (at, section) in sections.iter().enumerate() {
                input.set(&format!("section-{at}"), text_in(section, "name"));
                let capacity = section.get("capacity").and_then(Value::as_u64);
                let capacity = capacity.map_or(String::new(), |count| count.to_string());
                input.set(&format!("places-{at}"), capacity);
            }
        }
    }
    let lines: Vec<[&str; 2]> = match places {
        Places::Hall(categories) => categories.iter().map(|(key, name, _)| [&**key, name]).collect(),
        Places::Sections(sections) => sections.iter().map(|it| [text_in(it, "name"); 2]).collect(),
    };
    for (at, kind) in types.enumerate() {
        type_conditions::show(&mut input, at, kind, &lines);
    }
    input
}

/// Changes the event's fields as the form says. Errors are noted at their fields.
fn read(o: &OrganizerTexts, input: &mut FormState, event: &mut Map<String, Value>, places: &Places) {
    let is_finished = matches!(input.get("action"), "preview" | "areas");
    let currency = input.text("currency").to_owned();
    if currency.len() != 3 || !currency.bytes().all(|byte| byte.is_ascii_uppercase()) {
        input.refuse("currency", o.needed);
    }
    put(event, "currency", Some(json!(currency)));
    let types = read_types(o, input, event, places);
    match places {
        Places::Hall(categories) => {
            let mut prices = Map::new();
            for (at, (key, ..)) in categories.iter().enumerate() {
                let of_line = read_prices(o, input, at, &types, &currency, is_finished);
                match of_line.as_deref() {
                    Some([price]) => drop(prices.insert(key.clone(), json!(price))),
                    Some(by_type) => drop(prices.insert(key.clone(), json!(by_type))),
                    None => {}
                }
            }
            put(event, "prices", Some(Value::Object(prices)));
        }
        Places::Sections(sections) => {
            let mut kept = Vec::new();
            for at in 0..LINES_MAX.max(sections.len()) {
                let before = sections.get(at).cloned().unwrap_or_default();
                let section = read_section(o, input, at, before, &types, &currency);
                kept.extend(section.map(Value::Object));
            }
            if kept.is_empty() && input.is("action", "preview") && !wizard::is_festival(event) {
                input.refuse("section-0", o.needed);
            }
            put(event, "sections", Some(Value::Array(kept)));
        }
    }
    let count = match (places, event.get("sections")) {
        (Places::Sections(_), Some(Value::Array(sections))) => {
            let sections = sections.iter().filter_map(Value::as_object);
            sections.map(places_in).sum()
        }
        _ => places.count(),
    };
    let count = count + wizard::places(event);
    limits::read(o, input, event, count);
}

/// Reads the ticket types, and returns the columns that have one.
fn read_types(
    o: &OrganizerTexts,
    input: &mut FormState,
    event: &mut Map<String, Value>,
    places: &Places,
) -> Vec<usize> {
    let lines: Vec<(usize, String)> = match places {
        Places::Hall(categories) => categories.iter().map(|(key, ..)| key.clone()).enumerate().collect(),
        Places::Sections(sections) => {
            let name = |at| (at, input.text(&format!("section-{at}")).to_owned());
            let lines = (0..LINES_MAX.max(sections.len())).map(name);
            lines.filter(|(_, name)| !name.is_empty()).collect()
        }
    };
    let (mut columns, mut types): (Vec<usize>, Vec<Value>) = (Vec::new(), Vec::new());
    for at in 0..TYPES_MAX {
        let field = format!("type-{at}");
        let name = text_of(o, input, &field, NAME_CHARS_MAX);
        let is_companion = at > 0 && input.is(&format!("companion-{at}"), "1");
        if is_companion && name.is_none() {
            input.refuse(&field, o.needed);
        }
        let name = match name {
            Some(name) => name,
            None if at == 0 => json!(o.full_price),
            None => continue,
        };
        if types.iter().any(|other| other["name"] == name) {
            input.refuse(&field, o.name_twice);
        }
        let mut kind = json!({ "name": name });
        if is_companion {
            kind["companion"] = json!(true);
        }
        type_conditions::read(input, at, &mut kind, &lines);
        columns.push(at);
        types.push(kind);
    }
    let before = event
        .get("ticket_types")
        .and_then(Value::as_array)
        .cloned()
        .unwrap_or_default();
    wizard::rename_types(event, |name| {
        let column = before.iter().position(|it| it["name"] == name)?;
        // A single type is not stored, so nothing can refer to it.
        let at = columns.iter().position(|it| *it == column);
        let at = at.filter(|_| types.len() > 1)?;
        types[at]["name"].as_str().map(str::to_owned)
    });
    let types = Some(types).filter(|types| types.len() > 1);
    put(event, "ticket_types", types.map(Value::Array));
    columns
}

/// The prices of a line, for each ticket type. `None` if one is missing.
fn read_prices(
    o: &OrganizerTexts,
    input: &mut FormState,
    line: usize,
    types: &[usize],
    currency: &str,
    is_finished: bool,
) -> Option<Vec<u64>> {
    let mut prices = Vec::with_capacity(types.len());
    for kind in types {
        let field = format!("price-{line}-{kind}");
        let amount = input.text(&field).to_owned();
        match amounts::read(&amount, currency) {
            Some(price) => prices.push(price),
            None if !amount.is_empty() => input.refuse(&field, o.no_amount),
            // The API needs a price also where a type is not sold.
            None if type_conditions::is_excluded(input, line, *kind) => prices.extend(prices.first().copied()),
            None if is_finished => input.refuse(&field, o.no_price),
            None => {}
        }
    }
    for kind in (0..TYPES_MAX).filter(|kind| !types.contains(kind)) {
        // A price without a ticket type would be lost.
        if !input.text(&format!("price-{line}-{kind}")).is_empty() {
            input.refuse(&format!("type-{kind}"), o.needed);
        }
    }
    Some(prices).filter(|prices| prices.len() == types.len())
}

/// A section of an event without a hall plan; `None` for an empty line.
fn read_section(
    o: &OrganizerTexts,
    input: &mut FormState,
    line: usize,
    mut section: Map<String, Value>,
    types: &[usize],
    currency: &str,
) -> Option<Map<String, Value>> {
    let (name_field, count_field) = (format!("section-{line}"), format!("places-{line}"));
    let price_fields = (0..TYPES_MAX).map(|kind| format!("price-{line}-{kind}"));
    let mut all = price_fields.chain([name_field.clone(), count_field.clone()]);
    if all.all(|field| input.text(&field).is_empty()) {
        return None;
    }
    let is_plain = |letter: char| letter.is_alphanumeric() || " _.-".contains(letter);
    match text_of(o, input, &name_field, NAME_CHARS_MAX) {
        None => input.refuse(&name_field, o.needed),
        Some(name) => {
            if !input.text(&name_field).chars().all(is_plain) {
                input.refuse(&name_field, o.name_letters);
            }
            let before = (0..line).map(|other| format!("section-{other}"));
            let mut before = before.map(|other| input.text(&other).to_owned());
            if before.any(|other| name == other.as_str()) {
                input.refuse(&name_field, o.name_twice);
            }
            rename_seats(&mut section, input.text(&name_field));
            put(&mut section, "name", Some(name));
        }
    }
    if seats_in_rows(&section).is_none() {
        match limits::count(o, input, &count_field, STANDING_CAPACITY_MAX.into()) {
            Some(count) => put(&mut section, "capacity", Some(json!(count))),
            None => input.refuse(&count_field, o.no_number),
        }
    }
    // Without a price, the places would be free.
    let prices = read_prices(o, input, line, types, currency, true)?;
    let (price, further) = prices.split_first()?;
    put(&mut section, "price", Some(json!(price)));
    put(&mut section, "type_prices", Some(json!(further)));
    // The first line has the best places.
    section.entry("tier").or_insert(json!(line));
    Some(section)
}
