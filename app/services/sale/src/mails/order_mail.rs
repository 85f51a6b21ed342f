//! Emails about an order, and their attachments.

use api_types::problem::{Code, Problem};
use base::Context;
use ledger::mail::MailReason;
use locale::format::{calendar_time, fill};
use mail::{Attachment, Message};
use ticket_files::{Document, Page, calendar, code_png, pdf};

use super::bank_transfer;
use super::letter::{self, Opening};
use super::tickets::{held_schedule, pages, uid};
use crate::brand::Letterhead;
use crate::email::{Block, Email};
use crate::orders::held_tickets::held_tickets;
use crate::tickets::days::Schedule;
use crate::tickets::words::Words;

/// Renders an order's tickets as a PDF. `further` are the tickets of other orders, which are appended. `None` if there is no valid ticket.
///
/// # Errors
/// A shard cannot be read, or the file could not be written.
pub fn tickets_pdf(
    context: &Context,
    words: &Words<'_>,
    further: Vec<Page>,
) -> Result<Option<Vec<u8>>, Problem> {
    let (mut pages, is_combined) = (pages(context, words)?, !further.is_empty());
    pages.extend(further);
    if pages.is_empty() {
        return Ok(None);
    }
    let mut document = document(context, words, pages);
    if is_combined {
        // The title is also the heading above long notes, which are those of all events.
        let mut events: Vec<&str> = document.pages.iter().map(|it| it.event.as_str()).collect();
        events.dedup();
        document.title = events.join(", ");
    }
    pdf(&document).map(Some).map_err(unwritten)
}

fn unwritten(why: String) -> Problem {
    Problem::new(Code::INTERNAL, why)
}

fn document<'a>(context: &Context, words: &Words<'_>, pages: Vec<Page>) -> Document<'a> {
    Document {
        logo: context.paper_logo(words.places.record()),
        title: words.name(),
        language: words.profile.language.code(),
        continued: fill(words.texts().continued, &[&(pages.len() + 1).to_string()]),
        pages,
    }
}

/// The event as a calendar file, with the seats and days of the valid tickets; `None` if it has no date.
///
/// # Errors
/// A shard cannot be read.
pub fn calendar_file(
    context: &Context,
    words: &Words<'_>,
    tickets: &[Page],
) -> Result<Option<String>, Problem> {
    let entry = calendar_entry(context, words, tickets, &held_schedule(context, words)?);
    Ok(entry.map(|entry| entry.file(calendar_time)))
}

/// A calendar file that cancels the event for a holder whose last ticket was exchanged, refunded or resold. `title` states the reason,
/// because some calendars do not show the cancelled status. `None` if the event has no date.
pub(super) fn calendar_removal(
    context: &Context,
    words: &Words<'_>,
    title: &str,
) -> Option<Attachment> {
    let entry = calendar_entry(context, words, &[], &words.schedule())?;
    let removal = calendar::Entry {
        title: title.to_owned(),
        description: String::new(),
        is_cancelled: true,
        ..entry
    };
    Some(calendar_attachment(removal.file(calendar_time)))
}

fn calendar_attachment(file: String) -> Attachment {
    Attachment {
        name: "event.ics".to_owned(),
        content_type: "text/calendar; charset=utf-8".to_owned(),
        content_id: None,
        content: file.into_bytes(),
    }
}

/// Builds the calendar entry that is attached to an order's email; `None` if the event has no date. An order for several days gets a single
/// entry that spans all of them. A later email can then update the buyer's calendar by replacing that entry.
fn calendar_entry(
    context: &Context,
    words: &Words<'_>,
    tickets: &[Page],
    days: &Schedule<'_>,
) -> Option<calendar::Entry> {
    let record = words.places.record();
    let (start, end) = days.span().unzip();
    let starts_at_ms = start.or(record.details.starts_at)?.0;
    let t = words.texts();
    let mut description: Vec<String> = words.doors().into_iter().collect();
    description.extend(days.lines(words.profile.language));
    description.extend(tickets.iter().map(|ticket| ticket.line.clone()));
    let page = words.page.as_ref();
    description.extend(page.map(|page| format!("{}\n{page}", t.your_tickets)));
    let is_cancelled = words.is_cancelled();
    Some(calendar::Entry {
        uid: uid(words.order),
        // Some calendars do not show that an entry is cancelled.
        title: words.event(),
        place: words.address(),
        description: description.join("\n"),
        starts_at_ms,
        ends_at_ms: end.or(record.details.ends_at).map(|end| end.0),
        written_at_ms: context.backend.now().0,
        is_cancelled,
    })
}

/// Writes the email about an order for `reason`, with its attachments: QR codes, the tickets as a PDF and a calendar file.
///
/// # Errors
/// A shard cannot be read, or a file could not be written.
pub fn message(
    context: &Context,
    words: &Words<'_>,
    reason: MailReason,
) -> Result<Message, Problem> {
    if reason == MailReason::Change && !words.order.was_paid() {
        let email = letter::change_before_payment(context, words);
        return bank_transfer::with_details(context, words, email);
    }
    if reason == MailReason::BankTransfer {
        return bank_transfer::confirmation(context, words);
    }
    let (email, pages) = letter::about_order(context, words, reason)?;
    let mut attachments = Vec::new();
    let with_code = pages.iter().enumerate();
    for (number, ticket) in with_code.filter(|(_, ticket)| !ticket.code.is_empty()) {
        attachments.push(Attachment {
            name: format!("ticket-{}.png", number + 1),
            content_type: "image/png".to_owned(),
            content_id: Some(format!("ticket-{}", number + 1)),
            content: code_png(&ticket.code).map_err(unwritten)?,
        });
    }
    if !pages.is_empty() {
        attachments.push(Attachment {
            name: "tickets.pdf".to_owned(),
            content_type: "application/pdf".to_owned(),
            content_id: None,
            content: pdf(&document(context, words, pages.clone())).map_err(unwritten)?,
        });
    }
    // The entry of a cancelled event replaces the one in the buyer's calendar.
    if !pages.is_empty() || words.is_cancelled() {
        let file = calendar_file(context, words, &pages)?;
        attachments.extend(file.map(calendar_attachment));
    } else if has_lost_all(context, words, reason)? {
        attachments.extend(calendar_removal(context, words, &email.subject));
    }
    Ok(addressed(context, words, &email, attachments))
}

/// Whether an email reports a refund or resale that leaves its recipient without any valid ticket of the order.
fn has_lost_all(context: &Context, words: &Words<'_>, reason: MailReason) -> Result<bool, Problem> {
    let is_return = matches!(
        reason,
        MailReason::Refund | MailReason::Resold | MailReason::RefundAndChange
    );
    let order = words.order;
    Ok(is_return
        && order.was_paid()
        && (!order.is_paid() || held_tickets(context, order, words.holder)?.is_empty()))
}

/// Writes a short email about an order. The email contains no tickets and has no attachments.
pub fn notice(
    context: &Context,
    words: &Words<'_>,
    opening: Opening,
    closing: Vec<Block>,
) -> Message {
    let email = letter::notice(context, words, opening, closing);
    addressed(context, words, &email, Vec::new())
}

pub(super) fn addressed(
    context: &Context,
    words: &Words<'_>,
    email: &Email,
    attachments: Vec<Attachment>,
) -> Message {
    let letterhead = Letterhead::of_event(context, words.places.record(), words.profile.language);
    let letterhead = letterhead.for_test_order(words.is_test());
    Message {
        attachments,
        ..letterhead.message(words.profile.email.clone(), email)
    }
}
