//! Protection of visitors: what other sites can do, what the browser may load, and what text can become.

use axum::body::Body;
use http::Request;
use serde_json::json;
use test_server::TestServer;

use crate::browser::{Browser, HOST};
use crate::{shop, signed_in, theatre};

#[tokio::test]
async fn forms_of_other_sites_are_refused() {
    let server = TestServer::start().await;
    let event = theatre(&server).await;
    let mut ann = signed_in(&server, "ann").await;
    let cookie = format!("usher_session={}", ann.cookies["usher_session"]);
    let path = format!("/e/{event}/reserve");
    for (name, value) in [
        ("sec-fetch-site", "cross-site"),
        ("sec-fetch-site", "same-site"),
        ("origin", "https://evil.example"),
        ("origin", "null"),
        ("x-nothing", ""),
    ] {
        let request = Request::post(&path)
            .header("host", HOST)
            .header("cookie", &cookie)
            .header("content-type", "application/x-www-form-urlencoded")
            .header(name, value)
            .body(Body::from("action=find&count=1&key=k"));
        let page = ann.send(&path, request.expect("a request")).await;
        assert_eq!(page.status, 403, "{name}: {value}");
        page.has("This request came from another site");
    }
}

#[tokio::test]
async fn names_cannot_become_markup() {
    let server = TestServer::start().await;
    let attack = "<img src=x onerror=\"alert('1')\"> & </title>";
    let change = |event: &mut serde_json::Value| {
        event["name"] = json!(attack);
        event["venue"] = json!(attack);
    };
    let event = server.event(change).await;
    let mut ann = signed_in(&server, "ann").await;
    let mut pages = vec![ann.open("/").await, ann.open(&format!("/e/{event}")).await];
    let seats = ann.open(&format!("/e/{event}/seats?section=%3Cscript%3E")).await;
    let found = ann.press(&seats, "Find best seats", &[("count", "1")]).await;
    let checkout = ann.click(&found, "Keep these seats").await;
    let tickets = ann.press(&checkout, "Pay €90", &[]).await;
    let mut guest = Browser::new(shop(&server, None));
    let signin = guest.open("/signin?return_to=/%22%3E%3Cscript%3E").await;
    pages.extend([seats, found, checkout, tickets, signin]);
    for page in &pages {
        assert_eq!(page.status, 200, "{}", page.path);
        assert!(
            !page.html.contains("<img src=x") && !page.html.contains("<script>"),
            "{}",
            page.path
        );
        assert!(page.html.contains("Old &#60;Theatre&#62;"), "{}", page.path);
        for inline in ["<style", " style=", " onclick=", "javascript:"] {
            assert!(!page.html.contains(inline), "{}: {inline}", page.path);
        }
    }
    assert!(pages[0].html.contains("&#60;img src=x"));
}

#[tokio::test]
async fn pages_load_files_of_this_shop_only_and_browsers_keep_them() {
    let server = TestServer::start().await;
    let mut guest = Browser::new(shop(&server, Some("https://shop.example")));
    let page = guest.open("/").await;
    let policy = page.header("content-security-policy");
    assert!(policy.starts_with("default-src 'none'; script-src 'self'") && !policy.contains("unsafe"));
    assert_eq!(page.header("x-content-type-options"), "nosniff");
    assert_eq!(page.header("referrer-policy"), "same-origin");
    assert_eq!(page.header("strict-transport-security"), "max-age=31536000");
    let addresses = page.html.split('"').filter(|text| text.starts_with("/assets/"));
    let addresses: Vec<String> = addresses.map(str::to_owned).collect();
    assert!(addresses.len() >= 3);
    for address in addresses {
        let file = guest.open(&address).await;
        assert_eq!(file.status, 200, "{address}");
        assert_eq!(file.header("cache-control"), "public, max-age=31536000, immutable");
        // A page of another release gets today's file, and nothing remembers it.
        let (_, name) = address.rsplit_once('/').expect("a name");
        let other = guest.open(&format!("/assets/0000/{name}")).await;
        assert_eq!(
            (other.status.as_u16(), other.header("cache-control")),
            (200, "no-store")
        );
    }
    let plain = Browser::new(shop(&server, None)).open("/").await;
    assert_eq!(plain.header("strict-transport-security"), "");
}

#[tokio::test]
async fn the_language_is_chosen_by_the_browser_or_the_visitor() {
    let server = TestServer::start().await;
    theatre(&server).await;
    let mut ann = Browser::new(shop(&server, None));
    ann.language = "de-AT,de;q=0.9";
    let german = ann.open("/").await;
    assert!(german.html.contains("<html lang=\"de\" "));
    german.has("15 € bis 68 €");
    let english = ann.press(&german, "English", &[]).await;
    english.has("€15 to €68");
    ann.open("/").await.has("€15 to €68");
}

#[tokio::test]
async fn redirects_stay_on_this_site() {
    let server = TestServer::start().await;
    let mut ann = signed_in(&server, "ann").await;
    let page = ann.open("/").await;
    for foreign in ["//evil.example", "https://evil.example", "/\\evil.example"] {
        let answer = ann.press_once(&page, "Deutsch", &[("return_to", foreign)]).await;
        assert_eq!(answer.header("location"), "/");
        let encoded: String = form_urlencoded::byte_serialize(foreign.as_bytes()).collect();
        let answer = ann.open(&format!("/signin?return_to={encoded}")).await;
        assert_eq!(answer.path, "/", "a visitor who is signed in continues");
    }
}

#[tokio::test]
async fn unknown_paths_get_a_page_and_those_of_the_api_a_problem() {
    let server = TestServer::start().await;
    let mut guest = Browser::new(shop(&server, None));
    for path in ["/nothing", "/e/nothing", "/e/x%2F..%2Fqueue", "/o/1/2"] {
        let page = guest.open(path).await;
        assert_eq!(page.status, 404, "{path}");
        assert_eq!(page.header("content-type"), "text/html; charset=utf-8", "{path}");
    }
    for path in ["/api/v1/nothing", "/api/", "/webhooks/nothing"] {
        let answer = guest.open(path).await;
        assert_eq!(answer.status, 404, "{path}");
        assert_eq!(answer.header("content-type"), "application/problem+json", "{path}");
    }
}

#[tokio::test]
async fn a_busy_node_is_asked_again_by_the_page_itself() {
    let server = TestServer::with_config(|config| config.limits.requests_max = 1).await;
    let mut guest = Browser::new(shop(&server, None));
    let page = guest.open("/").await;
    assert_eq!(page.status, 503);
    page.has("We are very busy right now");
    assert!(page.html.contains("<meta http-equiv=\"refresh\""));
    assert_eq!(page.header("retry-after"), "1");
}

/// A proxy kept the compressed picture and gave it to programs that do not understand gzip.
#[tokio::test]
async fn caches_keep_compressed_pictures_apart() {
    let server = TestServer::start().await;
    let event = theatre(&server).await;
    let mut guest = Browser::new(shop(&server, None));
    let picture = guest.open(&format!("/poster/{event}.svg")).await;
    assert_eq!(picture.header("vary"), "Accept-Encoding");
}

/// Browsers send no cookies with a form of another site, and Apple's answer is one. The redirect makes it a request
/// with cookies.
#[tokio::test]
async fn a_provider_can_answer_with_a_form() {
    let server = TestServer::start().await;
    let mut guest = Browser::new(shop(&server, None));
    let path = "/signin/oidc/apple/callback";
    let request = Request::post(path)
        .header("host", HOST)
        .header("origin", "https://appleid.apple.com")
        .header("sec-fetch-site", "cross-site")
        .header("content-type", "application/x-www-form-urlencoded")
        .body(Body::from("state=a%2Bb&code=c%20d&user=%7B%22name%22%3A%7B%7D%7D"));
    let answer = guest.send(path, request.expect("a request")).await;
    let target = format!("{path}?state=a%2Bb&code=c+d&error=");
    assert_eq!((answer.status.as_u16(), answer.header("location")), (303, &*target));
}
