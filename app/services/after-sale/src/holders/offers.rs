//! Ticket transfers: a holder offers tickets, and the recipient accepts them.
//!
//! Until then the tickets stay with their holder, who can withdraw the offer. The ledger changes the holder and the
//! code in one log entry.

use std::collections::{BTreeMap, BTreeSet};

use api_types::after_sale::{AcceptRequest, OfferList, OfferRequest, OfferView, OfferedTickets};
use api_types::problem::{Code, Problem};
use base::halls::Places;
use base::halls::seat_ids::seat_id;
use base::identity::Caller;
use base::people::profile::Profile;
use base::text_fields::is_line;
use base::{Context, rejections};
use catalogue::{EventRecord, text};
use ledger::command::{Command, TicketOffer};
use ledger::events::AreaKind;
use ledger::quotas::Claimant;
use ledger::seats::{Ownership, Ticket, TicketState};
use ledger::{BuyerId, EventId, OrderId, Rejection, ShardId, TicketId, Timestamp};
use locale::Language;
use locale::format::LocalTime;
use people::{HouseId, PeopleCommand};
use sale::brand::{Brand, absolute_link};
use sale::email::Email;
use sale::events::questions::{question_view, ticket_questions};
use sale::mails::outbox::{queue_mail, queue_tickets, seal_email};
use sale::mails::seat_words;
use sale::orders::conditions::{self, Destination};
use sale::orders::contact::{Contact, contact};
use sale::orders::holder_lock::locked;
use sale::orders::{Answered, holder_answers, save_holder_answers};
use sale::tickets::days::Schedule;
use sale::tickets::show::{ticket_kind, ticket_type};
use sale::tickets::words::{event_name, name_with_days, translated, when};

use super::offer_link::OfferLink;
use super::offer_mail::{self, Facts};
use super::renew::{TRANSFERRED_MAX, check_revision};
use super::{check_count, own_tickets};

/// How long an offer is good, if the event is not earlier.
const OFFER_MS: u64 = 14 * 86_400_000;

const WORDS_CHARS_MAX: usize = 200;

/// The offers to the caller.
pub async fn list(context: &Context, caller: Caller) -> Result<OfferList, Problem> {
    let buyer = caller.require_buyer()?;
    let language = context.language_of(buyer);
    let offers = handed_to(context, buyer)?.into_iter();
    let offers = offers.filter(|(ticket, _)| context.shows(caller.house, ticket.section.event));
    let open = offers.filter_map(|(ticket, own)| Some((ticket, own.offer_to(buyer)?)));
    let mut views = Vec::new();
    for (ticket, offer) in open.collect::<Vec<_>>() {
        let Ok(record) = context.event(ticket.section.event) else {
            continue;
        };
        let from = contact(context, ticket.buyer);
        let ticket_type = ticket_type(context, &record, &ticket).await?;
        let kind = ticket_kind(context, &record, &ticket).await?;
        let (places, section) = (Places::of(context, &record)?, kind.section);
        views.push(OfferView {
            ticket_id: text::id(ticket.id.0),
            event_id: text::id(ticket.section.event.0),
            place: match ticket.seat {
                Some(seat) => places.seat(section, seat).plain_name(seat_words(language)),
                None => record.product_name(section).to_owned(),
            },
            section: record.section_name(section).to_owned(),
            seat_id: ticket.seat.and_then(|seat| seat_id(&record, section, seat)),
            seat: ticket.seat.map(|seat| places.seat(section, seat)),
            ticket_type,
            from: from.map(Contact::called),
            until: text::time(offer.until),
            questions: ticket_questions(&record, kind).map(question_view).collect(),
        });
    }
    Ok(OfferList { offers: views })
}

/// Offers tickets to another person, who gets a mail.
pub async fn create(context: &Context, caller: Caller, request: OfferRequest) -> Result<(), Problem> {
    let buyer = caller.require_buyer()?;
    let address = context
        .recipient(&request.email)
        .map_err(|why| Problem::field("email", why.to_string()))?;
    let words = request.words.as_deref().map_or("", str::trim);
    if !words.is_empty() && !is_line(words, WORDS_CHARS_MAX) {
        let detail = format!("at most {WORDS_CHARS_MAX} characters in one line");
        return Err(Problem::field("words", detail));
    }
    let recipient = context.config.people.person_id(&address);
    if recipient == buyer {
        return Err(Problem::field("email", "this is your own address"));
    }
    let tickets = own_tickets(context, &caller, &request.ticket_ids).await?;
    let record = context.event(tickets[0].event())?;
    if tickets.iter().any(|ticket| ticket.event() != record.plan.event) {
        return Err(Problem::field("ticket_ids", "tickets of one event"));
    }
    let mut until = context.backend.now().plus_ms(OFFER_MS);
    for ticket in &tickets {
        check_revision(ticket.revision(), TRANSFERRED_MAX)?;
        let area = record.plan.area(ticket.section_no());
        if area.is_some_and(|it| it.kind == AreaKind::Donation) {
            return Err(Problem::field("ticket_ids", "a donation cannot be transferred"));
        }
        // An unused ticket for a later day can be transferred while the event runs.
        let last_day = record.details.days_of(ticket.section_no()).last();
        let begins = last_day.map(|it| it.starts_at).max(record.details.starts_at);
        until = until.min(begins.unwrap_or(until));
    }
    // The ledger applies the same limit, and the email has to state it.
    let until = match record.details.after_sale.ends_at {
        Timestamp(0) => until,
        ends_at => until.min(ends_at),
    };
    let ids: Vec<TicketId> = tickets.iter().map(|ticket| ticket.id()).collect();
    let destination = Destination::Recipient(recipient);
    let change = async {
        conditions::check_handover(context, &record, buyer, &ids, destination).await?;
        let mut offered = Vec::new();
        let mut refused = None;
        for ticket in &tickets {
            let offer = TicketOffer { to: recipient, until };
            match create_offer(context, ticket.id(), buyer, Some(offer)).await {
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
                create_offer(context, ticket, buyer, None).await?;
            }
            return Err(problem);
        }
        Ok(())
    };
    locked(context, &[(buyer, record.plan.event)], Box::pin(change)).await?;
    let giver = contact(context, buyer);
    let language = context.language_of(buyer);
    let profile = Profile::new(address.to_string(), language);
    let command = PeopleCommand::AddPerson {
        person: recipient,
        profile: context.seal_profile(&profile),
    };
    context.propose_people(command).await?;
    // A recipient who has an account keeps its language.
    let language = contact(context, recipient).map_or(language, |_| context.language_of(recipient));
    let found = tickets.iter().map(|ticket| ticket_by_id(context, ticket.id()));
    let found = found.collect::<Result<Vec<_>, _>>()?.into_iter().flatten();
    let facts = facts(&Places::of(context, &record)?, language, found);
    let link = OfferLink {
        sender: buyer,
        recipient,
        event: record.plan.event,
        message: words.to_owned(),
    };
    let path = format!("/offers?transfer={}", link.seal(context));
    let brand = Brand::of_house(context, HouseId(record.organizer));
    let page = absolute_link(context, brand.as_ref(), &path);
    let giver = giver.map(Contact::called);
    let message = offer_mail::offer(
        language,
        giver.as_deref(),
        words,
        &facts,
        &LocalTime::new(until, &record.details.time_zone).deadline(language),
        page.as_deref(),
    );
    send_mail(
        context,
        &record,
        recipient,
        address.to_string(),
        language,
        message,
        until,
    )
    .await?;
    Ok(())
}

/// Ends offers: by the holder, or by the person to whom the tickets were offered.
pub async fn withdraw(context: &Context, caller: Caller, request: OfferedTickets) -> Result<(), Problem> {
    let buyer = caller.require_buyer()?;
    check_count("ticket_ids", request.ticket_ids.len())?;
    let mut tickets = Vec::with_capacity(request.ticket_ids.len());
    for (number, id) in request.ticket_ids.iter().enumerate() {
        let unknown = || {
            let field = format!("ticket_ids[{number}]");
            Problem::new(Code::TICKET_UNKNOWN, "no such ticket").at(field)
        };
        let id = text::parse_ticket(id).ok_or_else(unknown)?;
        let known = known_ticket(context, id).await?;
        let known = known.filter(|(ticket, _)| context.shows(caller.house, ticket.section.event));
        let (ticket, own) = known.ok_or_else(unknown)?;
        if ticket.buyer != buyer && own.offer_to(buyer).is_none() {
            return Err(unknown());
        }
        tickets.push((ticket, own));
    }
    for (ticket, _) in &tickets {
        create_offer(context, ticket.id, ticket.buyer, None).await?;
    }
    announce_end(context, buyer, &tickets).await;
    Ok(())
}

/// Emails the other party of each transfer that `actor` has ended. `before` is the state of the tickets before that.
///
/// A failure is only logged: the transfer has ended, so a repeated request would send nothing either.
pub(super) async fn announce_end(context: &Context, actor: BuyerId, before: &[(Ticket, Ownership)]) {
    let mut transfers: BTreeMap<_, Vec<Ticket>> = BTreeMap::new();
    for (ticket, own) in before {
        if let Some(offer) = own.offer {
            let transfer = (ticket.buyer, offer.to, ticket.section.event);
            transfers.entry(transfer).or_default().push(*ticket);
        }
    }
    for ((giver, recipient, event), tickets) in transfers {
        if let Err(problem) = send_end(context, actor, giver, recipient, event, tickets).await {
            let why = problem.detail();
            tracing::warn!(why, "the email about an ended transfer was not queued");
        }
    }
}

async fn send_end(
    context: &Context,
    actor: BuyerId,
    giver: BuyerId,
    recipient: BuyerId,
    event: EventId,
    tickets: Vec<Ticket>,
) -> Result<(), Problem> {
    let reader = if actor == giver { recipient } else { giver };
    let Some(to) = contact(context, reader) else {
        return Ok(());
    };
    let (language, record) = (context.language_of(reader), context.event(event)?);
    let facts = facts(&Places::of(context, &record)?, language, tickets.into_iter());
    let from = contact(context, actor);
    let message = if actor == giver {
        offer_mail::cancelled(language, from.map(Contact::called).as_deref(), &facts)
    } else {
        offer_mail::declined(language, &from.map_or(String::new(), |it| it.email), &facts)
    };
    let until = context.mail_expiry(OFFER_MS).await?;
    send_mail(context, &record, reader, to.email, language, message, until).await
}

/// Accepts tickets, all or none.
pub async fn accept(context: &Context, caller: Caller, request: AcceptRequest) -> Result<(), Problem> {
    let buyer = caller.require_buyer()?;
    check_count("tickets", request.tickets.len())?;
    let mut tickets: Vec<(Ticket, Answered)> = Vec::with_capacity(request.tickets.len());
    for (number, accepted) in request.tickets.iter().enumerate() {
        let unknown = || {
            let field = format!("tickets[{number}].ticket_id");
            Problem::new(Code::TICKET_UNKNOWN, "no such ticket").at(field)
        };
        let id = text::parse_ticket(&accepted.ticket_id).ok_or_else(unknown)?;
        let known = known_ticket(context, id).await?;
        let known = known.filter(|(ticket, _)| context.shows(caller.house, ticket.section.event));
        let (ticket, own) = known.ok_or_else(unknown)?;
        let is_offered = own.offer_to(buyer).is_some();
        if !is_offered && ticket.buyer != buyer {
            return Err(rejections::problem(Rejection::OfferEnded));
        }
        let record = context.event(ticket.section.event)?;
        // The holder's own ticket would pass as a repetition, and get the name in the request.
        if record.details.has_resale_protection {
            return Err(rejections::problem(Rejection::TicketPersonal));
        }
        let field = format!("tickets[{number}].answers");
        let kind = ticket_kind(context, &record, &ticket).await?;
        let answered = holder_answers(&record, kind, &accepted.answers, &field)?;
        tickets.push((ticket, answered));
    }
    let mut by_shard: BTreeMap<ShardId, Vec<TicketId>> = BTreeMap::new();
    for (ticket, _) in &tickets {
        by_shard.entry(ticket.id.shard()).or_default().push(ticket.id);
    }
    for (ticket, _) in &tickets {
        let plan = &context.event(ticket.section.event)?.plan;
        context.link_mailbox(plan, &caller, ticket.id.shard()).await?;
    }
    // Before the answers are stored, and because the tickets can belong to several events.
    for (shard, ids) in &by_shard {
        let checked = context.read(*shard, |ledger, _| ledger.tickets_to_accept(ids, buyer))?;
        checked.map_err(rejections::problem)?;
    }
    let mut by_sender: BTreeMap<(BuyerId, EventId), Vec<TicketId>> = BTreeMap::new();
    for (ticket, _) in tickets.iter().filter(|(it, _)| it.buyer != buyer) {
        let key = (ticket.buyer, ticket.section.event);
        by_sender.entry(key).or_default().push(ticket.id);
    }
    let senders = Vec::from_iter(by_sender.keys().copied());
    let change = async {
        for ((sender, event), ids) in by_sender {
            let record = context.event(event)?;
            conditions::check_acceptance(context, &record, sender, buyer, &ids).await?;
        }
        for (ticket, answered) in &tickets {
            save_holder_answers(context, buyer, ticket, answered).await?;
        }
        // The recipient's home decides about the tickets of all shards.
        let mut by_home: BTreeMap<ShardId, Vec<TicketId>> = BTreeMap::new();
        for (ticket, _) in &tickets {
            let record = context.event(ticket.section.event)?;
            let home = context.introduce(&record.plan, Claimant::Person(buyer), ticket.id.shard());
            by_home.entry(home.await?).or_default().push(ticket.id);
        }
        for (shard, ids) in by_home {
            accept_offer(context, shard, ids, buyer).await?;
        }
        Ok(())
    };
    locked(context, &senders, Box::pin(change)).await?;
    // A repeated request has received nothing.
    let received = tickets.iter().map(|(ticket, _)| *ticket);
    let received: Vec<Ticket> = received.filter(|ticket| ticket.buyer != buyer).collect();
    announce(context, buyer, &received).await?;
    Ok(())
}

/// Sends the tickets to their new holder, and tells each earlier one about their own.
async fn announce(context: &Context, buyer: BuyerId, received: &[Ticket]) -> Result<(), Problem> {
    let orders = received.iter().map(|it| (it.order, it.section.event));
    for (order, event) in orders.collect::<BTreeSet<(OrderId, EventId)>>() {
        queue_tickets(context, event, buyer, order).await?;
    }
    let offer_of = |ticket: &Ticket| (ticket.buyer, ticket.section.event);
    for (giver, event) in received.iter().map(offer_of).collect::<BTreeSet<_>>() {
        let Some(to) = contact(context, giver) else {
            continue;
        };
        let recipient = contact(context, buyer).map_or(String::new(), |own| own.email);
        let (language, record) = (context.language_of(giver), context.event(event)?);
        let own = received.iter().filter(|ticket| offer_of(ticket) == (giver, event));
        let facts = facts(&Places::of(context, &record)?, language, own.copied());
        let message = offer_mail::accepted(language, &recipient, &facts);
        let until = context.mail_expiry(OFFER_MS).await?;
        send_mail(context, &record, giver, to.email, language, message, until).await?;
    }
    Ok(())
}

fn place(places: &Places<'_>, language: Language, ticket: &Ticket) -> String {
    let section = ticket.section.section;
    match ticket.seat {
        Some(seat) => places.seat(section, seat).name(seat_words(language)),
        None => translated(places.record(), language, places.record().product_name(section)).to_owned(),
    }
}

fn facts(places: &Places<'_>, language: Language, tickets: impl Iterator<Item = Ticket>) -> Facts {
    let record = places.record();
    let (sections, seats): (Vec<_>, Vec<_>) = tickets
        .map(|ticket| (ticket.section.section, place(places, language, &ticket)))
        .unzip();
    let days = Schedule::of(&record.details, &sections);
    Facts {
        event: event_name(record, language).to_owned(),
        dated: name_with_days(record, &days, language),
        when: when(record, &days, language),
        venue: record.venue.clone(),
        seats,
    }
}

async fn create_offer(
    context: &Context,
    ticket: TicketId,
    holder: BuyerId,
    offer: Option<TicketOffer>,
) -> Result<(), Problem> {
    let shard = ticket.shard();
    let command = Command::OfferTicket { ticket, holder, offer };
    let deadline = context.config.limits.deadline;
    let committed = context.backend.propose(shard, command, deadline).await?;
    committed.outcome.map(drop).map_err(rejections::problem)
}

/// Accepts tickets: all of them, or none.
pub async fn accept_offer(
    context: &Context,
    shard: ShardId,
    tickets: Vec<TicketId>,
    buyer: BuyerId,
) -> Result<(), Problem> {
    let command = Command::AcceptTickets { tickets, buyer };
    let deadline = context.config.limits.deadline;
    let committed = context.backend.propose(shard, command, deadline).await?;
    committed.outcome.map_err(rejections::problem)?;
    Ok(context.backend.catch_up(shard, deadline).await?)
}

/// Tickets that a person got from others or is offered, in all shards.
pub(crate) fn handed_to(context: &Context, person: BuyerId) -> Result<Vec<(Ticket, Ownership)>, Problem> {
    let mut found = Vec::new();
    for shard in context.router()?.shards() {
        let now = context.backend.now();
        found.extend(context.read(shard, |ledger, _| {
            let all = ledger.tickets().handed_to(person);
            let valid = all.filter(|(ticket, _)| ticket.state == TicketState::Valid);
            valid.map(|(ticket, own)| (ticket, own.at(now))).collect::<Vec<_>>()
        })?);
    }
    Ok(found)
}

/// A valid ticket with its holder and its offer, as far as this node knows.
fn ticket_by_id(context: &Context, id: TicketId) -> Result<Option<Ticket>, Problem> {
    context.read(id.shard(), |ledger, _| ledger.tickets().get(id))
}

/// The same with everything that was acknowledged before.
pub(super) async fn known_ticket(context: &Context, id: TicketId) -> Result<Option<(Ticket, Ownership)>, Problem> {
    let shard = id.shard();
    if !context.has_shard(shard).await? {
        return Ok(None);
    }
    let deadline = context.config.limits.deadline;
    context.backend.catch_up(shard, deadline).await?;
    let now = context.backend.now();
    context.read(shard, |ledger, _| {
        let ticket = ledger.tickets().get(id)?;
        let own = ledger.tickets().ownership(id).at(now);
        (ticket.state == TicketState::Valid).then_some((ticket, own))
    })
}

/// Puts a mail into the outbox of the people's store.
async fn send_mail(
    context: &Context,
    record: &EventRecord,
    person: BuyerId,
    to: String,
    language: Language,
    email: Email,
    until: Timestamp,
) -> Result<(), Problem> {
    let mail = seal_email(context, record, language, to, &email);
    queue_mail(context, record.plan.event, person, mail, until).await
}
