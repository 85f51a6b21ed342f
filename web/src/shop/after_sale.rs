//! Descriptions of the rules for transfers, returns and resales.

use api_types::after_sale::{AfterSaleRules, ReturnRules};
use api_types::events::{Audience, EventView, SectionView};
use api_types::orders::OrderView;
use catalogue::text;
use ledger::Timestamp;
use ledger::after_sale::WHOLE;
use locale::format::{LocalTime, fill, percent};
use sale::events::holder_rules::RESALE_BEFORE_DOORS_MS;

use super::Shop;
use super::areas::product_name;
use super::texts::Language;
use crate::texts::RuleTexts;

pub fn sentences(language: Language, rules: &AfterSaleRules, zone: &str) -> Vec<String> {
    let t = RuleTexts::of(language);
    let mut said = vec![if rules.pass_on { t.pass_on } else { t.personal }.to_owned()];
    let mut say = |kept: Option<u16>, all: &str, part| match kept {
        None | Some(WHOLE..) => {}
        Some(0) => said.push(all.to_owned()),
        Some(kept) => said.push(fill(part, &[&percent(language, (WHOLE - kept).into())])),
    };
    let kept = |terms: Option<ReturnRules>| terms.map(|terms| terms.kept);
    if rules.returns.is_some_and(|terms| terms.as_credit) {
        say(kept(rules.returns), t.credit_all, t.credit_part);
    } else {
        say(kept(rules.returns), t.return_all, t.return_part);
    }
    say(kept(rules.resale), t.resell_all, t.resell_part);
    let until = rules.ends_at.as_deref().and_then(text::parse_time);
    let is_possible = rules.pass_on || rules.returns.is_some() || rules.resale.is_some();
    if let Some(until) = until.filter(|_| is_possible) {
        let until = LocalTime::new(until, zone).deadline(language);
        said.push(fill(t.until, &[&until]));
    }
    said
}

/// The proceeds of a resale, if that is more than returning them; otherwise empty.
pub fn sale_instead(language: Language, rules: &AfterSaleRules) -> String {
    let t = RuleTexts::of(language);
    match (rules.returns, rules.resale) {
        (Some(returns), Some(resale)) if resale.kept < returns.kept || returns.as_credit => match resale.kept {
            0 => t.instead_all.to_owned(),
            kept => fill(t.instead_part, &[&percent(language, (WHOLE - kept).into())]),
        },
        _ => String::new(),
    }
}

/// `None` without resale, and if all rules end earlier.
fn resale_end(event: &EventView) -> Option<Timestamp> {
    let about = &event.about;
    let rules = about.after_sale.as_ref().filter(|it| it.resale.is_some())?;
    let doors = text::parse_time(about.doors_at.as_ref().or(about.starts_at.as_ref())?)?;
    let end = Timestamp(doors.0.saturating_sub(RESALE_BEFORE_DOORS_MS));
    let rules_end = rules.ends_at.as_deref().and_then(text::parse_time);
    rules_end.is_none_or(|at| end < at).then_some(end)
}

/// The sections that admit to the event: those of an `order`, or else all that buyers can choose.
fn admissions<'a>(event: &'a EventView, order: Option<&OrderView>) -> Vec<&'a SectionView> {
    let is_meant = |section: &&SectionView| {
        let name = section.area.as_ref().map(|it| &it.name);
        let area = event.areas.iter().find(|it| Some(&it.name) == name);
        let is_chosen = match order {
            Some(order) => order.seats.iter().any(|it| it.section() == section.name),
            None => area.is_none_or(|it| matches!(it.audience, Audience::Public | Audience::Code)),
        };
        is_chosen && area.is_none_or(|it| !it.is_extra())
    };
    event.sections.iter().filter(is_meant).collect()
}

fn can_resell(shop: &Shop, event: &EventView, section: &SectionView) -> bool {
    section.area.as_ref().is_none_or(|it| it.allows_resale) && shop.offers_resale(event)
}

/// The rules that the organizer has set and the shop enforces, for the tickets of an `order` or else for all.
fn enforced_rules(shop: &Shop, event: &EventView, order: Option<&OrderView>, language: Language) -> Vec<String> {
    let zone = event.about.time_zone.as_deref().unwrap_or_default();
    let t = RuleTexts::of(language);
    let (resold, excluded): (Vec<_>, Vec<_>) = admissions(event, order)
        .into_iter()
        .partition(|it| can_resell(shop, event, it));
    let has_resale = !resold.is_empty();
    let rules = event.about.after_sale.clone().map(|rules| AfterSaleRules {
        resale: rules.resale.filter(|_| has_resale),
        ..rules
    });
    let rules = rules.as_ref();
    let mut said = rules.map_or(Vec::new(), |rules| sentences(language, rules, zone));
    if event.has_resale() && !has_resale && rules.is_some_and(|rules| !rules.pass_on) {
        // The first sentence is the one about transfers.
        said[0] = t.personal_without_resale.to_owned();
    }
    if let Some(until) = resale_end(event).filter(|_| has_resale) {
        let until = LocalTime::new(until, zone).deadline(language);
        said.push(fill(t.resale_until, &[&until]));
    }
    if has_resale && !excluded.is_empty() {
        let name = |it: &&SectionView| event.label(product_name(event, &it.name)).to_owned();
        let mut names: Vec<String> = excluded.iter().map(name).collect();
        names.dedup();
        // Only an order's tickets are named, because some areas are listed only with a promo code.
        said.push(match order {
            Some(_) => fill(t.resale_excludes, &[&names.join(", ")]),
            None => t.resale_excludes_some.to_owned(),
        });
    }
    // An end of all rules has its sentence already.
    let until = event.returns_until.as_ref();
    let until = until.filter(|_| rules.is_some_and(|rules| rules.ends_at.as_ref() != until));
    if let Some(until) = until.and_then(|until| text::parse_time(until)) {
        let until = LocalTime::new(until, zone).deadline(language);
        said.push(fill(t.returns_until, &[&until]));
    }
    if event.about.changing_codes == Some(true) {
        said.insert(0, t.on_phone.to_owned());
    }
    said
}

/// The terms of an event that is protected against resale. The checkout shows them beside the names, because it folds a
/// long policy.
pub fn protection_terms(event: &EventView, language: Language) -> Option<&'static str> {
    let is_protected = event.about.resale_protection == Some(true);
    is_protected.then(|| RuleTexts::of(language).protected)
}

/// The [`protection_terms`] for an order. The after-sale rules follow if one of its tickets can be neither transferred
/// nor resold.
pub fn checkout_terms(shop: &Shop, event: &EventView, order: &OrderView, language: Language) -> Option<String> {
    let mut said = vec![protection_terms(event, language)?.to_owned()];
    let sections = admissions(event, Some(order));
    if !sections.iter().all(|it| can_resell(shop, event, it)) {
        said.extend(order_rules(shop, event, order, language));
    }
    Some(said.join(" "))
}

/// The event's after-sale rules for an order, including the defaults.
fn order_rules(shop: &Shop, event: &EventView, order: &OrderView, language: Language) -> Vec<String> {
    let (t, rules) = (RuleTexts::of(language), event.about.after_sale.as_ref());
    let mut said = enforced_rules(shop, event, Some(order), language);
    if rules.is_none() {
        said.push(t.pass_on.to_owned());
    }
    if rules.is_none_or(|rules| rules.returns.is_none()) {
        said.push(t.no_return.to_owned());
    }
    said
}

/// The after-sale rules for an order, followed by the organizer's own refund policy.
pub fn checkout_policy(shop: &Shop, event: &EventView, order: &OrderView, language: Language) -> String {
    let mut said = order_rules(shop, event, order, language);
    said.extend(event.about.refund_rules.clone());
    said.join(" ")
}

/// Adds the rules that the shop enforces to what the organizer says about returns.
pub fn with_rules(shop: &Shop, mut event: EventView, language: Language) -> EventView {
    let mut said = enforced_rules(shop, &event, None, language);
    said.splice(..0, protection_terms(&event, language).map(str::to_owned));
    if !said.is_empty() {
        let said = said.join(" ");
        let own = event.about.refund_rules.take();
        event.about.refund_rules = Some(match own {
            Some(own) => format!("{said}\n\n{own}"),
            None => said,
        });
    }
    event
}
