//! Sentences that tell a ticket holder whether a ticket can be transferred, returned or resold. They appear on PDF
//! tickets, on wallet passes and in emails.
//!
//! The sentences describe the options at the time when the document is generated. For returns, the terms at the time of
//! purchase apply.

use api_types::problem::Problem;
use base::Context;
use ledger::Timestamp;
use ledger::after_sale::WHOLE;
use ledger::events::ReturnTerms;
use locale::format::{LocalTime, fill, known, percent};

use crate::events::holder_rules::end_of_resale;
use crate::texts::TicketOptionTexts;
use crate::tickets::words::Words;

/// Builds the email paragraph that tells a ticket holder whether and until when the tickets can be transferred,
/// returned or resold. The paragraph ends with the organizer's own refund policy.
pub fn text(context: &Context, words: &Words<'_>) -> Result<String, Problem> {
    let details = &words.places.record().details;
    let (order, language, rules) = (words.order, words.profile.language, details.after_sale);
    let (t, now) = (TicketOptionTexts::of(language), context.backend.now());
    let (returns, bought_at) = context.read(order.id.home(), |ledger, _| {
        let bought_at: Vec<Timestamp> = ledger.times_of_purchase(order).collect();
        (ledger.terms_of_purchase(order), bought_at)
    })?;
    let returns = returns.filter(|_| details.is_in_return_period(&bought_at, now));
    let can_transfer = !rules.is_personal && !rules.has_ended(now);
    let rules_end = Some(rules.ends_at).filter(|at| *at > Timestamp(0));
    let share = |terms: ReturnTerms| percent(language, (WHOLE - terms.kept_share).into());
    let deadline = |at| {
        let at = LocalTime::new(at, &details.time_zone);
        fill(t.deadline, &[&at.with_zone(at.short_with_year(language))])
    };
    // A customer without an email address cannot sign in.
    let is_offline = order.is_by_office() && words.profile.email.is_empty();
    let is_refunded = |terms: &ReturnTerms| order.amount().is_positive() && terms.kept_share < WHOLE;

    let mut sentences = Vec::new();
    match (can_transfer, is_offline) {
        (false, _) => sentences.push(t.no_transfer.to_owned()),
        (true, true) => sentences.push(t.hand_over.to_owned()),
        (true, false) => {
            sentences.push(t.transfer.to_owned());
            sentences.extend(rules_end.map(deadline));
        }
    }
    if details.has_resale_protection {
        sentences.push(t.bring_id.to_owned());
    }
    match returns {
        None if is_offline => {}
        None => sentences.push(t.no_return.to_owned()),
        Some(terms) => {
            sentences.push(if is_offline {
                t.return_at_box_office.to_owned()
            } else if !is_refunded(&terms) {
                t.return_only.to_owned()
            } else if terms.as_credit {
                fill(t.return_for_credit, &[&share(terms)])
            } else {
                fill(t.return_for_money, &[&share(terms)])
            });
            let ends: Option<Vec<_>> = details.return_deadlines(&bought_at, now).collect();
            sentences.extend(ends.into_iter().flatten().max().map(deadline));
        }
    }
    let before_doors = details.starts_at.map(|_| end_of_resale(details, now));
    let resale_end = before_doors.into_iter().chain(rules_end).min();
    // Received tickets cannot be resold.
    let can_resell = words.holder == words.order.buyer && !is_offline && resale_end.is_none_or(|end| now < end);
    let has_provider = !context.accounts.lacks_provider(words.places.record().organizer);
    let (plan, legs) = (&words.places.record().plan, order.held_legs());
    let mut areas = legs.iter().map(|leg| plan.area(leg.section));
    let can_resell = can_resell && areas.any(|area| area.is_none_or(|it| it.allows_resale()));
    let resale = rules
        .resale
        .filter(|terms| can_resell && has_provider && is_refunded(terms));
    if let Some(terms) = resale {
        sentences.push(fill(t.resale, &[&share(terms)]));
        sentences.extend(resale_end.map(deadline));
    }
    if !words.for_buyer && returns.as_ref().is_some_and(is_refunded) {
        sentences.push(words.texts().money_to_payer.to_owned());
    }
    sentences.extend(known(&words.translated(&details.refund_rules)));
    Ok(sentences.join(" "))
}
