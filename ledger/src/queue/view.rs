//! A waiting room as buyers see it: in a ledger, or in a copy without the roster (ADR 0100).

use super::order::QueueOrder;
use super::{ClosedRoster, Draw, Entry, LostDraw, SavedWaitingRoom, WaitingRoom, WaitingRoomStatus};
use crate::events::{EventPlan, EventRules};
use crate::ids::Timestamp;

/// A read-only view of a [`WaitingRoom`] or of a [`RoomCopy`]. It offers only the queries that do not need the roster,
/// because a copy has no roster.
#[derive(Clone, Copy)]
pub struct RoomView<'a> {
    room: &'a WaitingRoom,
    joined: u64,
}

/// A read-only copy of a waiting room without its roster. It is kept up to date with [`RoomImage`]s from the shard.
#[derive(Clone, Debug)]
pub struct RoomCopy {
    room: WaitingRoom,
    joined: u64,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RoomImage {
    /// The state of the waiting room, without its roster. The history of the admission cursor is limited to the entries
    /// that the copy which requested this update does not have yet.
    pub saved: SavedWaitingRoom,
    pub joined: u64,
    /// The bitmap of the drawn positions whose entries are moved to the end. Empty if there are none, or if the copy
    /// has the draw.
    pub moved: Vec<u64>,
}

impl WaitingRoom {
    pub fn view(&self) -> RoomView<'_> {
        let joined = self.joined();
        RoomView { room: self, joined }
    }
}

impl<'a> RoomView<'a> {
    pub fn status(self, rules: &EventRules) -> WaitingRoomStatus {
        self.room.status_with(self.joined, rules)
    }

    /// A number that tells how far the waiting room's admission has advanced. It grows with each admitted buyer and
    /// each skipped queue position. A node that keeps a copy of the waiting room sends this number when it asks for an
    /// update, so that it gets only the cursor positions that it lacks.
    pub fn progress(self) -> u64 {
        self.room.admission.progress()
    }

    /// The admission status of a buyer who verified their email address only after the admission cursor had skipped
    /// them. Such late buyers form a queue of their own, and `late` is this buyer's index in it. Returns how many late
    /// buyers still wait ahead, and the time of this buyer's admission (`None` while waiting), postponed as by
    /// [`Self::reached`].
    pub fn late_turn(self, late: u32, now: Timestamp) -> (u64, Option<Timestamp>) {
        let admission = &self.room.admission;
        let ahead = u64::from(late).saturating_sub(admission.calls.late_admitted);
        let at = admission.reached_late(late);
        (ahead, at.map(|at| self.room.clock.to_ledger_time(at, now)))
    }

    pub fn people_in_draw(self) -> Option<u64> {
        self.room.people_in_draw()
    }

    /// See [`WaitingRoom::reached`].
    pub fn reached(self, position: u64, now: Timestamp) -> Option<Timestamp> {
        self.room.reached(position, now)
    }

    /// Whether a pause has stopped the clock of the turns.
    pub fn is_stopped(self) -> bool {
        self.room.is_stopped()
    }

    pub fn closed_roster(self) -> Option<&'a ClosedRoster> {
        self.room.closed_roster()
    }

    pub fn draw(self) -> Option<&'a Draw> {
        self.room.draw()
    }

    pub fn has_lost(self, entry: Entry) -> bool {
        self.room.has_lost(entry)
    }

    pub fn lost_draw(self) -> Option<LostDraw> {
        self.room.lost_draw()
    }

    /// The data that brings a copy of the waiting room up to date. `progress` is the copy's [`Self::progress`], or 0 if
    /// there is no copy yet. `has_draw` says whether the copy has the draw.
    pub fn image(self, progress: u64, has_draw: bool) -> RoomImage {
        let marks = &self.room.admission.marks;
        let known = marks.partition_point(|mark| mark.progress() <= progress);
        let draw = self.draw().filter(|_| !has_draw);
        RoomImage {
            saved: self.room.save_from_mark(known),
            joined: self.joined,
            moved: draw.map(|draw| draw.order.moved()).unwrap_or_default(),
        }
    }
}

impl RoomCopy {
    /// Builds a read-only copy of a waiting room from the update `image`. `earlier` is the previous copy, if there is
    /// one, and its history of cursor positions is carried over. That history grows with each update, so the caller has
    /// to limit its memory by occasionally starting again without a previous copy.
    pub fn new(plan: &EventPlan, image: RoomImage, earlier: Option<Self>) -> Self {
        let mut room = WaitingRoom::restore(plan, image.saved);
        if let Some(draw) = &mut room.draw {
            let known = earlier.as_ref().and_then(|it| it.room.draw.as_ref());
            draw.order = match known.filter(|known| known.seed == draw.seed) {
                Some(known) => known.order.clone(),
                None => QueueOrder::with_moved(&draw.seed, draw.people, &image.moved),
            };
        }
        if let Some(earlier) = earlier {
            let mut marks = earlier.room.admission.marks;
            marks.append(&mut room.admission.marks);
            room.admission.marks = marks;
        }
        let joined = image.joined;
        Self { room, joined }
    }

    pub fn view(&self) -> RoomView<'_> {
        let (room, joined) = (&self.room, self.joined);
        RoomView { room, joined }
    }
}
