//! A subscription's receiver: its encrypted URL, and the admin who has chosen it.
//!
//! The receiver reads the house's facts on that admin's authority, so it gets nothing while they are no admin. This follows from the
//! members at each moment, and no removal, change of role or erasure has to update subscriptions.

use api_types::problem::{Code, Problem};
use base::Context;
use base::auth::rights::{is_admin, is_organizer};
use base::identity::{Caller, Role};
use catalogue::CatalogueCommand;
use catalogue::backend::read_people;
use catalogue::subscriptions::{Admin, ReceiverUrl, Settings, Subscription};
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

pub(super) fn set_url(context: &Context, settings: &mut Settings, url: &str) {
    let secrets = &context.config.people;
    settings.sealed_url = secrets.seal(Purpose::WebhookUrl, context.random_bytes(), url.as_bytes());
    settings.url = ReceiverUrl(String::new());
}

/// The caller as [`Settings::admin`].
pub(super) fn admin(context: &Context, caller: &Caller) -> Option<Admin> {
    let person = caller.person;
    (caller.role == Role::Organizer).then(|| Admin {
        person,
        is_staff: read_people(&*context.backend, |people, _| is_organizer(people, person)),
    })
}

/// Whether the member who has chosen the receiver is no admin of the house any more.
pub(super) fn has_lost_its_admin(context: &Context, subscription: &Subscription) -> bool {
    let (house, admin) = (subscription.house, subscription.settings.admin);
    admin.is_some_and(|Admin { person, is_staff }| {
        !read_people(&*context.backend, |people, _| {
            is_admin(people, house, person, is_staff)
        })
    })
}

/// Encrypts one of the URLs that were stored below cluster version 6. A failure is repeated by the next call.
pub(super) async fn seal_earlier_url(context: &Context) {
    let mut all = context.backend.subscriptions().into_values();
    let Some(known) = all.find(|one| one.settings.sealed_url.is_empty()) else {
        return;
    };
    let mut settings = known.settings.clone();
    set_url(context, &mut settings, &known.settings.url.0);
    let command = CatalogueCommand::ChangeSubscription {
        subscription: known.id,
        expected: known.revision,
        settings: Box::new(settings),
    };
    let deadline = context.config.limits.deadline;
    let committed = context.backend.propose_own_change(command, deadline).await;
    match committed.map(|committed| committed.outcome) {
        Ok(Ok(_)) => {}
        Ok(Err(error)) => tracing::debug!(%error, "the URL of a webhook is encrypted later"),
        Err(error) => tracing::debug!(%error, "the URL of a webhook is encrypted later"),
    }
}
