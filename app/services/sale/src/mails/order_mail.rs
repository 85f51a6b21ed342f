//! Emails about an order, and their attachments.

use api_types::problem::{Code, Problem};
use base::Context;
use ledger::mail::MailReason;
use locale::format::fill;
use mail::{Attachment, Message};
use ticket_files::{Document, Page, code_png, pdf};

use super::bank_transfer;
use super::calendar::{calendar_attachment, calendar_file, calendar_removal};
use super::letter::{self, Opening};
use super::tickets::pages;
use crate::brand::Letterhead;
use crate::email::{Block, Email};
use crate::orders::held_tickets::held_tickets;
use crate::tickets::words::Words;

/// Renders an order's tickets as a PDF. `further` are the tickets of other orders, which are appended. `None` if there
/// is no valid ticket.
///
/// # Errors
/// A shard cannot be read, or the file could not be written.
pub fn tickets_pdf(context: &Context, words: &Words<'_>, further: Vec<Page>) -> Result<Option<Vec<u8>>, Problem> {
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

/// Writes the email about an order for `reason`, with its attachments: QR codes, the tickets as a PDF and a calendar
/// file.
///
/// # Errors
/// A shard cannot be read, or a file could not be written.
pub fn message(context: &Context, words: &Words<'_>, reason: MailReason) -> Result<Message, Problem> {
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
        attachments.extend(calendar_removal(context, words, &email.subject)?);
    }
    Ok(addressed(context, words, &email, attachments))
}

/// Whether an email reports a refund or resale that leaves its recipient without any valid ticket of the order.
fn has_lost_all(context: &Context, words: &Words<'_>, reason: MailReason) -> Result<bool, Problem> {
    let order = words.order;
    Ok(reason.is_return()
        && order.was_paid()
        && (!order.is_paid() || held_tickets(context, order, words.holder)?.is_empty()))
}

/// Writes a short email about an order. The email contains no tickets and has no attachments.
pub fn notice(context: &Context, words: &Words<'_>, opening: Opening, closing: Vec<Block>) -> Message {
    let email = letter::notice(context, words, opening, closing);
    addressed(context, words, &email, Vec::new())
}

pub(super) fn addressed(context: &Context, words: &Words<'_>, email: &Email, attachments: Vec<Attachment>) -> Message {
    let letterhead = Letterhead::of_event(context, words.places.record(), words.profile.language);
    let letterhead = letterhead.for_test_order(words.is_test());
    Message {
        attachments,
        ..letterhead.message(words.profile.email.clone(), email)
    }
}
