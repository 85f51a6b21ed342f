//! Till closings: a clerk counts their till and closes it.
//!
//! A closing contains what was recorded for the person since their last one.
//!
//! | module | contents |
//! |---|---|
//! | `till` | the open amounts: everything that was recorded, less what earlier closings contain |
//! | `content` | the till's name and the remark, which are stored encrypted |
//! | `view` | a closing as the API shows it |
//! | `file` | all closings for spreadsheets |

mod content;
mod file;
mod till;
mod view;

use std::sync::Arc;

use api_types::office::{ClosingList, ClosingRequest, ClosingView, ClosingsQuery};
use api_types::problem::{Code, Problem};
use base::auth::{AuditContext, ChosenHouse, Task};
use base::idempotency::RequestKey;
use base::identity::Caller;
use base::input::{file_kind, id_of_key};
use base::{Context, rejections};
use catalogue::backend::catch_up_all;
use catalogue::{CatalogueAcceptance, CatalogueCommand, Closing, text};
use ledger::Money;
use people::HouseId;
use sale::receipts::number;

use content::Content;
use till::{Till, open_till};
use view::closing_view;

const CLOSINGS_DEFAULT: usize = 50;

const CLOSINGS_MAX: usize = 1_000;

/// More money than any till has, and small enough that sums of it fit into JSON.
const AMOUNT_MAX: Money = Money(1_000_000_000_000);

/// Closings in the format that their query names.
pub enum Closings {
    /// The newest closings of the query, and the caller's open tills.
    Page(ClosingList),
    /// All closings of the house.
    Spreadsheet(spreadsheets::Kind, Vec<u8>),
}

/// The closings of the house's tills. A cashier, and a member who is limited to certain events, get only their own.
pub async fn list(
    context: &Context,
    caller: &Caller,
    chosen: ChosenHouse,
    query: ClosingsQuery,
) -> Result<Closings, Problem> {
    let rights = context.rights(caller);
    let house = rights.house_of_member(chosen, Task::Counter)?;
    let limit = query.limit.unwrap_or(CLOSINGS_DEFAULT);
    if !(1..=CLOSINGS_MAX).contains(&limit) {
        let detail = format!("1 to {CLOSINGS_MAX}");
        return Err(Problem::new(Code::QUERY_INVALID, detail).at("limit"));
    }
    catch_up_with_tills(context).await?;
    let mut known = context.backend.closings(house);
    if !rights.may_in(Task::Orders, house) {
        known.retain(|(_, closing)| closing.clerk == caller.person);
    }
    if let Some(kind) = file_kind(query.format.as_deref())? {
        rights.house_of_member(chosen, Task::Orders)?;
        let file = file::write(context, &known, kind)?;
        return Ok(Closings::Spreadsheet(kind, file));
    }
    let open = till::all_of(context, house, caller.person, &known).await?;
    let before = query.before.unwrap_or(u32::MAX);
    let closings = known.iter().rev().filter(|(number, _)| *number < before);
    let closings = closings.take(limit);
    let list = ClosingList {
        open: open.iter().map(|till| open_till(context, till)).collect(),
        closings: closings
            .map(|(number, closing)| closing_view(context, *number, closing))
            .collect(),
    };
    Ok(Closings::Page(list))
}

/// Closes the caller's till.
pub async fn close(
    context: &Context,
    caller: Caller,
    chosen: ChosenHouse,
    audit: AuditContext,
    key: RequestKey,
    request: ClosingRequest,
) -> Result<ClosingView, Problem> {
    let house = context.rights(&caller).house_of_member(chosen, Task::Counter)?;
    let mut content = validate(&request)?;
    catch_up_with_tills(context).await?;
    let known = context.backend.closings(house);
    let id_of = |key: &str| id_of_key("usher closing 1", caller.person.0, key);
    let key = key.across_upgrade(|key| {
        let id = id_of(key);
        known.iter().any(|(_, closing)| closing.id == id)
    });
    let id = key.map_or_else(|| context.random_id(), id_of);
    if let Some((number, closing)) = known.iter().find(|(_, closing)| closing.id == id) {
        let view = closing_view(context, *number, closing);
        return Ok(view);
    }
    let tills = till::all_of(context, house, caller.person, &known).await?;
    let currency = request.currency.clone();
    let till = tills.into_iter().find(|till| till.currency == currency);
    let till = till.unwrap_or_else(|| Till::empty(currency, caller.person, &known));
    if request.seen.is_some_and(|seen| seen != till.seen()) {
        let detail = "something was paid, returned or closed since; compare again";
        return Err(Problem::new(Code::TAKINGS_CHANGED, detail));
    }
    content.time_zone = Some(time_zone_of(context, house));
    content.series = context.backend.restores().last().map(number::of_restore);
    let closing = Closing {
        id,
        clerk: caller.person,
        at: context.backend.now(),
        currency: till.currency.clone(),
        opening: Money(request.opening),
        sums: till.closed(Money(request.counted), request.terminal.map(Money)),
        content: content.seal(context),
    };
    let number = close_till(context, house, till.after, &closing, &audit).await?;
    let view = closing_view(context, number, &closing);
    Ok(view)
}

fn validate(request: &ClosingRequest) -> Result<Content, Problem> {
    let amounts = [
        ("opening", Some(request.opening)),
        ("counted", Some(request.counted)),
        ("terminal", request.terminal),
    ];
    for (field, amount) in amounts {
        if amount.is_some_and(|amount| Money(amount) > AMOUNT_MAX) {
            return Err(Problem::field(field, format!("at most {AMOUNT_MAX}")));
        }
    }
    let is_code = |code: &str| code.len() == 3 && code.bytes().all(|b| b.is_ascii_uppercase());
    if !is_code(&request.currency) {
        return Err(Problem::field("currency", "three letters, as in EUR"));
    }
    Content::new(&request.till, request.remark.as_deref().unwrap_or_default())
}

/// Brings the local replicas up to date, so that the sums contain what was paid a moment ago through another node.
async fn catch_up_with_tills(context: &Context) -> Result<(), Problem> {
    context.router()?;
    Ok(catch_up_all(&*context.backend, context.config.limits.deadline).await?)
}

/// That of the house's newest event that has one; empty if there is none.
fn time_zone_of(context: &Context, house: HouseId) -> String {
    let events = context.any_events(|_, organizer| organizer == house.0);
    let events = events.iter().filter(|event| !event.time_zone().is_empty());
    let newest = events.max_by_key(|event| (event.created_at(), event.id()));
    newest.map_or(String::new(), |event| event.time_zone().to_owned())
}

async fn close_till(
    context: &Context,
    house: HouseId,
    after: u32,
    closing: &Closing,
    audit: &AuditContext,
) -> Result<u32, Problem> {
    let command = CatalogueCommand::CloseTill {
        house,
        after,
        closing: Box::new(closing.clone()),
    };
    let entry = audit.entry(context, "office.close", text::id(house.0));
    let deadline = context.config.limits.deadline;
    let closed = context.backend.propose_catalogue(entry, command, deadline);
    match closed.await?.outcome {
        Ok(CatalogueAcceptance::TillClosed { number }) => Ok(number),
        Ok(_) => Err(rejections::unexpected_acceptance()),
        Err(why) => Err(rejections::catalogue(why)),
    }
}

/// The closings of a house with their numbers, oldest first.
type NumberedClosings = [(u32, Arc<Closing>)];
