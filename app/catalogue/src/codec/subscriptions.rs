use proto::{messages, newtypes, numbers};

use crate::deliveries::{Attempt, AttemptOutcome, FactNumber, FeedPosition, Message, Report, Retry};
use crate::subscriptions::{
    Admin, NewSubscription, PreviousSecret, ReceiverUrl, Scheme, Settings, State, Subscription, SubscriptionId,
};

newtypes! { SubscriptionId(u128), ReceiverUrl(String) }

numbers! {
    Scheme { Hmac = 1, Ed25519 = 2 }
    State { Enabled = 1, DisabledByMember = 2, DisabledAfterFailures = 3, DisabledByReceiver = 4 }
    AttemptOutcome {
        Delivered = 1, Rejected = 2, Timeout = 3, ConnectionFailed = 4, DestinationRefused = 5, FactUnavailable = 6,
    }
}

messages! {
    Settings = SubscriptionSettings { url, description, types, event, state, sealed_url, admin, key }
    Admin = SubscriptionAdmin { person, is_staff }
    PreviousSecret = PreviousSecret { generation, expires_at: expires_at_ms }
    FeedPosition = FeedPosition { cluster, next }
    Retry = WebhookRetry { since: since_ms, failures, next_at: next_at_ms }
    FactNumber = FactNumber { group, number }
    Message = WebhookMessage { id, fact }
    Attempt = WebhookAttempt { id, at: at_ms, message_id, kind, is_fact, number, outcome, status, duration_ms }
    Report = WebhookReport { subscription, revision, position, retry, state, attempts, dequeued }
    NewSubscription = NewSubscription { id, house, at: at_ms, scheme, generation, settings, position }
    Subscription = Subscription {
        id, house, created_at: created_at_ms, revision, settings, scheme, generation, previous_secrets, position, retry, replay,
        queued, log, is_reported,
    }
}
