//! The tickets of a move or an exchange with their new seats and types, as the ledger names them.

use std::collections::BTreeSet;

use after_sale::holders::check_count;
use api_types::after_sale::{MoveRequest, MovedTicket};
use api_types::problem::{Code, Problem};
use base::{Context, rejections};
use catalogue::{EventRecord, text};
use ledger::command::LegWant;
use ledger::events::Layout;
use ledger::office::OfficeWay;
use ledger::orders::Order;
use ledger::{Ledger, Rejection, SeatNo, SectionNo, ShardId, TicketId};
use sale::orders::companions::TypedSeat;
use sale::orders::conditions::{self, Place};
use sale::orders::ticket_types::on_sale;
use sale::orders::{answers, type_name};
use sale::reserve::tiers::present_tier;
use sale::reserve::{group_legs, named_seat};

pub struct NewSeats {
    pub legs: Vec<LegWant>,
    /// In the sequence of the seats that `legs` has for them.
    pub tickets: Vec<TicketId>,
    /// In the same sequence.
    pub typed: Vec<TypedSeat>,
    /// How a higher price is paid.
    pub way: Option<OfficeWay>,
}

impl NewSeats {
    /// `record` is the event of the order, and `target` that of the new seats.
    pub fn read(
        context: &Context,
        request: &MoveRequest,
        record: &EventRecord,
        order: &Order,
        target: &EventRecord,
    ) -> Result<Self, Problem> {
        check_count("tickets", request.tickets.len())?;
        context.require_known_seats(target)?;
        let mut all: Vec<(TicketId, TypedSeat)> = Vec::new();
        for (number, ticket) in request.tickets.iter().enumerate() {
            let field = |name: &str| format!("tickets[{number}]{name}");
            let seat = read_seat(ticket, target, field)?;
            if seat.1.is_some() && all.iter().any(|(_, (it, _))| *it == seat) {
                return Err(Problem::field(field(".seat_id"), "this seat is listed twice"));
            }
            let unknown = || Problem::new(Code::TICKET_UNKNOWN, "no such ticket").at(field(".ticket_id"));
            let id = text::parse_ticket(&ticket.ticket_id).ok_or_else(unknown)?;
            let from = section_of(order, id);
            if target.plan.is_extra(seat.0) || from.is_some_and(|it| record.plan.is_extra(it)) {
                let detail = "an extra cannot be moved or exchanged. Refund it and sell it again";
                return Err(Problem::field(field(""), detail));
            }
            let present = order.ticket_price(id).map_or(0, |it| it.ticket_type);
            let named = |name: &str| on_sale(target, name, &field(".ticket_type"));
            let kind = match (&ticket.ticket_type, type_name(record, present)) {
                (Some(name), _) => named(name)?,
                (None, _) if target.plan.event == order.event => present,
                (None, Some(name)) if !target.details.ticket_types.is_empty() => named(&name)?,
                (None, _) => 0,
            };
            all.push((id, (seat, kind)));
        }
        choose_tiers(context, order, target, &mut all)?;
        let seats: Vec<_> = all.iter().map(|(_, (seat, _))| *seat).collect();
        // Every release uses this sequence, so that the ledger recognizes a repetition through another node.
        let first_named = |section| seats.iter().position(|seat| seat.0 == section);
        all.sort_by_key(|(_, ((section, seat), _))| (seat.is_none(), first_named(*section)));
        let (tickets, typed): (_, Vec<TypedSeat>) = all.into_iter().unzip();
        let seats: Vec<_> = typed.iter().map(|(seat, _)| *seat).collect();
        let way = request.method.as_deref().map(OfficeWay::parse);
        Ok(Self {
            legs: group_legs(target, &seats).map_err(|why| why.at("tickets"))?,
            tickets,
            typed,
            way: way.map(|way| way.ok_or_else(invalid_method)).transpose()?,
        })
    }

    pub fn places(&self) -> Vec<Place> {
        self.typed
            .iter()
            .map(|((section, _), kind)| (*section, *kind))
            .collect()
    }

    /// Checks the conditions of areas and ticket types for a move within an event.
    pub async fn check_conditions(
        &self,
        context: &Context,
        record: &EventRecord,
        order: &Order,
        request: &MoveRequest,
    ) -> Result<(), Problem> {
        // The ledger refuses void tickets, unless the request is a repetition.
        if !self.tickets.iter().all(|id| order.tickets().any(|it| it == *id)) {
            return Ok(());
        }
        let places = self.places();
        // Holders who are reseated at the same price keep their types in any category.
        let is_chosen = |it: &MovedTicket| it.ticket_type.is_some() || it.section.is_some();
        if request.price.is_some() || request.tickets.iter().any(is_chosen) {
            let place = |id: &TicketId| Some((section_of(order, *id)?, order.ticket_price(*id)?.ticket_type));
            let present = self.tickets.iter().filter_map(place).collect();
            conditions::check_types(record, &places, present, "tickets")?;
        }
        conditions::check_change(context, record, order.buyer, Some(order), &self.tickets, &places).await
    }

    pub fn types(&self) -> Vec<u8> {
        self.typed.iter().map(|(_, kind)| *kind).collect()
    }

    /// The shards of the tickets and of their new seats.
    pub fn shards(&self) -> BTreeSet<ShardId> {
        let old = self.tickets.iter().map(|ticket| ticket.shard());
        old.chain(self.legs.iter().map(|leg| leg.shard)).collect()
    }
}

fn section_of(order: &Order, ticket: TicketId) -> Option<SectionNo> {
    Some(answers::section_of(order, order.place_of(ticket)?.0))
}

/// A ticket that stays in its area keeps its tier. Those that enter one get its present tier together.
fn choose_tiers(
    context: &Context,
    order: &Order,
    target: &EventRecord,
    moved: &mut [(TicketId, TypedSeat)],
) -> Result<(), Problem> {
    for area in &target.details.areas {
        let is_own = |section: &SectionNo| order.event == target.plan.event && area.sections().any(|it| it == *section);
        let mut entering = Vec::new();
        for (id, ((section, _), _)) in moved
            .iter_mut()
            .filter(|(_, (seat, _))| area.sections().any(|it| it == seat.0))
        {
            let kept = if order.tickets().any(|it| it == *id) {
                section_of(order, *id).filter(is_own)
            } else {
                // A repeated request has to name the tier that the first one got.
                order.held_seats().into_iter().map(|it| it.0).rfind(is_own)
            };
            match kept {
                Some(tier) => *section = tier,
                None => entering.push(section),
            }
        }
        if let Some(named) = entering.first() {
            let tier = present_tier(context, target, **named, entering.len())?;
            entering.into_iter().for_each(|it| *it = tier);
        }
    }
    Ok(())
}

pub fn invalid_method() -> Problem {
    Problem::field("method", "cash, card or transfer")
}

/// Runs a command's check in the current state of each shard.
pub async fn check_in_shards(
    context: &Context,
    shards: BTreeSet<ShardId>,
    check: impl Fn(&Ledger) -> Option<Rejection> + Sync,
) -> Result<(), Problem> {
    let deadline = context.config.limits.deadline;
    for shard in shards {
        context.backend.catch_up(shard, deadline).await?;
        match context.read(shard, |ledger, _| check(ledger))? {
            // The same command can be under way.
            None | Some(Rejection::Busy | Rejection::LegEnded) => {}
            Some(why) => return Err(rejections::problem(why)),
        }
    }
    Ok(())
}

fn read_seat(
    ticket: &MovedTicket,
    record: &EventRecord,
    field: impl Fn(&str) -> String,
) -> Result<(SectionNo, Option<SeatNo>), Problem> {
    match (&ticket.seat_id, &ticket.section) {
        (Some(id), None) => {
            let unknown = || Problem::new(Code::SEAT_UNKNOWN, "no such seat").at(field(".seat_id"));
            let (section, seat) = named_seat(record, id).ok_or_else(unknown)?;
            Ok((section, Some(seat)))
        }
        (None, Some(name)) => {
            let unknown = || Problem::new(Code::SECTION_UNKNOWN, "no such section").at(field(".section"));
            let section = record.section_no(name).ok_or_else(unknown)?;
            let detail = "this section has numbered seats; name one in seat_id";
            match record.plan.section(section).ok_or_else(unknown)?.layout {
                Layout::Standing { .. } => Ok((section, None)),
                Layout::Seated(_) => Err(Problem::field(field(".section"), detail)),
            }
        }
        _ => Err(Problem::field(field(""), "either seat_id or section")),
    }
}
