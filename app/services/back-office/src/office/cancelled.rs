//! Reservations of the box office that the cancellation of their event ends: an email to each customer, and a list for
//! the box office.
//!
//! The ledger forgets an unpaid order, so both are written before it is closed. The list is kept in the people's store,
//! as one note per order under an id that follows from the event. It has no names: these are read from the customers'
//! own data, which can be erased. A leader that stops between the email and the note makes its successor send the email
//! again.

use api_types::office::EndedReservation;
use api_types::problem::Problem;
use base::halls::Places;
use base::input::id_of_key;
use base::{Context, rejections};
use catalogue::backend::{SYSTEM, read_people};
use catalogue::{EventRecord, text};
use ledger::orders::Order;
use ledger::outcome::OrderPhase;
use ledger::{BuyerId, EventId, OrderId, Timestamp};
use locale::format::fill;
use people::secrets::Purpose;
use people::{Note, PeopleCommand, PeopleRejection};
use sale::email::Block;
use sale::mails::{Opening, notice};
use sale::orders::answers::stored::answers_of;
use sale::orders::answers_kept_until;
use sale::orders::contact::order_contact;
use sale::orders::recipient::recipient_of;
use sale::tickets::words::{Words, order_name};

use super::find::seat_names;
use super::order_file::open_note;
use crate::texts::CancelledReservationTexts;

/// How long the email is worth sending.
const MAIL_MS: u64 = 14 * 86_400_000;

/// Reservations in one answer.
const LISTED_MAX: usize = 1_000;

/// The id under which the people's store keeps the ended reservations of an event.
fn list_of(event: EventId) -> BuyerId {
    BuyerId(id_of_key("usher ended reservations 1", event.0, ""))
}

/// Tells the customer of a reservation that its event is cancelled, and lists it for the box office. Does nothing for
/// other orders, and for a reservation that is listed already.
///
/// # Errors
/// The people's store is not available, or its outbox is full. The order must stay open until a later call succeeds.
pub async fn record_cancelled_reservation(context: &Context, id: OrderId) -> Result<(), Problem> {
    let order = context.read(id.home(), |ledger, _| ledger.order(id).cloned())?;
    let is_reservation = |order: &Order| order.is_reservation() && order.phase() == OrderPhase::Held;
    let Some(order) = order.filter(is_reservation) else {
        return Ok(());
    };
    let deadline = context.config.limits.deadline;
    context.backend.catch_up(SYSTEM, deadline).await?;
    let list = list_of(order.event);
    let is_listed = read_people(&*context.backend, |people, _| people.order_file(list, id).is_some());
    // The event was deleted if the catalogue lacks it now.
    let Some(record) = context.backend.event(order.event).filter(|_| !is_listed) else {
        return Ok(());
    };
    let seats = seat_names(&Places::of(context, &record)?, &order).join(", ");
    mail_cancellation(context, &record, &order).await?;
    let secrets = &context.config.people;
    let command = PeopleCommand::AddNote {
        person: list,
        order: id,
        note: Note {
            id: id.0,
            author: order.buyer,
            content: secrets.seal(Purpose::Note, context.random_bytes(), seats.as_bytes()),
            at: Timestamp::default(),
        },
        until: answers_kept_until(&record, context.backend.now()),
    };
    let house = context.house_id_of(order.event);
    if let Err(why) = context.propose_for(house, None, command).await? {
        // Waiting would not make room, and would delay the refunds.
        let order = text::id(id.0);
        tracing::warn!(order, ?why, "a cancelled reservation is not listed");
    }
    Ok(())
}

async fn mail_cancellation(context: &Context, record: &EventRecord, order: &Order) -> Result<(), Problem> {
    let profile = recipient_of(context, order.buyer, order.id)?;
    let Some(profile) = profile.filter(|_| context.config.shop.sends_mail) else {
        return Ok(());
    };
    let t = CancelledReservationTexts::of(profile.language);
    let message = {
        let words = Words {
            places: &Places::of(context, record)?,
            order,
            holder: order.buyer,
            for_buyer: true,
            for_house: false,
            profile: &profile,
            page: None,
        };
        let opening = Opening::new(
            fill(t.subject, &[&words.dated_name()]),
            t.headline,
            t.opening.to_owned(),
        );
        let mut closing = vec![fill(t.seats, &[&words.seats(), &order_name(order.id)])];
        closing.extend(order.is_by_bank_transfer().then(|| t.already_sent.to_owned()));
        let closing = closing.into_iter().map(Block::Text).collect();
        notice(context, &words, opening, closing)
    };
    let now = context.backend.now();
    let command = PeopleCommand::SendMail {
        person: order.buyer,
        mail: message.seal(&context.config.people, context.random_bytes()),
        until: context.mail_expiry(MAIL_MS).await?,
    };
    let house = context.house_id_of(order.event);
    match context.propose_for(house, None, command).await? {
        Ok(_) => {}
        // There is room again when other emails were sent.
        Err(why @ PeopleRejection::Full) => return Err(rejections::people(why, now)),
        Err(why) => {
            let order = text::id(order.id.0);
            tracing::warn!(order, ?why, "a cancelled reservation gets no email");
        }
    }
    Ok(())
}

/// The reservations that the cancellation of an event has ended, those without an email address first.
pub(crate) fn ended_reservations(context: &Context, record: &EventRecord) -> Result<Vec<EndedReservation>, Problem> {
    let listed: Vec<(OrderId, Note, Vec<Note>)> = read_people(&*context.backend, |people, _| {
        let files = people.order_files_of(list_of(record.plan.event));
        let entries = files.filter_map(|(order, file)| {
            let entry = file.notes.first()?;
            let own = people.order_file(entry.author, order);
            let notes = own.map_or(Vec::new(), |own| own.notes.clone());
            Some((order, entry.clone(), notes))
        });
        entries.take(LISTED_MAX).collect()
    });
    let mut all = Vec::with_capacity(listed.len());
    for (order, entry, notes) in listed {
        let buyer = entry.author;
        let typed = order_contact(context, buyer, order).and_then(|contact| contact.name);
        let on_tickets = answers_of(context, buyer, order)?.any_name(record);
        let notes = notes.iter().map(|note| open_note(context, &note.content));
        all.push(EndedReservation {
            order_id: text::id(order.0),
            number: order_name(order),
            name: typed.or(on_tickets),
            email: recipient_of(context, buyer, order)?.map(|profile| profile.email),
            seats: open_note(context, &entry.content)?,
            notes: notes.collect::<Result<_, _>>()?,
        });
    }
    all.sort_by_key(|reservation| reservation.email.is_some());
    Ok(all)
}
