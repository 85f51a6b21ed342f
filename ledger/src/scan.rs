//! Scans of tickets at the doors of an event.

use crate::ids::*;
use crate::limits::SCANS_PER_TICKET_MAX;
use crate::text::Text;

/// The id of a scan: 64 random bits chosen by the door. It only has to be unique among the scans of a ticket.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct ScanId(pub u64);

/// Index of a door in its event's [`doors`](crate::gate::EventDoors). The same door can have different indexes in
/// different shards.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct DoorNo(pub u8);

/// The content of [`Command::RecordScans`](crate::Command::RecordScans).
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct RecordScans {
    pub event: EventId,
    /// The door's name, as the organizer calls it.
    pub door: Text,
    /// Whether people who have left may come in again.
    pub re_entry: bool,
    pub scans: Vec<Scan>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Scan {
    pub id: ScanId,
    pub ticket: TicketId,
    /// Revision of the ticket that the scanned code names.
    pub revision: u16,
    pub action: ScanAction,
    /// The time of the scan, by the clock of the door.
    pub at: Timestamp,
    /// Whether the door's scanner was offline, and decided about the ticket without asking the server. The scan then
    /// only reports a decision that was already made.
    pub is_offline: bool,
    /// The event day to which this scan belongs, if the ticket admits its holder once a day. Earlier scans on other
    /// days are then ignored. This field is used from cluster version 6 on.
    pub period: Option<Period>,
}

/// The time span of one day of an event. Its bounds are compared in whole seconds, because the times of scans are
/// stored in seconds.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Period {
    pub from: Timestamp,
    /// The end of the period, exclusive.
    pub until: Timestamp,
}

impl Period {
    pub fn contains(self, at: Timestamp) -> bool {
        (self.from.0 / 1_000..self.until.0 / 1_000).contains(&(at.0 / 1_000))
    }

    /// The time within the period that is closest to `at`.
    pub fn nearest(self, at: Timestamp) -> Timestamp {
        if self.contains(at) {
            at
        } else {
            Timestamp(at.0.min(self.until.0.saturating_sub(1_000))).max(self.from)
        }
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum ScanAction {
    Entry,
    Exit,
    /// An earlier scan of the same ticket no longer counts.
    Undo(ScanId),
}

/// A ticket that another system has sold, as [`Command::ImportTickets`](crate::Command::ImportTickets) adds it.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct ImportedTicket {
    /// The id of the imported ticket. It is derived from the ticket's code, so importing the same ticket twice creates
    /// no duplicate.
    pub id: TicketId,
    /// The ticket's code, seat and holder, encrypted.
    pub details: Vec<u8>,
    /// Whether the other system has refunded or replaced the ticket.
    pub is_void: bool,
}

/// The passage of a ticket's holder through a door.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Movement {
    Entry,
    Exit,
    /// An offline scanner has let the holder in, although the ticket was already used or was not valid.
    Clash,
}

impl Movement {
    const ALL: [Self; 3] = [Self::Entry, Self::Exit, Self::Clash];

    /// The number under which the movement is stored. It must never change.
    pub const fn number(self) -> u8 {
        match self {
            Self::Entry => 0,
            Self::Exit => 1,
            Self::Clash => 2,
        }
    }

    pub fn from_number(number: u8) -> Option<Self> {
        Self::ALL.into_iter().find(|movement| movement.number() == number)
    }
}

/// A stored scan of a ticket at a door. A scan stays stored even if it is undone later.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct RecordedScan {
    pub id: ScanId,
    pub door: DoorNo,
    /// The time of the scan by the clock of the door, in seconds since the Unix epoch.
    pub at_s: u32,
    pub movement: Movement,
    pub is_undone: bool,
}

impl RecordedScan {
    pub fn at(&self) -> Timestamp {
        Timestamp(u64::from(self.at_s) * 1_000)
    }

    /// Whether the scan was made within `period`; always `true` for `None`.
    pub fn is_within(&self, period: Option<Period>) -> bool {
        period.is_none_or(|period| period.contains(self.at()))
    }

    pub(crate) fn is(&self, movement: Movement) -> bool {
        self.movement == movement && !self.is_undone
    }
}

/// Appends a scan to a ticket's list of scans. If the list is full, its second-oldest scan is dropped, so that the
/// ticket's first scan is always kept.
pub(crate) fn add_scan(scans: &mut Vec<RecordedScan>, scan: RecordedScan) {
    if scans.len() >= probes::limit(SCANS_PER_TICKET_MAX, 4) {
        scans.remove(1);
    }
    scans.push(scan);
}

/// The scan with which a ticket was first used to enter.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct FirstEntry {
    pub door: Text,
    pub at: Timestamp,
}

/// The answer to a [`Scan`]. A scan that is sent again gets the same answer.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum ScanResult {
    /// The ticket admits its holder.
    Admitted,
    Left,
    Undone,
    /// The ticket was used before.
    AlreadyIn(FirstEntry),
    /// A door without a connection has let a person in, although the ticket had already been used to enter.
    Clash(FirstEntry),
    /// The ticket was refunded, or its sale was revoked.
    Void,
    /// The scanned code is outdated: the ticket has a newer one.
    Renewed,
    /// The shard has no such ticket for this event.
    Unknown,
    /// The ticket was scanned for an exit, but its holder is not recorded as inside.
    NotInside,
}
