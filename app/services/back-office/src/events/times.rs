//! The one list of the times in an event's details. Copies, changes of the start and postponements all move times
//! through it.

use api_types::events::TimeKind;
use catalogue::EventDetails;
use ledger::Timestamp;

/// Identifies one time of an event.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct TimeKey {
    pub kind: TimeKind,
    /// The index or number of the day, door, area, block, deadline, promo code or phase; 0 for a time of the whole
    /// event.
    pub owner: usize,
    /// The index of a tier in its area; otherwise 0.
    pub tier: usize,
}

impl TimeKey {
    pub fn new(kind: TimeKind, owner: usize) -> Self {
        let tier = 0;
        Self { kind, owner, tier }
    }

    /// The key as the API names it.
    pub fn id(self) -> String {
        format!("{:?}-{}-{}", self.kind, self.owner, self.tier)
    }
}

/// Calls `visit` with each time that is set, and with the name of its owner.
pub(crate) fn visit_times(details: &mut EventDetails, mut visit: impl FnMut(TimeKey, &str, &mut Timestamp)) {
    let mut visit = |key: TimeKey, name: &str, at: Option<&mut Timestamp>| {
        if let Some(at) = at {
            visit(key, name, at);
        }
    };
    let key = TimeKey::new;
    for (at, day) in details.days.iter_mut().enumerate() {
        let name = &day.name;
        visit(key(TimeKind::DayStarts, at), name, Some(&mut day.starts_at));
        visit(key(TimeKind::DayEnds, at), name, Some(&mut day.ends_at));
    }
    let end_of_rules = Some(&mut details.after_sale.ends_at).filter(|at| **at > Timestamp(0));
    for (kind, at) in [
        (TimeKind::Starts, details.starts_at.as_mut()),
        (TimeKind::Ends, details.ends_at.as_mut()),
        (TimeKind::DoorsOpen, details.doors_at.as_mut()),
        (TimeKind::SaleEnds, details.sale_ends_at.as_mut()),
        (TimeKind::TransfersEnd, end_of_rules),
        (TimeKind::ReturnsEnd, details.returns_end_at.as_mut()),
    ] {
        visit(key(kind, 0), "", at);
    }
    for (at, door) in details.doors.iter_mut().enumerate() {
        let name = &door.name;
        visit(key(TimeKind::DoorOpens, at), name, door.from.as_mut());
        visit(key(TimeKind::DoorCloses, at), name, door.until.as_mut());
    }
    for (owner, area) in details.areas.iter_mut().enumerate() {
        let name = &area.name;
        visit(key(TimeKind::AreaOpens, owner), name, area.opens_at.as_mut());
        for (tier, terms) in area.tiers.iter_mut().enumerate() {
            let (kind, name) = (TimeKind::TierEnds, format!("{name} – {}", terms.name));
            visit(TimeKey { kind, owner, tier }, &name, terms.until.as_mut());
        }
        visit(key(TimeKind::AreaEnds, owner), name, area.ends_at.as_mut());
    }
    for (at, block) in details.blocks.iter_mut().enumerate() {
        let release = block.release_at.as_mut();
        visit(key(TimeKind::BlockRelease, at), &block.name, release);
    }
    for (at, earlier) in details.earlier_deadlines.iter_mut().enumerate() {
        let end = earlier.end.as_mut();
        visit(key(TimeKind::EarlierReturnsEnd, at), "", end);
    }
}

/// Whether a time is a part of the sale period of an area.
pub(super) fn is_of_area(kind: TimeKind) -> bool {
    matches!(kind, TimeKind::AreaOpens | TimeKind::TierEnds | TimeKind::AreaEnds)
}
