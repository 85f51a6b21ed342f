//! The owner of a waiting room, which is an event or a sale phase, and the visitor's queue tokens.

use api_types::client::calls;
use api_types::events::EventView;
use api_types::problem::Code;
use api_types::queue::{JoinQuery, QueueState, QueueStatusAnswer};
use api_types::tours::{BallotTerms, PhaseState, PhaseView, TourView};
use axum::response::Response;
use catalogue::text;
use http::{HeaderMap, header};
use ledger::events::ALL_PERCENT;

use super::banner::Banner;
use super::challenge;
use super::phases::{available, is_closed_ballot, main_phase, room_path, this_year};
use super::tour::nights::{leading_night, span};
use super::tour::sale::own_sale_at;
use crate::shop::event_facts::EventFacts;
use crate::shop::visitor::session;
use crate::shop::{Caller, Failure, Refusal, Shop, Visitor};

/// Longer than any sale with a waiting room.
const TOKEN_LIFETIME_S: u64 = 3 * 86_400;
/// How long a browser remembers that a person is not registered for a ballot.
const UNREGISTERED_LIFETIME_S: u64 = 3_600;
/// The cookie with the id of the unlisted night whose page the visitor has opened last.
const NIGHT_COOKIE: &str = "night";

pub(super) struct Room {
    /// Of the event or the phase.
    pub id: String,
    /// For a phase, the first night that has not been closed or cancelled.
    pub event: EventView,
    pub phase: Option<(TourView, PhaseView)>,
    /// RFC 3339. `None` for the own room of a night whose phases last until it begins.
    pub opens_at: Option<String>,
}

impl Room {
    pub async fn load(visitor: &Visitor, id: &str) -> Result<Self, Failure> {
        Self::load_with_night(visitor, id, &HeaderMap::new()).await
    }

    /// The nights of a phase include the unlisted one through whose link the visitor has come.
    pub async fn load_with_night(visitor: &Visitor, id: &str, headers: &HeaderMap) -> Result<Self, Failure> {
        let caller = visitor.caller();
        if !is_phase(&visitor.shop, id) {
            let event = caller.send(calls::event_show(id)).await?;
            let opens_at = if event.sells_in_phases() {
                let tour = caller.send(calls::tour_show(id)).await?;
                let night = tour.nights.iter().find(|it| it.event_id == id);
                night.and_then(own_sale_at).map(str::to_owned)
            } else {
                Some(event.opens_at.clone())
            };
            return Ok(Self {
                id: id.to_owned(),
                event,
                phase: None,
                opens_at,
            });
        }
        let tour = match tour_of_remembered_night(visitor, headers).await? {
            Some(tour) if tour.phases.iter().any(|it| it.phase_id == id) => tour,
            _ => caller.send(calls::tour_show(id)).await?,
        };
        let phase = tour.phases.iter().find(|it| it.phase_id == id);
        let phase = phase.ok_or(Failure::NotFound)?.clone();
        let night = leading_night(&tour).ok_or(Failure::NotFound)?;
        Ok(Self {
            id: id.to_owned(),
            event: caller.send(calls::event_show(&night.event_id)).await?,
            opens_at: Some(phase.opens_at.clone()),
            phase: Some((tour, phase)),
        })
    }

    pub fn phase(&self) -> Option<&PhaseView> {
        self.phase.as_ref().map(|(_, phase)| phase)
    }

    pub fn ballot(&self) -> Option<&BallotTerms> {
        self.phase()?.ballot.as_ref()
    }

    pub fn has_ended(&self) -> bool {
        self.phase().is_some_and(|it| it.state == PhaseState::Ended)
    }

    pub fn verifies_at_turn(&self) -> bool {
        match self.phase() {
            Some(phase) => phase.verify_at_turn,
            None => self.event.queue.as_ref().is_some_and(|it| it.verify_at_turn),
        }
    }

    /// The event's name, followed by that of the phase.
    pub fn name(&self) -> String {
        match self.phase() {
            Some(phase) => format!("{} · {}", self.event.name, phase.name),
            None => self.event.name.clone(),
        }
    }

    /// For a phase, with its name and the dates of all nights.
    pub fn facts(&self, visitor: &Visitor) -> EventFacts {
        let facts = EventFacts::of(visitor.language, &self.event);
        let Some((tour, _)) = &self.phase else {
            return facts;
        };
        let span = span(visitor, tour, this_year(visitor, &self.event));
        EventFacts {
            name: self.name(),
            when: span.map_or(facts.when, |(count, dates)| {
                if dates.is_empty() {
                    count
                } else {
                    format!("{count}, {dates}")
                }
            }),
            ..facts
        }
    }

    /// The page of the event, or of the phase's tour.
    pub fn event_path(&self) -> String {
        let page = if self.phase.is_some() { "/tour" } else { "" };
        format!("/e/{}{page}", self.event.event_id)
    }

    /// A slim banner has one line below the title.
    pub fn banner(&self, visitor: &Visitor, is_slim: bool) -> Banner {
        let banner = Banner::step(visitor, &self.event, self.event_path(), is_slim);
        let facts = self.facts(visitor);
        let (title, strong, note) = match self.phase() {
            Some(phase) if is_slim => (banner.title, String::new(), phase.name.clone()),
            Some(phase) => (banner.title, phase.name.clone(), facts.when),
            None => (facts.name, facts.when, self.event.venue.clone()),
        };
        Banner {
            title,
            strong,
            note,
            ..banner
        }
    }

    /// `None` if the turn leads straight to the seats. The winner of a ballot sees the result first, also for one
    /// night.
    pub fn choice_of_nights(&self) -> Option<&(TourView, PhaseView)> {
        let phase = self.phase.as_ref();
        phase.filter(|(tour, phase)| tour.nights.len() > 1 || phase.ballot.is_some())
    }

    pub fn turn_path(&self) -> String {
        match self.choice_of_nights() {
            Some((_, phase)) => room_path(phase),
            None => format!("/e/{}/seats", self.event.event_id),
        }
    }

    pub fn token<'a>(&self, visitor: &Visitor, headers: &'a HeaderMap) -> Option<&'a str> {
        read_token(visitor, headers, &self.id, self.phase.is_some())
    }
}

/// Lets the waiting room of a phase offer an unlisted night to a visitor who has its link.
pub(super) fn remember_night(visitor: &Visitor, night: &EventView) {
    let cookies = visitor.shop.cookies();
    if !night.is_listed()
        && night.sells_in_phases()
        && let Some(cookie) = cookies.write(NIGHT_COOKIE, &night.event_id, TOKEN_LIFETIME_S)
    {
        visitor.add_header(header::SET_COOKIE, cookie);
    }
}

/// `None` also if the night has been deleted.
async fn tour_of_remembered_night(visitor: &Visitor, headers: &HeaderMap) -> Result<Option<TourView>, Refusal> {
    let night = visitor.shop.cookies().read(headers, NIGHT_COOKIE);
    let Some(night) = night.and_then(text::parse_id).map(text::id) else {
        return Ok(None);
    };
    match visitor.caller().send(calls::tour_show(&night)).await {
        Err(refusal) if refusal.is(Code::EVENT_UNKNOWN) => Ok(None),
        tour => tour.map(Some),
    }
}

/// Reads the node's own record, because a front would have to forward each request for an event with the id of a phase.
fn is_phase(shop: &Shop, id: &str) -> bool {
    let record = text::parse_event(id).and_then(|id| shop.state.backend.event(id));
    record.is_some_and(|it| it.plan.is_phase())
}

/// The cookie of a phase is that of one person, so that people who share a browser each see their own result of a
/// ballot.
fn cookie_name(visitor: &Visitor, room: &str, is_phase: bool) -> String {
    match visitor.caller().token.as_deref().filter(|_| is_phase) {
        Some(token) => format!("queue-{room}-{}", session::person(token)),
        None => format!("queue-{room}"),
    }
}

fn read_token<'a>(visitor: &Visitor, headers: &'a HeaderMap, room: &str, is_phase: bool) -> Option<&'a str> {
    let cookies = visitor.shop.cookies();
    cookies.read(headers, &cookie_name(visitor, room, is_phase))
}

/// The token of an event's own waiting room.
pub(super) fn own_token<'a>(visitor: &Visitor, headers: &'a HeaderMap, event: &str) -> Option<&'a str> {
    read_token(visitor, headers, event, false)
}

pub(super) fn write_token(visitor: &Visitor, room: &str, token: &str, response: &mut Response) {
    let name = cookie_name(visitor, room, is_phase(&visitor.shop, room));
    let cookie = visitor.shop.cookies().write(&name, token, TOKEN_LIFETIME_S);
    let headers = response.headers_mut();
    headers.extend(cookie.map(|cookie| (header::SET_COOKIE, cookie)));
}

/// `None` if the token is invalid: then the visitor joins again.
pub(super) async fn position(visitor: &Visitor, token: &str) -> Result<Option<QueueStatusAnswer>, Refusal> {
    let caller = visitor.caller().with_token(token);
    match caller.send(calls::queue_status()).await {
        Err(refusal) if refusal.is_any(&[Code::UNAUTHENTICATED, Code::QUEUE_TOKEN_INVALID]) => Ok(None),
        position => position.map(Some),
    }
}

/// Whether a token without a [`position`] is genuine, and a restore or a repair has lost its entry.
pub(super) async fn is_lost(visitor: &Visitor, token: &str) -> bool {
    let status = visitor.caller().with_token(token);
    let status = status.send(calls::queue_status()).await;
    status.is_err_and(|refusal| refusal.is(Code::QUEUE_TOKEN_INVALID))
}

pub(super) struct JoinedPhase<'a> {
    pub phase: &'a PhaseView,
    pub status: QueueStatusAnswer,
}

/// The phases for which this browser has a valid token of the visitor.
pub(super) async fn joined_phases<'a>(
    visitor: &Visitor,
    headers: &HeaderMap,
    tour: &'a TourView,
) -> Result<Vec<JoinedPhase<'a>>, Refusal> {
    let mut joined = Vec::new();
    for phase in &tour.phases {
        if let Some(token) = read_token(visitor, headers, &phase.phase_id, true)
            && let Some(status) = position(visitor, token).await?
        {
            joined.push(JoinedPhase { phase, status });
        }
    }
    Ok(joined)
}

/// The token of a person who has joined a phase before. The caller makes sure that a request without a code cannot add
/// them to it.
pub(super) async fn existing_token(person: &Caller, phase: &str) -> Result<Option<String>, Refusal> {
    let call = calls::queue_join().query(&JoinQuery {
        event_id: phase.to_owned(),
        code: None,
    });
    let not_joined = [
        Code::PHASE_CODE_REQUIRED,
        Code::NOT_ON_LIST,
        Code::MAILBOX_JOINED,
        Code::QUEUE_CLOSED,
        Code::SALE_CLOSED,
    ];
    match person.send(call).await {
        Ok(joined) => Ok(Some(joined.queue_token)),
        Err(refusal) if refusal.is_any(&not_joined) || challenge::is_demanded(&refusal) => Ok(None),
        Err(refusal) => Err(refusal),
    }
}

/// The running ballots for which a signed-in visitor has registered in another browser. This browser remembers both
/// answers, because asking for a person who is not registered can cost a log entry.
pub(super) async fn ballots_joined_elsewhere<'a>(
    visitor: &Visitor,
    headers: &HeaderMap,
    tour: &'a TourView,
) -> Result<Vec<JoinedPhase<'a>>, Refusal> {
    let (cookies, now) = (visitor.shop.cookies(), visitor.shop.now());
    let is_running = |it: &&PhaseView| it.state != PhaseState::Ended && is_closed_ballot(it, now);
    let mut joined = Vec::new();
    if !visitor.is_signed_in() {
        return Ok(joined);
    }
    for phase in tour.phases.iter().filter(is_running) {
        let name = cookie_name(visitor, &phase.phase_id, true);
        let unregistered = format!("{name}-none");
        let is_known = |name: &str| cookies.read(headers, name).is_some();
        if is_known(&name) || is_known(&unregistered) {
            continue;
        }
        let cookie = match existing_token(visitor.caller(), &phase.phase_id).await? {
            Some(token) => {
                let status = position(visitor, &token).await?;
                joined.extend(status.map(|status| JoinedPhase { phase, status }));
                cookies.write(&name, &token, TOKEN_LIFETIME_S)
            }
            None => cookies.write(&unregistered, "1", UNREGISTERED_LIFETIME_S),
        };
        if let Some(cookie) = cookie {
            visitor.add_header(header::SET_COOKIE, cookie);
        }
    }
    Ok(joined)
}

/// The visitor's admission to a night that sells in phases.
pub(super) struct PhaseAdmission<'a> {
    /// The waiting room in which the visitor has their turn or waits, or else the one to join.
    pub room_path: String,
    /// During the turn: the queue token and its status.
    pub turn: Option<(&'a str, QueueStatusAnswer)>,
    /// The room of the phase that the visitor has joined, if all that they have joined have ended.
    pub ended_room_path: Option<String>,
    /// Of the phase of `room_path`.
    pub ceiling_percent: u8,
    pub has_other_nights: bool,
}

impl<'a> PhaseAdmission<'a> {
    /// Of two phases that have admitted the visitor, the one counts that is not paused and has more seats of the night.
    pub async fn of(visitor: &Visitor, headers: &'a HeaderMap, night: &str) -> Result<Self, Refusal> {
        let tour = visitor.caller().send(calls::tour_show(night)).await?;
        let (mut joined, mut ended) = (Vec::new(), None);
        for JoinedPhase { phase, status } in joined_phases(visitor, headers, &tour).await? {
            match status.state() {
                QueueState::Admitted | QueueState::Waiting | QueueState::Expired => joined.push((phase, status)),
                QueueState::Closed => ended = Some(phase),
                _ => {}
            }
        }
        let best = joined.into_iter().max_by_key(|(phase, status)| {
            let is_open = phase.state == PhaseState::Open;
            let states = [QueueState::Admitted, QueueState::Waiting].map(|it| status.state() == it);
            (states, is_open, available(phase, night))
        });
        let phase = best.as_ref().map(|(phase, _)| *phase);
        let phase = phase.or_else(|| main_phase(&tour, visitor.shop.now()));
        let ended_room_path = ended.filter(|_| best.is_none()).map(room_path);
        let turn =
            best.and_then(|(phase, status)| Some((read_token(visitor, headers, &phase.phase_id, true)?, status)));
        Ok(Self {
            room_path: phase.map_or_else(|| format!("/e/{night}"), room_path),
            turn: turn.filter(|(_, status)| status.state() == QueueState::Admitted),
            ended_room_path,
            ceiling_percent: phase.map_or(ALL_PERCENT, |it| it.ceiling_percent),
            has_other_nights: tour.nights.len() > 1,
        })
    }

    /// The page on which the visitor can choose another night in the same turn.
    pub fn nights_path(&self) -> Option<String> {
        (self.turn.is_some() && self.has_other_nights).then(|| self.room_path.clone())
    }
}
