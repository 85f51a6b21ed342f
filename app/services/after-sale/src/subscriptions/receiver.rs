//! A subscription's receiver: its encrypted URL, and the admin who has chosen it.
//!
//! The receiver reads the house's facts on that admin's authority, so it gets nothing while they are no admin, or once
//! their API key has ended. This follows from the members and keys at each moment, and no removal, revocation or
//! erasure has to update subscriptions.

use api_types::problem::{Code, Problem};
use base::Context;
use base::auth::rights::{is_admin, is_organizer};
use base::identity::{Caller, Role, key};
use catalogue::backend::{read_catalogue, read_people};
use catalogue::subscriptions::{Admin, ReceiverUrl, Settings, Subscription};
use catalogue::{CatalogueCommand, KeyId, KeyRole};
use people::secrets::Purpose;

/// # Errors
/// The URL was damaged, or encrypted with the secret of another cluster.
pub(super) fn url(context: &Context, settings: &Settings) -> Result<String, Problem> {
    if settings.sealed_url.is_empty() {
        return Ok(settings.url.0.clone());
    }
    let secrets = &context.config.people;
    let plain = secrets.open(Purpose::WebhookUrl, &settings.sealed_url);
    let url = plain.and_then(|plain| String::from_utf8(plain).ok());
    url.ok_or_else(|| {
        tracing::error!("a webhook cannot be decrypted; do all nodes have the same `secret`?");
        Problem::new(Code::INTERNAL, "the URL of a webhook cannot be read")
    })
}

/// The part of the URL that emails name. Path and query can contain a token.
pub(super) fn host(context: &Context, settings: &Settings) -> Option<String> {
    let url = url(context, settings).ok()?;
    let url = context.config.webhook_destinations.check_url(&url).ok()?;
    url.host().map(str::to_owned)
}

pub(super) fn set_url(context: &Context, settings: &mut Settings, url: &str) {
    let secrets = &context.config.people;
    settings.sealed_url = secrets.seal(Purpose::WebhookUrl, context.random_bytes(), url.as_bytes());
    settings.url = ReceiverUrl(String::new());
}

/// Makes the receiver depend on the caller's membership and key.
pub(super) fn set_admin(context: &Context, settings: &mut Settings, caller: &Caller) {
    let person = caller.person;
    settings.admin = (caller.role == Role::Organizer).then(|| Admin {
        person,
        is_staff: read_people(&*context.backend, |people, _| is_organizer(people, person)),
    });
    settings.key = caller.key.filter(|_| context.records_key_setups());
}

/// Whether the member who has chosen the receiver is no admin of the house any more, or the key that has chosen it has
/// ended.
pub(super) fn has_lost_its_admin(context: &Context, subscription: &Subscription) -> bool {
    let (house, admin) = (subscription.house, subscription.settings.admin);
    let has_left = admin.is_some_and(|Admin { person, is_staff }| {
        !read_people(&*context.backend, |people, _| is_admin(people, house, person, is_staff))
    });
    let settings = &subscription.settings;
    let key = settings.key.or_else(|| earlier_key(context, settings));
    has_left || key.is_some_and(|id| context.has_key_ended(id))
}

/// The key of an organizer's program that has chosen a receiver below cluster version 8. Only the key's holder was
/// recorded then, so this is the newest valid key of that name, or else the newest one.
fn earlier_key(context: &Context, settings: &Settings) -> Option<KeyId> {
    let person = settings.admin.filter(|_| settings.key.is_none())?.person;
    // Only people have a record.
    if read_people(&*context.backend, |people, _| people.person(person).is_some()) {
        return None;
    }
    let now = context.backend.now();
    read_catalogue(&*context.backend, |catalogue| {
        let keys = catalogue
            .keys()
            .filter(|(id, it)| it.role == KeyRole::Organizer && it.event.is_none() && key::holder(*id, it) == person);
        let newest = keys.max_by_key(|(_, it)| (it.is_valid_at(now), it.created_at));
        newest.map(|(id, _)| id)
    })
}

/// Completes one of the subscriptions that were stored at an earlier cluster version: encrypts its URL (below 6), and
/// names its key (below 8). A failure is repeated by the next call.
pub(super) async fn complete_earlier(context: &Context) {
    let mut all = context.backend.subscriptions().into_values();
    let incomplete = all.find_map(|one| {
        let key = earlier_key(context, &one.settings).filter(|_| context.records_key_setups());
        (key.is_some() || one.settings.sealed_url.is_empty()).then_some((one, key))
    });
    let Some((known, key)) = incomplete else {
        return;
    };
    let mut settings = known.settings.clone();
    settings.key = settings.key.or(key);
    if settings.sealed_url.is_empty() {
        set_url(context, &mut settings, &known.settings.url.0);
    }
    let command = CatalogueCommand::ChangeSubscription {
        subscription: known.id,
        expected: known.revision,
        settings: Box::new(settings),
    };
    let deadline = context.config.limits.deadline;
    let committed = context.backend.propose_own_change(command, deadline).await;
    match committed.map(|committed| committed.outcome) {
        Ok(Ok(_)) => {}
        Ok(Err(error)) => tracing::debug!(%error, "an earlier webhook is completed later"),
        Err(error) => tracing::debug!(%error, "an earlier webhook is completed later"),
    }
}
