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
use serde::Deserialize;
use serde_json::json;

use super::challenge::{self, Why};
use super::event::{Opening, cancelled};
use super::queue_address::{self, Unverified};
use super::signin;
use crate::shop::event_facts::EventFacts;
use crate::shop::format::{event_time, number};
use crate::shop::texts::{ProblemText, fill, problem_text};
use crate::shop::{
    Caller, Failure, Form, Frame, Id, Language, PageResult, Params, Refusal, Visitor, invalid_form,
    private_html, redirect,
};
use crate::texts::{AccountTexts, DrawTexts, PageTexts};

/// Longer than any sale with a waiting room.
const TOKEN_LIFETIME_S: u64 = 3 * 86_400;
/// Pages without scripts load everything again, so they do it rarely.
const REFRESH_S_MIN: u32 = 10;
/// A refresh would clear the code that the visitor is typing.
const CODE_REFRESH_S: u32 = 180;

#[derive(Template)]
#[template(path = "shop/queue.html")]
struct QueuePage {
    frame: Frame,
    a: &'static AccountTexts,
    d: &'static DrawTexts,
    event_id: String,
    event_name: String,
    /// Date and time; empty if they are not known.
    when: String,
    /// The notice that the visitor's turn is near.
    soon: &'static str,
    view: View,
    /// The visitor's position was not verified in time.
    has_lapsed: bool,
    /// While the position is unverified.
    joined_as: Option<JoinedAs>,
    /// For the script, while the position can change.
    poll: Option<Poll>,
}

struct JoinedAs {
    email: String,
    /// Of the request for a code.
    key: String,
    is_due: bool,
    /// If a code was requested: how long its email takes, or nothing.
    code: Option<String>,
}

enum View {
    Join,
    /// The form for joining without a sign-in, with its content and why that was refused.
    Address(String, Option<ProblemText>),
    /// The position is unverified, and its turn is near.
    Verify,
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
            Self::Join | Self::Address(..) => "join",
            Self::Verify => "verify",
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

pub async fn join(visitor: &Visitor, form: Form, Id(id): Id, headers: HeaderMap) -> PageResult {
    match visitor.person() {
        Err(Failure::SignIn { .. }) if !form.get("email").is_empty() => {
            queue_address::join(visitor, &form, &id, &headers).await
        }
        Err(sign_in @ Failure::SignIn { .. }) => {
            let event = visitor.caller().send(calls::event_show(&id)).await?;
            match verifies_at_turn(&event) {
                true => Ok(redirect(&format!("/e/{id}/queue"))),
                false => Err(sign_in),
            }
        }
        person => {
            let caller = challenge::with_answer(&visitor.shop, person?, &form);
            join_as(visitor, &caller, &id).await
        }
    }
}

async fn join_as(visitor: &Visitor, caller: &Caller, event: &str) -> PageResult {
    let call = calls::queue_join().query(&JoinQuery {
        event_id: event.to_owned(),
    });
    let joined = match caller.send(call).await {
        Err(refusal) if challenge::is_demanded(&refusal) => {
            return challenge_page(visitor, &refusal, event, &[]).await;
        }
        joined => joined?,
    };
    let mut response = redirect(&format!("/e/{event}/queue"));
    let cookies = visitor.shop.cookies();
    let name = cookie_name(event);
    if let Some(cookie) = cookies.write(&name, &joined.queue_token, TOKEN_LIFETIME_S) {
        response.headers_mut().append(header::SET_COOKIE, cookie);
    }
    Unverified::remove(&visitor.shop, event, &mut response);
    Ok(response)
}

pub(super) async fn challenge_page(
    visitor: &Visitor,
    refusal: &Refusal,
    event: &str,
    fields: &[(&'static str, &str)],
) -> PageResult {
    let d = DrawTexts::of(visitor.language);
    let event = visitor.caller().send(calls::event_show(event)).await?;
    let why = Why {
        event: Some(EventFacts::of(visitor.language, &event)),
        title: d.joining,
        solving: d.joining_more,
        show_person: d.show_person,
        later: d.join_later,
    };
    Ok(challenge::page(visitor, refusal, why, fields))
}

pub(super) async fn refused_address(
    visitor: &Visitor,
    event: &str,
    email: &str,
    message: ProblemText,
) -> PageResult {
    let event = visitor.caller().send(calls::event_show(event)).await?;
    let view = View::Address(email.to_owned(), Some(message));
    Ok(invalid_form(&QueuePage::new(visitor, &event, view)))
}

#[derive(Default, Deserialize)]
pub struct QueueQuery {
    /// Asks for the address again.
    change: Option<String>,
    /// The visitor comes from entering the code of an unverified position, perhaps in another browser than the one that has joined.
    verify: Option<String>,
}

pub async fn show(
    visitor: &Visitor,
    Id(id): Id,
    Params(query): Params<QueueQuery>,
    headers: HeaderMap,
) -> PageResult {
    let event = visitor.caller().send(calls::event_show(&id)).await?;
    if event.queue.is_none() {
        return Ok(redirect(&format!("/e/{id}/seats")));
    }
    let mut unverified = Unverified::read(&visitor.shop, &headers, &id);
    let site = headers.get("sec-fetch-site");
    let is_from_shop = site.is_none_or(|site| site == "same-origin");
    let has_verified = match &unverified {
        Some(unverified) => unverified.is_of(visitor).await?,
        None => query.verify.is_some() && visitor.is_signed_in() && is_from_shop,
    };
    if has_verified {
        return join_as(visitor, visitor.caller(), &id).await;
    }
    let own = visitor.shop.cookies().read(&headers, &cookie_name(&id));
    let may_give_address = verifies_at_turn(&event) && own.is_none();
    if !may_give_address && (unverified.is_none() || query.change.is_some()) {
        visitor.person()?;
    }
    let email = unverified.as_ref().map(|it| it.address.shown());
    unverified.take_if(|_| query.change.is_some());
    let token = match &unverified {
        Some(unverified) => Some(unverified.token.as_str()),
        None => own,
    };
    let position = match token {
        None => None,
        Some(token) => {
            let caller = visitor.caller().with_token(token);
            known_position(caller.send(calls::queue_status()).await)?
        }
    };
    let has_lapsed = |position: &QueueStatusAnswer| position.state() == QueueState::Lapsed;
    let Some(position) = position.as_ref().filter(|position| !has_lapsed(position)) else {
        let view = match visitor.person() {
            Err(Failure::SignIn { .. }) => View::Address(email.unwrap_or_default(), None),
            person => person.map(|_| View::Join)?,
        };
        return Ok(private_html(&QueuePage {
            has_lapsed: position.is_some(),
            ..QueuePage::new(visitor, &event, view)
        }));
    };
    if position.state() == QueueState::Admitted {
        return Ok(redirect(&format!("/e/{id}/seats")));
    }
    // A turn that has ended begins again when the queue is empty.
    let can_change = matches!(position.state(), QueueState::Waiting | QueueState::Expired);
    let people = match can_change {
        true => people_of(visitor, &id).await,
        false => 0,
    };
    let mut page = QueuePage::new(visitor, &event, view(visitor, &event, position, people));
    if can_change {
        let is_due = matches!(page.view, View::Verify);
        page.joined_as = unverified.as_ref().map(|unverified| JoinedAs {
            email: unverified.address.shown(),
            key: visitor.shop.new_key(),
            is_due,
            code: signin::awaited_code(visitor, &headers, &unverified.address, is_due),
        });
        let after_s = u32::try_from(position.poll_after_ms / 1_000).unwrap_or(60);
        let after_s = match page.joined_as.as_ref().is_some_and(|it| it.code.is_some()) {
            true => CODE_REFRESH_S,
            false => after_s.max(REFRESH_S_MIN),
        };
        page.frame = page
            .frame
            .with_script("queue.js")
            .refreshed_without_scripts(after_s);
        page.poll = Some(Poll {
            token: token.unwrap_or_default().to_owned(),
            position: json!(position).to_string(),
            people,
            endings: endings(visitor.language, &event),
        });
    }
    Ok(private_html(&page))
}

fn verifies_at_turn(event: &EventView) -> bool {
    event.queue.as_ref().is_some_and(|it| it.verify_at_turn)
}

impl QueuePage {
    fn new(visitor: &Visitor, event: &EventView, view: View) -> Self {
        let (language, about) = (visitor.language, &event.about);
        let t = PageTexts::of(language);
        let (starts_at, zone) = (about.starts_at.as_deref(), about.time_zone.as_deref());
        Self {
            frame: visitor.frame(t.waiting_room).of_event(&visitor.shop, event),
            a: AccountTexts::of(language),
            d: DrawTexts::of(language),
            event_id: event.event_id.clone(),
            event_name: event.name.clone(),
            when: event_time(language, starts_at, zone),
            soon: soon(t, event),
            view,
            has_lapsed: false,
            joined_as: None,
            poll: None,
        }
    }
}

/// `None` if the token is invalid, for example because another person has signed in: then the visitor joins again.
pub(super) fn known_position(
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
        QueueState::Waiting | QueueState::Admitted | QueueState::Lapsed => None,
    };
    if let Some((status, text)) = over(endings(language, event)) {
        return View::Over(status, text);
    }
    match position.queue_position {
        _ if position.verification.as_deref() == Some("due") => View::Verify,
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
