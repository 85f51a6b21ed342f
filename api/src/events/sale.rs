//! `PATCH /api/v1/events/{id}/sale`: the organizer opens, pauses, resumes or closes the sale. Operators do
//! the same at their own listener, through [`change_sale`].

use axum::extract::State;
use catalogue::{AuditEntry, CatalogueCommand, CatalogueReceipt, CatalogueRejection, EventRecord};
use ledger::Timestamp;
use ledger::event::{EventRules, Sale};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::request::ADMIT_PER_MINUTE_MAX;
use crate::auth::{AuditContext, Caller, Task};
use crate::extract::{Json, PathText};
use crate::problem::{Code, Problem};
use crate::rejections;
use crate::state::AppState;
use catalogue::text;

/// Attempts to change an event that is changed concurrently.
const ATTEMPTS_MAX: usize = 8;

/// At least one of the two fields is needed.
#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct SaleRequest {
    /// `open`, `pause`, `resume`, `close`, or `cancel`: the event does not take place, and every order is refunded.
    #[schema(pattern = "^(open|pause|resume|close|cancel)$")]
    pub action: Option<String>,
    /// People admitted a minute.
    #[schema(minimum = 0, maximum = 10000000)]
    pub admit_per_minute: Option<u32>,
}

/// The sale after the change.
#[derive(Serialize, ToSchema)]
pub struct SaleAnswer {
    /// `scheduled`, `open`, `paused`, `closed` or `cancelled`.
    pub sale: &'static str,
    /// People admitted a minute; null without a waiting room.
    #[schema(minimum = 0, maximum = 4294967295i64)]
    pub admit_per_minute: Option<u32>,
    /// Version of the event: every change adds 1.
    #[schema(minimum = 0, maximum = 9007199254740991i64)]
    pub version: u64,
}

/// Opens, pauses, resumes or closes the sale, or changes how fast people are admitted.
#[utoipa::path(patch, path = "/api/v1/events/{id}/sale", tag = "events", params(("id" = String, Path)),
    request_body = SaleRequest,
    responses((status = 200, body = SaleAnswer), (status = "4XX", body = crate::problem::ProblemBody)))]
pub async fn change(
    State(state): State<AppState>,
    caller: Caller,
    audit: AuditContext,
    path: PathText,
    Json(request): Json<SaleRequest>,
) -> Result<axum::Json<SaleAnswer>, Problem> {
    let audit_entry = |action: &str, about| audit.entry(&state, action, about);
    let authorize = |record: &EventRecord| state.require(&caller, Task::Sale, record);
    change_sale(&state, &path.0, &request, authorize, audit_entry)
        .await
        .map(axum::Json)
}

/// Changes the sale of the event with the id `event`. `authorize` refuses callers who may not change this
/// event; `audit_entry` makes the audit log entry from an action and what it is about.
pub async fn change_sale(
    state: &AppState,
    event: &str,
    request: &SaleRequest,
    authorize: impl Fn(&EventRecord) -> Result<(), Problem>,
    audit_entry: impl FnOnce(&str, String) -> AuditEntry,
) -> Result<SaleAnswer, Problem> {
    let event = text::parse_event(event).ok_or_else(super::unknown)?;
    request.check()?;
    let (action, change) = request.describe();
    let audit_entry = audit_entry(action, format!("{}{change}", text::id(event.0)));
    for _ in 0..ATTEMPTS_MAX {
        let record = state.event_to_change(event).await?;
        authorize(&record)?;
        let now = state.backend.now();
        let mut rules = request.apply(&record.plan.rules, now)?;
        if rules == record.plan.rules {
            return Ok(answer(&rules, record.plan.version, now));
        }
        if request.admit_per_minute.is_some() {
            super::payment_rate::fit(state, event, &mut rules, "admit_per_minute")?;
        }
        let expected = record.plan.version;
        let command = CatalogueCommand::ChangeRules {
            event,
            expected,
            rules: Box::new(rules.clone()),
        };
        let committed = state
            .backend
            .propose_catalogue(audit_entry.clone(), command, state.config.limits.deadline)
            .await?;
        match committed.outcome {
            Ok(CatalogueReceipt::EventSaved { version }) => {
                super::installation::wait_until_installed(state, event, version).await;
                return Ok(answer(&rules, version, now));
            }
            Ok(_) => return Err(rejections::unexpected_receipt()),
            // The next attempt starts from the version that won.
            Err(CatalogueRejection::VersionConflict { version }) => {
                super::installation::wait_until_installed(state, event, version).await
            }
            Err(why) => return Err(rejections::catalogue(why)),
        }
    }
    Err(Problem::new(
        Code::VERSION_CONFLICT,
        "the event is being changed by others",
    )
    .retry_after_s(1))
}

impl SaleRequest {
    fn check(&self) -> Result<(), Problem> {
        if self.action.is_none() && self.admit_per_minute.is_none() {
            return Err(Problem::field(
                "action",
                "action or admit_per_minute is needed",
            ));
        }
        let known = ["open", "pause", "resume", "close", "cancel"];
        if self
            .action
            .as_deref()
            .is_some_and(|action| !known.contains(&action))
        {
            return Err(Problem::field(
                "action",
                "open, pause, resume, close or cancel",
            ));
        }
        if self
            .admit_per_minute
            .is_some_and(|rate| rate > ADMIT_PER_MINUTE_MAX)
        {
            return Err(Problem::field(
                "admit_per_minute",
                format!("0 to {ADMIT_PER_MINUTE_MAX}"),
            ));
        }
        Ok(())
    }

    /// The action's name in the audit log, and what follows the event's id there.
    fn describe(&self) -> (&'static str, String) {
        let action = match self.action.as_deref() {
            Some("open") => "sale.open",
            Some("pause") => "sale.pause",
            Some("resume") => "sale.resume",
            Some("close") => "sale.close",
            Some("cancel") => "sale.cancel",
            _ => "sale.rate",
        };
        let rate = self.admit_per_minute;
        let change = rate.map_or(String::new(), |rate| format!(" {rate} admitted a minute"));
        (action, change)
    }

    fn apply(&self, rules: &EventRules, now: Timestamp) -> Result<EventRules, Problem> {
        let mut rules = rules.clone();
        if let Some(action) = &self.action {
            rules.sale = next_state(&rules, action, now)?;
        }
        if let Some(rate) = self.admit_per_minute {
            let queue = rules.queue.as_mut();
            let queue = queue.ok_or_else(|| {
                Problem::new(Code::QUEUE_NONE, "this event has no waiting room")
                    .at("admit_per_minute")
            })?;
            queue.admit_per_minute = rate;
        }
        Ok(rules)
    }
}

/// The state after an action. Repeating an action changes nothing; `Closed` and `Cancelled` are final.
fn next_state(rules: &EventRules, action: &str, now: Timestamp) -> Result<Sale, Problem> {
    let illegal =
        |detail: &'static str| Err(Problem::new(Code::TRANSITION_ILLEGAL, detail).at("action"));
    let opened = match rules.sale {
        Sale::Scheduled => now >= rules.opens_at,
        Sale::Open => true,
        Sale::Paused | Sale::Closed | Sale::Cancelled => false,
    };
    match (action, rules.sale) {
        ("cancel", _) | ("close", Sale::Cancelled) => Ok(Sale::Cancelled),
        ("close", _) => Ok(Sale::Closed),
        (_, Sale::Closed | Sale::Cancelled) => illegal("a closed sale cannot be opened again"),
        ("open", _) => Ok(Sale::Open),
        ("resume", Sale::Paused) => Ok(Sale::Open),
        ("resume", sale) if opened => Ok(sale),
        ("pause", Sale::Paused) => Ok(Sale::Paused),
        ("pause", _) if opened => Ok(Sale::Paused),
        _ => illegal("the sale has not opened yet"),
    }
}

/// Whether the time in which tickets are sold online has passed.
pub(super) fn is_over(record: &EventRecord, now: Timestamp) -> bool {
    let end = record.details.sale_end(record.plan.rules.opens_at);
    end.is_some_and(|end| end <= now)
}

/// # Errors
/// `SALE_CLOSED` when that time has passed.
pub(crate) fn check_end(state: &AppState, record: &EventRecord) -> Result<(), Problem> {
    match is_over(record, state.backend.now()) {
        true => Err(Problem::new(Code::SALE_CLOSED, "the sale has ended")),
        false => Ok(()),
    }
}

/// `scheduled`, `open`, `paused`, `closed` or `cancelled`.
pub(super) fn state(rules: &EventRules, now: Timestamp) -> &'static str {
    match rules.sale {
        Sale::Closed => "closed",
        Sale::Cancelled => "cancelled",
        Sale::Paused => "paused",
        Sale::Scheduled if now < rules.opens_at => "scheduled",
        Sale::Scheduled | Sale::Open => "open",
    }
}

fn answer(rules: &EventRules, version: u64, now: Timestamp) -> SaleAnswer {
    SaleAnswer {
        sale: state(rules, now),
        admit_per_minute: rules.queue.as_ref().map(|queue| queue.admit_per_minute),
        version,
    }
}
