//! `/api/v1/ticket-offers`: a holder passes tickets on to another person, who accepts them.
//!
//! Until then the tickets stay with their holder, who can withdraw the offer. The ledger changes the holder and the code in one log
//! entry.

use std::collections::{BTreeMap, BTreeSet};

use axum::extract::State;
use catalogue::EventRecord;
use http::StatusCode;
use ledger::command::{Command, TicketOffer};
use ledger::seats::{Ownership, Ticket, TicketState};
use ledger::{BuyerId, OrderId, Rejection, ShardId, TicketId, Timestamp, version};
use mail::Message;
use people::PeopleCommand;
use people::address::Address;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::offer_mail::{self, Facts};
use super::{check_count, own_tickets};
use crate::accounts::Profile;
use crate::auth::Caller;
use crate::events::{Question, is_line};
use crate::extract::Json;
use crate::halls::Places;
use crate::mails::seat_words;
use crate::office::{Contact, contact};
use crate::orders::{Answered, holder_answers, save_holder_answers};
use crate::problem::{Code, Problem};
use crate::rejections;
use crate::state::AppState;
use crate::tickets::renew::{TRANSFERRED_MAX, check_revision};
use catalogue::text;
use locale::Language;
use locale::format::LocalTime;

/// How long an offer is good, if the event is not earlier.
const OFFER_MS: u64 = 14 * 86_400_000;
const WORDS_CHARS_MAX: usize = 200;

#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct OfferRequest {
    /// Tickets of one event.
    #[schema(min_items = 1, max_items = 64)]
    pub ticket_ids: Vec<String>,
    /// Of the person who gets them.
    #[schema(max_length = 254)]
    pub email: String,
    /// A line for that person.
    #[schema(max_length = 200)]
    pub words: Option<String>,
}

#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct OfferedTickets {
    #[schema(min_items = 1, max_items = 64)]
    pub ticket_ids: Vec<String>,
}

#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct AcceptRequest {
    #[schema(min_items = 1, max_items = 64)]
    pub tickets: Vec<AcceptedTicket>,
}

#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct AcceptedTicket {
    pub ticket_id: String,
    /// Answers to the organizer's questions, by the id of the question.
    #[serde(default)]
    pub answers: BTreeMap<String, String>,
}

#[derive(Serialize, ToSchema)]
pub struct OfferList {
    /// What others offer to the caller.
    offers: Vec<OfferView>,
}

#[derive(Serialize, ToSchema)]
pub struct OfferView {
    ticket_id: String,
    event_id: String,
    /// The seat as the shop names it, or the standing section.
    place: String,
    /// Name or address of the person who offers it.
    from: Option<String>,
    /// End of the offer.
    until: String,
    /// What the organizer asks the holder of the ticket.
    questions: Vec<Question>,
}

/// The offers to the caller.
#[utoipa::path(get, path = "/api/v1/ticket-offers", tag = "tickets",
    responses((status = 200, body = OfferList), (status = "4XX", body = crate::problem::ProblemBody),
        (status = "5XX", body = crate::problem::ProblemBody)))]
pub async fn list(
    State(state): State<AppState>,
    caller: Caller,
) -> Result<axum::Json<OfferList>, Problem> {
    let buyer = caller.require_buyer()?;
    let language = state.language_of(buyer);
    let offers = state.handed_to(buyer)?.into_iter();
    let open = offers.filter_map(|(ticket, own)| Some((ticket, own.offer_to(buyer)?)));
    let views = open.filter_map(|(ticket, offer)| {
        let record = state.event(ticket.section.event).ok()?;
        let from = contact(&state, ticket.buyer);
        Some(OfferView {
            ticket_id: text::id(ticket.id.0),
            event_id: text::id(ticket.section.event.0),
            place: place(&state, &record, language, &ticket),
            from: from.map(Contact::called),
            until: text::time(offer.until),
            questions: record.details.questions.iter().map(Question::of).collect(),
        })
    });
    Ok(axum::Json(OfferList {
        offers: views.collect(),
    }))
}

/// Offers tickets to another person, who gets a mail. They stay with their holder until they are accepted.
#[utoipa::path(post, path = "/api/v1/ticket-offers", tag = "tickets", request_body = OfferRequest,
    responses((status = 204, description = "Offered"), (status = "4XX", body = crate::problem::ProblemBody),
        (status = "5XX", body = crate::problem::ProblemBody)))]
pub async fn create(
    State(state): State<AppState>,
    caller: Caller,
    Json(request): Json<OfferRequest>,
) -> Result<StatusCode, Problem> {
    let buyer = caller.require_buyer()?;
    let address =
        Address::typed(&request.email).map_err(|why| Problem::field("email", why.to_string()))?;
    let words = request.words.as_deref().map_or("", str::trim);
    if !words.is_empty() && !is_line(words, WORDS_CHARS_MAX) {
        let detail = format!("at most {WORDS_CHARS_MAX} characters in one line");
        return Err(Problem::field("words", detail));
    }
    let recipient = state.config.people.person_id(&address);
    if recipient == buyer {
        return Err(Problem::field("email", "this is your own address"));
    }
    let tickets = own_tickets(&state, &caller, &request.ticket_ids).await?;
    let record = state.event(tickets[0].event())?;
    if tickets
        .iter()
        .any(|ticket| ticket.event() != record.plan.event)
    {
        return Err(Problem::field("ticket_ids", "tickets of one event"));
    }
    for ticket in &tickets {
        check_revision(ticket.revision(), TRANSFERRED_MAX)?;
    }
    let now = state.backend.now();
    let begins = record.details.starts_at.unwrap_or(Timestamp(u64::MAX));
    let until = now.plus_ms(OFFER_MS).min(begins);
    let mut offered = Vec::new();
    let mut refused = None;
    for ticket in &tickets {
        let offer = TicketOffer {
            to: recipient,
            until,
        };
        match state.offer(ticket.id(), buyer, Some(offer)).await {
            Ok(()) => offered.push(ticket.id()),
            Err(problem) => {
                refused = Some(problem);
                break;
            }
        }
    }
    if let Some(problem) = refused {
        // All of them, or none.
        for ticket in offered {
            state.offer(ticket, buyer, None).await?;
        }
        return Err(problem);
    }
    let giver = contact(&state, buyer);
    let language = state.language_of(buyer);
    let profile = Profile::new(address.to_string(), language);
    let command = PeopleCommand::AddPerson {
        person: recipient,
        profile: state.seal_profile(&profile),
    };
    state.propose_people(command).await?;
    let found = tickets
        .iter()
        .filter_map(|ticket| state.ticket(ticket.id()));
    let facts = facts(&state, &record, language, found);
    let page = state.config.shop.public_url.as_ref();
    let page = page.map(|url| format!("{url}/offers"));
    let giver = giver.map_or(String::new(), Contact::called);
    let message = offer_mail::offer(
        language,
        (&giver, words),
        &facts,
        &LocalTime::new(until, &record.details.time_zone).date_and_clock(language),
        page.as_deref(),
    );
    state
        .send_mail(recipient, address.to_string(), message, until)
        .await?;
    Ok(StatusCode::NO_CONTENT)
}

/// Ends offers: by the holder, or by the person to whom the tickets were offered.
#[utoipa::path(post, path = "/api/v1/ticket-offers/withdraw", tag = "tickets", request_body = OfferedTickets,
    responses((status = 204, description = "Withdrawn"), (status = "4XX", body = crate::problem::ProblemBody),
        (status = "5XX", body = crate::problem::ProblemBody)))]
pub async fn withdraw(
    State(state): State<AppState>,
    caller: Caller,
    Json(request): Json<OfferedTickets>,
) -> Result<StatusCode, Problem> {
    let buyer = caller.require_buyer()?;
    check_count("ticket_ids", request.ticket_ids.len())?;
    let mut tickets = Vec::with_capacity(request.ticket_ids.len());
    for (number, id) in request.ticket_ids.iter().enumerate() {
        let unknown = || {
            let field = format!("ticket_ids[{number}]");
            Problem::new(Code::TICKET_UNKNOWN, "no such ticket").at(field)
        };
        let id = text::parse_ticket(id).ok_or_else(unknown)?;
        let (ticket, own) = state.known_ticket(id).await?.ok_or_else(unknown)?;
        if ticket.buyer != buyer && own.offer_to(buyer).is_none() {
            return Err(unknown());
        }
        tickets.push(ticket);
    }
    for ticket in tickets {
        state.offer(ticket.id, ticket.buyer, None).await?;
    }
    Ok(StatusCode::NO_CONTENT)
}

/// Accepts tickets, all or none. From then on they are the caller's, with new codes, and a mail brings them.
#[utoipa::path(post, path = "/api/v1/ticket-offers/accept", tag = "tickets", request_body = AcceptRequest,
    responses((status = 204, description = "Accepted"), (status = "4XX", body = crate::problem::ProblemBody),
        (status = "5XX", body = crate::problem::ProblemBody)))]
pub async fn accept(
    State(state): State<AppState>,
    caller: Caller,
    Json(request): Json<AcceptRequest>,
) -> Result<StatusCode, Problem> {
    let buyer = caller.require_buyer()?;
    check_count("tickets", request.tickets.len())?;
    let mut tickets: Vec<(Ticket, Answered)> = Vec::with_capacity(request.tickets.len());
    for (number, accepted) in request.tickets.iter().enumerate() {
        let unknown = || {
            let field = format!("tickets[{number}].ticket_id");
            Problem::new(Code::TICKET_UNKNOWN, "no such ticket").at(field)
        };
        let id = text::parse_ticket(&accepted.ticket_id).ok_or_else(unknown)?;
        let (ticket, own) = state.known_ticket(id).await?.ok_or_else(unknown)?;
        let is_offered = own.offer_to(buyer).is_some();
        if !is_offered && ticket.buyer != buyer {
            return Err(rejections::problem(Rejection::OfferEnded));
        }
        let record = state.event(ticket.section.event)?;
        let field = format!("tickets[{number}].answers");
        tickets.push((ticket, holder_answers(&record, &accepted.answers, &field)?));
    }
    let mut by_shard: BTreeMap<ShardId, Vec<TicketId>> = BTreeMap::new();
    for (ticket, _) in &tickets {
        by_shard
            .entry(ticket.id.shard())
            .or_default()
            .push(ticket.id);
    }
    // Every shard has to agree before the first one changes anything.
    for (shard, ids) in &by_shard {
        let checked = state.read(*shard, |ledger, _| ledger.tickets_to_accept(ids, buyer))?;
        checked.map_err(rejections::problem)?;
    }
    for (ticket, answered) in &tickets {
        save_holder_answers(&state, buyer, ticket, answered).await?;
    }
    for (shard, ids) in by_shard {
        state.accept(shard, ids, buyer).await?;
    }
    // A repeated request has received nothing.
    let received = tickets.iter().map(|(ticket, _)| *ticket);
    let received: Vec<Ticket> = received.filter(|ticket| ticket.buyer != buyer).collect();
    announce(&state, buyer, &received).await?;
    Ok(StatusCode::NO_CONTENT)
}

/// Sends the tickets to their new holder, and tells each earlier one about their own.
async fn announce(state: &AppState, buyer: BuyerId, received: &[Ticket]) -> Result<(), Problem> {
    let orders: BTreeSet<OrderId> = received.iter().map(|ticket| ticket.order).collect();
    for order in orders {
        state.queue_tickets(buyer, order).await?;
    }
    let offer_of = |ticket: &Ticket| (ticket.buyer, ticket.section.event);
    for (giver, event) in received.iter().map(offer_of).collect::<BTreeSet<_>>() {
        let Some(to) = contact(state, giver) else {
            continue;
        };
        let recipient = contact(state, buyer).map_or(String::new(), |own| own.email);
        let (language, record) = (state.language_of(giver), state.event(event)?);
        let own = received
            .iter()
            .filter(|ticket| offer_of(ticket) == (giver, event));
        let facts = facts(state, &record, language, own.copied());
        let message = offer_mail::accepted(language, &recipient, &facts);
        let until = state.backend.now().plus_ms(OFFER_MS);
        state.send_mail(giver, to.email, message, until).await?;
    }
    Ok(())
}

fn place(state: &AppState, record: &EventRecord, language: Language, ticket: &Ticket) -> String {
    let section = ticket.section.section;
    match ticket.seat {
        Some(seat) => {
            let place = Places::of(state, record).seat(section, seat);
            place.name(seat_words(language))
        }
        None => record.section_name(section).to_owned(),
    }
}

fn facts(
    state: &AppState,
    record: &EventRecord,
    language: Language,
    tickets: impl Iterator<Item = Ticket>,
) -> Facts {
    let details = &record.details;
    let when = details.starts_at.map_or(String::new(), |at| {
        LocalTime::new(at, &details.time_zone).date_and_clock(language)
    });
    let seats = tickets.map(|ticket| place(state, record, language, &ticket));
    let mut lines = vec![when, record.venue.clone()];
    lines.extend(seats);
    Facts {
        event: record.name.clone(),
        lines,
    }
}

impl AppState {
    async fn offer(
        &self,
        ticket: TicketId,
        holder: BuyerId,
        offer: Option<TicketOffer>,
    ) -> Result<(), Problem> {
        let shard = ticket.shard();
        self.require_version(shard, version::AFTER_SALE)?;
        let command = Command::OfferTicket {
            ticket,
            holder,
            offer,
        };
        let deadline = self.config.limits.deadline;
        let committed = self.backend.propose(shard, command, deadline).await?;
        committed.outcome.map(drop).map_err(rejections::problem)
    }

    /// Accepts tickets of one shard: in one command, or one by one below the cluster version that has it.
    async fn accept(
        &self,
        shard: ShardId,
        tickets: Vec<TicketId>,
        buyer: BuyerId,
    ) -> Result<(), Problem> {
        let commands = match self.require_version(shard, version::TICKETS_ACCEPTED_TOGETHER) {
            Ok(()) => vec![Command::AcceptTickets { tickets, buyer }],
            Err(_) => {
                let single = |ticket| Command::AcceptTicket { ticket, buyer };
                tickets.into_iter().map(single).collect()
            }
        };
        let deadline = self.config.limits.deadline;
        for command in commands {
            let committed = self.backend.propose(shard, command, deadline).await?;
            committed.outcome.map_err(rejections::problem)?;
        }
        Ok(self.backend.catch_up(shard, deadline).await?)
    }

    /// Tickets that a person got from others or is offered, in all shards.
    pub(crate) fn handed_to(&self, person: BuyerId) -> Result<Vec<(Ticket, Ownership)>, Problem> {
        let mut found = Vec::new();
        for shard in self.router()?.shards() {
            let now = self.backend.now();
            found.extend(self.read(shard, |ledger, _| {
                let all = ledger.tickets().handed_to(person);
                let valid = all.filter(|(ticket, _)| ticket.state == TicketState::Valid);
                valid
                    .map(|(ticket, own)| (ticket, own.at(now)))
                    .collect::<Vec<_>>()
            })?);
        }
        Ok(found)
    }

    /// A valid ticket with its holder and its offer, as far as this node knows.
    fn ticket(&self, id: TicketId) -> Option<Ticket> {
        let ticket = self.read(id.shard(), |ledger, _| ledger.tickets().get(id));
        ticket.ok().flatten()
    }

    /// The same with everything that was acknowledged before.
    async fn known_ticket(&self, id: TicketId) -> Result<Option<(Ticket, Ownership)>, Problem> {
        let shard = id.shard();
        if !(1..=self.router()?.count()).contains(&shard.0) {
            return Ok(None);
        }
        let deadline = self.config.limits.deadline;
        self.backend.catch_up(shard, deadline).await?;
        let now = self.backend.now();
        self.read(shard, |ledger, _| {
            let ticket = ledger.tickets().get(id)?;
            let own = ledger.tickets().ownership(id).at(now);
            (ticket.state == TicketState::Valid).then_some((ticket, own))
        })
    }

    /// Puts a mail into the outbox of the people's store.
    async fn send_mail(
        &self,
        person: BuyerId,
        to: String,
        message: Message,
        until: Timestamp,
    ) -> Result<(), Problem> {
        let message = Message { to, ..message };
        let mail = message.seal(&self.config.people, self.random_bytes());
        self.queue_mail(person, mail, until).await
    }
}
