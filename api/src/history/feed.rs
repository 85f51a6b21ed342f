//! `GET /api/v1/events/{id}/feed`: everything that has happened at an event, from the read model.

use axum::Json;
use axum::extract::State;
use catalogue::EventRecord;
use ledger::change::{Change, SeatChange};
use ledger::outcome::{LegSeats, OrderPhase};
use ledger::scan::Movement;
use ledger::seats::ticket_id;
use ledger::{SeatNo, ShardId};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::query::query;
use super::{FeedLine, parse_limit};
use crate::auth::{Caller, Task};
use crate::events::event_in_path;
use crate::extract::{PathText, Query};
use crate::orders::{seat_id, status};
use crate::problem::{Code, Problem};
use crate::state::AppState;
use catalogue::text;

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub struct FeedQuery {
    shard: u16,
    /// Number of the first line wanted; default 1.
    from: Option<u64>,
    limit: Option<usize>,
}

/// A change. Fields that do not apply to its type are left out.
#[derive(Clone, Debug, Default, Serialize, Deserialize, ToSchema)]
pub struct FeedLineView {
    /// Counts the shard's changes without gaps.
    #[schema(minimum = 1, maximum = 9007199254740991i64)]
    pub number: u64,
    /// Index of the entry in the shard's log.
    #[schema(minimum = 0, maximum = 9007199254740991i64)]
    pub index: u64,
    pub at: String,
    /// `order_opened`, `seats_held`, ...
    #[serde(rename = "type")]
    pub kind: String,
    pub event_id: String,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub order_id: Option<String>,
    /// The buyer's id in the ledger: 32 hexadecimal digits.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub buyer: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub section: Option<String>,
    /// Ids of numbered seats that changed.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub seats: Vec<String>,
    /// Number of seats that changed.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(minimum = 0, maximum = 65535)]
    pub places: Option<u16>,
    /// Tickets that were issued or became void.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub ticket_ids: Vec<String>,
    /// When the hold expires.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub until: Option<String>,
    /// Number of the payment attempt, from 1.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(minimum = 0, maximum = 255)]
    pub attempt: Option<u8>,
    /// Minor units.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(minimum = 0, maximum = 9007199254740991i64)]
    pub amount: Option<u64>,
    /// Why an order ended.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub why: Option<String>,
    /// When the door has scanned the ticket, by its own clock.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub scanned_at: Option<String>,
    /// The event's version, the number of people in the waiting room, the admission cursor, or how often a ticket got a new code.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(minimum = 0, maximum = 9007199254740991i64)]
    pub value: Option<u64>,
}

/// A part of a shard's feed.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct FeedView {
    #[schema(minimum = 1, maximum = 4095)]
    pub shard: u16,
    /// Number of shards in the cluster. The changes of an event are spread over them.
    #[schema(minimum = 0, maximum = 4095)]
    pub shards: u16,
    /// Number of the oldest change that this node has.
    #[schema(minimum = 1, maximum = 9007199254740991i64)]
    pub first: u64,
    /// Number that the next change will have.
    #[schema(minimum = 1, maximum = 9007199254740991i64)]
    pub end: u64,
    /// Whether older changes are missing. Another node may have them, unless they are too old.
    pub rebuilt: bool,
    /// The value of `from` for the next request. `facts` has all changes of the event with numbers below it;
    /// missing numbers belong to other events.
    #[schema(minimum = 1, maximum = 9007199254740991i64)]
    pub next: u64,
    pub facts: Vec<FeedLineView>,
}

/// The changes of an event in one shard, for the people who run the event.
#[utoipa::path(get, path = "/api/v1/events/{id}/feed", tag = "events",
    params(("id" = String, Path), ("shard" = u16, Query, minimum = 1, maximum = 4095),
        ("from" = Option<u64>, Query, minimum = 0, maximum = 9007199254740991i64),
        ("limit" = Option<u16>, Query, minimum = 1, maximum = 1000)),
    responses((status = 200, body = FeedView), (status = "4XX", body = crate::problem::ProblemBody),
        (status = "5XX", body = crate::problem::ProblemBody)))]
pub async fn feed(
    State(state): State<AppState>,
    caller: Caller,
    path: PathText,
    Query(params): Query<FeedQuery>,
) -> Result<Json<FeedView>, Problem> {
    let event = event_in_path(&path)?;
    let record = state.event(event)?;
    state.require(&caller, Task::Orders, &record)?;
    let shards = state.router()?.count();
    if !(1..=shards).contains(&params.shard) {
        return Err(Problem::new(Code::QUERY_INVALID, format!("1 to {shards}")).at("shard"));
    }
    let (shard, limit) = (ShardId(params.shard), parse_limit(params.limit)?);
    let from = params.from.unwrap_or(1);
    let page = query(&state, move |history| history.feed(shard, from, limit)).await?;
    let next = page
        .lines
        .last()
        .map_or(page.end.min(from.max(page.first)), |line| line.number + 1);
    let lines = page.lines.iter();
    let of_event = lines.filter(|line| line.change.event() == event);
    Ok(Json(FeedView {
        shard: params.shard,
        shards,
        first: page.first,
        end: page.end,
        rebuilt: page.rebuilt,
        next,
        facts: of_event
            .map(|line| FeedLineView::of(shard, line, Some(&record)))
            .collect(),
    }))
}

impl FeedLineView {
    /// Without the event's record, sections and seats are shown by number.
    pub fn of(shard: ShardId, line: &FeedLine, record: Option<&EventRecord>) -> Self {
        let mut view = Self {
            number: line.number,
            index: line.index,
            at: text::time(line.at),
            event_id: text::id(line.change.event().0),
            ..Self::default()
        };
        if let Some(order) = line.change.order() {
            view.order_id = Some(text::id(order.order.0));
            view.buyer = Some(text::hex(&order.buyer.0.to_be_bytes()));
        }
        if let Some(moved) = line.change.seat_change() {
            view.set_seats(moved, record);
        }
        view.kind = match &line.change {
            Change::EventInstalled { version, .. } => view.set_value("event_installed", *version),
            Change::RulesChanged { version, .. } => view.set_value("rules_changed", *version),
            Change::QueueJoined { joined, .. } => view.set_value("queue_joined", *joined),
            Change::QueueDrawn { people, .. } => view.set_value("queue_drawn", *people),
            Change::QueueAdmitted { cursor, .. } => view.set_value("queue_admitted", *cursor),
            Change::OrderOpened { .. } => "order_opened",
            Change::OrderHeld { until, .. } => {
                view.until = Some(text::time(*until));
                "order_held"
            }
            Change::OrderExtended { until, .. } => {
                view.until = Some(text::time(*until));
                "order_extended"
            }
            Change::PaymentStarted {
                attempt, amount, ..
            } => {
                view.amount = Some(*amount);
                view.set_attempt("payment_started", *attempt)
            }
            Change::PaymentDeclined { attempt, .. } => {
                view.set_attempt("payment_declined", *attempt)
            }
            Change::PaymentInDoubt { attempt, .. } => {
                view.set_attempt("payment_in_doubt", *attempt)
            }
            Change::BuyerMustAct { until, .. } => {
                view.until = Some(text::time(*until));
                "buyer_must_act"
            }
            Change::OrderCommitted { .. } => "order_committed",
            Change::OrderPaid { amount, .. } => {
                view.amount = Some(*amount);
                "order_paid"
            }
            Change::OrderClosed { why, .. } => {
                view.why = Some(status(OrderPhase::Closed(*why)).to_owned());
                "order_closed"
            }
            Change::RefundStarted { .. } => "refund_started",
            Change::OrderRefunded { .. } => "order_refunded",
            Change::TicketsRefunded { amount, .. } => {
                view.amount = Some(*amount);
                "tickets_refunded"
            }
            Change::TicketsMoved { amount, .. } => {
                view.amount = Some(*amount);
                "tickets_moved"
            }
            Change::SeatReturned { seat, ordinal }
            | Change::TicketOnSale { seat, ordinal }
            | Change::TicketOffSale { seat, ordinal }
            | Change::TicketResold { seat, ordinal } => {
                let ticket = ticket_id(shard, seat.leg, *ordinal);
                view.ticket_ids = vec![text::id(ticket.0)];
                match &line.change {
                    Change::TicketOnSale { .. } => "ticket_on_sale",
                    Change::TicketOffSale { .. } => "ticket_off_sale",
                    Change::TicketResold { .. } => "ticket_resold",
                    _ => "seat_returned",
                }
            }
            Change::TicketScanned { ticket, scan, .. } => {
                view.ticket_ids = vec![text::id(ticket.0)];
                view.scanned_at = Some(text::time(scan.at()));
                match (scan.movement, scan.is_undone) {
                    (_, true) => "scan_undone",
                    (Movement::Entry, _) => "ticket_used",
                    (Movement::Exit, _) => "ticket_left",
                    (Movement::Clash, _) => "ticket_used_again",
                }
            }
            Change::TicketRenewed {
                ticket, revision, ..
            } => {
                view.ticket_ids = vec![text::id(ticket.0)];
                view.set_value("ticket_renewed", u64::from(*revision))
            }
            Change::TicketPassedOn {
                ticket, revision, ..
            } => {
                view.ticket_ids = vec![text::id(ticket.0)];
                view.set_value("ticket_passed_on", u64::from(*revision))
            }
            Change::TicketImported {
                ticket, is_void, ..
            } => {
                view.ticket_ids = vec![text::id(ticket.0)];
                match is_void {
                    true => "imported_ticket_void",
                    false => "ticket_imported",
                }
            }
            Change::SeatsHeld(_) => "seats_held",
            Change::SeatsPinned(_) => "seats_pinned",
            Change::SeatsUnpinned(_) => "seats_unpinned",
            Change::SeatsSold(moved) => view.set_tickets("seats_sold", shard, moved),
            Change::SeatsFreed(_) => "seats_freed",
            Change::SaleRevoked(moved) => view.set_tickets("sale_revoked", shard, moved),
        }
        .to_owned();
        view
    }

    fn set_value(&mut self, kind: &'static str, value: u64) -> &'static str {
        self.value = Some(value);
        kind
    }

    fn set_attempt(&mut self, kind: &'static str, attempt: u8) -> &'static str {
        self.attempt = Some(attempt);
        kind
    }

    fn set_tickets(
        &mut self,
        kind: &'static str,
        shard: ShardId,
        moved: &SeatChange,
    ) -> &'static str {
        let seats = 0..moved.seats.count() as u8;
        let ids = seats.map(|ordinal| ticket_id(shard, moved.leg, ordinal));
        self.ticket_ids = ids.map(|ticket| text::id(ticket.0)).collect();
        kind
    }

    fn set_seats(&mut self, moved: &SeatChange, record: Option<&EventRecord>) {
        let section = moved.section.section;
        self.order_id = Some(text::id(moved.leg.order.0));
        self.buyer = Some(text::hex(&moved.buyer.0.to_be_bytes()));
        self.places = Some(moved.seats.count());
        self.section = Some(match record {
            Some(record) => record.section_name(section).to_owned(),
            None => format!("#{}", section.0),
        });
        if let LegSeats::Numbered(seats) = &moved.seats {
            let name = |seat: &SeatNo| {
                let id = record.and_then(|record| seat_id(record, section, *seat));
                id.unwrap_or_else(|| format!("#{}", seat.0))
            };
            self.seats = seats.as_slice().iter().map(name).collect();
        }
    }
}
