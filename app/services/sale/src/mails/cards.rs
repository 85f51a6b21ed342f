//! The tickets and extras of an order as blocks of an email.

use locale::format::fill;
use ticket_files::Page;

use super::tickets::Card;
use crate::email::{Block, QrCode, Ticket};
use crate::texts::HeadlineTexts;
use crate::tickets::words::Words;

/// The headline that counts the tickets and the extras, as in `Your 3 tickets and 2 extras`.
pub(super) fn headline(words: &Words<'_>, cards: &[Card]) -> String {
    let h = HeadlineTexts::of(words.profile.language);
    let extras = cards.iter().filter(|card| card.is_extra).count();
    match (cards.len() - extras, extras) {
        (tickets, 0) => fill(h.tickets, &[&tickets.to_string()]),
        (0, extras) => fill(h.extras, &[&extras.to_string()]),
        (tickets, extras) => {
            let tickets = fill(h.tickets, &[&tickets.to_string()]);
            fill(h.tickets_and_extras, &[&tickets, &extras.to_string()])
        }
    }
}

/// The tickets, followed by the extras. The QR code of the first page is the attachment `ticket-1`, and so on.
pub(super) fn blocks(words: &Words<'_>, pages: &[Page], cards: Vec<Card>) -> Vec<Block> {
    let (mut blocks, mut extras) = (Vec::new(), Vec::new());
    for (number, (page, card)) in (1..).zip(pages.iter().zip(cards)) {
        if card.is_extra {
            extras.push(block(number, page, card));
        } else {
            blocks.push(block(number, page, card));
        }
    }
    if !extras.is_empty() {
        blocks.push(Block::Heading {
            title: words.texts().extras.to_owned(),
            note: words.texts().extras_note.to_owned(),
        });
    }
    blocks.extend(extras);
    blocks
}

fn block(number: usize, page: &Page, card: Card) -> Block {
    // The hint's second line is the code to type, or else the URL to which the email's button leads.
    let (hint, typed_code) = page.hint.rsplit_once('\n').unwrap_or((page.hint.as_str(), ""));
    let position = (!card.is_extra).then_some(card.position);
    Block::Ticket(Box::new(Ticket {
        title: page.label.replace('\u{a0}', " "),
        holder: card.holder.unwrap_or_default(),
        ticket_type: card.ticket_type.unwrap_or_default(),
        lines: [card.facts.join(" · ")].into_iter().chain(position).collect(),
        colours: (!card.is_extra).then_some(page.colours),
        code: (!page.code.is_empty()).then(|| QrCode {
            content_id: format!("ticket-{number}"),
            caption: typed_code.to_owned(),
        }),
        hint: hint.to_owned(),
        plain: page.line.clone(),
    }))
}
