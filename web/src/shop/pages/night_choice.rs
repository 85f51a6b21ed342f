//! The page of a buyer's turn in a sale phase: its deadline, the tickets that the buyer may still buy, and the nights.

use api_types::queue::QueueStatusAnswer;
use api_types::tours::{NightView, PhaseView, TourView};
use askama::Template;
use catalogue::text;
use ledger::limits::PASS_DURATION_MS;

use super::banner::Banner;
use super::phases::{room_path, this_year};
use super::queue_phase::Drawn;
use super::room::Room;
use super::tour::nights::{NightList, Stock, start, upcoming};
use super::tour::purchases::Purchases;
use crate::shop::format::Time;
use crate::shop::texts::fill;
use crate::shop::{Frame, PageResult, Visitor, private_html};
use crate::texts::{DrawTexts, PageTexts, TourTexts};

/// A higher limit is shown only in words.
const CIRCLES_MAX: usize = 8;

#[derive(Template)]
#[template(path = "shop/night_choice.html")]
struct ChoicePage {
    frame: Frame,
    d: &'static DrawTexts,
    r: &'static TourTexts,
    banner: Banner,
    phase_id: String,
    drawn: Drawn,
    /// `None` for a turn that lasts until other buyers wait.
    deadline: Option<Deadline>,
    allowance: Allowance,
    choice: Choice,
}

struct Deadline {
    until: Time,
    until_ms: u64,
    left_s: u64,
    turn_s: u64,
    /// The page that follows when the time is over.
    then: String,
}

struct Allowance {
    title: String,
    /// For each ticket of the limit, whether the buyer has or holds it. Empty for a high limit, and if the buyer's
    /// tickets are not known.
    circles: Vec<bool>,
    limit: String,
    /// The buyer's tickets by night; empty without any.
    owned: String,
    unpaid: Vec<UnpaidLine>,
}

struct UnpaidLine {
    path: String,
    state: &'static str,
    /// With their night.
    tickets: String,
    button: &'static str,
}

enum Choice {
    Nights(NightList),
    /// The only night: the path and the text of its button, or why it has no seats.
    One(Result<(String, &'static str), &'static str>),
    LimitReached,
}

pub(super) async fn page(
    visitor: &Visitor,
    room: &Room,
    (tour, phase): &(TourView, PhaseView),
    status: &QueueStatusAnswer,
    drawn: Drawn,
) -> PageResult {
    let (language, now) = (visitor.language, visitor.shop.now());
    let (t, r) = (PageTexts::of(language), TourTexts::of(language));
    let purchases = Purchases::load(visitor, tour).await?;
    let choice = match Vec::from_iter(upcoming(tour, now))[..] {
        _ if purchases.count() >= tour.max_per_buyer.into() => Choice::LimitReached,
        [night] => {
            let button = (format!("/e/{}/seats", night.event_id), t.choose(&room.event));
            Choice::One(Stock::Phase(phase).seats(language, night).map(|_| button))
        }
        _ => Choice::Nights(NightList::choice(visitor, &room.event, tour, phase, &purchases.unpaid)),
    };
    let until = status.admitted_until.as_deref().and_then(text::parse_time);
    let frame = visitor.frame(&phase.name).with_script("order.js");
    Ok(private_html(&ChoicePage {
        frame: frame.of_event(&visitor.shop, &room.event),
        d: DrawTexts::of(language),
        r,
        banner: room.banner(visitor, true),
        phase_id: room.id.clone(),
        drawn,
        deadline: until.map(|until| Deadline {
            until: Time::of_hold(language, until, now),
            until_ms: until.0,
            left_s: until.since_ms(now) / 1_000,
            turn_s: PASS_DURATION_MS / 1_000,
            then: room_path(phase),
        }),
        allowance: Allowance::of(visitor, room, tour, &purchases),
        choice,
    }))
}

impl Allowance {
    fn of(visitor: &Visitor, room: &Room, tour: &TourView, purchases: &Purchases) -> Self {
        let (language, year) = (visitor.language, this_year(visitor, &room.event));
        let r = TourTexts::of(language);
        let limit = usize::from(tour.max_per_buyer);
        let has_circles = purchases.owned.is_some() && limit <= CIRCLES_MAX;
        let (owned, count) = (purchases.owned.iter().flatten(), purchases.count());
        let of_night = |(night, count): &(&NightView, usize)| {
            let day = start(night).map_or_else(|| night.name.clone(), |it| it.short_date(language, year));
            fill(r.tickets_for, &[&count.to_string(), &day])
        };
        Self {
            title: match limit.saturating_sub(count) {
                0 => r.limit_reached.to_owned(),
                left if count == 0 => fill(r.can_buy, &[&left.to_string()]),
                left => fill(r.can_buy_more, &[&left.to_string()]),
            },
            circles: if has_circles {
                (0..limit).map(|at| at < count).collect()
            } else {
                Vec::new()
            },
            limit: match (tour.nights.len(), count) {
                (1, _) => String::new(),
                (_, 0) => r.limit_counts.to_owned(),
                _ => fill(r.limit_is, &[&limit.to_string()]),
            },
            owned: locale::format::list(&Vec::from_iter(owned.map(of_night))),
            unpaid: Vec::from_iter(purchases.unpaid.iter().map(|it| UnpaidLine {
                path: it.path.clone(),
                state: it.state,
                tickets: of_night(&(it.night, it.admissions)),
                button: it.button,
            })),
        }
    }
}
