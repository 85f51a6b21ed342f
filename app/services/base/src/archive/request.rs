//! Archiving and restoring on request. A request only records the first step, and waits for the worker. Callers
//! authorize it.

use std::time::Duration;

use api_types::problem::{Code, Problem};
use catalogue::archive::{ArchiveCommand, ArchiveStatus, ArchivedEvent};
use catalogue::backend::{Backend, BackendError, SYSTEM, catch_up_all, read_catalogue};
use catalogue::{AuditEntry, CatalogueCommand, CatalogueRejection};
use ledger::EventId;
use tokio::time::{Instant, sleep};

use super::policy::{check_finished, check_settled};
use crate::{Context, rejections};

/// Pause between two looks at an event that is being archived or restored.
const POLL: Duration = Duration::from_millis(10);

/// Archives an event. Returns `Archiving` if that takes longer than the request's deadline, otherwise `Archived`.
///
/// # Errors
/// `EVENT_IN_USE` with the reason why it cannot be archived yet. `NOT_READY` if the attempt has failed.
pub async fn request_archive(context: &Context, event: EventId, entry: AuditEntry) -> Result<ArchiveStatus, Problem> {
    let context = &context.live();
    let (backend, deadline) = (&*context.backend, context.config.limits.deadline);
    catch_up_all(backend, deadline).await?;
    if status(backend, event) == ArchiveStatus::Live {
        check_finished(&*context.event(event)?, backend.now())?;
        check_settled(context, event)?;
    }
    if status(backend, event) != ArchiveStatus::Archived {
        let command = CatalogueCommand::Archive(ArchiveCommand::Begin { event });
        let begun = backend.propose_catalogue(entry, command, deadline).await?;
        begun.outcome.map_err(rejections::catalogue)?;
    }
    match wait_while(backend, event, ArchiveStatus::Archiving, deadline).await? {
        ArchiveStatus::Archiving => Ok(ArchiveStatus::Archiving),
        ArchiveStatus::Archived | ArchiveStatus::Restoring => Ok(ArchiveStatus::Archived),
        ArchiveStatus::Live => {
            check_settled(context, event)?;
            let detail = "the event was not archived, usually because a node is down or a disk is full; the log of the system group's leader has the cause";
            Err(Problem::new(Code::NOT_READY, detail))
        }
    }
}

/// Restores an event. Returns `Restoring` if that takes longer than the request's deadline, otherwise `Live`.
///
/// # Errors
/// `EVENTS_MAX` if there is no room for it. `NOT_READY` while it is being archived.
pub async fn request_restore(context: &Context, event: EventId, entry: AuditEntry) -> Result<ArchiveStatus, Problem> {
    let context = &context.live();
    let (backend, deadline) = (&*context.backend, context.config.limits.deadline);
    let settled = wait_while(backend, event, ArchiveStatus::Archiving, deadline).await?;
    if settled == ArchiveStatus::Archiving {
        return Err(rejections::catalogue(CatalogueRejection::EventInTransit));
    }
    let Some(archived) = backend.archived_event(event) else {
        return context.event(event).map(|_| ArchiveStatus::Live);
    };
    let cause = RestoreCause::Request(entry);
    if bring_back(backend, &archived, cause, deadline).await? {
        Ok(ArchiveStatus::Live)
    } else {
        Ok(ArchiveStatus::Restoring)
    }
}

impl Context {
    /// Restores the archived event that this context shows. From then on it shows the live state.
    pub async fn leave_archive(&self, event: EventId) -> Result<(), Problem> {
        if !self.is_archive() {
            return Ok(());
        }
        let (live, deadline) = (self.live(), self.config.limits.deadline);
        if let Some(archived) = live.backend.archived_event(event)
            && !bring_back(&*live.backend, &archived, RestoreCause::Change, deadline).await?
        {
            return Err(BackendError::Restoring.into());
        }
        Ok(self.backend.catch_up(SYSTEM, deadline).await?)
    }
}

pub(super) enum RestoreCause {
    Request(AuditEntry),
    /// A command has to change the event.
    Change,
    /// The payment provider reports money that has moved.
    ProviderReport,
}

/// Has an event restored. Returns whether all local replicas show it as live within `deadline`.
pub(super) async fn bring_back(
    backend: &dyn Backend,
    archived: &ArchivedEvent,
    cause: RestoreCause,
    deadline: Duration,
) -> Result<bool, BackendError> {
    let event = archived.event;
    let command = CatalogueCommand::Archive(ArchiveCommand::BeginRestore {
        event,
        seal: archived.seal,
        ignores_caps: matches!(cause, RestoreCause::ProviderReport),
    });
    let begun = match cause {
        RestoreCause::Request(entry) => backend.propose_catalogue(entry, command, deadline),
        _ => backend.propose_own_change(command, deadline),
    };
    // After any other rejection the event has been restored meanwhile.
    if begun.await?.outcome == Err(CatalogueRejection::EventsMax) {
        return Err(BackendError::NoRoomToRestore);
    }
    if wait_while(backend, event, ArchiveStatus::Restoring, deadline).await? != ArchiveStatus::Live {
        return Ok(false);
    }
    catch_up_all(backend, deadline).await?;
    Ok(true)
}

fn status(backend: &dyn Backend, event: EventId) -> ArchiveStatus {
    read_catalogue(backend, |catalogue| catalogue.archive().status(event))
}

/// The event's status when it is no longer `passing`, or after `deadline`.
async fn wait_while(
    backend: &dyn Backend,
    event: EventId,
    passing: ArchiveStatus,
    deadline: Duration,
) -> Result<ArchiveStatus, BackendError> {
    let until = Instant::now() + deadline;
    backend.catch_up(SYSTEM, deadline).await?;
    while status(backend, event) == passing && Instant::now() < until {
        sleep(POLL).await;
    }
    Ok(status(backend, event))
}
