//! Creating, reading, changing and deleting the subscriptions of a house. All of it needs the right `house`.

use std::sync::Arc;

use api_types::problem::Problem;
use api_types::subscriptions::{
    DeliveryLog, NewSubscription, SignatureScheme, SubscriptionChange, SubscriptionList, SubscriptionSecret,
    SubscriptionView,
};
use base::auth::{AuditContext, ChosenHouse, Task};
use base::identity::Caller;
use base::input::id_of_key;
use base::{Context, rejections};
use bytes::Bytes;
use catalogue::backend::SYSTEM;
use catalogue::subscriptions::{self, ReceiverUrl, Scheme, Settings, State, Subscription, SubscriptionId};
use catalogue::{CatalogueCommand, CatalogueRejection, text};
use people::HouseId;

use super::receiver;
use super::settings::apply_change;
use super::view::{attempt_view, position_of, secret_view, subscription_view};
use crate::admin_mail::{SensitiveChange, announce};
use crate::feed::Cursor;

pub async fn list(context: &Context, caller: Caller, chosen: ChosenHouse) -> Result<SubscriptionList, Problem> {
    catch_up(context).await?;
    let house = context.rights(&caller).house(chosen, Task::House)?;
    let all = context.backend.subscriptions().into_values();
    let mut own: Vec<_> = all.filter(|one| one.house == house).collect();
    own.sort_by_key(|one| one.created_at);
    let webhooks = own.iter().map(|one| subscription_view(context, one));
    Ok(SubscriptionList {
        webhooks: webhooks.collect::<Result<_, _>>()?,
    })
}

/// The subscription gets the facts that this node has not applied yet.
pub async fn create(
    context: &Context,
    caller: Caller,
    chosen: ChosenHouse,
    audit: AuditContext,
    key: Option<String>,
    request: NewSubscription,
) -> Result<SubscriptionView, Problem> {
    catch_up(context).await?;
    let house = context.rights(&caller).house(chosen, Task::House)?;
    let mut settings = Settings {
        url: ReceiverUrl(String::new()),
        sealed_url: Bytes::new(),
        admin: None,
        key: None,
        description: String::new(),
        types: Vec::new(),
        event: None,
        state: State::Enabled,
    };
    let change = SubscriptionChange {
        expected_version: None,
        url: Some(request.url),
        description: request.description,
        types: request.types,
        event_id: request.event_id,
        enabled: None,
    };
    apply_change(context, &caller, house, change, &mut settings)?;
    let id = SubscriptionId(request_id(context, "webhook", house.0, key));
    if context.backend.subscription(id).is_none() {
        announce_receiver(context, &caller, house, id, &settings).await?;
    }
    let new = subscriptions::NewSubscription {
        id,
        house,
        at: context.backend.now(),
        scheme: match request.scheme.unwrap_or_default() {
            SignatureScheme::Hmac => Scheme::Hmac,
            SignatureScheme::Ed25519 => Scheme::Ed25519,
        },
        generation: context.random_id(),
        settings,
        position: position_of(&Cursor::newest(context)),
    };
    let entry = audit.entry(context, "webhook.create", about(id, house.0));
    commit(context, entry, CatalogueCommand::CreateSubscription(Box::new(new))).await?;
    subscription_view(context, &*current(context, id).await?)
}

pub async fn show(context: &Context, caller: Caller, id: &str) -> Result<SubscriptionView, Problem> {
    subscription_view(context, &*find(context, &caller, id).await?)
}

pub async fn change(
    context: &Context,
    caller: Caller,
    audit: AuditContext,
    id: &str,
    request: SubscriptionChange,
) -> Result<SubscriptionView, Problem> {
    let known = find(context, &caller, id).await?;
    base::versions::require(request.expected_version, known.revision)?;
    let mut settings = known.settings.clone();
    if receiver::has_lost_its_admin(context, &known) {
        // It is shown as disabled, and stays so until an admin enables it and thereby takes it over.
        match request.enabled {
            Some(true) => receiver::set_admin(context, &mut settings, &caller),
            _ if known.is_enabled() => settings.state = State::DisabledByMember,
            _ => {}
        }
    }
    apply_change(context, &caller, known.house, request, &mut settings)?;
    if settings == known.settings {
        return subscription_view(context, &known);
    }
    if settings.sealed_url != known.settings.sealed_url {
        announce_receiver(context, &caller, known.house, known.id, &settings).await?;
    }
    let command = CatalogueCommand::ChangeSubscription {
        subscription: known.id,
        expected: known.revision,
        settings: Box::new(settings),
    };
    update(context, &audit, "webhook.change", &known, command).await?;
    subscription_view(context, &*current(context, known.id).await?)
}

pub async fn delete(context: &Context, caller: Caller, audit: AuditContext, id: &str) -> Result<(), Problem> {
    let known = find(context, &caller, id).await?;
    let subscription = known.id;
    let command = CatalogueCommand::DeleteSubscription { subscription };
    update(context, &audit, "webhook.delete", &known, command).await
}

/// A secret lets its reader forge messages, so the audit log records who has read it.
pub async fn secret(
    context: &Context,
    caller: Caller,
    audit: AuditContext,
    id: &str,
) -> Result<SubscriptionSecret, Problem> {
    let known = find(context, &caller, id).await?;
    update(
        context,
        &audit,
        "webhook.secret",
        &known,
        CatalogueCommand::AddAuditEntry,
    )
    .await?;
    Ok(secret_view(context, &known))
}

pub async fn rotate(
    context: &Context,
    caller: Caller,
    audit: AuditContext,
    key: Option<String>,
    id: &str,
) -> Result<SubscriptionSecret, Problem> {
    let known = find(context, &caller, id).await?;
    let command = CatalogueCommand::RotateSecret {
        subscription: known.id,
        generation: request_id(context, "webhook secret", known.id.0, key),
        at: context.backend.now(),
    };
    update(context, &audit, "webhook.rotate", &known, command).await?;
    Ok(secret_view(context, &*current(context, known.id).await?))
}

pub async fn deliveries(context: &Context, caller: Caller, id: &str) -> Result<DeliveryLog, Problem> {
    let known = find(context, &caller, id).await?;
    let deliveries = known.log.iter().rev().map(attempt_view).collect();
    Ok(DeliveryLog { deliveries })
}

async fn announce_receiver(
    context: &Context,
    caller: &Caller,
    house: HouseId,
    id: SubscriptionId,
    settings: &Settings,
) -> Result<(), Problem> {
    let host = receiver::host(context, settings).unwrap_or_else(|| text::id(id.0));
    announce(context, caller, house, SensitiveChange::Webhook(host)).await
}

/// A subscription that the caller may manage. One of a foreign house is unknown.
pub(super) async fn find(context: &Context, caller: &Caller, id: &str) -> Result<Arc<Subscription>, Problem> {
    caller.require_all_events()?;
    let id = text::parse_id(id).ok_or_else(unknown)?;
    let known = current(context, SubscriptionId(id)).await?;
    let rights = context.rights(caller);
    if !rights.may_in(Task::Figures, known.house) {
        return Err(unknown());
    }
    rights.require_in(Task::House, known.house)?;
    Ok(known)
}

/// The subscription with all changes that any node has acknowledged.
pub(super) async fn current(context: &Context, id: SubscriptionId) -> Result<Arc<Subscription>, Problem> {
    catch_up(context).await?;
    context.backend.subscription(id).ok_or_else(unknown)
}

/// Commits a command about a subscription together with its audit record.
pub(super) async fn update(
    context: &Context,
    audit: &AuditContext,
    action: &str,
    subscription: &Subscription,
    command: CatalogueCommand,
) -> Result<(), Problem> {
    let entry = audit.entry(context, action, about(subscription.id, subscription.house.0));
    commit(context, entry, command).await
}

/// The same for a repeated request with an `Idempotency-Key`, and random without one.
pub(super) fn request_id(context: &Context, label: &str, owner: u128, key: Option<String>) -> u128 {
    key.map_or_else(|| context.random_id(), |key| id_of_key(label, owner, &key))
}

pub(super) async fn commit(
    context: &Context,
    entry: catalogue::AuditEntry,
    command: CatalogueCommand,
) -> Result<(), Problem> {
    let deadline = context.config.limits.deadline;
    let committed = context.backend.propose_catalogue(entry, command, deadline);
    committed.await?.outcome.map(drop).map_err(rejections::catalogue)
}

async fn catch_up(context: &Context) -> Result<(), Problem> {
    let deadline = context.config.limits.deadline;
    Ok(context.backend.catch_up(SYSTEM, deadline).await?)
}

pub(super) fn about(id: SubscriptionId, house: u128) -> String {
    format!("{} of house {}", text::id(id.0), text::id(house))
}

fn unknown() -> Problem {
    rejections::catalogue(CatalogueRejection::SubscriptionUnknown)
}
