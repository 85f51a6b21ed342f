//! Tours and their sale phases (ADR 0136).
//!
//! A tour is a set of events with the same [`Tour::id`]. Its *nights* have seats, and share the homes and limits of
//! buyers. A *phase* is an event without sections: its waiting room admits buyers to all nights. Every member is
//! installed in every shard of the tour.

use std::collections::{BTreeMap, BTreeSet};

use super::{EventPlan, EventRules};
use crate::ids::{EventId, ShardId, Timestamp};

/// A time that is never reached: the end of a sale or phase that has no end.
pub const NEVER: Timestamp = Timestamp(u64::MAX);

/// 100 percent: the sales limit that allows every seat of a section to be sold.
pub const ALL_PERCENT: u8 = 100;

/// An event's membership in a tour. A single event with phases is a tour of one night.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Tour {
    /// The id of the tour, which is that of its first night, even if that night is archived or deleted. Never changes.
    pub id: EventId,
    /// The shards from which the registrar of a buyer or a card is chosen. The registrar is the shard that records the
    /// home shard of that buyer or card.
    ///
    /// The list has one entry for each section of the tour's first night, namely the section's shard. Sections that
    /// were created as areas are left out. All events of the tour use the same list, and it never changes.
    pub registrars: Vec<ShardId>,
    /// If this event is a night of the tour: the time at which the tour's last sale phase ends. The night's own sale
    /// and waiting room do not open before that time. The catalogue computes the value.
    pub phases_until: Timestamp,
    /// If this event is a night of the tour: the time at which its online sale ends, or [`NEVER`]. After that time, the
    /// tour's sale phases no longer count the night's seats as stock. The catalogue computes the value.
    pub sale_ends_at: Timestamp,
    /// The terms of the sale phase, if this event represents a sale phase of the tour. `None` if the event is one of
    /// the tour's nights.
    pub phase: Option<Phase>,
}

/// The terms of a sale phase of a tour, such as a presale. A phase is stored as an event without seats, so its opening
/// time, pauses and admission rate are in that event's `EventRules`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Phase {
    /// Number of the phase, from 1 and unique within the tour. Passes and orders name the phase by it. Never changes.
    pub number: u8,
    /// The end of the phase; [`NEVER`] if it has none.
    pub ends_at: Timestamp,
    /// The percentage of each section that this sale phase releases for sale, in addition to what earlier phases have
    /// released. `None` releases all remaining seats.
    pub share_percent: Option<u8>,
    /// The sale phase stops selling a section when this percentage of the section is taken. The catalogue computes it
    /// from the shares of this phase and the earlier phases.
    pub ceiling_percent: u8,
    /// The terms of the ballot (ticket lottery), if this sale phase is a ballot; otherwise `None`. Whether a phase is a
    /// ballot is fixed when the phase is created.
    pub ballot: Option<Ballot>,
}

/// A ballot: registration closes before the phase opens, and only the first positions of the draw are admitted.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Ballot {
    pub closes_at: Timestamp,
    /// Number of winners: the queue positions below it are admitted.
    pub winners: u32,
}

impl Tour {
    /// The tour membership of an event that becomes the first night of a new tour.
    pub fn beginning_with(night: &EventPlan) -> Self {
        let sections = night.sections.iter().take(night.base_section_count().max(1));
        Self {
            id: night.event,
            registrars: sections.map(|it| it.shard).collect(),
            phases_until: Timestamp(0),
            sale_ends_at: NEVER,
            phase: None,
        }
    }

    pub fn shards(&self) -> BTreeSet<ShardId> {
        self.registrars.iter().copied().collect()
    }
}

impl EventRules {
    /// The terms of the sale phase that this plan describes. A tour's sale phase is stored as an event without seats.
    /// `None` for an ordinary event.
    pub fn phase(&self) -> Option<&Phase> {
        self.tour.as_ref()?.phase.as_ref()
    }

    pub fn ballot(&self) -> Option<Ballot> {
        self.phase()?.ballot
    }

    /// The end of the last sale phase of this night's tour ([`Tour::phases_until`]); 0 without phases.
    pub fn phases_until(&self) -> Timestamp {
        self.tour.as_ref().map_or(Timestamp(0), |tour| tour.phases_until)
    }

    /// Whether the event is a night that is closed, cancelled, or past the end of its sale.
    pub fn has_night_ended(&self, now: Timestamp) -> bool {
        self.sale.is_over() || self.tour.as_ref().is_some_and(|it| now >= it.sale_ends_at)
    }

    /// Whether these rules belong to a sale phase of a tour, and that phase has ended. A phase has ended if its sale is
    /// over or its end time has been reached.
    pub fn has_phase_ended(&self, now: Timestamp) -> bool {
        self.phase()
            .is_some_and(|phase| self.sale.is_over() || now >= phase.ends_at)
    }
}

impl EventPlan {
    /// The id of the event's tour. A tour has the id of its first night. For an event without a tour, the result is the
    /// event's own id, which is the id of any tour that later begins with this event.
    pub fn tour_id(&self) -> EventId {
        self.rules.tour.as_ref().map_or(self.event, |tour| tour.id)
    }

    pub fn is_phase(&self) -> bool {
        self.rules.phase().is_some()
    }
}

/// An index from the id of each tour to the tour's nights and sale phases that are installed in this shard. The first
/// night is not listed, because its id is the tour's id. The index is derived from the events' plans.
#[derive(Clone, Debug, Default)]
pub(crate) struct Tours(pub(super) BTreeMap<EventId, BTreeSet<EventId>>);

impl Tours {
    pub(crate) fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    pub(crate) fn add(&mut self, plan: &EventPlan) {
        if plan.tour_id() != plan.event {
            self.0.entry(plan.tour_id()).or_default().insert(plan.event);
        }
    }

    pub(crate) fn remove(&mut self, event: EventId) {
        self.0.retain(|_, members| {
            members.remove(&event);
            !members.is_empty()
        });
    }
}
