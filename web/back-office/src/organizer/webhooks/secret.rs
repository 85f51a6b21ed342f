//! The secret or public key of a webhook, and its rotation. No other page contains it.

use api_types::client::calls;
use api_types::subscriptions::{SignatureScheme, SubscriptionView};
use askama::Template;
use axum::extract::Path;
use locale::format::fill;
use serde::Deserialize;
use web::shop::own_path::encode;
use web::shop::{Form, Frame, PageResult, Params, Visitor, private_html, redirect};

use super::PATH;
use super::summary::HouseZone;
use crate::texts::{OrganizerTexts, WebhookTexts};

#[derive(Template)]
#[template(path = "organizer/webhooks/secret.html")]
struct SecretPage {
    frame: Frame,
    o: &'static OrganizerTexts,
    w: &'static WebhookTexts,
    webhook: SubscriptionView,
    title: &'static str,
    explanation: &'static str,
    rotate: &'static str,
    secret: String,
    /// Until when the previous key signs too.
    overlap: Option<String>,
    was_rotated: bool,
    /// Idempotency key of the rotation.
    key: String,
}

#[derive(Default, Deserialize)]
#[serde(default)]
pub struct SecretQuery {
    rotated: bool,
}

pub async fn show(visitor: &Visitor, Path(id): Path<String>, Params(query): Params<SecretQuery>) -> PageResult {
    let caller = visitor.person()?;
    let webhook = caller.send(calls::subscription_show(&id)).await?;
    let secret = caller.send(calls::subscription_secret(&id));
    let secret = secret.await?;
    let zone = HouseZone::read(caller).await?;
    let w = WebhookTexts::of(visitor.language);
    let (title, explanation, rotate) = match secret.scheme {
        SignatureScheme::Hmac => (w.secret, w.secret_more, w.rotate_secret),
        SignatureScheme::Ed25519 => (w.public_key, w.public_key_more, w.rotate_key),
    };
    let expires_at = secret.previous_secret_expires_at;
    Ok(private_html(&SecretPage {
        frame: visitor.frame(title).with_script("copy.js"),
        o: OrganizerTexts::of(visitor.language),
        w,
        webhook,
        title,
        explanation,
        rotate,
        secret: secret.key,
        overlap: expires_at.map(|at| fill(w.overlap, &[&zone.format(&at)])),
        was_rotated: query.rotated,
        key: visitor.shop.new_key(),
    }))
}

pub async fn rotate(visitor: &Visitor, form: Form, Path(id): Path<String>) -> PageResult {
    let call = calls::subscription_rotate(&id).key(form.get("key"));
    visitor.person()?.send(call).await?;
    let id = encode(&id);
    Ok(redirect(&format!("{PATH}/{id}/secret?rotated=true")))
}
