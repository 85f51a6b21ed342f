//! Ticket lookup by any form of its code.

use api_types::gate::ScanRequest;
use api_types::problem::Problem;
use base::Context;
use base::archive::AnyEvent;
use base::keys::code::{ShortCode, event_half};
use base::keys::code_reader::Code;
use base::keys::one_time::{digits_behind, typed_with_digits};
use catalogue::EventRecord;
use ledger::TicketId;
use sale::tickets::show::event_with_half;

use super::handle::Handles;
use super::list_cache::TicketLists;

pub(super) enum CodeContent {
    Ticket {
        ticket: TicketId,
        revision: u16,
        /// The typed code of the form that was scanned. The digits follow from it. `None` for a search handle.
        short: Option<ShortCode>,
        /// The digits that follow the code.
        digits: Option<String>,
    },
    /// A ticket of another event, with that event if this node knows it.
    OtherEvent(Option<AnyEvent>),
    /// Not a code of this shop.
    Unknown,
}

pub(super) async fn read(
    context: &Context,
    lists: &TicketLists,
    event: &EventRecord,
    handles: &Handles,
    scan: &ScanRequest,
) -> Result<CodeContent, Problem> {
    let code = scan.code.as_str();
    if let Some((ticket, revision)) = handles.verify(code, scan.offline) {
        return Ok(CodeContent::Ticket {
            ticket,
            revision,
            short: None,
            digits: None,
        });
    }
    Ok(match context.ticket_keys.reader().read(code) {
        Code::Signed {
            ticket,
            revision,
            event: half,
            ..
        } if half == event_half(event.plan.event) => CodeContent::Ticket {
            ticket: context.code_ids.ticket(ticket, revision, context.code_marks(ticket)),
            revision,
            short: Some(ShortCode::of(ticket, revision)),
            digits: digits_behind(code).map(str::to_owned),
        },
        Code::Signed { event: half, .. } => CodeContent::OtherEvent(event_with_half(context, half)),
        Code::Short(short) => {
            for short in std::iter::once(short).chain(ShortCode::other_lengths(code)) {
                if let Some(ticket) = super::imported::find(context, event, short)? {
                    return Ok(CodeContent::Ticket {
                        ticket,
                        revision: 0,
                        short: Some(short),
                        digits: None,
                    });
                }
            }
            let tickets = super::list::tickets(context, lists, event).await?;
            // Codes of other systems can be as long.
            let longer = typed_with_digits(code).filter(|_| event.details.changing_codes);
            let found = tickets.find(short).map(|found| (found, short, None));
            let found = found.or_else(|| {
                let (short, digits) = longer?;
                Some((tickets.find(short)?, short, Some(digits)))
            });
            match found {
                Some(((ticket, revision), short, digits)) => CodeContent::Ticket {
                    ticket,
                    revision,
                    short: Some(short),
                    digits,
                },
                None => CodeContent::Unknown,
            }
        }
    })
}
