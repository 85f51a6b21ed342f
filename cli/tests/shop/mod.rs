//! Goal: people buy tickets in a real browser, with a keyboard, without scripts, on a small phone, and while a node
//! fails.
//!
//! Method: a cluster with its payment provider, and Chromium. The checks are in `checks.mjs` and `hall.mjs`.
//! `pages.mjs` opens every page in every size, and `organizer-pages.mjs` those of organizers. `organizer.mjs` puts an
//! event on sale without an API call, `halls.mjs` draws halls, `after-sale.mjs` transfers, resells and returns tickets,
//! and `season.mjs` does every task of a ticket office.
//!
//! `SHOP_SCREENSHOTS=target/screenshots` also takes pictures, `SHOP_LANGUAGES=en,de` chooses the languages of
//! `pages.mjs`, and `SHOP_CHECKS=leader` runs only the checks with this word in their name.

mod domain;

use std::io::{BufRead, BufReader, Write};
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};
use std::time::Duration;

use catalogue::text::parse_order;
use charts::halls::Example;
use http_client::{Request, bearer};
use serde_json::{Value, json};
use server::config::ChallengeMode;
use support::{USHER, browser, call, succeed};
use workload::client::open_event::{self, create, rfc3339};
use workload::client::{ClusterClient, Timeouts, challenge, now_ms};
use workload::demo::stadium::Stadium;
use workload::local_cluster::node_monitor::group_leaders;
use workload::local_cluster::{Cluster, Plan, RequestLimits};

use crate::support;

const PACKAGES: &str = "playwright-core@1.66.1 axe-core@4.14.2";
const SHARDS: u16 = 4;
/// The scripts that run on three nodes, where requests are forwarded and followers lag: those with all tasks of buyers
/// and of the staff. The others need less CPU time with one node.
const ON_THREE_NODES: [&str; 2] = ["checks", "season"];
const DAY_MS: i64 = 86_400_000;
const TIMEOUTS: Timeouts = Timeouts {
    attempt: Duration::from_secs(30),
    total: Duration::from_secs(120),
};

fn section(name: &str, rows: u16, seats_per_row: u16, price: u32, tier: u16) -> Value {
    json!({"name": name, "rows": rows, "seats_per_row": seats_per_row, "price": price, "tier": tier})
}

/// Creates an event that opens in `opens_in_ms`. `admit_per_minute` is for events with a waiting room.
async fn event(
    cluster: &Cluster,
    name: &str,
    hold_seconds: u32,
    opens_in_ms: i64,
    admit_per_minute: Option<u32>,
) -> String {
    let play = json!([
        section("Stalls", 12, 24, 6_800, 0),
        section("Stalls back", 8, 26, 5_400, 1),
        section("Circle", 6, 28, 4_200, 2),
        section("Gallery", 5, 30, 1_850, 3),
    ]);
    let sections = match admit_per_minute {
        Some(_) => json!(Stadium::with_seats(20_000).section_requests()),
        None => play,
    };
    let event = json!({
        "name": name, "venue": "Old Theatre, Lindhaven", "opens_at": rfc3339(now_ms() + opens_in_ms),
        "currency": "EUR", "hold_seconds": hold_seconds, "max_per_order": 6, "max_per_buyer": 60,
        "queue": admit_per_minute.map(|rate| json!({"admit_per_minute": rate})),
        "sections": sections,
    });
    let created = create(&cluster.http_addresses(), &event).await;
    created.expect("an event").id
}

/// An event with a full price of €50 and a reduced one of €30. Children pay nothing.
async fn event_with_ticket_types(cluster: &Cluster) -> String {
    let mut stalls = section("Stalls", 5, 10, 5_000, 0);
    stalls["type_prices"] = json!([3_000, 0]);
    let event = json!({
        "name": "Matinee", "venue": "Old Theatre", "opens_at": rfc3339(now_ms() - 60_000), "currency": "EUR",
        "hold_seconds": 600, "max_per_order": 6, "max_per_buyer": 6, "queue": null, "sections": [stalls],
        "ticket_types": [{"name": "Full price"}, {"name": "Reduced"}, {"name": "Child"}],
    });
    let created = create(&cluster.http_addresses(), &event).await;
    created.expect("an event").id
}

/// An event whose tickets have codes that change.
async fn event_with_changing_codes(cluster: &Cluster) -> String {
    let event = json!({
        "name": "Derby", "venue": "Old Ground", "opens_at": rfc3339(now_ms() - 60_000), "currency": "EUR",
        "hold_seconds": 600, "max_per_order": 6, "max_per_buyer": 6, "queue": null,
        "sections": [section("Stand", 5, 10, 6_800, 0)], "about": {"changing_codes": true},
    });
    let created = create(&cluster.http_addresses(), &event).await;
    created.expect("an event").id
}

/// An event in an invented hall, with one price for each category.
async fn event_in_hall(cluster: &Cluster, name: &str, hall: Example) -> String {
    let chart = hall.chart();
    let prices = chart.categories.iter().zip([6_800, 5_400, 4_200, 2_900, 1_850]);
    let prices: serde_json::Map<String, Value> = prices
        .map(|(category, price)| (category.key.clone(), json!(price)))
        .collect();
    let plan = serde_json::to_string(&chart).expect("texts and numbers are JSON");
    let stored = open_event::store_chart(&cluster.http_addresses(), &plan).await;
    // Half past seven in the evening, in winter.
    let begins = (now_ms() / DAY_MS + 40) * DAY_MS + 66_600_000;
    let event = json!({
        "name": name, "venue": chart.name, "opens_at": rfc3339(now_ms() - 60_000),
        "currency": "EUR", "hold_seconds": 600, "max_per_order": 6, "max_per_buyer": 60, "queue": null,
        "chart": stored.expect("a valid plan"), "prices": prices,
        "about": {
            "starts_at": rfc3339(begins), "doors_at": rfc3339(begins - 2_700_000),
            "time_zone": "Europe/Berlin", "town": "Lindhaven", "address": "Harbour Street 4", "seller": "Old Theatre",
            "description": "A storm, an island and a duke who has lost his dukedom.",
            "refund_rules": "You can return tickets until a week before.",
        },
    });
    let created = create(&cluster.http_addresses(), &event).await;
    created.expect("an event").id
}

/// An event with people who have taken part in the draw, of whom one is admitted a minute.
async fn crowded_event(cluster: &Cluster) -> String {
    let event = event(cluster, "Winterreise", 600, DAY_MS, Some(1)).await;
    let client = ClusterClient::new(&cluster.http_addresses(), 1);
    let call = async |request: Request<'_>, expected: u16| {
        let answered = client.call(0, &request, TIMEOUTS).await;
        let answer = answered.expect("an answer").answer;
        let text = String::from_utf8_lossy(&answer.body).into_owned();
        assert_eq!(answer.status, expected, "{text}");
        text
    };
    let path = format!("/api/v1/queue/join?event_id={event}");
    for number in 0..40 {
        let token = open_event::token(&client, &format!("waiting-{number}"), "buyer").await;
        let headers = bearer(&token.expect("a token"));
        let challenge = call(Request::post(&path, b"").with_headers(&headers), 428).await;
        let solution = challenge::solve(challenge.as_bytes()).expect("a challenge");
        let headers = headers + &solution;
        call(Request::post(&path, b"").with_headers(&headers), 200).await;
    }
    let organizer = open_event::token(&client, open_event::ORGANIZER, "organizer").await;
    let headers = bearer(&organizer.expect("a token"));
    let path = format!("/api/v1/events/{event}/sale");
    let open = Request {
        method: "PATCH",
        ..Request::post(&path, br#"{"action": "open"}"#)
    };
    call(open.with_headers(&headers), 200).await;
    event
}

/// The names of the events that scripts can ask for.
const ALL_EVENTS: [&str; 8] = [
    "play", "short", "later", "types", "changing", "theatre", "stadium", "crowded",
];

/// Creates one of [`ALL_EVENTS`], and returns its id.
async fn prepare_event(cluster: &Cluster, name: &str) -> String {
    match name {
        "play" => event(cluster, "The Night Ferry", 600, -60_000, None).await,
        "short" => event(cluster, "Minute Waltz", 4, -60_000, None).await,
        "later" => {
            let name = "Ida Halden: All the Lights";
            event(cluster, name, 600, 3 * DAY_MS, Some(600)).await
        }
        "types" => event_with_ticket_types(cluster).await,
        "changing" => event_with_changing_codes(cluster).await,
        "theatre" => event_in_hall(cluster, "The Tempest", Example::Theatre).await,
        "stadium" => event_in_hall(cluster, "Cup Final", Example::Stadium).await,
        "crowded" => crowded_event(cluster).await,
        _ => panic!("no event is named {name}"),
    }
}

/// The folder for pictures, if they are wanted.
fn screenshots() -> Option<PathBuf> {
    let folder = std::env::var_os("SHOP_SCREENSHOTS").map(PathBuf::from);
    let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("..");
    folder.map(|folder| root.join(folder))
}

/// Copies the scripts into a folder from which they find the npm packages.
fn copy_scripts(folder: &Path) {
    std::fs::create_dir_all(folder).expect("the build directory can be written");
    let scripts = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/shop");
    for script in std::fs::read_dir(scripts).expect("the folder exists") {
        let script = script.expect("a file");
        std::fs::copy(script.path(), folder.join(script.file_name())).expect("it can be read");
    }
}

/// Runs the checks of `file` in the browser. They find the ids of `events` in their configuration.
async fn run(file: &str, events: &[&str], screenshots: Option<PathBuf>) {
    let Some((packages, chromium)) = browser(PACKAGES).await else {
        return;
    };
    let pdftotext = || test_programs::debian("pdftotext", "poppler-utils");
    let pdftotext = tokio::task::spawn_blocking(pdftotext).await;
    let Some(pdftotext) = pdftotext.expect("no panic") else {
        return;
    };
    // Tests run side by side, and none may read a script that another one is writing.
    let folder = packages.join(format!("shop-{file}"));
    let dir = tempfile::tempdir().expect("a directory");
    let plan = Plan {
        nodes: if ON_THREE_NODES.contains(&file) { 3 } else { 1 },
        shards: SHARDS,
        dir: dir.path().join("cluster"),
        first_port: None,
        // Only this script adds a webhook, whose receiver it runs itself.
        sends_webhooks: file == "organizer-pages",
        has_second_provider: false,
        limits: RequestLimits {
            // Every buyer gets a challenge. One script is enough to solve them at their real difficulty.
            challenge: match file {
                "checks" => ChallengeMode::Always,
                _ => ChallengeMode::Trivial,
            },
            ..RequestLimits::LOAD
        },
    };
    let cluster = Cluster::start_program(&plan, USHER.into()).await;
    let mut cluster = cluster.expect("a cluster");
    let nodes = cluster.http_addresses();
    let mut config = json!({
        "nodes": nodes.iter().map(|node| format!("http://{node}")).collect::<Vec<_>>(),
        "provider": format!("http://{}", cluster.provider.address),
        "chromium": chromium,
        "screenshots": screenshots,
        "only": std::env::var("SHOP_CHECKS").unwrap_or_default(),
        "pdftotext": pdftotext,
    });
    for name in events {
        config[name] = json!(prepare_event(&cluster, name).await);
    }
    copy_scripts(&folder);
    let mut node = Command::new("node");
    node.arg(folder.join("main.mjs")).args([&config.to_string(), file]);
    let mut node = node
        .stdin(Stdio::piped())
        .stdout(Stdio::piped())
        .spawn()
        .expect("node starts");
    let (output, mut input) = (node.stdout.take(), node.stdin.take());
    let (lines, mut requests) = tokio::sync::mpsc::unbounded_channel();
    let reader = std::thread::spawn(move || {
        for line in BufReader::new(output.expect("a pipe")).lines() {
            let line = line.expect("text");
            match serde_json::from_str::<Value>(&line) {
                Ok(request) if request.is_object() => lines.send(request).expect("the test runs"),
                _ => eprintln!("{line}"),
            }
        }
    });
    while let Some(request) = requests.recv().await {
        if let Some(node) = request["kill_node"].as_u64() {
            cluster.kill_node(node as usize);
        } else if let Some(email) = request["make_organizer"].as_str() {
            let admin = cluster.admin_addresses()[0].to_string();
            succeed(&["staff", "add", email, "--role", "organizer", "--admin", &admin]).await;
        } else {
            let order = request["kill_leader_of"].as_str().and_then(parse_order);
            let order = order.expect("the only other request");
            kill_leader(&mut cluster, order.home().0.into()).await;
        }
        let input = input.as_mut().expect("a pipe");
        input.write_all(b"done\n").expect("the script waits");
    }
    reader.join().expect("no panic");
    let status = node.wait().expect("node ends");
    cluster.stop().await;
    assert!(status.success(), "a check failed");
}

/// Kills the node that leads a group. The browser is connected to the first node, so another one has to lead first.
async fn kill_leader(cluster: &mut Cluster, group: u32) {
    let (first, second) = (cluster.nodes[0].id, cluster.nodes[1].id);
    let mut leader = first;
    while leader == first {
        let leaders = group_leaders(&cluster.admin_addresses()).await;
        leader = leaders.get(&group).copied().unwrap_or(first);
        if leaders.get(&group) == Some(&first) {
            let body = json!({"group": group, "to": second}).to_string();
            let request = Request::post("/admin/move-leader", body.as_bytes());
            call(cluster.nodes[0].admin, &request).await;
        }
    }
    let index = cluster.nodes.iter().position(|node| node.id == leader);
    cluster.kill_node(index.expect("a member"));
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn people_buy_tickets_whatever_happens() {
    run("checks", &ALL_EVENTS, None).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn tickets_open_without_a_connection() {
    run("phone", &["play", "changing"], None).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn tickets_change_hands_and_seats() {
    run("after-sale", &["theatre"], screenshots()).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_ticket_office_gets_through_a_season() {
    run("season", &[], screenshots()).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn people_choose_their_seats_on_a_map() {
    run("hall", &["theatre", "stadium"], None).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn an_organizer_comes_from_an_idea_to_the_first_sale() {
    run("organizer", &[], screenshots()).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn every_page_of_the_organizer_is_accessible() {
    run("organizer-pages", &ALL_EVENTS, None).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn organizers_draw_their_halls() {
    run("halls", &[], None).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn an_organizer_watches_a_sale_and_tickets_appear_on_other_websites() {
    run("live", &["theatre"], None).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn every_page_is_accessible_and_fits_every_screen() {
    run("pages", &ALL_EVENTS, screenshots()).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn every_page_has_room_for_large_letters() {
    run("letters", &ALL_EVENTS, None).await;
}
