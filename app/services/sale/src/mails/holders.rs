//! Emails to the holders of transferred tickets, when these tickets change or become void.
//!
//! An order records only which email is due to its buyer. The reason for that email determines which other holders are
//! notified. The holders' emails are queued before the buyer's email is recorded as finished. After a change of leader,
//! a holder may therefore get an email twice, but never misses an email.

use std::collections::BTreeMap;

use api_types::problem::Problem;
use base::Context;
use bytes::Bytes;
use ledger::BuyerId;
use ledger::mail::MailReason;
use ledger::orders::Order;
use ledger::outcome::OrderPhase;
use locale::format::fill;
use mail::{Message, NoMessage, Queued};

use super::calendar::calendar_removal;
use super::due::{not_now, with_words};
use super::latest_return::LatestReturn;
use super::letter::Opening;
use super::refund::MailMoney;
use super::{order_mail, passed_on};
use crate::orders::held_tickets::{held_tickets, holder_and_revision, ticket_at};
use crate::orders::recipient::corrected_recipient;
use crate::texts::HeadlineTexts;
use crate::tickets::words::Words;

/// The subject matter of an email to the holder of transferred tickets.
pub enum HolderNews {
    /// The event's details have changed (`Change`), or only seats of the order (`Move`).
    Changed(MailReason),
    /// The holder's tickets at these positions in the order are no longer valid.
    Lost(Vec<u8>),
}

/// The holder of the ticket at position `place` of an order; `None` if the ticket is void.
pub fn holder_at(context: &Context, order: &Order, place: u8) -> Result<Option<BuyerId>, Problem> {
    let seat = order.seat_at(place);
    let valid = seat.filter(|(leg, at)| !order.returned_seats(*leg).contains(*at));
    valid.map(|_| last_holder(context, order, place)).transpose()
}

/// The last holder of the ticket at position `place` of an order, even if the ticket is void.
pub(super) fn last_holder(context: &Context, order: &Order, place: u8) -> Result<BuyerId, Problem> {
    let Some(ticket) = ticket_at(order, place) else {
        return Ok(order.buyer);
    };
    Ok(holder_and_revision(context, order, ticket)?.0)
}

/// The person whose tickets are in the buyer's emails and on the box office's printout: the owner of a corrected
/// address if the correction has moved tickets to them, and otherwise the buyer.
pub fn customer_of(context: &Context, order: &Order) -> Result<BuyerId, Problem> {
    if order.is_by_office()
        && let Some(address) = corrected_recipient(context, order)?
    {
        let person = context.config.people.person_id(&address);
        for ticket in (0..=u8::MAX).filter_map(|place| ticket_at(order, place)) {
            if holder_and_revision(context, order, ticket)?.0 == person {
                return Ok(person);
            }
        }
    }
    Ok(order.buyer)
}

/// The ticket holders other than the buyer who must also be notified when the buyer gets an email for `reason`.
pub fn concerned(
    context: &Context,
    order: &Order,
    reason: MailReason,
) -> Result<BTreeMap<BuyerId, HolderNews>, Problem> {
    let change = if reason.is_move() {
        Some(MailReason::Move)
    } else {
        reason.is_event_change().then_some(MailReason::Change)
    };
    let mut concerned = BTreeMap::new();
    if let Some(change) = change
        && order.phase() == OrderPhase::Paid
    {
        let places = order.held_legs().into_iter().flat_map(|leg| {
            let number = usize::from(leg.leg);
            (0..leg.seats.count() as u8).map(move |at| order.place(number, at))
        });
        for place in places {
            let holder = holder_at(context, order, place)?;
            concerned.extend(holder.map(|holder| (holder, HolderNews::Changed(change))));
        }
    }
    if reason.is_return() {
        let mut lost: BTreeMap<BuyerId, Vec<u8>> = BTreeMap::new();
        for place in LatestReturn::of(order).places() {
            let holder = last_holder(context, order, place)?;
            lost.entry(holder).or_default().push(place);
        }
        let lost = lost.into_iter();
        concerned.extend(lost.map(|(holder, places)| (holder, HolderNews::Lost(places))));
    }
    concerned.remove(&order.buyer);
    concerned.remove(&customer_of(context, order)?);
    Ok(concerned)
}

impl HolderNews {
    /// Writes the email to `holder` from the current state of the order.
    pub fn message(
        &self,
        context: &Context,
        order: &Order,
        holder: BuyerId,
        reason: MailReason,
    ) -> Result<Message, NoMessage> {
        match self {
            Self::Changed(change) => passed_on::message(context, order.id, holder, *change),
            Self::Lost(places) => with_words(context, order, holder, |words| {
                // Only the buyer can open the order's page, so the email has no link to it.
                let words = Words { page: None, ..*words };
                lost(context, &words, places, reason).map_err(not_now)
            })?,
        }
    }

    /// Encrypts the email to `holder` for the outbox.
    pub fn seal(
        &self,
        context: &Context,
        order: &Order,
        holder: BuyerId,
        reason: MailReason,
    ) -> Result<Bytes, NoMessage> {
        let (secrets, random) = (&context.config.people, context.random_bytes());
        Ok(match self {
            Self::Changed(change) => Queued::seal_about(order.id, *change, secrets, random),
            Self::Lost(_) => {
                let message = self.message(context, order, holder, reason)?;
                message.seal(secrets, random)
            }
        })
    }
}

fn lost(context: &Context, words: &Words<'_>, places: &[u8], reason: MailReason) -> Result<Message, Problem> {
    if words.is_cancelled() {
        // This email includes the calendar entry that cancels the holder's earlier one.
        return order_mail::message(context, words, reason);
    }
    let (t, order) = (words.texts(), words.order);
    let lost = match reason {
        MailReason::Resold => t.resold,
        _ => t.lost,
    };
    let mut opening = vec![fill(lost, &[&words.names_of(places)])];
    opening.extend(MailMoney::of(context, words)?.for_holder());
    let held = match order.phase() {
        OrderPhase::Paid => held_tickets(context, order, words.holder)?,
        _ => Vec::new(),
    };
    if !held.is_empty() {
        opening.push(t.others_stay.to_owned());
    }
    let headline = HeadlineTexts::of(words.profile.language).lost;
    let subject = fill(t.lost_subject, &[&words.dated_name()]);
    let opening = Opening::new(subject, headline, opening.join(" "));
    let mut message = order_mail::notice(context, words, opening, Vec::new());
    if held.is_empty() {
        let removal = calendar_removal(context, words, &message.subject)?;
        message.attachments.extend(removal);
    }
    Ok(message)
}
