//! `GET /api/v1/tickets/{id}`, its QR code, and the public keys that verify tickets.

use std::sync::Arc;

use axum::extract::State;
use axum::response::{IntoResponse, Response};
use catalogue::EventRecord;
use http::header;
use ledger::payments::Returned;
use ledger::scan::{Movement, RecordedScan};
use ledger::seats::{Ownership, Ticket, TicketState};
use ledger::{BuyerId, EventId, OrderId, SeatNo, SectionNo, TicketId, Timestamp};
use serde::Serialize;
use utoipa::ToSchema;

use super::code::event_half;
use super::code_id::is_code_id;
use super::one_time::{CodeSecret, DIGITS, PERIOD_S};
use super::reader::Code as TicketCode;
use super::renew::REVISIONS_MAX;
use super::{CodedTicket, ShownCode, TicketFacts, TicketKeySet};
use crate::after_sale::rules::{end_of_resale, have_returns_ended};
use crate::auth::{Caller, Role, Task};
use crate::extract::PathText;
use crate::halls::{PlaceView, Places};
use crate::office::contact;
use crate::orders::{Price, seat_id, type_name};
use crate::problem::{Code, Problem};
use crate::state::AppState;
use catalogue::text;

/// Status of a ticket, for its buyer, when it belongs to somebody else.
pub(crate) const PASSED_ON: &str = "passed_on";

#[derive(Serialize, ToSchema)]
pub struct TicketView {
    ticket_id: String,
    order_id: String,
    event_id: String,
    /// Null in a standing section.
    seat_id: Option<String>,
    pub(crate) section: String,
    /// Null in a standing section.
    pub(crate) place: Option<PlaceView>,
    /// Null if all tickets of the event are alike.
    pub(crate) ticket_type: Option<String>,
    /// `valid`, `used` after the first entry, `void`, or `passed_on` for the buyer if it belongs to somebody else now.
    pub(crate) status: &'static str,
    /// When the ticket was used; null before, and for a buyer who has transferred it.
    used_at: Option<String>,
    /// The content of the QR code. It can be verified offline. Only the holder sees it, as `short_code` and `token`; they are empty for
    /// a buyer who has passed the ticket on.
    pub(crate) code: String,
    /// What can be typed if the QR code cannot be read.
    pub(crate) short_code: String,
    /// When the holder gets the code, shortly before the event. Until then `code`, `short_code` and `token` are empty. Absent if the
    /// holder has it.
    #[serde(skip_serializing_if = "Option::is_none")]
    delivered_at: Option<String>,
    /// If the code changes: what is behind it, after a slash. Typed codes have the same digits at the end.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) changing_code: Option<ChangingCode>,
    /// Only a paper of the box office admits. The codes are empty then.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub(crate) printed: bool,
    /// How often the ticket got a new code. Codes with a lower revision do not admit. 0 for a buyer who has transferred it.
    #[schema(minimum = 0, maximum = 65535)]
    revision: u16,
    /// A longer form of the code, which the QR codes of earlier releases contain. It is worthless once the ticket has a
    /// revision above 0.
    token: String,
    /// The key that signed the token and the code.
    key_id: String,
    /// To whom the holder has offered the ticket. Absent if it is not offered.
    #[serde(skip_serializing_if = "Option::is_none")]
    offer: Option<MadeOffer>,
    /// What goes back if the holder returns the ticket now. Absent if that is not possible.
    #[serde(skip_serializing_if = "Option::is_none")]
    refund: Option<Price>,
    /// What is added to the credit of the order's buyer then. Absent if it is nothing.
    #[serde(skip_serializing_if = "Option::is_none")]
    refund_credit: Option<Price>,
    /// The ticket is for sale, and valid until somebody has bought it. Absent if it is not.
    #[serde(skip_serializing_if = "Option::is_none")]
    resale: Option<Resale>,
    /// What goes back if the holder sells the ticket on, once somebody has bought it. Absent if that is not possible.
    #[serde(skip_serializing_if = "Option::is_none")]
    resale_refund: Option<Price>,
    /// What returns to the buyer's credit then, because it has paid for the ticket. Absent if it is nothing.
    #[serde(skip_serializing_if = "Option::is_none")]
    resale_credit: Option<Price>,
    #[serde(skip)]
    #[schema(ignore)]
    ticket: Ticket,
}

/// One-time passwords by time (RFC 6238, with SHA-1).
#[derive(Clone, Serialize, ToSchema)]
pub struct ChangingCode {
    /// In hexadecimal digits. It changes with the ticket's revision.
    pub(crate) secret: String,
    #[schema(minimum = 30, maximum = 30)]
    pub(crate) period_seconds: u64,
    #[schema(minimum = 6, maximum = 6)]
    pub(crate) digits: usize,
}

#[derive(Serialize, ToSchema)]
pub struct MadeOffer {
    /// Null if the person has deleted their account.
    email: Option<String>,
    /// End of the offer.
    until: String,
}

#[derive(Serialize, ToSchema)]
pub struct Resale {
    /// When the holder gets the ticket back, if nobody buys it.
    until: String,
    /// Somebody is buying the seat, and has it until then. The holder cannot take the ticket back before. Absent if the seat is free, and
    /// in a standing section.
    #[serde(skip_serializing_if = "Option::is_none")]
    reserved_until: Option<String>,
}

impl TicketView {
    pub fn id(&self) -> TicketId {
        self.ticket.id
    }

    pub fn is_void(&self) -> bool {
        self.status == "void"
    }

    pub fn order(&self) -> OrderId {
        self.ticket.order
    }

    pub fn event(&self) -> EventId {
        self.ticket.section.event
    }

    pub fn revision(&self) -> u16 {
        self.revision
    }

    pub fn is_on_sale(&self) -> bool {
        self.resale.is_some()
    }

    /// In minor units.
    pub fn resale_refund(&self) -> Option<u64> {
        self.resale_refund.as_ref().map(|refund| refund.amount)
    }

    /// The content of the QR code now.
    fn content(&self, now: Timestamp) -> String {
        let secret = self.changing_code.as_ref();
        let secret = secret.and_then(|changing| text::parse_hex(&changing.secret));
        let secret = secret.and_then(|secret| secret.try_into().ok());
        match secret.map(CodeSecret) {
            Some(secret) => format!("{}/{}", self.code, secret.digits(now)),
            None => self.code.clone(),
        }
    }

    pub fn is_used(&self) -> bool {
        self.status == "used"
    }

    /// # Errors
    /// `TICKET_PASSED_ON` if the caller has passed it on.
    pub fn check_holder(&self) -> Result<(), Problem> {
        if self.status == PASSED_ON {
            let detail = "the ticket belongs to somebody else now";
            return Err(Problem::new(Code::TICKET_PASSED_ON, detail));
        }
        Ok(())
    }

    /// The ticket for somebody who may not have its code, or not yet.
    fn without_code(self) -> Self {
        Self {
            code: String::new(),
            short_code: String::new(),
            changing_code: None,
            printed: false,
            token: String::new(),
            ..self
        }
    }
}

/// A ticket, for its buyer, for the people who run its event, and for the gate. The last two can also name it by the id in its QR code.
#[utoipa::path(get, path = "/api/v1/tickets/{id}", tag = "tickets", params(("id" = String, Path)),
    responses((status = 200, body = TicketView), (status = "4XX", body = crate::problem::ProblemBody)))]
pub async fn show(
    State(state): State<AppState>,
    caller: Caller,
    PathText(id): PathText,
) -> Result<axum::Json<TicketView>, Problem> {
    find(&state, &caller, &id).await.map(axum::Json)
}

/// A ticket's QR code.
#[utoipa::path(get, path = "/api/v1/tickets/{id}/qr.svg", tag = "tickets", params(("id" = String, Path)),
    responses((status = 200, content_type = "image/svg+xml", body = String),
        (status = "4XX", body = crate::problem::ProblemBody)))]
pub async fn qr(
    State(state): State<AppState>,
    caller: Caller,
    PathText(id): PathText,
) -> Result<Response, Problem> {
    let ticket = find(&state, &caller, &id).await?;
    if ticket.status == "void" {
        return Err(Problem::new(Code::ORDER_OVER, "this ticket is void"));
    }
    ticket.check_holder()?;
    state.check_delivered(&caller, ticket.order(), &*state.event(ticket.event())?)?;
    if ticket.printed {
        let detail = "the box office has printed this ticket, and only the paper admits";
        return Err(Problem::new(Code::TICKET_PRINTED, detail));
    }
    let svg = ticket_files::code_svg(&ticket.content(state.backend.now()))
        .map_err(|_| Problem::new(Code::INTERNAL, "the address is too long for a QR code"))?;
    let headers = [
        (header::CONTENT_TYPE, "image/svg+xml"),
        (header::CACHE_CONTROL, "private, no-store"),
    ];
    Ok((headers, svg).into_response())
}

/// The public keys that verify tickets.
#[utoipa::path(get, path = "/.well-known/usher-ticket-keys.json", tag = "tickets",
    responses((status = 200, body = TicketKeySet)))]
pub async fn keys(State(state): State<AppState>) -> Response {
    let headers = [
        (header::CONTENT_TYPE, "application/json"),
        (header::CACHE_CONTROL, "public, max-age=3600"),
    ];
    (headers, state.ticket_keys.document()).into_response()
}

pub(crate) async fn find(
    state: &AppState,
    caller: &Caller,
    id: &str,
) -> Result<TicketView, Problem> {
    let id = text::parse_ticket(id).ok_or_else(unknown)?;
    let id = match caller.role != Role::Buyer && is_code_id(id) {
        true => ticket_of_code_id(state, id).ok_or_else(unknown)?,
        false => id,
    };
    let found = find_any(state, id).await?;
    if caller.role != Role::Buyer {
        let is_allowed =
            state.may_hand_out(caller, Task::Tickets, &found.record, found.ticket.order);
        return match is_allowed {
            true => describe(state, &found, true).await,
            false => Err(unknown()),
        };
    }
    if found.ticket.buyer == caller.person {
        let view = with_ways(state, &found, describe(state, &found, false).await?)?;
        let order = found.ticket.order;
        let later = state.delivered_later(order, &found.record);
        return Ok(match later.filter(|_| view.status != "void") {
            None => view,
            Some(at) => TicketView {
                delivered_at: Some(text::time(at)),
                ..view.without_code()
            },
        });
    }
    if found.bought_by != caller.person {
        return Err(unknown());
    }
    // A former holder learns nothing about the ticket's later use.
    let view = describe(state, &found, false).await?;
    Ok(TicketView {
        status: match view.status {
            "void" => "void",
            _ => PASSED_ON,
        },
        used_at: None,
        revision: 0,
        ..view.without_code()
    })
}

/// Scanners of other makers look a ticket up by the id in its code, without the revision.
fn ticket_of_code_id(state: &AppState, id: TicketId) -> Option<TicketId> {
    let first = state.code_ids.ticket(id, 0);
    let found = state.read(id.shard(), |ledger, _| {
        let tickets = ledger.tickets();
        let mut candidates = (0..=REVISIONS_MAX).map(|revision| first.0 ^ u128::from(revision));
        candidates.find_map(|ticket| Some(tickets.get(TicketId(ticket))?.id))
    });
    found.ok().flatten()
}

/// Adds what the holder has done and can do with the ticket.
fn with_ways(
    state: &AppState,
    found: &FoundTicket,
    view: TicketView,
) -> Result<TicketView, Problem> {
    if view.status != "valid" {
        return Ok(view);
    }
    let ticket = &found.ticket;
    let refund = state.read(ticket.order.home(), |ledger, _| {
        ledger.refund_by_rules(ticket.order, &[ticket.id])
    })?;
    let now = state.backend.now();
    let refund = refund.filter(|_| !have_returns_ended(&found.record.details, now));
    let until = end_of_resale(&found.record.details, now);
    let resale_refund = state.read(ticket.id.shard(), |ledger, _| {
        ledger.refund_if_resold(ticket.id, until)
    })?;
    let offer = found.own.at(now).offer;
    let reserved_until = match found.own.resale {
        Some(_) => state.reserved_until(ticket)?,
        None => None,
    };
    let money = |back: Returned| Price::of(&found.record, back.money);
    let credit = |back: Returned| (back.credit > 0).then(|| Price::of(&found.record, back.credit));
    Ok(TicketView {
        offer: offer.map(|offer| MadeOffer {
            email: contact(state, offer.to).map(|contact| contact.email),
            until: text::time(offer.until),
        }),
        refund: refund.map(money),
        refund_credit: refund.and_then(credit),
        resale: found.own.resale.map(|resale| Resale {
            until: text::time(resale.until),
            reserved_until: reserved_until.map(text::time),
        }),
        resale_refund: resale_refund.map(money),
        resale_credit: resale_refund.and_then(credit),
        ..view
    })
}

/// A ticket that the caller holds, or of an event for which the caller has this task.
pub(crate) async fn find_visible(
    state: &AppState,
    caller: &Caller,
    id: &str,
    task: Task,
) -> Result<FoundTicket, Problem> {
    let found = find_any(state, text::parse_ticket(id).ok_or_else(unknown)?).await?;
    let is_visible = match caller.role {
        Role::Buyer => found.ticket.buyer == caller.person,
        _ => state.rights(caller).may(task, &found.record),
    };
    is_visible.then_some(found).ok_or_else(unknown)
}

pub(super) fn unknown() -> Problem {
    Problem::new(Code::TICKET_UNKNOWN, "no such ticket")
}

/// A ticket, whoever asks for it.
pub(crate) async fn find_any(state: &AppState, id: TicketId) -> Result<FoundTicket, Problem> {
    let shard = id.shard();
    if !(1..=state.router()?.count()).contains(&shard.0) {
        return Err(unknown());
    }
    state.ensure_current(shard).await?;
    let read_local = || {
        state.read(shard, |ledger, _| {
            let tickets = ledger.tickets();
            let ticket = tickets.get(id)?;
            let owners = (tickets.bought_by(id)?, tickets.ownership(id));
            Some((owners, tickets.revision(id), tickets.scans(&ticket), ticket))
        })
    };
    let ((bought_by, own), revision, scans, ticket) = match read_local()? {
        Some(found) => found,
        // It may have been sold through another node a moment ago.
        None => {
            state
                .backend
                .catch_up(shard, state.config.limits.deadline)
                .await?;
            read_local()?.ok_or_else(unknown)?
        }
    };
    let record = state.event(ticket.section.event).map_err(|_| unknown())?;
    Ok(FoundTicket {
        record,
        ticket,
        bought_by,
        own,
        revision,
        scans,
    })
}

/// What is said about a ticket to its holder, or to the house.
pub(crate) async fn describe(
    state: &AppState,
    found: &FoundTicket,
    for_house: bool,
) -> Result<TicketView, Problem> {
    let ticket_type = ticket_type(state, &found.record, &found.ticket).await?;
    let places = Places::of(state, &found.record);
    Ok(view(state, &places, found, ticket_type, for_house))
}

/// A ticket, and what was done with it.
pub(crate) struct FoundTicket {
    pub record: Arc<EventRecord>,
    /// With its present holder.
    pub ticket: Ticket,
    pub bought_by: BuyerId,
    pub own: Ownership,
    pub revision: u16,
    /// Oldest first.
    pub scans: Vec<RecordedScan>,
}

/// Name of the ticket's type, which the order's home shard knows.
async fn ticket_type(
    state: &AppState,
    record: &EventRecord,
    ticket: &Ticket,
) -> Result<Option<String>, Problem> {
    if record.details.ticket_types.is_empty() {
        return Ok(None);
    }
    let home = ticket.order.home();
    let read_local = || {
        state.read(home, |ledger, _| {
            ledger.order(ticket.order)?.ticket_price(ticket.id)
        })
    };
    let price = match read_local()? {
        Some(price) => Some(price),
        // This replica has not applied the sale yet.
        None => {
            let deadline = state.config.limits.deadline;
            state.backend.catch_up(home, deadline).await?;
            read_local()?
        }
    };
    Ok(type_name(
        record,
        price.map_or(0, |price| price.ticket_type),
    ))
}

/// See [`super::TicketPayload::s`].
pub(crate) fn ticket_label(
    places: &Places<'_>,
    section: SectionNo,
    seat: Option<SeatNo>,
    ticket_type: Option<&str>,
) -> String {
    let record = places.record();
    let painted = places
        .hall()
        .and(seat)
        .map(|seat| places.seat(section, seat).label());
    let label = painted.or_else(|| seat_id(record, section, seat?));
    let label = label.unwrap_or_else(|| record.section_name(section).to_owned());
    match ticket_type {
        Some(name) => format!("{label}, {name}"),
        None => label,
    }
}

fn view(
    state: &AppState,
    places: &Places<'_>,
    found: &FoundTicket,
    ticket_type: Option<String>,
    for_house: bool,
) -> TicketView {
    let (record, ticket) = (places.record(), &found.ticket);
    let is_entry = |scan: &&RecordedScan| scan.movement == Movement::Entry && !scan.is_undone;
    let used_at = found.scans.iter().find(is_entry).map(RecordedScan::at);
    let section = record.section_name(ticket.section.section);
    let seat = ticket.seat;
    let seat_id = seat.and_then(|seat| seat_id(record, ticket.section.section, seat));
    let place = seat.map(|seat| places.seat(ticket.section.section, seat));
    let label = ticket_label(places, ticket.section.section, seat, ticket_type.as_deref());
    let facts = TicketFacts {
        ticket: ticket.id,
        order: ticket.order,
        event: ticket.section.event,
        label: &label,
    };
    let coded = CodedTicket {
        facts,
        place: (ticket.section.section, seat),
        revision: found.revision,
        buyer: found.bought_by,
    };
    let shown = state.shown_code(record, &coded, for_house);
    let (code, short_code, secret) = match shown {
        ShownCode::Fixed { code, short } => (code, short, None),
        ShownCode::Changing {
            code,
            short,
            secret,
        } => (code, short, Some(secret)),
        ShownCode::Printed => (String::new(), String::new(), None),
    };
    TicketView {
        // It has no room for digits that change.
        token: match record.details.changing_codes {
            true => String::new(),
            false => state.ticket_keys.sign(&coded.facts),
        },
        changing_code: secret.map(|secret| ChangingCode {
            secret: text::hex(&secret.0),
            period_seconds: PERIOD_S,
            digits: DIGITS,
        }),
        printed: code.is_empty(),
        key_id: state.ticket_keys.key_id().to_owned(),
        ticket_id: text::id(ticket.id.0),
        order_id: text::id(ticket.order.0),
        event_id: text::id(ticket.section.event.0),
        section: section.to_owned(),
        status: match ticket.state {
            TicketState::Valid if used_at.is_some() => "used",
            state => ticket_status(state),
        },
        used_at: used_at.map(text::time),
        code,
        short_code,
        revision: found.revision,
        delivered_at: None,
        offer: None,
        refund: None,
        refund_credit: None,
        resale_credit: None,
        resale: None,
        resale_refund: None,
        ticket: *ticket,
        seat_id,
        place,
        ticket_type,
    }
}

impl AppState {
    /// The event of a ticket's code that this shop has signed.
    pub fn event_of_code(&self, code: &str) -> Option<EventId> {
        match self.ticket_keys.reader().read(code) {
            TicketCode::Signed { event: half, .. } => Some(self.event_with_half(half)?.plan.event),
            TicketCode::Short(_) => None,
        }
    }

    /// The event whose id has this first half, see [`event_half`].
    pub(crate) fn event_with_half(&self, half: u64) -> Option<Arc<EventRecord>> {
        let mut events = self.backend.events().into_iter();
        events.find(|event| event_half(event.plan.event) == half)
    }
}

/// The values of `status` in the API.
pub(crate) fn ticket_status(state: TicketState) -> &'static str {
    match state {
        TicketState::Valid => "valid",
        TicketState::Void => "void",
    }
}
