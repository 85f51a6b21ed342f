//! One webhook: its state and settings, the test message, the replay and the delivery log.

use std::time::Duration;

use api_types::client::calls;
use api_types::problem::Code;
use api_types::subscriptions::{
    DeliveryAttempt, DeliveryOutcome, ReplayRequest, ResendRequest, SignatureScheme, SubscriptionChange,
};
use askama::Template;
use axum::extract::Path;
use catalogue::text;
use locale::format::fill;
use serde::Deserialize;
use web::shop::own_path::encode;
use web::shop::visitor::HOUSE_HEADER;
use web::shop::{
    Caller, Failure, Form, Frame, PageResult, Params, Refusal, Shop, Visitor, invalid_form, private_html, redirect,
};

use super::deliveries::{self, Delivery};
use super::summary::{HouseZone, Summary};
use super::{PATH, fact_types};
use crate::organizer::form_state::FormState;
use crate::organizer::times;
use crate::texts::{OrganizerTexts, WebhookTexts};

/// A test or a resend waits this long for its result. After that the page offers a link that loads it.
const RESULT_POLLS: u32 = 12;
const RESULT_POLL_INTERVAL: Duration = Duration::from_millis(250);

#[derive(Template)]
#[template(path = "organizer/webhooks/detail.html")]
struct DetailPage {
    frame: Frame,
    o: &'static OrganizerTexts,
    w: &'static WebhookTexts,
    summary: Summary,
    is_enabled: bool,
    /// Id of the message that holds up the others.
    failing: Option<String>,
    /// Name of the event in the filter.
    event: String,
    types: String,
    scheme: &'static str,
    /// Empty if no member has set it up.
    admin: String,
    show_key: &'static str,
    zone: HouseZone,
    deliveries: Vec<Delivery>,
    input: FormState,
    notice: Option<Notice>,
    /// Idempotency key of the page's forms.
    key: String,
}

/// The result of the visitor's last action.
enum Notice {
    Done(String),
    Failed(String),
    /// A message has not been attempted yet.
    Pending,
}

#[derive(Default, Deserialize)]
#[serde(default)]
pub struct DetailQuery {
    done: String,
    /// Id of a message whose result is awaited.
    message: String,
    /// Time of that message's previous attempt; empty if it had none.
    after: String,
}

impl DetailQuery {
    /// The awaited attempt, in a log that has the newest first.
    fn attempt<'a>(&self, log: &'a [DeliveryAttempt]) -> Option<&'a DeliveryAttempt> {
        let newest = log.iter().find(|line| line.message_id == self.message);
        newest.filter(|line| line.at != self.after)
    }

    fn notice(&self, w: &WebhookTexts, log: &[DeliveryAttempt]) -> Option<Notice> {
        if !self.message.is_empty() {
            return Some(self.attempt(log).map_or(Notice::Pending, |attempt| {
                let words = deliveries::result(w, attempt);
                match attempt.outcome {
                    DeliveryOutcome::Delivered => Notice::Done(words),
                    _ => Notice::Failed(words),
                }
            }));
        }
        let words = match self.done.as_str() {
            "created" => w.created,
            "saved" => w.saved,
            "enable" => w.was_enabled,
            "disable" => w.was_disabled,
            "replay" => w.replay_started,
            "skip" => w.skipped,
            _ => return None,
        };
        Some(Notice::Done(words.to_owned()))
    }
}

impl DetailPage {
    async fn read(visitor: &Visitor, id: &str, query: &DetailQuery) -> Result<Self, Failure> {
        let (caller, language) = (visitor.person()?, visitor.language);
        let w = WebhookTexts::of(language);
        let webhook = caller.send(calls::subscription_show(id)).await?;
        let log = read_log(caller, id).await?;
        let zone = HouseZone::read(caller).await?;
        let event = match &webhook.event_id {
            None => w.all_events.to_owned(),
            Some(event) => match caller.send(calls::event_show(event)).await {
                Ok(event) => event.name,
                Err(refusal) if refusal.is(Code::EVENT_UNKNOWN) => w.deleted_event.to_owned(),
                Err(refusal) => return Err(refusal.into()),
            },
        };
        let admin = match &webhook.set_up_by {
            Some(member) => member_name(caller, w, &webhook.house_id, member).await?,
            None => String::new(),
        };
        let (scheme, show_key) = match webhook.scheme {
            SignatureScheme::Hmac => (w.hmac, w.show_secret),
            SignatureScheme::Ed25519 => (w.ed25519, w.show_public_key),
        };
        let deliveries = log.iter().map(|line| Delivery::new(w, &zone, line));
        let deliveries = deliveries.collect();
        Ok(Self {
            frame: visitor.frame(w.webhook),
            o: OrganizerTexts::of(language),
            w,
            summary: Summary::read(caller, language, &zone, &webhook).await,
            is_enabled: webhook.enabled,
            failing: webhook.failing_message_id.clone(),
            event,
            types: fact_types::effective(&webhook.types).join(", "),
            scheme,
            admin,
            show_key,
            zone,
            deliveries,
            input: FormState::default(),
            notice: query.notice(w, &log),
            key: visitor.shop.new_key(),
        })
    }

    fn zone_hint(&self) -> String {
        fill(self.w.in_zone, &[self.zone.name()])
    }
}

pub async fn show(visitor: &Visitor, Path(id): Path<String>, Params(query): Params<DetailQuery>) -> PageResult {
    let page = DetailPage::read(visitor, &id, &query).await?;
    Ok(private_html(&page))
}

pub async fn act(visitor: &Visitor, form: Form, Path(id): Path<String>) -> PageResult {
    let caller = visitor.person()?;
    let action = form.get("action");
    let done = format!("done={action}");
    let outcome = match action {
        "enable" | "disable" => {
            let change = SubscriptionChange {
                enabled: Some(action == "enable"),
                ..SubscriptionChange::default()
            };
            let call = calls::subscription_change(&id, &change);
            caller.send(call).await.map(|_| done)
        }
        "skip" => {
            let request = ReplayRequest {
                skip: Some(form.get("failing").to_owned()),
                ..ReplayRequest::default()
            };
            let call = calls::subscription_replay(&id, &request);
            caller.send(call).await.map(|_| done)
        }
        "test" => send_test(caller, &id, &form).await,
        "resend" => resend(caller, &id, &form).await,
        "replay" => replay(&visitor.shop, caller, &id, &form).await.map(|()| done),
        _ => return Err(Failure::BadForm),
    };
    let refusal = match outcome {
        Ok(query) => return Ok(redirect(&format!("{PATH}/{}?{query}", encode(&id)))),
        Err(refusal) => refusal,
    };
    let mut page = DetailPage::read(visitor, &id, &DetailQuery::default()).await?;
    let w = page.w;
    page.input = FormState::of(&form);
    match (action, refusal.code()) {
        ("replay", Some(Code::FIELD_INVALID)) => page.input.refuse("since", w.since_invalid),
        ("resend", Some(Code::FIELD_INVALID)) => {
            page.notice = Some(Notice::Failed(w.fact_unavailable.to_owned()));
        }
        ("skip", Some(Code::WEBHOOK_CHANGED | Code::FIELD_INVALID)) => {
            page.notice = Some(Notice::Failed(w.not_skipped.to_owned()));
        }
        (_, Some(Code::WEBHOOK_MESSAGES_MAX)) => {
            page.notice = Some(Notice::Failed(w.queue_full.to_owned()));
        }
        (_, Some(Code::WEBHOOK_CHANGED)) => page.notice = Some(Notice::Failed(w.conflict.to_owned())),
        _ => return Err(refusal.into()),
    }
    Ok(invalid_form(&page))
}

async fn member_name(caller: &Caller, w: &WebhookTexts, house: &str, id: &str) -> Result<String, Refusal> {
    let call = calls::members_list().header(HOUSE_HEADER, house);
    let mut members = caller.send(call).await?.members.into_iter();
    Ok(match members.find(|member| member.member_id == id) {
        Some(member) => member.email.or(member.name).unwrap_or_default(),
        None => w.former_member.to_owned(),
    })
}

async fn read_log(caller: &Caller, id: &str) -> Result<Vec<DeliveryAttempt>, Refusal> {
    let log = caller.send(calls::subscription_deliveries(id));
    Ok(log.await?.deliveries)
}

async fn send_test(caller: &Caller, id: &str, form: &Form) -> Result<String, Refusal> {
    let call = calls::subscription_test(id).key(form.get("key"));
    let awaited = DetailQuery {
        message: caller.send(call).await?.message_id,
        ..DetailQuery::default()
    };
    Ok(await_attempt(caller, id, &awaited).await)
}

async fn resend(caller: &Caller, id: &str, form: &Form) -> Result<String, Refusal> {
    let request = ResendRequest {
        message_id: form.get("message").to_owned(),
    };
    let mut log = read_log(caller, id).await?.into_iter();
    let previous = log.find(|line| line.message_id == request.message_id);
    let call = calls::subscription_resend(id, &request);
    let awaited = DetailQuery {
        message: caller.send(call).await?.message_id,
        after: previous.map(|line| line.at).unwrap_or_default(),
        ..DetailQuery::default()
    };
    Ok(await_attempt(caller, id, &awaited).await)
}

/// Waits briefly for an attempt, and returns the query of the page that shows it.
async fn await_attempt(caller: &Caller, id: &str, awaited: &DetailQuery) -> String {
    for _ in 0..RESULT_POLLS {
        tokio::time::sleep(RESULT_POLL_INTERVAL).await;
        // The message is queued, so a refusal must not repeat the form. The next page reads the log again, and reports
        // it.
        let log = read_log(caller, id).await;
        if !log.is_ok_and(|log| awaited.attempt(&log).is_none()) {
            break;
        }
    }
    let (message, after) = (encode(&awaited.message), encode(&awaited.after));
    format!("message={message}&after={after}")
}

async fn replay(shop: &Shop, caller: &Caller, id: &str, form: &Form) -> Result<(), Refusal> {
    let zone = HouseZone::named(form.get("zone"));
    // A mistyped year in the future would skip all waiting facts.
    let since = times::from_field(form.get("since"), &zone.0).filter(|since| *since <= shop.now());
    let since = since.ok_or(Code::FIELD_INVALID)?;
    let request = ReplayRequest {
        since: Some(text::time(since)),
        ..ReplayRequest::default()
    };
    // The back button shows the form with its key again, and another time is another replay.
    let key = format!("{}-{}", form.get("key"), since.0);
    let call = calls::subscription_replay(id, &request).key(&key);
    caller.send(call).await.map(drop)
}
