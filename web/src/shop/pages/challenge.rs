//! The page that lets a visitor's browser solve a challenge of the API, or a service recognize the visitor, and then
//! sends the visitor's form again. Without scripts the visitor waits a minute instead.

use api_types::problem::Code;
use askama::Template;
use axum::response::Response;
use base::config::human_check::Widget;
use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use catalogue::text;
use locale::Message;
use sale::queue::{CHALLENGE_HEADER, human_check};
use serde_json::{Value, json};

use crate::shop::event_facts::EventFacts;
use crate::shop::visitor::ProviderOrigins;
use crate::shop::{Caller, Form, Frame, Refusal, Shop, Visitor, private_html};

/// Texts of the page.
pub struct Why {
    /// The event whose waiting room is being joined.
    pub event: Option<EventFacts>,
    pub title: &'static str,
    pub solving: &'static str,
    /// Above the check of a service that recognizes people.
    pub show_person: &'static str,
    /// Names the time from which the button works.
    pub later: Message<1>,
}

#[derive(Template)]
#[template(path = "shop/challenge.html")]
struct ChallengePage<'a> {
    frame: Frame,
    why: Why,
    /// Names and values of the form that is sent again.
    fields: &'a [(&'static str, &'a str)],
    /// JSON, for the script.
    challenge: String,
    /// The answer that the form sends from `wait_until` on if nothing solves the challenge.
    waited: String,
    wait_until: String,
    wait_until_ms: u64,
    /// Of the service that recognizes people, which counts instead of the challenge.
    widget: Option<Widget>,
}

fn widget(shop: &Shop) -> Option<&Widget> {
    let service = shop.state.config.human_check.as_ref()?;
    Some(service.widget())
}

/// The caller with what the page's form has answered.
pub fn with_answer(shop: &Shop, caller: &Caller, form: &Form) -> Caller {
    let answer = form.get(CHALLENGE_HEADER);
    let caller = caller.clone().with_header(CHALLENGE_HEADER, answer);
    match widget(shop) {
        Some(widget) => caller.with_header(human_check::HEADER, form.get(&widget.field())),
        None => caller,
    }
}

pub fn is_demanded(refusal: &Refusal) -> bool {
    refusal.is_any(&[Code::CHALLENGE_REQUIRED, Code::CHALLENGE_INVALID])
}

pub fn page(visitor: &Visitor, refusal: &Refusal, why: Why, fields: &[(&'static str, &str)]) -> Response {
    let challenge = refusal.members.get("challenge").cloned();
    let challenge = challenge.unwrap_or_default();
    let wait_until = refusal.members.get("wait_until").and_then(Value::as_str);
    let wait_until = wait_until.unwrap_or_default().to_owned();
    let waited = json!({ "challenge": &challenge }).to_string();
    let widget = widget(&visitor.shop).cloned();
    let origins = widget.as_ref().map(|widget| widget.origins.clone());
    let mut response = private_html(&ChallengePage {
        frame: visitor.frame(why.title).with_script("challenge.js"),
        why,
        fields,
        challenge: challenge.to_string(),
        waited: STANDARD.encode(waited),
        wait_until_ms: text::parse_time(&wait_until).map_or(0, |at| at.0),
        wait_until,
        widget,
    });
    if let Some(origins) = origins {
        response.extensions_mut().insert(ProviderOrigins(origins));
    }
    response
}
