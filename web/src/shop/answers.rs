//! Answers of the HTTP API, as far as pages use them. The API documents their fields.
//!
//! The API's types contain states as texts. Here they are enums, so that the compiler finds a state that a page forgets. Pages
//! read other answers, such as a new session, into the API's types.

use api_types::accounts::PasskeyView;
use api_types::events::{About, Question};
use api_types::houses::PublicHouse;
use catalogue::seat_ids::{parse_seat_id, seat_id};
use catalogue::text;
use ledger::{SeatNo, Timestamp};
use serde::Deserialize;
use services::tickets::one_time::CodeSecret;

#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Sale {
    Scheduled,
    Open,
    Paused,
    Closed,
    Cancelled,
    SoldOut,
}

#[derive(Clone, Copy, Debug, Deserialize)]
pub struct Counts {
    pub available: u64,
}

#[derive(Debug, Deserialize)]
pub struct EventSummary {
    pub event_id: String,
    pub name: String,
    pub venue: String,
    pub starts_at: Option<String>,
    pub time_zone: Option<String>,
    pub town: Option<String>,
    pub picture: Option<String>,
    pub opens_at: String,
    pub currency: String,
    /// In minor units.
    pub price_min: u64,
    pub price_max: u64,
    pub sale: Sale,
    pub counts: Counts,
}

#[derive(Debug, Deserialize)]
pub struct EventList {
    pub events: Vec<EventSummary>,
    pub next: Option<String>,
}

#[derive(Debug, Deserialize)]
pub struct Event {
    pub event_id: String,
    /// The same for all events of a house.
    #[serde(default)]
    pub organizer: String,
    pub name: String,
    pub venue: String,
    pub opens_at: String,
    pub currency: String,
    pub hold_seconds: u64,
    pub max_per_order: u16,
    pub max_per_buyer: u16,
    pub sale: Sale,
    pub queue: Option<Queue>,
    pub chart_id: Option<String>,
    pub ticket_types: Vec<TicketType>,
    pub about: About,
    /// Who runs the event, if they have a face of their own.
    pub house: Option<PublicHouse>,
    pub previous_starts_at: Option<String>,
    pub previous_doors_at: Option<String>,
    pub previous_name: Option<String>,
    /// Venue, address and town.
    pub previous_place: Option<String>,
    /// Until when holders can return tickets.
    pub returns_until: Option<String>,
    pub version: u64,
    pub notice: u32,
    /// Whether there are codes for it.
    #[serde(default)]
    pub has_vouchers: bool,
    /// Whether companies can get an invoice with their address.
    pub invoices: bool,
    pub counts: Counts,
    pub sections: Vec<Section>,
}

/// What a voucher takes off the price: one of these, or nothing.
#[derive(Clone, Copy, Debug, Deserialize)]
pub struct Discount {
    pub amount: Option<u64>,
    /// In hundredths of a percent.
    pub share: Option<u64>,
    pub price: Option<u64>,
}

impl Event {
    /// Whether some places have numbers.
    pub fn has_seats(&self) -> bool {
        let mut sections = self.sections.iter();
        sections.any(|section| section.seats_per_row.is_some())
    }

    /// Who sells the tickets, as far as that is known.
    pub fn seller(&self) -> Option<&str> {
        let house = self.house.as_ref().and_then(|house| house.name.as_ref());
        self.about.seller.as_ref().or(house).map(String::as_str)
    }

    pub fn has_free_seats(&self) -> bool {
        self.counts.available > 0
    }

    /// Whether no ticket costs anything.
    pub fn is_free(&self) -> bool {
        let mut sections = self.sections.iter();
        sections.all(|section| {
            section.price == 0 && section.type_prices.iter().all(|price| *price == 0)
        })
    }
}

#[derive(Debug, Deserialize)]
pub struct TicketType {
    pub name: String,
    /// Only beside a wheelchair place.
    pub companion: bool,
}

#[derive(Debug, Deserialize)]
pub struct Queue {
    pub admit_per_minute: u32,
}

#[derive(Debug, Deserialize)]
pub struct Section {
    pub name: String,
    /// `None` in a standing section.
    pub seats_per_row: Option<u16>,
    /// Number of wheelchair places.
    pub accessible: u32,
    /// Ids of the wheelchair places, if the event has no hall plan.
    #[serde(default)]
    pub accessible_seats: Vec<String>,
    pub price: u64,
    pub type_prices: Vec<u64>,
    /// Number of the price zone, from 0 for the best.
    pub zone: usize,
    pub category_name: Option<String>,
    /// The part of the hall.
    #[serde(default)]
    pub block: Option<String>,
    pub available: u64,
    /// Reserved, and not paid yet.
    #[serde(default)]
    pub held: u64,
}

#[derive(Debug, Default, Deserialize)]
pub struct SeatMap {
    pub sections: Vec<SectionSeats>,
}

impl SeatMap {
    /// Index of a seat's section, and of its state there. `None` if the map does not contain the section.
    fn cell_of(&self, id: &str) -> Option<(usize, usize)> {
        let (name, row, number) = parse_seat_id(id)?;
        let section = self.sections.iter().position(|known| known.name == name)?;
        let seats_per_row = self.sections[section].seats_per_row;
        let cell = (usize::from(row) - 1) * seats_per_row + usize::from(number) - 1;
        Some((section, cell))
    }

    /// `None` if the map does not contain the seat.
    pub fn is_free(&self, id: &str) -> Option<bool> {
        Some(self.state(id)? == 'A')
    }

    /// The letter of a seat's state; `None` if the map does not contain the seat.
    pub fn state(&self, id: &str) -> Option<char> {
        let (section, cell) = self.cell_of(id)?;
        let state = self.sections[section].states.as_bytes().get(cell)?;
        (*state != b'-').then_some(char::from(*state))
    }

    /// Shows these seats as free, for the person who has reserved them.
    pub fn set_free(&mut self, seats: &[String]) {
        for id in seats {
            let Some((section, cell)) = self.cell_of(id) else {
                continue;
            };
            let states = &mut self.sections[section].states;
            if states.is_char_boundary(cell) && cell < states.len() {
                states.replace_range(cell..=cell, "A");
            }
        }
    }
}

#[derive(Debug, Deserialize)]
pub struct SectionSeats {
    pub name: String,
    #[serde(default)]
    pub seats_per_row: usize,
    /// A letter for each seat, `A` for available; empty in a standing section.
    #[serde(default)]
    pub states: String,
    /// Positions in `states` of the seats that their holders sell on.
    #[serde(default)]
    pub resold: Vec<usize>,
    /// The number of those in a standing section.
    #[serde(default)]
    pub resold_places: usize,
}

impl SectionSeats {
    /// Ids of the seats that are not for sale.
    pub fn blocked_seats(&self) -> impl Iterator<Item = String> {
        let states = self.states.bytes().enumerate();
        let blocked = states.filter(|(_, state)| *state == b'B');
        let seats_per_row = u16::try_from(self.seats_per_row).unwrap_or(u16::MAX);
        blocked.filter_map(move |(cell, _)| {
            let seat = SeatNo(u16::try_from(cell).ok()?);
            Some(seat_id(&self.name, seats_per_row, seat))
        })
    }
}

#[derive(Debug, Deserialize)]
pub struct Joined {
    pub queue_token: String,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum QueueState {
    Waiting,
    Admitted,
    SoldOut,
    Expired,
    Closed,
}

#[derive(Debug, Deserialize)]
pub struct QueuePosition {
    pub status: QueueState,
    /// `None` before the draw.
    pub queue_position: Option<u64>,
    pub people_ahead: Option<u64>,
    pub estimated_wait_minutes: Option<f64>,
    pub admitted_until: Option<String>,
    pub odds: Option<Odds>,
    /// The chance as a number of 20.
    pub chance_in_20: Option<u8>,
    /// While the draw is awaited.
    pub roster_root: Option<String>,
    pub draw_at: Option<String>,
    pub poll_after_ms: u64,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Odds {
    Good,
    Fair,
    Poor,
}

#[derive(Debug, Deserialize)]
pub struct QueueDocument {
    pub joined: u64,
    /// `None` until the roster is closed.
    pub draw: Option<Draw>,
}

#[derive(Debug, Deserialize)]
#[serde(untagged)]
pub enum Draw {
    Beacon(BeaconDraw),
    /// With a secret of the organizer. `None` until it is published after the draw.
    Secret {
        secret: Option<String>,
    },
}

#[derive(Debug, Deserialize)]
pub struct BeaconDraw {
    pub beacon: String,
    pub closed_at: String,
    pub n: u64,
    pub root: String,
    pub round: u64,
    /// `None` before the draw.
    pub signature: Option<String>,
}

#[derive(Debug, Deserialize)]
pub struct Price {
    pub amount: u64,
    pub currency: String,
}

#[derive(Debug, Deserialize)]
pub struct Reserved {
    pub order_id: String,
    pub seats: Vec<Seat>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum OrderState {
    Pending,
    Processing,
    ActionRequired,
    Paid,
    Failed,
    Expired,
    Cancelled,
    Refunded,
}

#[derive(Debug, Deserialize)]
pub struct Order {
    pub order_id: String,
    pub event_id: String,
    pub status: OrderState,
    pub held_until: Option<String>,
    pub seats: Vec<Seat>,
    pub price: Price,
    /// `None` if nothing was paid.
    #[serde(default)]
    pub money: Option<Money>,
    pub voucher: Option<OrderVoucher>,
    #[serde(default)]
    pub credit: Option<OrderCredit>,
    /// How many of the reserved seats their holders sell on.
    #[serde(default)]
    pub resold_seats: u8,
    pub ticket_ids: Vec<String>,
    /// Tickets that were returned or sold on while the order kept others.
    #[serde(default)]
    pub returned_ticket_ids: Vec<String>,
    pub attempts_left: u8,
    /// When the buyer can reserve seats again, after too many unpaid orders.
    #[serde(default)]
    pub paused_until: Option<String>,
    /// The latest mail about the order, for example `sent`.
    pub mail: String,
    pub action: Option<BuyerAction>,
}

impl Order {
    /// An entry of `seats` for each ticket: that of a standing section is repeated.
    pub fn seat_of_each_ticket(&self) -> impl Iterator<Item = &Seat> {
        let seats = self.seats.iter();
        seats.flat_map(|seat| std::iter::repeat_n(seat, seat.count.unwrap_or(1).into()))
    }

    /// Numbered seats and standing places.
    pub fn seat_count(&self) -> u16 {
        let counts = self.seats.iter();
        counts.map(|seat| u16::from(seat.count.unwrap_or(1))).sum()
    }
}

/// What has become of the money of an order.
#[derive(Debug, Deserialize)]
pub struct Money {
    pub paid: Price,
    /// What is with the buyer again, or on the way.
    pub returned: Price,
    /// The part of that which the bank has sent back.
    #[serde(default)]
    pub stuck: Option<Price>,
}

/// The voucher that an order uses.
#[derive(Debug, Deserialize)]
pub struct OrderVoucher {
    pub code: String,
    /// What it takes off the price of all seats.
    pub discount: u64,
    pub tickets: u64,
    pub required: bool,
}

/// What the buyer has to do before the payment is authorized.
#[derive(Debug, Deserialize)]
pub struct BuyerAction {
    pub url: String,
    pub until: String,
}

/// A reserved seat, or `count` places in a standing section.
#[derive(Debug, Deserialize)]
pub struct Seat {
    pub seat_id: Option<String>,
    pub section: String,
    #[serde(flatten)]
    pub place: Option<Place>,
    pub ticket_type: Option<String>,
    /// `None` for a numbered seat.
    pub count: Option<u8>,
    /// Of one seat or place, in minor units.
    pub price: u64,
    /// What credit pays beside the price.
    #[serde(default)]
    pub credit: u64,
}

/// Where a seat is, as painted in the hall.
#[derive(Debug, Deserialize)]
pub struct OrderCredit {
    pub spent: Price,
    pub granted: Price,
}

#[derive(Clone, Debug, PartialEq, Eq, Deserialize)]
pub struct Place {
    pub block: String,
    pub row_label: String,
    pub seat_label: String,
    /// For example `wheelchair`.
    #[serde(default)]
    pub features: Vec<String>,
    #[serde(default)]
    pub entrance: Option<String>,
}

#[derive(Debug, Deserialize)]
pub struct Ticket {
    pub ticket_id: String,
    pub order_id: String,
    pub event_id: String,
    /// `None` in a standing section.
    pub seat_id: Option<String>,
    pub section: String,
    /// `None` in a standing section.
    pub place: Option<Place>,
    #[serde(default)]
    pub ticket_type: Option<String>,
    /// `valid`, `used`, `void` or `passed_on`.
    pub status: String,
    #[serde(default)]
    pub code: String,
    #[serde(default)]
    pub short_code: String,
    /// When the holder gets the code; `None` if they have it.
    #[serde(default)]
    pub delivered_at: Option<String>,
    /// For codes that change.
    #[serde(default)]
    pub changing_code: Option<ChangingCode>,
    /// Only a paper of the box office admits.
    #[serde(default)]
    pub printed: bool,
    #[serde(default)]
    pub offer: Option<MadeOffer>,
    /// What goes back if the ticket is returned now.
    #[serde(default)]
    pub refund: Option<Price>,
    #[serde(default)]
    pub refund_credit: Option<Price>,
    #[serde(default)]
    pub resale_credit: Option<Price>,
    /// The ticket is for sale.
    #[serde(default)]
    pub resale: Option<Resale>,
    /// What goes back when somebody has bought the ticket.
    #[serde(default)]
    pub resale_refund: Option<Price>,
}

impl Ticket {
    /// Sorts tickets as their seats stand in the hall. Standing places come first.
    pub fn seat_order(&self) -> Option<(&str, u16, u16)> {
        parse_seat_id(self.seat_id.as_deref()?)
    }
}

#[derive(Debug, Deserialize)]
pub struct Resale {
    pub until: String,
    /// Somebody is buying the seat, and has it until then.
    #[serde(default)]
    pub reserved_until: Option<String>,
}

/// What is behind a ticket's code at a time.
#[derive(Debug, Deserialize)]
pub struct ChangingCode {
    /// In hexadecimal digits.
    pub secret: String,
}

impl ChangingCode {
    pub fn digits(&self, at: Timestamp) -> String {
        let secret = text::parse_hex(&self.secret).and_then(|secret| secret.try_into().ok());
        secret.map_or(String::new(), |secret| CodeSecret(secret).digits(at))
    }
}

/// To whom a ticket is offered.
#[derive(Debug, Deserialize)]
pub struct MadeOffer {
    pub email: Option<String>,
    pub until: String,
}

#[derive(Deserialize)]
pub struct TicketOffers {
    pub offers: Vec<TicketOffer>,
}

/// A ticket that somebody offers to the visitor.
#[derive(Deserialize)]
pub struct TicketOffer {
    pub ticket_id: String,
    pub event_id: String,
    pub place: String,
    pub from: Option<String>,
    pub until: String,
    pub questions: Vec<Question>,
}

#[derive(Debug, Deserialize)]
pub struct TicketList {
    pub tickets: Vec<Ticket>,
    pub complete: bool,
}

#[derive(Debug, Deserialize)]
pub struct OrderSummary {
    pub order_id: String,
    pub event_id: String,
    pub status: OrderState,
    pub at: String,
}

#[derive(Debug, Deserialize)]
pub struct OrderList {
    pub orders: Vec<OrderSummary>,
}

#[derive(Deserialize)]
pub struct Person {
    pub email: String,
    pub name: Option<String>,
    /// Staff roles that the person can sign in with.
    pub roles: Vec<String>,
    pub passkeys: Vec<PasskeyView>,
}

impl Person {
    pub fn is_organizer(&self) -> bool {
        self.roles.iter().any(|role| role == "organizer")
    }
}
