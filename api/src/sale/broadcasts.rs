//! The broadcasts of seat map changes: one for each event that has open streams.
//!
//! Writing to thousands of streams at once would delay every other request of the node by the time that it takes. The
//! streams of an event are therefore divided into groups, which get an update one after the other, and [`Pace`] limits
//! how many streams of the whole node get one in a second.

use std::collections::hash_map::Entry;
use std::collections::{BTreeMap, HashMap};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::Duration;

use api_types::problem::Problem;
use bytes::Bytes;
use ledger::{EventId, SectionNo};
use tokio::sync::broadcast;
use tokio::time::{Instant, sleep_until};

/// Streams that get an update at the same time. Writing to them takes about a millisecond.
pub const GROUP_STREAMS_MAX: usize = 64;

/// Updates that a stream may be behind before it has to load the map again.
const UPDATES_BEHIND_MAX: usize = 16;

/// Mean time between two streams that get an update. Writing to one takes 10 to 20 µs, so that all streams together
/// take at most a fifth of a core.
const STREAM_INTERVAL: Duration = Duration::from_micros(100);

/// What is sent to the streams of an event.
#[derive(Clone)]
pub enum Update {
    /// Changes since the last comparison, as server-sent events: of the whole event, and of each section.
    Changes {
        all: Bytes,
        by_section: Arc<[(SectionNo, Bytes)]>,
    },
    /// A comment, which shows proxies and clients that an idle stream still works.
    KeepAlive,
}

/// The sections of an event at the last comparison, each as a `data` line that all streams share.
#[derive(Default)]
pub struct Snapshot(Mutex<BTreeMap<SectionNo, Bytes>>);

impl Snapshot {
    pub(super) fn lines(&self) -> MutexGuard<'_, BTreeMap<SectionNo, Bytes>> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

#[derive(Default)]
struct Broadcast {
    groups: Vec<broadcast::Sender<Update>>,
    snapshot: Arc<Snapshot>,
}

/// The broadcasts of all events that have open streams.
#[derive(Default)]
pub struct ChangeBroadcasts {
    by_event: Mutex<HashMap<EventId, Broadcast>>,
    pace: Pace,
}

impl ChangeBroadcasts {
    /// Subscribes to an event's updates. For the first subscriber, `start` starts the task that sends them, and
    /// that writes each change to the snapshot before it sends it.
    pub fn subscribe(
        &self,
        event: EventId,
        start: impl FnOnce(Arc<Snapshot>) -> Result<(), Problem>,
    ) -> Result<(broadcast::Receiver<Update>, Arc<Snapshot>), Problem> {
        let mut by_event = self.by_event();
        let Broadcast { groups, snapshot } = match by_event.entry(event) {
            Entry::Occupied(known) => known.into_mut(),
            Entry::Vacant(vacant) => {
                let new = Broadcast::default();
                start(new.snapshot.clone())?;
                vacant.insert(new)
            }
        };
        let has_room = |group: &&broadcast::Sender<_>| group.receiver_count() < GROUP_STREAMS_MAX;
        if let Some(group) = groups.iter().find(has_room) {
            return Ok((group.subscribe(), snapshot.clone()));
        }
        let (group, updates) = broadcast::channel(UPDATES_BEHIND_MAX);
        groups.push(group);
        Ok((updates, snapshot.clone()))
    }

    /// Sends an update to all streams of an event. Returns when the last group has got it: after a second if the node
    /// has ten thousand streams.
    pub async fn send(&self, event: EventId, update: Update) {
        let groups = self.by_event().get(&event).map(|it| it.groups.clone());
        for group in groups.unwrap_or_default() {
            self.pace.wait(group.receiver_count()).await;
            // Fails if all streams of the group have ended.
            let _ = group.send(update.clone());
        }
    }

    /// Removes an event's broadcast if it has no subscriber. That is decided under the lock, so that no
    /// stream can subscribe to a broadcast whose task is about to end.
    pub fn remove_if_unused(&self, event: EventId) -> bool {
        let mut by_event = self.by_event();
        let Some(Broadcast { groups, .. }) = by_event.get_mut(&event) else {
            return true;
        };
        groups.retain(|group| group.receiver_count() > 0);
        let unused = groups.is_empty();
        if unused {
            by_event.remove(&event);
        }
        unused
    }

    /// Ends all streams of an event.
    pub(crate) fn remove(&self, event: EventId) {
        self.by_event().remove(&event);
    }

    fn by_event(&self) -> MutexGuard<'_, HashMap<EventId, Broadcast>> {
        self.by_event.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

/// Limits the rate at which streams get updates, over all events.
#[derive(Default)]
struct Pace {
    /// When the next streams may get one.
    next: Mutex<Option<Instant>>,
}

impl Pace {
    /// Waits until this number of streams may get an update.
    async fn wait(&self, streams: usize) {
        let now = Instant::now();
        let at = {
            let mut next = self.next.lock().unwrap_or_else(PoisonError::into_inner);
            let at = next.map_or(now, |next| next.max(now));
            *next = Some(at + STREAM_INTERVAL * streams as u32);
            at
        };
        if at > now {
            sleep_until(at).await;
        }
    }
}
