//! The result of a ballot: for a winner until its sale opens, and for everyone else the next sale.

use api_types::client::calls;
use api_types::queue::{QueueState, QueueStatusAnswer};
use api_types::tours::{PhaseView, TourView};
use askama::Template;
use catalogue::text;
use ledger::Timestamp;
use locale::Message;

use super::phases::{button, has_passed, is_closed_ballot, room_path, short_time, this_year, venue_time};
use super::room::Room;
use super::tour::nights::upcoming;
use super::tour::sale::Sale;
use crate::shop::Visitor;
use crate::shop::texts::fill;
use crate::texts::{DrawTexts, TourTexts};

#[derive(Template)]
#[template(path = "shop/ballot_result.html")]
pub(super) struct BallotResult {
    d: &'static DrawTexts,
    r: &'static TourTexts,
    phase_id: String,
    /// When the ballot's sale opens for a winner; `None` for a person who was not selected.
    pub until: Option<Timestamp>,
    /// Markup.
    position: String,
    /// What a person who was not selected can still expect.
    outlook: &'static str,
    next: Option<NextSale>,
    steps: Vec<Step>,
    /// Path and text.
    button: (String, &'static str),
}

struct NextSale {
    heading: String,
    /// The time of its opening and the name of the zone; `None` if it is open.
    clock: Option<(String, String)>,
}

#[derive(Default)]
struct Step {
    title: String,
    /// The words before a link, its path and its text, and the words after it.
    link: Option<[String; 4]>,
    note: String,
}

impl BallotResult {
    /// `None` unless the room is a ballot that has been drawn, and for winners from the opening on. `position` is
    /// markup.
    pub async fn of(
        visitor: &Visitor,
        room: &Room,
        status: &QueueStatusAnswer,
        position: Option<&str>,
    ) -> Option<Self> {
        let ((tour, phase), ballot) = (room.phase.as_ref()?, room.ballot()?);
        let r = TourTexts::of(visitor.language);
        let result = Self {
            d: DrawTexts::of(visitor.language),
            r,
            phase_id: room.id.clone(),
            until: None,
            position: position.unwrap_or_default().to_owned(),
            outlook: "",
            next: None,
            steps: Vec::new(),
            button: (room.event_path(), r.to_event),
        };
        match (status.state(), status.queue_position) {
            (QueueState::NotSelected, _) => Some(Self {
                outlook: r.not_selected_more,
                ..result.with_next_sale(visitor, room, tour)
            }),
            (QueueState::Closed, Some(own)) if own > ballot.winners.into() => {
                Some(result.with_next_sale(visitor, room, tour))
            }
            (QueueState::Waiting, Some(_)) if !has_passed(&phase.opens_at, visitor.shop.now()) => Some(Self {
                until: text::parse_time(&phase.opens_at),
                next: Some(NextSale::at(visitor, room, r.come_back, &phase.opens_at)),
                steps: steps(visitor, room, tour, phase).await,
                button: (format!("/e/{}/opening.ics", room.id), r.opening_to_calendar),
                ..result
            }),
            _ => None,
        }
    }

    fn with_next_sale(self, visitor: &Visitor, room: &Room, tour: &TourView) -> Self {
        let (r, now) = (self.r, visitor.shop.now());
        let (name, opens_at, button) = match Sale::main(tour, now, Some(&room.id)) {
            Sale::Phase(phase) if !is_closed_ballot(phase, now) => {
                let button = (room_path(phase), button(visitor, phase));
                (phase.name.as_str(), Some(phase.opens_at.as_str()), button)
            }
            Sale::OwnLater(night, at) => {
                let path = format!("/e/{}/opening.ics", night.event_id);
                (r.general_sale, Some(at), (path, r.opening_to_calendar))
            }
            Sale::Own => (r.general_sale, None, self.button.clone()),
            Sale::Phase(_) | Sale::OwnUnannounced | Sale::None(_) => {
                return Self {
                    outlook: r.see_event,
                    ..self
                };
            }
        };
        let next = match opens_at.filter(|at| !has_passed(at, now)) {
            Some(at) => NextSale::at(visitor, room, r.opens_on, at),
            None => NextSale {
                heading: r.on_sale_now.to_owned(),
                clock: None,
            },
        };
        Self {
            next: Some(NextSale {
                heading: fill(r.named_sale, &[name, &next.heading]),
                ..next
            }),
            button,
            ..self
        }
    }
}

impl NextSale {
    /// `heading` gets the day of the RFC 3339 time `at`.
    fn at(visitor: &Visitor, room: &Room, heading: Message<1>, at: &str) -> Self {
        let (language, time) = (visitor.language, venue_time(&room.event, at));
        let day = if time.civil_date().year() == this_year(visitor, &room.event) {
            time.day(language)
        } else {
            time.date(language)
        };
        Self {
            heading: fill(heading, &[&day]),
            clock: Some((time.clock(language), time.with_zone(String::new()))),
        }
    }
}

/// What happens for a winner from the opening on.
async fn steps(visitor: &Visitor, room: &Room, tour: &TourView, phase: &PhaseView) -> Vec<Step> {
    let r = TourTexts::of(visitor.language);
    let nights = upcoming(tour, visitor.shop.now()).count();
    // The address only reminds the winner of their account, so the result is shown without it if it cannot be read.
    let account = match visitor.caller().send(calls::me_show()).await {
        Ok(person) if !person.email.is_empty() => fill(r.open_as, &[&person.email]),
        _ => r.open_with_account.to_owned(),
    };
    let entry = Step {
        title: r.winners_enter.to_owned(),
        link: None,
        note: account,
    };
    let purchase = Step {
        title: fill(r.buy_up_to, &[&tour.max_per_buyer.to_string()]),
        link: (nights > 1).then(|| {
            let (before, after) = r.for_any_night.around();
            let count = fill(r.nights, &[&nights.to_string()]);
            [before, format!("{}#nights", room.event_path()), count, after]
        }),
        note: r.no_seats_kept.to_owned(),
    };
    let end = phase.ends_at.as_deref().map(|at| Step {
        title: fill(r.sale_ends, &[&short_time(visitor, &room.event, at)]),
        ..Step::default()
    });
    [entry, purchase].into_iter().chain(end).collect()
}
