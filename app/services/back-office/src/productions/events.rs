//! Changes of texts, prices, ticket types and questions, for one date or for all.

use api_types::translations::{Translations, to_map};
use std::collections::BTreeSet;
use std::sync::Arc;

use api_types::after_sale::{AfterSaleRules, ReturnRules};
use api_types::events::{About, Area, CategoryPrice, ChangeAnswer, ChangeQuery, ChangeRequest};
use api_types::problem::{Code, Problem};
use base::Context;
use base::auth::{AuditContext, Task};
use base::halls::Places;
use base::identity::Caller;
use catalogue::{EventRecord, text};
use ledger::Timestamp;

use super::align_prices::{aligned, has_type};
use super::each_date::{change_others, origin, require_same_currency};
use crate::events::change::change as change_one;
use crate::events::copy::sold_categories;
use crate::events::shift::Shift;

/// Changes an event, and with `all_dates` the other dates of its production.
pub async fn change(
    context: &Context,
    caller: Caller,
    audit: AuditContext,
    event_id: &str,
    query: ChangeQuery,
    request: ChangeRequest,
) -> Result<ChangeAnswer, Problem> {
    if request.align_prices && !(request.all_dates && request.areas.is_empty()) {
        let detail = "only with all_dates, and without areas";
        return Err(Problem::field("align_prices", detail));
    }
    if !request.all_dates {
        return change_one(context, caller, audit, event_id, query, request).await;
    }
    if request.date_of.is_some() {
        return Err(Problem::field("all_dates", "either all_dates or date_of"));
    }
    let origin = &*origin(context, event_id).await?;
    let (live, audit, query, request) = (&context.live(), &audit, &query, &request);
    let first = change_one(context, caller, audit.clone(), event_id, query.clone(), request.clone());
    let answer = first.await?;
    let change = |date: Arc<EventRecord>| async move {
        if request.align_prices || request.earlier.is_some() {
            // Their refusals describe the date, so the right is checked first.
            live.require(&caller, Task::Sale, &date)?;
        }
        let request = &aligned(live, request, origin, &date)?;
        check_amounts(request, origin, &date)?;
        let (id, mut request) = (text::id(date.plan.event.0), shared_part(request, origin, &date)?);
        merge_categories(live, &mut request, &date)?;
        change_one(live, caller, audit.clone(), &id, query.clone(), request).await
    };
    let dates = change_others(live, &caller, origin, change).await;
    Ok(ChangeAnswer { dates, ..answer })
}

/// Refuses prices and tax rates that would mean something else for `date`.
fn check_amounts(request: &ChangeRequest, origin: &EventRecord, date: &EventRecord) -> Result<(), Problem> {
    let tax = request.about.as_ref().and_then(|about| about.tax.as_ref());
    let is_by_position = request.prices.values().any(|it| matches!(it, CategoryPrice::ByType(_)))
        || request.sections.iter().any(|it| it.type_prices.is_some())
        || tax.is_some_and(|tax| tax.rates.len() > 1);
    // Lists of another length are refused by the change itself.
    let mut types = origin.details.ticket_types.iter().zip(&date.details.ticket_types);
    if is_by_position && types.any(|(ours, theirs)| ours.name != theirs.name) {
        return Err(Problem::field("ticket_types", "this date has other ticket types"));
    }
    let has_amounts = is_by_position
        || tax.is_some()
        || !request.prices.is_empty()
        || !request.areas.is_empty()
        || request.sections.iter().any(|it| it.price.is_some())
        || request.ticket_types.iter().any(|it| !it.prices.is_empty());
    if has_amounts {
        require_same_currency(origin, date)?;
    }
    Ok(())
}

/// The request for another date, which keeps its slug, times, days, doors and blocked seats.
fn shared_part(request: &ChangeRequest, origin: &EventRecord, date: &EventRecord) -> Result<ChangeRequest, Problem> {
    let mut shared = ChangeRequest {
        expected_version: None,
        slug: None,
        opens_at: shared_opening(request, date)?,
        held_back: None,
        days: None,
        ..request.clone()
    };
    for area in &mut shared.areas {
        set_own_times(area, origin, date);
    }
    for section in &mut shared.sections {
        section.blocked = None;
    }
    shared
        .ticket_types
        .retain(|it| it.retired != Some(true) || has_type(date, &it.name));
    if let Some(about) = &mut shared.about {
        drop_foreign_translations(about, shared.name.is_some(), origin, date);
    }
    shared.about = shared.about.map(|about| About {
        starts_at: None,
        doors_at: None,
        ends_at: None,
        sale_ends_at: None,
        time_zone: None,
        doors: None,
        after_sale: shared_rules(request, date),
        ..about
    });
    Ok(shared)
}

/// Leaves each ticket type of `date` its own categories, except those that the request changes from `earlier`.
fn merge_categories(context: &Context, request: &mut ChangeRequest, date: &EventRecord) -> Result<(), Problem> {
    let Some(earlier) = request.earlier.as_ref().filter(|it| !it.only_for.is_empty()) else {
        return Ok(());
    };
    let places = Places::of(context, date)?;
    for change in &mut request.ticket_types {
        let old = earlier.only_for.get(&change.name);
        let own = date.details.ticket_types.iter().find(|it| it.name == change.name);
        let (Some(old), Some(new), Some(own)) = (old, &change.only_for, own) else {
            continue;
        };
        let (old, new) = (BTreeSet::from_iter(old), BTreeSet::from_iter(new));
        let mut merged = sold_categories(&places, own);
        merged.retain(|it| !old.contains(it) || new.contains(it));
        merged.extend(new.difference(&old).copied().cloned());
        change.only_for = Some(merged);
    }
    Ok(())
}

/// The new opening of the sale, for a date that has shared the `earlier` one.
fn shared_opening(request: &ChangeRequest, date: &EventRecord) -> Result<Option<String>, Problem> {
    let earlier = request.earlier.as_ref().and_then(|it| it.opens_at.as_ref());
    let (Some(old), Some(new)) = (earlier, &request.opens_at) else {
        return Ok(None);
    };
    // At a repetition, the date has the new one already.
    let is_own = |at: &str| text::parse_time(at) == Some(date.plan.rules.opens_at);
    if is_own(old) || is_own(new) {
        Ok(Some(new.clone()))
    } else {
        let detail = "the sale of this date opens at another time";
        Err(Problem::new(Code::TRANSITION_ILLEGAL, detail).at("opens_at"))
    }
}

/// The after-sale rules for `date`. It keeps its deadlines, and each rule that the request leaves as in `earlier`.
fn shared_rules(request: &ChangeRequest, date: &EventRecord) -> Option<AfterSaleRules> {
    let about = request.about.as_ref()?;
    let new = about.after_sale.as_ref()?;
    let own = AfterSaleRules::of(&date.details).unwrap_or_default();
    let Some(old) = request.earlier.as_ref().and_then(|it| it.after_sale.as_ref()) else {
        return Some(AfterSaleRules {
            ends_at: own.ends_at,
            returns_end_at: own.returns_end_at,
            ..new.clone()
        });
    };
    let mut rules = AfterSaleRules {
        pass_on: merge(old.pass_on, new.pass_on, own.pass_on),
        returns: merge_terms(old.returns, new.returns, own.returns),
        resale: merge_terms(old.resale, new.resale, own.resale),
        law: merge(old.law, new.law, own.law),
        ..own.clone()
    };
    // The protection against resale decides these rules, whatever they were at the edited date.
    match about.resale_protection {
        Some(true) => (rules.pass_on, rules.resale) = (false, rules.resale.or(new.resale)),
        Some(false) if !date.details.has_resale_protection => rules.pass_on = own.pass_on,
        _ => {}
    }
    Some(rules)
}

/// `new` if it was edited, and otherwise `own`.
fn merge<T: PartialEq>(old: T, new: T, own: T) -> T {
    if old == new { own } else { new }
}

/// As [`merge`], separately for the switch, the fee and the credit.
fn merge_terms(old: Option<ReturnRules>, new: Option<ReturnRules>, own: Option<ReturnRules>) -> Option<ReturnRules> {
    let (Some(new_terms), Some(own_terms)) = (new, own) else {
        return if old.is_some() == new.is_some() { own } else { new };
    };
    let old_terms = old.unwrap_or_default();
    Some(ReturnRules {
        kept: merge(old_terms.kept, new_terms.kept, own_terms.kept),
        as_credit: merge(old_terms.as_credit, new_terms.as_credit, own_terms.as_credit),
    })
}

/// An area keeps the times that it has at `date`. A new time is as far from that date as it is from `origin`.
fn set_own_times(area: &mut Area, origin: &EventRecord, date: &EventRecord) {
    let start = date.details.starts_at.unwrap_or(date.plan.rules.opens_at);
    let shift = Shift::new(&origin.details, origin.plan.rules.opens_at, start);
    let set = |time: &mut Option<String>, own: Option<Timestamp>| {
        if let Some(at) = time.as_deref().and_then(text::parse_time) {
            *time = Some(text::time(own.unwrap_or_else(|| shift.apply(at))));
        }
    };
    let known = date.details.area_named(area.name.trim());
    set(&mut area.opens_at, known.and_then(|it| it.opens_at));
    set(&mut area.ends_at, known.and_then(|it| it.ends_at));
    for tier in &mut area.tiers {
        let mut tiers = known.into_iter().flat_map(|it| &it.tiers);
        let own = tiers.find(|it| Some(&*it.name) == tier.name.as_deref().map(str::trim));
        set(&mut tier.until, own.and_then(|it| it.until));
    }
}

/// A date that keeps its own name, description or refund policy would report the translations of the others as
/// outdated.
fn drop_foreign_translations(about: &mut About, has_name: bool, origin: &EventRecord, date: &EventRecord) {
    let mut translations = to_map(Translations::texts(&about.translations));
    let (theirs, own) = (&origin.details, &date.details);
    for (is_given, theirs, own) in [
        (has_name, &origin.name, &date.name),
        (about.description.is_some(), &theirs.description, &own.description),
        (about.refund_rules.is_some(), &theirs.refund_rules, &own.refund_rules),
    ] {
        if !is_given && theirs != own {
            translations.remove(theirs);
        }
    }
    about.translations = (!translations.is_empty()).then(|| translations.into());
}
