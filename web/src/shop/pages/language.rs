//! `POST /language`: remembers the visitor's language, in a cookie for pages and in the account for emails.

use api_types::accounts::ProfileChange;
use api_types::client::calls;
use axum::Extension;
use axum::extract::State;
use axum::response::Response;
use http::{HeaderMap, header};

use super::offers::own_profile;
use crate::shop::Shop;
use crate::shop::own_path::own_path;
use crate::shop::render::redirect;
use crate::shop::texts::Language;
use crate::shop::visitor::language::{COOKIE, in_region};
use crate::shop::visitor::{Failure, Form, Visitor};

const YEAR_S: u64 = 365 * 86_400;

pub async fn choose(
    State(shop): State<Shop>,
    Extension(visitor): Extension<Visitor>,
    Extension(form): Extension<Form>,
    headers: HeaderMap,
) -> Result<Response, Failure> {
    let language = Language::parse(form.get("language")).ok_or(Failure::BadForm)?;
    if visitor.is_signed_in() && own_profile(&shop, visitor.caller()).await?.is_some() {
        let change = ProfileChange {
            name: None,
            language: Some(in_region(&shop, language, &headers)),
            news_consent: None,
        };
        shop.api
            .send(visitor.caller(), calls::me_change(&change))
            .await?;
    }
    let mut response = redirect(own_path(form.get("return_to")));
    let cookie = shop.cookies().write(COOKIE, language.code(), YEAR_S);
    if let Some(cookie) = cookie {
        response.headers_mut().append(header::SET_COOKIE, cookie);
    }
    Ok(response)
}
