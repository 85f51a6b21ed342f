//! Deletion of a webhook, after a confirmation.

use api_types::client::calls;
use api_types::problem::Code;
use api_types::subscriptions::SubscriptionView;
use askama::Template;
use axum::extract::Path;
use web::shop::{Frame, PageResult, Visitor, private_html, redirect};

use super::PATH;
use crate::texts::{OrganizerTexts, WebhookTexts};

#[derive(Template)]
#[template(path = "organizer/webhooks/delete.html")]
struct DeletePage {
    frame: Frame,
    o: &'static OrganizerTexts,
    w: &'static WebhookTexts,
    webhook: SubscriptionView,
}

pub async fn show(visitor: &Visitor, Path(id): Path<String>) -> PageResult {
    let caller = visitor.person()?;
    let webhook = caller.send(calls::subscription_show(&id)).await?;
    let w = WebhookTexts::of(visitor.language);
    Ok(private_html(&DeletePage {
        frame: visitor.frame(w.delete_question),
        o: OrganizerTexts::of(visitor.language),
        w,
        webhook,
    }))
}

pub async fn confirm(visitor: &Visitor, Path(id): Path<String>) -> PageResult {
    let caller = visitor.person()?;
    match caller.send(calls::subscription_delete(&id)).await {
        Ok(()) => Ok(redirect(&format!("{PATH}?deleted=true"))),
        // The form was sent twice, or a colleague was faster.
        Err(refusal) if refusal.is(Code::WEBHOOK_UNKNOWN) => Ok(redirect(PATH)),
        Err(refusal) => Err(refusal.into()),
    }
}
