//! A waiting room as buyers see it: in a ledger, or in a copy without the roster (ADR 0100).

use super::{ClosedRoster, Draw, SavedWaitingRoom, WaitingRoom, WaitingRoomStatus};
use crate::events::{EventPlan, EventRules};
use crate::ids::Timestamp;

/// It has no method that needs the roster, which a [`RoomCopy`] lacks. See [`WaitingRoom`] for their meaning.
#[derive(Clone, Copy)]
pub struct RoomView<'a> {
    room: &'a WaitingRoom,
    joined: u64,
}

/// A waiting room that is kept up to date with images.
#[derive(Clone, Debug)]
pub struct RoomCopy {
    room: WaitingRoom,
    joined: u64,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RoomImage {
    /// With only the marks that the receiver lacks.
    pub saved: SavedWaitingRoom,
    pub joined: u64,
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

    /// Grows with each admission, and with each position that is passed over.
    pub fn progress(self) -> u64 {
        self.room.admission.progress()
    }

    /// For the entry that was verified late after `late` others: how many of those still wait, and when it was admitted.
    pub fn late_turn(self, late: u32) -> (u64, Option<Timestamp>) {
        let admission = &self.room.admission;
        let ahead = u64::from(late).saturating_sub(admission.calls.late_admitted);
        (ahead, admission.reached_late(late))
    }

    pub fn people_in_draw(self) -> Option<u64> {
        self.room.people_in_draw()
    }

    pub fn reached(self, position: u64) -> Option<Timestamp> {
        self.room.reached(position)
    }

    pub fn closed_roster(self) -> Option<&'a ClosedRoster> {
        self.room.closed_roster()
    }

    pub fn draw(self) -> Option<&'a Draw> {
        self.room.draw()
    }

    /// The image for a copy with this [`Self::progress`]: 0 without a copy.
    pub fn image(self, progress: u64) -> RoomImage {
        let marks = &self.room.admission.marks;
        let known = marks.partition_point(|mark| mark.progress() <= progress);
        RoomImage {
            saved: self.room.save_from_mark(known),
            joined: self.joined,
        }
    }
}

impl RoomCopy {
    /// `earlier` is the copy for whose progress the image was made. Its marks are never dropped, so it has to be replaced at times.
    pub fn new(plan: &EventPlan, image: RoomImage, earlier: Option<Self>) -> Self {
        let mut room = WaitingRoom::restore(plan, image.saved);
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
