//! The cluster of a new shop, its first admin and their house. Every step can be repeated after a crash.

use std::time::Duration;

use api_types::accounts::StartedSession;
use api_types::houses::{Face, HouseChange, ShowQuery};
use api_types::problem::Problem;
use axum::body::{Body, to_bytes};
use back_office::houses::own;
use base::auth::{AuditContext, ChosenHouse};
use catalogue::SETUP_ACTOR;
use catalogue::backend::SYSTEM;
use http::{HeaderMap, HeaderValue, Request, header};
use locale::Language;
use people::StaffRole;
use sale::accounts::provider_session::start_provider_session;
use serde_json::{Value, json};
use server::Server;
use server::admin::access::{CertificateIdentity, Permission};
use tokio::time::{Instant, sleep};
use tower::ServiceExt as _;
use web::shop::cookies::Cookies;
use web::shop::visitor::session::{self, ORGANIZER, SitePart};

use super::answers::Answers;
use super::opener::Opened;
use crate::{CliError, failed};

/// A new node refuses requests until it has elected itself in every group.
const RETRY_TIME_MAX: Duration = Duration::from_secs(30);
const RETRY_PAUSE: Duration = Duration::from_millis(200);
const ANSWER_BYTES_MAX: usize = 64 * 1_024;

pub async fn found(server: &Server, answers: &Answers) -> Result<Opened, CliError> {
    let (Some(name), Some(email)) = (&answers.shop_name, &answers.admin_email) else {
        let reason = "the shop's name or the admin's email address is missing";
        return Err(CliError::Failed(reason.to_owned()));
    };
    let backend = &server.context().backend;
    retry("form the cluster", async || {
        post(server, "/admin/init", json!({})).await
    })
    .await?;
    retry("wait for the node", async || {
        backend.ready().map_err(|missing| {
            let details: Vec<_> = missing.into_iter().map(|it| it.detail).collect();
            CliError::Failed(details.join("; "))
        })
    })
    .await?;
    let started = retry("create the first admin", async || {
        let role = json!({ "email": email, "role": "organizer" });
        post(server, "/admin/staff", role).await?;
        sign_in(server, email).await.map_err(refused)
    })
    .await?;
    retry("create the house", async || name_house(server, &started, name).await).await?;
    let cookies = Cookies {
        has_prefix: true,
        secure: true,
    };
    let menu = session::organizer_menu(cookies, &started, backend.now());
    let session = session::begin(cookies, SitePart::Organizer, &started, backend.now());
    Ok(Opened {
        cookies: session.into_iter().chain(menu).collect(),
        next: format!("{ORGANIZER}/new"),
    })
}

async fn retry<T>(what: &str, attempt: impl AsyncFn() -> Result<T, CliError>) -> Result<T, CliError> {
    let deadline = Instant::now() + RETRY_TIME_MAX;
    loop {
        match attempt().await {
            Err(_) if Instant::now() < deadline => sleep(RETRY_PAUSE).await,
            result => {
                return result.map_err(|why| CliError::Failed(format!("cannot {what}: {why}")));
            }
        }
    }
}

/// Calls the operators' API, which does not listen yet.
async fn post(server: &Server, path: &str, body: Value) -> Result<(), CliError> {
    let request = Request::post(path)
        .header(header::HOST, "localhost")
        .header(header::CONTENT_TYPE, "application/json")
        .extension(CertificateIdentity {
            name: SETUP_ACTOR.to_owned(),
            role: server::OPERATOR,
            permission: Permission::Write,
        })
        .body(Body::from(body.to_string()));
    let Ok(response) = server.admin_router().oneshot(request.map_err(failed)?).await;
    if response.status().is_success() {
        return Ok(());
    }
    let problem = to_bytes(response.into_body(), ANSWER_BYTES_MAX).await;
    let problem: Value = serde_json::from_slice(&problem.map_err(failed)?).map_err(failed)?;
    Err(CliError::Failed(problem["detail"].to_string()))
}

/// The setup has verified the address with a code, so it acts as an identity provider that grants no role.
async fn sign_in(server: &Server, email: &str) -> Result<StartedSession, Problem> {
    let context = server.context();
    let identity = oidc::Identity {
        verified_email: Some(email.to_owned()),
        name: None,
        roles: Vec::new(),
        expires_at_s: 0,
    };
    let role = Some(StaffRole::Organizer);
    start_provider_session(context, &identity, role, Language::default()).await
}

/// The audit record of this change makes the house the shop's owner: see [`catalogue::Catalogue::owner`].
async fn name_house(server: &Server, started: &StartedSession, name: &str) -> Result<(), CliError> {
    let context = server.context();
    let caught_up = context.backend.catch_up(SYSTEM, RETRY_TIME_MAX);
    caught_up.await.map_err(failed)?;
    let bearer = HeaderValue::try_from(format!("Bearer {}", started.token)).map_err(failed)?;
    let headers = HeaderMap::from_iter([(header::AUTHORIZATION, bearer)]);
    let caller = server.admin().api.caller(&headers).map_err(refused)?;
    let own_house = ChosenHouse(None);
    let house = own::show(context, caller, own_house, ShowQuery { event_id: None });
    let change = HouseChange {
        revision: house.await.map_err(refused)?.revision,
        face: Face {
            name: Some(name.to_owned()),
            ..Face::default()
        },
        tax: None,
    };
    let request = SETUP_ACTOR.to_owned();
    let audit = AuditContext { caller, request };
    let changed = own::change(context, caller, own_house, audit, change).await;
    changed.map(drop).map_err(refused)
}

fn refused(problem: Problem) -> CliError {
    CliError::Failed(problem.detail().to_owned())
}
