//! `/api/v1/organizer/closings`: somebody of the box office counts their till, and closes it.
//!
//! A closing contains what was recorded for the person since their last one (ADR 0057).
//!
//! | module | contents |
//! |---|---|
//! | `till` | what is open now: everything that was recorded, less what earlier closings contain |
//! | `content` | the till's name and the remark, which are stored encrypted |
//! | `view` | a closing as the API shows it |
//! | `file` | all closings for spreadsheets |

mod content;
mod file;
mod till;
mod view;

use std::sync::Arc;

use axum::extract::State;
use axum::response::{IntoResponse, Response};
use catalogue::backend::SYSTEM;
use catalogue::text;
use catalogue::{CatalogueCommand, CatalogueReceipt, Closing};
use http::{StatusCode, header};
use people::HouseId;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use self::content::Content;
use self::till::{OpenTill, Till};
use self::view::ClosingView;
use crate::auth::{AuditContext, Caller, ChosenHouse, Task};
use crate::extract::{Json, Query, file_kind, id_of_key};
use crate::idempotency::RequestKey;
use crate::problem::{Code, Problem};
use crate::rejections;
use crate::state::AppState;

const CLOSINGS_DEFAULT: usize = 50;
const CLOSINGS_MAX: usize = 1_000;
/// More money than any till has, and small enough that sums of it fit into JSON.
const AMOUNT_MAX: u64 = 1_000_000_000_000;

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub struct ClosingsQuery {
    /// Only closings with smaller numbers.
    before: Option<u32>,
    limit: Option<usize>,
    format: Option<String>,
}

#[derive(Serialize, ToSchema)]
pub struct ClosingList {
    /// What the caller has taken and not closed yet, by currency.
    open: Vec<OpenTill>,
    /// Those of all people of the house, the newest first.
    closings: Vec<ClosingView>,
}

#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct ClosingRequest {
    /// Name of the till.
    #[schema(min_length = 1, max_length = 100)]
    till: String,
    /// ISO 4217.
    #[schema(pattern = "^[A-Z]{3}$")]
    currency: String,
    /// What was in the till before the first sale, in minor units.
    #[schema(minimum = 0, maximum = 1000000000000i64)]
    opening: u64,
    /// The cash that is in the till now, in minor units.
    #[schema(minimum = 0, maximum = 1000000000000i64)]
    counted: u64,
    /// The sum of the card terminal, in minor units.
    #[schema(minimum = 0, maximum = 1000000000000i64)]
    terminal: Option<u64>,
    #[schema(max_length = 1000)]
    remark: Option<String>,
    /// `seen` of the open till that was compared with the money. If it has changed since, nothing is closed.
    #[schema(max_length = 200)]
    seen: Option<String>,
}

/// Closings of the house's tills, and what the caller has not closed yet.
#[utoipa::path(get, path = "/api/v1/organizer/closings", tag = "orders",
    params(("before" = Option<u32>, Query, minimum = 0, maximum = 4294967295i64, description = "only closings with smaller numbers"),
        ("limit" = Option<u16>, Query, minimum = 1, maximum = 1000),
        ("format" = Option<String>, Query, pattern = "^(json|xlsx|en|de)$", description = "a file for spreadsheets with all closings: a workbook, or CSV as English or German programs expect it"),
        ("Usher-House" = Option<String>, Header, description = "id of one of the caller's houses")),
    responses((status = 200, content((ClosingList = "application/json"), (String = "text/csv"),
            (Vec<u8> = "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet"))),
        (status = "4XX", body = crate::problem::ProblemBody),
        (status = "5XX", body = crate::problem::ProblemBody)))]
pub async fn list(
    State(state): State<AppState>,
    caller: Caller,
    chosen: ChosenHouse,
    Query(query): Query<ClosingsQuery>,
) -> Result<Response, Problem> {
    let house = state.rights(&caller).house(chosen, Task::Orders)?;
    let limit = query.limit.unwrap_or(CLOSINGS_DEFAULT);
    if !(1..=CLOSINGS_MAX).contains(&limit) {
        let detail = format!("1 to {CLOSINGS_MAX}");
        return Err(Problem::new(Code::QUERY_INVALID, detail).at("limit"));
    }
    state.catch_up_with_tills().await?;
    let known = state.backend.closings(house);
    let no_store = [(header::CACHE_CONTROL, "private, no-store")];
    if let Some(kind) = file_kind(query.format.as_deref())? {
        let file = file::write(&state, &known, kind)?;
        return Ok((no_store, file).into_response());
    }
    let open = till::all_of(&state, house, caller.person, &known).await?;
    let before = query.before.unwrap_or(u32::MAX);
    let closings = known.iter().rev().filter(|(number, _)| *number < before);
    let closings = closings.take(limit);
    let list = ClosingList {
        open: open.iter().map(|till| OpenTill::of(&state, till)).collect(),
        closings: closings
            .map(|(number, closing)| ClosingView::new(&state, *number, closing))
            .collect(),
    };
    Ok((no_store, axum::Json(list)).into_response())
}

/// Closes the caller's till. A closing cannot be changed. What is recorded afterwards counts in the next one.
#[utoipa::path(post, path = "/api/v1/organizer/closings", tag = "orders", request_body = ClosingRequest,
    params(("Usher-House" = Option<String>, Header, description = "id of one of the caller's houses")),
    responses((status = 201, body = ClosingView), (status = "4XX", body = crate::problem::ProblemBody),
        (status = "5XX", body = crate::problem::ProblemBody)))]
pub async fn close(
    State(state): State<AppState>,
    caller: Caller,
    chosen: ChosenHouse,
    audit: AuditContext,
    RequestKey(key): RequestKey,
    Json(request): Json<ClosingRequest>,
) -> Result<(StatusCode, axum::Json<ClosingView>), Problem> {
    let house = state.rights(&caller).house(chosen, Task::Orders)?;
    let content = request.check()?;
    state.catch_up_with_tills().await?;
    let known = state.backend.closings(house);
    let id = match key {
        Some(key) => id_of_key("usher closing 1", caller.person.0, &key),
        None => state.random_id(),
    };
    if let Some((number, closing)) = known.iter().find(|(_, closing)| closing.id == id) {
        let view = ClosingView::new(&state, *number, closing);
        return Ok((StatusCode::CREATED, axum::Json(view)));
    }
    let tills = till::all_of(&state, house, caller.person, &known).await?;
    let currency = request.currency.clone();
    let till = tills.into_iter().find(|till| till.currency == currency);
    let till = till.unwrap_or_else(|| Till::empty(currency, caller.person, &known));
    if request.seen.is_some_and(|seen| seen != till.seen()) {
        let detail = "something was paid, returned or closed since; compare again";
        return Err(Problem::new(Code::TAKINGS_CHANGED, detail));
    }
    let closing = Closing {
        id,
        clerk: caller.person,
        at: state.backend.now(),
        currency: till.currency.clone(),
        opening: request.opening,
        sums: till.closed(request.counted, request.terminal),
        content: content.seal(&state),
    };
    let number = state
        .close_till(house, till.after, &closing, &audit)
        .await?;
    let view = ClosingView::new(&state, number, &closing);
    Ok((StatusCode::CREATED, axum::Json(view)))
}

impl ClosingRequest {
    fn check(&self) -> Result<Content, Problem> {
        let amounts = [
            ("opening", Some(self.opening)),
            ("counted", Some(self.counted)),
            ("terminal", self.terminal),
        ];
        for (field, amount) in amounts {
            if amount.is_some_and(|amount| amount > AMOUNT_MAX) {
                return Err(Problem::field(field, format!("at most {AMOUNT_MAX}")));
            }
        }
        let is_code = |code: &str| code.len() == 3 && code.bytes().all(|b| b.is_ascii_uppercase());
        if !is_code(&self.currency) {
            return Err(Problem::field("currency", "three letters, as in EUR"));
        }
        Content::new(&self.till, self.remark.as_deref().unwrap_or_default())
    }
}

impl AppState {
    /// Brings the local replicas up to date, so that the sums contain what was paid a moment ago through another node.
    async fn catch_up_with_tills(&self) -> Result<(), Problem> {
        let deadline = self.config.limits.deadline;
        let shards = self.router()?.shards().chain([SYSTEM]);
        let caught_up = shards.map(|shard| self.backend.catch_up(shard, deadline));
        futures::future::try_join_all(caught_up).await?;
        Ok(())
    }

    async fn close_till(
        &self,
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
        let entry = audit.entry(self, "office.close", text::id(house.0));
        let deadline = self.config.limits.deadline;
        let closed = self.backend.propose_catalogue(entry, command, deadline);
        match closed.await?.outcome {
            Ok(CatalogueReceipt::TillClosed { number }) => Ok(number),
            Ok(_) => Err(rejections::unexpected_receipt()),
            Err(why) => Err(rejections::catalogue(why)),
        }
    }
}

/// The closings of a house with their numbers, oldest first.
type Known = [(u32, Arc<Closing>)];
