//! The switch "Protect against resale" (`about.resale_protection`).
//!
//! It sets ordinary settings, which the checkout and the ledger enforce: a required name for each ticket, no transfers,
//! and resale. While it is on, a change that undoes one of them is refused, because each gap would make the others
//! useless. Its stored flag also locks the names ([`sale::orders::answers::names`]) and delays all codes
//! ([`sale::tickets::delivery`]).

use api_types::events::About;
use api_types::problem::Problem;
use base::Context;
use catalogue::{EventDetails, EventRecord, Question, QuestionKind};
use ledger::events::Law;

use super::changing_codes::has_sold;
use super::questions::{QUESTIONS_MAX, name_question};

const FIELD: &str = "about.resale_protection";

/// Applies the switch after the other fields of `about`. It leaves the settings that the request states to [`check`].
pub(super) fn apply(about: &About, details: &mut EventDetails) {
    let Some(is_on) = about.resale_protection else {
        return;
    };
    let was_on = std::mem::replace(&mut details.has_resale_protection, is_on);
    if about.after_sale.is_none() && (is_on || was_on) {
        details.after_sale.is_personal = is_on;
        if is_on {
            details.after_sale.resale.get_or_insert_default();
        }
    }
    if !is_on {
        return;
    }
    match details.questions.iter_mut().find(|it| is_name(it)) {
        None => details.questions.insert(0, name_question()),
        Some(name) if about.questions.is_none() => {
            name.is_optional = false;
            name.areas.clear();
            name.ticket_types.clear();
        }
        Some(_) => {}
    }
}

fn is_name(question: &Question) -> bool {
    question.kind == QuestionKind::Name
}

/// Precedes the check of the law, so that a refusal names the switch and not a setting that it has made.
///
/// # Errors
/// The first field that contradicts the protection.
pub(super) fn check(details: &EventDetails) -> Result<(), Problem> {
    if !details.has_resale_protection {
        return Ok(());
    }
    let rules = &details.after_sale;
    if rules.law == Some(Law::UnitedStates) {
        let detail = "false: tickets have to be transferable by the chosen `law`";
        return Err(Problem::field(FIELD, detail));
    }
    let names_everybody =
        |it: &Question| is_name(it) && !it.is_optional && it.areas.is_empty() && it.ticket_types.is_empty();
    let (field, expected) = if !rules.is_personal {
        ("after_sale.pass_on", "false")
    } else if rules.resale.is_none() {
        ("after_sale.resale", "terms of resale")
    } else if !details.questions.iter().any(names_everybody) {
        ("questions", "a required name for all tickets")
    } else if details.questions.len() > QUESTIONS_MAX {
        ("questions", "room for the question for the name")
    } else {
        return Ok(());
    };
    let detail = format!("{expected}, while `resale_protection` is on");
    Err(Problem::field(format!("about.{field}"), detail))
}

/// Follows the days, which can set the event's start.
///
/// # Errors
/// A protected event has no date, from which the time of delivery would follow.
pub(super) fn check_date(details: &EventDetails) -> Result<(), Problem> {
    if details.has_resale_protection && details.starts_at.is_none() {
        let detail = "a time, while `resale_protection` is on";
        return Err(Problem::field("about.starts_at", detail));
    }
    Ok(())
}

/// # Errors
/// The protection is to begin after a sale. That buyer has not agreed to its terms, and already has the codes.
pub(super) fn check_unsold(context: &Context, record: &EventRecord, details: &EventDetails) -> Result<(), Problem> {
    let begins = details.has_resale_protection && !record.details.has_resale_protection;
    if begins && has_sold(context, record)? {
        let detail = "false: tickets are sold already, on other terms";
        return Err(Problem::field(FIELD, detail));
    }
    Ok(())
}
