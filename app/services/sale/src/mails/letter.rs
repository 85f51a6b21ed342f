//! Content of an email about an order.

use api_types::problem::Problem;
use base::Context;
use ledger::mail::MailReason;
use ledger::outcome::OrderPhase;
use ledger::{Money, Timestamp};
use locale::format::{LocalTime, fill};
use ticket_files::Page;

use super::prices::amount_paid;
use super::refund::MailMoney;
use super::tickets::{held_schedule, held_sections, pages_and_cards};
use super::{cards, holder_rules};
use crate::email::{Block, Button, Email};
use crate::orders::held_tickets::held_tickets;
use crate::orders::refund_notice::paragraph;
use crate::texts::{HeadlineTexts, ReservationTexts};
use crate::tickets::days::Schedule;
use crate::tickets::delivery::{delayed_by_review, delivered_later};
use crate::tickets::words::{Words, name_with_days};

/// The subject, the headline and the first paragraph of an email, which give the reason for it.
pub struct Opening {
    pub subject: String,
    pub headline: String,
    pub text: String,
}

impl Opening {
    pub fn new(subject: String, headline: impl Into<String>, text: String) -> Self {
        Self {
            subject,
            headline: headline.into(),
            text,
        }
    }
}

/// The email about a paid order, and one page for each valid ticket that it contains.
pub fn about_order(context: &Context, words: &Words<'_>, reason: MailReason) -> Result<(Email, Vec<Page>), Problem> {
    let (t, h) = (words.texts(), HeadlineTexts::of(words.profile.language));
    let record = words.places.record();
    let days = held_schedule(context, words)?;
    let name = name_with_days(record, &days, words.profile.language);
    let is_paid = words.order.phase() == OrderPhase::Paid;
    let is_valid = is_paid && !words.is_cancelled();
    let money = MailMoney::of(context, words)?;
    let later = delivered_later(context, words.order.id, record);
    if let Some(at) = later.filter(|_| is_valid && !words.is_donation()) {
        let email = without_tickets(context, words, &money, reason, at);
        return Ok((email, Vec::new()));
    }
    let (pages, cards) = if is_valid {
        pages_and_cards(context, words)?
    } else {
        (Vec::new(), Vec::new())
    };
    let has_tickets = !pages.is_empty();
    let admissions = cards.iter().filter(|card| !card.is_extra).count();
    let subject = |of_tickets| match admissions {
        0 => fill(t.extras_subject, &[&pages.len().to_string(), &name]),
        count => fill(of_tickets, &[&count.to_string(), &name]),
    };
    // Donations have no pages.
    let has_only_donations = !has_tickets && !held_sections(context, words)?.is_empty();
    let none_left = if has_only_donations {
        t.donation_thanks
    } else {
        t.all_passed_on
    };
    let none_left = (!has_tickets).then_some(none_left);
    let opening = match reason {
        _ if words.is_cancelled() => money.cancelled(),
        _ if !is_paid => money.returned(reason),
        MailReason::Tickets | MailReason::Again | MailReason::BankTransfer if has_only_donations => {
            let subject = fill(t.later_subject, &[&name]);
            Opening::new(subject, h.confirmed, t.donation_thanks.to_owned())
        }
        MailReason::Tickets | MailReason::Again if !has_tickets => Opening::new(
            fill(t.transferred_subject, &[&name]),
            h.transferred,
            t.all_passed_on.to_owned(),
        ),
        MailReason::Tickets | MailReason::Again if has_transferred(context, words)? => Opening::new(
            subject(t.remaining_subject),
            cards::headline(words, &cards),
            t.some_passed_on.to_owned(),
        ),
        MailReason::Tickets | MailReason::Again | MailReason::BankTransfer => Opening::new(
            subject(t.tickets_subject),
            cards::headline(words, &cards),
            String::new(),
        ),
        MailReason::Change | MailReason::Move => Opening::new(
            fill(t.change_subject, &[&name]),
            h.changed,
            changed(context, words, reason, none_left)?,
        ),
        MailReason::Refund | MailReason::Resold => {
            let returned = money.returned(reason);
            let rest = none_left.map_or_else(|| stay_valid(words, pages.len()), str::to_owned);
            Opening {
                text: paragraph([Some(returned.text), Some(rest)]),
                ..returned
            }
        }
        MailReason::RefundAndChange | MailReason::RefundAndMove => {
            let returned = money.returned(reason).text;
            let opening = format!("{returned} {}", changed(context, words, reason, none_left)?);
            Opening::new(fill(t.change_subject, &[&name]), h.changed, opening)
        }
    };
    let mut opening = money.with_open_refunds(reason, opening);
    let mut details = vec![event(words, reason, &days)];
    if has_tickets {
        details.extend(cards::blocks(words, &pages, cards));
        let how_to_show = if record.details.changing_codes {
            t.codes_change.to_owned()
        } else if admissions == 0 {
            t.show_extras.to_owned()
        } else {
            t.show_codes.to_owned()
        };
        if opening.text.is_empty() {
            opening.text = how_to_show;
        } else {
            details.push(Block::Text(how_to_show));
        }
        // The tickets have moved to the owner of a corrected address, who may have a printout with the earlier codes.
        if words.for_buyer && words.holder != words.order.buyer {
            details.push(Block::Text(t.address_corrected.to_owned()));
        }
        if record.details.age_min > 0 && admissions > 0 {
            let age = record.details.age_min.to_string();
            details.push(Block::Text(fill(t.age, &[&age])));
        }
        details.extend(amount_paid(words, &money));
        details.extend(money.credit_spent_at_office().map(Block::Text));
        let rules = holder_rules::text(context, words)?;
        details.push(Block::Text(format!("{} {rules}", t.cannot_come)));
    } else if money.has_earlier_refunds() || has_only_donations && !words.is_cancelled() {
        details.extend(money.paid().map(Block::Text));
    }
    Ok((framed(context, words, opening, details), pages))
}

/// The email about a paid order with delayed delivery, whose tickets are only sent at `at`.
fn without_tickets(
    context: &Context,
    words: &Words<'_>,
    money: &MailMoney<'_>,
    reason: MailReason,
    at: Timestamp,
) -> Email {
    let (t, h) = (words.texts(), HeadlineTexts::of(words.profile.language));
    let name = &words.dated_name();
    let at = LocalTime::new(at, &words.places.record().details.time_zone);
    let at = at.deadline(words.profile.language);
    let opening = match reason {
        MailReason::Tickets | MailReason::Again | MailReason::BankTransfer => {
            Opening::new(fill(t.later_subject, &[name]), h.confirmed, String::new())
        }
        MailReason::Change => Opening::new(
            fill(t.change_subject, &[name]),
            h.changed,
            words.with_reason(t.changed_later),
        ),
        MailReason::Move => Opening::new(fill(t.change_subject, &[name]), h.changed, t.changed_later.to_owned()),
        MailReason::Refund | MailReason::Resold | MailReason::RefundAndChange | MailReason::RefundAndMove => {
            money.returned(reason)
        }
    };
    let later = match delayed_by_review(context, words.order.id, words.places.record()) {
        Some(_) => t.later,
        None => t.later_for_all,
    };
    let opening = Opening {
        text: paragraph([Some(opening.text), Some(fill(later, &[&at]))]),
        ..opening
    };
    let details = vec![
        event(words, reason, &words.schedule()),
        Block::Text(format!("{}.", fill(t.order, &[&words.order_name()]))),
    ];
    let opening = money.with_open_refunds(reason, opening);
    Email {
        emphasis: at,
        ..framed(context, words, opening, details)
    }
}

/// An email that informs the buyer about an order, without its tickets. `closing` follows the event.
pub fn notice(context: &Context, words: &Words<'_>, opening: Opening, closing: Vec<Block>) -> Email {
    let mut details = vec![present_event(words, &words.schedule())];
    details.extend(closing);
    framed(context, words, opening, details)
}

/// The notice about a changed event for a customer with an unpaid reservation.
pub fn change_before_payment(context: &Context, words: &Words<'_>) -> Email {
    let (t, language) = (words.texts(), words.profile.language);
    let opening = Opening::new(
        fill(t.change_subject, &[&words.dated_name()]),
        HeadlineTexts::of(language).changed,
        words.with_reason(t.changed),
    );
    let stays_valid = ReservationTexts::of(language).stays_valid;
    let details = vec![
        event(words, MailReason::Change, &words.schedule()),
        Block::Text(fill(stays_valid, &[&words.order_name()])),
        Block::Text(words.reserved_until()),
    ];
    framed(context, words, opening, details)
}

/// Assembles an email about an order. Adds the button to the order's page, the link to its receipts, and the footer.
fn framed(context: &Context, words: &Words<'_>, opening: Opening, mut details: Vec<Block>) -> Email {
    let t = words.texts();
    // Extras follow their heading.
    let mut admissions = details.iter().take_while(|it| !matches!(it, Block::Heading { .. }));
    let introduction = if admissions.any(|it| matches!(it, Block::Ticket(_))) {
        t.your_tickets
    } else {
        t.your_order
    };
    let has_receipt = words.for_buyer && words.order.invoice().is_some();
    if let Some(page) = words.page.as_ref().filter(|_| has_receipt) {
        let url = format!("{page}/receipts");
        details.push(Block::Link {
            label: t.receipt.to_owned(),
            plain: words.labelled(t.receipt, &url),
            url,
        });
    }
    let (page, seller) = (words.page.clone(), context.seller(words.places.record()));
    Email {
        subject: opening.subject,
        headline: opening.headline,
        lead: opening.text,
        button: page.map(|url| Button::introduced_by(introduction, url)),
        details,
        reason: fill(t.why, &[&seller, &words.order_name(), &words.name()]),
        ..Email::default()
    }
}

/// Whether the email goes to the order's buyer, and that buyer no longer holds all of the order's tickets, for example
/// after a transfer.
fn has_transferred(context: &Context, words: &Words<'_>) -> Result<bool, Problem> {
    let held = held_tickets(context, words.order, words.holder)?;
    Ok(words.for_buyer && held.len() < words.order.tickets().count())
}

/// Writes the sentences of an email that tell a ticket holder about changed seats and changed event details. If the
/// recipient has no tickets left, the caller passes the sentence that says so in `none_left`.
fn changed(
    context: &Context,
    words: &Words<'_>,
    reason: MailReason,
    none_left: Option<&str>,
) -> Result<String, Problem> {
    let t = words.texts();
    let [own, others] = words.changed_seats(context)?;
    let mut sentences = Vec::new();
    if !own.is_empty() && words.places.record().plan.has_areas() {
        sentences.push(fill(t.tickets_changed, &[&own]));
    } else if !own.is_empty() {
        sentences.push(fill(t.seats_changed, &[&own]));
        sentences.push(t.new_tickets.to_owned());
    } else {
        sentences.push(none_left.unwrap_or(t.changed_more).to_owned());
    }
    if words.for_buyer && !others.is_empty() {
        sentences.push(fill(t.others_moved, &[&others]));
    }
    // Below cluster version 8, a move has the reason of a changed event.
    let has_moved = !own.is_empty() || !others.is_empty();
    let has_changed = !has_moved || !words.places.record().details.changed.is_empty();
    if reason.is_event_change() && has_changed {
        sentences.push(words.with_reason(t.changed));
    }
    Ok(sentences.join(" "))
}

/// The sentence that the recipient's `count` remaining tickets stay valid. It states their price only if the recipient
/// holds all of the order's tickets: an order's price of €100 would mislead a buyer who has transferred one of two
/// tickets.
fn stay_valid(words: &Words<'_>, count: usize) -> String {
    let t = words.texts();
    match words.order.amount() {
        _ if count < usize::from(words.order.seat_count()) => t.stay_valid.to_owned(),
        Money::ZERO => t.stay_valid.to_owned(),
        rest => fill(t.stay_valid_and_cost, &[&words.amount(rest)]),
    }
}

/// Name, time and venue of the event. An email about a change also gives the previous values.
fn event(words: &Words<'_>, reason: MailReason, days: &Schedule<'_>) -> Block {
    match reason {
        MailReason::Change | MailReason::RefundAndChange => Block::Event {
            name: words.changed_name(),
            when: words.changed_when(days),
            place: words.changed_place(),
        },
        _ => present_event(words, days),
    }
}

fn present_event(words: &Words<'_>, days: &Schedule<'_>) -> Block {
    Block::Event {
        name: words.name(),
        when: words.when_of(days),
        place: words.place(),
    }
}
