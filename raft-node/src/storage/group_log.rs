//! The structure of one group's log, independent of the disk: appending, truncating and purging.
//!
//! It is used three times, with different data per entry: for readers (payloads), for the writer (the segment
//! that contains the entry) and for recovery (both). All three follow the same rules, so they agree.
//!
//! Invariants: the items are the entries `first..first + items.len()`, without gaps; `last` is the last of
//! them, or the purge point when there are none; the purge point never decreases.

use std::collections::VecDeque;

use super::wal::record::{Checkpoint, EntryId, Vote};

/// One group's log. `T` is the data kept for each entry.
#[derive(Clone, Debug)]
pub(crate) struct GroupLog<T> {
    pub(crate) vote: Option<Vote>,
    /// The purge point: the last entry that was removed because a snapshot contains it.
    pub(crate) purged: Option<EntryId>,
    /// Up to here the group was known to have committed.
    pub(crate) committed: Option<EntryId>,
    pub(crate) last: Option<EntryId>,
    first: u64,
    items: VecDeque<T>,
}

/// An append that would leave a gap or overwrite an entry.
#[derive(Clone, Copy, Debug, thiserror::Error)]
#[error("entry {found} does not follow the log, which expects {expected}")]
pub(crate) struct OutOfOrder {
    pub(crate) expected: u64,
    pub(crate) found: u64,
}

impl<T> Default for GroupLog<T> {
    fn default() -> Self {
        Self {
            vote: None,
            purged: None,
            committed: None,
            last: None,
            first: 0,
            items: VecDeque::new(),
        }
    }
}

impl<T> GroupLog<T> {
    /// The log that a checkpoint describes, with `placeholder()` as the data of each entry.
    pub(crate) fn from_checkpoint(checkpoint: &Checkpoint, placeholder: impl Fn() -> T) -> Self {
        let count = checkpoint
            .last
            .map_or(0, |last| (last.index + 1).saturating_sub(checkpoint.first));
        Self {
            vote: checkpoint.vote,
            purged: checkpoint.purged,
            committed: checkpoint.committed,
            last: checkpoint.last,
            first: checkpoint.first,
            items: (0..count).map(|_| placeholder()).collect(),
        }
    }

    /// Everything about this log except its entries. A new segment begins with it, so that older segments can
    /// be deleted.
    pub(crate) fn checkpoint(&self) -> Checkpoint {
        Checkpoint {
            vote: self.vote,
            purged: self.purged,
            committed: self.committed,
            first: self.first,
            last: self.last,
        }
    }

    /// Index of the first entry; of the next one to come when there are none.
    pub(crate) fn first(&self) -> u64 {
        self.first
    }

    /// One past the index of the last entry.
    pub(crate) fn end(&self) -> u64 {
        self.first + self.items.len() as u64
    }

    /// Index and data of each entry, in order.
    pub(crate) fn items(&self) -> impl Iterator<Item = (u64, &T)> {
        (self.first..).zip(&self.items)
    }

    pub(crate) fn get(&self, index: u64) -> Option<&T> {
        let at = index.checked_sub(self.first)?;
        self.items.get(usize::try_from(at).ok()?)
    }

    pub(crate) fn get_mut(&mut self, index: u64) -> Option<&mut T> {
        let at = index.checked_sub(self.first)?;
        self.items.get_mut(usize::try_from(at).ok()?)
    }

    /// Adds an entry after the last one. The first entry of a log may have any index; after that there are no
    /// gaps.
    pub(crate) fn append(&mut self, id: EntryId, item: T) -> Result<(), OutOfOrder> {
        match self.last {
            Some(last) if id.index != last.index + 1 => {
                return Err(OutOfOrder {
                    expected: last.index + 1,
                    found: id.index,
                });
            }
            _ if self.items.is_empty() => self.first = id.index,
            _ => {}
        }
        self.items.push_back(item);
        self.last = Some(id);
        Ok(())
    }

    /// Removes and returns all entries after `after`.
    pub(crate) fn truncate_after(&mut self, after: Option<EntryId>) -> VecDeque<T> {
        let keep = after.map_or(0, |after| (after.index + 1).saturating_sub(self.first));
        let keep = usize::try_from(keep).unwrap_or(usize::MAX);
        if keep >= self.items.len() {
            return VecDeque::new();
        }
        let removed = self.items.split_off(keep);
        self.last = if self.items.is_empty() { self.purged } else { after };
        removed
    }

    /// Removes and returns all entries up to and including `upto`, and moves the purge point there.
    pub(crate) fn purge(&mut self, upto: EntryId) -> VecDeque<T> {
        if self.purged.is_some_and(|purged| purged.index >= upto.index) {
            return VecDeque::new();
        }
        let count = (upto.index + 1).saturating_sub(self.first);
        let count = usize::try_from(count).unwrap_or(usize::MAX).min(self.items.len());
        let rest = self.items.split_off(count);
        let removed = std::mem::replace(&mut self.items, rest);
        self.purged = Some(upto);
        self.first = upto.index + 1;
        if self.items.is_empty() {
            self.last = Some(upto);
        }
        removed
    }

    /// The same log with other data for each entry.
    pub(crate) fn map<U>(&self, change: impl FnMut(&T) -> U) -> GroupLog<U> {
        GroupLog {
            vote: self.vote,
            purged: self.purged,
            committed: self.committed,
            last: self.last,
            first: self.first,
            items: self.items.iter().map(change).collect(),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn id(term: u64, index: u64) -> EntryId {
        EntryId { term, index }
    }

    #[test]
    fn an_emptied_log_keeps_its_purge_point_and_accepts_only_the_next_entry() {
        let mut log = GroupLog::default();
        for index in 5..10 {
            log.append(id(1, index), index).unwrap();
        }
        assert_eq!(log.append(id(1, 11), 11).unwrap_err().expected, 10, "no gaps");
        assert_eq!(log.append(id(1, 9), 9).unwrap_err().expected, 10, "no overwriting");

        assert_eq!(log.purge(id(1, 6)), [5, 6]);
        assert!(log.purge(id(1, 5)).is_empty(), "the purge point never decreases");
        assert_eq!((log.first(), log.end(), log.get(7)), (7, 10, Some(&7)));

        assert!(
            log.truncate_after(Some(id(1, 20))).is_empty(),
            "there are no later entries"
        );
        assert_eq!(log.truncate_after(Some(id(1, 7))), [8, 9]);
        assert_eq!(log.last, Some(id(1, 7)));
        assert_eq!(log.truncate_after(Some(id(1, 6))), [7]);
        assert_eq!(log.last, Some(id(1, 6)));

        log.append(id(2, 7), 70).unwrap();
        assert_eq!(log.purge(id(3, 40)), [70], "a snapshot may reach beyond the log");
        assert_eq!((log.last, log.first(), log.end()), (Some(id(3, 40)), 41, 41));
    }
}
