//! Control of a sale: the organizer opens, pauses, resumes or closes it. Operators do the same at their own listener,
//! through [`change_sale`].

use api_types::events::{REASON_CHARS_MAX, SaleAnswer, SaleRequest};
use api_types::problem::{Code, FieldCause, Problem};
use base::auth::{AuditContext, Task};
use base::identity::Caller;
use base::text_fields::lines;
use base::{Context, rejections};
use catalogue::{AuditEntry, CatalogueAcceptance, CatalogueCommand, CatalogueRejection, EventRecord, text};
use ledger::events::{EventRules, Sale};
use ledger::{EventId, Timestamp};
use sale::events::sale_state::state;

use super::change::{no_correction, save};
use super::request::ADMIT_PER_MINUTE_MAX;

/// Attempts to change an event that is changed concurrently.
const ATTEMPTS_MAX: usize = 8;
/// The action that repeats the refunds which have failed for lack of funds, as a repeated `cancel` does. It leaves the
/// sale as it is.
const RETRY_REFUNDS: &str = "retry_refunds";
const RETRY_REFUNDS_AUDITED: &str = "sale.retry_refunds";

/// Opens, pauses, resumes or closes the sale, or changes how its waiting room admits people.
pub async fn change(
    context: &Context,
    caller: Caller,
    audit: AuditContext,
    event_id: &str,
    request: SaleRequest,
) -> Result<SaleAnswer, Problem> {
    let audit_entry = |action: &str, about| audit.entry(context, action, about);
    let authorize = |record: &EventRecord| context.require(&caller, Task::Sale, record);
    change_sale(context, event_id, &request, authorize, audit_entry).await
}

/// Changes the sale of the event with the id `event`. `authorize` refuses callers who may not change this
/// event; `audit_entry` makes the audit log entry from an action and what it is about.
pub(crate) async fn change_sale(
    context: &Context,
    event: &str,
    request: &SaleRequest,
    authorize: impl Fn(&EventRecord) -> Result<(), Problem>,
    audit_entry: impl FnOnce(&str, String) -> AuditEntry,
) -> Result<SaleAnswer, Problem> {
    let event = base::events::parse_event_id(event)?;
    check_sale_request(request)?;
    let (action, change) = request.describe();
    let audit_entry = audit_entry(action, format!("{}{change}", text::id(event.0)));
    if request.action.as_deref() == Some("cancel") {
        authorize(&*context.event_to_change(event).await?)?;
        Box::pin(save_reason(context, event, read_reason(request)?, &audit_entry)).await?;
    }
    for _ in 0..ATTEMPTS_MAX {
        let record = context.event_to_change(event).await?;
        authorize(&record)?;
        let now = context.backend.now();
        let by_repair = context.is_paused_by_repair(&record);
        let mut rules = changed_rules(request, &record.plan.rules, by_repair, now)?;
        // A closed sale keeps its rules. Saving them ends the pause of its box office.
        let ends_repair = by_repair && request.action.as_deref() == Some("resume");
        if rules == record.plan.rules && !ends_repair {
            if matches!(request.action.as_deref(), Some("cancel" | RETRY_REFUNDS)) {
                let entry = AuditEntry {
                    action: RETRY_REFUNDS_AUDITED.to_owned(),
                    ..audit_entry
                };
                super::unfunded_refunds::repeat(context, event, entry).await?;
            }
            return Ok(answer(&rules, record.plan.version, now));
        }
        if request.verify_at_turn.is_some() {
            check_verification_at_turn(context, &rules, "verify_at_turn")?;
        }
        if request.admit_per_minute.is_some() {
            super::payment_rate::fit(context, event, record.organizer, &mut rules, "admit_per_minute")?;
        }
        let expected = record.plan.version;
        let command = CatalogueCommand::ChangeRules {
            event,
            expected,
            rules: Box::new(rules.clone()),
        };
        let committed = context
            .backend
            .propose_catalogue(audit_entry.clone(), command, context.config.limits.deadline)
            .await?;
        match committed.outcome {
            Ok(CatalogueAcceptance::EventSaved { version }) => {
                base::events::wait_until_installed(context, event, version).await;
                return Ok(answer(&rules, version, now));
            }
            Ok(_) => return Err(rejections::unexpected_acceptance()),
            // The next attempt starts from the version that won.
            Err(CatalogueRejection::VersionConflict { version }) => {
                base::events::wait_until_installed(context, event, version).await
            }
            Err(why) => return Err(rejections::catalogue(why)),
        }
    }
    Err(Problem::new(Code::VERSION_CONFLICT, "the event is being changed by others").retry_after_s(1))
}

/// Stores the reason before the cancellation, whose emails read it. An empty one removes that of an attempt that has
/// failed.
async fn save_reason(
    context: &Context,
    event: EventId,
    reason: String,
    audit_entry: &AuditEntry,
) -> Result<(), Problem> {
    let entry = AuditEntry {
        action: "event.change".to_owned(),
        ..audit_entry.clone()
    };
    let command = |record: &EventRecord| {
        if record.plan.rules.sale == Sale::Cancelled || record.details.cancel_reason == reason {
            return Ok(None);
        }
        let mut change = no_correction(record).change;
        change.details.cancel_reason.clone_from(&reason);
        Ok(Some(CatalogueCommand::ChangeDetails(Box::new(change))))
    };
    save(context, event, &entry, command).await.map(drop)
}

fn read_reason(request: &SaleRequest) -> Result<String, Problem> {
    let (given, max) = (request.reason.as_deref(), REASON_CHARS_MAX);
    lines(given.unwrap_or_default(), max).ok_or_else(|| Problem::invalid("reason", FieldCause::TextInvalid { max }))
}

/// Refuses verification at the turn, which `field` chooses, where it cannot work.
pub(crate) fn check_verification_at_turn(
    context: &Context,
    rules: &EventRules,
    field: &'static str,
) -> Result<(), Problem> {
    if !rules.verifies_at_turn() {
        return Ok(());
    }
    if !context.config.shop.sends_mail {
        let detail = "people could not get a code: see [mail] in the settings";
        return Err(Problem::field(field, detail));
    }
    Ok(())
}

pub(crate) fn check_sale_request(request: &SaleRequest) -> Result<(), Problem> {
    if request.action.is_none() && request.admit_per_minute.is_none() && request.verify_at_turn.is_none() {
        return Err(Problem::field(
            "action",
            "action, admit_per_minute or verify_at_turn is needed",
        ));
    }
    let known = ["open", "pause", "resume", "close", "cancel", RETRY_REFUNDS];
    if request.action.as_deref().is_some_and(|action| !known.contains(&action)) {
        return Err(Problem::field(
            "action",
            "open, pause, resume, close, cancel or retry_refunds",
        ));
    }
    if request.reason.is_some() && request.action.as_deref() != Some("cancel") {
        return Err(Problem::field("reason", "only with the action cancel"));
    }
    if request.action.as_deref() == Some(RETRY_REFUNDS)
        && (request.admit_per_minute.is_some() || request.verify_at_turn.is_some())
    {
        let detail = "retry_refunds cannot be combined with other fields";
        return Err(Problem::field("action", detail));
    }
    if request.admit_per_minute.is_some_and(|rate| rate > ADMIT_PER_MINUTE_MAX) {
        return Err(Problem::field(
            "admit_per_minute",
            format!("0 to {ADMIT_PER_MINUTE_MAX}"),
        ));
    }
    Ok(())
}

fn changed_rules(
    request: &SaleRequest,
    rules: &EventRules,
    by_repair: bool,
    now: Timestamp,
) -> Result<EventRules, Problem> {
    let mut rules = rules.clone();
    if let Some(action) = &request.action {
        rules.set_sale(next_state(&rules, action, by_repair, now)?, now);
    }
    let none = |field| Problem::new(Code::QUEUE_NONE, "this event has no waiting room").at(field);
    if let Some(rate) = request.admit_per_minute {
        let queue = rules.queue.as_mut();
        queue.ok_or_else(|| none("admit_per_minute"))?.admit_per_minute = rate;
    }
    if let Some(is_at_turn) = request.verify_at_turn {
        let queue = rules.queue.as_mut();
        queue.ok_or_else(|| none("verify_at_turn"))?.verify_at_turn = is_at_turn;
    }
    Ok(rules)
}

/// The state after an action. Repeating an action changes nothing; `Closed` and `Cancelled` are final.
///
/// `by_repair`: the repair of a shard has paused the event, whose sale may have been scheduled or closed.
#[doc(hidden)]
pub fn next_state(rules: &EventRules, action: &str, by_repair: bool, now: Timestamp) -> Result<Sale, Problem> {
    let illegal = |detail: &'static str| Err(Problem::new(Code::TRANSITION_ILLEGAL, detail).at("action"));
    let opened = match rules.sale {
        Sale::Scheduled => now >= rules.opens_at || now < rules.phases_until(),
        Sale::Open => true,
        Sale::Paused | Sale::Closed | Sale::Cancelled => false,
    };
    match (action, rules.sale) {
        (RETRY_REFUNDS, sale) => Ok(sale),
        ("cancel", _) | ("close", Sale::Cancelled) => Ok(Sale::Cancelled),
        ("close", _) => Ok(Sale::Closed),
        ("resume", Sale::Closed) if by_repair => Ok(Sale::Closed),
        (_, Sale::Closed | Sale::Cancelled) => illegal("a closed sale cannot be opened again"),
        ("open", _) => Ok(Sale::Open),
        ("resume", Sale::Paused) if by_repair && now < rules.opens_at => Ok(Sale::Scheduled),
        ("resume", Sale::Paused) => Ok(rules.unpaused_sale(now)),
        ("resume", sale) if opened => Ok(sale),
        ("pause", Sale::Paused) => Ok(Sale::Paused),
        ("pause", _) if opened => Ok(Sale::Paused),
        _ => illegal("the sale has not opened yet"),
    }
}

pub(crate) fn answer(rules: &EventRules, version: u64, now: Timestamp) -> SaleAnswer {
    SaleAnswer {
        sale: state(rules, now).into(),
        admit_per_minute: rules.queue.as_ref().map(|queue| queue.admit_per_minute),
        version,
    }
}
