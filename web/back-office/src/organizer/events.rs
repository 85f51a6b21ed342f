//! Entry to the back office, and the words for an event that several pages share. People without the role learn what is
//! missing.

use api_types::client::calls;
use api_types::events::{CountsView, SaleState};
use askama::Template;
use catalogue::text;
use http::{HeaderMap, StatusCode, header};
use ledger::Timestamp;
use locale::format::{LocalTime, fill};
use web::shop::format::{Show, Time, number};
use web::shop::pages::account::{end_other, sign_out, signed_out};
use web::shop::visitor::session::{self, Session, SitePart};
use web::shop::{Failure, Form, Frame, Language, PageResult, Visitor, private_html_with};

use super::{houses, passkey_offer};
use crate::texts::{OrganizerTexts, TimelineTexts};

/// Numbers of places in words, and the parts of a bar.
pub struct Sold {
    pub words: Vec<String>,
    pub sold: u64,
    pub held: u64,
    pub capacity: u64,
}

impl Sold {
    pub fn of(language: Language, counts: CountsView) -> Self {
        let o = OrganizerTexts::of(language);
        let words = [
            (o.sold, Some(counts.sold)),
            (o.held, Some(counts.held)),
            (o.free, Some(counts.available)),
            (o.not_for_sale, Some(counts.blocked).filter(|count| *count > 0)),
        ];
        let words = words.into_iter();
        let words = words.filter_map(|(words, count)| Some(fill(words, &[&number(language, count?)])));
        Self {
            words: words.collect(),
            sold: counts.sold,
            held: counts.held,
            capacity: counts.capacity.max(1),
        }
    }
}

#[derive(Template)]
#[template(path = "organizer/no_role.html")]
struct NoRolePage {
    frame: Frame,
    o: &'static OrganizerTexts,
    email: String,
}

impl NoRolePage {
    fn no_role(&self) -> String {
        fill(self.o.no_role, &[&self.email])
    }
}

/// Chooses a house, answers the offer of a passkey, or signs out, in the shop as well.
pub async fn act(visitor: &Visitor, form: Form, headers: HeaderMap) -> PageResult {
    match form.get("action") {
        "house" => return houses::choose(visitor, &form).await,
        "add_passkey" => return passkey_offer::accept(visitor, &form).await,
        "no_passkey" => return Ok(passkey_offer::decline(visitor)),
        "sign_out" => {}
        _ => return Err(Failure::BadForm),
    }
    sign_out(visitor.person()?).await?;
    end_other(visitor, &headers, SitePart::Shop).await?;
    Ok(signed_out(visitor))
}

/// For visitors without an organizer's session: those who could have one sign in, and others learn what is missing.
pub async fn no_session(visitor: &Visitor, headers: &HeaderMap) -> PageResult {
    let (cookies, now) = (visitor.shop.cookies(), visitor.shop.now());
    let buyer = session::read(cookies, visitor.caller(), headers, now, SitePart::Shop);
    let (token, renewed) = match buyer.await {
        (Session::SignedIn { token }, renewed) => (token, renewed),
        (Session::SignedOut, _) => return Err(Failure::SignIn { back: None }),
        (Session::Unavailable(refusal), _) => return Err(refusal.into()),
    };
    let buyer = visitor.caller().with_token(&token);
    let person = buyer.send(calls::me_show()).await?;
    if person.is_organizer() {
        return Err(Failure::SignIn { back: None });
    }
    let o = OrganizerTexts::of(visitor.language);
    let page = NoRolePage {
        frame: visitor.frame(o.only_organizers),
        o,
        email: person.email,
    };
    let mut response = private_html_with(StatusCode::FORBIDDEN, &page);
    for cookie in renewed {
        response.headers_mut().append(header::SET_COOKIE, cookie);
    }
    Ok(response)
}

pub fn when(language: Language, starts_at: Option<&str>, zone: Option<&str>) -> String {
    let at = starts_at.and_then(text::parse_time);
    let at = at.map(|at| LocalTime::new(at, zone.unwrap_or_default()));
    at.map_or_else(
        || OrganizerTexts::of(language).without_date.to_owned(),
        |at| at.date_and_clock(language),
    )
}

/// The state of a sale, as markup.
pub fn state(language: Language, sale: SaleState, opens_at: &str, sells_in_phases: bool) -> String {
    let o = OrganizerTexts::of(language);
    match sale {
        SaleState::Scheduled | SaleState::Open if sells_in_phases => TimelineTexts::of(language).in_phases.to_owned(),
        SaleState::Scheduled => {
            let opens_at = text::parse_time(opens_at).unwrap_or(Timestamp(0));
            let time = Time::new(language, opens_at, Show::Short).to_string();
            fill(o.scheduled, &[&time])
        }
        SaleState::Open => o.open.to_owned(),
        SaleState::Paused => o.paused.to_owned(),
        SaleState::Closed => o.closed.to_owned(),
        SaleState::Cancelled => o.cancelled.to_owned(),
        SaleState::SoldOut => o.sold_out.to_owned(),
    }
}
