//! Goal: archived events, hall plans and pictures survive a restore, their money is never taken for lost, and
//! `usher verify` includes them.
//!
//! Method: one event with a hall plan and a picture is archived. Another is archived, restored and archived again, and
//! has a chargeback after the backup. A second test restores a tour with an access list, and a festival.

use std::collections::BTreeSet;
use std::net::SocketAddr;
use std::path::{Path, PathBuf};
use std::time::{Duration, Instant};

use http_client::{Connection, Request, bearer};
use ops::backup::chain::Chain;
use ops::backup::create::create;
use ops::backup::cut::{self, Dependency};
use ops::backup::location::Location;
use ops::backup::reconcile::reconcile;
use ops::backup::restore::restore;
use ops::backup::transfer::Transfer;
use ops::verify::offline;
use ops::verify::online::{fetch, verify_nodes};
use ops::verify::report::{Promise, VerificationReport};
use serde_json::{Value, json};
use server::archive_view::ArchiveView;
use workload::client::open_event::{self, rfc3339};
use workload::client::{ClusterClient, now_ms};

use crate::support::in_process::{APPLY, SHARDS, TestCluster, TestProvider, configs, successor_configs};
use crate::support::purchases::{TestBuyer, best};
use crate::support::{HALL, PICTURE, call, succeed};

const RESERVE: &str = "/api/v1/seats/reserve";
const TIMEOUT: Duration = Duration::from_secs(60);
const PAUSE: Duration = Duration::from_millis(50);

struct User {
    http: SocketAddr,
    bearer: String,
}

impl User {
    async fn new(http: SocketAddr, role: &str) -> Self {
        Self::named(http, role, role).await
    }

    async fn named(http: SocketAddr, name: &str, role: &str) -> Self {
        let token = open_event::token(&ClusterClient::new(&[http], 1), name, role).await;
        let bearer = bearer(&token.unwrap());
        Self { http, bearer }
    }

    /// Repeats the request until it succeeds: shards learn of events, and finish their work on them, a moment later.
    async fn send(&self, (method, path): (&str, &str), kind: &str, body: &[u8]) -> Vec<u8> {
        let headers = format!("{}Content-Type: {kind}\r\n", self.bearer);
        let request = Request {
            method,
            ..Request::post(path, body).with_headers(&headers)
        };
        let start = Instant::now();
        loop {
            let mut connection = Connection::new(self.http);
            let reply = connection.call(&request, TIMEOUT).await.unwrap();
            if matches!(reply.status, 200 | 201) {
                return reply.body.to_vec();
            }
            let is_passing = matches!(reply.status, 202 | 409 | 503) && start.elapsed() < TIMEOUT;
            assert!(is_passing, "{path}: {}", String::from_utf8_lossy(reply.body));
            tokio::time::sleep(PAUSE).await;
        }
    }

    async fn get(&self, path: &str) -> Vec<u8> {
        self.send(("GET", path), "application/json", b"").await
    }

    async fn change(&self, target: (&str, &str), body: &Value) -> Vec<u8> {
        let body = body.to_string();
        self.send(target, "application/json", body.as_bytes()).await
    }

    /// Creates an event, sells one ticket to `buyer`, and closes the sale. Returns the event and the order.
    async fn sell(&self, buyer: &Self, more: Value) -> (String, String) {
        let mut event = json!({
            "name": "Over", "venue": "Barn", "opens_at": "2020-01-01T00:00:00Z", "currency": "EUR",
            "max_per_order": 2, "max_per_buyer": 2, "queue": null,
        });
        event.as_object_mut().unwrap().extend(more.as_object().unwrap().clone());
        let event = field(&self.change(("POST", "/api/v1/events"), &event).await, "event_id");
        let path = format!("/api/v1/events/{event}");
        self.await_field(&path, "sale", "open").await;
        let order = buyer.as_buyer().buy(&event, best(1)).await;
        self.change(("PATCH", &format!("{path}/sale")), &json!({"action": "close"}))
            .await;
        (event, order)
    }

    /// Joins a phase, waits for the turn, and returns the queue token.
    async fn admitted(&self, phase: &str, code: &str) -> String {
        let join = format!("/api/v1/queue/join?event_id={phase}&code={code}");
        let token = field(
            &self.send(("POST", &join), "application/json", b"").await,
            "queue_token",
        );
        let (http, bearer) = (self.http, bearer(&token));
        Self { http, bearer }
            .await_field("/api/v1/queue/status", "status", "admitted")
            .await;
        token
    }

    /// The error code of a request that must be refused.
    async fn refusal(&self, path: &str, body: &[u8]) -> String {
        let headers = format!("{}Content-Type: application/json\r\n", self.bearer);
        let request = Request::post(path, body).with_headers(&headers);
        let mut connection = Connection::new(self.http);
        field(connection.call(&request, TIMEOUT).await.unwrap().body, "error")
    }

    async fn await_field(&self, path: &str, name: &str, wanted: &str) {
        let start = Instant::now();
        while field(&self.get(path).await, name) != wanted {
            assert!(start.elapsed() < TIMEOUT, "{path} is not {wanted}");
            tokio::time::sleep(PAUSE).await;
        }
    }

    async fn archive(&self, event: &str) {
        let path = format!("/api/v1/events/{event}/archive");
        let answer = self.send(("POST", &path), "application/json", b"").await;
        assert_eq!(field(&answer, "status"), "archived");
    }

    fn as_buyer(&self) -> TestBuyer {
        TestBuyer::new(self.http, &self.bearer)
    }

    async fn assert_unchanged(&self, documents: &[(String, Vec<u8>)]) {
        for (path, bytes) in documents {
            assert!(self.get(path).await == *bytes, "{path} has changed");
        }
    }
}

fn standing(event: &str, places: &[(&str, u8)]) -> Value {
    let places = places
        .iter()
        .map(|(section, count)| json!({"section": section, "count": count}));
    json!({"event_id": event, "general_admission": places.collect::<Value>()})
}

/// Two days of 3 places. Two passes are sold, with the only parking space, which was added during the sale.
async fn sell_festival(organizer: &User, buyer: &User) -> String {
    let at = |hour: i64| rfc3339(now_ms() + hour * 3_600_000);
    let day = |name, hour| json!({"name": name, "starts_at": at(hour), "ends_at": at(hour + 12), "capacity": 3});
    let area = |name, days: &[&str]| json!({"name": name, "days": days, "tiers": [{"price": 900}]});
    let festival = json!({
        "name": "Festival", "venue": "Barn", "opens_at": "2020-01-01T00:00:00Z", "currency": "EUR", "max_per_order": 4,
        "max_per_buyer": 4, "queue": null, "about": {"time_zone": "UTC"}, "days": [day("Friday", 24), day("Saturday", 48)],
        "areas": [area("Friday", &["Friday"]), area("Weekend", &["Friday", "Saturday"])],
    });
    let event = field(
        &organizer.change(("POST", "/api/v1/events"), &festival).await,
        "event_id",
    );
    let parking = json!({"areas": [{"name": "Parking", "kind": "extra", "capacity": 1, "tiers": [{"price": 300}]}]});
    organizer
        .change(("PATCH", &format!("/api/v1/events/{event}")), &parking)
        .await;
    let places = standing(&event, &[("Weekend", 2), ("Parking", 1)]);
    buyer.as_buyer().buy(&event, places).await;
    event
}

fn field(document: &[u8], name: &str) -> String {
    let document: Value = serde_json::from_slice(document).unwrap();
    let text = document[name].as_str();
    text.unwrap_or_else(|| panic!("no {name} in {document}")).to_owned()
}

/// Waits until no shard has a section of the event.
async fn await_dropped(admin: SocketAddr, event: &str) {
    let start = Instant::now();
    loop {
        let groups = fetch::replica(admin).await.unwrap().groups;
        let mut sections = groups.iter().flat_map(|group| &group.sections);
        if !sections.any(|it| it.event_id == event) {
            return;
        }
        assert!(start.elapsed() < TIMEOUT, "the event is still in a shard");
        tokio::time::sleep(PAUSE).await;
    }
}

/// Moves the files of all archived events out of a data directory. Returns where each was and is.
fn take_archives(data_dir: &Path) -> Vec<(PathBuf, PathBuf)> {
    let files = std::fs::read_dir(data_dir.join("archives")).unwrap();
    let files: Vec<_> = files.map(|file| file.unwrap()).collect();
    let take = |file: std::fs::DirEntry| {
        let aside = data_dir.with_file_name(file.file_name());
        std::fs::rename(file.path(), &aside).unwrap();
        (file.path(), aside)
    };
    files.into_iter().map(take).collect()
}

#[track_caller]
fn assert_clean(report: &VerificationReport, archived: u64) {
    let lines = report.lines();
    assert!(!report.is_broken() && report.held(Promise::P4), "{lines:?}");
    assert_eq!((report.orders_paid, report.events_archived), (2, archived));
}

#[track_caller]
fn assert_files_missed(report: &VerificationReport) {
    let found = report.violations(Promise::Invariants);
    let missed = found.filter(|it| it.contains("archives/")).count();
    assert_eq!(missed, 2, "{:?}", report.lines());
}

/// Lets each group in turn run ahead, entry by entry. The other groups must follow far enough for the archive to fit
/// the shards.
fn assert_every_cut_fits(chain: &Chain) {
    let entries = chain.all_entries().unwrap();
    for group in 0..=u32::from(SHARDS) {
        let mut state = chain.load_snapshots().unwrap();
        for entry in &entries[&group] {
            if entry.at.index < state.group(group).next() {
                continue;
            }
            state.apply(group, entry).unwrap();
            let unmet = cut::make_consistent(&mut state, &entries).unwrap();
            assert!(!unmet.iter().any(Dependency::is_strict), "{unmet:?}");
            let mismatches = ArchiveView::of(&state.replicas).mismatches;
            assert_eq!(mismatches, [""; 0], "entry {} of group {group}", entry.at.index);
        }
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn archived_events_are_backed_up_restored_reconciled_and_verified() {
    let root = tempfile::tempdir().unwrap();
    let provider = TestProvider::start().await;
    let mut old = configs(&root.path().join("old"), 1, provider.address);
    // The backups then have the whole logs.
    old[0].raft.snapshot_every_entries = 100_000;
    let old = TestCluster::start_new(old).await;
    let (config, admins) = (old.configs[0].clone(), old.admin_names());
    let admin = admins[0].as_str();
    let organizer = User::new(config.http, "organizer").await;
    let buyer = User::new(config.http, "buyer").await;
    let upload = ("POST", "/api/v1/charts?name=Barn&format=csv");
    let chart = field(
        &organizer.send(upload, "application/json", HALL.as_bytes()).await,
        "chart_id",
    );
    let upload = ("POST", "/api/v1/pictures");
    let picture = field(&organizer.send(upload, "image/png", PICTURE).await, "picture_id");
    let hall = json!({"chart": chart, "prices": {"Front": 4_000, "Back": 1_000}, "about": {"picture": picture}});
    let (event, order) = organizer.sell(&buyer, hall).await;
    let floor = json!({"sections": [{"name": "A", "rows": 1, "seats_per_row": 5, "price": 900}]});
    let (other, disputed) = organizer.sell(&buyer, floor).await;
    old.await_nothing_outstanding().await;
    let mut documents = Vec::new();
    for path in [
        format!("orders/{order}/receipt.pdf"),
        format!("orders/{order}/tickets.pdf"),
        format!("organizer/lists/orders?events={event}&format=en"),
        format!("organizer/lists/attendees?events={event}&format=en"),
        format!("organizer/lists/journal?events={event}&format=en"),
        format!("charts/{chart}/map"),
        format!("pictures/{picture}"),
    ] {
        let path = format!("/api/v1/{path}");
        let bytes = organizer.get(&path).await;
        documents.push((path, bytes));
    }
    let export = ["payments", "export", "--admin", admin];
    let journal = succeed(&export).await;
    assert!(journal.contains(&order), "{journal}");
    let (full, later) = (root.path().join("full"), root.path().join("later"));
    let first = create(&full, &admins, None).await.unwrap().manifest;
    assert_eq!((first.format, first.files.len()), (2, 2));

    organizer.archive(&event).await;
    organizer.archive(&other).await;
    await_dropped(config.admin, &other).await;
    let other_state = format!("/api/v1/events/{other}/archive");
    for (action, state) in [("restore", "live"), ("archive", "archived")] {
        succeed(&["event", action, &other, "--admin", admin]).await;
        organizer.await_field(&other_state, "status", state).await;
    }
    await_dropped(config.admin, &event).await;
    await_dropped(config.admin, &other).await;
    organizer.assert_unchanged(&documents).await;
    assert_eq!(succeed(&export).await, journal);
    succeed(&["payments", "reconcile", "--admin", admin]).await;
    let report = verify_nodes(&[config.admin], Some(provider.address), TIMEOUT).await;
    assert_clean(&report.unwrap(), 2);

    // The first file of the other event serves restore points. Documents are not copied again.
    let second = create(&later, &admins, Some(&full)).await.unwrap().manifest;
    let names: Vec<_> = second.files.iter().map(|part| &part.file[..9]).collect();
    assert_eq!(names, ["archives-"; 3]);
    assert_every_cut_fits(&Chain::open(&later).unwrap());

    // A backup that continued a damaged document could not be restored.
    let document = full.join(&first.files[0].file);
    let intact = std::fs::read(&document).unwrap();
    std::fs::write(&document, b"damaged").unwrap();
    let [to, since] = [root.path().join("refused"), later.clone()].map(Location::Dir);
    let refused = Transfer::default()
        .create(&to, &admins, Some(&since))
        .await
        .unwrap_err();
    assert!(refused.to_string().contains(&first.files[0].file), "{refused}");
    std::fs::write(&document, intact).unwrap();

    take_archives(&config.data_dir);
    let report = verify_nodes(&[config.admin], None, Duration::ZERO).await;
    assert_files_missed(&report.unwrap());

    // Lost files do not stop backups, and a later one has a file that has returned.
    let plan_path = format!("documents/{}", chart.replace('-', ""));
    let plan = config.data_dir.join(&plan_path);
    let plan_bytes = std::fs::read(&plan).unwrap();
    std::fs::remove_file(&plan).unwrap();
    let (third, fourth) = (root.path().join("third"), root.path().join("fourth"));
    let lacking = create(&third, &admins, None).await.unwrap().manifest;
    let missing = lacking.missing_files.iter();
    let mut users: Vec<_> = missing.map(|file| file.events.join(",")).collect();
    let mut expected = [event.as_str(), event.as_str(), other.as_str()];
    users.sort_unstable();
    expected.sort_unstable();
    assert_eq!(users, expected);
    let printed = succeed(&["backup", "verify", third.to_str().unwrap()]).await;
    assert_eq!(printed.matches("WARNING").count(), 3, "{printed}");
    let partial = successor_configs(&root.path().join("partial"), 1, &config, provider.address);
    restore(&third, &partial, None, None, &[]).await.unwrap();
    let report = verify_nodes(&[config.admin], None, Duration::ZERO).await;
    let lines = report.unwrap().lines();
    assert!(lines.iter().any(|it| it.contains(&plan_path)), "{lines:?}");
    std::fs::write(&plan, plan_bytes).unwrap();
    // A running node finds the file at its next listing of the directory.
    let start = Instant::now();
    while !fetch::archive(config.admin).await.unwrap().missing_documents.is_empty() {
        assert!(start.elapsed() < TIMEOUT, "the hall plan is not found");
        tokio::time::sleep(PAUSE).await;
    }
    let continued = create(&fourth, &admins, Some(&third)).await.unwrap().manifest;
    assert_eq!((continued.files.len(), continued.missing_files.len()), (1, 2));
    old.stop().await;
    let report = offline::verify(std::slice::from_ref(&config.data_dir), None).await;
    assert_files_missed(&report.unwrap().verdicts);

    let payments = fetch::payments(provider.address).await.unwrap();
    let payment = payments.iter().find(|it| it.order == disputed).unwrap();
    let path = format!("/v1/payments/{}/dispute", payment.id);
    let dispute = Request::post(&path, b"{}").with_headers("Idempotency-Key: dispute\r\n");
    assert_eq!(call(provider.address, &dispute).await.0, 200);

    let mut new = successor_configs(&root.path().join("new"), 1, &config, provider.address);
    // Tickets contain the shop's address.
    new[0].http = config.http;
    let saved = full.join(&first.files[0].file);
    let bytes = std::fs::read(&saved).unwrap();
    std::fs::write(&saved, vec![0; bytes.len()]).unwrap();
    let refused = restore(&later, &new, None, None, &[]).await.unwrap_err();
    assert!(refused.to_string().contains(&first.files[0].file), "{refused}");
    std::fs::write(&saved, bytes).unwrap();
    restore(&later, &new, None, None, &[]).await.unwrap();

    let taken = take_archives(&new[0].data_dir);
    let refused = reconcile(&new[0], APPLY).await.unwrap_err().to_string();
    assert!(refused.contains("missing or damaged"), "{refused}");
    for (path, aside) in taken {
        std::fs::rename(aside, path).unwrap();
    }
    // A second name of the account lists all payments again, also those of archived orders.
    let mut with_twin = new[0].clone();
    let secret = root.path().join("twin-secret");
    std::fs::write(&secret, "whsec_of_the_twin_account").unwrap();
    with_twin.payments.accounts.push(server::config::Payments {
        webhook_secret: None,
        webhook_secret_file: Some(secret),
        name: Some("twin".to_owned()),
        ..new[0].payments.clone()
    });
    let found = reconcile(&with_twin, APPLY).await.unwrap();
    let others = found.others.iter().map(|it| (&it.order, it.what.as_str()));
    assert_eq!(Vec::from_iter(others), [(&disputed, "charged back after the backup")]);
    assert!(found.payments.is_empty(), "{found:?}");

    let new = TestCluster::start(new).await;
    new.await_ready().await;
    organizer.assert_unchanged(&documents).await;
    // The chargeback brings its event back.
    organizer.await_field(&other_state, "status", "live").await;
    let report = verify_nodes(&new.admin_addresses(), Some(provider.address), TIMEOUT).await;
    let report = report.unwrap();
    assert!(
        !report.is_broken() && report.events_archived == 1,
        "{:?}",
        report.lines()
    );
    let payments = fetch::payments(provider.address).await.unwrap();
    assert!(payments.iter().all(|it| it.refunded_amount == 0), "{payments:?}");
    new.await_nothing_outstanding().await;
    let data_dir = new.configs[0].data_dir.clone();
    new.stop().await;
    let report = offline::verify(&[data_dir], Some(&payments)).await.unwrap();
    assert!(!report.verdicts.is_broken(), "{:?}", report.lines());
}

/// Holds back each shard in turn. The orders in the others must depend on the phase's waiting room, until the shard has
/// followed.
fn assert_cuts_find_the_phase(chain: &Chain, phase: &str) {
    let (entries, mut rooms) = (chain.all_entries().unwrap(), BTreeSet::new());
    for behind in 1..=u32::from(SHARDS) {
        let mut state = chain.load_snapshots().unwrap();
        for (&group, entries) in entries.iter().filter(|(group, _)| **group != behind) {
            for entry in entries {
                state.apply(group, entry).unwrap();
            }
        }
        for unmet in cut::unmet_dependencies(&state.replicas) {
            if let Dependency::BuyerAdmitted { event, .. } = unmet {
                rooms.insert(catalogue::text::id(event.0));
            }
        }
        assert_eq!(cut::make_consistent(&mut state, &entries).unwrap(), []);
    }
    assert_eq!(Vec::from_iter(rooms), [phase]);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_restored_tour_keeps_its_list_codes_and_limit_and_a_festival_its_pools() {
    let root = tempfile::tempdir().unwrap();
    let provider = TestProvider::start().await;
    let mut old = configs(&root.path().join("old"), 1, provider.address);
    old[0].raft.snapshot_every_entries = 100_000;
    let old = TestCluster::start_new(old).await;
    let config = old.configs[0].clone();
    let organizer = User::new(config.http, "organizer").await;
    let mut nights: Vec<String> = Vec::new();
    for _ in 0..2 {
        let sections = ["A", "B"].map(|name| json!({"name": name, "rows": 1, "seats_per_row": 9, "price": 900}));
        let night = json!({
            "name": "Tour", "venue": "Barn", "opens_at": "2020-01-01T00:00:00Z", "currency": "EUR", "max_per_order": 2,
            "max_per_buyer": 2, "queue": null, "sections": sections, "spread": 2, "night_of": nights.first(),
        });
        nights.push(field(
            &organizer.change(("POST", "/api/v1/events"), &night).await,
            "event_id",
        ));
    }
    let phases = format!("/api/v1/events/{}/phases", nights[0]);
    let presale =
        json!({"name": "Fans", "opens_at": rfc3339(now_ms()), "admit_per_minute": 6_000, "access": "listed_codes"});
    let phase = field(&organizer.change(("POST", &phases), &presale).await, "phase_id");
    let list = b"code\nFANS-1001\nFANS-1002\nFANS-1003\n";
    organizer
        .send(("POST", &format!("{phases}/1/lists")), "text/csv", list)
        .await;
    // Their homes differ, so one of them is not the shard of the waiting room.
    for (name, code, seat) in [("ann", "FANS-1001", "A-1-1"), ("ben", "FANS-1002", "B-1-1")] {
        let buyer = User::named(config.http, name, "buyer").await;
        let pass = buyer.admitted(&phase, code).await;
        for night in &nights {
            let wanted = json!({"seat_ids": [seat], "queue_token": pass});
            buyer.as_buyer().buy(night, wanted).await;
        }
    }
    let festival = sell_festival(&organizer, &User::new(config.http, "buyer").await).await;
    old.await_nothing_outstanding().await;
    let backup = root.path().join("backup");
    let manifest = create(&backup, &old.admin_names(), None).await.unwrap().manifest;
    assert_eq!((manifest.files.len(), manifest.missing_files.len()), (1, 0));
    old.stop().await;
    assert_cuts_find_the_phase(&Chain::open(&backup).unwrap(), &phase);

    let new = successor_configs(&root.path().join("new"), 1, &config, provider.address);
    restore(&backup, &new, None, None, &[]).await.unwrap();
    crate::support::in_process::resume_at_start(&new);
    let (http, new) = (new[0].http, TestCluster::start(new).await);
    new.await_ready().await;
    let cleo = User::named(http, "cleo", "buyer").await;
    let join = format!("/api/v1/queue/join?event_id={phase}&code=FANS-1001");
    assert_eq!(cleo.refusal(&join, b"").await, "PHASE_CODE_USED");
    cleo.admitted(&phase, "FANS-1003").await;
    let ann = User::named(http, "ann", "buyer").await;
    let pass = ann.admitted(&phase, "").await;
    let third = json!({"event_id": nights[1], "seat_ids": ["B-1-9"], "queue_token": pass});
    assert_eq!(
        ann.refusal(RESERVE, third.to_string().as_bytes()).await,
        "ALLOWANCE_EXCEEDED"
    );

    let places = standing(&festival, &[("Friday", 1)]);
    cleo.as_buyer().buy(&festival, places).await;
    for full in ["Friday", "Weekend", "Parking"] {
        let wanted = standing(&festival, &[(full, 1)]).to_string();
        assert_eq!(
            ann.refusal(RESERVE, wanted.as_bytes()).await,
            "NOT_ENOUGH_SEATS",
            "{full}"
        );
    }
    new.await_nothing_outstanding().await;
    let data_dir = new.configs[0].data_dir.clone();
    new.stop().await;
    let report = offline::verify(&[data_dir], None).await.unwrap();
    assert!(
        report.verdicts.held(Promise::P1) && !report.verdicts.is_broken(),
        "{:?}",
        report.lines()
    );
}
