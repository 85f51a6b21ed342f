//! `/e/{event}/queue`: the waiting room.
//!
//! The queue token is kept in a cookie, one for each event. It is not needed to keep the position: joining again with the
//! same sign-in returns the same one. The page's script polls the API itself, which costs the server a fraction of a page.

use api_types::client::calls;
use api_types::events::{EventView, SaleState};
use api_types::problem::Code;
use api_types::queue::{JoinQuery, Odds, QueueState, QueueStatusAnswer};
use askama::Template;
use http::{HeaderMap, header};
use serde_json::json;

use super::challenge::{self, Why};
use super::event::{Opening, cancelled};
use crate::shop::event_facts::EventFacts;
use crate::shop::format::{event_time, number};
use crate::shop::texts::{ProblemText, fill, problem_text};
use crate::shop::{
    Form, Frame, Id, Language, PageResult, Refusal, Visitor, private_html, redirect,
};
use crate::texts::{DrawTexts, PageTexts};

/// Longer than any sale with a waiting room.
const TOKEN_LIFETIME_S: u64 = 3 * 86_400;
/// Pages without scripts load everything again, so they do it rarely.
const REFRESH_S_MIN: u32 = 10;

#[derive(Template)]
#[template(path = "shop/queue.html")]
struct QueuePage {
    frame: Frame,
    d: &'static DrawTexts,
    event_id: String,
    event_name: String,
    /// Date and time; empty if they are not known.
    when: String,
    /// The notice that the visitor's turn is near.
    soon: &'static str,
    view: View,
    /// For the script, while the position can change.
    poll: Option<Poll>,
}

enum View {
    Join,
    BeforeDraw(Opening, Option<String>),
    Drawing(Awaited),
    Place(Place),
    /// The queue's status in the API, and what it means.
    Over(&'static str, ProblemText),
}

impl View {
    /// The name that the script knows the view by.
    fn name(&self) -> &'static str {
        match self {
            Self::Join => "join",
            Self::BeforeDraw(..) => "lobby",
            Self::Drawing(_) => "drawing",
            Self::Place(_) => "place",
            Self::Over(status, _) => status,
        }
    }
}

#[derive(Default)]
struct Awaited {
    /// RFC 3339.
    draw_at: String,
    /// First digits of the closed roster's Merkle root.
    fingerprint: String,
}

#[derive(Default)]
struct Place {
    /// The number of people ahead; empty for 0.
    ahead: String,
    people: String,
    wait: String,
    odds: String,
    is_too_late: bool,
    number: String,
}

struct Poll {
    token: String,
    /// The present status, as the API writes it (JSON).
    position: String,
    /// The number of people who have joined.
    people: u64,
    /// The outcomes without a turn: the queue's status in the API, and a text.
    endings: [(&'static str, ProblemText); 3],
}

/// The name of the cookie with the queue token of an event.
pub fn cookie_name(event: &str) -> String {
    format!("queue-{event}")
}

pub async fn join(visitor: &Visitor, form: Form, Id(event): Id) -> PageResult {
    let caller = challenge::with_answer(&visitor.shop, visitor.person()?, &form);
    let call = calls::queue_join().query(&JoinQuery {
        event_id: event.clone(),
    });
    let joined = match caller.send(call).await {
        Err(refusal) if challenge::is_demanded(&refusal) => {
            let d = DrawTexts::of(visitor.language);
            let event = visitor.caller().send(calls::event_show(&event)).await?;
            let why = Why {
                event: Some(EventFacts::of(visitor.language, &event)),
                title: d.joining,
                solving: d.joining_more,
                show_person: d.show_person,
                later: d.join_later,
            };
            return Ok(challenge::page(visitor, &refusal, why, &[]));
        }
        joined => joined?,
    };
    let mut response = redirect(&format!("/e/{event}/queue"));
    let cookies = visitor.shop.cookies();
    let name = cookie_name(&event);
    if let Some(cookie) = cookies.write(&name, &joined.queue_token, TOKEN_LIFETIME_S) {
        response.headers_mut().append(header::SET_COOKIE, cookie);
    }
    Ok(response)
}

pub async fn show(visitor: &Visitor, Id(id): Id, headers: HeaderMap) -> PageResult {
    let caller = visitor.person()?;
    let event = caller.send(calls::event_show(&id)).await?;
    if event.queue.is_none() {
        return Ok(redirect(&format!("/e/{id}/seats")));
    }
    let token = visitor.shop.cookies().read(&headers, &cookie_name(&id));
    let position = match token {
        None => None,
        Some(token) => {
            let caller = caller.with_token(token);
            let position = caller.send(calls::queue_status()).await;
            known_position(position)?
        }
    };
    let t = PageTexts::of(visitor.language);
    let frame = visitor.frame(t.waiting_room);
    let mut frame = frame.of_event(&visitor.shop, &event);
    let mut poll = None;
    let about = &event.about;
    let when = event_time(
        visitor.language,
        about.starts_at.as_deref(),
        about.time_zone.as_deref(),
    );
    let view = match position {
        None => View::Join,
        Some(position) if position.state() == QueueState::Admitted => {
            return Ok(redirect(&format!("/e/{id}/seats")));
        }
        Some(position) => {
            // A turn that has ended begins again when the queue is empty.
            let mut people = 0;
            if matches!(position.state(), QueueState::Waiting | QueueState::Expired) {
                people = people_of(visitor, &id).await;
                let after_s = u32::try_from(position.poll_after_ms / 1_000).unwrap_or(60);
                frame = frame
                    .with_script("queue.js")
                    .refreshed_without_scripts(after_s.max(REFRESH_S_MIN));
                poll = Some(Poll {
                    token: token.unwrap_or_default().to_owned(),
                    position: json!(position).to_string(),
                    people,
                    endings: endings(visitor.language, &event),
                });
            }
            view(visitor, &event, &position, people)
        }
    };
    Ok(private_html(&QueuePage {
        frame,
        d: DrawTexts::of(visitor.language),
        event_id: id,
        soon: soon(t, &event),
        event_name: event.name,
        when,
        view,
        poll,
    }))
}

/// `None` if the token is invalid, for example because another person has signed in: then the visitor joins again.
fn known_position(
    position: Result<QueueStatusAnswer, Refusal>,
) -> Result<Option<QueueStatusAnswer>, Refusal> {
    match position {
        Err(refusal) if refusal.is_any(&[Code::UNAUTHENTICATED, Code::QUEUE_TOKEN_INVALID]) => {
            Ok(None)
        }
        position => position.map(Some),
    }
}

/// How many have joined. The number is not worth a failure of the page, so it is 0 if it cannot be read.
async fn people_of(visitor: &Visitor, event: &str) -> u64 {
    let document = visitor.caller().send(calls::queue_document(event)).await;
    document.map_or(0, |document| document.joined)
}

fn view(visitor: &Visitor, event: &EventView, position: &QueueStatusAnswer, people: u64) -> View {
    let language = visitor.language;
    let t = PageTexts::of(language);
    let over = |[sold_out, closed, expired]: [_; 3]| match position.state() {
        QueueState::SoldOut => Some(sold_out),
        QueueState::Closed => Some(closed),
        QueueState::Expired => Some(expired),
        QueueState::Waiting | QueueState::Admitted => None,
    };
    if let Some((status, text)) = over(endings(language, event)) {
        return View::Over(status, text);
    }
    match position.queue_position {
        Some(own) => View::Place(Place {
            ahead: match position.people_ahead.unwrap_or(0) {
                0 => String::new(),
                ahead => number(language, ahead),
            },
            people: match position.people_ahead.unwrap_or(0) {
                0 => t.you_are_next.to_owned(),
                ahead => fill(t.people_ahead, &[&ahead.to_string()]),
            },
            wait: wait(t, soon(t, event), position.estimated_wait_minutes),
            odds: odds(t, position),
            is_too_late: position.odds() == Some(Odds::Poor),
            number: fill(t.your_number, &[&number(language, own)]),
        }),
        None if position.draw_at.is_some() => View::Drawing(Awaited {
            draw_at: position.draw_at.clone().unwrap_or_default(),
            fingerprint: position
                .roster_root
                .iter()
                .flat_map(|root| root.get(..16))
                .collect(),
        }),
        None => {
            let joined = Some(people).filter(|people| *people > 1);
            let joined = joined.map(|people| fill(t.joined, &[&number(language, people)]));
            View::BeforeDraw(Opening::of(language, event), joined)
        }
    }
}

fn endings(language: Language, event: &EventView) -> [(&'static str, ProblemText); 3] {
    let t = PageTexts::of(language);
    let closed = match event.sale() {
        SaleState::Cancelled => cancelled(t, event),
        _ => problem_text(language, Code::SALE_CLOSED),
    };
    [
        ("sold_out", ProblemText::new(t.sold_out, "")),
        ("closed", closed),
        ("expired", problem_text(language, Code::PASS_EXPIRED)),
    ]
}

fn soon(t: &'static PageTexts, event: &EventView) -> &'static str {
    match event.is_free() {
        true => t.wait_soon,
        false => t.wait_soon_and_pay,
    }
}

/// The chance that tickets are left, in words and as a number. `queue.js` writes the same.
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

/// A range, because the estimate is no promise. `queue.js` computes the same one.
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
