//! `POST /language`: remembers the visitor's language, in a cookie for pages and in the account for emails. At a
//! house's domain the account stays as it is.

use api_types::accounts::ProfileChange;
use api_types::client::calls;
use http::{HeaderMap, header};

use super::offers::own_profile;
use crate::shop::own_path::own_path;
use crate::shop::visitor::language::{COOKIE, in_region};
use crate::shop::{Failure, Form, Language, PageResult, Visitor, redirect};

const YEAR_S: u64 = 365 * 86_400;

pub async fn choose(visitor: &Visitor, form: Form, headers: HeaderMap) -> PageResult {
    let language = Language::parse(form.get("language")).ok_or(Failure::BadForm)?;
    let may_change = visitor.is_signed_in() && visitor.shop.domain.is_none();
    if may_change && own_profile(visitor.caller()).await?.is_some() {
        let change = ProfileChange {
            name: None,
            language: Some(in_region(language, &headers)),
            news_consent: None,
        };
        visitor.caller().send(calls::me_change(&change)).await?;
    }
    let mut response = redirect(own_path(form.get("return_to")));
    let cookie = visitor.shop.cookies().write(COOKIE, language.code(), YEAR_S);
    if let Some(cookie) = cookie {
        response.headers_mut().append(header::SET_COOKIE, cookie);
    }
    Ok(response)
}
