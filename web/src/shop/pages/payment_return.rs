//! The return from a payment provider to a house's domain (ADR 0141).
//!
//! Providers always send buyers to the operator's domain, because every node must repeat a call with the same
//! parameters. That page leads on to the house's domain, unless a cookie shows that the payment began at the
//! operator's.

use axum::response::Response;
use catalogue::text;
use http::{HeaderMap, header};
use sale::orders::find::read_local;

use crate::shop::{Failure, Shop, Visitor, redirect};

const COOKIE: &str = "paying";
const COOKIE_LIFETIME_S: u64 = 86_400;

fn may_lead_on(shop: &Shop) -> bool {
    shop.domain.is_none() && !shop.state.config.shop.domains.is_empty()
}

/// Records in the page that leads to the provider that the buyer has left from this domain.
pub fn begun(shop: &Shop, order_id: &str, mut response: Response) -> Response {
    if may_lead_on(shop)
        && let Some(cookie) = shop.cookies().write(COOKIE, order_id, COOKIE_LIFETIME_S)
    {
        response.headers_mut().append(header::SET_COOKIE, cookie);
    }
    response
}

/// The redirect to the same page at the house's domain; `None` if the buyer stays.
pub fn onward(visitor: &Visitor, order_id: &str, headers: &HeaderMap) -> Result<Option<Response>, Failure> {
    let shop = &visitor.shop;
    let stays = !may_lead_on(shop) || shop.cookies().read(headers, COOKIE) == Some(order_id);
    let Some(order) = text::parse_order(order_id).filter(|_| !stays) else {
        return Ok(None);
    };
    let router = shop.state.backend.router();
    if !router.is_some_and(|router| router.contains(order.home())) {
        return Ok(None);
    }
    let found = read_local(&shop.state, order);
    let (found, _) = found.map_err(|problem| Failure::Refused(problem.code().into()))?;
    let house = found.and_then(|found| shop.state.organizer_of(found.event()));
    let domain = house.and_then(|house| shop.state.config.shop.domains.of_house(house));
    Ok(domain.map(|domain| redirect(&format!("{}{}", domain.url, visitor.path))))
}

/// The address at which a buyer confirms a payment. If that is a page of the shop, the buyer stays at the house's
/// domain.
pub fn confirmation_url<'a>(shop: &Shop, url: &'a str) -> &'a str {
    let operator = shop.state.config.shop.public_url.as_deref();
    let path = operator.and_then(|operator| url.strip_prefix(operator));
    path.filter(|path| shop.domain.is_some() && path.starts_with("/o/"))
        .unwrap_or(url)
}
