//! `/e/{event}/code`: the code of a voucher. With `?code=` it can be sent as a link.
//!
//! A cookie keeps the code until seats are reserved, because some codes open seats, or the sale.

use api_types::client::calls;
use api_types::events::{Audience, EventView, SaleState};
use api_types::orders::OrderView;
use api_types::problem::Code;
use api_types::vouchers::{OfferQuery, VoucherOfferView};
use askama::Template;
use axum::response::Response;
use catalogue::text;
use http::{HeaderMap, header};
use ledger::Money;
use locale::format::{fill, number};
use serde::Deserialize;

use super::current_order::{self, CurrentOrder};
use crate::shop::event_facts::EventFacts;
use crate::shop::format::{discount_words, event_time};
use crate::shop::{Frame, Id, Language, PageResult, Params, Refusal, Shop, Visitor, invalid_form, private_html};
use crate::texts::{CodeTexts, PageTexts};

const LIFETIME_S: u64 = 30 * 86_400;
const CODE_BYTES_MAX: usize = 200;
/// The end of the cookie after the buyer has removed their order's code. The browser's code then still unlocks extras.
const REMOVED: &str = "-removed";

#[derive(Template)]
#[template(path = "shop/event_code.html")]
struct CodePage {
    frame: Frame,
    c: &'static CodeTexts,
    event: EventView,
    /// Date and time; empty if they are not known.
    when: String,
    input: String,
    /// Why the code is not accepted.
    error: Option<&'static str>,
    /// Terms of the promo code; empty before it was entered.
    good_for: Vec<String>,
    /// Path and text of the button that leads on.
    next: (String, &'static str),
}

#[derive(Default, Deserialize)]
pub struct CodeQuery {
    #[serde(default)]
    code: String,
}

/// A promo code with its terms.
pub struct Offer {
    pub code: String,
    pub terms: VoucherOfferView,
}

/// Whether the API has refused a promo code, and not the request for another reason.
pub fn is_about_code(refusal: &Refusal) -> bool {
    refusal.is_any(&[
        Code::VOUCHER_UNKNOWN,
        Code::VOUCHER_TRIES_MAX,
        Code::VOUCHER_OVER,
        Code::VOUCHER_USED_UP,
        Code::VOUCHER_NOT_FOR_SEATS,
        Code::VOUCHER_NEEDED,
    ])
}

impl Offer {
    async fn ask(visitor: &Visitor, event: &str, code: &str) -> Result<Self, Refusal> {
        let query = OfferQuery { code: code.to_owned() };
        let call = calls::voucher_show(event).query(&query);
        Ok(Self {
            terms: visitor.caller().send(call).await?,
            code: query.code,
        })
    }

    /// The code that the visitor has typed before, if it still counts.
    ///
    /// # Errors
    /// The API does not answer.
    pub async fn known(visitor: &Visitor, headers: &HeaderMap, event: &str) -> Result<Option<Self>, Refusal> {
        Self::valid(visitor, event, read(&visitor.shop, headers, event).as_deref()).await
    }

    /// The code that an order uses, if it still counts.
    pub async fn of_order(visitor: &Visitor, order: &OrderView) -> Result<Option<Self>, Refusal> {
        let code = order.voucher.as_ref().map(|used| &*used.code);
        Self::valid(visitor, &order.event_id, code).await
    }

    /// The code for a reservation that follows the `held` order, or one that has ended. That order's code comes first,
    /// and a removed code stays removed, unless the visitor has entered a code since.
    pub async fn for_reservation(
        visitor: &Visitor,
        headers: &HeaderMap,
        event: &str,
        held: Option<&OrderView>,
    ) -> Result<Option<Self>, Refusal> {
        let used = match held {
            Some(order) => Some(code_of(order).to_owned()),
            None => ended_code(visitor, headers, event).await?,
        };
        // An order also lacks the browser's code if that does not apply to its tickets.
        let cookie = visitor.shop.cookies().read(headers, &cookie_name(event));
        let is_removed = cookie.is_some_and(|it| it.ends_with(REMOVED));
        let Some(used) = used.filter(|it| !it.is_empty() || is_removed) else {
            return Self::known(visitor, headers, event).await;
        };
        let known = CurrentOrder::read(&visitor.shop, headers, event);
        if !is_removed
            && known.and_then(|it| it.outdated_code).as_ref() == Some(&used)
            && let Some(entered) = Self::known(visitor, headers, event).await?
        {
            return Ok(Some(entered));
        }
        let offer = Self::valid(visitor, event, Some(&*used).filter(|it| !it.is_empty())).await?;
        // Others may have used it up since the order ended. The checkout names that.
        Ok(offer.filter(|it| held.is_some() || !it.is_used_up(None)))
    }

    async fn valid(visitor: &Visitor, event: &str, code: Option<&str>) -> Result<Option<Self>, Refusal> {
        let Some(code) = code else {
            return Ok(None);
        };
        match Self::ask(visitor, event, code).await {
            Ok(offer) => Ok(Some(offer)),
            Err(refusal) if is_about_code(&refusal) => Ok(None),
            Err(refusal) => Err(refusal),
        }
    }

    /// Whether its holder can buy now, although the sale has not opened.
    pub fn opens_early(&self, shop: &Shop, event: &EventView) -> bool {
        let from = self.terms.opens_at.as_deref().and_then(text::parse_time);
        event.sale() == SaleState::Scheduled && from.is_some_and(|from| from <= shop.now())
    }

    /// The categories and areas that a code names. It unlocks the hidden ones among them.
    pub fn names(offer: Option<&Self>) -> &[String] {
        offer.map_or(&[], |it| &it.terms.categories)
    }

    /// Whether its holder can buy a hidden ticket now, which needs no turn in a waiting room.
    pub fn unlocks_tickets(&self, event: &EventView) -> bool {
        let mut hidden = event
            .areas
            .iter()
            .filter(|it| it.audience == Audience::Code && !it.is_extra());
        matches!(event.sale(), SaleState::Open | SaleState::SoldOut)
            && hidden.any(|it| self.terms.categories.contains(&it.name))
    }

    fn left(&self) -> u32 {
        self.terms.left_for_caller.unwrap_or(self.terms.left)
    }

    /// Whether no ticket is left for the visitor. Tickets of the `held` order become available again when it is
    /// replaced.
    pub fn is_used_up(&self, held: Option<&OrderView>) -> bool {
        self.left() == 0 && held.is_none_or(|order| order.voucher.is_none())
    }

    /// The most tickets that get the discount in an order that replaces `held`.
    pub fn tickets_max(&self, held: Option<&OrderView>) -> u64 {
        let used = held.and_then(|order| order.voucher.as_ref());
        let left = u64::from(self.left()) + used.map_or(0, |used| u64::from(used.tickets));
        left.min(self.terms.tickets_each.into())
    }

    /// The price after the discount, in minor units.
    pub fn price(&self, ordinary: u64) -> u64 {
        let discount = self.terms.discount.read();
        ordinary - discount.map_or(0, |discount| discount.of(Money(ordinary)).0)
    }

    /// Lowers the displayed prices of the sections that the code applies to.
    pub fn apply_to(&self, event: &mut EventView) {
        let categories = &self.terms.categories;
        for section in &mut event.sections {
            let area = section.area.as_ref().map(|it| &it.name);
            let category = area.or(section.category_name.as_ref()).unwrap_or(&section.name);
            let is_extra = event.areas.iter().any(|it| Some(&it.name) == area && it.is_extra());
            if categories.is_empty() && !is_extra || categories.contains(category) {
                for price in std::iter::once(&mut section.price).chain(&mut section.type_prices) {
                    *price = self.price(*price);
                }
            }
        }
    }

    /// The terms as sentences.
    pub fn words(&self, language: Language, event: &EventView, held: Option<&OrderView>) -> Vec<String> {
        let c = CodeTexts::of(language);
        let time = |at: &String| event_time(language, Some(at), event.about.time_zone.as_deref());
        let terms = &self.terms;
        let discount = discount_words(language, terms.discount, &event.currency);
        let mut words: Vec<String> = discount.iter().map(|words| format!("{words}.")).collect();
        if !terms.categories.is_empty() {
            let names: Vec<&str> = terms.categories.iter().map(|it| event.label(it)).collect();
            words.push(fill(c.only, &[&names.join(", ")]));
        }
        if !terms.seats.is_empty() {
            words.push(fill(c.kept, &[&number(language, terms.seats.len() as u64)]));
        }
        let tickets = self.tickets_max(held);
        if tickets < event.max_per_buyer.into() {
            words.push(fill(c.each, &[&number(language, tickets)]));
        }
        if event.sale() == SaleState::Scheduled {
            words.extend(terms.opens_at.iter().map(|at| fill(c.early, &[&time(at)])));
        }
        words.extend(terms.ends_at.iter().map(|at| fill(c.until, &[&time(at)])));
        words
    }
}

/// The promo code of an order; empty if it has none.
pub fn code_of(order: &OrderView) -> &str {
    order.voucher.as_ref().map_or("", |used| &used.code)
}

/// The promo code of the visitor's order that has ended unpaid, as [`code_of`]; `None` without such an order.
async fn ended_code(visitor: &Visitor, headers: &HeaderMap, event: &str) -> Result<Option<String>, Refusal> {
    let ended = current_order::ended(visitor, headers, event).await?;
    Ok(ended.map(|(_, entries)| entries.code))
}

fn cookie_name(event: &str) -> String {
    format!("code-{event}")
}

/// The code that the visitor has typed before.
fn read(shop: &Shop, headers: &HeaderMap, event: &str) -> Option<String> {
    let cookie = shop.cookies().read(headers, &cookie_name(event))?;
    String::from_utf8(text::parse_hex(cookie.trim_end_matches(REMOVED))?).ok()
}

/// Makes the browser keep a code, or forget it if it is empty.
pub fn write(shop: &Shop, event: &str, code: &str, response: &mut Response) {
    write_cookie(shop, event, &text::hex(code.as_bytes()), response);
}

/// Keeps the browser's code out of changes to the order from which the buyer has removed a code.
pub fn mark_removed(shop: &Shop, headers: &HeaderMap, event: &str, response: &mut Response) {
    if let Some(code) = read(shop, headers, event) {
        let value = text::hex(code.as_bytes()) + REMOVED;
        write_cookie(shop, event, &value, response);
    }
}

fn write_cookie(shop: &Shop, event: &str, value: &str, response: &mut Response) {
    let lifetime_s = if value.is_empty() { 0 } else { LIFETIME_S };
    let cookie = shop.cookies().write(&cookie_name(event), value, lifetime_s);
    let cookie = cookie.map(|cookie| (header::SET_COOKIE, cookie));
    response.headers_mut().extend(cookie);
}

pub async fn show(visitor: &Visitor, Id(id): Id, Params(query): Params<CodeQuery>, headers: HeaderMap) -> PageResult {
    let event = visitor.caller().send(calls::event_show(&id)).await?;
    let language = visitor.language;
    let (t, c) = (PageTexts::of(language), CodeTexts::of(language));
    let mut page = CodePage {
        frame: visitor.frame(c.title),
        c,
        input: query.code.trim().to_owned(),
        error: None,
        good_for: Vec::new(),
        next: (format!("/e/{id}"), c.to_event),
        when: EventFacts::of(language, &event).when,
        event,
    };
    if page.input.is_empty() {
        return Ok(private_html(&page));
    }

    if page.input.len() > CODE_BYTES_MAX {
        page.error = Some(c.unknown);
        return Ok(invalid_form(&page));
    }
    match Offer::ask(visitor, &id, &page.input).await {
        Ok(offer) => {
            let held = current_order::held(visitor, &headers, &id).await?;
            if offer.is_used_up(held.as_ref()) {
                page.error = Some(c.used_up);
                return Ok(invalid_form(&page));
            }
            let is_early = offer.opens_early(&visitor.shop, &page.event);
            let is_open = page.event.sale() == SaleState::Open && !page.event.needs_admission();
            if is_open || is_early || offer.unlocks_tickets(&page.event) {
                page.next = (format!("/e/{id}/seats"), t.choose(&page.event));
            }
            page.good_for = offer.words(language, &page.event, held.as_ref());
            let mut response = private_html(&page);
            write(&visitor.shop, &id, &page.input, &mut response);
            if let Some(mut known) = CurrentOrder::read(&visitor.shop, &headers, &id) {
                known.outdated_code = match &held {
                    Some(order) => Some(code_of(order).to_owned()),
                    None => ended_code(visitor, &headers, &id).await?,
                };
                known.write(&visitor.shop, &id, &mut response);
            }
            Ok(response)
        }
        Err(refusal) => {
            page.error = c.refusal(refusal.code());
            match page.error {
                Some(_) => Ok(invalid_form(&page)),
                None => Err(refusal.into()),
            }
        }
    }
}
