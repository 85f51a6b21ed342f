//! Occupancy of the seats that are no longer used, and the available seats.

use std::collections::{BTreeMap, BTreeSet};

use api_types::problem::Problem;
use base::Context;
use base::halls::Places;
use catalogue::seat_ids::row_and_number;
use charts::Point;
use ledger::events::Layout;
use ledger::outcome::{LegSeats, OrderPhase};
use ledger::seats::{LegState, SeatStatus};
use ledger::{BuyerId, Ledger, OrderId, SeatNo, SectionKey, SectionNo, ShardId, TicketId};
use sale::tickets::scans::use_of;

use super::placing::Chair;

/// Between two seats, and between two rows, where no plan says it. In centimetres.
const SEAT_CM: i32 = 50;

const ROW_CM: i32 = 100;

pub struct Sitting {
    pub free: Vec<Chair>,
    /// In the order of their seats.
    pub orders: Vec<Order>,
    /// Reservations of the box office, which can last for weeks.
    pub kept: Vec<Kept>,
    /// Number of seats that people are paying for online.
    pub unpaid: usize,
}

/// An unpaid reservation, with those of its seats that are among the named ones.
pub struct Kept {
    pub id: OrderId,
    pub buyer: BuyerId,
    pub seats: Vec<Seat>,
}

/// The tickets of a paid order that need other seats.
pub struct Order {
    pub id: OrderId,
    pub buyer: BuyerId,
    pub tickets: Vec<(TicketId, Chair)>,
    /// Whether one of the tickets has been checked in.
    pub is_used: bool,
}

pub type Seat = (SectionNo, SeatNo);

/// A ticket as the ledger knows it.
struct Sold {
    order: OrderId,
    buyer: BuyerId,
    ticket: TicketId,
    seat: Seat,
    is_used: bool,
}

impl Sold {
    fn of(ledger: &Ledger, ticket: TicketId, seat: Seat) -> Option<Self> {
        let known = ledger.tickets().get(ticket)?;
        Some(Self {
            order: known.order,
            buyer: ledger.tickets().bought_by(ticket)?,
            ticket,
            seat,
            is_used: use_of(&ledger.tickets().scans(&known)).is_some(),
        })
    }
}

impl Order {
    pub fn chairs(&self) -> Vec<Chair> {
        self.tickets.iter().map(|(_, chair)| *chair).collect()
    }
}

impl Sitting {
    pub fn read(context: &Context, places: &Places<'_>, unused: &BTreeSet<Seat>) -> Result<Self, Problem> {
        let plan = &places.record().plan;
        let event = plan.event;
        let mut free: Vec<Seat> = Vec::new();
        for (section, planned) in (0..).map(SectionNo).zip(&plan.sections) {
            context.read(planned.shard, |ledger, _| {
                let states = ledger
                    .seats()
                    .section(SectionKey { event, section })
                    .into_iter()
                    .flat_map(|it| it.states());
                let available = (0..)
                    .map(SeatNo)
                    .zip(states)
                    .filter(|(_, status)| *status == Some(SeatStatus::Available));
                free.extend(available.map(|(seat, _)| (section, seat)));
            })?;
        }
        let (mut sold, mut kept, mut unpaid) = (Vec::new(), Vec::<Kept>::new(), 0);
        let mut kept_at = BTreeMap::new();
        for &(section, seat) in unused {
            let Some(shard) = plan.section(section).map(|it| it.shard) else {
                continue;
            };
            let key = SectionKey { event, section };
            // The seat of a resale listing is for sale, and its ticket is still valid.
            sold.extend(context.read(shard, |ledger, _| {
                Sold::of(ledger, ledger.seats().ticket_on_sale(key, seat)?.id, (section, seat))
            })?);
            match sitting_on(context, shard, key, seat)? {
                Some(Taken::Sold(ticket)) => sold.push(ticket),
                Some(Taken::Kept(id, buyer)) => {
                    let at = *kept_at.entry(id).or_insert(kept.len());
                    if at == kept.len() {
                        let seats = Vec::new();
                        kept.push(Kept { id, buyer, seats });
                    }
                    kept[at].seats.push((section, seat));
                }
                Some(Taken::Unpaid) => unpaid += 1,
                None => {}
            }
        }
        let free = free.into_iter().filter(|seat| !unused.contains(seat));
        let free = free.filter_map(|(section, seat)| chair(places, section, seat));
        let free = free.collect();
        let mut orders: Vec<Order> = Vec::new();
        let mut known: BTreeMap<OrderId, usize> = BTreeMap::new();
        for ticket in sold {
            let (section, seat) = ticket.seat;
            let Some(chair) = chair(places, section, seat) else {
                continue;
            };
            let at = *known.entry(ticket.order).or_insert_with(|| {
                orders.push(Order {
                    id: ticket.order,
                    buyer: ticket.buyer,
                    tickets: Vec::new(),
                    is_used: false,
                });
                orders.len() - 1
            });
            orders[at].tickets.push((ticket.ticket, chair));
            orders[at].is_used |= ticket.is_used;
        }
        Ok(Self {
            free,
            orders,
            kept,
            unpaid,
        })
    }
}

/// Why a seat is not free.
enum Taken {
    Sold(Sold),
    Kept(OrderId, BuyerId),
    Unpaid,
}

/// `None` if the seat is not taken.
fn sitting_on(context: &Context, shard: ShardId, section: SectionKey, seat: SeatNo) -> Result<Option<Taken>, Problem> {
    let Some(leg) = context.read(shard, |ledger, _| ledger.seats().leg_of_seat(section, seat))? else {
        return Ok(None);
    };
    let id = leg.key.order;
    match context.read(id.home(), |ledger, _| ledger.order(id).cloned())? {
        Some(order) if order.is_reservation() && order.phase() == OrderPhase::Held => {
            Ok(Some(Taken::Kept(id, order.buyer)))
        }
        Some(order) if order.is_paid() && leg.state == LegState::Sold => context.read(shard, |ledger, _| {
            let LegSeats::Numbered(seats) = &leg.seats else {
                return None;
            };
            let ordinal = seats.as_slice().iter().position(|known| *known == seat)?;
            let ticket = *order.leg_tickets(usize::from(leg.key.leg)).get(ordinal)?;
            Sold::of(ledger, ticket, (section.section, seat)).map(Taken::Sold)
        }),
        _ => Ok(Some(Taken::Unpaid)),
    }
}

/// `None` if the event has no such seat.
fn chair(places: &Places<'_>, section: SectionNo, seat: SeatNo) -> Option<Chair> {
    let plan = places.record().plan.section(section)?;
    let Layout::Seated(grid) = &plan.layout else {
        return None;
    };
    let (row, column) = row_and_number(grid.seats_per_row, seat);
    let painted = places.chair(section, seat);
    // Sections without a plan are placed one behind the other.
    let (behind, row_cm) = (i32::from(section.0) * 100 * ROW_CM, i32::from(row) * ROW_CM);
    let at = Point::new(i32::from(column) * SEAT_CM, behind + row_cm);
    Some(Chair {
        section,
        seat,
        row,
        column,
        at: painted.map_or(at, |painted| painted.at),
        price: plan.price,
        is_wheelchair_place: grid.accessible.binary_search(&seat).is_ok(),
    })
}
