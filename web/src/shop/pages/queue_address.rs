//! The waiting room's visitors who have joined with an email address and not signed in yet (ADR 0132).
//!
//! The cluster stores only a hash of the address. The browser keeps the address itself in a cookie, and sends it to
//! `/signin` when the turn is near.

use api_types::client::calls;
use api_types::problem::Code;
use api_types::queue::{QueueState, UnverifiedJoin};
use axum::response::Response;
use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use http::{HeaderMap, header};
use people::address::Address;

use super::signin::{self, wrong_address};
use super::{challenge, queue, queue_phase, room};
use crate::shop::texts::problem_text;
use crate::shop::{Failure, Form, PageResult, Shop, Visitor, redirect};
use crate::texts::AccountTexts;

/// As long as a session. People join long before the opening, and after the draw a second join does not show their
/// position.
const LIFETIME_S: u64 = 30 * 86_400;

pub(super) struct Unverified {
    pub token: String,
    pub address: Address,
}

fn cookie_name(event: &str) -> String {
    format!("unverified-{event}")
}

impl Unverified {
    pub fn read(shop: &Shop, headers: &HeaderMap, event: &str) -> Option<Self> {
        let cookie = shop.cookies().read(headers, &cookie_name(event))?;
        let (token, address) = cookie.split_once('.')?;
        let address = String::from_utf8(URL_SAFE_NO_PAD.decode(address).ok()?).ok()?;
        Some(Self {
            token: token.to_owned(),
            address: Address::typed(&address).ok()?,
        })
    }

    pub fn remove(shop: &Shop, event: &str, response: &mut Response) {
        let removed = shop.cookies().write(&cookie_name(event), "", 0);
        let headers = response.headers_mut();
        headers.extend(removed.map(|cookie| (header::SET_COOKIE, cookie)));
    }

    /// Whether the visitor has signed in with this address.
    pub async fn is_of(&self, visitor: &Visitor) -> Result<bool, Failure> {
        if !visitor.is_signed_in() {
            return Ok(false);
        }
        let person = visitor.caller().send(calls::me_show()).await?;
        Ok(self.has_address(&person.email))
    }

    fn has_address(&self, email: &str) -> bool {
        Address::typed(email).is_ok_and(|it| it.canonical() == self.address.canonical())
    }
}

/// Joins with the address in the form, unless this browser has a position for it: after the draw, a new one would be at
/// the end.
pub(super) async fn join(visitor: &Visitor, form: &Form, event: &str, headers: &HeaderMap) -> PageResult {
    let email = form.get("email").trim();
    let known = Unverified::read(&visitor.shop, headers, event);
    if let Some(known) = known.filter(|known| known.has_address(email)) {
        let position = room::position(visitor, &known.token).await?;
        if position.is_some_and(|position| position.state() != QueueState::Lapsed) {
            return Ok(to_waiting_room(&visitor.shop, event, &known.token, email));
        }
    }
    let request = UnverifiedJoin {
        event_id: event.to_owned(),
        email: email.to_owned(),
    };
    let caller = challenge::with_answer(&visitor.shop, visitor.caller(), form);
    let needs_sign_in = [Code::FORBIDDEN, Code::CLIENT_LIMIT_EXCEEDED, Code::QUEUE_FULL];
    let joined = match caller.send(calls::queue_join_unverified(&request)).await {
        Err(refusal) if challenge::is_demanded(&refusal) => {
            return queue::challenge_page(visitor, &refusal, event, &[("email", email)]).await;
        }
        Err(refusal) if refusal.is(Code::FIELD_INVALID) => {
            let message = wrong_address(visitor.language, email);
            return queue::refused_address(visitor, event, email, message).await;
        }
        Err(refusal) if refusal.is(Code::MAILBOX_JOINED) => {
            let message = problem_text(visitor.language, Code::MAILBOX_JOINED);
            return queue::refused_address(visitor, event, email, message).await;
        }
        Err(refusal) if refusal.is_any(&needs_sign_in) => {
            let back = queue_phase::join_path(event);
            let why = AccountTexts::of(visitor.language).sign_in_to_join;
            return Ok(signin::address_page_with(visitor, &back, email, why, None).await);
        }
        joined => joined?,
    };
    Ok(to_waiting_room(&visitor.shop, event, &joined.queue_token, email))
}

fn to_waiting_room(shop: &Shop, event: &str, token: &str, email: &str) -> Response {
    let value = format!("{token}.{}", URL_SAFE_NO_PAD.encode(email));
    let cookies = shop.cookies();
    let cookie = cookies.write(&cookie_name(event), &value, LIFETIME_S);
    let mut response = redirect(&format!("/e/{event}/queue?joined=1"));
    let headers = response.headers_mut();
    headers.extend(cookie.map(|cookie| (header::SET_COOKIE, cookie)));
    response
}
