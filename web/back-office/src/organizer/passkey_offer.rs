//! The offer of a passkey on the home page of an admin who has none. Until then, their mailbox is enough to change the
//! bank account.

use api_types::client::calls;
use api_types::houses::HouseView;
use askama::Template;
use axum::response::Response;
use http::{HeaderMap, header};
use serde_json::json;
use web::shop::pages::account::add_passkey;
use web::shop::{Form, PageResult, Visitor, redirect};

use super::houses::may;
use crate::texts::HomeTexts;

/// The cookie of a browser in which the offer was declined.
const DECLINED: &str = "no_passkey";
const DECLINED_S: u64 = 90 * 86_400;

#[derive(Template)]
#[template(path = "organizer/home/passkey_offer.html")]
pub struct PasskeyOffer {
    s: &'static HomeTexts,
    /// For the new passkey, as JSON.
    options: String,
}

impl PasskeyOffer {
    pub async fn read(visitor: &Visitor, headers: &HeaderMap, house: &HouseView) -> Option<Self> {
        if !may(house, "house") || visitor.shop.cookies().read(headers, DECLINED).is_some() {
            return None;
        }
        // This is refused if the shop's address has no host name.
        let options = visitor.caller().send(calls::passkey_add_options()).await;
        let options = options.ok().filter(|options| options.known.is_empty())?;
        Some(Self {
            s: HomeTexts::of(visitor.language),
            options: json!(options).to_string(),
        })
    }
}

/// The organizer's session adds it, so that this session continues and the others end.
pub async fn accept(visitor: &Visitor, form: &Form) -> PageResult {
    add_passkey(visitor.person()?, form).await?;
    Ok(redirect("/organizer?passkey=true"))
}

pub fn decline(visitor: &Visitor) -> Response {
    let mut response = redirect("/organizer");
    if let Some(cookie) = visitor.shop.cookies().write(DECLINED, "1", DECLINED_S) {
        response.headers_mut().append(header::SET_COOKIE, cookie);
    }
    response
}
