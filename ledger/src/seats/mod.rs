//! The seats of a shard and the legs that have them (P1).
//!
//! Every seat has one status, which only this folder changes, always on behalf of a *leg*: the part of an
//! order in one section. A leg gets all of its seats or none. Each hold gets a new generation, and a pin must
//! name it, so a late message about an older hold changes nothing.
//!
//! | file | content |
//! |---|---|
//! | `seat.rs` | one seat and its legal transitions |
//! | `cells.rs` | which cells of a section have a seat |
//! | `section.rs` | the seats of a section, their counts and revision |
//! | `rows.rs` | a bitmap of the free seats |
//! | `legs.rs` | the legs and their index |
//! | `ended.rs` | legs that may never hold seats again |
//! | `holds.rs` | hold, pin, sell, release |
//! | `held_prices.rs` | prices of legs that were held before a correction |
//! | `lent.rs` | seats of a hold that its buyer wants in another order |
//! | `moved.rs` | other seats for tickets of a paid order |
//! | `returned.rs` | seats that are returned while the rest of their leg stays sold |
//! | `best_available.rs`, `scattered.rs` | choosing seats |
//! | `tickets.rs`, `first_scans.rs` | tickets of the sold seats, and their scans |
//! | `owners.rs` | transferred tickets and pending transfers |
//! | `on_sale.rs` | seats that are listed for resale |
//! | `of_event.rs` | lists of tickets for the doors |
//! | `forget.rs` | removal of the legs and tickets of an archived event |
//! | `used.rs` | orders whose tickets were used or transferred |
//! | `pools.rs` | capacities that standing sections share |
//! | `shares.rs` | places in use, and the shares of sale phases |
//! | `claims.rs` | listed standing places that holds have claimed |
//! | `settled.rs` | which free seats are for sale |
//! | `stock.rs` | stock reports to the waiting room |
//! | `rewind.rs` | deadlines after a reset of the clock |
//! | `view.rs` | what buyers see, and copies of it |
//! | `saved.rs` | digest and snapshots |
//!
//! Admission, allowances and payments are handled elsewhere. `Due::Leg` ends holds for orders of other home
//! shards; the order's own deadline ends holds for orders of this one.

mod best_available;
mod cells;
mod claims;
mod ended;
mod first_scans;
mod forget;
mod held_prices;
mod holds;
mod legs;
mod lent;
mod moved;
mod of_event;
mod old_codes;
mod on_sale;
mod owners;
mod pools;
mod promised;
mod release;
mod returned;
mod rewind;
mod rows;
mod saved;
mod scattered;
mod seat;
mod section;
mod settled;
mod shares;
mod stock;
#[cfg(test)]
mod tests;
mod tickets;
mod used;
mod view;

use std::collections::BTreeMap;

use claims::Claims;
use ended::EndedLegs;
pub use legs::LegState;
use legs::{LegRecord, Legs};
pub use of_event::{EventTickets, ListedTicket};
pub use old_codes::OldCodes;
use on_sale::OnSale;
pub(crate) use on_sale::Pins;
pub use on_sale::Resold;
pub use owners::{Ownership, Resale, TicketOffer};
use pools::Pools;
pub use returned::SeatMask;
pub use saved::{SavedEndedLeg, SavedEventSeats};
use seat::LegNo;
pub use seat::SeatStatus;
pub use section::{Counts, Section, Shape};
use stock::StockReporter;
pub use stock::{FirstOrders, Stock};
pub use tickets::{Ticket, TicketRecord, TicketState, TicketTable, Tickets, ticket_id};
pub use used::TicketUse;
pub use view::{ImageMismatch, SeatsCopy, SeatsView, SectionImage};

use crate::Money;
use crate::change::Change;
use crate::due::{Due, DueIndex};
use crate::events::{EventPlan, EventRules};
use crate::ids::*;
use crate::outcome::{HeldLeg, LegSeats};
use crate::slab::Keyed;
use crate::table::Table;

#[derive(Clone, Debug, Default)]
pub struct SeatTable {
    events: Vec<EventSeats>,
    /// The index of each event in `events`.
    event_index: Table<EventId, u32>,
    sections: Vec<Section>,
    /// Unused indexes in `events`, which removed events have left behind for reuse. `free_sections` has the unused
    /// indexes in `sections`.
    free_events: Vec<u32>,
    free_sections: Vec<u32>,
    legs: Legs,
    /// For each sold leg of which only some tickets were returned, the seats of the returned tickets.
    returned: BTreeMap<LegKey, SeatMask>,
    /// The price per seat of each leg that was held at another price than its section has now.
    held_prices: BTreeMap<LegKey, Money>,
    on_sale: OnSale,
    claims: Claims,
    ended: EndedLegs,
    generation: HoldGeneration,
    /// The longest hold duration that any event of this shard has ever had, in milliseconds. It determines how long the
    /// shard remembers an ended leg in order to refuse a delayed `HoldLeg` request. An older request has expired
    /// anyway.
    hold_ms_longest: u64,
    /// Seats that the present command has freed, with the index of their section. At the end of the command, those that
    /// the event's plan does not offer for sale are blocked.
    unsettled: Vec<(u32, LegSeats)>,
    /// Changes that the ledger's feed has not recorded yet.
    pub(crate) changes: Vec<Change>,
}

/// The seats of one event in this shard.
#[derive(Clone, Debug)]
struct EventSeats {
    event: EventId,
    shard: ShardId,
    /// Index in `SeatTable::sections` by section number, or [`ELSEWHERE`].
    sections: Vec<u32>,
    /// The sum of the sections' seat counts. A place of a capacity pool counts as available once for each section that
    /// shares the pool.
    counts: Counts,
    pools: Pools,
    stock: StockReporter,
    /// Longest random delay before the seats of an unpaid order are available again; see
    /// [`EventRules::release_window_ms`].
    release_window_ms: u32,
}

/// Marks a section that another shard owns.
const ELSEWHERE: u32 = u32::MAX;

/// Stores `value` at the unused index `at`, or appends it if `at` is `None`. Returns the index of the value.
fn put<T>(values: &mut Vec<T>, at: Option<u32>, value: T) -> u32 {
    let at = at.unwrap_or(values.len() as u32);
    match values.get_mut(at as usize) {
        Some(free) => *free = value,
        None => values.push(value),
    }
    at
}

impl EventSeats {
    fn section(&self, section: SectionNo) -> Option<u32> {
        self.sections
            .get(usize::from(section.0))
            .copied()
            .filter(|at| *at != ELSEWHERE)
    }
}

/// The part of an order in one section (a leg), with the seats that are held, pinned or sold for it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Leg {
    pub key: LegKey,
    pub event: EventId,
    pub buyer: BuyerId,
    pub section: SectionNo,
    pub seats: LegSeats,
    /// Price per seat.
    pub price_each: Money,
    pub generation: HoldGeneration,
    /// Deadline of the hold. Without meaning for pinned and sold seats.
    pub until: Timestamp,
    pub state: LegState,
    /// Whether the order's home is another shard. If so, this shard keeps its own timer to end the leg's hold at the
    /// deadline.
    pub home_is_elsewhere: bool,
    /// A hash of the hold request that created the leg. It is used to recognize a repetition of that request.
    pub content: u32,
    /// Mask of the leg's seats that were returned after the sale.
    pub returned: SeatMask,
    /// Mask of the leg's seats whose tickets are valid and listed for resale.
    pub on_sale: SeatMask,
    /// Number of tickets listed for resale that become void when this hold is sold. A hold claims such listings if its
    /// sale phase has too few other standing places left.
    pub claimed: u8,
}

impl Leg {
    /// The leg's seats, except those that were returned or are listed for resale.
    pub fn left(&self) -> LegSeats {
        self.seats.without(self.returned.with(self.on_sale))
    }

    /// Builds the answer to the `HoldLeg` request that created this leg: the held seats, their price and the hold
    /// generation.
    pub fn held(&self) -> HeldLeg {
        HeldLeg {
            leg: self.key.leg,
            section: self.section,
            seats: self.seats,
            generation: self.generation,
            price_each: self.price_each,
        }
    }
}

impl SeatTable {
    /// Creates this shard's sections of an event. Repeating it only updates the rules.
    pub fn install(&mut self, plan: &EventPlan, shard: ShardId) {
        self.set_rules(plan.event, &plan.rules);
        if self.event_index.contains(&plan.event) {
            return;
        }
        let event_at = self.free_events.pop().unwrap_or(self.events.len() as u32);
        self.event_index.insert(plan.event, event_at);
        let event = EventSeats {
            event: plan.event,
            shard,
            sections: Vec::with_capacity(plan.sections.len()),
            counts: Counts::default(),
            pools: Pools::default(),
            stock: StockReporter::new(plan),
            release_window_ms: plan.rules.release_window_ms,
        };
        put(&mut self.events, Some(event_at), event);
        self.add_sections(plan, event_at);
        let event = &mut self.events[event_at as usize];
        event.stock.reported = Stock::from(&event.counts);
    }

    /// Creates those sections of `plan` that the installed event does not have yet, and rebuilds the event's capacity
    /// pools from the plan.
    fn add_sections(&mut self, plan: &EventPlan, event_at: u32) {
        let event = &mut self.events[event_at as usize];
        let numbered = (0..).map(SectionNo).zip(&plan.sections);
        for (section, planned) in numbered.skip(event.sections.len()) {
            let mut at = ELSEWHERE;
            if planned.shard == event.shard {
                let key = SectionKey {
                    event: plan.event,
                    section,
                };
                let section = Section::new(key, event_at, planned);
                event.counts.add(&section.counts());
                at = put(&mut self.sections, self.free_sections.pop(), section);
            }
            event.sections.push(at);
        }
        event.stock.has_areas = plan.has_areas();
        event.pools = Pools::new(plan, &event.sections);
        self.settle_pools(event_at as usize);
    }

    /// Removes an event without held or sold seats, and frees the memory of its seats.
    pub(crate) fn remove_event(&mut self, event: EventId, due: &mut DueIndex) {
        let Some(event_at) = self.event_index.remove(&event) else {
            return;
        };
        let event = &mut self.events[event_at as usize];
        if let Some(at) = event.stock.due_at.take() {
            due.clear(at, Due::Stock(event.event));
        }
        event.pools = Pools::default();
        let sections = std::mem::take(&mut event.sections);
        for section_at in sections.into_iter().filter(|at| *at != ELSEWHERE) {
            self.sections[section_at as usize].clear();
            self.free_sections.push(section_at);
        }
        self.free_events.push(event_at);
    }

    /// Updates the seat table from an event's rules: whether the remaining seats are reported to a waiting room, the
    /// delay before released seats are on sale again, and the longest duration of a hold.
    pub fn set_rules(&mut self, event: EventId, rules: &EventRules) {
        self.hold_ms_longest = self.hold_ms_longest.max(rules.hold_ms);
        if let Some(event_at) = self.event_index.get(&event) {
            let event = &mut self.events[*event_at as usize];
            event.stock.enabled = StockReporter::is_needed(rules);
            event.release_window_ms = rules.release_window_ms;
        }
    }

    /// The section with this key; `None` if it does not exist or another shard owns it.
    pub fn section(&self, key: SectionKey) -> Option<&Section> {
        let at = self.event(key.event)?.section(key.section)?;
        Some(&self.sections[at as usize])
    }

    /// This shard's sections of an event, by number.
    pub fn sections(&self, event: EventId) -> impl Iterator<Item = &Section> + '_ {
        let numbers = self.event(event).into_iter().flat_map(|event| event.sections.iter());
        numbers
            .filter(|at| **at != ELSEWHERE)
            .map(|at| &self.sections[*at as usize])
    }

    /// A function that returns the seat counts of each section of an event; all are 0 for sections of other shards.
    pub fn section_counts(&self, event: EventId) -> impl Fn(SectionNo) -> Counts + '_ {
        let event = self.event(event);
        move |section| {
            let at = event.and_then(|event| event.section(section));
            at.map_or(Counts::default(), |at| self.sections[at as usize].counts())
        }
    }

    /// Number of an event's seats in this shard, by status. If sections share a capacity pool, the count of available
    /// seats can be too high; use [`EventPlan::places_left`] instead.
    pub fn counts(&self, event: EventId) -> Counts {
        self.event(event).map(|event| event.counts).unwrap_or_default()
    }

    /// The leg with this key; `None` if it has no seats in this shard.
    pub fn leg(&self, leg: LegKey) -> Option<Leg> {
        self.legs.find(leg).map(|no| self.view(self.legs.get(no)))
    }

    /// The leg that holds, pins or has bought a numbered seat.
    pub fn leg_of_seat(&self, key: SectionKey, seat: SeatNo) -> Option<Leg> {
        let no = self.section(key)?.seat(seat)?.leg()?;
        Some(self.view(self.legs.get(no)))
    }

    /// Returns all legs that have seats in this shard, sorted by their key. Each call sorts them again.
    pub fn legs(&self) -> Vec<Leg> {
        self.legs.sorted().into_iter().map(|record| self.view(record)).collect()
    }

    /// The legs of an event, in no particular order.
    pub(crate) fn legs_of(&self, event: EventId) -> impl Iterator<Item = Leg> + '_ {
        self.leg_numbers(event).map(|no| self.view(self.legs.get(no)))
    }

    fn leg_numbers(&self, event: EventId) -> impl Iterator<Item = LegNo> + '_ {
        let at = self.event_index.get(&event).into_iter();
        at.flat_map(|at| self.legs.of_event(*at as usize))
    }

    pub fn legs_count(&self) -> usize {
        self.legs.len()
    }

    /// The ids of the events that are installed in this shard, in ascending order. Each call sorts them again.
    pub fn event_ids(&self) -> Vec<EventId> {
        self.event_index.sorted().into_iter().map(|(event, _)| event).collect()
    }

    /// Heap memory in bytes.
    pub fn heap_bytes(&self) -> usize {
        let numbers = |event: &EventSeats| event.sections.capacity() * size_of::<u32>();
        self.sections.iter().map(Section::heap_bytes).sum::<usize>()
            + self.sections.capacity() * size_of::<Section>()
            + self.events.iter().map(numbers).sum::<usize>()
            + self.events.capacity() * size_of::<EventSeats>()
            + self.event_index.heap_bytes()
            + self.legs.heap_bytes()
            + self.ended.heap_bytes()
    }

    fn event(&self, event: EventId) -> Option<&EventSeats> {
        let at = self.event_index.get(&event)?;
        Some(&self.events[*at as usize])
    }

    fn view(&self, record: &LegRecord) -> Leg {
        let section = &self.sections[record.section as usize];
        Leg {
            key: record.key(),
            event: section.key().event,
            buyer: record.buyer,
            section: section.key().section,
            seats: record.seats.get(),
            price_each: self.price_of(record),
            generation: record.generation,
            until: record.until,
            state: record.state,
            home_is_elsewhere: record.home_is_elsewhere,
            content: record.content,
            returned: self.returned(record.key()),
            on_sale: self.on_sale_of(record),
            claimed: self.claim_of(record),
        }
    }
}
