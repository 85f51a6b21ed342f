//! The way into the archive: seal the event in each of its shards, store its file, record it in the catalogue, drop it
//! from the shards.
//!
//! Safety: a shard accepts a seal only when its messages about the event are acknowledged, and a message that arrives
//! breaks the seal. If all seals are intact after the last one was committed, no message is in flight, and the event
//! cannot change any more.

use std::time::Duration;

use after_sale::gate::imported_details::open_details;
use api_types::problem::{Code, Problem};
use base::archive::policy::check_settled;
use base::archive::{calculate, unreadable};
use base::metrics::Kind;
use base::{Context, rejections};
use bytes::Bytes;
use catalogue::archive::file::EventFile;
use catalogue::archive::{ArchiveCommand, ArchiveStatus, Contents, Overview};
use catalogue::backend::{SYSTEM, read_catalogue};
use catalogue::blobs::{BlobId, BlobKind, Copies};
use catalogue::{CatalogueAcceptance, CatalogueCommand, EventRecord, text};
use futures::future::try_join_all;
use ledger::archive::{ArchiveMark, MarkState};
use ledger::{Command, EventId, Ledger, Outcome, Rejection};

/// The limit of a log entry.
const COMMAND_BYTES_MAX: usize = 1 << 20;
/// For each proposal of a job.
pub(super) const DEADLINE: Duration = Duration::from_secs(10);

/// Archives an event that is due, unless something is still open.
pub(super) async fn begin(context: &Context, event: EventId) -> Result<(), Problem> {
    let (policy, now) = (context.config.archive, context.backend.now());
    let is_due = read_catalogue(&*context.backend, |catalogue| {
        let record = catalogue.event(event);
        record.is_some_and(|record| policy.is_due(catalogue, record, now))
    });
    if !is_due {
        return Ok(());
    }
    if let Err(problem) = check_settled(context, event) {
        let (event, why) = (text::id(event.0), problem.detail());
        tracing::info!(event, why, "a finished event is archived later");
        return Ok(());
    }
    let seal = change_catalogue(context, ArchiveCommand::Begin { event }).await?;
    archive(context, event, seal).await
}

/// Completes an attempt, or cancels it.
pub(super) async fn archive(context: &Context, event: EventId, seal: u64) -> Result<(), Problem> {
    let recorded = store_and_record(context, event, seal).await;
    if recorded.is_err() {
        // Without effect if the event was recorded after all.
        change_catalogue(context, ArchiveCommand::Cancel { event, seal }).await?;
    }
    settle(context, event, seal).await.and(recorded)
}

async fn store_and_record(context: &Context, event: EventId, seal: u64) -> Result<(), Problem> {
    let ignores_mail = !context.config.archive.delivers_mail;
    let command = Command::SealEvent {
        event,
        seal,
        ignores_mail,
    };
    for outcome in propose_in_shards(context, event, command).await? {
        outcome.map_err(rejections::problem)?;
    }
    let groups = context.shards_of(event)?.into_iter().chain([SYSTEM]);
    let caught_up: Vec<_> = groups.map(|it| context.backend.catch_up(it, DEADLINE)).collect();
    try_join_all(caught_up).await?;
    let (record, owned) = (context.event_or_phase(event)?, context.clone());
    let (file, contents) = calculate(move || encode(&owned, &record, seal)).await?;
    let blobs = context.backend.blobs();
    blobs.store(BlobKind::Archive, file, Copies::Three).await?;
    let (orders, contents) = (contents.orders, Box::new(contents));
    let command = ArchiveCommand::Record { event, seal, contents };
    change_catalogue(context, command).await?;
    tracing::info!(event = text::id(event.0), orders, "archived an event");
    let jobs = &context.metrics.archive_jobs;
    jobs.get_or_create(&Kind { kind: "archived" }).inc();
    Ok(())
}

/// The file of a sealed event. It is decoded again and compared with the replicas.
fn encode(context: &Context, record: &EventRecord, seal: u64) -> Result<(Bytes, Contents), Problem> {
    let event = record.plan.event;
    let state = MarkState::Sealed;
    let (own, mut shards) = (context.shards_of(event)?, Vec::new());
    for shard in context.router()?.shards() {
        if !own.contains(&shard) {
            shards.push(Ledger::new(shard).parts().collect());
            continue;
        }
        let parts = context.read(shard, |ledger, _| {
            let is_intact = ledger.archive_mark(event) == Some(ArchiveMark { seal, state });
            is_intact.then(|| ledger.event_parts(event)).flatten()
        })?;
        let changed = || Problem::new(Code::EVENT_IN_USE, "the event has changed meanwhile");
        shards.push(parts.ok_or_else(changed)?);
    }
    let bytes = EventFile::encode(record, seal, shards).map_err(unreadable)?;
    let file = EventFile::decode(bytes.clone()).map_err(unreadable)?;
    let figures = |ledger: &Ledger| {
        let orders = ledger.orders_of(event).count();
        (orders, ledger.counts(event), ledger.totals(event).cloned())
    };
    for slice in file.slices.iter().filter(|it| own.contains(&it.shard())) {
        check_restorable(slice, event, seal)?;
        let live = context.read(slice.shard(), |ledger, _| figures(ledger))?;
        if live != figures(slice) || file.record != *record {
            let detail = "the file differs from the event in memory";
            return Err(Problem::new(Code::INTERNAL, detail));
        }
    }
    let contents = contents(context, &file, BlobId::of(&bytes));
    Ok((bytes, contents))
}

/// Checks that a shard would take a slice back.
fn check_restorable(slice: &Ledger, event: EventId, seal: u64) -> Result<(), Problem> {
    if let Err(violation) = slice.check_invariants() {
        return Err(Problem::new(Code::INTERNAL, violation.to_string()));
    }
    let commands = proto::archive::restore_commands(slice, event, seal);
    let fits = |command| proto::encode_command(command).len() <= COMMAND_BYTES_MAX;
    let too_large = || Problem::new(Code::INTERNAL, "the event's plan is too large to restore");
    commands.iter().all(fits).then_some(()).ok_or_else(too_large)
}

fn contents(context: &Context, file: &EventFile, id: BlobId) -> Contents {
    let event = file.record.plan.event;
    let slices = file.slices.iter();
    let imported = slices.flat_map(|slice| slice.imported().of_event(event));
    let mut details = imported.filter_map(|known| open_details(context, &known.ticket.details));
    let has_details = details.any(|it| it.name.is_some() || it.seat.is_some());
    Contents {
        overview: Some(Overview::of(&file.record, &file.slices)),
        ..Contents::of(&file.slices, id, context.backend.now(), has_details)
    }
}

/// Drops an event from the shards if the catalogue has archived it with this seal, and unseals it if that attempt has
/// ended otherwise.
pub(super) async fn settle(context: &Context, event: EventId, seal: u64) -> Result<(), Problem> {
    context.backend.catch_up(SYSTEM, DEADLINE).await?;
    let (is_current, status) = read_catalogue(&*context.backend, |catalogue| {
        let archive = catalogue.archive();
        let is_archived = archive.event(event).is_some_and(|it| it.seal == seal);
        let is_current = is_archived || archive.sealing().any(|it| it == (event, seal));
        (is_current, archive.status(event))
    });
    let command = match (is_current, status) {
        (true, ArchiveStatus::Archived) => Command::DropEvent { event, seal },
        (true, _) => return Ok(()),
        (false, _) => Command::UnsealEvent { event, seal },
    };
    for outcome in propose_in_shards(context, event, command).await? {
        match outcome {
            // The seal is gone, usually because a restore has begun. Otherwise the shard may have more than the file,
            // and keeps it.
            Err(Rejection::SealStale) if is_current => {
                let command = ArchiveCommand::BeginRestore {
                    event,
                    seal,
                    ignores_caps: true,
                };
                return change_catalogue(context, command).await.map(drop);
            }
            Ok(_) | Err(Rejection::SealStale | Rejection::EventUnknown) => {}
            Err(rejection) => return Err(rejections::problem(rejection)),
        }
    }
    Ok(())
}

async fn propose_in_shards(context: &Context, event: EventId, command: Command) -> Result<Vec<Outcome>, Problem> {
    let propose = |shard| context.backend.propose(shard, command.clone(), DEADLINE);
    let proposals: Vec<_> = context.shards_of(event)?.into_iter().map(propose).collect();
    let committed = try_join_all(proposals).await?;
    Ok(committed.into_iter().map(|it| it.outcome).collect())
}

/// Returns the seal.
pub(super) async fn change_catalogue(context: &Context, command: ArchiveCommand) -> Result<u64, Problem> {
    let command = CatalogueCommand::Archive(command);
    let committed = context.backend.propose_own_change(command, DEADLINE);
    match committed.await?.outcome.map_err(rejections::catalogue)? {
        CatalogueAcceptance::ArchiveUpdated { seal } => Ok(seal),
        _ => Err(rejections::unexpected_acceptance()),
    }
}
