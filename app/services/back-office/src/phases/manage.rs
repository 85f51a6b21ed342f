//! Creation, changes and deletion of phases.

use api_types::phases::{PhaseChange, PhaseRequest};
use api_types::problem::{Code, FieldCause, Problem};
use api_types::tours::{Access, PhaseView};
use base::auth::{AuditContext, Task};
use base::events::wait_until_installed;
use base::idempotency::RequestKey;
use base::identity::Caller;
use base::input::id_of_key;
use base::{Context, rejections, versions};
use catalogue::{
    AuditEntry, CatalogueCommand, CatalogueOutcome, CatalogueRejection, EventDetails, EventRecord, ListKind,
    PhaseAccess, text,
};
use ledger::events::{ALL_PERCENT, AfterSale, Ballot, EventPlan, EventRules, NEVER, Phase, QueueRules, Sale};
use ledger::limits::PHASES_PER_TOUR_MAX;
use ledger::{EventId, Timestamp};
use people::HouseId;
use sale::events::tour::Members;

use super::settings::{changed, within};
use super::tour::Tour;
use crate::events::change::{no_correction, save_known};
use crate::events::create::public_draw;
use crate::events::night::{begin_tour, tour_of};
use crate::events::production::catch_up;

/// Adds a phase to an event's tour. A repeated request with the same `key` returns the same phase.
pub async fn create(
    context: &Context,
    caller: Caller,
    audit: AuditContext,
    event_id: &str,
    key: RequestKey,
    request: PhaseRequest,
) -> Result<PhaseView, Problem> {
    let settings = first_settings(context, &request)?;
    let random = context.random_id();
    // Each further attempt follows a phase that another request has created.
    for _ in 0..=PHASES_PER_TOUR_MAX {
        let tour = Tour::authorized(context, &caller, Task::Sale, event_id).await?;
        let of_key = |key: &str| id_of_key("usher phase 1", tour.night.organizer, key);
        let event = EventId(key.key.as_deref().map_or(random, of_key));
        if context.backend.event(event).is_some() {
            return installed_view(context, event).await;
        }
        let blank = blank_phase(context, &tour, event, &request)?;
        let record = changed(context, &tour.members, &blank, &settings)?;
        let about = format!("{} {:?}", text::id(tour.night.plan.event.0), record.name);
        let entry = audit.entry(context, "phase.create", about);
        begin_tour(context, &audit, &tour.night).await?;
        match propose(context, entry, CatalogueCommand::CreateEvent(Box::new(record))).await? {
            Ok(_) => return installed_view(context, event).await,
            Err(CatalogueRejection::VersionConflict { .. }) => {}
            Err(why) => return Err(rejections::catalogue(why)),
        }
    }
    let detail = "the tour is being changed by others";
    Err(Problem::new(Code::VERSION_CONFLICT, detail).retry_after_s(1))
}

fn first_settings(context: &Context, request: &PhaseRequest) -> Result<PhaseChange, Problem> {
    let missing = |name: &str| Problem::invalid(name, FieldCause::Missing { name: name.to_owned() });
    match request.access {
        Access::SharedCode if request.code.is_none() => return Err(missing("code")),
        Access::GeneratedCodes if request.codes.is_none() => return Err(missing("codes")),
        _ => {}
    }
    if let Some(share) = request.share_percent {
        within("share_percent", share.into(), 1, u8::MAX.into())?;
    }
    if request.ballot.is_some() && !context.config.shop.sends_mail {
        let detail = "people could not be told the result: see [mail] in the settings";
        return Err(Problem::field("ballot", detail));
    }
    Ok(PhaseChange {
        expected_version: None,
        name: Some(request.name.clone()),
        opens_at: Some(request.opens_at.clone()),
        ends_at: request.ends_at.clone(),
        share_percent: request.share_percent,
        admit_per_minute: Some(request.admit_per_minute),
        verify_at_turn: Some(request.verify_at_turn),
        code: request.code.clone(),
        codes: request.codes,
        closes_at: request.ballot.as_ref().map(|it| it.closes_at.clone()),
        winners: request.ballot.as_ref().map(|it| it.winners),
        action: None,
    })
}

/// A phase with what never changes, and without settings.
fn blank_phase(context: &Context, tour: &Tour, event: EventId, request: &PhaseRequest) -> Result<EventRecord, Problem> {
    let is_free = |number: &u8| tour.members.terms().all(|(_, it)| it.number != *number);
    let number = (1..=PHASES_PER_TOUR_MAX).find(is_free).ok_or_else(|| {
        Problem::new(
            Code::TRANSITION_ILLEGAL,
            format!("a tour has at most {PHASES_PER_TOUR_MAX} phases"),
        )
    })?;
    let mut membership = tour_of(&tour.night);
    membership.phases_until = Timestamp(0);
    membership.phase = Some(Phase {
        number,
        ends_at: NEVER,
        share_percent: None,
        ceiling_percent: ALL_PERCENT,
        ballot: request.ballot.as_ref().map(|_| Ballot {
            closes_at: NEVER,
            winners: 0,
        }),
    });
    let shards = Vec::from_iter(membership.shards());
    let rules = EventRules {
        sale: Sale::Scheduled,
        opens_at: NEVER,
        queue: Some(QueueRules {
            admit_per_minute: 0,
            draw: public_draw(context, context.random_bytes()),
            verify_at_turn: false,
        }),
        waiting_room_shard: shards[usize::from(number) % shards.len()],
        tour: Some(membership),
        notice: 0,
        vouchers: Vec::new(),
        invoice_facts: 0,
        after_sale: AfterSale::default(),
        standby_sections: Vec::new(),
        bank_transfer: None,
        ..tour.night.plan.rules.clone()
    };
    let key = context.random_bytes();
    let list = |kind| PhaseAccess::List {
        kind,
        key,
        files: Vec::new(),
    };
    let access = match request.access {
        Access::Everybody => None,
        Access::SharedCode => Some(PhaseAccess::SharedCode(String::new())),
        Access::GeneratedCodes => Some(PhaseAccess::GeneratedCodes { key, count: 0 }),
        Access::ListedCodes => Some(list(ListKind::Codes)),
        Access::MemberNumbers => Some(list(ListKind::MemberNumbers)),
        Access::EmailAddresses => Some(list(ListKind::Emails)),
    };
    Ok(EventRecord {
        plan: EventPlan {
            event,
            version: 1,
            rules,
            sections: Vec::new(),
        },
        name: String::new(),
        venue: String::new(),
        section_names: Vec::new(),
        organizer: tour.night.organizer,
        created_at: context.backend.now(),
        details: EventDetails {
            access,
            ..EventDetails::default()
        },
        request_hash: Some(event.0),
    })
}

/// Changes, pauses, resumes or closes a phase.
pub async fn change(
    context: &Context,
    caller: Caller,
    audit: AuditContext,
    event_id: &str,
    number: &str,
    request: PhaseChange,
) -> Result<PhaseView, Problem> {
    let tour = Tour::authorized(context, &caller, Task::Sale, event_id).await?;
    let phase = tour.phase(number)?;
    let action = request.action.as_deref().map(|it| format!(" {it}"));
    let winners = request.winners.map(|it| format!(" {it} winners"));
    let what: String = action.into_iter().chain(winners).collect();
    let about = format!("{} {:?}{what}", text::id(tour.night.plan.event.0), phase.name);
    let entry = audit.entry(context, "phase.change", about);
    let change = |before: &EventRecord| {
        versions::require(request.expected_version, before.plan.version)?;
        changed(context, &Members::of(context, before), before, &request)
    };
    save_phase(context, phase.plan.event, &entry, change).await?;
    installed_view(context, phase.plan.event).await
}

/// Replaces the name, the details and the rules of a phase, starting from its latest version.
pub(super) async fn save_phase(
    context: &Context,
    phase: EventId,
    entry: &AuditEntry,
    change: impl Fn(&EventRecord) -> Result<EventRecord, Problem>,
) -> Result<u64, Problem> {
    let command = |before: &EventRecord| {
        let after = change(before)?;
        let correction = Box::new(no_correction(&after));
        Ok((after != *before).then_some(CatalogueCommand::CorrectEvent(correction)))
    };
    save_known(context, phase, entry, command).await
}

/// Deletes a phase that nobody has joined, with its lists.
pub async fn delete(
    context: &Context,
    caller: Caller,
    audit: AuditContext,
    event_id: &str,
    number: &str,
) -> Result<(), Problem> {
    let tour = Tour::authorized(context, &caller, Task::Sale, event_id).await?;
    let phase = tour.phase(number)?;
    let event = phase.plan.event;
    check_unjoined(context, phase).await?;
    let about = format!("{} {:?}", text::id(tour.night.plan.event.0), phase.name);
    let closing = audit.entry(context, "phase.change", format!("{about} close"));
    let entry = audit.entry(context, "phase.delete", about);
    let close = |before: &EventRecord| {
        let mut after = before.clone();
        after.plan.rules.sale = Sale::Closed;
        Ok(after)
    };
    let expected = save_phase(context, event, &closing, close).await?;
    // A shard removes only a phase that it knows to be closed.
    if context.event_or_phase(event)?.plan.version < expected || !context.backend.installed_everywhere(event) {
        return Err(Problem::new(
            Code::NOT_READY,
            "not every shard has closed the phase yet",
        ));
    }
    check_unjoined(context, phase).await?;
    let deleted = propose(
        context,
        entry.clone(),
        CatalogueCommand::DeleteEvent { event, expected },
    );
    deleted.await?.map_err(rejections::catalogue)?;
    for document in phase.details.documents() {
        let house = HouseId(phase.organizer);
        let released = propose(
            context,
            entry.clone(),
            CatalogueCommand::ReleaseDocument { document, house },
        );
        released.await?.map_err(rejections::catalogue)?;
    }
    wait_for_tour(context, &tour.night).await.map(drop)
}

async fn check_unjoined(context: &Context, phase: &EventRecord) -> Result<(), Problem> {
    let (rules, deadline) = (&phase.plan.rules, context.config.limits.deadline);
    context.backend.catch_up(rules.waiting_room_shard, deadline).await?;
    match context.read_room(phase, |room| room.status(rules).joined)? {
        (None | Some(0), _) => Ok(()),
        _ => Err(Problem::new(
            Code::EVENT_IN_USE,
            "people have joined this phase; close it instead",
        )),
    }
}

pub(super) async fn propose(
    context: &Context,
    entry: AuditEntry,
    command: CatalogueCommand,
) -> Result<CatalogueOutcome, Problem> {
    let deadline = context.config.limits.deadline;
    Ok(context
        .backend
        .propose_catalogue(entry, command, deadline)
        .await?
        .outcome)
}

/// Waits for the shards to install the rules that the members have derived from a change.
async fn wait_for_tour(context: &Context, member: &EventRecord) -> Result<Members, Problem> {
    catch_up(context).await?;
    let members = Members::of(context, member);
    let all = members.nights.iter().chain(&members.phases);
    let all = all.map(|it| wait_until_installed(context, it.plan.event, it.plan.version));
    futures::future::join_all(all).await;
    Ok(members)
}

async fn installed_view(context: &Context, phase: EventId) -> Result<PhaseView, Problem> {
    catch_up(context).await?;
    let record = context.event_or_phase(phase)?;
    let phases = wait_for_tour(context, &record).await?.view(context, &record)?.phases;
    let view = phases.into_iter().find(|it| it.phase_id == text::id(phase.0));
    view.ok_or_else(|| Problem::new(Code::NOT_FOUND, "no such phase"))
}
