//! The figures of a position in the queue. `queue.js` and `queue-nights.js` write the same while the page is open.

use api_types::events::EventView;
use api_types::queue::{Odds, QueueStatusAnswer};
use askama::Template;

use super::phases::available;
use super::room::Room;
use super::tour::nights::{Stock, place, start, upcoming};
use crate::shop::format::number;
use crate::shop::texts::fill;
use crate::shop::{Language, Visitor};
use crate::texts::{PageTexts, TourTexts};

#[derive(Default)]
pub(super) struct Place {
    /// The number of people ahead; empty for a visitor who is next.
    pub ahead: String,
    pub people: String,
    pub wait: String,
    pub odds: String,
    pub is_too_late: bool,
    pub number: String,
}

impl Place {
    /// `joined` is the number of people in the room, or 0 if it is not known.
    pub fn of(language: Language, event: &EventView, status: &QueueStatusAnswer, joined: u64) -> Option<Self> {
        let (t, r) = (PageTexts::of(language), TourTexts::of(language));
        let (own, ahead) = (status.queue_position?, status.people_ahead.unwrap_or(0));
        let position = number(language, own);
        let (ahead, people) = if ahead == 0 && !status.sale.is_paused {
            (String::new(), t.you_are_next.to_owned())
        } else {
            (number(language, ahead), fill(t.people_ahead, &[&ahead.to_string()]))
        };
        Some(Self {
            ahead,
            people,
            wait: wait(t, soon(t, event), status.estimated_wait_minutes),
            odds: odds(t, status),
            is_too_late: status.odds() == Some(Odds::Poor),
            number: if joined >= own {
                fill(r.number_of, &[&position, &number(language, joined)])
            } else {
                fill(t.your_number, &[&position])
            },
        })
    }
}

/// The nights of which a phase has tickets now.
#[derive(Template)]
#[template(path = "shop/queue_nights.html")]
pub(super) struct NightsNow {
    r: &'static TourTexts,
    phase_id: String,
    /// `4 of 5`.
    summary: String,
    /// Id, date and place, and why the night has no tickets.
    nights: Vec<(String, String, Option<&'static str>)>,
}

impl NightsNow {
    /// `None` unless the room is that of a phase with several nights.
    pub fn of(visitor: &Visitor, room: &Room) -> Option<Self> {
        let (language, (tour, phase)) = (visitor.language, room.phase.as_ref()?);
        let (r, paused) = (TourTexts::of(language), PageTexts::of(language).paused);
        let nights = Vec::from_iter(upcoming(tour, visitor.shop.now()).map(|night| {
            let day = start(night).map_or_else(|| night.name.clone(), |it| it.short_day_of_month(language));
            let why_none = Stock::Phase(phase).seats(language, night).err();
            // A pause of the whole phase takes no tickets away.
            let has_seats = available(phase, &night.event_id) > 0;
            let why_none = why_none.filter(|why| !(has_seats && *why == paused));
            (night.event_id.clone(), format!("{day}, {}", place(night)), why_none)
        }));
        let available = nights.iter().filter(|(.., why_none)| why_none.is_none()).count();
        (nights.len() > 1).then(|| Self {
            r,
            phase_id: room.id.clone(),
            summary: fill(r.some_of, &[&available.to_string(), &nights.len().to_string()]),
            nights,
        })
    }
}

pub(super) fn soon(t: &'static PageTexts, event: &EventView) -> &'static str {
    if event.is_free() {
        t.wait_soon
    } else {
        t.wait_soon_and_pay
    }
}

/// The chance that tickets are left, in words and as a number.
fn odds(t: &PageTexts, position: &QueueStatusAnswer) -> String {
    let word = match position.odds() {
        Some(Odds::Good) => t.odds_good,
        Some(Odds::Fair) => t.odds_fair,
        Some(Odds::Poor) => t.odds_poor,
        None => t.wait_unknown,
    };
    match position.chance_in_20 {
        Some(chance) => fill(t.odds_in_20, &[word, &chance.to_string()]),
        None => word.to_owned(),
    }
}

/// A range, because the estimate is no promise.
fn wait(t: &PageTexts, soon: &str, minutes: Option<f64>) -> String {
    match minutes {
        None => t.wait_unknown.to_owned(),
        Some(minutes) if minutes < 2.0 => soon.to_owned(),
        Some(minutes) => {
            let (least, most) = ((minutes * 0.85).floor(), (minutes * 1.2).ceil());
            fill(t.wait_pattern, &[&least.to_string(), &most.to_string()])
        }
    }
}
