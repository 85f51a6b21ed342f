//! The form for one area with its price tiers.

use std::collections::BTreeMap;

use api_types::events::{Amount, Area, AreaKind, Audience, PRICE_MAX, PriceTier, SectionView, TIERS_PER_AREA_MAX};
use api_types::problem::FieldCause;
use api_types::questions::Question;
use askama::Template;
use ledger::limits::{SEATS_PER_LEG_MAX, STANDING_CAPACITY_MAX};
use locale::format::{fill, known};
use web::shop::own_path::encode;
use web::shop::{Frame, PageResult, Refusal, Visitor, invalid_form, private_html};

use super::rows;
use super::setup::{Products, Setup, Subject, WHOLE_FORM, entry_of};
use crate::organizer::facts::{require, text_of};
use crate::organizer::form_state::FormState;
use crate::organizer::limits::count;
use crate::organizer::times::to_field;
use crate::organizer::{amounts, tax_form};
use crate::texts::{AreaSetupTexts, HolderTexts, OrganizerTexts, TaxTexts};

/// The API's limits.
const NAME_CHARS_MAX: usize = 64;
const TIER_NAME_CHARS_MAX: usize = 32;
const DESCRIPTION_CHARS_MAX: usize = 1_000;

const AUDIENCES: [(Audience, &str); 4] = [
    (Audience::Public, "public"),
    (Audience::Code, "code"),
    (Audience::BoxOffice, "box_office"),
    (Audience::Closed, "closed"),
];

#[derive(Template)]
#[template(path = "organizer/areas/area.html")]
pub struct AreaPage<'a> {
    frame: Frame,
    o: &'static OrganizerTexts,
    a: &'static AreaSetupTexts,
    t: &'static TaxTexts,
    setup: &'a Setup,
    title: String,
    /// The area before the change. A new one has no name.
    stored: Area,
    /// Whether the page's address names an area that no longer exists.
    is_removed: bool,
    input: FormState,
}

/// Names of the fields of one tier.
struct Row {
    number: usize,
    name: String,
    price: String,
    /// Field and name of each further ticket type.
    types: Vec<(String, String)>,
    quantity: String,
    until: String,
}

/// The address of the form for an area, for a standing section that becomes one, or without `name` for a new area.
pub fn path(setup: &Setup, kind: AreaKind, name: &str) -> String {
    let kind = match kind {
        AreaKind::Ticket => "ticket",
        AreaKind::Extra => "extra",
        AreaKind::Donation => "donation",
    };
    format!("{}?kind={kind}&name={}", setup.path, encode(name))
}

/// The sections of a published event that can become areas.
pub fn standing_sections(setup: &Setup) -> impl Iterator<Item = &SectionView> {
    let event = setup.event().filter(|it| it.chart_id.is_none());
    let sections = event.into_iter().flat_map(|it| &it.sections);
    sections.filter(|it| it.area.is_none() && it.seats_per_row.is_none())
}

fn area_like(setup: &Setup, section: &SectionView) -> Area {
    let prices = setup.types.iter().skip(1).zip(&section.type_prices);
    let sold = prices.filter(|(name, _)| !section.excluded_types.contains(name));
    Area {
        name: section.name.clone(),
        capacity: section.counts.capacity.try_into().ok(),
        tiers: vec![PriceTier {
            price: section.price,
            type_prices: sold.map(|(name, it)| (name.clone(), Amount(*it))).collect(),
            ..PriceTier::default()
        }],
        ..Area::default()
    }
}

fn is_asked(question: &Question, area: &Area) -> bool {
    question.concerns(Some(&area.name), area.is_extra())
}

fn text<T: ToString>(value: Option<T>) -> String {
    value.map_or(String::new(), |it| it.to_string())
}

impl<'a> AreaPage<'a> {
    pub fn new(visitor: &Visitor, setup: &'a Setup, kind: AreaKind, name: &str) -> Self {
        let area = setup.products.areas.iter().find(|it| it.name == name);
        let section = standing_sections(setup).find(|it| it.name == name);
        let stored = area.cloned().or_else(|| section.map(|it| area_like(setup, it)));
        let stored = stored.unwrap_or_else(|| Area {
            kind,
            ..Area::default()
        });
        let a = AreaSetupTexts::of(visitor.language);
        let title = match stored.kind {
            _ if !stored.name.is_empty() => &stored.name,
            AreaKind::Ticket => a.add_ticket,
            AreaKind::Extra => a.add_extra,
            AreaKind::Donation => a.add_donation,
        };
        let mut page = Self {
            frame: visitor.frame(title),
            title: title.to_owned(),
            o: OrganizerTexts::of(visitor.language),
            a,
            t: TaxTexts::of(visitor.language),
            setup,
            is_removed: stored.name != name,
            stored,
            input: FormState::default(),
        };
        page.input = page.stored_values();
        page
    }

    fn stored_values(&self) -> FormState {
        let (area, setup, mut input) = (&self.stored, self.setup, FormState::default());
        let time = |at: &Option<String>| to_field(at.as_deref(), &setup.zone);
        let amount = |price: u64| amounts::write(price, &setup.currency);
        let audience = AUDIENCES.iter().find(|(it, _)| *it == area.audience);
        input.set("name", &area.name);
        input.set("description", text(area.description.as_ref()));
        input.set("audience", text(audience.map(|(_, value)| value)));
        input.set("opens_at", time(&area.opens_at));
        input.set("ends_at", time(&area.ends_at));
        input.set("capacity", text(area.capacity));
        input.set("max_per_order", text(area.max_per_order));
        input.set("needs_ticket", text(area.needs_ticket.then_some("1")));
        for (field, day) in self.days() {
            input.set(&field, text(area.days.iter().find(|it| **it == day)));
        }
        for (at, question) in setup.products.questions.iter().enumerate() {
            input.set(&format!("question-{at}"), text(is_asked(question, area).then_some("1")));
        }
        if let Some(rate) = &area.tax_rate {
            tax_form::show_rate(&mut input, "area", rate);
        }
        rows::write(&mut input, 0..area.tiers.len().max(1));
        for (row, tier) in (0..).map(|number| self.row(number)).zip(&area.tiers) {
            input.set(&row.name, text(tier.name.as_ref()));
            input.set(&row.price, amount(tier.price));
            for (field, name) in &row.types {
                input.set(field, text(tier.type_prices.get(name).map(|it| amount(it.0))));
            }
            input.set(&row.quantity, text(tier.quantity));
            input.set(&row.until, time(&tier.until));
        }
        input
    }

    fn path(&self) -> String {
        path(self.setup, self.stored.kind, &self.stored.name)
    }

    fn is_donation(&self) -> bool {
        self.stored.kind == AreaKind::Donation
    }

    fn is_name_fixed(&self) -> bool {
        self.setup.event().is_some() && !self.stored.name.is_empty()
    }

    /// Another name would make a published tier a new one, which sells its quantity again.
    fn is_tier_name_fixed(&self, row: &Row) -> bool {
        let name = self.stored.tiers.get(row.number).and_then(|it| it.name.as_ref());
        self.is_name_fixed() && name.is_some_and(|it| self.input.is(&row.name, it))
    }

    fn row(&self, number: usize) -> Row {
        let field = |name: &str| format!("{name}-{number}");
        let types = self.setup.types.iter().enumerate().skip(1);
        let types = types.filter(|_| !self.stored.is_extra());
        Row {
            number,
            name: field("tier"),
            price: field("price"),
            types: types
                .map(|(at, name)| (format!("price-{number}-{at}"), name.clone()))
                .collect(),
            quantity: field("quantity"),
            until: field("until"),
        }
    }

    fn rows(&self) -> Vec<Row> {
        let mut rows = rows::read(&self.input, TIERS_PER_AREA_MAX);
        rows.resize(rows.len().max(1), 0);
        rows.into_iter().map(|number| self.row(number)).collect()
    }

    fn has_room(&self) -> bool {
        !self.is_donation() && self.rows().len() < TIERS_PER_AREA_MAX
    }

    fn tier_heading(&self, position: &usize) -> String {
        fill(self.a.tier, &[&position.to_string()])
    }

    fn price_label(&self) -> &str {
        match (self.stored.kind, self.setup.types.first()) {
            (AreaKind::Donation, _) => self.a.step,
            (AreaKind::Ticket, Some(ordinary)) => ordinary,
            _ => self.a.price,
        }
    }

    /// Value and label of each audience. A promo code cannot name a donation.
    fn audiences(&self) -> Vec<(&'static str, &'static str)> {
        let offered = AUDIENCES.into_iter();
        let offered =
            offered.filter(|(it, _)| *it != Audience::Code || !self.is_donation() || *it == self.stored.audience);
        offered
            .map(|(it, value)| (value, super::overview::audience(self.a, it)))
            .collect()
    }

    /// Field and name of each day.
    fn days(&self) -> Vec<(String, String)> {
        let days = self.setup.products.days.iter().filter(|_| !self.is_donation());
        let days = days.enumerate();
        days.map(|(at, day)| (format!("day-{at}"), day.name.clone())).collect()
    }

    /// Whether one area can be added to a question or taken from it. A list of areas cannot name other sections.
    fn can_choose(&self, question: &Question) -> bool {
        !(question.areas.is_empty() && self.setup.has_sections)
    }

    /// Field and text of each question that can be chosen.
    fn questions(&self) -> Vec<(String, String)> {
        let all = self.setup.products.questions.iter().enumerate();
        let name = HolderTexts::of(self.frame.language).name;
        let label = |it: &Question| known(&it.text).unwrap_or_else(|| name.to_owned());
        let offered = all.filter(|(_, it)| self.can_choose(it));
        offered.map(|(at, it)| (format!("question-{at}"), label(it))).collect()
    }

    pub async fn submit(mut self, visitor: &Visitor, input: FormState) -> PageResult {
        self.input = input;
        rows::find(&mut self.input, "price-");
        if rows::edit(&mut self.input, self.stored.tiers.len(), TIERS_PER_AREA_MAX) {
            return Ok(private_html(&self));
        }
        let (o, t, setup) = (self.o, self.t, self.setup);
        let mut rows = self.rows();
        let is_used = |row: &Row| {
            let mut fields = vec![&*row.name, &*row.price, &*row.quantity, &*row.until];
            fields.extend(row.types.iter().map(|(field, _)| &**field));
            self.input.has_any(&fields)
        };
        if rows.iter().any(is_used) {
            rows.retain(is_used);
        } else {
            rows.truncate(1);
        }
        let area = self.read(&rows);
        let after = self.changed(&area);
        // A form that has renamed its area finds nothing to change when it is sent twice.
        if self.is_removed && after != setup.products {
            self.input.refuse(WHOLE_FORM, o.removed_meanwhile);
        }
        let locate = |subject: Subject<'_>, refusal: &Refusal| {
            let field = match subject {
                Subject::Area(refused, field) if refused.name == area.name => field,
                _ if refusal.text("field") == Some("areas") => "name",
                _ => return None,
            };
            let is_text = matches!(refusal.cause(), Some(FieldCause::TextInvalid { .. }));
            let field = match entry_of("tiers", field) {
                Some((at, "name")) => &rows.get(at)?.name,
                Some((at, "quantity")) => &rows.get(at)?.quantity,
                Some((at, "until")) => &rows.get(at)?.until,
                Some((at, _)) => &rows.get(at)?.price,
                None if field.starts_with("tax_rate") => {
                    return Some(("exemption-area".to_owned(), Some(t.refused)));
                }
                None if field == "name" && refusal.cause().is_none() => "form",
                None => field,
            };
            Some((field.to_owned(), is_text.then_some(o.strange_letters)))
        };
        let saved = setup.save(visitor, &after, &mut self.input, locate).await?;
        Ok(saved.unwrap_or_else(|| invalid_form(&self)))
    }

    fn read(&mut self, rows: &[Row]) -> Area {
        let tiers = rows.iter().map(|row| self.read_tier(row, rows.len())).collect();
        let days = self.days().into_iter();
        let days = days.filter(|(field, name)| self.input.is(field, name));
        let days = days.map(|(_, name)| name).collect();
        let is_name_fixed = self.is_name_fixed();
        let (o, setup, stored, input) = (self.o, self.setup, &self.stored, &mut self.input);
        if is_name_fixed {
            input.set("name", &stored.name);
        }
        require(o, input, &["name"]);
        text_of(o, input, "name", NAME_CHARS_MAX);
        if input.text("description").chars().count() > DESCRIPTION_CHARS_MAX {
            let why = fill(o.too_long, &[&DESCRIPTION_CHARS_MAX.to_string()]);
            input.refuse("description", why);
        }
        let audience = AUDIENCES.iter().find(|(_, value)| input.is("audience", value));
        let capacity = count(o, input, "capacity", STANDING_CAPACITY_MAX.into());
        let max_per_order = count(o, input, "max_per_order", SEATS_PER_LEG_MAX as u64);
        Area {
            name: input.text("name").to_owned(),
            description: known(input.text("description")),
            kind: stored.kind,
            audience: audience.map_or(stored.audience, |(it, _)| *it),
            opens_at: setup.read_time(o, input, "opens_at", stored.opens_at.as_deref()),
            ends_at: setup.read_time(o, input, "ends_at", stored.ends_at.as_deref()),
            capacity: capacity.and_then(|it| it.try_into().ok()),
            days,
            tiers,
            needs_ticket: input.is("needs_ticket", "1"),
            max_per_order: max_per_order.and_then(|it| it.try_into().ok()),
            tax_rate: tax_form::read_rate(self.t, input, "area"),
        }
    }

    fn read_tier(&mut self, row: &Row, tiers: usize) -> PriceTier {
        let min = u64::from(self.is_donation());
        let (o, t, setup, input) = (self.o, self.t, self.setup, &mut self.input);
        if tiers > 1 {
            require(o, input, &[&row.name]);
        }
        text_of(o, input, &row.name, TIER_NAME_CHARS_MAX);
        if input.text(&row.price).is_empty() {
            input.refuse(&row.price, o.no_price);
        }
        let mut amount = |field: &str| {
            let given = known(input.text(field))?;
            let amount = amounts::read(&given, &setup.currency).filter(|it| *it <= PRICE_MAX);
            match amount {
                None => input.refuse(field, o.no_amount),
                Some(amount) if amount < min => input.refuse(field, t.bad_amount),
                Some(_) => {}
            }
            amount
        };
        let price = amount(&row.price).unwrap_or_default();
        let mut type_prices = BTreeMap::new();
        for (field, name) in &row.types {
            type_prices.extend(amount(field).map(|it| (name.clone(), Amount(it))));
        }
        let quantity = count(o, input, &row.quantity, STANDING_CAPACITY_MAX.into());
        let until = self.stored.tiers.get(row.number).and_then(|it| it.until.as_deref());
        PriceTier {
            name: known(input.text(&row.name)),
            price,
            type_prices,
            quantity: quantity.and_then(|it| it.try_into().ok()),
            until: setup.read_time(o, input, &row.until, until),
        }
    }

    /// The event with this area, and with the questions that are ticked for it.
    fn changed(&mut self, area: &Area) -> Products {
        let (old, mut after) = (&self.stored.name, self.setup.products.clone());
        // The API would replace an area or a section of this name. A second click finds the same area.
        let is_other = |it: &Area| it.name == area.name && (it != area || !old.is_empty());
        let is_taken = after.areas.iter().any(is_other) || self.setup.sections.contains(&area.name);
        if area.name != *old && is_taken {
            self.input.refuse("name", self.o.name_twice);
        }
        match after
            .areas
            .iter_mut()
            .find(|it| it.name == *old || it.name == area.name)
        {
            Some(stored) => stored.clone_from(area),
            None => after.areas.push(area.clone()),
        }
        for (at, question) in after.questions.iter_mut().enumerate() {
            for name in question.areas.iter_mut().filter(|it| *it == old) {
                name.clone_from(&area.name);
            }
            let field = format!("question-{at}");
            let is_ticked = self.input.is(&field, "1");
            if !self.can_choose(question) || is_ticked == is_asked(question, area) {
                continue;
            }
            let others = after
                .areas
                .iter()
                .filter(|it| it.name != area.name && is_asked(question, it));
            let asked = others.chain(is_ticked.then_some(area));
            question.areas = asked.map(|it| it.name.clone()).collect();
            if question.areas.is_empty() {
                self.input.refuse(&field, self.a.asked_only_here);
            }
        }
        after
    }
}
