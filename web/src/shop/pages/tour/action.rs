//! The one main action of a tour's page: the buyer's own turn, position or result, or else the way into the main sale.

use api_types::events::{EventView, SaleState};
use api_types::queue::QueueState;
use api_types::tours::{Access, PhaseState, PhaseView, TourView};
use askama::Template;

use super::nights::upcoming;
use super::purchases::Purchases;
use super::sale::{Sale, first_own_sale};
use crate::shop::format::number;
use crate::shop::pages::news::NewsBox;
use crate::shop::pages::phases::{
    button, code_label, has_passed, is_closed_ballot, room_path, terms, this_year, venue_time,
};
use crate::shop::pages::room::JoinedPhase;
use crate::shop::texts::fill;
use crate::shop::{Frame, Language, Visitor};
use crate::texts::{DrawTexts, PageTexts, TourTexts};

#[derive(Default, Template)]
#[template(path = "shop/tour_action.html")]
pub struct MainAction {
    /// Class of the mark before `status`: `ended`, `now` or `coming`.
    stage: &'static str,
    /// Empty without a sale.
    status: &'static str,
    name: String,
    sentences: Vec<String>,
    /// Path and text.
    button: Option<(String, &'static str)>,
    /// Whether the button joins a waiting room at once. Otherwise it is a link.
    pub(super) joins: bool,
    /// Of the field for the code; `None` if none is needed.
    code_label: Option<&'static str>,
    /// A person who is signed in may have joined before, and then needs no code.
    is_signed_in: bool,
    pub(super) news: Option<NewsBox>,
    /// Below the button: words, and the path and text of the link that follows them.
    notes: Vec<(String, String, String)>,
}

impl MainAction {
    /// The action of a visitor who has joined no phase. Times are those at the venue of `first`.
    pub(super) fn of(visitor: &Visitor, first: &EventView, tour: &TourView, sale: Sale) -> Self {
        let (language, now) = (visitor.language, visitor.shop.now());
        let (t, r) = (PageTexts::of(language), TourTexts::of(language));
        let own = |stage, status, sentences| Self {
            stage,
            status,
            name: r.general_sale.to_owned(),
            sentences,
            button: Some(match upcoming(tour, now).count() {
                1 => (format!("{}/details", first.public_path()), t.continue_),
                _ => ("#nights".to_owned(), r.choose_night),
            }),
            ..Self::default()
        };
        match sale {
            Sale::Phase(phase) => Self::of_phase(visitor, first, tour, phase),
            Sale::Own => own("now", r.on_sale_now, Vec::new()),
            Sale::OwnLater(_, at) => {
                let opens = fill(r.opens_at, &[&long_time(visitor, first, at)]);
                own("coming", r.next_sale, vec![opens])
            }
            Sale::OwnUnannounced => own("coming", r.next_sale, vec![r.not_announced.to_owned()]),
            Sale::None(state) => Self {
                name: match state {
                    SaleState::SoldOut => t.sold_out,
                    SaleState::Paused => t.paused,
                    SaleState::Cancelled => t.event_cancelled,
                    _ => t.closed,
                }
                .to_owned(),
                ..Self::default()
            },
        }
    }

    fn of_phase(visitor: &Visitor, first: &EventView, tour: &TourView, phase: &PhaseView) -> Self {
        let (language, now) = (visitor.language, visitor.shop.now());
        let (t, r) = (PageTexts::of(language), TourTexts::of(language));
        let sentence = |message, at: &str| fill(message, &[&long_time(visitor, first, at)]);
        let registration = phase.ballot.as_ref();
        let (stage, status, when) = match registration.filter(|_| !is_closed_ballot(phase, now)) {
            Some(ballot) => {
                let closes = sentence(r.register_by, &ballot.closes_at);
                ("now", r.registration_open, Some(closes))
            }
            None if !has_passed(&phase.opens_at, now) => {
                let opens = sentence(r.opens_at, &phase.opens_at);
                ("coming", r.next_sale, Some(opens))
            }
            None if phase.state == PhaseState::Paused => ("ended", t.paused, None),
            None => {
                let until = phase.ends_at.as_deref().map(|at| sentence(r.until, at));
                ("now", r.on_sale_now, until)
            }
        };
        // A ballot shows its terms on a page of its own before people register.
        let joins = phase.ballot.is_none();
        let mut sentences = Vec::from_iter(when);
        if !joins || phase.access == Access::EmailAddresses {
            sentences.push(terms(language, phase));
        }
        if joins && upcoming(tour, now).count() > 1 {
            sentences.push(r.one_queue.to_owned());
        }
        Self {
            stage,
            status,
            name: phase.name.clone(),
            sentences,
            button: Some((room_path(phase), button(visitor, phase))),
            joins,
            code_label: code_label(r, phase).filter(|_| joins),
            is_signed_in: visitor.is_signed_in(),
            news: None,
            notes: Vec::from_iter(general_sale(visitor, first, tour, phase)),
        }
    }

    /// The action of a visitor who has joined these phases. A turn comes before a position, and that before a waiting
    /// room that has not been drawn, which counts only in the main sale.
    pub(super) fn for_buyer(
        mut self,
        visitor: &Visitor,
        first: &EventView,
        tour: &TourView,
        joined: &[JoinedPhase],
    ) -> Self {
        let (language, now) = (visitor.language, visitor.shop.now());
        let (t, r) = (PageTexts::of(language), TourTexts::of(language));
        let main = Sale::main(tour, now, None);
        let rank = |it: &JoinedPhase| match (it.status.state(), it.status.queue_position) {
            (QueueState::Admitted, _) => Some(0),
            (QueueState::Waiting, Some(_)) if has_passed(&it.phase.opens_at, now) => Some(1),
            (QueueState::Waiting, Some(_)) => Some(2),
            (QueueState::Waiting, None) if main.is_phase(it.phase) => Some(3),
            _ => None,
        };
        let ranked = joined.iter().filter_map(|it| Some((rank(it)?, it)));
        let Some((_, own)) = ranked.min_by_key(|(rank, _)| *rank) else {
            let lost = joined.iter();
            let lost = lost.filter(|it| it.status.state() == QueueState::NotSelected);
            self.notes.extend(lost.map(|it| {
                let words = format!("{}:", it.phase.name);
                (words, room_path(it.phase), r.not_selected.to_owned())
            }));
            return self;
        };
        let phase = own.phase;
        let has_opened = has_passed(&phase.opens_at, now);
        let opens = || fill(r.opens_at, &[&long_time(visitor, first, &phase.opens_at)]);
        let (status, sentence, label) = match (own.status.queue_position, &phase.ballot) {
            _ if own.status.state() == QueueState::Admitted => {
                let label = match upcoming(tour, now).count() {
                    1 => t.choose(first),
                    _ => r.choose_night,
                };
                (DrawTexts::of(language).your_turn, None, label)
            }
            (Some(_), Some(_)) if !has_opened => (r.selected, Some(opens()), r.see_result),
            (Some(position), _) => {
                let position = fill(t.your_number, &[&number(language, position)]);
                (t.you_are_in, Some(position), r.back_to_queue)
            }
            (None, Some(_)) => (r.registered, Some(opens()), t.more_about),
            (None, None) => (t.you_are_in, (!has_opened).then(opens), r.back_to_queue),
        };
        Self {
            stage: if has_opened { "now" } else { "coming" },
            status,
            name: phase.name.clone(),
            sentences: Vec::from_iter(sentence),
            button: Some((room_path(phase), label)),
            ..Self::default()
        }
    }

    /// Replaces the turn of a buyer who cannot buy more with the link to their unpaid order or their tickets.
    pub(super) fn show_limit(&mut self, frame: &Frame, language: Language, purchases: &Purchases) {
        let r = TourTexts::of(language);
        self.status = r.limit_reached;
        self.button = Some(match purchases.unpaid.first() {
            Some(order) => (order.path.clone(), order.button),
            None => (frame.link("/my"), r.show_tickets),
        });
    }
}

/// For people who lack the code of `phase`: the next sale that is open to everyone.
fn general_sale(
    visitor: &Visitor,
    first: &EventView,
    tour: &TourView,
    phase: &PhaseView,
) -> Option<(String, String, String)> {
    let (language, now) = (visitor.language, visitor.shop.now());
    let r = TourTexts::of(language);
    let question = match phase.access {
        Access::Everybody => return None,
        Access::MemberNumbers | Access::EmailAddresses => r.no_access,
        _ => r.no_code,
    };
    let is_general = |it: &&PhaseView| {
        it.access == Access::Everybody
            && it.ballot.is_none()
            && it.state != PhaseState::Ended
            && !has_passed(&it.opens_at, now)
    };
    let (name, at, path) = match tour.phases.iter().find(is_general) {
        Some(it) => (it.name.as_str(), it.opens_at.as_str(), room_path(it)),
        None => (r.general_sale, first_own_sale(tour)?.1, "#phases".to_owned()),
    };
    let time = venue_time(first, at).short(language, this_year(visitor, first));
    Some((question.to_owned(), path, fill(r.sale_opens, &[name, &time])))
}

/// `Thursday 28 January, 22:00 CET`, with the year if it is another one. `at` is an RFC 3339 time.
fn long_time(visitor: &Visitor, night: &EventView, at: &str) -> String {
    let (language, time) = (visitor.language, venue_time(night, at));
    if time.civil_date().year() == this_year(visitor, night) {
        time.with_zone(format!("{}, {}", time.day(language), time.clock(language)))
    } else {
        time.deadline(language)
    }
}
