//! Examples of subscriptions. All values differ, so that swapped fields are detected.

use bytes::Bytes;
use catalogue::codec::{restore, save};
use catalogue::deliveries::{Attempt, AttemptOutcome, FactNumber, FeedPosition, Message, Report, Retry};
use catalogue::subscriptions::{Admin, NewSubscription, ReceiverUrl, Scheme, Settings, State, SubscriptionId};
use catalogue::{Catalogue, CatalogueCommand, version};
use ledger::{BuyerId, EventId, ShardId, Timestamp};
use people::HouseId;

/// The last one deletes the subscription.
pub fn commands() -> [CatalogueCommand; 7] {
    let subscription = SubscriptionId(0xc1 << 70);
    let settings = |description: &str| Settings {
        url: ReceiverUrl("https://a.example/b".to_owned()),
        sealed_url: Bytes::new(),
        admin: None,
        key: None,
        description: description.to_owned(),
        types: vec!["order_paid".to_owned()],
        event: Some(EventId(401)),
        state: State::Enabled,
    };
    let position = |next| FeedPosition {
        cluster: 402,
        next: vec![403, next],
    };
    let outcomes = [
        AttemptOutcome::Delivered,
        AttemptOutcome::Rejected,
        AttemptOutcome::Timeout,
        AttemptOutcome::ConnectionFailed,
        AttemptOutcome::DestinationRefused,
        AttemptOutcome::FactUnavailable,
    ];
    let attempt = |(outcome, id)| Attempt {
        id,
        at: Timestamp(404),
        message_id: "m".to_owned(),
        kind: "k".to_owned(),
        is_fact: true,
        number: 405,
        outcome,
        status: 406,
        duration_ms: 407,
    };
    let report = Report {
        subscription,
        revision: 3,
        position: position(432),
        retry: Some(Retry {
            since: Timestamp(408),
            failures: 409,
            next_at: Timestamp(410),
        }),
        state: State::DisabledByReceiver,
        attempts: outcomes.into_iter().zip(440..).map(attempt).collect(),
        dequeued: vec![411],
    };
    let fact = Some(FactNumber {
        group: ShardId(412),
        number: 413,
    });
    [
        CatalogueCommand::CreateSubscription(Box::new(NewSubscription {
            id: subscription,
            house: HouseId(414),
            at: Timestamp(415),
            scheme: Scheme::Ed25519,
            generation: 416,
            settings: settings("CRM"),
            position: position(430),
        })),
        CatalogueCommand::ChangeSubscription {
            subscription,
            expected: 1,
            settings: Box::new(settings("Shop")),
        },
        CatalogueCommand::RotateSecret {
            subscription,
            generation: 417,
            at: Timestamp(418),
        },
        CatalogueCommand::ReplayFeed {
            subscription,
            request: 419,
            position: position(431),
        },
        CatalogueCommand::QueueMessage {
            subscription,
            message: Message { id: 420, fact },
        },
        CatalogueCommand::RecordDeliveries { reports: vec![report] },
        CatalogueCommand::DeleteSubscription { subscription },
    ]
}

/// From cluster version 6 on.
pub fn with_admin() -> CatalogueCommand {
    CatalogueCommand::ChangeSubscription {
        subscription: SubscriptionId(450),
        expected: 451,
        settings: Box::new(Settings {
            url: ReceiverUrl(String::new()),
            sealed_url: Bytes::from_static(b"sealed"),
            admin: Some(Admin {
                person: BuyerId(452),
                is_staff: true,
            }),
            key: None,
            description: String::new(),
            types: Vec::new(),
            event: None,
            state: State::Enabled,
        }),
    }
}

/// From cluster version 8 on.
pub fn with_key() -> CatalogueCommand {
    let mut command = with_admin();
    if let CatalogueCommand::ChangeSubscription { settings, .. } = &mut command {
        settings.key = Some(catalogue::KeyId(453));
    }
    command
}

/// From cluster version 6 on.
pub fn reported() -> CatalogueCommand {
    CatalogueCommand::RecordWebhookReported {
        subscription: SubscriptionId(0xc1 << 70),
        revision: 4,
    }
}

/// The part of a subscription, after those for the shards and the version.
pub fn parts() -> Vec<Bytes> {
    parts_after(version::WEBHOOKS, &[])
}

pub fn reported_parts() -> Vec<Bytes> {
    parts_after(version::WEBHOOKS_REPORTED, &[reported()])
}

fn parts_after(to: u16, further: &[CatalogueCommand]) -> Vec<Bytes> {
    let mut catalogue = Catalogue::default();
    let start = [
        CatalogueCommand::FixShards { shards: 1 },
        CatalogueCommand::RaiseVersion { to },
    ];
    let [commands @ .., _delete] = commands();
    for command in start.iter().chain(&commands).chain(further) {
        catalogue.apply(command).expect("a valid command");
    }
    let mut parts = save(&catalogue);
    assert!(restore(&parts) == Ok(catalogue));
    parts.split_off(2)
}
