//! Goal: the shop's own admins get one email when a problem has lasted, and one each week, whichever node leads.
//!
//! Method: a new `AlarmMailer` stands for a new leader, and the tests move the clock.

use std::sync::atomic::Ordering;
use std::sync::{Arc, Mutex};
use std::time::Duration;

use after_sale::alarms::AlarmMailer;
use api_types::backup_place::{BackupPlace, NewBackupPlace};
use api_types::problem::Problem;
use base::alarms::{Alarm, AlarmKind};
use base::config::backup_places::BackupPlaces;
use base::people::profile::Profile;
use catalogue::alarms::{EPISODE_GAP_MS, REMINDER_MS};
use catalogue::backend::{Backend, Shards, read_people};
use catalogue::{Actor, AuditEntry, Catalogue, CatalogueCommand, SETUP_ACTOR, version};
use cluster::members::NodeRecord;
use futures::future::BoxFuture;
use mail::{MailAnswer, MailTransport, Message};
use people::address::Address;
use people::{PeopleCommand, Roles, StaffRole};
use serde_json::json;
use test_server::server::{SHARDS, with_json};
use test_server::{LocalBackend, TestServer, order_id};
use tokio::time::sleep;

const DEADLINE: Duration = Duration::from_secs(1);
const KIND: AlarmKind = AlarmKind::BackupFailing;

#[derive(Default)]
struct MailServer {
    sent: Mutex<Vec<Message>>,
    /// An address that is not accepted, and whether that is final.
    refuses: Option<(&'static str, bool)>,
}

impl MailTransport for MailServer {
    fn send<'a>(&'a self, _: &'a str, message: &'a Message) -> BoxFuture<'a, MailAnswer> {
        if let Some((_, is_final)) = self.refuses.filter(|(to, _)| message.to == *to) {
            let (obstacle, reason) = (mail::Obstacle::Connection, "no".to_owned());
            return Box::pin(std::future::ready(if is_final {
                MailAnswer::Undeliverable { reason }
            } else {
                MailAnswer::Refused { obstacle, reason }
            }));
        }
        self.sent.lock().expect("no panics").push(message.clone());
        Box::pin(async { MailAnswer::Sent })
    }

    fn probe(&self) -> BoxFuture<'_, Result<(), String>> {
        Box::pin(async { Ok(()) })
    }
}

struct Shop {
    server: TestServer,
    mail_server: MailServer,
    mailer: AlarmMailer,
}

impl Shop {
    /// Node 2 is another member. Ida is an operator, and Otto has a house that is not the only one.
    async fn new() -> Self {
        let mut catalogue = Catalogue::default().at_version(version::NEWEST);
        let member = CatalogueCommand::AddNode {
            node: 2,
            record: NodeRecord {
                peer: "node-2:1".to_owned(),
                ..NodeRecord::default()
            },
            shards: SHARDS,
            supports: version::NEWEST,
        };
        for command in [CatalogueCommand::FixShards { shards: SHARDS }, member] {
            catalogue.apply(&command).expect("a valid command");
        }
        let backend = LocalBackend::with_catalogue(catalogue, SHARDS, version::NEWEST);
        let server = TestServer::with_backend(backend, |_| {}).await;
        server.event(|_| {}).await;
        for (email, role) in [
            ("ida@example.org", StaffRole::Operator),
            ("otto@example.org", StaffRole::Organizer),
        ] {
            let address = Address::parse(email).expect("an address");
            let profile = Profile::new(email.to_owned(), locale::Language::EN);
            let command = PeopleCommand::SetRoles {
                person: server.context.config.people.person_id(&address),
                roles: Roles::default().with(role),
                profile: server.context.seal_profile(&profile),
            };
            let set = server.backend.propose_people(None, command, DEADLINE).await;
            set.expect("in this process").outcome.expect("valid");
        }
        Self {
            server,
            mail_server: MailServer::default(),
            mailer: AlarmMailer::default(),
        }
    }

    /// Leaves the audit records of a setup whose admin has this id.
    async fn set_up_by(&self, id: u128) {
        let (name, role) = (SETUP_ACTOR.to_owned(), String::new());
        let founder = Actor::Person { id, role: role.clone() };
        for actor in [Actor::Certificate { name, role }, founder] {
            let entry = AuditEntry {
                id: self.server.context.random_id(),
                actor,
                request: SETUP_ACTOR.to_owned(),
                action: "house.change".to_owned(),
                about: String::new(),
            };
            let added = self.server.context.add_audit_entry(entry).await;
            added.expect("in this process");
        }
    }

    async fn set_up_by_otto(&self) {
        let otto = Address::parse("otto@example.org").expect("an address");
        self.set_up_by(self.server.context.config.people.person_id(&otto).0)
            .await;
    }

    async fn other_node_reports(&self, kinds: &[AlarmKind]) {
        let alarms = kinds.iter().map(|it| Alarm::new(*it, "the bucket is gone"));
        let command = CatalogueCommand::ReportAlarms {
            node: 2,
            alarms: alarms.collect(),
            at: self.server.backend.now(),
        };
        let committed = self.server.backend.propose_own_change(command, DEADLINE);
        let outcome = committed.await.expect("in this process").outcome;
        outcome.expect("a member");
    }

    /// Runs the mailer now and after `ms`. Returns all emails in the outbox and at the mail server.
    async fn mails_after(&mut self, ms: u64) -> Vec<Message> {
        let context = &self.server.context;
        self.mailer.send_due(context, &self.mail_server).await;
        self.server.backend.advance(ms);
        self.mailer.send_due(context, &self.mail_server).await;
        let mut mails = self.mail_server.sent.lock().expect("no panics").clone();
        read_people(&*context.backend, |people, _| {
            let queued = people.mails().map(|(_, mail)| &mail.content);
            mails.extend(queued.filter_map(|it| Message::open(&context.config.people, it)));
        });
        mails
    }
}

#[tokio::test]
async fn problem_of_another_node_is_mailed_once_and_then_weekly() {
    let mut shop = Shop::new().await;
    shop.other_node_reports(&[KIND]).await;
    let mails = shop.mails_after(KIND.mail_delay_ms()).await;
    let [mail] = &mails[..] else {
        panic!("{} emails", mails.len());
    };
    assert_eq!(mail.to, "ida@example.org");
    assert!(mail.subject.ends_with("Backups fail"), "{}", mail.subject);
    assert!(mail.text.contains("the bucket is gone"), "{}", mail.text);

    for _ in 0..3 {
        shop.mailer = AlarmMailer::default();
        shop.other_node_reports(&[]).await;
        shop.mails_after(60_000).await;
        shop.other_node_reports(&[KIND]).await;
        assert_eq!(shop.mails_after(3_600_000).await.len(), 1);
    }
    assert_eq!(shop.mails_after(REMINDER_MS).await.len(), 2);
}

#[tokio::test]
async fn restart_of_a_node_causes_no_email() {
    let mut shop = Shop::new().await;
    for _ in 0..3 {
        shop.mails_after(EPISODE_GAP_MS).await;
        shop.other_node_reports(&[AlarmKind::ReplicaMissing]).await;
        shop.mails_after(300_000).await;
        shop.other_node_reports(&[]).await;
        assert!(shop.mails_after(10_000).await.is_empty());
    }
}

#[tokio::test]
async fn email_about_a_full_disk_needs_no_entry_in_the_outbox() {
    let mut shop = Shop::new().await;
    let has_disk_space = &shop.server.backend.has_disk_space;
    has_disk_space.store(false, Ordering::SeqCst);
    shop.mails_after(AlarmKind::DiskFull.mail_delay_ms()).await;
    assert_eq!(shop.mails_after(3_600_000).await.len(), 1);
    let sent = shop.mail_server.sent.lock().expect("no panics");
    assert!(sent[0].subject.ends_with("The disk is full"));
}

fn recipients(mails: &[Message]) -> Vec<&str> {
    let mut to: Vec<_> = mails.iter().map(|it| &*it.to).collect();
    to.sort_unstable();
    to
}

#[tokio::test]
async fn founder_sees_the_problems_and_a_second_house_does_not() {
    let shop = Shop::new().await;
    let (server, path) = (&shop.server, "/api/v1/organizer/problems");
    let olga = server.token("olga", "organizer").await;
    let fred = server.token("fred", "organizer").await;
    server.get(path, &fred).await.expect(403);
    let request = with_json("GET", path, &fred, &json!({}));
    let founder = server.state.caller(request.headers()).expect("a token");
    shop.set_up_by(founder.person.0).await;
    let event = test_server::server::example();
    server.post("/api/v1/events", &fred, event).await.expect(201);
    server.get(path, &fred).await.expect(200);
    server.get(path, &olga).await.expect(403);
}

#[tokio::test]
async fn founder_is_mailed_although_there_is_another_house() {
    let mut shop = Shop::new().await;
    shop.set_up_by_otto().await;
    shop.other_node_reports(&[KIND]).await;
    let mails = shop.mails_after(KIND.mail_delay_ms()).await;
    assert_eq!(recipients(&mails), ["ida@example.org", "otto@example.org"]);
}

#[tokio::test]
async fn node_that_is_mostly_down_causes_an_email_whichever_node_leads() {
    for (does_leader_change, rounds) in [(false, 2), (true, 14)] {
        let (mut shop, mut count) = (Shop::new().await, 0);
        for _ in 0..rounds {
            assert_eq!(count, 0);
            if does_leader_change {
                shop.mailer = AlarmMailer::default();
            }
            shop.other_node_reports(&[AlarmKind::ReplicaMissing]).await;
            shop.mails_after(480_000).await;
            shop.other_node_reports(&[]).await;
            count = shop.mails_after(80_000).await.len();
        }
        assert_eq!(count, usize::from(!does_leader_change));
        shop.other_node_reports(&[AlarmKind::ReplicaMissing]).await;
        assert_eq!(shop.mails_after(60_000).await.len(), 1);
    }
}

#[tokio::test]
async fn email_that_has_reached_nobody_stays_due() {
    let mut shop = Shop::new().await;
    let has_disk_space = &shop.server.backend.has_disk_space;
    has_disk_space.store(false, Ordering::SeqCst);
    shop.mail_server.refuses = Some(("ida@example.org", true));
    assert!(shop.mails_after(60_000).await.is_empty());
    shop.mail_server.refuses = None;
    assert_eq!(shop.mails_after(180_000).await.len(), 1);
}

#[tokio::test]
async fn further_problem_does_not_repeat_the_first_to_an_admin_who_has_it() {
    let mut shop = Shop::new().await;
    shop.set_up_by_otto().await;
    let has_disk_space = &shop.server.backend.has_disk_space;
    has_disk_space.store(false, Ordering::SeqCst);
    shop.mail_server.refuses = Some(("otto@example.org", false));
    shop.mails_after(60_000).await;
    let alarms = &shop.server.context.alarms;
    alarms.report(KIND, "", Some("the bucket is gone".to_owned()));
    let mails = shop.mails_after(180_000).await;
    assert_eq!(recipients(&mails), ["ida@example.org"; 2]);
    assert!(!mails[1].text.contains("The disk is full"));
}

/// Accepts every place.
struct Places;

impl BackupPlaces for Places {
    fn present(&self) -> BoxFuture<'_, BackupPlace> {
        unreachable!("the test only moves the backups")
    }

    fn test<'a>(&'a self, place: &'a NewBackupPlace) -> BoxFuture<'a, Result<String, Problem>> {
        Box::pin(async move { Ok(format!("s3://{}", place.bucket)) })
    }

    fn move_to(&self, _: NewBackupPlace) -> BoxFuture<'_, Result<(), Problem>> {
        Box::pin(async { Ok(()) })
    }
}

#[tokio::test]
async fn move_of_the_backups_is_announced_to_the_shops_admins() {
    let mut shop = Shop::new().await;
    shop.set_up_by_otto().await;
    let places: Arc<dyn BackupPlaces> = Arc::new(Places);
    shop.server.context.backup_places.get_or_init(|| places);
    let operator = shop.server.token("eve", "operator").await;
    let (path, place) = (
        "/api/v1/organizer/backup-place",
        json!({"kind": "bucket", "bucket": "elsewhere"}),
    );
    let moved = shop.server.post(path, &operator, place).await;
    assert!(moved.status.is_success(), "{}", moved.status);
    let mails = shop.mails_after(0).await;
    assert_eq!(recipients(&mails), ["ida@example.org", "otto@example.org"]);
    assert!(mails.iter().all(|it| it.text.contains("s3://elsewhere")));
}

#[tokio::test(start_paused = true)]
async fn unsigned_webhook_counts_only_for_a_confirmed_payment() {
    let server = TestServer::start().await;
    let event = server.event(|_| {}).await;
    sleep(Duration::from_secs(60)).await;
    for (name, seat, method, status, count) in [("ann", "A-3-1", "pm_3ds", 202, 0), ("ben", "A-2-1", "pm_ok", 200, 1)] {
        let buyer = server.token(name, "buyer").await;
        let order = server.reserve(&event, &buyer, [seat]).await;
        server.pay_with(&order, &buyer, method).await.expect(status);
        let id = order_id(&order);
        let body = json!({"type": "captured", "order": id, "key": "key", "reference": "pay"});
        let refused = server.post("/webhooks/payments/sandbox", "", body).await;
        assert_eq!(refused.error(), "WEBHOOK_INVALID");
        sleep(Duration::from_secs(30)).await;
        let signatures = &server.context.metrics.payments.signatures;
        assert_eq!(signatures.refused().len(), count, "{method}");
    }
}
