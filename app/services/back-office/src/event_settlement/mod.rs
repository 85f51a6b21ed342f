//! The settlement of an event or a tour, which a promoter gives to the artist. It is unrelated to the settlement
//! reports of payment providers.
//!
//! | module | contents |
//! |---|---|
//! | `reader` | one pass over an event's orders, in slices |
//! | `sales` | tickets, fees and tax by price |
//! | `methods` | the journal's sums by payment method |
//! | `places` | categories and areas with their capacity and holds |
//! | `tour` | the nights of a tour, and their sum |
//! | `sheet` | the tables that page, PDF and workbook show |
//! | `files` | the PDF and the workbook |
//! | `recipients`, `mornings`, `mails` | the daily email: its addresses, its times, and its mail source |

mod files;
mod mails;
mod methods;
mod mornings;
mod places;
mod reader;
pub mod recipients;
mod sales;
pub mod sheet;
mod tour;

use std::sync::Arc;

use api_types::event_settlement::{EventSettlement, EventSettlementQuery};
use api_types::problem::{Code, Problem};
use base::Context;
use base::auth::Task;
use base::identity::Caller;
use catalogue::{EventRecord, text};
use locale::Language;
use sale::orders::credit_balances::Unspent;

use self::files::Format;
pub use self::mails::SettlementMails;
use crate::lists::access::events_with_right;

/// A settlement in the format that its query names.
pub enum Answer {
    View(Box<EventSettlement>),
    File(mail::Attachment),
}

/// A member who is limited to certain events gets only these nights of a tour.
pub async fn show(context: &Context, caller: Caller, id: &str, query: EventSettlementQuery) -> Result<Answer, Problem> {
    let invalid = |field, detail: String| Problem::new(Code::QUERY_INVALID, detail).at(field);
    let format = match query.format.as_deref() {
        None | Some("json") => None,
        Some("pdf") => Some(Format::Pdf),
        Some("xlsx") => Some(Format::Xlsx),
        Some(_) => return Err(invalid("format", "json, pdf or xlsx".to_owned())),
    };
    let language = language(query.language.as_deref()).map_err(|it| invalid("language", it))?;
    let record = record_with_right(context, &caller, Task::Revenue, id).await?;
    let view = if query.tour == Some(true) {
        let rights = context.rights(&caller);
        Box::pin(tour::read(context, &record, |it| rights.may(Task::Revenue, it))).await?
    } else {
        Box::pin(reader::read(context, record.plan.event, &mut Unspent::default())).await?
    };
    let Some(format) = format else {
        return Ok(Answer::View(Box::new(view)));
    };
    let write = move || files::write(format, &view, language);
    Ok(Answer::File(context.calculations.run(None, write).await??))
}

/// The error names the known languages.
fn language(code: Option<&str>) -> Result<Language, String> {
    let language = code.map(str::parse::<Language>).transpose();
    language.map(Option::unwrap_or_default)
}

/// The event can be archived.
async fn record_with_right(
    context: &Context,
    caller: &Caller,
    task: Task,
    id: &str,
) -> Result<Arc<EventRecord>, Problem> {
    let event = text::parse_event(id).ok_or_else(base::rejections::unknown_event)?;
    let records = events_with_right(context, caller, task, &[event]).await?;
    records.into_iter().next().ok_or_else(base::rejections::unknown_event)
}
