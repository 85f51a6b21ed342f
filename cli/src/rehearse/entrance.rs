//! The team's way into the copy: a proxy that admits only browsers with the secret link, and marks each page as a
//! rehearsal.
//!
//! The copy's nodes listen on loopback, because they issue tokens to any caller. The proxy does not pass that route on.

use std::io::ErrorKind;
use std::net::{IpAddr, Ipv4Addr, Ipv6Addr, SocketAddr};
use std::sync::Arc;

use askama::Template;
use axum::Router;
use axum::body::Body;
use axum::extract::{Path, Request, State};
use axum::middleware::{Next, from_fn_with_state};
use axum::response::{IntoResponse, Response};
use axum::routing::get;
use http::{HeaderValue, StatusCode, header};
use hyper_util::rt::TokioIo;
use ops::entropy::random_hex;
use server::RouterListener;
use subtle::ConstantTimeEq;
use tokio::net::{TcpListener, TcpStream};
use web::shop::cookies::Cookies;
use web::shop::redirect;
use workload::bench::rehearsal::{Access, MailServer};

use crate::trial::pages::{assets, bar};
use crate::{CliError, failed, print_line};

const COOKIES: Cookies = Cookies {
    has_prefix: false,
    secure: false,
};
/// That of the organizer's token.
const COOKIE_LIFETIME_S: u64 = 12 * 3_600;
const STYLE: &str = r#"<link rel="stylesheet" href="/try/assets/bar.css">"#;
const ENDED: &str =
    r#"<span lang="en">The copy does not answer. If the rehearsal has ended, its report is in the terminal.</span>"#;
const BAR: &str = include_str!("../../templates/rehearsal/bar.html");

pub struct Entrance {
    listener: TcpListener,
    pub url: String,
    has_phones: bool,
}

struct Shared {
    access: Access,
    mail: Arc<MailServer>,
    secret: String,
    /// The link for phones, if they can reach the copy.
    phone_link: Option<String>,
}

#[derive(Template)]
#[template(path = "rehearsal/team.html")]
struct TeamPage<'a> {
    /// Addresses with their codes.
    codes: Vec<(String, String)>,
    access: &'a Access,
    qr_svg: Option<String>,
}

impl Entrance {
    /// `phone` is the option `--phone`, with the address for the link if it names one.
    pub async fn bind(phone: Option<Option<IpAddr>>, port: u16) -> Result<Self, CliError> {
        let shown = phone.map(|ip| ip.map_or_else(own_address, Ok)).transpose()?;
        let ip = shown.unwrap_or(IpAddr::V4(Ipv4Addr::LOCALHOST));
        let listener = match TcpListener::bind((ip, port)).await {
            // Behind NAT, the address of the link is not that of an interface.
            Err(error) if error.kind() == ErrorKind::AddrNotAvailable && !ip.is_loopback() => {
                print_line(&format!(
                    "No interface has the address {ip}, so the copy listens on all of them."
                ));
                let all = match ip {
                    IpAddr::V4(_) => IpAddr::V4(Ipv4Addr::UNSPECIFIED),
                    IpAddr::V6(_) => IpAddr::V6(Ipv6Addr::UNSPECIFIED),
                };
                TcpListener::bind((all, port)).await
            }
            bound => bound,
        };
        let listener = listener.map_err(|error| CliError::Invalid(format!("cannot listen at port {port}: {error}")))?;
        let port = listener.local_addr().map_err(failed)?.port();
        Ok(Self {
            listener,
            // Browsers share cookies between ports, and the trial's are at 127.0.0.1.
            url: match shown {
                Some(ip) => format!("http://{}", SocketAddr::new(ip, port)),
                None => format!("http://localhost:{port}"),
            },
            has_phones: shown.is_some(),
        })
    }

    /// Prints the links, and serves until the result is dropped.
    pub fn serve(self, access: Access, mail: Arc<MailServer>) -> RouterListener {
        let secret = random_hex(16);
        let link = |page| format!("{}/rehearsal/{page}/{secret}", self.url);
        print_line("The copy is ready. Ctrl-C ends the rehearsal.");
        print_line(&format!("Back office  {}", link("office")));
        let label = if self.has_phones { "Phones" } else { "Shop" };
        print_line(&format!("{label:<12} {}", link("shop")));
        let shared = Arc::new(Shared {
            phone_link: self.has_phones.then(|| link("shop")),
            access,
            mail,
            secret,
        });
        let router = Router::new()
            .route("/rehearsal", get(show_team_page))
            .route(assets::ROUTE, get(assets::serve))
            .fallback(forward)
            .layer(from_fn_with_state(shared.clone(), require_secret))
            .route("/rehearsal/{page}/{secret}", get(enter))
            .with_state(shared);
        RouterListener::start(self.listener, None, router)
    }
}

impl Shared {
    fn is_secret(&self, given: &str) -> bool {
        given.as_bytes().ct_eq(self.secret.as_bytes()).into()
    }
}

fn refusal() -> Response {
    let reason = "This is a rehearsal. Open the link that `usher rehearse` has printed.\n";
    (StatusCode::FORBIDDEN, reason).into_response()
}

async fn enter(State(shared): State<Arc<Shared>>, Path((page, secret)): Path<(String, String)>) -> Response {
    if !shared.is_secret(&secret) {
        return refusal();
    }
    let (access, is_office) = (&shared.access, page == "office");
    let mut response = redirect(if is_office {
        &access.live_path
    } else {
        &access.event_path
    });
    // Both links sign in as the organizer, because the team also watches the live page on its phones.
    for (name, value) in [("rehearsal", &secret), ("organizer", &access.token)] {
        let cookie = COOKIES.write(name, value, COOKIE_LIFETIME_S);
        let headers = response.headers_mut();
        headers.extend(cookie.map(|cookie| (header::SET_COOKIE, cookie)));
    }
    response
}

async fn require_secret(State(shared): State<Arc<Shared>>, request: Request, next: Next) -> Response {
    let secret = COOKIES.read(request.headers(), "rehearsal");
    if secret.is_some_and(|it| shared.is_secret(it)) && !request.uri().path().starts_with("/dev/") {
        return next.run(request).await;
    }
    refusal()
}

async fn show_team_page(State(shared): State<Arc<Shared>>) -> Response {
    let codes = shared.mail.mailboxes().unread_codes.iter().cloned().collect();
    let link = shared.phone_link.as_deref();
    assets::page(&TeamPage {
        codes,
        access: &shared.access,
        qr_svg: link.map(|it| ticket_files::code_svg(it).expect("it is short")),
    })
}

async fn forward(State(shared): State<Arc<Shared>>, mut request: Request) -> Response {
    let path = request.uri().path();
    let poster = format!("/poster/{}.svg", shared.access.original_id);
    if path.starts_with("/poster/") && path.rsplit('.').next() == Some("svg") && path != poster {
        return redirect(&poster);
    }
    if !request.uri().path().starts_with("/assets/") {
        request.headers_mut().remove(header::ACCEPT_ENCODING);
    }
    // The node trusts this proxy, so a browser must not report an address of its choice.
    let headers = request.headers_mut();
    headers.remove(header::FORWARDED);
    headers.insert("x-forwarded-for", HeaderValue::from_static("127.0.0.1"));
    match send(shared.access.node, request).await {
        Ok(response) => bar::rewrite(response, mark).await,
        Err(error) => (StatusCode::BAD_GATEWAY, format!("The copy does not answer: {error}\n")).into_response(),
    }
}

/// Uses a connection of its own, because the answer can be a stream.
async fn send(node: SocketAddr, request: Request) -> Result<Response, axum::BoxError> {
    let stream = TokioIo::new(TcpStream::connect(node).await?);
    let (mut sender, connection) = hyper::client::conn::http1::handshake(stream).await?;
    // It ends with the answer, which also carries its errors.
    tokio::spawn(connection);
    Ok(sender.send_request(request).await?.map(Body::new))
}

fn mark(html: &str) -> Option<String> {
    let (head, rest) = html.split_once("</head>")?;
    let (before, after) = rest.split_at(rest.find(bar::SHOP_HEADER)?);
    let head = head.replacen("<title>", "<title>Rehearsal · ", 1);
    let after = with_end_notice(after).unwrap_or_else(|| after.to_owned());
    Some(format!("{head}{STYLE}</head>{before}{BAR}{after}"))
}

/// Replaces the notice that a live page shows when it gets no answer. `None` for another page.
fn with_end_notice(html: &str) -> Option<String> {
    let tag = html.find(r#" id="stale""#)?;
    let (before, rest) = html.split_at(tag + html[tag..].find('>')? + 1);
    Some(format!("{before}{ENDED}{}", &rest[rest.find("</p>")?..]))
}

/// The first IPv4 address of this machine besides loopback.
fn own_address() -> Result<IpAddr, CliError> {
    let routes = std::fs::read_to_string("/proc/net/fib_trie").unwrap_or_default();
    let pairs = routes.lines().zip(routes.lines().skip(1));
    let local = pairs.filter(|(_, kind)| kind.trim() == "/32 host LOCAL");
    let mut addresses = local.filter_map(|(line, _)| line.rsplit(' ').next()?.parse::<IpAddr>().ok());
    addresses
        .find(|it| !it.is_loopback())
        .ok_or_else(|| CliError::Invalid("this machine's address is not known. Name it with --phone=IP".to_owned()))
}
