//! The history of a ticket in sentences: for its holder below the tickets, and for the house's staff at the order.

use api_types::client::calls;
use api_types::events::EventView;
use api_types::tickets::{TicketHistory, TicketHistoryEntry, TicketView};
use catalogue::text;
use ledger::TicketId;
use locale::format::{LocalTime, fill};

use crate::shop::{Caller, Failure, Language, Refusal, Visitor};
use crate::texts::PastTexts;

pub struct TicketPast {
    pub title: &'static str,
    pub lines: Vec<PastLine>,
    /// Why something is missing; empty if nothing is.
    pub missing: &'static str,
}

pub struct PastLine {
    pub when: String,
    pub words: String,
}

/// The type of a ticket's latest history entry, as the API names it; `None` while that is not known.
pub async fn last_kind(caller: &Caller, ticket: &str) -> Result<Option<String>, Refusal> {
    let history = caller.send(calls::ticket_history(ticket)).await?;
    Ok(history.history.last().map(|entry| entry.kind.to_string()))
}

impl TicketPast {
    /// `None` if no ticket is chosen, or not one of these.
    pub async fn of_chosen(
        visitor: &Visitor,
        event: &EventView,
        tickets: &[TicketView],
        chosen: Option<TicketId>,
    ) -> Result<Option<Self>, Failure> {
        let is_known = |id: &TicketId| {
            let id = text::id(id.0);
            tickets.iter().any(|ticket| ticket.ticket_id == id)
        };
        let Some(ticket) = chosen.filter(is_known) else {
            return Ok(None);
        };
        let zone = event.about.time_zone.as_deref();
        let past = Self::read(visitor.person()?, ticket, visitor.language, zone).await?;
        Ok(Some(past))
    }

    /// Times are those of the clock at the place of the event.
    pub async fn read(
        caller: &Caller,
        ticket: TicketId,
        language: Language,
        zone: Option<&str>,
    ) -> Result<Self, Refusal> {
        let history = caller.send(calls::ticket_history(&text::id(ticket.0))).await?;
        Ok(Self::of(&history, language, zone.unwrap_or_default()))
    }

    pub fn of(history: &TicketHistory, language: Language, zone: &str) -> Self {
        let t = PastTexts::of(language);
        let lines = history.history.iter().filter_map(|entry| {
            let at = text::parse_time(&entry.at)?;
            Some(PastLine {
                when: LocalTime::new(at, zone).date_and_clock(language),
                words: words(t, entry)?,
            })
        });
        Self {
            title: t.title,
            lines: lines.collect(),
            missing: if history.complete { "" } else { t.incomplete },
        }
    }
}

/// `None` for what this release does not know.
fn words(t: &PastTexts, entry: &TicketHistoryEntry) -> Option<String> {
    let [door, place, earlier_place, from, to] =
        [&entry.door, &entry.place, &entry.earlier_place, &entry.from, &entry.to]
            .map(|text| text.as_deref().unwrap_or_default());
    let at_door = |text| fill(text, &[door]);
    Some(match &*entry.kind {
        "bought" => t.bought.to_owned(),
        "passed_on" => match (from, to) {
            ("", "") => t.passed_on.to_owned(),
            (from, "") => fill(t.passed_on_by, &[from]),
            ("", to) => fill(t.passed_on_to, &[to]),
            (from, to) => fill(t.passed_on_between, &[from, to]),
        },
        "renewed" => t.renewed.to_owned(),
        "moved" if place.is_empty() => t.moved.to_owned(),
        "moved" => fill(t.moved_from, &[earlier_place, place]),
        "entered" => at_door(t.entered),
        "left" => at_door(t.left),
        "used_again" => at_door(t.used_again),
        "returned" => t.returned.to_owned(),
        "resold" => t.resold.to_owned(),
        _ => return None,
    })
}
