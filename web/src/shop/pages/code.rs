//! `/e/{event}/code`: the code of a voucher. With `?code=` it can be sent as a link.
//!
//! A cookie keeps the code until seats are reserved, because some codes open seats, or the sale.

use askama::Template;
use axum::Extension;
use axum::extract::State;
use axum::response::{IntoResponse, Response};
use catalogue::text;
use http::{HeaderMap, StatusCode, header};
use locale::format::{fill, number, price};
use serde::Deserialize;

use super::{Id, Params};
use crate::shop::Shop;
use crate::shop::answers::{Discount, Event, Sale};
use crate::shop::api_client::Refusal;
use crate::shop::format::event_time;
use crate::shop::frame::Frame;
use crate::shop::own_path::encode;
use crate::shop::render::private_html;
use crate::shop::texts::{CodeTexts, Language, Texts};
use crate::shop::visitor::{Failure, Visitor};

const LIFETIME_S: u64 = 30 * 86_400;
const CODE_BYTES_MAX: usize = 200;

#[derive(Template)]
#[template(path = "shop/event_code.html")]
struct CodePage {
    frame: Frame,
    c: &'static CodeTexts,
    event: Event,
    typed: String,
    /// Why the code is not accepted.
    wrong: Option<&'static str>,
    /// What it is good for; empty before it was typed.
    good_for: Vec<String>,
    /// Path and text of the button that leads on.
    next: (String, &'static str),
}

#[derive(Default, Deserialize)]
pub struct Asked {
    #[serde(default)]
    code: String,
}

/// What a code is good for, as the API says.
#[derive(Debug, Deserialize)]
pub struct Offer {
    #[serde(skip)]
    pub code: String,
    discount: Discount,
    categories: Vec<String>,
    /// Free seats that are kept for holders of the code.
    pub seats: Vec<String>,
    left: u64,
    tickets_each: u64,
    opens_at: Option<String>,
    ends_at: Option<String>,
}

impl Offer {
    async fn ask(shop: &Shop, visitor: &Visitor, event: &str, code: &str) -> Result<Self, Refusal> {
        let path = format!("/api/v1/events/{event}/voucher?code={}", encode(code));
        let offer: Self = shop.api.get(visitor.caller(), &path).await?;
        Ok(Self {
            code: code.to_owned(),
            ..offer
        })
    }

    /// The code that the visitor has typed before, if it still counts.
    ///
    /// # Errors
    /// The API does not answer.
    pub async fn known(
        shop: &Shop,
        visitor: &Visitor,
        headers: &HeaderMap,
        event: &str,
    ) -> Result<Option<Self>, Refusal> {
        let Some(code) = read(shop, headers, event) else {
            return Ok(None);
        };
        match Self::ask(shop, visitor, event, &code).await {
            Ok(offer) => Ok(Some(offer)),
            Err(refusal) if refusal.error.starts_with("VOUCHER_") => Ok(None),
            Err(refusal) => Err(refusal),
        }
    }

    /// Whether its holder can buy now, although the sale has not opened.
    pub fn opens_early(&self, shop: &Shop, event: &Event) -> bool {
        let from = self.opens_at.as_deref().and_then(text::parse_time);
        event.sale == Sale::Scheduled && from.is_some_and(|from| from <= shop.now())
    }

    fn words(&self, language: Language, event: &Event) -> Vec<String> {
        let c = CodeTexts::of(language);
        let time = |at: &String| event_time(language, Some(at), event.about.time_zone.as_deref());
        let mut words: Vec<String> = self
            .discount
            .words(language, &event.currency)
            .map(|words| format!("{words}."))
            .into_iter()
            .collect();
        if !self.categories.is_empty() {
            words.push(fill(c.only, &[&self.categories.join(", ")]));
        }
        if !self.seats.is_empty() {
            words.push(fill(c.kept, &[&number(language, self.seats.len() as u64)]));
        }
        let tickets = self.tickets_each.min(self.left);
        if tickets < event.max_per_buyer.into() {
            words.push(fill(c.each, &[&number(language, tickets)]));
        }
        if event.sale == Sale::Scheduled {
            words.extend(self.opens_at.iter().map(|at| fill(c.early, &[&time(at)])));
        }
        words.extend(self.ends_at.iter().map(|at| fill(c.until, &[&time(at)])));
        words
    }
}

impl Discount {
    /// `20 % off`; `None` if the ordinary price is paid.
    pub fn words(self, language: Language, currency: &str) -> Option<String> {
        let t = Texts::of(language);
        let amount = |amount| price(language, amount, currency);
        match (self.amount, self.share, self.price) {
            (Some(less), ..) => Some(fill(t.less, &[&amount(less)])),
            (_, Some(10_000), _) | (.., Some(0)) => Some(t.free_tickets.to_owned()),
            (_, Some(share), _) => Some(fill(t.less, &[&percent(language, share)])),
            (.., Some(fixed)) => Some(fill(t.any_for, &[&amount(fixed)])),
            _ => None,
        }
    }
}

/// `share` in hundredths of a percent.
fn percent(language: Language, share: u64) -> String {
    let separator = if language == Language::De { ',' } else { '.' };
    match share % 100 {
        0 => format!("{} %", share / 100),
        part => {
            let part = format!("{part:02}");
            let part = part.trim_end_matches('0');
            format!("{}{separator}{part} %", share / 100)
        }
    }
}

fn cookie_name(event: &str) -> String {
    format!("code-{event}")
}

/// The code that the visitor has typed before.
fn read(shop: &Shop, headers: &HeaderMap, event: &str) -> Option<String> {
    let cookie = shop.cookies().read(headers, &cookie_name(event))?;
    String::from_utf8(text::parse_hex(cookie)?).ok()
}

/// Makes the browser keep a code, or forget it if it is empty.
fn write(shop: &Shop, event: &str, code: &str, response: &mut Response) {
    let lifetime_s = if code.is_empty() { 0 } else { LIFETIME_S };
    let value = text::hex(code.as_bytes());
    let cookie = shop
        .cookies()
        .write(&cookie_name(event), &value, lifetime_s);
    let cookie = cookie.map(|cookie| (header::SET_COOKIE, cookie));
    response.headers_mut().extend(cookie);
}

pub async fn show(
    State(shop): State<Shop>,
    Extension(visitor): Extension<Visitor>,
    Id(id): Id,
    Params(asked): Params<Asked>,
) -> Result<Response, Failure> {
    let event: Event = shop
        .api
        .get(visitor.caller(), &format!("/api/v1/events/{id}"))
        .await?;
    let language = visitor.language;
    let (t, c) = (Texts::of(language), CodeTexts::of(language));
    let mut page = CodePage {
        frame: visitor.frame(&shop, c.title),
        c,
        typed: asked.code.trim().to_owned(),
        wrong: None,
        good_for: Vec::new(),
        next: (format!("/e/{id}"), c.to_event),
        event,
    };
    if page.typed.is_empty() {
        return Ok(private_html(&page));
    }
    let refused = |page: CodePage| {
        Ok((StatusCode::UNPROCESSABLE_ENTITY, private_html(&page)).into_response())
    };
    if page.typed.len() > CODE_BYTES_MAX {
        page.wrong = Some(c.unknown);
        return refused(page);
    }
    match Offer::ask(&shop, &visitor, &id, &page.typed).await {
        Ok(offer) => {
            let is_early = offer.opens_early(&shop, &page.event);
            let is_open = page.event.sale == Sale::Open && page.event.queue.is_none();
            if is_open || is_early {
                page.next = (format!("/e/{id}/seats"), t.choose_seats);
            }
            page.good_for = offer.words(language, &page.event);
            let mut response = private_html(&page);
            write(&shop, &id, &page.typed, &mut response);
            Ok(response)
        }
        Err(refusal) => {
            page.wrong = c.refusal(&refusal.error);
            match page.wrong {
                Some(_) => refused(page),
                None => Err(refusal.into()),
            }
        }
    }
}
