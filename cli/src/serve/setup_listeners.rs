//! The listeners of a shop before its node runs. The setup pages get only requests for the shop's domain that came over
//! HTTPS.

use std::net::SocketAddr;

use axum::Router;
use axum::extract::{Request, State};
use axum::middleware::{Next, from_fn_with_state};
use axum::response::{IntoResponse, Response};
use http::uri::Authority;
use http::{HeaderMap, StatusCode, header};
use server::acme::Acme;
use server::config::Config;
use server::{PendingRequests, RouterListener};

use super::setup::refusal;
use super::site::Site;
use crate::{CliError, failed, print_line};

pub struct SetupListeners {
    /// `None` behind a proxy, and like `pages` after [`Self::close`].
    acme: Option<Acme>,
    pages: Option<RouterListener>,
    pending: Option<PendingRequests>,
}

impl SetupListeners {
    /// # Errors
    /// One of the node's ports is in use or not permitted. No certificate was ordered then.
    pub async fn open(site: &Site, config: &Config, pages: Router) -> Result<Self, CliError> {
        check_ports(config).await?;
        let acme = match &config.acme {
            Some(settings) => {
                let started = Acme::start(settings, &[site.domain.url()]).await;
                Some(started.map_err(failed)?)
            }
            None => None,
        };
        let pages = pages.layer(from_fn_with_state(site.clone(), guard));
        let pages = RouterListener::open(config.http, acme.as_ref().map(Acme::tls), pages);
        Ok(Self {
            pages: Some(pages.await.map_err(failed)?),
            acme,
            pending: None,
        })
    }

    /// Returns at once behind a proxy. `report` gets a status of one line. The reasons of failures are in the log.
    pub async fn wait_for_certificate(&self, site: &Site, report: impl Fn(&str) + Sync) {
        let Some(acme) = &self.acme else {
            return;
        };
        let status = format!("Waiting for the certificate of {}", site.domain.host());
        print_line(&format!("{status} ..."));
        report(&status);
        let failed = format!("{status}, which has failed so far: run `usher doctor`");
        acme.shop_certificate(|_| report(&failed)).await;
    }

    /// Frees the ports. Requests in progress go on.
    pub async fn close(&mut self) {
        if let Some(pages) = self.pages.take() {
            self.pending = Some(pages.close().await);
        }
        if let Some(acme) = self.acme.take() {
            acme.stop().await;
        }
    }

    pub async fn finish(mut self) {
        self.close().await;
        if let Some(pending) = self.pending {
            pending.finish().await;
        }
    }
}

/// Binds all ports at once, so that the operator learns about a conflict before the setup and not at its end.
async fn check_ports(config: &Config) -> Result<(), CliError> {
    let redirect = config.acme.as_ref().map(|acme| acme.http);
    let ports: [(&str, Option<SocketAddr>); 4] = [
        ("--listen", Some(config.http)),
        ("--redirect-listen", redirect),
        ("--admin", Some(config.admin)),
        ("--peer", Some(config.peer)),
    ];
    let mut bound = Vec::new();
    for (flag, address) in ports {
        let Some(address) = address else { continue };
        let listener = RouterListener::open(address, None, Router::new()).await;
        bound.push(listener.map_err(|error| {
            let proxy = match flag {
                "--admin" | "--peer" => "",
                _ if redirect.is_none() => "",
                _ => " If a web server runs on this machine, put the shop behind it with --behind-proxy.",
            };
            CliError::Failed(format!("{error}\n{flag} chooses another address.{proxy}"))
        })?);
    }
    for listener in bound {
        listener.close().await.finish().await;
    }
    Ok(())
}

async fn guard(State(site): State<Site>, request: Request, next: Next) -> Response {
    // A proxy forwards nothing to a server that fails its health check.
    if site.behind_proxy && matches!(request.uri().path(), "/livez" | "/readyz") {
        return "waiting for the setup\n".into_response();
    }
    let headers = request.headers();
    if !has_host(headers, site.domain.host()) {
        let text = if site.behind_proxy {
            "There is no shop at this address. If it is the right one, let the proxy pass the header Host on."
        } else {
            "There is no shop at this address. Check it for typing errors."
        };
        return refusal(StatusCode::MISDIRECTED_REQUEST, "Unknown address", text);
    }
    if site.behind_proxy && !is_reported_as_https(headers) {
        let text =
            "Open this page with https://. If you have done so, let the proxy send the header X-Forwarded-Proto.";
        return refusal(StatusCode::FORBIDDEN, "HTTPS is required", text);
    }
    next.run(request).await
}

/// The port is ignored, because nginx leaves it out.
fn has_host(headers: &HeaderMap, host: &str) -> bool {
    let given = headers.get(header::HOST);
    let given = given.and_then(|value| Authority::try_from(value.as_bytes()).ok());
    given.is_some_and(|given| given.host().eq_ignore_ascii_case(host))
}

/// Only the last value counts, because a proxy may append to what the client has sent.
fn is_reported_as_https(headers: &HeaderMap) -> bool {
    let line = headers.get_all("x-forwarded-proto").iter().next_back();
    let value = line.and_then(|line| line.to_str().ok()?.rsplit(',').next());
    value.is_some_and(|value| value.trim().eq_ignore_ascii_case("https"))
}
