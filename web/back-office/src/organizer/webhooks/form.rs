//! The form that creates or edits a webhook.

use api_types::client::calls;
use api_types::events::ListQuery;
use api_types::problem::Code;
use api_types::subscriptions::{NewSubscription, SignatureScheme, SubscriptionChange};
use askama::Template;
use axum::extract::Path;
use web::shop::format::event_time;
use web::shop::own_path::encode;
use web::shop::visitor::HOUSE_HEADER;
use web::shop::{Failure, Form, Frame, PageResult, Refusal, Visitor, invalid_form, private_html, redirect};

use super::PATH;
use super::fact_types::{self, TypeGroup};
use crate::organizer::form_key;
use crate::organizer::form_state::FormState;
use crate::organizer::houses;
use crate::texts::{OrganizerTexts, WebhookTexts};

/// The largest page of the API's list of events.
const EVENTS_MAX: usize = 500;

#[derive(Template)]
#[template(path = "organizer/webhooks/form.html")]
struct FormPage {
    frame: Frame,
    o: &'static OrganizerTexts,
    w: &'static WebhookTexts,
    is_new: bool,
    /// Of the stored webhook. A refused form has none, because the version is read again at saving.
    version: u64,
    /// Path of the page from which the form was opened.
    back: String,
    input: FormState,
    /// Ids and labels.
    events: Vec<(String, String)>,
    groups: Vec<TypeGroup>,
    /// A refusal that belongs to no field.
    error: &'static str,
    /// Idempotency key of the creation.
    key: String,
}

impl FormPage {
    /// `id` is `None` for a new webhook.
    async fn read(visitor: &Visitor, id: Option<&str>, input: FormState, types: &[&str]) -> Result<Self, Failure> {
        let w = WebhookTexts::of(visitor.language);
        Ok(Self {
            frame: visitor.frame(if id.is_some() { w.edit_title } else { w.add }),
            o: OrganizerTexts::of(visitor.language),
            w,
            is_new: id.is_none(),
            version: 0,
            back: id.map_or(PATH.to_owned(), |id| format!("{PATH}/{}", encode(id))),
            events: event_choices(visitor, input.get("event_id")).await?,
            key: form_key::of_input(visitor, &input),
            input,
            groups: fact_types::groups(visitor.language, types),
            error: "",
        })
    }
}

/// The events of the house. The chosen one is always among them, so that saving does not widen the filter.
async fn event_choices(visitor: &Visitor, chosen: &str) -> Result<Vec<(String, String)>, Failure> {
    let caller = visitor.person()?;
    let house = houses::own(caller).await?;
    let caller = caller.clone().with_header(HOUSE_HEADER, &house.house_id);
    let query = ListQuery {
        limit: Some(EVENTS_MAX),
        order: Some("start".to_owned()),
        ..ListQuery::default()
    };
    let list = caller.send(calls::own_events().query(&query));
    let all = WebhookTexts::of(visitor.language).all_events;
    let mut choices = vec![(String::new(), all.to_owned())];
    for event in list.await?.events {
        let (starts_at, zone) = (event.starts_at.as_deref(), event.time_zone.as_deref());
        let label = match event_time(visitor.language, starts_at, zone).as_str() {
            "" => event.name,
            when => format!("{}, {when}", event.name),
        };
        choices.push((event.event_id, label));
    }
    if !choices.iter().any(|(id, _)| id == chosen) {
        choices.push((chosen.to_owned(), chosen.to_owned()));
    }
    Ok(choices)
}

pub async fn show_new(visitor: &Visitor) -> PageResult {
    // Members without the right are refused before they fill in the form.
    let list = calls::subscriptions_list();
    visitor.person()?.send(list).await?;
    let mut input = FormState::default();
    input.set("key", form_key::of_url(visitor)?);
    let types = fact_types::effective(&[]);
    let page = FormPage::read(visitor, None, input, &types).await?;
    Ok(private_html(&page))
}

pub async fn show_edit(visitor: &Visitor, Path(id): Path<String>) -> PageResult {
    let caller = visitor.person()?;
    let webhook = caller.send(calls::subscription_show(&id)).await?;
    let mut input = FormState::default();
    input.set("url", webhook.url);
    input.set("description", webhook.description);
    input.set("event_id", webhook.event_id.unwrap_or_default());
    let types = fact_types::effective(&webhook.types);
    let mut page = FormPage::read(visitor, Some(&id), input, &types).await?;
    page.version = webhook.version;
    Ok(private_html(&page))
}

pub async fn create(visitor: &Visitor, form: Form) -> PageResult {
    let caller = visitor.person()?;
    let Some(types) = fact_types::filter(form.all("types")) else {
        return refused(visitor, None, &form, None).await;
    };
    let request = NewSubscription {
        url: form.get("url").trim().to_owned(),
        description: Some(form.get("description").trim().to_owned()),
        types: Some(types),
        event_id: Some(form.get("event_id").to_owned()),
        scheme: Some(match form.get("scheme") {
            "ed25519" => SignatureScheme::Ed25519,
            _ => SignatureScheme::Hmac,
        }),
    };
    let call = calls::subscription_create(&request).key(form.get("key"));
    match caller.send(call).await {
        Ok(webhook) => {
            let id = webhook.webhook_id;
            Ok(redirect(&format!("{PATH}/{id}?done=created")))
        }
        Err(refusal) => refused(visitor, None, &form, Some(refusal)).await,
    }
}

pub async fn save(visitor: &Visitor, form: Form, Path(id): Path<String>) -> PageResult {
    let caller = visitor.person()?;
    let Some(types) = fact_types::filter(form.all("types")) else {
        return refused(visitor, Some(&id), &form, None).await;
    };
    let change = SubscriptionChange {
        expected_version: form.expected_version(),
        url: Some(form.get("url").trim().to_owned()),
        description: Some(form.get("description").trim().to_owned()),
        types: Some(types),
        event_id: Some(form.get("event_id").to_owned()),
        enabled: None,
    };
    let call = calls::subscription_change(&id, &change);
    match caller.send(call).await {
        Ok(_) => Ok(redirect(&format!("{PATH}/{}?done=saved", encode(&id)))),
        Err(refusal) => refused(visitor, Some(&id), &form, Some(refusal)).await,
    }
}

/// Shows the form again with its input. `refusal` is `None` if no type was selected, which the API would take for the
/// default types.
async fn refused(visitor: &Visitor, id: Option<&str>, form: &Form, refusal: Option<Refusal>) -> PageResult {
    let types: Vec<&str> = form.all("types").collect();
    let mut page = FormPage::read(visitor, id, FormState::of(form), &types).await?;
    let w = page.w;
    match refusal {
        None => page.input.refuse("types", w.types_missing),
        Some(refusal) => match (refusal.code(), refusal.text("field")) {
            (Some(Code::FIELD_INVALID), Some("url")) => page.input.refuse("url", w.url_invalid),
            (Some(Code::FIELD_INVALID), Some("description")) => {
                page.input.refuse("description", w.description_invalid);
            }
            (Some(Code::FIELD_INVALID), Some(field)) if field.starts_with("types") => {
                page.input.refuse("types", w.types_missing);
            }
            (Some(Code::EVENT_UNKNOWN), _) => {
                page.input.refuse("event_id", w.event_unknown);
            }
            (Some(Code::WEBHOOKS_MAX), _) => page.error = w.too_many,
            _ => {
                let (field, why) = form_key::explain(visitor, &refusal).ok_or(refusal)?;
                page.input.refuse(field, why);
                page.key = form_key::of_input(visitor, &page.input);
            }
        },
    }
    Ok(invalid_form(&page))
}
