//! No response has more than 4 kB of headers, which nginx would count as a failure of the node.
//!
//! [`Browser::send`] checks every response of all tests. Here every route of the API and every page gets long input.

use axum::body::Body;
use http::{HeaderValue, Request};
use test_server::TestServer;

use crate::browser::{Browser, HOST, noise};
use crate::organizer::organizer;
use crate::{shop, signed_in, theatre};

const FIELDS: [&str; 10] = [
    "return_to",
    "to",
    "code",
    "state",
    "email",
    "name",
    "q",
    "rows",
    "tickets",
    "section",
];

/// The paths of a router, which axum shows only in its debug output.
pub fn paths(router: &axum::Router) -> Vec<String> {
    let described = format!("{router:?}");
    let quoted = described.split('"').skip(1).step_by(2);
    let paths = quoted.filter(|text| text.starts_with('/') && !text.contains("__private"));
    paths.map(str::to_owned).collect()
}

fn with_parameters(path: &str, id: &str) -> String {
    let segments = path.split('/');
    let segments = segments.map(|segment| if segment.starts_with('{') { id } else { segment });
    segments.collect::<Vec<_>>().join("/")
}

#[tokio::test]
async fn long_input_makes_no_large_headers_on_any_route_or_page() {
    let origin = HeaderValue::from_static("https://house.example");
    let allowed = vec![origin.clone()];
    let server = TestServer::with_config(|config| config.allowed_origins = allowed).await;
    let event = theatre(&server).await;
    let paths = paths(&shop(&server, None));
    assert!(paths.len() > 150, "{paths:?}");
    for wanted in ["/t/{id}/google-wallet", "/api/v1/events/{id}"] {
        assert!(paths.iter().any(|path| path == wanted), "{wanted}");
    }
    // The longest accepted return address, whose encoding triples it; a form that just fits into a cookie; and more.
    let inputs = [
        format!("return_to=/{}", "%26".repeat(990)),
        format!("language=en&name={}", noise(2_100)),
        FIELDS.map(|field| format!("{field}=/{}", "a".repeat(4_200))).join("&"),
    ];
    let long_header = "x-a,".repeat(2_000);
    let mut visitors = [
        Browser::new(shop(&server, None)),
        signed_in(&server, "ann").await,
        organizer(&server, "olga").await,
    ];
    for (number, browser) in visitors.iter_mut().enumerate() {
        let cookies = browser.cookies.iter();
        let cookies = cookies.map(|(name, value)| format!("{name}={value}"));
        let cookies = cookies.collect::<Vec<_>>().join("; ");
        // The API ignores cookies, so one visitor is enough there.
        let is_due = |path: &&String| number == 0 || !path.starts_with("/api/");
        for path in paths.iter().filter(is_due) {
            let path = with_parameters(path, &event);
            let requests = inputs.iter().flat_map(|input| {
                let get = Request::get(format!("{path}?{input}"));
                let post = Request::post(&path).header("origin", format!("http://{HOST}"));
                [(get, String::new()), (post, input.clone())]
            });
            let preflight = Request::options(&path)
                .header("origin", &origin)
                .header("access-control-request-method", "POST")
                .header("access-control-request-headers", &long_header);
            for (request, body) in requests.chain([(preflight, String::new())]) {
                let request = request
                    .header("host", HOST)
                    .header("cookie", &cookies)
                    .header("x-request-id", &long_header)
                    .header("content-type", "application/x-www-form-urlencoded");
                let request = request.body(Body::from(body)).expect("a request");
                let page = browser.send(&path, request).await;
                assert_ne!(page.status, 500, "{path}");
            }
        }
    }
}

#[tokio::test]
async fn a_redirect_that_is_too_long_becomes_a_page_that_leads_on_and_keeps_its_cookies() {
    let server = TestServer::start().await;
    let event = theatre(&server).await;
    let mut guest = Browser::new(shop(&server, None));
    let path = format!("/e/{event}/queue?{}", "&".repeat(900));
    let request = Request::post(&path)
        .header("host", HOST)
        .header("origin", format!("http://{HOST}"))
        .header("content-type", "application/x-www-form-urlencoded")
        .body(Body::from("key=k"));
    let page = guest.send(&path, request.expect("a request")).await;
    assert_eq!((page.status.as_u16(), page.header("location")), (200, ""));
    assert!(page.html.contains("content=\"0;url=/signin?return_to="));
    assert!(guest.cookies.contains_key("usher_form"));
    assert_eq!(guest.click(&page, "Continue</a>").await.status, 200);
}
