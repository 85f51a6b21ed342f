//! `GET /api/v1/organizer/takings`: what each person of the box office has taken, to compare with the till.

use axum::extract::State;
use catalogue::EventRecord;
use catalogue::text;
use ledger::Timestamp;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::people_search::contact;
use super::sums::{Key, Period, Sum, sums};
use crate::auth::{Caller, ChosenHouse, Task};
use crate::extract::Query;
use crate::office::Contact;
use crate::problem::{Code, Problem};
use crate::state::AppState;

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub struct TakingsQuery {
    since: Option<String>,
    until: Option<String>,
}

#[derive(Serialize, ToSchema)]
pub struct Takings {
    takings: Vec<Taken>,
}

/// What one person has taken in one way.
#[derive(Serialize, ToSchema)]
struct Taken {
    /// The person's name or e-mail address; null for programs, and for people who have deleted their account.
    clerk: Option<String>,
    /// Tells people apart who have the same name.
    clerk_id: String,
    /// `cash`, `card` or `transfer`.
    method: &'static str,
    /// ISO 4217.
    currency: String,
    /// Minor units.
    #[schema(minimum = 0, maximum = 9007199254740991i64)]
    taken: u64,
    /// Minor units, of tickets that were refunded. They count at the time of the refund.
    #[schema(minimum = 0, maximum = 9007199254740991i64)]
    returned: u64,
    /// Number of payments.
    #[schema(minimum = 0, maximum = 4294967295i64)]
    payments: u32,
}

/// Money that the box office has taken for the caller's events.
#[utoipa::path(get, path = "/api/v1/organizer/takings", tag = "orders",
    params(("since" = Option<String>, Query, format = "date-time"), ("until" = Option<String>, Query, format = "date-time")),
    responses((status = 200, body = Takings), (status = "4XX", body = crate::problem::ProblemBody),
        (status = "5XX", body = crate::problem::ProblemBody)))]
pub async fn list(
    State(state): State<AppState>,
    caller: Caller,
    chosen: ChosenHouse,
    Query(query): Query<TakingsQuery>,
) -> Result<axum::Json<Takings>, Problem> {
    let time = |field: &str, time: &Option<String>| {
        let invalid = || Problem::new(Code::QUERY_INVALID, "an RFC 3339 time").at(field);
        let read = |time: &String| text::parse_time(time).ok_or_else(invalid);
        time.as_ref().map(read).transpose()
    };
    let period = Period {
        since: time("since", &query.since)?.unwrap_or_default(),
        until: time("until", &query.until)?.unwrap_or(Timestamp(u64::MAX)),
    };
    let rights = state.rights(&caller);
    let owned = state.clone();
    let add_up = move || {
        let is_own = |record: &EventRecord| rights.may(Task::Orders, record) && chosen.has(record);
        sums(&owned, period, is_own)
    };
    let sums = state.calculations.run(None, add_up).await??;
    let taken = |((clerk, way, currency), sum): (Key, Sum)| {
        let contact = contact(&state, clerk);
        Taken {
            clerk: contact.map(Contact::called),
            clerk_id: text::id(clerk.0),
            method: way.name(),
            currency: currency.into_iter().map(char::from).collect(),
            taken: sum.taken,
            returned: sum.returned,
            payments: sum.payments,
        }
    };
    let takings = sums.into_iter().map(taken).collect();
    Ok(axum::Json(Takings { takings }))
}
