//! The cache of public responses. Each fetch answers with its own number, which shows where a response comes from.

use std::cell::Cell;

use api::PublicCache;
use axum::body::{Body, to_bytes};
use axum::extract::Request;
use axum::response::Response;
use futures::future::join_all;
use http::response::Builder;

const FOR_EVER: &str = "public, max-age=31536000, immutable";

#[derive(Default)]
struct Origin {
    cache: PublicCache,
    fetches: Cell<u32>,
}

fn caching(value: &str) -> Builder {
    Response::builder().header("cache-control", value)
}

fn request(target: &str, headers: &[(&str, &str)]) -> Request {
    let mut request = Request::get(target);
    for (name, value) in headers {
        request = request.header(*name, *value);
    }
    request.body(Body::empty()).unwrap()
}

impl Origin {
    /// The body is the request's method and headers, followed by `padding` bytes.
    async fn answer(&self, request: Request, head: Builder, padding: usize) -> Response {
        let fetch = |request: Request| async move {
            let number = self.fetches.replace(self.fetches.get() + 1) + 1;
            tokio::task::yield_now().await;
            let body = format!("{} {:?}", request.method(), request.headers());
            let body = Body::from(body + &" ".repeat(padding));
            Ok(head.header("fetch", number).body(body).unwrap())
        };
        self.cache.get(request, fetch).await.unwrap()
    }

    async fn number(&self, target: &str, head: Builder, padding: usize) -> u32 {
        let response = self.answer(request(target, &[]), head, padding).await;
        response.headers()["fetch"].to_str().unwrap().parse().unwrap()
    }
}

#[tokio::test]
async fn a_crowd_shares_one_fetch_for_each_encoding_and_nothing_of_its_first_member() {
    let origin = Origin::default();
    let personal = [
        ("cookie", "usher_session=ann"),
        ("authorization", "Bearer ann"),
        ("accept-language", "de"),
        ("origin", "https://ann.example"),
        ("x-forwarded-for", "192.0.2.1"),
        ("accept-encoding", "br, gzip"),
    ];
    let mut first = request("/a", &personal);
    *first.method_mut() = http::Method::HEAD;
    let head = caching(FOR_EVER).header("x-request-id", "ann");
    let others = (0..20).map(|_| request("/a", &[("accept-encoding", "gzip")]));
    let others = others.map(|request| origin.answer(request, caching(FOR_EVER), 0));
    let first = origin.answer(first, head.header("ratelimit", "1"), 0);
    let (first, others) = futures::future::join(first, join_all(others)).await;
    assert_eq!(first.headers()["x-request-id"], "ann");
    for response in others {
        let names: Vec<_> = response.headers().keys().map(|it| it.as_str()).collect();
        assert_eq!(names, ["cache-control", "fetch"]);
        assert_eq!(
            to_bytes(response.into_body(), 1_000).await.unwrap(),
            r#"GET {"x-forwarded-for": "192.0.2.1", "accept-encoding": "gzip"}"#
        );
    }
    let plain = request("/a", &[("accept-encoding", "gzip;q=0")]);
    let plain = origin.answer(plain, caching(FOR_EVER), 0).await;
    assert_eq!(plain.headers()["fetch"], "2");
    assert_eq!(origin.number("/a", caching(FOR_EVER), 0).await, 3);
    assert_eq!(origin.number("/a?b", caching(FOR_EVER), 0).await, 4);
}

#[tokio::test]
async fn only_successful_public_responses_of_limited_size_are_stored() {
    let origin = Origin::default();
    let refused = [
        (Response::builder(), 0),
        (caching("private, max-age=86400"), 0),
        (caching("no-store"), 0),
        (caching("public, max-age=0"), 0),
        (caching(FOR_EVER).status(404), 0),
        (caching(FOR_EVER).header("set-cookie", "a=b"), 0),
        (caching(FOR_EVER), 16 << 20),
        // The first one that is stored. It is as large as the list of 10,000 events.
        (caching(FOR_EVER), 5 << 20),
    ];
    for (number, (head, padding)) in (1..).zip(refused) {
        assert_eq!(origin.number("/a", head, padding).await, number);
    }
    assert_eq!(origin.number("/a", caching(FOR_EVER), 0).await, 8);
    let post = Request::post("/a").body(Body::empty()).unwrap();
    let posted = origin.answer(post, caching(FOR_EVER), 0).await;
    assert_eq!(posted.headers()["fetch"], "9");
}

#[tokio::test]
async fn a_full_cache_keeps_what_is_used_and_counts_what_clients_have_not_read() {
    const LARGE: usize = 3 << 20;
    let origin = Origin::default();
    // Each fetch has a body of another length.
    let length = || LARGE + origin.fetches.get() as usize;
    let number = async |target: &str| origin.number(target, caching(FOR_EVER), length()).await;
    for other in 0..30 {
        assert_eq!(number("/busy").await, 1);
        number(&format!("/{other}")).await;
    }
    assert_eq!(number("/0").await, 32);

    let mut unread = Vec::new();
    for other in 0..30 {
        let request = request(&format!("/one-picture?{other}"), &[]);
        unread.push(origin.answer(request, caching(FOR_EVER), LARGE).await);
    }
    assert_eq!(number("/early").await, number("/early").await);
    for other in 0..30 {
        let request = request(&format!("/unread/{other}"), &[]);
        unread.push(origin.answer(request, caching(FOR_EVER), length()).await);
    }
    assert_ne!(number("/late").await, number("/late").await);
    drop(unread);
    assert_eq!(number("/late").await, number("/late").await);
}
