//! Commands about subscriptions, and the rules for late reports.

use catalogue::deliveries::{Attempt, AttemptOutcome, FactNumber, FeedPosition, Message, Report, Retry};
use catalogue::subscriptions::{
    Admin, NewSubscription, ReceiverUrl, Scheme, Settings, State, SubscriptionId, URL_BYTES_MAX,
};
use catalogue::{Catalogue, CatalogueCommand as Command, KeyId, version};
use ledger::{BuyerId, ShardId, Timestamp};
use people::HouseId;

use super::generator::{Generator, Kind};

fn settings(url_bytes: usize, state: State) -> Settings {
    Settings {
        url: ReceiverUrl("a".repeat(url_bytes)),
        sealed_url: Default::default(),
        admin: None,
        key: None,
        description: "ü".to_owned(),
        types: vec!["order_paid".to_owned()],
        event: None,
        state,
    }
}

fn position(next: &[u64]) -> FeedPosition {
    let next = next.to_vec();
    FeedPosition { cluster: 1, next }
}

fn create(id: SubscriptionId, house: u128, settings: Settings, position: FeedPosition) -> Command {
    Command::CreateSubscription(Box::new(NewSubscription {
        id,
        house: HouseId(house),
        at: Timestamp(1),
        scheme: Scheme::Hmac,
        generation: 1,
        settings,
        position,
    }))
}

pub fn command(generator: &mut Generator, kind: Kind, catalogue: &Catalogue) -> Command {
    let known: Vec<_> = catalogue.subscriptions().keys().copied().collect();
    let subscription = if known.is_empty() || kind == Kind::CreateSubscription || generator.below(8) == 0 {
        SubscriptionId(generator.below(8).into())
    } else {
        generator.pick(&known)
    };
    let revision = catalogue
        .subscriptions()
        .get(&subscription)
        .map_or(1, |known| known.revision);
    let revision = generator.near(revision);
    let state = generator.mostly(State::Enabled, &[State::DisabledByMember, State::DisabledByReceiver]);
    let url_bytes = generator.pick(&[1, 2, 3, 4, URL_BYTES_MAX + 1]);
    let mut settings = settings(url_bytes, state);
    if url_bytes == 4 {
        settings.sealed_url = std::mem::take(&mut settings.url.0).into();
        settings.admin = Some(Admin {
            person: BuyerId(1),
            is_staff: true,
        });
    }
    settings.key = (url_bytes == 3).then_some(KeyId(1));
    let next = vec![1, 1 + generator.below(9), 1 + generator.below(9)];
    let position = FeedPosition {
        cluster: generator.mostly(1, &[2]),
        next: generator.mostly(next, &[vec![], vec![0; 3], vec![u64::MAX; 3], vec![1; 4]]),
    };
    let (id, at) = (u128::from(generator.below(30)), generator.time());
    match kind {
        Kind::CreateSubscription => create(subscription, generator.house(), settings, position),
        Kind::ChangeSubscription => Command::ChangeSubscription {
            subscription,
            expected: revision,
            settings: Box::new(settings),
        },
        Kind::DeleteSubscription => Command::DeleteSubscription { subscription },
        Kind::RecordWebhookReported => Command::RecordWebhookReported { subscription, revision },
        Kind::RotateSecret => Command::RotateSecret {
            subscription,
            generation: id,
            at,
        },
        Kind::ReplayFeed => Command::ReplayFeed {
            subscription,
            request: id,
            position,
        },
        Kind::QueueMessage => {
            let fact = generator.pick(&[
                None,
                Some(FactNumber {
                    group: ShardId(1),
                    number: 2,
                }),
            ]);
            Command::QueueMessage {
                subscription,
                message: Message { id, fact },
            }
        }
        _ => {
            let attempt = |_| Attempt {
                id: generator.below(200).into(),
                at,
                message_id: "a".repeat(generator.mostly(20, &[65])),
                kind: "order_paid".to_owned(),
                is_fact: generator.mostly(true, &[false]),
                number: 1,
                outcome: generator.mostly(AttemptOutcome::Delivered, &[AttemptOutcome::Timeout]),
                status: 200,
                duration_ms: 3,
            };
            let attempts = (0..30).map(attempt).collect();
            let retry = generator.pick(&[
                None,
                Some(Retry {
                    since: at,
                    failures: u32::MAX,
                    next_at: at,
                }),
            ]);
            let dequeued = vec![id];
            let report = Report {
                subscription,
                revision,
                position,
                retry,
                state,
                attempts,
                dequeued,
            };
            Command::RecordDeliveries { reports: vec![report] }
        }
    }
}

#[test]
fn a_late_report_neither_rewinds_a_position_nor_undoes_a_replay() {
    let subscription = SubscriptionId(1);
    let mut catalogue = Catalogue::default().at_version(version::WEBHOOKS);
    catalogue
        .apply(&Command::FixShards { shards: 2 })
        .expect("a new cluster");
    let report = |revision, next: &[u64]| Command::RecordDeliveries {
        reports: vec![Report {
            subscription,
            revision,
            position: position(next),
            retry: None,
            state: State::Enabled,
            attempts: Vec::new(),
            dequeued: Vec::new(),
        }],
    };
    let replay = Command::ReplayFeed {
        subscription,
        request: 7,
        position: position(&[1, 2, 2]),
    };
    for (command, expected) in [
        (
            create(subscription, 1, settings(1, State::Enabled), position(&[1; 3])),
            [1, 1, 1],
        ),
        (report(1, &[1, 9, 3]), [1, 9, 3]),
        (report(1, &[1, 5, 4]), [1, 9, 4]),
        (replay.clone(), [1, 2, 2]),
        (report(1, &[1, 10, 10]), [1, 2, 2]),
        (report(2, &[1, 3, 3]), [1, 3, 3]),
        (replay, [1, 3, 3]),
    ] {
        catalogue.apply(&command).expect("a valid command");
        assert_eq!(
            catalogue.subscriptions()[&subscription].position.next,
            expected,
            "{command:?}"
        );
    }
}
