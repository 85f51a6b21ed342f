//! The plan of an event: everything that a shard needs to know about it in order to decide on its own.

use std::collections::BTreeSet;
use std::hash::{Hash, Hasher};

use super::{Area, AreaKind, Tour};
use crate::Money;
pub use crate::after_sale::{AfterSale, Law, ReturnTerms};
use crate::ids::{EventId, SeatNo, SectionNo, ShardId, Timestamp};
use crate::outcome::Rejection;
use crate::queue::beacon::Beacon;
use crate::vouchers::Voucher;

/// The sections and rules of an event. Every shard of the event has the same plan. A plan with a higher `version`
/// replaces the rules, and may change the sections as far as [`SectionPlan::corrects`] allows.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct EventPlan {
    pub event: EventId,
    /// Version of the plan, which grows with every change.
    pub version: u64,
    pub rules: EventRules,
    /// The event's sections. A section's number is its index in this list. The list is empty if the plan describes a
    /// tour's sale [phase](super::Phase), which has only a waiting room and no seats.
    pub sections: Vec<SectionPlan>,
}

/// The rules of a sale. They may change while it runs.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct EventRules {
    pub sale: Sale,
    /// When a scheduled sale opens.
    pub opens_at: Timestamp,
    /// Duration of a hold.
    pub hold_ms: u64,
    /// Maximum number of seats per order.
    pub order_seats_max: u16,
    /// Maximum number of seats per buyer for this event, held and paid together.
    pub buyer_seats_max: u16,
    /// ISO 4217 code of all prices.
    pub currency: [u8; 3],
    /// The rules of the waiting room; `None` if the event has none.
    pub queue: Option<QueueRules>,
    /// The shard that keeps the waiting room.
    pub waiting_room_shard: ShardId,
    /// The number of changes to the event that were announced to ticket holders by email; 0 if there has been none.
    pub notice: u32,
    /// The maximum delay, in milliseconds, before the seats of an order that has ended unpaid become available again.
    /// The actual delay is random. With 0, the seats become available at once.
    pub release_window_ms: u32,
    /// The event's promo codes, sorted by number. From cluster version 4 on.
    pub vouchers: Vec<Voucher>,
    /// The version of the event details that invoices print: name, venue, time, seller and tax. It grows whenever one
    /// of these details changes. An invoice prints the version that was current when its order was paid.
    pub invoice_facts: u8,
    pub after_sale: AfterSale,
    /// Sections whose available seats are reserved for the waiting list. Only box office orders can hold them. From
    /// cluster version 4 on.
    pub standby_sections: Vec<SectionNo>,
    /// How each buyer's home shard is chosen. If `true`, the home shard is assigned when the buyer opens their first
    /// order. If `false`, it is computed from the buyer's id. The setting never changes for an event. From cluster
    /// version 5 on.
    pub claimed_homes: bool,
    /// The tour to which the event belongs, if any. An event normally joins a tour when the event is created. An
    /// existing event cannot join a tour, but it can become the first night of a new tour. From cluster version 6 on.
    pub tour: Option<Tour>,
    /// The terms of payment by bank transfer; `None` if buyers cannot choose it. From cluster version 6 on.
    pub bank_transfer: Option<BankTransferTerms>,
    /// Whether a mailbox is one person for queue positions and the purchase limit, whatever +tags its accounts have.
    /// The setting never changes for an event. From cluster version 8 on.
    pub counts_mailboxes: bool,
}

/// The terms on which buyers can pay by bank transfer. The API server converts the numbers of days into deadlines,
/// because a shard does not know when the event takes place.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct BankTransferTerms {
    /// The time that a buyer has to pay by bank transfer, in calendar days after the day of the order.
    pub days_to_pay: u16,
    /// Bank transfer is no longer offered from this many days before the event begins.
    pub ends_days_before: u16,
    /// Maximum number of seats that wait for a bank transfer at the same time, over all shards.
    pub unpaid_seats_max: u32,
}

impl EventRules {
    /// Changes the state of the sale. A pause forgets the state before it, so an early opening also moves `opens_at`.
    pub fn set_sale(&mut self, sale: Sale, now: Timestamp) {
        if sale == Sale::Open || (self.sale, sale) == (Sale::Open, Sale::Paused) {
            self.opens_at = self.opens_at.min(now);
        }
        self.sale = sale;
    }

    /// The state without a pause. Only a night of a tour can be paused before its own sale opens.
    pub fn unpaused_sale(&self, now: Timestamp) -> Sale {
        match self.sale {
            Sale::Paused if self.tour.is_some() && now < self.opens_at => Sale::Scheduled,
            Sale::Paused => Sale::Open,
            sale => sale,
        }
    }

    /// The sections whose available seats are shown as reserved for the waiting list. Empty once the sale is over,
    /// because the waiting list ends with the sale.
    pub fn kept_sections(&self) -> &[SectionNo] {
        if self.sale.is_over() {
            &[]
        } else {
            &self.standby_sections
        }
    }

    /// Whether the event has a draw that limits the entries of each private domain.
    pub fn has_groups(&self) -> bool {
        self.counts_mailboxes && self.public_draw().is_some()
    }

    pub fn verifies_at_turn(&self) -> bool {
        self.queue.as_ref().is_some_and(|it| it.verify_at_turn)
    }

    pub fn voucher(&self, number: u16) -> Option<&Voucher> {
        self.vouchers.iter().find(|voucher| voucher.number == number)
    }

    /// The public randomness beacon from which queue positions are drawn, and the secret key for the participants'
    /// pseudonyms. `None` if the event has no waiting room, or if its draw uses an operator's secret instead of a
    /// beacon.
    pub fn public_draw(&self) -> Option<(Beacon, &[u8; 32])> {
        match &self.queue.as_ref()?.draw {
            DrawRules::Public { beacon, pseudonym_key } => Some((*beacon, pseudonym_key)),
            DrawRules::Secret { .. } => None,
        }
    }

    /// The operator's secret from which the waiting room's queue positions are drawn. `None` if the event has no
    /// waiting room, or if its draw uses a public randomness beacon.
    pub fn draw_secret(&self) -> Option<&[u8; 32]> {
        match &self.queue.as_ref()?.draw {
            DrawRules::Secret { secret, .. } => Some(secret),
            DrawRules::Public { .. } => None,
        }
    }
}

impl Hash for EventRules {
    fn hash<H: Hasher>(&self, state: &mut H) {
        let Self {
            sale,
            opens_at,
            hold_ms,
            order_seats_max,
            buyer_seats_max,
            currency,
            queue,
            waiting_room_shard,
            notice,
            release_window_ms,
            vouchers,
            invoice_facts,
            after_sale,
            standby_sections,
            claimed_homes,
            tour,
            bank_transfer,
            counts_mailboxes,
        } = self;
        (sale, opens_at, hold_ms, order_seats_max).hash(state);
        (buyer_seats_max, currency, queue).hash(state);
        waiting_room_shard.hash(state);
        // Replicas of earlier releases do not have these fields, and must have the same digest.
        if *notice > 0 {
            notice.hash(state);
        }
        if *release_window_ms > 0 {
            release_window_ms.hash(state);
        }
        if !vouchers.is_empty() {
            vouchers.hash(state);
        }
        if *invoice_facts > 0 {
            invoice_facts.hash(state);
        }
        if *after_sale != AfterSale::default() {
            after_sale.hash(state);
        }
        if !standby_sections.is_empty() {
            standby_sections.hash(state);
        }
        if *claimed_homes {
            "claimed homes".hash(state);
        }
        if let Some(tour) = tour {
            tour.hash(state);
        }
        if let Some(terms) = bank_transfer {
            ("bank transfer", terms).hash(state);
        }
        if *counts_mailboxes {
            "counts mailboxes".hash(state);
        }
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Sale {
    /// The sale opens at the time `opens_at` of the event's rules.
    Scheduled,
    /// The sale is open, regardless of `opens_at`.
    Open,
    /// No buyer is admitted and no order is opened. Existing holds and payments continue.
    Paused,
    Closed,
    /// Closed because the event does not take place. All its orders are cancelled or refunded.
    Cancelled,
}

impl Sale {
    /// Whether the sale has ended for good.
    pub fn is_over(self) -> bool {
        matches!(self, Self::Closed | Self::Cancelled)
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct QueueRules {
    /// Buyers admitted per minute; 0 stops admission.
    pub admit_per_minute: u32,
    pub draw: DrawRules,
    /// Whether people can join with an unverified email address. From cluster version 6 on.
    pub verify_at_turn: bool,
}

/// Hashes the waiting room's rules for the state digest that replicas compare. `verify_at_turn` is hashed only if it is
/// `true`, so that replicas of older releases, which lack this field, compute the same digest.
impl Hash for QueueRules {
    fn hash<H: Hasher>(&self, state: &mut H) {
        let Self {
            admit_per_minute,
            draw,
            verify_at_turn,
        } = self;
        (admit_per_minute, draw).hash(state);
        if *verify_at_turn {
            "verify at turn".hash(state);
        }
    }
}

/// The source of randomness for the draw of queue positions. It never changes.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum DrawRules {
    /// A draw from the operator's secret. Only events that were created below cluster version 3 have it.
    Secret {
        /// The secret that the operator has chosen as input for the draw of queue positions. Its SHA-256 hash is
        /// published when the event is created, and the secret itself is published after the draw.
        secret: [u8; 32],
        /// A public random value that the operator cannot choose (lottery numbers, a block hash); may be empty.
        public_value: Vec<u8>,
    },
    /// A draw from a random value that a public beacon publishes after the roster was closed.
    Public {
        beacon: Beacon,
        /// The key from which each participant's [`pseudonym`](crate::queue::pseudonym) is derived. The key is secret,
        /// so that participants can recognise only their own pseudonym.
        pseudonym_key: [u8; 32],
    },
}

impl Hash for DrawRules {
    fn hash<H: Hasher>(&self, state: &mut H) {
        match self {
            // As earlier releases, whose replicas must have the same digest.
            Self::Secret { secret, public_value } => (secret, public_value).hash(state),
            Self::Public { beacon, pseudonym_key } => (beacon.name(), pseudonym_key).hash(state),
        }
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SectionPlan {
    /// The shard that owns the section's seats. Never changes.
    pub shard: ShardId,
    pub layout: Layout,
    /// Price per seat in the event's currency.
    pub price: Money,
    /// The section's price zone, by which buyers can filter seats. A lower number means better seats.
    pub tier: u16,
    /// Prices per seat of the event's other ticket types, for example for children: entry 0 is that of type 1.
    pub type_prices: Vec<Money>,
    /// The terms of sale if the section is an area, which only a standing section can be. From cluster version 6 on.
    pub area: Option<Box<Area>>,
}

impl Hash for SectionPlan {
    fn hash<H: Hasher>(&self, state: &mut H) {
        let Self {
            shard,
            layout,
            price,
            tier,
            type_prices,
            area,
        } = self;
        (shard, layout, price, tier).hash(state);
        // Replicas of earlier releases do not have this field, and must have the same digest.
        if !type_prices.is_empty() {
            type_prices.hash(state);
        }
        if let Some(area) = area {
            area.hash(state);
        }
    }
}

impl SectionPlan {
    /// Whether this plan may replace `before`. Only the prices, the blocked seats, the standing capacity and an area's
    /// terms of sale may differ. Seats never move to other positions or shards, and ticket types are never removed.
    pub fn corrects(&self, before: &Self) -> bool {
        let layout = match (&self.layout, &before.layout) {
            (Layout::Seated(grid), Layout::Seated(before)) => {
                let mut grid = grid.clone();
                (grid.blocked, grid.imported) = (before.blocked.clone(), before.imported.clone());
                *before == grid
            }
            (Layout::Standing { .. }, Layout::Standing { .. }) => true,
            _ => false,
        };
        let kind = |it: &Self| it.area.as_ref().map_or(AreaKind::Admission, |it| it.kind);
        layout
            && (kind(self), self.is_added()) == (kind(before), before.is_added())
            && (self.area.is_some() || before.area.is_none())
            && (self.shard, self.tier) == (before.shard, before.tier)
            && self.type_prices.len() >= before.type_prices.len()
    }

    /// Whether the section has been an area (a product without numbered seats) since its creation. It is `false` for an
    /// ordinary section that became an area later; see [`Area::is_added`].
    pub fn is_added(&self) -> bool {
        self.area.as_ref().is_some_and(|area| area.is_added)
    }

    /// Price per seat of a ticket type; `None` if the event has no such type.
    pub fn price_of_type(&self, ticket_type: u8) -> Option<Money> {
        match usize::from(ticket_type).checked_sub(1) {
            None => Some(self.price),
            Some(other) => self.type_prices.get(other).copied(),
        }
    }
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Layout {
    Seated(Grid),
    /// Places without numbers (general admission).
    Standing {
        capacity: u32,
    },
}

/// The layout of a section with numbered seats, as a grid of cells. The cells are numbered row by row from the front,
/// and a seat has the number of its cell.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Grid {
    pub rows: u16,
    /// Number of columns of the section's grid. Cells without a seat are included.
    pub seats_per_row: u16,
    /// Seats that are not for sale, sorted.
    pub blocked: Vec<SeatNo>,
    /// The blocked seats that tickets of another system have, sorted. Not even the box office or a promo code can take
    /// them. From cluster version 8 on.
    pub imported: Vec<SeatNo>,
    /// Seats for wheelchair users, sorted. Adjacent seats serve their companions.
    pub accessible: Vec<SeatNo>,
    /// The grid cells that have no seat, sorted: aisles, and the ends of short rows. Two seats with such a cell between
    /// them do not count as adjacent.
    pub absent: Vec<SeatNo>,
    /// The row whose middle has the best seats, counted from 0.
    pub best_row: u16,
    /// How far this section lies behind the frontmost section with the same price, in half seat widths. The distance is
    /// measured between the best seats of the two sections. It is used to rank the seats of different sections against
    /// each other.
    pub behind: u16,
}

impl Hash for Grid {
    fn hash<H: Hasher>(&self, state: &mut H) {
        let Self {
            rows,
            seats_per_row,
            blocked,
            imported,
            accessible,
            absent,
            best_row,
            behind,
        } = self;
        (rows, seats_per_row, blocked, accessible).hash(state);
        // Replicas of earlier releases do not have this field, and must have the same digest.
        if !absent.is_empty() {
            absent.hash(state);
        }
        if (*best_row, *behind) != (0, 0) {
            (best_row, behind).hash(state);
        }
        if !imported.is_empty() {
            ("imported", imported).hash(state);
        }
    }
}

impl Grid {
    /// Number of cells in the section's grid (rows times columns), including the cells that have no seat.
    pub fn cells(&self) -> u32 {
        u32::from(self.rows) * u32::from(self.seats_per_row)
    }

    pub fn has_seat(&self, seat: SeatNo) -> bool {
        u32::from(seat.0) < self.cells() && self.absent.binary_search(&seat).is_err()
    }
}

impl Layout {
    /// Number of seats, blocked ones included.
    pub fn capacity(&self) -> u32 {
        match self {
            Self::Seated(grid) => grid.cells().saturating_sub(grid.absent.len() as u32),
            Self::Standing { capacity } => *capacity,
        }
    }
}

impl EventPlan {
    /// The shards that own the sections.
    pub fn shards(&self) -> BTreeSet<ShardId> {
        self.sections.iter().map(|section| section.shard).collect()
    }

    /// The shard that owns the event's first section. It also counts the uses of the event's promo codes.
    pub fn first_shard(&self) -> ShardId {
        let first = self.sections.first();
        first.map_or(self.rules.waiting_room_shard, |section| section.shard)
    }

    /// Whether the sections belong to several shards.
    pub fn is_spread(&self) -> bool {
        let first = self.first_shard();
        self.sections.iter().any(|section| section.shard != first)
    }

    pub fn section(&self, section: SectionNo) -> Option<&SectionPlan> {
        self.sections.get(usize::from(section.0))
    }

    /// Checks that orders may be opened at `now`.
    pub fn selling(&self, now: Timestamp) -> Result<(), Rejection> {
        match self.rules.sale {
            Sale::Closed | Sale::Cancelled => Err(Rejection::SaleClosed),
            Sale::Paused => Err(Rejection::SalePaused),
            Sale::Scheduled if now < self.rules.opens_at => Err(Rejection::SaleNotOpen),
            Sale::Scheduled | Sale::Open => Ok(()),
        }
    }
}
