//! Constructors of the requests that the tools send most often.

use api_types::events::{CreateRequest, QueueRequest, SectionRequest, default_draw};
use api_types::orders::PayRequest;
use api_types::reserve::{BestAvailable, ReserveRequest};
use cluster::sharding::default_shard_count;

use super::now_ms;
use super::open_event::rfc3339;

/// The most tickets of an event that one order, and one buyer, can have.
#[derive(Clone, Copy, Debug)]
pub struct TicketLimits {
    pub per_order: u16,
    pub per_buyer: u16,
}

/// An event without a waiting room that opened a minute ago.
pub fn event(
    name: &str,
    venue: &str,
    hold_seconds: u32,
    limits: TicketLimits,
    sections: Vec<SectionRequest>,
) -> CreateRequest {
    CreateRequest {
        name: name.to_owned(),
        venue: venue.to_owned(),
        opens_at: rfc3339(now_ms() - 60_000),
        currency: "EUR".to_owned(),
        hold_seconds,
        max_per_order: limits.per_order,
        max_per_buyer: limits.per_buyer,
        queue: None,
        spread: None,
        sections: Some(sections),
        release_window_seconds: None,
        chart: None,
        prices: Default::default(),
        held_back: Vec::new(),
        ticket_types: Vec::new(),
        slug: None,
        date_of: None,
        night_of: None,
        about: None,
        areas: Vec::new(),
        days: Vec::new(),
    }
}

/// An [`event`] with one shard per 100,000 seats, so that a measurement does not depend on the number of nodes.
pub fn event_on_fewest_shards(
    name: &str,
    venue: &str,
    hold_seconds: u32,
    limits: TicketLimits,
    sections: Vec<SectionRequest>,
) -> CreateRequest {
    let capacities = sections.iter().map(|it| match it.rows.zip(it.seats_per_row) {
        Some((rows, seats)) => u64::from(rows) * u64::from(seats),
        None => it.capacity.map_or(0, u64::from),
    });
    CreateRequest {
        spread: Some(default_shard_count(capacities.sum(), 1)),
        ..event(name, venue, hold_seconds, limits, sections)
    }
}

pub fn waiting_room(admit_per_minute: u32) -> QueueRequest {
    QueueRequest {
        admit_per_minute,
        draw: default_draw(),
        beacon: None,
        verify_at_turn: false,
    }
}

pub fn standing_section(name: String, capacity: u32, price: u64) -> SectionRequest {
    SectionRequest {
        name,
        rows: None,
        seats_per_row: None,
        best_row: None,
        capacity: Some(capacity),
        price,
        tier: 0,
        type_prices: Vec::new(),
        blocked: Vec::new(),
        accessible: Vec::new(),
    }
}

/// The server refuses a section that is too large.
pub fn seated_section(name: String, rows: u32, seats_per_row: u32, price: u64) -> SectionRequest {
    let narrow = |count| Some(u16::try_from(count).unwrap_or(u16::MAX));
    SectionRequest {
        rows: narrow(rows),
        seats_per_row: narrow(seats_per_row),
        capacity: None,
        ..standing_section(name, 0, price)
    }
}

pub fn seats(event: &str, seat_ids: Vec<String>) -> ReserveRequest {
    ReserveRequest {
        event_id: event.to_owned(),
        seat_ids,
        general_admission: Vec::new(),
        best_available: None,
        ticket_types: None,
        queue_token: None,
        replaces: None,
        voucher: None,
        source: None,
    }
}

pub fn best_seats(event: &str, count: u8) -> ReserveRequest {
    ReserveRequest {
        best_available: Some(best_available(count)),
        ..seats(event, Vec::new())
    }
}

pub fn best_available(count: u8) -> BestAvailable {
    BestAvailable {
        count,
        sections: Vec::new(),
        max_price: None,
        accessible: false,
        except: Vec::new(),
    }
}

pub fn payment(method: &str) -> PayRequest {
    PayRequest {
        account: None,
        payment_method: Some(method.to_owned()),
        price: None,
    }
}
