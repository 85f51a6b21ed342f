//! `/unsubscribe/{token}`: the link in a house's newsletter, and in the emails with its settlements.
//!
//! GET only asks, because mail scanners open every link. Any POST revokes the consent and is answered without a
//! redirect, so the address also serves one-click unsubscription (RFC 8058). The visitor's middleware exempts it from
//! the check of the form's origin.

use api_types::client::calls;
use api_types::news::UnsubscribeView;
use api_types::problem::Code;
use askama::Template;
use axum::extract::Path;

use crate::shop::texts::fill;
use crate::shop::{Failure, Frame, PageResult, Refusal, Visitor, private_html};
use crate::texts::ConsentTexts;

#[derive(Template)]
#[template(path = "shop/unsubscribe.html")]
struct UnsubscribePage {
    frame: Frame,
    c: &'static ConsentTexts,
    lead: String,
    is_subscribed: bool,
}

pub async fn show(visitor: &Visitor, Path(token): Path<String>) -> PageResult {
    let call = calls::unsubscribe_show(&token);
    page(visitor, visitor.caller().send(call).await)
}

pub async fn act(visitor: &Visitor, Path(token): Path<String>) -> PageResult {
    let call = calls::unsubscribe(&token);
    page(visitor, visitor.caller().send(call).await)
}

fn page(visitor: &Visitor, answer: Result<UnsubscribeView, Refusal>) -> PageResult {
    let view = match answer {
        Err(refusal) if refusal.is(Code::PERSON_UNKNOWN) => return Err(Failure::NotFound),
        answer => answer?,
    };
    let c = ConsentTexts::of(visitor.language);
    let (title, lead) = match (view.is_settlement, view.subscribed) {
        (false, true) => (c.unsubscribe, c.question),
        (false, false) => (c.unsubscribed, c.withdrawn),
        (true, true) => (c.unsubscribe, c.settlements_question),
        (true, false) => (c.settlements_stopped, c.settlements_removed),
    };
    Ok(private_html(&UnsubscribePage {
        frame: visitor.frame(title),
        c,
        lead: fill(lead, &[&view.house_name]),
        is_subscribed: view.subscribed,
    }))
}
