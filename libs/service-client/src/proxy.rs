//! Tunnels through the proxy that the environment names (`CONNECT`). TLS ends at the server, so the proxy reads no
//! request.

use std::error::Error;
use std::sync::OnceLock;
use std::time::Duration;

use http::Uri;
use http::uri::Scheme;
use hyper_util::client::legacy::connect::HttpConnector;
use hyper_util::client::legacy::connect::proxy::Tunnel;
use hyper_util::client::proxy::matcher::{Intercept, Matcher};
use hyper_util::rt::TokioIo;
use tokio::net::TcpStream;
use tokio::time::timeout;
use tower::ServiceExt;

use crate::client::root_cause;

/// The matcher reads each in upper case, or else in lower case.
const VARIABLES: [&str; 3] = ["HTTPS_PROXY", "HTTP_PROXY", "ALL_PROXY"];

/// One for the process, like the environment.
static PROXIES: OnceLock<Matcher> = OnceLock::new();

/// Makes the clients of this process open their further connections as `HTTPS_PROXY`, `HTTP_PROXY`, `ALL_PROXY` and
/// `NO_PROXY` say. [`Client::direct`](crate::Client::direct) is exempt.
///
/// # Errors
/// The variable that cannot be used, without its value, which can contain a password.
pub fn use_proxy_variables() -> Result<(), String> {
    for name in VARIABLES {
        let value = std::env::var(name).or_else(|_| std::env::var(name.to_lowercase()));
        // The matcher would skip an invalid value, and connect directly.
        if value.is_ok_and(|url| !url.is_empty() && !is_http_proxy(url)) {
            return Err(format!(
                "{name} must be http://HOST:PORT or http://USER:PASSWORD@HOST:PORT, with special characters percent-encoded. \
                 Proxies with https:// or SOCKS are not supported"
            ));
        }
    }
    PROXIES.get_or_init(Matcher::from_env);
    Ok(())
}

fn is_http_proxy(url: String) -> bool {
    let any_server = Uri::from_static("https://server.invalid");
    let proxy = Matcher::builder().all(url).build_lossy().intercept(&any_server);
    proxy.is_some_and(|proxy| {
        let uri = proxy.uri();
        // Another authority has an invalid port, or the rest of a password with `@`.
        let is_host = uri.authority().is_some_and(|authority| {
            let text = authority.as_str();
            !text.contains('@') && (authority.port().is_some() || text == authority.host())
        });
        uri.scheme() == Some(&Scheme::HTTP) && is_host
    })
}

/// `None`: the server is called directly.
pub(crate) fn for_server(server: &Uri) -> Option<Intercept> {
    PROXIES.get()?.intercept(server)
}

/// A connection to the first of `targets` that the proxy reaches. They share the time.
pub(crate) async fn tunnel(
    proxy: &Intercept,
    tcp: HttpConnector,
    targets: Vec<Uri>,
    time: Duration,
) -> Result<TokioIo<TcpStream>, Box<dyn Error + Send + Sync>> {
    let mut tunnel = Tunnel::new(proxy.uri().clone(), tcp);
    if let Some(credentials) = proxy.basic_auth() {
        tunnel = tunnel.with_auth(credentials.clone());
    }
    let time = time / u32::try_from(targets.len())?.max(1);
    let mut reason = String::new();
    for target in targets {
        reason = match timeout(time, tunnel.clone().oneshot(target)).await {
            Ok(Ok(stream)) => return Ok(stream),
            Ok(Err(error)) => root_cause(&error),
            Err(_) => "no answer".to_owned(),
        };
    }
    Err(format!("through the proxy {}: {reason}", proxy.uri()).into())
}
