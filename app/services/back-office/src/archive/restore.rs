//! The way back from the archive: each shard of the event gets its slice through its log, and then the catalogue makes
//! the event live.

use std::sync::Arc;

use api_types::problem::{Code, Problem};
use base::archive::calculate;
use base::caches::archives::OpenArchive;
use base::metrics::Kind;
use base::{Context, rejections};
use catalogue::archive::{ArchiveCommand, ArchivedEvent};
use catalogue::text;
use futures::future::try_join_all;
use ledger::{Acceptance, Command, Rejection, ShardId};

use super::seal::{DEADLINE, change_catalogue};

/// Records that an event is to be restored. The caps do not apply, because it should never have left.
pub(super) async fn begin(context: &Context, archived: &ArchivedEvent) -> Result<(), Problem> {
    let command = ArchiveCommand::BeginRestore {
        event: archived.event,
        seal: archived.seal,
        ignores_caps: true,
    };
    change_catalogue(context, command).await?;
    Ok(())
}

pub(super) async fn restore(context: &Context, archived: &ArchivedEvent) -> Result<(), Problem> {
    let open = context.open_archive(archived).await?;
    let shards = archived.contents.shards.iter().copied();
    let shards: Vec<_> = shards.map(|it| restore_slice(context, &open, it)).collect();
    try_join_all(shards).await?;
    // The file is given up with the next command. A repair of a shard continues from this replica, so it must have the
    // event by then.
    for shard in &archived.contents.shards {
        context.backend.catch_up(*shard, DEADLINE).await?;
    }
    let command = ArchiveCommand::FinishRestore {
        seal: archived.seal,
        record: Box::new(open.file.record.clone()),
        at: context.backend.now(),
    };
    change_catalogue(context, command).await?;
    tracing::info!(event = text::id(archived.event.0), "restored an event");
    let jobs = &context.metrics.archive_jobs;
    jobs.get_or_create(&Kind { kind: "restored" }).inc();
    Ok(())
}

async fn restore_slice(context: &Context, open: &Arc<OpenArchive>, shard: ShardId) -> Result<(), Problem> {
    let (event, seal) = (open.record.plan.event, open.file.seal);
    let backend = &context.backend;
    // A shard that has not dropped the event yet never will after this.
    let unsealed = backend.propose(shard, Command::UnsealEvent { event, seal }, DEADLINE);
    match unsealed.await?.outcome {
        Ok(_) => return Ok(()),
        Err(Rejection::SealStale) => {}
        Err(rejection) => return Err(rejections::problem(rejection)),
    }
    // The shard follows the catalogue's version a moment later, and refuses a slice of a newer one.
    context.require_version(shard, open.version)?;
    let open = open.clone();
    let commands = calculate(move || {
        let missing = || Problem::new(Code::INTERNAL, "the file lacks a shard");
        let slice = open.file.slice(shard).ok_or_else(missing)?;
        Ok(proto::archive::restore_commands(slice, event, seal))
    });
    let commands = commands.await?;
    let (count, mut last) = (commands.len(), None);
    for command in commands {
        let committed = backend.propose(shard, command, DEADLINE).await?;
        last = Some(committed.outcome.map_err(rejections::problem)?);
    }
    match last {
        Some(Acceptance::EventRestoring { received }) if received as usize == count => Ok(()),
        _ => Err(rejections::unexpected_acceptance()),
    }
}
