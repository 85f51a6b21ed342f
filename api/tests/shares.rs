//! Goal: what one house takes of a node's pools and of the cluster's queues leaves room for the others.
//!
//! Method: a test holds a pool's units itself, or sends bodies that never end, and polls the requests that have to
//! wait.

use std::convert::Infallible;
use std::sync::atomic::Ordering;
use std::task::Poll;

use api::bodies::FromFront;
use axum::body::Body;
use back_office::imported_tickets::ImportedBytes;
use back_office::letters::LetterMails;
use base::pools::{Permit, ResourcePool, Tenant};
use bytes::Bytes;
use futures::future::{BoxFuture, join_all};
use futures::{FutureExt, stream};
use http::Request;
use ledger::ShardId;
use locale::Language;
use mail::MailSource;
use people::HouseId;
use sale::mails::OrderMails;
use serde_json::{Value, json};
use test_server::TestServer;
use test_server::server::{Answer, example, request};

use crate::{houses, lists};

const MIB: usize = 1 << 20;

/// The tokens of two houses' founders, each with an event on sale in one shard.
async fn two_houses(server: &TestServer) -> [(String, String); 2] {
    let mut event = example();
    event["spread"] = json!(1);
    let house = async |founder| {
        let token = server.token(founder, "organizer").await;
        let created = server.post("/api/v1/events", &token, event.clone()).await;
        let id = text(&created.expect(201), "event_id");
        server.open_sale(&id, &token).await;
        (token, id)
    };
    [house("olga").await, house("oskar").await]
}

fn text(answer: &Value, field: &str) -> String {
    answer[field].as_str().expect("a text").to_owned()
}

fn announcing(method: &str, path: &str, token: &str, bytes: usize, body: Body) -> Request<Body> {
    let request = request(method, path, token).header("content-length", bytes);
    let request = request.header("idempotency-key", "key");
    request.body(body).expect("a request")
}

fn endless() -> Body {
    Body::from_stream(stream::pending::<Result<Bytes, Infallible>>())
}

/// Takes all threads of a pool.
pub fn occupy(pool: &ResourcePool) -> Vec<Permit> {
    let tenants = (0..).map(|house| Tenant {
        house: Some(HouseId(house)),
        ..Tenant::default()
    });
    tenants.map_while(|it| pool.try_enter(it, 1).ok()).collect()
}

/// Sends a request that is not answered at once.
fn begin(server: &TestServer, request: Request<Body>) -> BoxFuture<'_, Answer> {
    // Without its budget, a task would seem to wait after some requests.
    let mut sending = tokio::task::unconstrained(server.send(request)).boxed();
    let answer = (&mut sending).now_or_never();
    assert!(answer.is_none(), "{answer:?}");
    sending
}

fn get(path: &str, token: &str) -> Request<Body> {
    let request = request("GET", path, token).body(Body::empty());
    request.expect("a request")
}

pub fn pool_metric(server: &TestServer, metric: &str, pool: &str) -> usize {
    let (text, name) = (
        server.state.metrics.render(),
        format!("usher_api_pool_{metric}{{kind=\"{pool}\"}} "),
    );
    let value = text.lines().find_map(|line| line.strip_prefix(&name));
    value.expect("the series").parse().expect("a number")
}

/// Polls a request until it waits in `pool`. Returns its answer if it ends without that.
pub async fn until_waiting(
    server: &TestServer,
    pool: &str,
    sending: &mut (impl Future<Output = Answer> + Unpin),
) -> Option<Answer> {
    let before = pool_metric(server, "waiting", pool);
    while pool_metric(server, "waiting", pool) == before {
        if let Some(answer) = (&mut *sending).now_or_never() {
            return Some(answer);
        }
        tokio::task::yield_now().await;
    }
    None
}

#[tokio::test]
async fn a_large_body_is_not_read_without_the_right() {
    let server = TestServer::start().await;
    let [(olga, event), (oskar, _)] = two_houses(&server).await;
    houses::name(&server, &olga, "Old Theatre").await;
    houses::invite(&server, &olga, "nina@example.org", "numbers").await;
    let nina = houses::organizer(&server, "nina@example.org").await;
    let send = async |method, path: &str, token| {
        let unread = stream::poll_fn(|_| -> Poll<Option<Result<Bytes, Infallible>>> { panic!("the body is read") });
        let request = announcing(method, path, token, 100_000, Body::from_stream(unread));
        server.send(request).await
    };
    for (method, end) in [
        ("POST", "/imported-tickets"),
        ("POST", "/guest-list/preview"),
        ("POST", "/guest-list"),
        ("POST", "/vouchers"),
        ("POST", "/reseating"),
        ("POST", "/reseating/apply"),
        ("PATCH", ""),
    ] {
        let path = format!("/api/v1/events/{event}{end}");
        send(method, &path, &nina).await.refused(403, "ROLE_MISSING");
        send(method, &path, &oskar).await.refused(403, "FORBIDDEN");
    }
    for (method, end) in [
        ("POST", "charts"),
        ("POST", "pictures"),
        ("POST", "events"),
        ("POST", "drafts"),
        ("POST", "organizer/letters"),
        ("POST", "gate/scans"),
        ("PATCH", "house"),
    ] {
        let refused = send(method, &format!("/api/v1/{end}"), &nina).await;
        refused.refused(403, "ROLE_MISSING");
    }
    // The key of a request does not raise its route's limit.
    let path = format!("/api/v1/events/{event}/series");
    let refused = send("POST", &path, &olga).await;
    refused.refused(413, "BODY_TOO_LARGE");
}

#[tokio::test]
async fn unfinished_uploads_of_a_house_leave_memory_for_others() {
    let server = TestServer::start().await;
    let [(olga, event), (oskar, other)] = two_houses(&server).await;
    let import = |event: &str| format!("/api/v1/events/{event}/imported-tickets");
    let upload = || announcing("POST", &import(&event), &olga, 30 * MIB, endless());
    let unfinished = Vec::from_iter((0..40).map(|_| begin(&server, upload())));
    let budget = || ["used", "waiting"].map(|metric| pool_metric(&server, metric, "bodies"));
    assert_eq!(budget(), [30 * MIB, 39]);

    let mut forwarded = upload();
    forwarded.extensions_mut().insert(FromFront);
    let refused = server.send(forwarded).await;
    assert_eq!(refused.header("retry-after"), "1");
    refused.refused(503, "OVERLOADED");

    // In chunks, so that its length is not known.
    let lines = (0..1_000).map(|number| format!("TK{number:010},Guest\n"));
    let lines = std::iter::once("Code,Name\n".to_owned()).chain(lines);
    let list = Body::from_stream(stream::iter(lines.map(Ok::<_, Infallible>)));
    let list = request("POST", &import(&other), &oskar).body(list);
    let imported = server.send(list.expect("a request")).await.expect(201);
    assert_eq!(imported["valid"], 1_000);
    let stored = ImportedBytes::read(&*server.backend).expect("all shards");
    let [all, of_house] = stored.caps();
    assert!((200_000..400_000).contains(&all.used), "{all:?}");
    assert_eq!(of_house.used, all.used);

    drop(unfinished);
    assert_eq!(budget(), [0, 0]);
}

#[tokio::test]
async fn long_requests_of_one_house_do_not_keep_another_house_out() {
    let server = TestServer::start().await;
    let [(olga, _), (oskar, other)] = two_houses(&server).await;
    let threads = occupy(&server.state.pools.calculations);
    let own = "/api/v1/organizer/events";
    let mut waiting = Vec::from_iter((0..98).map(|_| begin(&server, get(own, &olga))));
    server.get(own, &olga).await.refused(503, "OVERLOADED");
    let search = format!("/api/v1/gate/search?text=guest&event_id={other}");
    waiting.push(begin(&server, get(&search, &oskar)));
    waiting.push(begin(&server, get("/api/v1/events", "")));
    drop(threads);
    for answer in join_all(waiting).await {
        answer.expect(200);
    }
}

#[tokio::test]
async fn a_download_waits_for_a_thread() {
    let server = TestServer::start().await;
    let [(_, event), _] = two_houses(&server).await;
    let ann = server.token("ann", "buyer").await;
    let (order, _) = server.buy(&event, &ann, ["A-2-1"]).await;
    let threads = occupy(&server.state.pools.figures);
    let path = format!("{order}/tickets.pdf");
    let mut download = server.get(&path, &ann).boxed_local();
    let early = until_waiting(&server, "figures", &mut download).await;
    assert!(early.is_none(), "{early:?}");
    drop(threads);
    assert_eq!(download.await.status, 200);
}

#[tokio::test]
async fn a_buyer_does_not_wait_behind_the_visitors_of_archived_events() {
    let server = TestServer::start().await;
    let [(_, large), (_, small)] = two_houses(&server).await;
    let ann = server.token("ann", "buyer").await;
    let (order, _) = server.buy(&small, &ann, ["A-2-1"]).await;
    for event in [&large, &small] {
        server.archive(event).await;
    }
    let later = tokio::time::Instant::now() + std::time::Duration::from_secs(3_600);
    assert_eq!(server.state.archives.expire(later), 0);
    let loader = occupy(&server.state.pools.archives);
    let page = format!("/api/v1/events/{large}");
    let visitors = Vec::from_iter((0..294).map(|_| begin(&server, get(&page, ""))));
    server.get(&page, "").await.refused(503, "OVERLOADED");
    let mut buyer = begin(&server, get(&order, &ann));
    // The order is looked up in the archive's index first.
    while pool_metric(&server, "waiting", "archives") == visitors.len() {
        tokio::task::yield_now().await;
        assert!((&mut buyer).now_or_never().is_none());
    }
    let reads = || server.backend.blobs.reads.load(Ordering::SeqCst);
    let before = reads();
    drop(loader);
    let mut visitors = visitors.into_iter();
    // The other visitors are not polled, so the buyer would wait for ever behind them.
    let first = visitors.next().expect("a visitor");
    let (first, buyer) = tokio::join!(first, buyer);
    first.expect(200);
    buyer.expect(200);
    for answer in join_all(visitors).await {
        answer.expect(200);
    }
    assert!(reads() - before < 10, "visitors share one load");
}

#[tokio::test]
async fn a_house_with_all_its_streams_leaves_some_for_others() {
    let server = TestServer::with_config(|config| config.limits.streams_max = 2).await;
    let [(_, event), (_, other)] = two_houses(&server).await;
    let mut open = Vec::new();
    for event in [&event, &event, &event, &other] {
        let mut request = get(&format!("/api/v1/events/{event}/seats"), "");
        let accept = "text/event-stream".parse().expect("a header");
        request.headers_mut().insert("accept", accept);
        open.push(server.stream(request).await);
    }
    let statuses = Vec::from_iter(open.iter().map(|it| it.status().as_u16()));
    assert_eq!(statuses, [200, 200, 503, 200]);
}

/// Asserts that one of the first two emails of a source is for Zoe.
async fn assert_zoe_is_next(source: impl MailSource) {
    let mut recipients = Vec::new();
    for id in source.due(2, &|_| true).ids {
        recipients.push(source.message(id).await.expect("it can be written").to);
    }
    assert!(recipients.contains(&"zoe@example.org".to_owned()), "{recipients:?}");
}

#[tokio::test]
async fn houses_take_turns_in_the_queues_of_emails() {
    let server = TestServer::start().await;
    // With a section in every shard, so that both houses have orders in the same one.
    let (olga, large) = (server.token("olga", "organizer").await, server.event(|_| ()).await);
    let oskar = server.token("oskar", "organizer").await;
    let small = server.post("/api/v1/events", &oskar, example()).await;
    let small = text(&small.expect(201), "event_id");
    server.open_sale(&small, &oskar).await;
    let order = async |event: &str, name: &str, seat: &str| -> ShardId {
        let buyer = lists::person(&server, name, Language::EN).await;
        let (path, _) = server.buy(event, &buyer, [seat]).await;
        let id = path.rsplit('/').next().and_then(catalogue::text::parse_order);
        id.expect("an id").home()
    };
    for section in ["A", "B-left", "C"] {
        for row in 2..5 {
            let name = format!("{section}{row}");
            order(&large, &name, &format!("{section}-{row}-1")).await;
        }
    }
    let shard = order(&small, "Zoe", "A-2-1").await;
    for (founder, event) in [(&olga, &large), (&oskar, &small)] {
        let letter = json!({"events": [event], "subject": "Bring a coat", "text": "It is cold."});
        let sent = server.post("/api/v1/organizer/letters", founder, letter);
        sent.await.expect(202);
    }
    let context = server.context.clone();
    assert_zoe_is_next(OrderMails::new(context.clone(), shard)).await;
    assert_zoe_is_next(LetterMails { context }).await;
}
