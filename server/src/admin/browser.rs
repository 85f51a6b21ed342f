//! Protects the operators' listener from requests that other web sites send through an operator's browser.
//!
//! Any web site that an operator visits can send requests to loopback, where a development node requires no
//! token. Browsers name the origin of a request, so requests from other origins are refused (`Origin`,
//! `Sec-Fetch-Site`). So are requests for an unknown host name (`Host`): after DNS rebinding, an attacker's
//! site would have the same origin as this listener. Other programs send neither of the first two headers,
//! and an IP address in the third.

use std::net::Ipv6Addr;
use std::sync::Arc;

use api::AppState;
use api_types::problem::Code;
use api_types::problem::Problem;
use axum::extract::{Request, State};
use axum::http::{HeaderMap, Method, StatusCode, header};
use axum::middleware::Next;
use axum::response::Response;
use base::origin::Origin;

use super::access::CertificateIdentity;

/// Host names that requests may use, besides `localhost` and IP addresses.
#[derive(Clone, Debug)]
pub(super) struct HostNames(Arc<[String]>);

impl HostNames {
    /// Names have no port.
    pub(super) fn new(names: impl IntoIterator<Item = String>) -> Self {
        Self(names.into_iter().collect())
    }

    fn allow(&self, host: &str) -> bool {
        // A fully qualified name may end with a dot.
        let host = host.strip_suffix('.').unwrap_or(host);
        let known = |name: &String| name.eq_ignore_ascii_case(host);
        host.eq_ignore_ascii_case("localhost") || is_address(host) || self.0.iter().any(known)
    }
}

/// Middleware that refuses requests from other origins.
pub(super) async fn refuse_other_origins(
    State((names, api)): State<(HostNames, AppState)>,
    request: Request,
    next: Next,
) -> Response {
    // With TLS the browser has checked the name in the node's certificate.
    let has_tls = request.extensions().get::<CertificateIdentity>().is_some();
    match check(&request, &names, has_tls) {
        Ok(()) => next.run(request).await,
        Err(reason) => {
            tracing::warn!(reason, "request refused at the operators' listener");
            let code = Code::new(StatusCode::FORBIDDEN, "ORIGIN_FOREIGN", "Not the listener's own page");
            Problem::new(code, reason).render(&api.request_id(request.headers()))
        }
    }
}

fn check(request: &Request, names: &HostNames, has_tls: bool) -> Result<(), String> {
    let headers = request.headers();
    let host = single(headers, header::HOST.as_str())?;
    if let Some(host) = host.filter(|_| !has_tls)
        && !names.allow(without_port(host))
    {
        return Err(format!(
            "unknown host name {host:?}: use the listener's address or localhost, or add the name to the setting \
             admin_names"
        ));
    }
    if let Some(origin) = single(headers, header::ORIGIN.as_str())? {
        let own = Origin::parse(origin)
            .zip(host)
            .is_some_and(|(from, host)| from.matches_host_header(host));
        if !own {
            return Err(format!("requests from pages of {origin:?} are not allowed"));
        }
    }
    match single(headers, "sec-fetch-site")? {
        None | Some("same-origin" | "none") => Ok(()),
        Some(_) if is_link_to_page(request) => Ok(()),
        Some(site) => Err(format!("requests from other pages ({site}) are not allowed")),
    }
}

/// A link on another site may open the page: that changes nothing, and the other site cannot read the
/// response.
fn is_link_to_page(request: &Request) -> bool {
    let has = |name, word: &str| request.headers().get(name).is_some_and(|value| value == word);
    request.method() == Method::GET
        && request.uri().path() == "/"
        && has("sec-fetch-mode", "navigate")
        && has("sec-fetch-dest", "document")
}

/// The value of a header that must not occur twice.
fn single<'a>(headers: &'a HeaderMap, name: &str) -> Result<Option<&'a str>, String> {
    let mut values = headers.get_all(name).iter();
    match (values.next(), values.next()) {
        (None, _) => Ok(None),
        (Some(value), None) => match value.to_str() {
            Ok(text) => Ok(Some(text)),
            Err(_) => Err(format!("the header {name} is not text")),
        },
        (Some(_), Some(_)) => Err(format!("the header {name} occurs twice")),
    }
}

fn without_port(host: &str) -> &str {
    let is_port = |port: &str| port.bytes().all(|digit| digit.is_ascii_digit());
    match host.rsplit_once(':') {
        Some((name, port)) if is_port(port) => name,
        _ => host,
    }
}

/// IP addresses are allowed: no DNS server can redirect them.
fn is_address(host: &str) -> bool {
    let ipv6 = host.strip_prefix('[').and_then(|rest| rest.strip_suffix(']'));
    match ipv6 {
        Some(ipv6) => ipv6.parse::<Ipv6Addr>().is_ok(),
        None => host.parse::<std::net::Ipv4Addr>().is_ok(),
    }
}

#[cfg(test)]
mod tests {
    use axum::body::Body;

    use super::*;

    fn send(method: &str, path: &str, headers: &[(&str, &str)]) -> Result<(), String> {
        let request = Request::builder().method(method).uri(path);
        let request = headers
            .iter()
            .fold(request, |request, (name, value)| request.header(*name, *value));
        let request = request.body(Body::empty()).expect("a request");
        let names = HostNames::new(["ops.example".to_owned()]);
        check(&request, &names, false)
    }

    const OWN: (&str, &str) = ("host", "127.0.0.1:8091");

    #[test]
    fn addresses_localhost_and_configured_names_are_allowed() {
        for host in [
            "127.0.0.1:8091",
            "127.0.0.1",
            "[::1]:8091",
            "[::1]",
            "localhost:8091",
            "LOCALHOST",
            "localhost.",
            "ops.example:8091",
            "OPS.example.",
        ] {
            assert_eq!(send("POST", "/admin/init", &[("host", host)]), Ok(()), "{host}");
        }
        assert_eq!(send("GET", "/admin/status", &[]), Ok(()));
    }

    #[test]
    fn other_host_names_are_refused() {
        for host in [
            "evil.example:8091",
            "127.0.0.1.evil.example:8091",
            "localhost.evil.example",
            "",
            "evil.example:",
            "[::1].evil.example",
            "2130706433",
            "ops.example.evil",
        ] {
            for method in ["GET", "POST"] {
                assert!(send(method, "/admin/status", &[("host", host)]).is_err(), "{host}");
            }
        }
        let both = [OWN, ("host", "evil.example")];
        assert!(send("GET", "/admin/status", &both).is_err());
    }

    #[test]
    fn only_the_listeners_own_pages_may_send_requests() {
        let from = |origin| send("POST", "/admin/init", &[OWN, ("origin", origin)]);
        assert_eq!(from("http://127.0.0.1:8091"), Ok(()));
        for foreign in [
            "http://127.0.0.1:3000",
            "http://localhost:8091",
            "https://evil.example",
            "null",
            "http://127.0.0.1:8091.evil.example",
            "",
            "127.0.0.1:8091",
        ] {
            assert!(from(foreign).is_err(), "{foreign}");
        }
        let from_site = |site| send("GET", "/admin/live", &[OWN, ("sec-fetch-site", site)]);
        assert_eq!((from_site("same-origin"), from_site("none")), (Ok(()), Ok(())));
        for site in ["cross-site", "same-site", "whatever"] {
            assert!(from_site(site).is_err(), "{site}");
        }
    }

    #[test]
    fn a_link_on_another_site_may_only_open_the_page() {
        let link = [
            OWN,
            ("sec-fetch-site", "cross-site"),
            ("sec-fetch-mode", "navigate"),
            ("sec-fetch-dest", "document"),
        ];
        assert_eq!(send("GET", "/", &link), Ok(()));
        assert!(send("GET", "/admin/status", &link).is_err());
        assert!(send("POST", "/", &link).is_err());
        let framed = [link[0], link[1], link[2], ("sec-fetch-dest", "iframe")];
        assert!(send("GET", "/", &framed).is_err());
    }
}
