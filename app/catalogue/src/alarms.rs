//! The replicated part of the list of the shop's problems: each node's latest report, and for each kind its beginning
//! and its latest email.
//!
//! A kind that returns within [`EPISODE_GAP_MS`] keeps its beginning, so the restart of a node, whose checks need a
//! moment, changes nothing.

use std::collections::{BTreeMap, BTreeSet};

use cluster::members::{NodeState, Registry};
use ledger::Timestamp;

pub use crate::alarm_kind::{AlarmKind, Severity};
use crate::{Catalogue, CatalogueAcceptance, CatalogueOutcome, CatalogueRejection};

pub const CAUSE_BYTES_MAX: usize = 600;
/// The causes of one kind in a node's report.
pub const CAUSES_MAX: usize = 4;
pub const EPISODE_GAP_MS: u64 = 3_600_000;
/// The least time between two emails about one kind.
pub const MAIL_GAP_MS: u64 = 86_400_000;
pub const REMINDER_MS: u64 = 7 * MAIL_GAP_MS;

/// One cause of a problem, as a node sees it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Alarm {
    pub kind: AlarmKind,
    /// An English sentence for operators, without secrets or personal data.
    pub cause: String,
}

impl Alarm {
    pub fn new(kind: AlarmKind, cause: impl Into<String>) -> Self {
        let cause = cause.into();
        Self { kind, cause }
    }

    /// The alarm about a check for `kind` that could not run.
    pub fn unchecked(kind: AlarmKind, why: &str) -> Self {
        let cause = format!("the check \"{}\" could not run: {why}", kind.name());
        Self::new(AlarmKind::Unchecked, cause)
    }
}

/// A node's alarms within the limits of a report.
pub fn bounded(alarms: &[Alarm]) -> Vec<Alarm> {
    let of_kind = |kind: &AlarmKind| {
        let kind = *kind;
        let causes = alarms.iter().filter(move |it| it.kind == kind);
        causes.take(CAUSES_MAX).map(move |it| {
            let end = it.cause.floor_char_boundary(CAUSE_BYTES_MAX);
            Alarm::new(kind, &it.cause[..end])
        })
    };
    AlarmKind::ALL.iter().flat_map(of_kind).collect()
}

/// The latest period in which any node has reported a kind.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Episode {
    pub kind: AlarmKind,
    pub since: Timestamp,
    /// `None` while it lasts.
    pub ended_at: Option<Timestamp>,
    /// The latest email about the kind, which may belong to an earlier episode.
    pub mailed_at: Option<Timestamp>,
}

impl Episode {
    /// Whether the admins should get an email now, if the problem exists.
    pub fn is_mail_due(&self, now: Timestamp) -> bool {
        let Some(mailed_at) = self.mailed_at else {
            return true;
        };
        // After a correction of the clock, the latest email can lie in the future.
        let age_ms = now.0.abs_diff(mailed_at.0);
        match (mailed_at < self.since, self.kind.severity()) {
            (true, _) => age_ms >= MAIL_GAP_MS,
            (false, Severity::Risk) => false,
            (false, _) => age_ms >= REMINDER_MS,
        }
    }
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct AlarmRecords {
    /// By registered node. No report is empty.
    pub(crate) reports: BTreeMap<u64, Vec<Alarm>>,
    pub(crate) episodes: BTreeMap<AlarmKind, Episode>,
}

impl AlarmRecords {
    pub fn report(&self, node: u64) -> &[Alarm] {
        self.reports.get(&node).map_or(&[], Vec::as_slice)
    }

    /// The episode of a kind that exists: the recorded one, or a new one that begins at `since`.
    pub fn episode(&self, kind: AlarmKind, since: Timestamp) -> Episode {
        let known = self.episodes.get(&kind);
        let goes_on = |it: &&Episode| {
            let ended_at = it.ended_at;
            ended_at.is_none_or(|end| since.0.abs_diff(end.0) < EPISODE_GAP_MS)
        };
        Episode {
            kind,
            since: known.filter(goes_on).map_or(since, |it| it.since),
            ended_at: None,
            mailed_at: known.and_then(|it| it.mailed_at),
        }
    }

    fn reported_kinds(&self) -> BTreeSet<AlarmKind> {
        self.reports.values().flatten().map(|it| it.kind).collect()
    }

    /// Ends the episodes that no node reports. Without a time, they end at their beginning.
    fn end_episodes(&mut self, at: Option<Timestamp>) {
        let reported = self.reported_kinds();
        let episodes = self.episodes.values_mut();
        for episode in episodes.filter(|it| !reported.contains(&it.kind)) {
            episode.ended_at.get_or_insert(at.unwrap_or(episode.since));
        }
    }

    pub(crate) fn drop_removed_nodes(&mut self, registry: &Registry) {
        self.reports.retain(|node, _| registry.node(*node).is_some());
        self.end_episodes(None);
    }

    /// Whether only registered nodes have reports, and exactly the reported kinds have an episode that lasts.
    pub(crate) fn is_consistent(&self, registry: &Registry) -> bool {
        let lasting = self.episodes.values().filter(|it| it.ended_at.is_none());
        let mut nodes = self.reports.keys();
        nodes.all(|node| registry.node(*node).is_some()) && lasting.map(|it| it.kind).eq(self.reported_kinds())
    }
}

impl Catalogue {
    pub fn alarms(&self) -> &AlarmRecords {
        &self.alarms
    }

    /// The alarms of all nodes that are not leaving, with the node of each.
    pub fn reported_alarms(&self) -> impl Iterator<Item = (u64, &Alarm)> {
        let nodes = self.registry.nodes();
        let staying = nodes.filter(|(_, record)| record.state != NodeState::Leaving);
        staying.flat_map(|(node, _)| self.alarms.report(node).iter().map(move |it| (node, it)))
    }

    pub(crate) fn report_alarms(&mut self, node: u64, alarms: &[Alarm], at: Timestamp) -> CatalogueOutcome {
        if self.registry.node(node).is_none() {
            return Err(CatalogueRejection::NodeUnknown);
        }
        let records = &mut self.alarms;
        for alarm in alarms {
            let episode = records.episode(alarm.kind, at);
            records.episodes.insert(alarm.kind, episode);
        }
        if alarms.is_empty() {
            records.reports.remove(&node);
        } else {
            records.reports.insert(node, bounded(alarms));
        };
        records.end_episodes(Some(at));
        Ok(CatalogueAcceptance::SettingsRecorded)
    }

    pub(crate) fn record_alarms_mailed(&mut self, kinds: &[AlarmKind], at: Timestamp) -> CatalogueOutcome {
        for &kind in kinds {
            // A node with a full disk sends its email before it can report.
            let unreported = Episode {
                kind,
                since: at,
                ended_at: Some(at),
                mailed_at: None,
            };
            let episode = self.alarms.episodes.entry(kind).or_insert(unreported);
            episode.mailed_at = Some(at);
        }
        Ok(CatalogueAcceptance::SettingsRecorded)
    }
}
