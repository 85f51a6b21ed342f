//! Emails about an unpaid order, with the details of its bank transfer if it waits for one.

use api_types::problem::{Code, Problem};
use base::Context;
use ledger::outcome::LegSeats;
use locale::format::fill;
use mail::{Attachment, Message};
use ticket_files::code_png;

use super::letter::{self, Opening};
use super::order_mail::addressed;
use super::prices::amount_due;
use crate::bank_transfer::{account_rows, details};
use crate::email::{Block, Email, QrCode};
use crate::texts::{BankTransferTexts, ReservationTexts};
use crate::tickets::words::Words;

const QR_CODE_ID: &str = "bank-transfer";

/// The part of an email that explains a bank transfer.
struct Instructions {
    /// The sentence that asks for the transfer.
    request: String,
    blocks: Vec<Block>,
    attachments: Vec<Attachment>,
}

/// The email that confirms the choice of bank transfer and explains how to pay.
pub(super) fn confirmation(context: &Context, words: &Words<'_>) -> Result<Message, Problem> {
    let language = words.profile.language;
    let (t, deadline) = (BankTransferTexts::of(language), words.deadline());
    let amount = words.amount(words.order.amount());
    let day = deadline.day_of_month(language, deadline.civil_date().year());
    let opening = Opening::new(
        fill(t.subject, &[&words.dated_name()]),
        fill(t.headline, &[&amount, &day]),
        words.reserved_until(),
    );
    // The table of prices names no seats.
    let legs = words.order.held_legs();
    let has_seats = legs.iter().any(|it| matches!(it.seats, LegSeats::Numbered(_)));
    let seats = has_seats.then(|| Block::Text(words.seats()));
    let closing = seats.into_iter().chain([amount_due(words)]).collect();
    let mut email = letter::notice(context, words, opening, closing);
    email.emphasis = deadline.deadline(language);
    let Some(instructions) = instructions(context, words)? else {
        return Ok(addressed(context, words, &email, Vec::new()));
    };
    // The deadline is stated once.
    if instructions.request.contains(&email.emphasis) {
        email.lead = instructions.request;
    } else {
        email.lead = format!("{} {}", email.lead, instructions.request);
    }
    email.details.splice(..0, instructions.blocks);
    if let Some(button) = &mut email.button {
        t.button_note.clone_into(&mut button.note);
        button.plain = format!("{}\n{}", t.button_note, button.plain);
    }
    Ok(addressed(context, words, &email, instructions.attachments))
}

/// An email about an unpaid order: a [`notice`](super::notice), plus the bank details if the order awaits a bank
/// transfer.
///
/// # Errors
/// The QR code could not be written.
pub fn payment_notice(
    context: &Context,
    words: &Words<'_>,
    opening: Opening,
    closing: Vec<Block>,
) -> Result<Message, Problem> {
    let email = Email {
        emphasis: words.deadline().deadline(words.profile.language),
        ..letter::notice(context, words, opening, closing)
    };
    with_details(context, words, email)
}

pub(super) fn with_details(context: &Context, words: &Words<'_>, mut email: Email) -> Result<Message, Problem> {
    let Some(instructions) = instructions(context, words)? else {
        return Ok(addressed(context, words, &email, Vec::new()));
    };
    email.details.push(Block::Text(instructions.request));
    email.details.extend(instructions.blocks);
    Ok(addressed(context, words, &email, instructions.attachments))
}

/// `None` unless the order waits for a bank transfer.
fn instructions(context: &Context, words: &Words<'_>) -> Result<Option<Instructions>, Problem> {
    if !words.order.awaits_bank_transfer() || words.is_cancelled() {
        return Ok(None);
    }
    let language = words.profile.language;
    let t = BankTransferTexts::of(language);
    let view = details(context, words.places.record(), words.order);
    let account = view.account.iter();
    let mut rows = Vec::from_iter(account.flat_map(|it| account_rows(it, language)));
    let total = ReservationTexts::of(language).total;
    rows.push([total.to_owned(), words.amount(words.order.amount())]);
    rows.push([t.reference.to_owned(), bank::grouped(&view.reference)]);
    let lines = rows.iter().map(|[label, value]| words.labelled(label, value));
    let picture = view.qr_text.as_deref().map(code_png).transpose();
    let picture = picture.map_err(|why| Problem::new(Code::INTERNAL, why))?;
    let panel = Block::Panel {
        plain: Vec::from_iter(lines).join("\n"),
        code: picture.is_some().then(|| QrCode {
            content_id: QR_CODE_ID.to_owned(),
            caption: t.scan.to_owned(),
        }),
        rows,
    };
    let afterwards = (!words.is_donation()).then(|| Block::Text(t.afterwards.to_owned()));
    Ok(Some(Instructions {
        request: match view.account {
            Some(_) => fill(t.request, &[&words.deadline().deadline(language)]),
            None => t.no_account.to_owned(),
        },
        blocks: [panel].into_iter().chain(afterwards).collect(),
        attachments: Vec::from_iter(picture.map(|content| Attachment {
            name: "bank-transfer.png".to_owned(),
            content_type: "image/png".to_owned(),
            content_id: Some(QR_CODE_ID.to_owned()),
            content,
        })),
    }))
}
