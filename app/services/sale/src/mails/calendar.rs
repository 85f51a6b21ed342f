//! The calendar file of an order, with one entry for each day on which the holder's tickets admit.
//!
//! The entries of an order are numbered. A later file replaces each by the one with its number, and cancels those that
//! are left over.

use api_types::problem::Problem;
use base::Context;
use ledger::Timestamp;
use locale::format::{calendar_time, fill};
use mail::Attachment;
use ticket_files::Page;
use ticket_files::calendar::{self, Entry};

use super::holders::last_holder;
use super::tickets::{held_schedule, uid};
use crate::tickets::days::Schedule;
use crate::tickets::words::Words;

/// The event as a calendar file, with the seats and days of the valid tickets; `None` if it has no date.
///
/// # Errors
/// A shard cannot be read.
pub fn calendar_file(context: &Context, words: &Words<'_>, tickets: &[Page]) -> Result<Option<String>, Problem> {
    let (t, days) = (words.texts(), held_schedule(context, words)?);
    let mut description: Vec<String> = words.doors().into_iter().collect();
    description.extend(days.lines(words.profile.language));
    description.extend(tickets.iter().map(|ticket| ticket.line.clone()));
    let page = words.page.as_ref();
    description.extend(page.map(|page| format!("{}\n{page}", t.your_tickets)));
    let held = periods(words, &days);
    let mut lost = periods(words, &all_days(context, words)?);
    let left_over = lost.len().saturating_sub(held.len());
    lost.retain(|period| !held.contains(period));
    lost.truncate(left_over);
    let valid = held.into_iter().map(|period| Entry {
        description: description.join("\n"),
        is_cancelled: words.is_cancelled(),
        ..cancelled(context, words, &words.event(), period)
    });
    let title = fill(t.lost_subject, &[&words.name()]);
    let lost = lost.into_iter();
    let lost = lost.map(|period| cancelled(context, words, &title, period));
    Ok(file(valid.chain(lost).collect()))
}

/// A calendar file that cancels the entries of a holder whose last ticket was exchanged, refunded or resold. `None` if
/// the event has no date.
///
/// # Errors
/// A shard cannot be read.
pub(super) fn calendar_removal(
    context: &Context,
    words: &Words<'_>,
    title: &str,
) -> Result<Option<Attachment>, Problem> {
    let lost = periods(words, &all_days(context, words)?).into_iter();
    let entries = lost.map(|period| cancelled(context, words, title, period));
    Ok(file(entries.collect()).map(calendar_attachment))
}

pub(super) fn calendar_attachment(file: String) -> Attachment {
    Attachment {
        name: "event.ics".to_owned(),
        content_type: "text/calendar; charset=utf-8".to_owned(),
        content_id: None,
        content: file.into_bytes(),
    }
}

/// A start, and the end if it is known.
type Period = (Timestamp, Option<Timestamp>);

/// The periods of `days`, or else that of the event.
fn periods(words: &Words<'_>, days: &Schedule<'_>) -> Vec<Period> {
    let details = &words.places.record().details;
    match &days.periods()[..] {
        [] => Vec::from_iter(details.starts_at.map(|start| (start, details.ends_at))),
        days => Vec::from_iter(days.iter().map(|(start, end)| (*start, Some(*end)))),
    }
}

/// The days that an earlier file can have had: also those of void tickets, and for the buyer those of transferred ones.
fn all_days<'a>(context: &Context, words: &Words<'a>) -> Result<Schedule<'a>, Problem> {
    let (order, mut sections) = (words.order, Vec::new());
    for leg in order.held_legs() {
        for at in 0..leg.seats.count() as u8 {
            let place = order.place(leg.leg.into(), at);
            if words.for_buyer || last_holder(context, order, place)? == words.holder {
                sections.push(leg.section);
                break;
            }
        }
    }
    Ok(words.schedule_of(&sections))
}

/// `title` states the reason, because some calendars do not show the cancelled status.
fn cancelled(context: &Context, words: &Words<'_>, title: &str, (start, end): Period) -> Entry {
    Entry {
        uid: uid(words.order),
        title: title.to_owned(),
        place: words.address(),
        description: String::new(),
        starts_at_ms: start.0,
        ends_at_ms: end.map(|end| end.0),
        written_at_ms: context.backend.now().0,
        is_cancelled: true,
    }
}

/// Numbers the entries after the first. `None` without entries.
fn file(mut entries: Vec<Entry>) -> Option<String> {
    for (index, entry) in entries.iter_mut().enumerate().skip(1) {
        entry.uid = format!("{}-{}", entry.uid, index + 1);
    }
    (!entries.is_empty()).then(|| calendar::file(&entries, calendar_time))
}
