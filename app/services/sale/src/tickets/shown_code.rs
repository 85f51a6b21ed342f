//! Presentation of a ticket's code: static, with rotating digits, or only on paper from the box office.

use api_types::problem::Problem;
use base::Context;
use base::keys::code::{CodeFacts, event_half};
use base::keys::one_time::{CodeKey, CodeSecret};
use catalogue::EventRecord;
use catalogue::backend::read_people;
use ledger::{BuyerId, EventId, OrderId, SeatNo, SectionNo, TicketId};

use super::forms::code_forms;

pub enum ShownCode {
    /// A static code: the QR code's content, and the short code that can be typed instead.
    Fixed { code: String, short: String },
    /// A rotating code. `code` and `short` lack the changing digits, which the holder's device computes from `secret`.
    Changing {
        code: String,
        short: String,
        secret: CodeSecret,
    },
    /// No code is shown, because the box office has printed the ticket and only that printout admits.
    Printed,
}

/// The data of a ticket from which its code is built.
pub(crate) struct CodedTicket {
    pub id: TicketId,
    pub order: OrderId,
    pub place: (SectionNo, Option<SeatNo>),
    pub revision: u16,
    /// The buyer of the ticket.
    pub buyer: BuyerId,
}

/// The key from which an event's rotating codes are derived; `None` if its codes are static.
pub fn code_key(context: &Context, event: &EventRecord) -> Option<CodeKey> {
    let is_changing = event.details.changing_codes;
    is_changing.then(|| context.pass_tokens.code_key(event.plan.event))
}

/// Builds a ticket's code in the form in which it is shown. The code is for the ticket's holder, or, if `for_house` is
/// set, for the box office to print.
pub(crate) fn shown_code_of(
    context: &Context,
    event: &EventRecord,
    ticket: &CodedTicket,
    for_house: bool,
) -> Result<ShownCode, Problem> {
    let revision = ticket.revision;
    let forms = code_forms(context, ticket.id)?;
    let code = address_of_code(context, event.plan.event, ticket, forms.id(revision));
    let short = forms.short(revision);
    let Some(key) = code_key(context, event) else {
        let short = short.text();
        return Ok(ShownCode::Fixed { code, short });
    };
    let secret = key.secret(short);
    let is_printed = read_people(&*context.backend, |people, _| {
        let file = people.order_file(ticket.buyer, ticket.order);
        file.is_some_and(|file| file.is_printed(ticket.id, revision))
    });
    Ok(match (is_printed, for_house) {
        (false, _) => ShownCode::Changing {
            code,
            short: short.text(),
            secret,
        },
        (true, true) => ShownCode::Fixed {
            code: format!("{code}/{}", secret.printed()),
            short: format!("{}-{}", short.text(), secret.printed()),
        },
        (true, false) => ShownCode::Printed,
    })
}

/// Builds the content of a ticket's QR code: a URL that ends in the ticket code, so that any phone's camera can open
/// it. If the event has no URL, the content is the ticket code alone.
fn address_of_code(context: &Context, event: EventId, ticket: &CodedTicket, id: TicketId) -> String {
    let (section, seat) = ticket.place;
    let code = context.ticket_keys.code(&CodeFacts {
        ticket: id,
        revision: ticket.revision,
        event: event_half(event),
        section,
        seat,
    });
    match context.url_of_event(event) {
        // QR codes need less space for capital letters.
        Some(url) => format!("{}/T/{code}", url.to_ascii_uppercase()),
        None => code,
    }
}
