//! The tables for archiving events, for purchase limits and transactions that span shards, and for messages between
//! shards.

use std::collections::VecDeque;

use super::Ledger;
use super::table::{Restored, Scope, Table, add_all, chunks, no_parts};
use crate::archive::ArchiveMark;
use crate::digest::Digest;
use crate::ids::{EventId, ShardId, Timestamp};
use crate::messages::{Message, Outbox};
use crate::part::{OutboxPart, PART_ENTRIES_MAX, Part, RestoreError, RestoreEvent};
use crate::quotas::{Claimant, Counter};
use crate::shard_generation;
use crate::transactions::{Decided, Pending, Prepared, Transactions};

pub(super) const ARCHIVE: Table = Table {
    save: |ledger| {
        let archive = &ledger.archive;
        let marks = chunks(archive.marks(), Part::ArchiveMarks);
        let drops = (archive.drops > 0).then_some(Part::Drops(archive.drops));
        let staged = archive.staged.values().flatten();
        let staged = staged.map(|piece| Part::StagedPiece(Box::new(piece.clone())));
        Box::new(marks.chain(drops).chain(staged))
    },
    digest: |ledger, digest| {
        let archive = Some(&ledger.archive).filter(|it| !it.is_unused());
        digest.put_unless_empty("archive", archive);
    },
    scope: Scope::Shard,
    close: None,
    dry_run: None,
    rewind: None,
    // The repair of the seats has put their deadlines back into the due index.
    repair: Some(|ledger, _| {
        for event in ledger.archive.sealed().clone() {
            ledger.suspend_deadlines(event);
        }
    }),
};

pub(super) fn restore_marks(ledger: &mut Ledger, marks: Vec<(EventId, ArchiveMark)>) -> Restored {
    add_all(marks, |(event, mark)| ledger.archive.set_mark(event, mark))
}

pub(super) fn restore_drops(ledger: &mut Ledger, drops: u64) -> Restored {
    ledger.archive.drops = drops;
    Ok(())
}

#[expect(clippy::boxed_local, reason = "the content of its part")]
pub(super) fn restore_staged_piece(ledger: &mut Ledger, piece: Box<RestoreEvent>) -> Restored {
    let staged = ledger.archive.staged.entry(piece.event).or_default();
    staged.push(*piece);
    Ok(())
}

pub(super) const QUOTAS: Table = Table {
    save: |Ledger { quotas, .. }| {
        Box::new(chunks(quotas.homes(), Part::Homes).chain(chunks(quotas.counts(), Part::Counts)))
    },
    digest: |Ledger { quotas, .. }, digest| {
        if quotas.homes().next().is_some() || quotas.counts().next().is_some() {
            digest.put_all("homes", quotas.homes());
            digest.put_all("counts", quotas.counts());
        }
    },
    scope: Scope::Archived {
        slice: |Ledger { quotas, .. }, slice| {
            let homes = chunks(quotas.homes_of(slice.event), Part::Homes);
            Box::new(homes.chain(chunks(quotas.counts_of(slice.event), Part::Counts)))
        },
        drop: |ledger, slice| ledger.quotas.forget_event(slice.event),
    },
    close: None,
    dry_run: None,
    rewind: None,
    // `repair/counters.rs` compares them with those of the other shards.
    repair: None,
};

pub(super) fn restore_homes(ledger: &mut Ledger, homes: Vec<(EventId, Claimant, ShardId)>) -> Restored {
    add_all(homes, |(event, claimant, home)| {
        ledger.quotas.set_home(event, claimant, home);
    })
}

pub(super) fn restore_counts(ledger: &mut Ledger, counts: Vec<(EventId, Counter, ShardId, u32)>) -> Restored {
    add_all(counts, |(event, counter, shard, count)| {
        ledger.quotas.change_count(event, (counter, shard), |_| count);
    })
}

pub(super) const TRANSACTIONS: Table = Table {
    save: |ledger| {
        let all = &ledger.transactions;
        let last = (all.last > 0).then_some(Part::LastTransaction(all.last));
        let pending = chunks(all.pending.values().cloned(), Part::Pending);
        let prepared = chunks(all.prepared.values().cloned(), Part::Prepared);
        let decided = chunks(all.decided.values().cloned(), Part::Decided);
        let lists = pending.chain(prepared).chain(decided);
        Box::new(last.into_iter().chain(lists))
    },
    digest: digest_transactions,
    scope: Scope::Shard,
    close: None,
    dry_run: None,
    rewind: Some(|ledger, rewind| ledger.transactions.rewind(rewind)),
    repair: Some(|ledger, generation| {
        // They may have been committed, so they are not aborted. `repair/messages.rs` decides about their steps.
        ledger.transactions.pending.clear();
        ledger.transactions.subjects.clear();
        ledger.transactions.last = shard_generation::base(generation);
    }),
};

fn digest_transactions(ledger: &Ledger, digest: &mut Digest) {
    let Transactions {
        last,
        pending,
        prepared,
        decided,
        // Two indexes, and what is empty between commands.
        subjects: _,
        locks: _,
        run: _,
    } = &ledger.transactions;
    if *last > 0 || !prepared.is_empty() {
        digest.put_u64(*last);
        digest.put_all("pending", pending.values());
        digest.put_all("prepared", prepared.values());
        digest.put_all("decided", decided.values());
    }
}

pub(super) fn restore_last_transaction(ledger: &mut Ledger, last: u64) -> Restored {
    ledger.transactions.last = last;
    Ok(())
}

pub(super) fn restore_pending(ledger: &mut Ledger, all: Vec<Pending>) -> Restored {
    add_all(all, |it| ledger.transactions.add_pending(it))
}

pub(super) fn restore_prepared(ledger: &mut Ledger, all: Vec<Prepared>) -> Restored {
    add_all(all, |it| ledger.transactions.add_prepared(it))
}

pub(super) fn restore_decided(ledger: &mut Ledger, all: Vec<Decided>) -> Restored {
    let by_number = all.into_iter().map(|it| (it.number, it));
    ledger.transactions.decided.extend(by_number);
    Ok(())
}

pub(super) const CLOSED_SINCE: Table = Table {
    save: |ledger| Box::new(ledger.closed_since.map(Part::ClosedSince).into_iter()),
    digest: |ledger, digest| digest.put_unless_empty("closed since", ledger.closed_since),
    scope: Scope::Shard,
    close: None,
    dry_run: None,
    rewind: None,
    repair: Some(|ledger, _| _ = ledger.closed_since.get_or_insert(ledger.clock.now)),
};

pub(super) fn restore_closed_since(ledger: &mut Ledger, since: Timestamp) -> Restored {
    ledger.closed_since = Some(since);
    Ok(())
}

/// A shard's record of its restores and repairs. The methods that use it are in `rollbacks.rs`.
#[derive(Clone, Debug, Default)]
pub(crate) struct Rollbacks {
    /// Number of series (ranges of ticket code revisions) that restores from backups have skipped. The present series
    /// is this number plus the shard generation.
    pub(crate) skipped_series: u64,
    /// One entry for each repair of the shard, in ascending order. A repair can lose the newest facts of the change
    /// feed, and the entry is the number of the last fact that was kept.
    pub(crate) last_facts: Vec<u64>,
    /// The number that identifies the latest restore or repair ([`Rollback::mark`](crate::queue::Rollback::mark)); 0 if
    /// there was none.
    pub(crate) mark: u16,
}

pub(super) const ROLLBACKS: Table = Table {
    save: |ledger| {
        let skipped = Some(ledger.rollbacks.skipped_series).filter(|it| *it > 0);
        let last_facts = chunks(ledger.rollbacks.last_facts.clone(), Part::LastFacts);
        let skipped = skipped.map(Part::SkippedSeries).into_iter();
        let mark = ledger.rollback_mark().map(Part::RollbackMark);
        Box::new(skipped.chain(last_facts).chain(mark))
    },
    digest: |ledger, digest| {
        let skipped = Some(ledger.rollbacks.skipped_series).filter(|it| *it > 0);
        digest.put_unless_empty("skipped series", skipped);
        digest.put_unless_empty("last facts", &ledger.rollbacks.last_facts);
        digest.put_unless_empty("rollback mark", ledger.rollback_mark());
    },
    scope: Scope::Shard,
    close: None,
    dry_run: None,
    rewind: None,
    // `begin_generation` records the last fact before it renumbers the feed.
    repair: Some(|ledger, generation| ledger.begin_mark(generation.into())),
};

pub(super) fn restore_skipped_series(ledger: &mut Ledger, skipped: u64) -> Restored {
    ledger.rollbacks.skipped_series = skipped;
    Ok(())
}

pub(super) fn restore_rollback_mark(ledger: &mut Ledger, mark: u16) -> Restored {
    ledger.rollbacks.mark = mark;
    Ok(())
}

pub(super) fn restore_last_facts(ledger: &mut Ledger, numbers: Vec<u64>) -> Restored {
    ledger.rollbacks.last_facts.extend(numbers);
    Ok(())
}

pub(super) const OUTBOXES: Table = Table {
    save: |ledger| {
        let outboxes = ledger.outboxes.iter();
        Box::new(outboxes.flat_map(|(to, outbox)| outbox_parts(to, outbox)))
    },
    digest: |ledger, digest| digest.put_all("outboxes", ledger.outboxes.iter()),
    scope: Scope::Shard,
    close: None,
    dry_run: None,
    rewind: None,
    repair: Some(renumber_own_messages),
};

/// Splits an outbox into parts of a snapshot. An empty outbox has one part as well, which keeps its next message
/// number.
fn outbox_parts(to: ShardId, outbox: &Outbox) -> impl Iterator<Item = Part> + '_ {
    let mut next = Some(outbox.first());
    std::iter::from_fn(move || {
        let (first, messages) = outbox.from(next?, PART_ENTRIES_MAX);
        let messages: Vec<Message> = messages.cloned().collect();
        let through = first + messages.len() as u64;
        next = (through < outbox.next()).then_some(through);
        Some(Part::Outbox(OutboxPart { to, first, messages }))
    })
}

/// Renumbers the messages that a shard sends to itself, after a repair has started a new shard generation. The new
/// numbers lie in the range of the new generation, so that messages from a replica of the old generation are no longer
/// accepted. No pending message is lost.
fn renumber_own_messages(ledger: &mut Ledger, generation: u8) {
    let (own, epoch) = (ledger.shard, 2 * generation);
    let received = ledger.inboxes.last(own);
    let rebased = shard_generation::rebase(received, epoch);
    ledger.inboxes.restore(own, rebased);
    ledger.outboxes.restart(own, epoch, received, |_| true);
}

pub(super) fn restore_outbox(ledger: &mut Ledger, part: OutboxPart) -> Restored {
    let (to, first, outboxes) = (part.to, part.first, &mut ledger.outboxes);
    match outboxes.get(to) {
        None => outboxes.restore(to, Outbox::restored(first, VecDeque::from(part.messages))),
        Some(outbox) if outbox.next() == first => {
            for message in part.messages {
                outboxes.send(to, message);
            }
        }
        Some(_) => return Err(RestoreError::Outbox { to, first }),
    }
    Ok(())
}

/// The table of inboxes. It writes no snapshot parts of its own, because the snapshot's head contains the inboxes. It
/// has no repair function either, because the table of outboxes also repairs the inboxes.
pub(super) const INBOXES: Table = Table {
    save: no_parts,
    digest: |ledger, digest| digest.put_all("inboxes", ledger.inboxes.iter()),
    scope: Scope::Shard,
    close: None,
    dry_run: None,
    rewind: None,
    repair: None,
};
