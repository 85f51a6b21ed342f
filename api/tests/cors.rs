//! Web pages of allowed origins can use the API from a browser, and others cannot.

use axum::body::Body;
use http::HeaderValue;
use test_server::TestServer;
use test_server::server::{Answer, request};

const SHOP: &str = "https://tickets.example";
const RESERVE: &str = "/api/v1/seats/reserve";

async fn server_for(origins: &[&'static str]) -> TestServer {
    let origins = origins.iter().copied().map(HeaderValue::from_static);
    TestServer::with_config(|config| config.allowed_origins = origins.collect()).await
}

/// What a browser asks before a page may send a reservation.
async fn preflight(server: &TestServer, origin: &str) -> Answer {
    let request = request("OPTIONS", RESERVE, "")
        .header("origin", origin)
        .header("access-control-request-method", "POST")
        .header(
            "access-control-request-headers",
            "authorization,content-type,idempotency-key",
        );
    let request = request.body(Body::empty()).expect("a request");
    server.send(request).await
}

#[tokio::test]
async fn a_page_of_an_allowed_origin_may_send_requests_and_read_their_answers() {
    let server = server_for(&["https://other.example", SHOP]).await;
    let allowed = preflight(&server, SHOP).await;
    assert_eq!(allowed.status, 200);
    assert_eq!(allowed.header("access-control-allow-origin"), SHOP);
    let methods = allowed.header("access-control-allow-methods");
    for method in ["GET", "POST", "PATCH", "DELETE"] {
        assert!(methods.contains(method), "{methods}");
    }
    let headers = allowed.header("access-control-allow-headers");
    for header in ["authorization", "content-type", "idempotency-key"] {
        assert!(headers.contains(header), "{headers}");
    }

    // Each route can be called, with each header that it reads.
    let description = server.get("/openapi.json", "").await.expect(200);
    for route in api::routes() {
        let operation = &description["paths"][route.path][route.method.as_str().to_lowercase()];
        let parameters = operation["parameters"].as_array();
        let documented = parameters.into_iter().flatten().filter(|one| one["in"] == "header");
        let names = documented.map(|one| one["name"].as_str().expect("a name").to_lowercase());
        // These are read before the route is chosen.
        let always = ["authorization", "content-type", "traceparent", "x-request-id"];
        let names: Vec<String> = names.chain(always.map(str::to_owned)).collect();
        let asked = request("OPTIONS", route.path, "")
            .header("origin", SHOP)
            .header("access-control-request-method", route.method.as_str())
            .header("access-control-request-headers", names.join(","));
        let allowed = server.send(asked.body(Body::empty()).expect("a request")).await;
        assert!(
            allowed
                .header("access-control-allow-methods")
                .contains(route.method.as_str())
        );
        let headers = allowed.header("access-control-allow-headers");
        for name in names {
            assert!(headers.split(',').any(|one| one == name), "{}: {name}", route.name);
        }
    }

    // A refusal can be read as well.
    let post = request("POST", RESERVE, "").header("origin", SHOP);
    let refused = server.send(post.body(Body::from("{}")).expect("a request"));
    let refused = refused.await;
    assert_eq!(refused.header("access-control-allow-origin"), SHOP);
    let exposed = refused.header("access-control-expose-headers");
    for header in ["retry-after", "etag", "x-request-id"] {
        assert!(exposed.contains(header), "{exposed}");
    }
    // A shared cache must not give the answer for one origin to another.
    assert!(refused.header("vary").contains("origin"));
    assert_eq!(refused.header("access-control-allow-credentials"), "");
    refused.refused(401, "UNAUTHENTICATED");
}

#[tokio::test]
async fn pages_of_other_origins_are_not_allowed_and_without_a_list_none_are() {
    let server = server_for(&[SHOP]).await;
    for origin in ["https://evil.example", "http://tickets.example", "null"] {
        let answer = preflight(&server, origin).await;
        assert_eq!(answer.header("access-control-allow-origin"), "", "{origin}");
    }
    let server = server_for(&[]).await;
    let answer = preflight(&server, SHOP).await;
    assert_eq!(answer.header("access-control-allow-origin"), "");
    answer.refused(405, "METHOD_NOT_ALLOWED");
}
