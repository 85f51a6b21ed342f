//! `POST /api/v1/organizer/orders/{id}/move`: the box office gives tickets of a paid order other seats.

use axum::extract::State;
use catalogue::EventRecord;
use catalogue::text;
use ledger::command::{Command, LegWant, MoveTickets, MovedPrice, Want};
use ledger::{OrderId, SectionNo, TicketId, version};
use payments::OfficeWay;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::check_count;
use crate::auth::{AuditContext, Caller, Task};
use crate::extract::{Json, PathText, Query};
use crate::orders::{ExpectedPrice, FoundOrder, Price, find_visible, move_answers};
use crate::problem::{Code, Problem};
use crate::rejections;
use crate::reserve::{StandingWant, named_legs, named_seat};
use crate::state::AppState;

#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct MoveRequest {
    /// Each ticket with its new seat.
    #[schema(min_items = 1, max_items = 64)]
    pub tickets: Vec<MovedTicket>,
    /// What the whole order costs afterwards, as the clerk has seen it: the new seats have their own price. A lower one is returned.
    /// Absent: the tickets cost what they have cost.
    pub price: Option<ExpectedPrice>,
    /// How a higher price was paid: `cash`, `card` for a terminal that is not connected to Usher, or `transfer`.
    #[schema(pattern = "^(cash|card|transfer)$")]
    pub method: Option<String>,
}

#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct MovedTicket {
    pub ticket_id: String,
    /// A numbered seat, also one that is held back.
    pub seat_id: Option<String>,
    /// Or a place in this standing section.
    #[schema(max_length = 64)]
    pub section: Option<String>,
}

#[derive(Deserialize)]
pub struct MoveQuery {
    #[serde(default)]
    check: bool,
}

#[derive(Serialize, ToSchema)]
pub struct MoveAnswer {
    /// Price of the order before the move. With `check`, it is the present one.
    before: Price,
    /// Price of the order if the new seats have their own price; null if the tickets' types are not sold there.
    after: Option<Price>,
}

/// Gives tickets other seats. Their codes change, and the buyer gets a mail with the old and the new seats.
#[utoipa::path(post, path = "/api/v1/organizer/orders/{id}/move", tag = "orders",
    params(("id" = String, Path), ("check" = Option<bool>, Query, description = "moves nothing, and answers with the prices")),
    request_body = MoveRequest,
    responses((status = 200, body = MoveAnswer), (status = "4XX", body = crate::problem::ProblemBody),
        (status = "5XX", body = crate::problem::ProblemBody)))]
pub async fn create(
    State(state): State<AppState>,
    caller: Caller,
    audit: AuditContext,
    PathText(id): PathText,
    Query(MoveQuery { check }): Query<MoveQuery>,
    Json(request): Json<MoveRequest>,
) -> Result<axum::Json<MoveAnswer>, Problem> {
    let (found, record) = find_visible(&state, &id, &caller, Task::Orders, true).await?;
    state.require(&caller, Task::Orders, &record)?;
    let FoundOrder::Open(order) = found else {
        return Err(Problem::new(Code::ORDER_OVER, "the order is over"));
    };
    let home = order.id.home();
    state.require_version(home, version::AFTER_SALE)?;
    let moved = request.command(&record, order.id, caller.person.0)?;
    // Both at the same moment: the clerk takes the difference.
    let (before, after) = state.read(home, |ledger, _| {
        let before = ledger.order(order.id).unwrap_or(&order).amount();
        (before, ledger.price_after_move(&moved))
    })?;
    let answer = MoveAnswer {
        before: Price::of(&record, before),
        after: after.map(|amount| Price::of(&record, amount)),
    };
    if check {
        return Ok(axum::Json(answer));
    }
    // The entry comes first, so that no move lacks one. A move that is refused or repeated gets none.
    let is_new = state.read(home, |ledger, _| ledger.would_move(&moved))?;
    if is_new.map_err(rejections::problem)? {
        let about = format!("{} {} tickets", text::id(order.id.0), moved.tickets.len());
        let entry = audit.entry(&state, "order.move", about);
        state.add_audit_entry(entry).await?;
    }
    let deadline = state.config.limits.deadline;
    let command = Command::MoveTickets(Box::new(moved));
    let committed = state.backend.propose(home, command, deadline).await?;
    committed.outcome.map_err(rejections::problem)?;
    state.backend.catch_up(home, deadline).await?;
    move_answers(&state, &record, order.id).await?;
    Ok(axum::Json(answer))
}

impl MoveRequest {
    fn command(
        &self,
        record: &EventRecord,
        order: OrderId,
        clerk: u128,
    ) -> Result<MoveTickets, Problem> {
        check_count("tickets", self.tickets.len())?;
        let (mut seats, mut standing) = (Vec::new(), Vec::<StandingWant>::new());
        for (number, ticket) in self.tickets.iter().enumerate() {
            match (&ticket.seat_id, &ticket.section) {
                (Some(seat), None) => seats.push(seat.clone()),
                (None, Some(section)) => {
                    match standing.iter_mut().find(|want| want.section == *section) {
                        Some(want) => want.count += 1,
                        None => standing.push(StandingWant {
                            section: section.clone(),
                            count: 1,
                        }),
                    }
                }
                _ => {
                    let detail = "either seat_id or section";
                    return Err(Problem::field(format!("tickets[{number}]"), detail));
                }
            }
        }
        let legs = named_legs(record, &seats, &standing)?;
        let way = self.method.as_deref().map(|method| {
            let way = OfficeWay::parse(method);
            way.ok_or_else(|| Problem::field("method", "cash, card or transfer"))
        });
        Ok(MoveTickets {
            order,
            tickets: self.in_order_of(record, &legs)?,
            legs,
            price: match &self.price {
                None => MovedPrice::Kept,
                Some(price) => MovedPrice::New {
                    expected: price.amount,
                    method: way
                        .transpose()?
                        .map_or(String::new(), |way| way.method(clerk)),
                },
            },
        })
    }

    /// The tickets in the sequence of the seats that `legs` has for them.
    fn in_order_of(
        &self,
        record: &EventRecord,
        legs: &[LegWant],
    ) -> Result<Vec<TicketId>, Problem> {
        let mut sorted: Vec<(usize, usize, TicketId)> = Vec::with_capacity(self.tickets.len());
        for (number, ticket) in self.tickets.iter().enumerate() {
            let field = format!("tickets[{number}].ticket_id");
            let unknown = || Problem::new(Code::TICKET_UNKNOWN, "no such ticket").at(field);
            let id = text::parse_ticket(&ticket.ticket_id).ok_or_else(unknown)?;
            let place = ticket.place_in(record, legs);
            // `named_legs` has found all of them.
            let (leg, seat) = place.unwrap_or((usize::MAX, number));
            sorted.push((leg, seat, id));
        }
        sorted.sort_by_key(|(leg, seat, _)| (*leg, *seat));
        Ok(sorted.into_iter().map(|(.., id)| id).collect())
    }
}

impl MovedTicket {
    /// Index of the leg that has the ticket's new seat, and of the seat in it; 0 for all places in a standing section.
    fn place_in(&self, record: &EventRecord, legs: &[LegWant]) -> Option<(usize, usize)> {
        let of_section = |section: SectionNo| {
            let leg = legs.iter().position(|leg| match leg.want {
                Want::Seats { section: known, .. } | Want::Standing { section: known, .. } => {
                    known == section
                }
                Want::Best { .. } => false,
            })?;
            Some((leg, &legs[leg].want))
        };
        if let Some(section) = &self.section {
            return Some((of_section(record.section_no(section)?)?.0, 0));
        }
        let (section, seat) = named_seat(record, self.seat_id.as_deref()?)?;
        let (leg, Want::Seats { seats, .. }) = of_section(section)? else {
            return None;
        };
        let at = seats.as_slice().iter().position(|known| *known == seat)?;
        Some((leg, at))
    }
}
