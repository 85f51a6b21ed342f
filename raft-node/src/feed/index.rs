//! Index of the facts that a replica has: segments, the tail, and the gaps between them. It does no I/O.

use std::collections::BTreeMap;
use std::ops::Range;
use std::sync::Arc;

use super::segment::SegmentName;
use super::{Facts, FeedError, FeedStatus};

pub(super) struct Index {
    /// By the number of their first fact. They do not overlap.
    segments: BTreeMap<u64, SegmentName>,
    /// The entries of those segments that are not durable yet.
    unwritten: BTreeMap<u64, Arc<[Facts]>>,
    cleanup: Cleanup,
    /// The first kept fact as the disk states it.
    stored_first: u64,
    /// The newest entries, which end at `end`.
    tail: Vec<Facts>,
    tail_bytes: usize,
    /// Number of the next fact.
    end: u64,
    /// Time of the newest fact.
    newest_ms: u64,
    /// Facts that have expired or were given up. The ranges lie in gaps, and do not overlap.
    lost: Vec<Range<u64>>,
    damaged: u64,
    pub(super) awaits_import: bool,
    /// No fact is read, because the replica is quarantined.
    pub(super) is_hidden: bool,
}

/// Changes of files that follow from changes of the index.
#[derive(Default)]
pub(super) struct Cleanup {
    /// The first kept fact, if it has changed.
    pub(super) first: Option<u64>,
    pub(super) expired: Vec<SegmentName>,
    pub(super) damaged: Vec<SegmentName>,
}

pub(super) enum Location<'a> {
    Memory(&'a [Facts]),
    File(SegmentName),
}

impl Index {
    pub(super) fn new(awaits_import: bool) -> Self {
        Self {
            segments: BTreeMap::new(),
            unwritten: BTreeMap::new(),
            cleanup: Cleanup::default(),
            stored_first: 1,
            tail: Vec::new(),
            tail_bytes: 0,
            end: 1,
            newest_ms: 0,
            lost: Vec::new(),
            damaged: 0,
            awaits_import,
            is_hidden: false,
        }
    }

    pub(super) fn end(&self) -> u64 {
        self.end
    }

    pub(super) fn range(&self) -> Range<u64> {
        self.first()..self.end
    }

    /// The oldest fact that is not lost.
    fn first(&self) -> u64 {
        let oldest = self.lost.iter().find(|lost| lost.start == 1);
        oldest.map_or(1, |lost| lost.end)
    }

    /// Gives up the facts before `first` again, as far as no segment has them.
    pub(super) fn restore_first(&mut self, first: u64) {
        self.stored_first = first;
        let present = self.segments.keys().next().copied().unwrap_or(self.end);
        self.mark_lost(1..first.min(present));
    }

    pub(super) fn tail_bytes(&self) -> usize {
        self.tail_bytes
    }

    pub(super) fn status(&self) -> FeedStatus {
        let gaps = self.gaps().into_iter().filter(|gap| !self.is_lost(gap));
        FeedStatus {
            first: self.first(),
            end: self.end,
            missing: gaps.map(|gap| gap.end - gap.start).sum(),
            bytes: self.bytes(),
            damaged: self.damaged,
        }
    }

    pub(super) fn bytes(&self) -> u64 {
        self.segments.values().map(|name| name.bytes).sum()
    }

    pub(super) fn unwritten_bytes(&self) -> usize {
        let names = self.unwritten.keys().filter_map(|first| self.segments.get(first));
        names.map(|name| name.bytes as usize).sum()
    }

    fn tail_first(&self) -> u64 {
        self.tail.first().map_or(self.end, |facts| facts.first)
    }

    pub(super) fn locate(&self, number: u64) -> Result<Location<'_>, FeedError> {
        if self.is_hidden {
            return Err(FeedError::Unavailable);
        }
        if number >= self.tail_first() {
            let has_it = number < self.end;
            return Ok(Location::Memory(if has_it { &self.tail } else { &[] }));
        }
        let before = self.segments.range(..=number).next_back();
        match before.filter(|(_, name)| number < name.end) {
            Some((first, name)) => Ok(match self.unwritten.get(first) {
                Some(entries) => Location::Memory(entries),
                None => Location::File(*name),
            }),
            None => Err(match self.lost.iter().find(|lost| lost.contains(&number)) {
                Some(lost) => FeedError::Gone { first: lost.end },
                None => FeedError::Unavailable,
            }),
        }
    }

    /// Newest first.
    pub(super) fn gaps(&self) -> Vec<Range<u64>> {
        let mut gaps = Vec::new();
        let mut next = self.tail_first();
        for name in self.segments.values().rev() {
            gaps.extend((name.end < next).then_some(name.end..next));
            next = name.first;
        }
        gaps.extend((1 < next).then_some(1..next));
        gaps
    }

    pub(super) fn is_lost(&self, gap: &Range<u64>) -> bool {
        self.lost.contains(gap)
    }

    /// Gives up a gap. Does nothing if a part of it has been filled meanwhile.
    pub(super) fn lose(&mut self, gap: &Range<u64>) {
        if self.gaps().contains(gap) {
            self.mark_lost(gap.clone());
        }
    }

    fn mark_lost(&mut self, facts: Range<u64>) {
        self.forget_losses(&facts);
        self.lost.extend((!facts.is_empty()).then_some(facts));
    }

    fn forget_losses(&mut self, facts: &Range<u64>) {
        self.lost
            .retain(|lost| lost.end <= facts.start || facts.end <= lost.start);
    }

    pub(super) fn add(&mut self, name: SegmentName, unwritten: Option<Arc<[Facts]>>) {
        self.segments.insert(name.first, name);
        self.unwritten.extend(unwritten.map(|entries| (name.first, entries)));
        if self.end <= name.end {
            (self.end, self.newest_ms) = (name.end, name.newest_ms);
        }
    }

    /// Adds a segment if it lies in a gap.
    pub(super) fn fill(&mut self, name: SegmentName, entries: Arc<[Facts]>) -> bool {
        let contains = |gap: &Range<u64>| gap.start <= name.first && name.end <= gap.end;
        if !self.gaps().iter().any(contains) {
            return false;
        }
        self.add(name, Some(entries));
        // The source may have the rest of a lost gap too.
        self.forget_losses(&(name.first..name.end));
        true
    }

    /// Facts that the feed has already are ignored: a snapshot of a release without a feed can lie inside a segment.
    pub(super) fn append(&mut self, facts: Facts) {
        if facts.first < self.end {
            return;
        }
        self.skip_to(facts.first);
        (self.end, self.newest_ms) = (facts.end(), facts.at_ms);
        self.tail_bytes += facts.size();
        self.tail.push(facts);
    }

    pub(super) fn skip_to(&mut self, end: u64) {
        if self.end < end {
            self.seal();
            self.end = end;
        }
    }

    /// Drops the facts from `end` on, with the whole segments that contain them. Returns these segments.
    pub(super) fn rewind(&mut self, end: u64) -> Vec<SegmentName> {
        let end = end.max(self.first());
        self.seal();
        let dropped = self.segments.values().filter(|name| name.end > end);
        let dropped: Vec<SegmentName> = dropped.copied().collect();
        for name in &dropped {
            self.segments.remove(&name.first);
            self.unwritten.remove(&name.first);
        }
        self.lost.retain(|lost| lost.end <= end);
        self.end = self.end.min(end);
        dropped
    }

    pub(super) fn seal(&mut self) {
        if let Some(name) = SegmentName::of(&self.tail) {
            let entries = self.tail.drain(..).collect();
            self.tail_bytes = 0;
            self.add(name, Some(entries));
        }
    }

    pub(super) fn first_unwritten(&self) -> Option<(SegmentName, Arc<[Facts]>)> {
        let (first, entries) = self.unwritten.first_key_value()?;
        Some((*self.segments.get(first)?, entries.clone()))
    }

    pub(super) fn mark_written(&mut self, name: SegmentName) {
        self.unwritten.remove(&name.first);
    }

    pub(super) fn is_durable(&self, name: SegmentName) -> bool {
        self.segments.get(&name.first) == Some(&name) && !self.unwritten.contains_key(&name.first)
    }

    /// Oldest first.
    pub(super) fn durable_segments(&self) -> impl Iterator<Item = SegmentName> {
        let names = self.segments.values().copied();
        names.filter(|name| self.is_durable(*name))
    }

    /// Removes a damaged segment. Returns false if it was removed before.
    pub(super) fn discard(&mut self, name: SegmentName) -> bool {
        if !self.is_durable(name) {
            return false;
        }
        self.segments.remove(&name.first);
        self.cleanup.damaged.push(name);
        self.damaged += 1;
        true
    }

    pub(super) fn has_expired(&self, at_ms: u64, keep_ms: u64) -> bool {
        at_ms.saturating_add(keep_ms) < self.newest_ms
    }

    /// Removes the oldest segments while they have expired, or while all together are too large. The newest one stays.
    pub(super) fn expire(&mut self, keep_ms: u64, bytes_max: u64) {
        let mut bytes = self.bytes();
        while self.segments.len() > 1
            && let Some(oldest) = self.segments.values().next().copied()
            && (bytes > bytes_max || self.has_expired(oldest.newest_ms, keep_ms))
        {
            self.segments.remove(&oldest.first);
            if self.unwritten.remove(&oldest.first).is_none() {
                self.cleanup.expired.push(oldest);
            }
            bytes -= oldest.bytes;
            self.mark_lost(1..oldest.end);
        }
    }

    pub(super) fn take_cleanup(&mut self) -> Cleanup {
        let first = self.first();
        let is_changed = std::mem::replace(&mut self.stored_first, first) != first;
        Cleanup {
            first: is_changed.then_some(first),
            ..std::mem::take(&mut self.cleanup)
        }
    }
}
