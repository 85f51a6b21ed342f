//! Actions on tickets: refunds, returns, moves, exchanges, transfers, resale and scans.

use ledger::command::*;
use ledger::credit::Credit;
use ledger::events::EventPlan;
use ledger::office::OfficeWay;
use ledger::scan::{Period, ScanAction, ScanId};
use ledger::seat_list::SeatList;
use ledger::seats::Ticket;
use ledger::*;

use super::{events, orders, payments};
use crate::commands::{CASH, ISSUER, at_door, entry_scan, new_order};
use crate::{Action, Scenario, World};

pub const ACTIONS: &[(usize, Action)] = &[
    (2, refund),
    (3, give_back),
    (6, move_tickets),
    (4, exchange),
    (3, offer),
    (2, accept),
    (2, accept_together),
    (1, give),
    (5, resell),
    (4, buy_resold),
    (1, scan),
    (2, scan_anything),
    (1, renew),
    (1, import),
];

pub fn refund(world: &mut dyn Scenario) -> Option<()> {
    let (Ticket { order, .. }, tickets) = world.some_tickets()?;
    world.attempt(order.home(), Command::RefundTickets { order, tickets })
}

pub fn give_back(world: &mut dyn Scenario) -> Option<()> {
    let (Ticket { order, buyer, .. }, tickets) = world.some_tickets()?;
    let home = world.shard(order.home());
    let due = home.refund_by_rules(order, &tickets).unwrap_or_default();
    let command = Command::ReturnTickets {
        order,
        tickets,
        refund: due.money + Money(u64::from(world.is_unusual(20))),
        credit: (due.credit > Money::ZERO).then_some(Credit {
            issuer: ISSUER,
            amount: due.credit,
        }),
        holder: Some(world.mostly(buyer)),
    };
    world.attempt(order.home(), command)
}

/// New seats for as many of the tickets as the event has room for. The other tickets are removed from the list.
fn new_seats(
    world: &World,
    plan: &EventPlan,
    tickets: &mut Vec<TicketId>,
    own: Option<OrderId>,
) -> Option<Vec<LegWant>> {
    let legs = world.group_legs(plan, tickets.len(), own)?;
    tickets.truncate(legs.iter().map(|leg| usize::from(leg.want.count())).sum());
    Some(legs)
}

pub fn move_tickets(world: &mut dyn Scenario) -> Option<()> {
    let (Ticket { order, section, .. }, mut tickets) = world.some_tickets()?;
    let own = (world.mix.has_unusual_values || world.rng.one_in(3)).then_some(order);
    let mut moved = MoveTickets {
        order,
        types: Vec::new(),
        legs: new_seats(world, &world.plan_of(section.event)?, &mut tickets, own)?,
        tickets,
        price: MovedPrice::Kept,
    };
    if world.has_version(version::EXCHANGES) && world.is_unusual(4) {
        moved.types = vec![world.rng.one_of(&[0, 1, 1, 9]); moved.tickets.len()];
    }
    if let Some(expected) = world.shard(order.home()).price_after_move(&moved)
        && !world.rng.one_in(4)
    {
        let method = if world.is_unusual(2) {
            "office:card:2".to_owned()
        } else {
            CASH.to_owned()
        };
        moved.price = MovedPrice::New { expected, method };
    }
    world.attempt(order.home(), Command::MoveTickets(Box::new(moved)))
}

/// Later actions often continue with the new order.
pub fn exchange(world: &mut dyn Scenario) -> Option<()> {
    let (first, mut tickets) = world.some_tickets()?;
    if world.plans.len() < 2 {
        events::create(world);
    }
    let is_any = world.is_unusual(8);
    let plans = world.plans.iter();
    let plans = plans.filter(|plan| is_any || plan.event != first.section.event);
    let (from, plan) = (first.order, world.rng.pick(plans)?.clone());
    world.has_version(version::EXCHANGES).then_some(())?;
    let own = world.is_unusual(2).then_some(from);
    let legs = new_seats(world, &plan, &mut tickets, own)?;
    let mut value = world.shard(from.home()).ticket_value(from, &tickets).ok()?;
    value.money += Money(u64::from(world.is_unusual(20)));
    let home = world.home(&plan, value.buyer, legs[0].shard);
    let order = world.new_order_id(home);
    let kind = world.is_unusual(3).then(|| world.rng.one_of(&[1, 9]));
    let way = world.rng.one_of(&[OfficeWay::Cash, OfficeWay::Card]);
    let exchange = ExchangeTickets {
        from,
        value,
        order,
        event: plan.event,
        legs,
        types: vec![kind.unwrap_or(0); tickets.len()],
        prices: vec![Money(world.amount()); tickets.len()],
        complimentary: world
            .has_version(version::LINE_TERMS)
            .then(|| PlaceMask(world.rng.one_of(&[0, 1]))),
        tickets,
        clerk: world.buyer(),
        way: (!world.is_unusual(10)).then_some(way),
        pay_out: world.rng.one_in(2),
    };
    world.attempt(home, Command::ExchangeTickets(Box::new(exchange)))?;
    world.focus.set(None);
    world.prefer(world.rng.one_of(&[from, order]));
    Some(())
}

fn offer_of(world: &World, ticket: TicketId) -> Option<TicketOffer> {
    let tickets = world.shard(ticket.shard()).tickets();
    tickets.ownership(ticket).offer
}

/// Offers tickets, or withdraws their offers.
pub fn offer(world: &mut dyn Scenario) -> Option<()> {
    let (first, tickets) = world.some_tickets()?;
    let (holder, to, until) = (world.mostly(first.buyer), world.buyer(), world.deadline());
    let withdraws = offer_of(world, first.id).is_some() && world.rng.one_in(2);
    let offer = (!withdraws && !world.is_unusual(8)).then_some(TicketOffer { to, until });
    (to != holder || withdraws || world.is_unusual(2)).then_some(())?;
    tickets.into_iter().take(4).try_for_each(|ticket| {
        let command = Command::OfferTicket { ticket, holder, offer };
        world.attempt(ticket.shard(), command)
    })
}

/// A ticket that is offered, and usually its recipient.
fn offered(world: &World) -> Option<(Ticket, BuyerId)> {
    let ticket = world.ticket_where(&|it| offer_of(world, it.id).is_some())?;
    let to = offer_of(world, ticket.id).map_or(ticket.buyer, |offer| offer.to);
    Some((ticket, world.mostly(to)))
}

pub fn accept(world: &mut dyn Scenario) -> Option<()> {
    let (Ticket { id: ticket, .. }, buyer) = offered(world)?;
    world.attempt(ticket.shard(), Command::AcceptTicket { ticket, buyer })
}

/// Accepts the tickets that are offered to a buyer, in all shards.
pub fn accept_together(world: &mut dyn Scenario) -> Option<()> {
    let (first, buyer) = offered(world)?;
    let plan = world.plan_of(first.section.event)?;
    let is_wanted = |id: &TicketId| {
        *id == first.id || offer_of(world, *id).is_some_and(|it| it.to == buyer) && !world.is_unusual(3)
    };
    let tickets = world.tickets().map(|it| it.id).filter(is_wanted).collect();
    world.has_version(version::TICKETS_ACCEPTED_TOGETHER).then_some(())?;
    let home = world.home(&plan, buyer, first.id.shard());
    world.attempt(home, Command::AcceptTickets { tickets, buyer })
}

pub fn give(world: &mut dyn Scenario) -> Option<()> {
    let (first, tickets) = world.some_tickets()?;
    let (from, to) = (world.mostly(first.buyer), world.office_buyer());
    world.attempt(first.id.shard(), Command::GiveTickets { tickets, from, to })
}

/// Lists tickets for resale, or removes their listings.
pub fn resell(world: &mut dyn Scenario) -> Option<()> {
    let (first, tickets) = world.some_tickets()?;
    let terms = world.plan_of(first.section.event)?.rules.after_sale.resale;
    let resale = Resale {
        until: world.deadline(),
        kept_share: terms.unwrap_or_default().kept_share,
    };
    let ownership = world.shard(first.id.shard()).tickets().ownership(first.id);
    let odds = if ownership.resale.is_some() { 2 } else { 10 };
    let resale = (!world.rng.one_in(odds)).then_some(resale);
    let holder = world.mostly(first.buyer);
    tickets.into_iter().try_for_each(|ticket| {
        let command = Command::ResellTicket { ticket, holder, resale };
        world.attempt(ticket.shard(), command)
    })
}

/// Reserves all seats of an event that their holders resell, and usually pays for them.
fn buy_resold(world: &mut dyn Scenario) -> Option<()> {
    let plan = world.plan()?;
    let mut legs = Vec::new();
    for (section, planned) in (0..).map(SectionNo).zip(&plan.sections) {
        let (event, shard) = (plan.event, planned.shard);
        let (table, key) = (world.shard(shard).seats(), SectionKey { event, section });
        let on_sale: Vec<Option<SeatNo>> = table.seats_on_sale(key).take(16).collect();
        let seats: Vec<SeatNo> = on_sale.iter().flatten().copied().collect();
        let want = match (on_sale.len(), seats.len()) {
            (0, _) => continue,
            // Such places are sold after all others.
            (_, 0) => Want::Standing {
                section,
                count: table.section(key)?.counts().available.min(16) as u8,
            },
            _ => Want::Seats {
                section,
                seats: SeatList::new(&seats)?,
            },
        };
        legs.push(LegWant { shard, want });
    }
    let until = world.now.plus_ms(60_000);
    let order = world.new_order_id(legs.first()?.shard);
    let open = OpenOrder {
        office: Some(OfficeOrder::until(until)),
        ..new_order(order, plan.event, world.buyer(), legs)
    };
    let order = orders::open_order(world, open)?;
    if world.rng.one_in(3) {
        Some(())
    } else {
        payments::pay(world, order)
    }
}

fn imported_id(world: &World) -> TicketId {
    TicketId(1 + world.rng.below(6) as u128)
}

/// An entry with the latest code of a ticket, or with an earlier one.
pub fn scan(world: &mut dyn Scenario) -> Option<()> {
    let Ticket { id, section, .. } = world.ticket_where(&|_| true)?;
    let latest = world.shard(id.shard()).tickets().revision(id);
    let earlier = world.rng.below(usize::from(latest) + 1) as u16;
    let revision = world.rng.one_of(&[latest, earlier]);
    let scan = entry_scan(world.rng.next() >> 32, id, revision, world.now);
    world.attempt(id.shard(), at_door(section.event, vec![scan]))
}

/// Scans of all kinds, with few ids, so that they are repeated and undone.
fn scan_anything(world: &mut dyn Scenario) -> Option<()> {
    let ticket = world.ticket_where(&|_| true)?;
    let (shard, event) = (ticket.id.shard(), ticket.section.event);
    let revision = world.shard(shard).tickets().revision(ticket.id);
    let mut scans = Vec::new();
    for _ in 0..world.rng.one_of(&[1, 1, 2, 8]) {
        let undo = ScanAction::Undo(ScanId(world.rng.next() % 12));
        let (imported, now) = (imported_id(world), world.now);
        scans.push(Scan {
            id: ScanId(world.rng.next() % 12),
            ticket: world.rng.one_of(&[ticket.id, ticket.id, ticket.id, imported]),
            revision: world.rng.one_of(&[revision, revision, 0, u16::MAX]),
            action: world
                .rng
                .one_of(&[ScanAction::Entry, ScanAction::Entry, ScanAction::Exit, undo]),
            at: world.rng.one_of(&[now, now, Timestamp(0), Timestamp(u64::MAX)]),
            is_offline: world.rng.one_in(2),
            // Shards below the version of areas ignore it. The last one is empty.
            period: world
                .rng
                .one_of(&[None, None, Some((0, now.0)), Some((now.0, u64::MAX)), Some((now.0, 0))])
                .map(|(from, until)| Period {
                    from: Timestamp(from),
                    until: Timestamp(until),
                }),
        });
    }
    let scans = RecordScans {
        event,
        door: world.rng.one_of(&["A", "A", "B", "C", "D"]).into(),
        re_entry: world.rng.one_in(2),
        scans,
    };
    world.attempt(shard, Command::RecordScans(Box::new(scans)))
}

fn renew(world: &mut dyn Scenario) -> Option<()> {
    let ticket = world.ticket_where(&|_| true)?.id;
    let from = world.rng.one_of(&[0, 1, u16::MAX]);
    world.attempt(ticket.shard(), Command::RenewTicket { ticket, from })
}

fn import(world: &mut dyn Scenario) -> Option<()> {
    let plan = world.plan()?;
    let tickets = (0..world.rng.below(4)).map(|_| ImportedTicket {
        id: imported_id(world),
        details: vec![1, 2, 3],
        is_void: world.rng.one_in(4),
    });
    let (event, tickets) = (plan.event, tickets.collect());
    world.attempt(plan.sections[0].shard, Command::ImportTickets { event, tickets })
}
