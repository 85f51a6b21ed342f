//! `/e/{event}/queue`: the waiting room of an event or a sale phase.
//!
//! The queue token is kept in a cookie, one for each room. It is not needed to keep the position: joining again with
//! the same sign-in returns the same one. The page's script polls the API itself, which costs the server a fraction of
//! a page.

use api_types::client::calls;
use api_types::events::SaleState;
use api_types::problem::Code;
use api_types::queue::{JoinQuery, QueueState, QueueStatusAnswer};
use api_types::tours::PhaseView;
use askama::Template;
use http::HeaderMap;
use ledger::Timestamp;
use serde::Deserialize;
use serde_json::json;

use super::ballot_result::BallotResult;
use super::banner::Banner;
use super::challenge::{self, Why};
use super::event::{Opening, cancelled};
use super::news::{self, NewsBox};
use super::phases::is_closed_ballot;
use super::queue_address::{self, Unverified};
use super::queue_group::GroupNotice;
use super::queue_phase::{self, Drawn, Entrance, Registered};
use super::queue_place::{NightsNow, Place, soon};
use super::queue_sale::SaleNews;
use super::room::{self, Room};
use super::{night_choice, signin};
use crate::shop::format::number;
use crate::shop::texts::{ProblemText, fill, problem_text};
use crate::shop::{
    Caller, Failure, Form, Frame, Id, Language, PageResult, Params, Refusal, Visitor, invalid_form, private_html,
    redirect,
};
use crate::texts::{AccountTexts, ConsentTexts, DrawTexts, PageTexts, TourTexts};

/// Pages without scripts load everything again, so they do it rarely.
const REFRESH_S_MIN: u64 = 10;
/// Browsers cannot wait for the weeks of a registration.
const REFRESH_S_MAX: u64 = 86_400;
/// A refresh would clear the code that the visitor is typing.
const CODE_REFRESH_S: u32 = 180;

#[derive(Template)]
#[template(path = "shop/queue.html")]
struct QueuePage {
    frame: Frame,
    a: &'static AccountTexts,
    d: &'static DrawTexts,
    r: &'static TourTexts,
    /// Of the event or the phase.
    event_id: String,
    banner: Banner,
    event_path: String,
    /// Id of the hall plan, if the turn leads to a seat map.
    chart: Option<String>,
    is_phase: bool,
    /// The page to which the turn leads.
    turn_path: String,
    turn_label: &'static str,
    /// Markup: the position of a ballot's winner whose turn is over.
    drawn: Option<String>,
    nights: Option<NightsNow>,
    /// In the form of a phase, and on the confirmation of a ballot's registration.
    news: Option<NewsBox>,
    c: &'static ConsentTexts,
    /// The visitor has just agreed to the house's news on that confirmation.
    is_subscribed: bool,
    /// The notice that the visitor's turn is near.
    soon: &'static str,
    view: View,
    /// Why the visitor's position is gone, or what has happened to the draw of a ballot.
    notice: Option<ProblemText>,
    group: Option<GroupNotice>,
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
    Entrance(Box<Entrance>),
    /// The registration of a ballot has closed without the visitor.
    NotRegistered,
    /// Another spelling of the visitor's mailbox has joined.
    OtherSpelling(ProblemText),
    Registered(Registered),
    Selection(Box<BallotResult>),
    /// The form for joining without a sign-in, with its content and why that was refused.
    Address(String, Option<ProblemText>),
    /// The position is unverified, and its turn is near.
    Verify,
    BeforeDraw(Opening, Option<String>),
    Drawing(Awaited),
    Place(Place),
    /// The visitor is admitted, and the sale is paused.
    TurnKept,
    /// The queue's status in the API, and what it means.
    Over(&'static str, ProblemText),
}

impl View {
    /// The name that the script knows the view by.
    fn name(&self) -> &'static str {
        match self {
            Self::Join | Self::Address(..) | Self::Entrance(_) => "join",
            Self::NotRegistered | Self::OtherSpelling(_) => "join",
            Self::Registered(_) | Self::Selection(_) => "ballot",
            Self::Verify => "verify",
            Self::BeforeDraw(..) => "lobby",
            Self::Drawing(_) => "drawing",
            Self::Place(_) => "place",
            Self::TurnKept => "kept",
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

struct Poll {
    token: String,
    /// The present status, as the API writes it (JSON).
    position: String,
    /// The number of people who have joined.
    people: u64,
    /// In a ballot before the opening: the time before which the script does not poll.
    quiet_until: Option<Timestamp>,
    sale: SaleNews,
    /// The outcomes without a turn: the queue's status in the API, and a text.
    endings: [(&'static str, ProblemText); 3],
}

pub async fn join(visitor: &Visitor, form: Form, Id(id): Id, headers: HeaderMap) -> PageResult {
    if form.get("action") == "news" {
        let is_given = news::save_now(visitor, &form).await?;
        let news = if is_given { "given" } else { "asked" };
        return Ok(redirect(&format!("/e/{id}/queue?news={news}")));
    }
    let code = form.get("code").trim();
    let person = match code {
        "" => visitor.person(),
        code => visitor.person_or_back_to(&queue_phase::path_with_code(&id, code)),
    };
    match person {
        Err(Failure::SignIn { .. }) if !form.get("email").is_empty() => {
            queue_address::join(visitor, &form, &id, &headers).await
        }
        Err(sign_in @ Failure::SignIn { .. }) => {
            if Room::load(visitor, &id).await?.verifies_at_turn() {
                Ok(redirect(&format!("/e/{id}/queue")))
            } else {
                Err(sign_in)
            }
        }
        person => {
            let caller = challenge::with_answer(&visitor.shop, person?, &form);
            join_as(visitor, &caller, &id, &form).await
        }
    }
}

/// `form` can have the code of a phase, and the consent to the house's news.
async fn join_as(visitor: &Visitor, caller: &Caller, id: &str, form: &Form) -> PageResult {
    let code = Some(form.get("code").trim()).filter(|code| !code.is_empty());
    let call = calls::queue_join().query(&JoinQuery {
        event_id: id.to_owned(),
        code: code.map(str::to_owned),
    });
    let joined = match caller.send(call).await {
        Err(refusal) if challenge::is_demanded(&refusal) => {
            let names = ["code", "news", "news_event", "news_wording"];
            let fields = names.into_iter().map(|name| (name, form.get(name)));
            let fields = Vec::from_iter(fields.filter(|(_, value)| !value.is_empty()));
            return challenge_page(visitor, &refusal, id, &fields).await;
        }
        Err(refusal) if refusal.is_final() && !refusal.is(Code::UNAUTHENTICATED) => {
            return refused(visitor, id, form, refusal).await;
        }
        joined => joined?,
    };
    news::save(visitor, form);
    let asked = if news::was_offered(form) { "?news=asked" } else { "" };
    let mut response = redirect(&format!("/e/{id}/queue{asked}"));
    room::write_token(visitor, id, &joined.queue_token, &mut response);
    Unverified::remove(&visitor.shop, id, &mut response);
    Ok(response)
}

/// Shows the form of a phase again, with the cause.
async fn refused(visitor: &Visitor, id: &str, form: &Form, refusal: Refusal) -> PageResult {
    let room = Room::load(visitor, id).await?;
    let view = match room.phase() {
        None if room.opens_at.is_none() => return Ok(redirect(&format!("/e/{id}"))),
        None if refusal.is(Code::MAILBOX_JOINED) => {
            View::OtherSpelling(problem_text(visitor.language, Code::MAILBOX_JOINED))
        }
        None => return Err(refusal.into()),
        Some(phase) => match entrance(visitor, &room, phase, form.get("code").trim()) {
            View::Entrance(entrance) => View::Entrance(Box::new(entrance.refused(visitor, phase, &refusal))),
            over => over,
        },
    };
    Ok(invalid_form(&QueuePage {
        news: news::offer(visitor, id, Some(form)).await,
        ..QueuePage::new(visitor, &room, view)
    }))
}

/// The view of a phase for a visitor without a position.
fn entrance(visitor: &Visitor, room: &Room, phase: &PhaseView, code: &str) -> View {
    let r = TourTexts::of(visitor.language);
    if is_closed_ballot(phase, visitor.shop.now()) {
        View::NotRegistered
    } else if room.has_ended() {
        View::Over("closed", ProblemText::new(r.phase_ended, r.see_event))
    } else {
        View::Entrance(Box::new(Entrance::new(visitor, room, phase, code)))
    }
}

pub(super) async fn challenge_page(
    visitor: &Visitor,
    refusal: &Refusal,
    event: &str,
    fields: &[(&'static str, &str)],
) -> PageResult {
    let d = DrawTexts::of(visitor.language);
    let room = Room::load(visitor, event).await?;
    let why = Why {
        event: Some(room.facts(visitor)),
        title: d.joining,
        solving: d.joining_more,
        show_person: d.show_person,
        later: d.join_later,
    };
    Ok(challenge::page(visitor, refusal, why, fields))
}

pub(super) async fn refused_address(visitor: &Visitor, event: &str, email: &str, message: ProblemText) -> PageResult {
    let room = Room::load(visitor, event).await?;
    let view = View::Address(email.to_owned(), Some(message));
    Ok(invalid_form(&QueuePage::new(visitor, &room, view)))
}

#[derive(Default, Deserialize)]
pub struct QueueQuery {
    /// Asks for the address again.
    change: Option<String>,
    /// The visitor comes from entering the code of an unverified position, perhaps in another browser than the one that
    /// has joined.
    verify: Option<String>,
    /// The visitor has just joined with an address, so the browser should have the cookie of that position.
    joined: Option<String>,
    /// The visitor has signed in to join.
    join: Option<String>,
    /// `asked` or `given`: the previous form had the checkbox for the house's news.
    news: Option<String>,
    /// Fills the field for the code of a phase.
    #[serde(default)]
    code: String,
}

pub async fn show(visitor: &Visitor, Id(id): Id, Params(query): Params<QueueQuery>, headers: HeaderMap) -> PageResult {
    let room = Room::load_with_night(visitor, &id, &headers).await?;
    if room.phase.is_none() && (room.event.queue.is_none() || room.opens_at.is_none()) {
        return Ok(redirect(&format!("/e/{id}/seats")));
    }
    let mut unverified = Unverified::read(&visitor.shop, &headers, &id);
    let site = headers.get("sec-fetch-site");
    let is_from_shop = site.is_none_or(|site| site == "same-origin");
    let has_verified = match &unverified {
        Some(unverified) => unverified.is_of(visitor).await?,
        None => query.verify.is_some() && visitor.is_signed_in() && is_from_shop,
    };
    if has_verified || query.join.is_some() && visitor.is_signed_in() && is_from_shop {
        return join_as(visitor, visitor.caller(), &id, &Form::default()).await;
    }
    let own = room.token(visitor, &headers);
    // A phase shows its terms before the sign-in.
    let is_public = room.phase.is_some() || room.verifies_at_turn() && own.is_none();
    if !is_public && (unverified.is_none() || query.change.is_some()) {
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
        Some(token) => room::position(visitor, token).await?,
    };
    let has_lapsed = |position: &QueueStatusAnswer| position.state() == QueueState::Lapsed;
    let Some((token, position)) = token.zip(position.as_ref().filter(|it| !has_lapsed(it))) else {
        if let Some(token) = queue_phase::earlier_token(visitor, &room).await? {
            let mut response = redirect(&format!("/e/{id}/queue"));
            room::write_token(visitor, &id, &token, &mut response);
            return Ok(response);
        }
        let takes_address = room.phase.is_none() || room.verifies_at_turn() && !room.has_ended();
        let view = match (visitor.person(), room.phase()) {
            (Err(Failure::SignIn { .. }), _) if takes_address => View::Address(email.unwrap_or_default(), None),
            (Ok(_) | Err(Failure::SignIn { .. }), Some(phase)) => entrance(visitor, &room, phase, &query.code),
            (person, _) => person.map(|_| View::Join)?,
        };
        let d = DrawTexts::of(visitor.language);
        let notice = match (token, &view) {
            _ if position.is_some() => Some(ProblemText::new(d.lapsed, d.lapsed_more)),
            (None, View::Address(email, _)) if query.joined.is_some() && email.is_empty() => {
                Some(signin::no_cookies(visitor.language))
            }
            (Some(token), view) if room::is_lost(visitor, token).await => {
                let can_join = !matches!(view, View::NotRegistered | View::Over(..));
                let more = if can_join { d.join_again } else { d.too_late_to_join };
                Some(ProblemText::new(d.entry_lost, more))
            }
            _ => None,
        };
        let news = match view {
            View::Entrance(_) => news::offer(visitor, &id, None).await,
            _ => None,
        };
        return Ok(private_html(&QueuePage {
            notice,
            news,
            ..QueuePage::new(visitor, &room, view)
        }));
    };
    let drawn = Drawn::read(visitor, &room, position).await?;
    if position.state() == QueueState::Admitted && !position.sale.is_paused {
        return match room.choice_of_nights() {
            Some(phase) => Box::pin(night_choice::page(visitor, &room, phase, position, drawn)).await,
            None => Ok(redirect(&room.turn_path())),
        };
    }
    // A turn that has ended begins again when the queue is empty, and sold tickets can come back.
    let can_change = !matches!(position.state(), QueueState::Closed | QueueState::NotSelected);
    let result = Box::pin(BallotResult::of(visitor, &room, position, drawn.position.as_deref())).await;
    let result = result.map(|it| View::Selection(Box::new(it)));
    let stage = result.or_else(|| Registered::of(visitor, &room, position).map(View::Registered));
    let is_queuing = can_change && stage.is_none();
    let people = if is_queuing { people_of(visitor, &id).await } else { 0 };
    let view = stage.unwrap_or_else(|| view(visitor, &room, position, people));
    let mut page = QueuePage {
        notice: drawn.notice,
        group: GroupNotice::read(visitor, &room, token, position).await?,
        drawn: drawn.position.filter(|_| matches!(view, View::Over(..))),
        nights: is_queuing.then(|| NightsNow::of(visitor, &room)).flatten(),
        ..QueuePage::new(visitor, &room, view)
    };
    if matches!(page.view, View::Registered(_)) {
        // A visitor who has signed in only after pressing the button has not seen the checkbox yet.
        match query.news.as_deref() {
            None => page.news = news::offer(visitor, &id, None).await,
            Some(news) => page.is_subscribed = news == "given",
        }
    }
    if can_change {
        let is_due = matches!(page.view, View::Verify);
        page.joined_as = unverified.as_ref().map(|unverified| JoinedAs {
            email: unverified.address.shown(),
            key: visitor.shop.new_key(),
            is_due,
            code: signin::awaited_code(visitor, &headers, &unverified.address, is_due),
        });
        let now = visitor.shop.now();
        let quiet_until = match &page.view {
            View::Registered(registered) => registered.until,
            View::Selection(result) => result.until,
            View::Drawing(_) => room.ballot().map(|_| now),
            _ => None,
        };
        let after_ms = quiet_until.map_or(0, |until| until.since_ms(now)) + position.poll_after_ms;
        let after_s = if page.joined_as.as_ref().is_some_and(|it| it.code.is_some()) {
            CODE_REFRESH_S
        } else {
            (after_ms / 1_000).clamp(REFRESH_S_MIN, REFRESH_S_MAX) as u32
        };
        page.frame = page.frame.with_script("queue.js").refreshed_without_scripts(after_s);
        if position.sale.is_paused {
            page.frame.title = format!("{} · {}", page.d.paused_title, page.frame.title);
        }
        page.poll = Some(Poll {
            sale: SaleNews::of(&page.frame, &position.sale),
            token: token.to_owned(),
            position: json!(position).to_string(),
            people,
            quiet_until,
            endings: endings(visitor.language, &room),
        });
    }
    Ok(private_html(&page))
}

impl QueuePage {
    fn new(visitor: &Visitor, room: &Room, view: View) -> Self {
        let (language, event) = (visitor.language, &room.event);
        let t = PageTexts::of(language);
        let ballot = room.phase().filter(|phase| phase.ballot.is_some());
        let title = ballot.map_or(t.waiting_room, |phase| &phase.name);
        Self {
            frame: visitor.frame(title).of_event(&visitor.shop, event),
            a: AccountTexts::of(language),
            d: DrawTexts::of(language),
            r: TourTexts::of(language),
            event_id: room.id.clone(),
            banner: room.banner(visitor, false),
            event_path: room.event_path(),
            chart: event.chart_id.clone().filter(|_| event.has_seats()),
            is_phase: room.phase.is_some(),
            turn_path: room.turn_path(),
            turn_label: match room.phase {
                Some(_) => t.choose_tickets,
                None => t.choose(event),
            },
            drawn: None,
            nights: None,
            news: None,
            c: ConsentTexts::of(visitor.language),
            is_subscribed: false,
            soon: soon(t, event),
            view,
            notice: None,
            group: None,
            joined_as: None,
            poll: None,
        }
    }
}

/// How many have joined. The number is not worth a failure of the page, so it is 0 if it cannot be read.
async fn people_of(visitor: &Visitor, event: &str) -> u64 {
    let document = visitor.caller().send(calls::queue_document(event)).await;
    document.map_or(0, |document| document.joined)
}

fn view(visitor: &Visitor, room: &Room, position: &QueueStatusAnswer, people: u64) -> View {
    let language = visitor.language;
    let t = PageTexts::of(language);
    let over = |[sold_out, closed, expired]: [_; 3]| match position.state() {
        QueueState::SoldOut => Some(sold_out),
        QueueState::Closed | QueueState::NotSelected => Some(closed),
        QueueState::Expired => Some(expired),
        QueueState::Waiting | QueueState::Admitted | QueueState::Lapsed => None,
    };
    if let Some((status, text)) = over(endings(language, room)) {
        return View::Over(status, text);
    }
    match Place::of(language, &room.event, position, people) {
        _ if position.state() == QueueState::Admitted => View::TurnKept,
        _ if position.verification.as_deref() == Some("due") => View::Verify,
        Some(place) => View::Place(place),
        None if position.draw_at.is_some() => View::Drawing(Awaited {
            draw_at: position.draw_at.clone().unwrap_or_default(),
            fingerprint: position.roster_root.iter().flat_map(|root| root.get(..16)).collect(),
        }),
        None => {
            let joined = Some(people).filter(|people| *people > 1);
            let joined = joined.map(|people| fill(t.joined, &[&number(language, people)]));
            let opens_at = room.opens_at.as_deref().unwrap_or_default();
            View::BeforeDraw(Opening::new(language, opens_at, true), joined)
        }
    }
}

fn endings(language: Language, room: &Room) -> [(&'static str, ProblemText); 3] {
    let (t, r) = (PageTexts::of(language), TourTexts::of(language));
    let closed = match room.event.sale() {
        SaleState::Cancelled => cancelled(t, &room.event),
        _ if room.phase.is_some() => ProblemText::new(r.phase_ended, r.see_event),
        _ => problem_text(language, Code::SALE_CLOSED),
    };
    let sold_out = match room.phase {
        Some(_) => ProblemText::new(r.phase_sold, r.see_event),
        None => ProblemText::new(t.sold_out, DrawTexts::of(language).sold_out_more),
    };
    [
        ("sold_out", sold_out),
        ("closed", closed),
        ("expired", problem_text(language, Code::PASS_EXPIRED)),
    ]
}
