//! Subscriptions as the API shows them, and their positions as cursors.

use api_types::problem::Problem;
use api_types::subscriptions::{
    DeliveryAttempt, DeliveryOutcome, SignatureScheme, SubscriptionSecret, SubscriptionStatus, SubscriptionView,
};
use base::Context;
use catalogue::deliveries::{Attempt, AttemptOutcome, FeedPosition};
use catalogue::subscriptions::{Scheme, State, Subscription};
use catalogue::text;

use super::receiver;
use super::signing::verification_key;
use crate::feed::{ClusterMark, Cursor};

pub(super) fn cursor_of(position: &FeedPosition) -> Cursor {
    Cursor {
        cluster: ClusterMark {
            origin: (position.cluster >> 32) as u32,
            present: position.cluster as u32,
        },
        next: position.next.clone(),
    }
}

pub(super) fn position_of(cursor: &Cursor) -> FeedPosition {
    FeedPosition {
        cluster: (u64::from(cursor.cluster.origin) << 32) | u64::from(cursor.cluster.present),
        next: cursor.next.clone(),
    }
}

pub(super) fn subscription_view(context: &Context, subscription: &Subscription) -> Result<SubscriptionView, Problem> {
    let (settings, retry) = (&subscription.settings, subscription.retry);
    let has_lost_admin = receiver::has_lost_its_admin(context, subscription);
    let enabled = subscription.is_enabled() && !has_lost_admin;
    let next_attempt = retry.filter(|_| enabled);
    Ok(SubscriptionView {
        version: subscription.revision,
        webhook_id: text::id(subscription.id.0),
        house_id: text::id(subscription.house.0),
        url: receiver::url(context, settings)?,
        description: settings.description.clone(),
        types: settings.types.clone(),
        event_id: settings.event.map(|event| text::id(event.0)),
        scheme: scheme_view(subscription.scheme),
        set_up_by: settings.admin.map(|admin| text::id(admin.person.0)),
        has_lost_admin,
        enabled,
        status: match settings.state {
            State::Enabled if has_lost_admin => SubscriptionStatus::Disabled,
            State::Enabled if retry.is_some() => SubscriptionStatus::Failing,
            State::Enabled => SubscriptionStatus::Active,
            State::DisabledByMember => SubscriptionStatus::Disabled,
            State::DisabledAfterFailures => SubscriptionStatus::DisabledAfterFailures,
            State::DisabledByReceiver => SubscriptionStatus::DisabledByReceiver,
        },
        created_at: text::time(subscription.created_at),
        cursor: cursor_of(&subscription.position).to_string(),
        failing_since: retry.map(|retry| text::time(retry.since)),
        failing_message_id: subscription
            .failed_attempt()
            .filter(|it| it.is_fact)
            .map(|it| it.message_id.clone()),
        next_attempt_at: next_attempt.map(|retry| text::time(retry.next_at)),
        previous_secret_expires_at: overlap_end(context, subscription),
        last_delivery: subscription.log.last().map(attempt_view),
    })
}

pub(super) fn secret_view(context: &Context, subscription: &Subscription) -> SubscriptionSecret {
    SubscriptionSecret {
        scheme: scheme_view(subscription.scheme),
        key: verification_key(&context.config.webhook_key, subscription),
        previous_secret_expires_at: overlap_end(context, subscription),
    }
}

fn overlap_end(context: &Context, subscription: &Subscription) -> Option<String> {
    let end = subscription.previous_secrets.last()?.expires_at;
    (context.backend.now() < end).then(|| text::time(end))
}

fn scheme_view(scheme: Scheme) -> SignatureScheme {
    match scheme {
        Scheme::Hmac => SignatureScheme::Hmac,
        Scheme::Ed25519 => SignatureScheme::Ed25519,
    }
}

pub(super) fn attempt_view(attempt: &Attempt) -> DeliveryAttempt {
    DeliveryAttempt {
        message_id: attempt.message_id.clone(),
        kind: attempt.kind.clone(),
        at: text::time(attempt.at),
        attempt: attempt.number,
        outcome: match attempt.outcome {
            AttemptOutcome::Delivered => DeliveryOutcome::Delivered,
            AttemptOutcome::Rejected => DeliveryOutcome::Rejected,
            AttemptOutcome::Timeout => DeliveryOutcome::Timeout,
            AttemptOutcome::ConnectionFailed => DeliveryOutcome::ConnectionFailed,
            AttemptOutcome::DestinationRefused => DeliveryOutcome::DestinationRefused,
            AttemptOutcome::FactUnavailable => DeliveryOutcome::FactUnavailable,
        },
        status: Some(attempt.status).filter(|status| *status != 0),
        duration_ms: attempt.duration_ms,
    }
}
