//! One ticket on the ticket page: its state, its code, and its seat.

use api_types::client::calls;
use api_types::events::{EventView, SaleState};
use api_types::halls::PlaceView;
use api_types::tickets::{TicketState, TicketView};
use catalogue::text;
use ledger::Timestamp;
use locale::format::{known, list};

use super::changing_codes::digits;
use super::pass_on::offered_to;
use super::ticket_past;
use crate::shop::categories::letter_of;
use crate::shop::event_facts::{ticket_kind, ticket_times};
use crate::shop::format::{deadline, event_time};
use crate::shop::own_path::encode;
use crate::shop::texts::fill;
use crate::shop::{Caller, Failure, Language, Refusal, Visitor};
use crate::texts::{ChangingTexts, NoCodeTexts, PageTexts, PastTexts, ResellTexts, TicketStateTexts};

pub struct TicketCard {
    pub id: String,
    pub letter: &'static str,
    pub stub: Stub,
    pub position: String,
    /// The ticket's days, or the start of the event.
    pub when: Vec<String>,
    pub state: &'static str,
    /// Time of the scan, or recipient of a pending transfer.
    pub state_detail: Option<String>,
    /// Class that colours the state.
    pub tone: &'static str,
    /// An SVG image; empty if the ticket is void, transferred, printed, or delivered later.
    pub code: String,
    /// Content of the code without what changes, its short form, and the secret from which the rest follows.
    pub changing: Option<(String, String, String)>,
    /// The notice in place of the code.
    pub no_code: String,
    pub is_later: bool,
    pub is_area: bool,
    /// The code for manual entry at the door.
    pub short_code: String,
    /// Text of the link to the ticket's history.
    pub history: String,
}

/// The seat of a ticket, as `shop/ticket_stub.html` shows it.
pub struct Stub {
    /// Block, or standing section.
    pub section: String,
    /// `None` in a standing section.
    pub place: Option<PlaceView>,
    /// Name, ticket type and door.
    pub facts: Vec<String>,
    /// Address of a picture with the route to the seat.
    pub way: Option<String>,
}

impl Stub {
    /// `seat` is the seat's id with its labels.
    pub fn new(
        event: &EventView,
        section: String,
        seat: Option<(String, PlaceView)>,
        facts: impl IntoIterator<Item = String>,
    ) -> Self {
        let (id, place) = seat.unzip();
        let entrance = place.as_ref().and_then(|place| place.entrance.clone());
        let way = event.chart_id.as_ref().zip(id).filter(|_| entrance.is_some());
        Self {
            section: place
                .as_ref()
                .map_or_else(|| event.label(&section).to_owned(), |place| place.block.clone()),
            way: way.map(|(chart, seat)| format!("/hall/{chart}.svg?seat={}", encode(&seat))),
            facts: facts.into_iter().chain(entrance).collect(),
            place,
        }
    }
}

impl TicketCard {
    pub async fn load(
        visitor: &Visitor,
        event: &EventView,
        ticket: TicketView,
        position: String,
        name: Option<String>,
    ) -> Result<Self, Failure> {
        let (language, zone) = (visitor.language, event.about.time_zone.as_deref());
        let (t, s) = (NoCodeTexts::of(language), TicketStateTexts::of(language));
        let ticket_type = ticket_kind(language, &ticket).map(|it| event.label(&it).to_owned());
        let (mut state, tone) = state(language, event, &ticket, visitor.shop.now());
        let when = ticket_times(language, event, &ticket);
        let days: Vec<String> = ticket
            .days
            .iter()
            .map(|day| event.label(&day.name).to_owned())
            .collect();
        let area = ticket.area.as_deref().map(|it| event.label(it));
        let days = known(&list(&days)).filter(|days| area != Some(days.as_str()));
        let no_code = match (ticket.state(), &ticket.delivered_at) {
            (TicketState::PassedOn, _) => t.passed_on.to_owned(),
            (TicketState::Void, _) => {
                let (name, sentence) = what_became(visitor, &ticket).await?;
                state = name;
                sentence.to_owned()
            }
            (_, Some(at)) => fill(t.later, &[&deadline(language, at, zone)]),
            _ if ticket.printed => ChangingTexts::of(language).printed.to_owned(),
            _ => String::new(),
        };
        Ok(Self {
            code: code(visitor.person()?, &ticket).await?,
            no_code,
            state,
            tone,
            state_detail: match &ticket.used_at {
                Some(at) => {
                    let at = event_time(language, Some(at), zone);
                    let is_pass = ticket.days.len() > 1;
                    Some(fill(if is_pass { s.first_used_at } else { s.used_at }, &[&at]))
                }
                None => offered_to(language, &ticket, zone.unwrap_or_default()),
            },
            letter: letter_of(event, &ticket.section),
            history: fill(PastTexts::of(language).link, &[&position]),
            position,
            when,
            is_area: ticket.area.is_some(),
            is_later: ticket.delivered_at.is_some(),
            short_code: match &ticket.changing_code {
                Some(changing) => format!("{}-{}", ticket.short_code, digits(changing, visitor.shop.now())),
                None => ticket.short_code.clone(),
            },
            changing: ticket
                .changing_code
                .map(|changing| (ticket.code, ticket.short_code, changing.secret)),
            stub: Stub::new(
                event,
                ticket.area.unwrap_or(ticket.section),
                ticket.seat_id.zip(ticket.place),
                days.into_iter().chain(name).chain(ticket_type),
            ),
            id: ticket.ticket_id,
        })
    }
}

/// Whether a pass has a day that begins after its first use and has not ended.
fn admits_again(ticket: &TicketView, now: Timestamp) -> bool {
    let used_at = ticket.used_at.as_deref().and_then(text::parse_time);
    ticket
        .days
        .iter()
        .skip(1)
        .any(|day| used_at < text::parse_time(&day.starts_at) && Some(now) < text::parse_time(&day.ends_at))
}

/// Name and class of a ticket's state.
fn state(language: Language, event: &EventView, ticket: &TicketView, now: Timestamp) -> (&'static str, &'static str) {
    let t = TicketStateTexts::of(language);
    match ticket.state() {
        _ if event.sale() == SaleState::Cancelled => (t.void, "is-over"),
        TicketState::Valid if ticket.resale.is_some() => (ResellTexts::of(language).on_sale, "is-pending"),
        TicketState::Valid if ticket.offer.is_some() => (t.pending, "is-pending"),
        TicketState::Valid => (t.valid, "is-valid"),
        TicketState::Used if admits_again(ticket, now) => (t.valid, "is-valid"),
        TicketState::Used => (t.used, "is-over"),
        TicketState::PassedOn => (t.transferred, "is-over"),
        _ => (t.void, "is-over"),
    }
}

/// Why a ticket is void, as a state and as a sentence. The history follows a moment after the ticket.
async fn what_became(visitor: &Visitor, ticket: &TicketView) -> Result<(&'static str, &'static str), Failure> {
    let s = TicketStateTexts::of(visitor.language);
    let t = NoCodeTexts::of(visitor.language);
    let last = ticket_past::last_kind(visitor.person()?, &ticket.ticket_id).await?;
    Ok(match last.as_deref() {
        Some("resold") => (s.resold, t.resold),
        Some("returned") => (s.returned, t.returned),
        _ => (s.void, PageTexts::of(visitor.language).ticket_void),
    })
}

/// Whether the visitor still has the ticket.
pub fn is_own(ticket: &TicketView) -> bool {
    matches!(ticket.state(), TicketState::Valid | TicketState::Used)
}

async fn code(caller: &Caller, ticket: &TicketView) -> Result<String, Refusal> {
    if !is_own(ticket) || ticket.printed || ticket.delivered_at.is_some() {
        return Ok(String::new());
    }
    let svg = caller.send(calls::ticket_qr(&ticket.ticket_id)).await?;
    Ok(String::from_utf8_lossy(&svg).into_owned())
}
