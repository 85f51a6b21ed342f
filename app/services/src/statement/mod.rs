//! The monthly statement of a house: sums of its postings by account, and of its documents by tax rate.
//!
//! | module | contents |
//! |---|---|
//! | `month` | the month and its time zone |
//! | `reader` | the house's orders in slices, so that a statement needs little memory and leaves time for a running sale |
//! | `books` | the sums of one currency |
//! | `file` | the statement for spreadsheets |

mod books;
mod file;
mod month;
mod reader;

use std::sync::{Arc, Mutex};

use api_types::problem::{Code, Problem};
use api_types::statement::{StatementQuery, StatementView};
use catalogue::EventRecord;
use ledger::{BuyerId, ShardId};
use spreadsheets::Kind;

use self::month::Month;
use self::reader::Reader;
use crate::Context;
use crate::auth::{Caller, ChosenHouse, Role, Task};
use crate::lists::export::in_turn;
use crate::office::{Contact, contact};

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
        Role::Organizer => ChosenHouse(Some(rights.house(chosen, Task::Orders)?)),
        _ => chosen,
    };
    let records = context.backend.events().into_iter();
    let records = records.filter(|record| house.has(record) && rights.may(Task::Orders, record));
    let records: Vec<_> = records.collect();
    let month = Month::parse(query.month.as_deref(), &records, context.backend.now())?;
    let shards = shards_with_postings(context, &records).await?;
    let reader = Reader::new(context, shards, records, month.period, format.is_some());
    let reader = Arc::new(Mutex::new(reader));
    let (books, debts) = loop {
        if let Some(sums) = in_turn(context, &reader, Reader::next).await? {
            break sums;
        }
    };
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

/// The shards that have to be read. A ledger has no index of orders by event, so reading one visits all its orders.
async fn shards_with_postings(
    context: &Context,
    records: &[Arc<EventRecord>],
) -> Result<Vec<ShardId>, Problem> {
    let mut shards = Vec::new();
    for shard in context.router()?.shards() {
        context.ensure_current(shard).await?;
        let has_postings = context.read(shard, |ledger, _| {
            records
                .iter()
                .any(|it| ledger.totals(it.plan.event).is_some())
        })?;
        shards.extend(has_postings.then_some(shard));
    }
    Ok(shards)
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
