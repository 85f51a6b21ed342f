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
use ledger::BuyerId;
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
/// The names of clerks, and the orders with debts in a file, are only for callers who may read orders.
pub async fn show(
    context: &Context,
    caller: Caller,
    chosen: ChosenHouse,
    query: StatementQuery,
) -> Result<Statement, Problem> {
    let format = parse_format(query.format.as_deref())?;
    let rights = context.rights(&caller);
    let house = match caller.role {
        Role::Organizer => ChosenHouse(Some(rights.house(chosen, Task::Figures)?)),
        _ => chosen,
    };
    let records = context.backend.events().into_iter();
    let records = records.filter(|record| house.has(record) && rights.may(Task::Figures, record));
    let records: Vec<_> = records.collect();
    let reads_orders = records.iter().all(|it| rights.may(Task::Orders, it));
    let month = Month::parse(query.month.as_deref(), &records, context.backend.now())?;
    let shards: Vec<_> = context.router()?.shards().collect();
    for shard in &shards {
        context.ensure_current(*shard).await?;
    }
    let lists_debts = reads_orders && format.is_some();
    let reader = Reader::new(context, shards, records, month.period, lists_debts);
    let reader = Arc::new(Mutex::new(reader));
    let (books, debts) = loop {
        if let Some(sums) = in_turn(context, &reader, Reader::next).await? {
            break sums;
        }
    };
    let clerk = |id: BuyerId| match reads_orders {
        true => contact(context, id).map(Contact::called),
        false => None,
    };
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

/// `None` for JSON.
fn parse_format(format: Option<&str>) -> Result<Option<Kind>, Problem> {
    let invalid = || Problem::new(Code::QUERY_INVALID, "json, xlsx, csv, en or de").at("format");
    match format {
        None | Some("json") => Ok(None),
        Some("csv") => Ok(Some(Kind::En)),
        Some(name) => Kind::parse(name).map(Some).ok_or_else(invalid),
    }
}
