//! The monthly statement of a house: sums of its postings by account, and of its documents by tax rate.
//!
//! | module | contents |
//! |---|---|
//! | `month` | the month and its time zone |
//! | `reader` | an event's orders in slices, so that a statement needs little memory and leaves time for a sale |
//! | `books` | the sums of one currency |
//! | `file` | the statement for spreadsheets |

mod books;
mod file;
pub(crate) mod month;
mod reader;

use std::ops::Range;
use std::sync::{Arc, Mutex};

use api_types::problem::{Code, Problem};
use api_types::statement::{StatementQuery, StatementView};
use base::Context;
use base::archive::{AnyEvent, OpenEvent};
use base::auth::{ChosenHouse, Task};
use base::identity::{Caller, Role};
use ledger::{BuyerId, Timestamp};
use sale::orders::contact::{Contact, contact};
use spreadsheets::Kind;

use crate::lists::export::in_turn;
use month::Month;
use reader::{Reader, Sums};

/// A statement in the format that its query names.
pub enum Statement {
    View(StatementView),
    File {
        /// Name of the file without its extension.
        stem: String,
        format: Kind,
        bytes: Vec<u8>,
    },
}

/// The statement of the caller's house. Operators who choose no house get that of all events.
///
/// # Errors
/// `ROLE_MISSING` for a member without the right `orders`, which tills and debts need too.
pub async fn show(
    context: &Context,
    caller: Caller,
    chosen: ChosenHouse,
    query: StatementQuery,
) -> Result<Statement, Problem> {
    let format = parse_format(query.format.as_deref())?;
    let rights = context.rights(&caller);
    let house = match caller.role {
        Role::Organizer => ChosenHouse(Some(rights.house_of_member(chosen, Task::Orders)?)),
        _ => chosen,
    };
    let events = context.any_events(rights.event_filter(Task::Orders, house));
    let month = Month::parse(query.month.as_deref(), &events, context.backend.now())?;
    let sums = add_up(context, events, &month.period, format.is_some());
    let Sums { books, debts } = Box::pin(sums).await?;
    let clerk = |id: BuyerId| contact(context, id).map(Contact::called);
    let currencies = books.into_iter();
    let view = StatementView {
        month: month.name,
        time_zone: month.time_zone,
        currencies: currencies
            .map(|(currency, books)| books.view(currency, clerk))
            .collect(),
    };
    let Some(format) = format else {
        return Ok(Statement::View(view));
    };
    let stem = format!("statement-{}", view.month);
    let write = move || file::write(format, &view, debts);
    let bytes = context.calculations.run(None, write).await?;
    Ok(Statement::File {
        stem,
        format,
        bytes: bytes.map_err(|error| Problem::field("format", error.to_string()))?,
    })
}

/// Archived events whose postings ended before the month count by their summaries, and those that began after it not at
/// all.
async fn add_up(
    context: &Context,
    events: Vec<AnyEvent>,
    period: &Range<Timestamp>,
    lists_debts: bool,
) -> Result<Sums, Problem> {
    for shard in context.router()?.shards() {
        context.ensure_current(shard).await?;
    }
    let mut sums = Sums::default();
    for event in events {
        if let AnyEvent::Archived(archived) = &event
            && !archived.has_postings_in(period)
        {
            if archived.contents.last_posting_at < Some(period.start) {
                sums.add_earlier(archived);
            }
            continue;
        }
        let read = |open: OpenEvent| async move {
            let reader = Arc::new(Mutex::new(Reader::new(open, period.clone(), lists_debts)));
            loop {
                if let Some(sums) = in_turn(context, &reader, Reader::next).await? {
                    return Ok(sums);
                }
            }
        };
        let of_event: Option<Sums> = context.read_event(event.id(), read).await?;
        sums.merge(of_event.unwrap_or_default());
    }
    Ok(sums)
}

/// `None` for JSON.
fn parse_format(format: Option<&str>) -> Result<Option<Kind>, Problem> {
    let invalid = || Problem::new(Code::QUERY_INVALID, "json, xlsx, csv, en or de").at("format");
    match format {
        None | Some("json") => Ok(None),
        Some("csv") => Ok(Some(Kind::En)),
        Some(name) => Kind::parse(name).map(Some).ok_or_else(invalid),
    }
}
