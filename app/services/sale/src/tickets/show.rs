//! Ticket lookup, the view that each caller gets, and the QR code.

use std::ops::Deref;
use std::sync::Arc;

use api_types::orders::Price;
use api_types::problem::{Code, Problem};
use api_types::tickets::{ChangingCode, MadeOffer, Resale, TicketView};
use base::Context;
use base::archive::AnyEvent;
use base::auth::Task;
use base::halls::Places;
use base::halls::seat_ids::seat_id;
use base::identity::{Caller, Role};
use base::keys::TicketFacts;
use base::keys::code::event_half;
use base::keys::code_id::is_code_id;
use base::keys::code_reader::Code as TicketCode;
use base::keys::one_time::{CodeSecret, DIGITS, PERIOD_S};
use catalogue::{EventRecord, text};
use ledger::after_sale::Returned;
use ledger::journal::Account;
use ledger::orders::SeatPrice;
use ledger::scan::{Movement, RecordedScan};
use ledger::seats::{Ownership, Ticket, TicketState};
use ledger::{BuyerId, EventId, OrderId, SeatNo, SectionNo, TicketId, Timestamp};

use super::delivery::{check_delivered, delivered_later};
use super::shown_code::{CodedTicket, ShownCode, shown_code_of};
use crate::events::areas::{day_view, kind_view};
use crate::events::holder_rules::{end_of_resale, have_returns_ended, stated_refund};
use crate::events::questions::TicketKind;
use crate::orders::contact::contact;
use crate::orders::held_tickets::reserved_until;
use crate::orders::own_sale::may_hand_out;
use crate::orders::{is_complimentary, type_name};

/// The status that a ticket's buyer sees after transferring the ticket to another holder.
pub const PASSED_ON: &str = "passed_on";

/// The content of a ticket's QR code at the time `now`. A rotating code gets its current digits appended.
fn qr_content(ticket: &TicketView, now: Timestamp) -> String {
    let secret = ticket.changing_code.as_ref();
    let secret = secret.and_then(|changing| text::parse_hex(&changing.secret));
    let secret = secret.and_then(|secret| secret.try_into().ok());
    match secret.map(CodeSecret) {
        Some(secret) => format!("{}/{}", ticket.code, secret.digits(now)),
        None => ticket.code.clone(),
    }
}

/// Returns the API view of a ticket to its buyer, its holder, the staff of its event or a scanner. Scanners and
/// stewards get no code.
pub async fn show(context: &Context, caller: Caller, id: &str) -> Result<TicketView, Problem> {
    Ok(find(context, &caller, id).await?.view)
}

/// The current QR code of a valid ticket as an SVG image.
pub async fn qr_svg(context: &Context, caller: &Caller, id: &str) -> Result<String, Problem> {
    let ticket = find(context, caller, id).await?;
    if ticket.status == "void" {
        return Err(Problem::new(Code::ORDER_OVER, "this ticket is void"));
    }
    if ticket.is_donation() {
        return Err(donation_has_no_code());
    }
    ticket.check_holder()?;
    check_delivered(context, caller, ticket.order(), &*context.event(ticket.event())?)?;
    if ticket.printed {
        let detail = "the box office has printed this ticket, and only the paper admits";
        return Err(Problem::new(Code::TICKET_PRINTED, detail));
    }
    if ticket.code.is_empty() {
        let detail = "your role does not include the codes of tickets";
        return Err(Problem::new(Code::ROLE_MISSING, detail));
    }
    ticket_files::code_svg(&qr_content(&ticket, context.backend.now()))
        .map_err(|_| Problem::new(Code::INTERNAL, "the address is too long for a QR code"))
}

/// A ticket together with its API view for a particular caller.
pub struct VisibleTicket {
    ticket: Ticket,
    pub view: TicketView,
}

impl VisibleTicket {
    pub fn id(&self) -> TicketId {
        self.ticket.id
    }

    pub fn order(&self) -> OrderId {
        self.ticket.order
    }

    pub fn section_no(&self) -> SectionNo {
        self.ticket.section.section
    }

    pub fn event(&self) -> EventId {
        self.ticket.section.event
    }

    /// Checks that the caller has not transferred the ticket to another person.
    ///
    /// # Errors
    /// `TICKET_PASSED_ON` if the caller has transferred the ticket.
    pub fn check_holder(&self) -> Result<(), Problem> {
        if self.status == PASSED_ON {
            let detail = "the ticket belongs to somebody else now";
            return Err(Problem::new(Code::TICKET_PASSED_ON, detail));
        }
        Ok(())
    }
}

impl Deref for VisibleTicket {
    type Target = TicketView;

    fn deref(&self) -> &TicketView {
        &self.view
    }
}

/// Finds a ticket by its id, and returns it with the view that the caller may see. Staff can also use the id in its QR
/// code.
///
/// # Errors
/// `TICKET_UNKNOWN`, also for a ticket that the caller may not see.
pub async fn find(context: &Context, caller: &Caller, id: &str) -> Result<VisibleTicket, Problem> {
    let id = text::parse_ticket(id).ok_or_else(unknown)?;
    let id = if caller.role != Role::Buyer && is_code_id(id) {
        ticket_of_code_id(context, id)?.ok_or_else(unknown)?
    } else {
        id
    };
    let found = find_any(context, id).await?;
    if !context.shows(caller.house, found.record.plan.event) {
        return Err(unknown());
    }
    let view = view_for(context, caller, &found).await?;
    let ticket = found.ticket;
    Ok(VisibleTicket { ticket, view })
}

async fn view_for(context: &Context, caller: &Caller, found: &FoundTicket) -> Result<TicketView, Problem> {
    if caller.role != Role::Buyer {
        let is_allowed = may_hand_out(context, caller, Task::Customers, &found.record, found.ticket.order).await?;
        return if is_allowed {
            describe(context, found, true).await
        } else if context.rights(caller).may(Task::Tickets, &found.record) {
            Ok(describe(context, found, true).await?.without_code())
        } else {
            Err(unknown())
        };
    }
    if found.ticket.buyer == caller.person {
        catch_up_with_order(context, &found.ticket).await?;
        let view = with_holder_options(context, found, describe(context, found, false).await?)?;
        let order = found.ticket.order;
        let later = delivered_later(context, order, &found.record);
        return Ok(match later.filter(|_| view.status != "void" && !view.is_donation()) {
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
    let view = describe(context, found, false).await?;
    Ok(TicketView {
        status: match &*view.status {
            "void" => "void".into(),
            _ => PASSED_ON.into(),
        },
        used_at: None,
        revision: 0,
        ..view.without_code()
    })
}

/// Waits until the local replica of the order's home shard has applied the sale of this ticket. The ticket can be in
/// another shard, whose replica is further ahead. Without the wait, the ticket's API view could lack its refund
/// amounts.
async fn catch_up_with_order(context: &Context, ticket: &Ticket) -> Result<(), Problem> {
    let home = ticket.order.home();
    if home == ticket.id.shard() || ticket.state != TicketState::Valid {
        return Ok(());
    }
    let has_ticket = context.read(home, |ledger, _| {
        let order = ledger.order(ticket.order).filter(|order| order.is_paid());
        order.is_some_and(|order| order.tickets().any(|id| id == ticket.id))
    })?;
    if !has_ticket {
        context.backend.catch_up(home, context.config.limits.deadline).await?;
    }
    Ok(())
}

/// Finds a ticket by the encrypted id in its QR code. Decrypting the id requires the code's revision, which third-party
/// scanners do not send, so each revision is tried.
fn ticket_of_code_id(context: &Context, id: TicketId) -> Result<Option<TicketId>, Problem> {
    let marks = context.code_marks(id);
    let first = context.code_ids.ticket(id, 0, marks);
    context.read(id.shard(), |ledger, _| {
        let tickets = ledger.tickets();
        let revisions = ledger::shard_generation::revisions(REVISIONS_MAX, ledger.code_series());
        let mut candidates = revisions.map(|revision| marks.mix(first, revision).0 ^ u128::from(revision));
        candidates.find_map(|ticket| Some(tickets.get(TicketId(ticket))?.id))
    })
}

/// Adds the holder's options to the view of a valid ticket: a pending transfer, a resale listing, and the refunds for a
/// return or resale.
fn with_holder_options(context: &Context, found: &FoundTicket, view: TicketView) -> Result<TicketView, Problem> {
    if view.status != "valid" {
        return Ok(view);
    }
    let ticket = &found.ticket;
    let refund = if have_returns_ended(context, &found.record, ticket.order)? {
        None
    } else {
        stated_refund(context, ticket.order, &[ticket.id], ticket.buyer)?
    };
    let now = context.backend.now();
    let until = end_of_resale(&found.record.details, now);
    let terms = context.read(ticket.id.shard(), |ledger, _| ledger.resale_terms(ticket.id, until))?;
    let terms = terms.filter(|_| !context.accounts.lacks_provider(found.record.organizer));
    let resale_refund = context.read(ticket.order.home(), |ledger, _| {
        ledger.refund_if_resold(ticket.order, ticket.id, terms?)
    })?;
    let paid_at_box_office = refund.or(resale_refund).is_some()
        && context.read(ticket.order.home(), |ledger, _| {
            let postings = ledger.order(ticket.order).map(|it| ledger.postings(it));
            postings.is_some_and(|all| {
                all.iter()
                    .any(|it| it.debit.till().is_some() || it.debit == Account::Exchanges)
            })
        })?;
    let offer = found.own.at(now).offer;
    let reserved_until = match found.own.resale {
        Some(_) => reserved_until(context, ticket)?,
        None => None,
    };
    let money = |back: Returned| Price::of(&found.record, back.money.0);
    let credit = |back: Returned| {
        back.credit
            .is_positive()
            .then(|| Price::of(&found.record, back.credit.0))
    };
    Ok(TicketView {
        offer: offer.map(|offer| MadeOffer {
            email: contact(context, offer.to).map(|contact| contact.email),
            until: text::time(offer.until),
        }),
        refund: refund.map(money),
        refund_credit: refund.and_then(credit),
        paid_at_box_office,
        resale: found.own.resale.map(|resale| Resale {
            until: text::time(resale.until),
            reserved_until: reserved_until.map(text::time),
        }),
        resale_refund: resale_refund.map(money),
        resale_credit: resale_refund.and_then(credit),
        ..view
    })
}

/// Finds a ticket if the caller may see it. A buyer may see the tickets that they hold. Staff may see the tickets of
/// events for which they have the permission `task`.
pub async fn find_visible(context: &Context, caller: &Caller, id: &str, task: Task) -> Result<FoundTicket, Problem> {
    let found = find_any(context, text::parse_ticket(id).ok_or_else(unknown)?).await?;
    let is_visible = match caller.role {
        Role::Buyer => found.ticket.buyer == caller.person,
        _ => context.rights(caller).may(task, &found.record),
    };
    is_visible.then_some(found).ok_or_else(unknown)
}

pub fn donation_has_no_code() -> Problem {
    Problem::new(Code::NOT_FOUND, "a donation has no ticket code")
}

pub fn unknown() -> Problem {
    Problem::new(Code::TICKET_UNKNOWN, "no such ticket")
}

/// Finds a ticket without checking the caller's rights.
pub async fn find_any(context: &Context, id: TicketId) -> Result<FoundTicket, Problem> {
    let shard = id.shard();
    if !context.has_shard(shard).await? {
        return Err(unknown());
    }
    context.ensure_current(shard).await?;
    let read_local = || {
        context.read(shard, |ledger, _| {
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
            context.backend.catch_up(shard, context.config.limits.deadline).await?;
            read_local()?.ok_or_else(unknown)?
        }
    };
    let record = context.event(ticket.section.event).map_err(|_| unknown())?;
    Ok(FoundTicket {
        record,
        ticket,
        bought_by,
        own,
        revision,
        scans,
    })
}

/// Builds the API view of a ticket. The view is for the ticket's holder, or for the organizer's staff if `for_house` is
/// set. If the box office has printed the ticket, only staff get its code.
pub async fn describe(context: &Context, found: &FoundTicket, for_house: bool) -> Result<TicketView, Problem> {
    let price = typed_price(context, &found.record, &found.ticket).await?;
    let places = Places::of(context, &found.record)?;
    view(context, &places, found, price, for_house)
}

/// A ticket with its event, its buyer, its ownership and its scans.
pub struct FoundTicket {
    pub record: Arc<EventRecord>,
    /// The ticket. Its `buyer` is the current holder.
    pub ticket: Ticket,
    pub bought_by: BuyerId,
    pub own: Ownership,
    pub revision: u16,
    /// The ticket's scans, oldest first.
    pub scans: Vec<RecordedScan>,
}

/// Name of the ticket's type.
pub async fn ticket_type(context: &Context, record: &EventRecord, ticket: &Ticket) -> Result<Option<String>, Problem> {
    let price = typed_price(context, record, ticket).await?;
    Ok(type_name(record, price.map_or(0, |it| it.ticket_type)))
}

/// The section and the type of a ticket.
pub async fn ticket_kind(context: &Context, record: &EventRecord, ticket: &Ticket) -> Result<TicketKind, Problem> {
    let price = typed_price(context, record, ticket).await?;
    Ok(TicketKind {
        section: ticket.section.section,
        ticket_type: price.map_or(0, |it| it.ticket_type),
    })
}

/// Reads a ticket's type and price from the home shard of its order. Returns `None` at once if the event has no ticket
/// types.
async fn typed_price(context: &Context, record: &EventRecord, ticket: &Ticket) -> Result<Option<SeatPrice>, Problem> {
    if record.details.ticket_types.is_empty() {
        return Ok(None);
    }
    let home = ticket.order.home();
    let read_local = || context.read(home, |ledger, _| ledger.order(ticket.order)?.ticket_price(ticket.id));
    match read_local()? {
        Some(price) => Ok(Some(price)),
        // This replica has not applied the sale yet.
        None => {
            let deadline = context.config.limits.deadline;
            context.backend.catch_up(home, deadline).await?;
            read_local()
        }
    }
}

/// The label in a ticket's signed token: the seat or standing section, and the ticket type. See
/// [`base::keys::TicketPayload::s`].
fn ticket_label(places: &Places<'_>, section: SectionNo, seat: Option<SeatNo>, ticket_type: Option<&str>) -> String {
    let record = places.record();
    let painted = places.hall().and(seat).map(|seat| places.seat(section, seat).label());
    let label = painted.or_else(|| seat_id(record, section, seat?));
    let label = label.unwrap_or_else(|| record.section_name(section).to_owned());
    match ticket_type {
        Some(name) => format!("{label}, {name}"),
        None => label,
    }
}

fn view(
    context: &Context,
    places: &Places<'_>,
    found: &FoundTicket,
    price: Option<SeatPrice>,
    for_house: bool,
) -> Result<TicketView, Problem> {
    let (record, ticket) = (places.record(), &found.ticket);
    let is_entry = |scan: &&RecordedScan| scan.movement == Movement::Entry && !scan.is_undone;
    let used_at = found.scans.iter().find(is_entry).map(RecordedScan::at);
    let section = record.section_name(ticket.section.section);
    let seat = ticket.seat;
    let seat_id = seat.and_then(|seat| seat_id(record, ticket.section.section, seat));
    let place = seat.map(|seat| places.seat(ticket.section.section, seat));
    let ticket_type = type_name(record, price.map_or(0, |it| it.ticket_type));
    let label = ticket_label(places, ticket.section.section, seat, ticket_type.as_deref());
    let facts = TicketFacts {
        ticket: ticket.id,
        order: ticket.order,
        event: ticket.section.event,
        label: &label,
    };
    let coded = CodedTicket {
        id: ticket.id,
        order: ticket.order,
        place: (ticket.section.section, seat),
        revision: found.revision,
        buyer: found.bought_by,
    };
    let shown = shown_code_of(context, record, &coded, for_house)?;
    let (code, short_code, secret) = match shown {
        ShownCode::Fixed { code, short } => (code, short, None),
        ShownCode::Changing { code, short, secret } => (code, short, Some(secret)),
        ShownCode::Printed => (String::new(), String::new(), None),
    };
    let area = record.details.area_of(ticket.section.section);
    let kind = area.map(|area| kind_view(area.kind));
    let view = TicketView {
        // A token cannot carry rotating digits, so events with changing codes have none.
        token: if record.details.changing_codes {
            String::new()
        } else {
            context.ticket_keys.sign(&facts)
        },
        changing_code: secret.map(|secret| ChangingCode {
            secret: text::hex(&secret.0),
            period_seconds: PERIOD_S,
            digits: DIGITS,
        }),
        printed: code.is_empty(),
        key_id: context.ticket_keys.key_id().to_owned(),
        ticket_id: text::id(ticket.id.0),
        order_id: text::id(ticket.order.0),
        event_id: text::id(ticket.section.event.0),
        section: section.to_owned(),
        status: match ticket.state {
            TicketState::Valid if used_at.is_some() => "used".into(),
            context => ticket_status(context).into(),
        },
        used_at: used_at.map(text::time),
        code,
        short_code,
        revision: found.revision,
        delivered_at: None,
        offer: None,
        refund: None,
        refund_credit: None,
        paid_at_box_office: false,
        resale_credit: None,
        resale: None,
        resale_refund: None,
        seat_id,
        place,
        area: area.map(|area| area.name.clone()),
        kind,
        days: record.details.days_of(ticket.section.section).map(day_view).collect(),
        ticket_type,
        complimentary: price.is_some_and(|price| is_complimentary(record, price)),
    };
    Ok(if view.is_donation() { view.without_code() } else { view })
}

/// The event for which a signed ticket code was issued. `None` for a typed short code, and for an unknown event.
pub fn event_of_code(context: &Context, code: &str) -> Option<EventId> {
    match context.ticket_keys.reader().read(code) {
        TicketCode::Signed { event: half, .. } => Some(event_with_half(context, half)?.id()),
        TicketCode::Short(_) => None,
    }
}

/// Finds a live or archived event by the first 64 bits of its id. A ticket code contains only that half of the event's
/// id; see [`event_half`].
pub fn event_with_half(context: &Context, half: u64) -> Option<AnyEvent> {
    let first = EventId(u128::from(half) << 64);
    let next = catalogue::backend::read_catalogue(&*context.backend, |catalogue| {
        let live = catalogue.events_from(first).next().cloned();
        let archived = catalogue.archive().events_from(first).next().cloned();
        [live.map(AnyEvent::Live), archived.map(AnyEvent::Archived)]
    });
    next.into_iter().flatten().find(|event| event_half(event.id()) == half)
}

/// The API's name for a ticket's state (the field `status`).
pub fn ticket_status(state: TicketState) -> &'static str {
    match state {
        TicketState::Valid => "valid",
        TicketState::Void => "void",
    }
}

/// The highest revision up to which the box office can issue new codes for a ticket.
pub const REVISIONS_MAX: u16 = 200;
