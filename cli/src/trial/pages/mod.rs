//! The pages that only `usher try` has: a welcome page with things to try, and a bar on the node's own pages that leads
//! back to it.
//!
//! They wrap the node's router, so no other command can serve a sign-in without credentials.

pub(crate) mod assets;
pub(crate) mod bar;
mod crowd;
mod failure;
mod guard;
mod hall_picture;
mod scanner;
mod sessions;
mod welcome;

use std::sync::Arc;

use axum::extract::State;
use axum::middleware::{from_fn, from_fn_with_state};
use axum::response::Response;
use axum::routing::{get, post};
use axum::{Extension, Router};
use http::{HeaderMap, StatusCode};
use web::shop::redirect;
use web::shop::visitor::session::ORGANIZER;

use self::crowd::Crowds;
use self::failure::Failure;
use super::shared::{Samples, Trial};

/// Adds the trial's pages to `node`, the router of the API and of all other pages.
pub fn router(trial: Arc<Trial>, node: Router) -> Router {
    let forms = Router::new()
        .route("/try/seats", post(choose_seats))
        .route("/try/queue", post(join_queue))
        .route("/try/office", post(open_back_office))
        .route("/try/pair", post(scanner::pair))
        .route_layer(from_fn(guard::require_same_origin))
        .layer(Extension(Arc::new(Crowds::default())));
    let scanner = get(scanner::show).layer(Extension(scanner::Node(node.clone())));
    let with_samples = node
        .layer(from_fn(bar::add))
        .merge(forms.route(scanner::PATH, scanner).with_state(trial.clone()))
        .layer(from_fn_with_state(trial.clone(), guard::require_samples));
    Router::new()
        .route(guard::WELCOME, get(welcome::show))
        .route(assets::ROUTE, get(assets::serve))
        .with_state(trial)
        .merge(with_samples)
        .layer(from_fn(guard::require_loopback_host))
}

async fn choose_seats(
    State(trial): State<Arc<Trial>>,
    Extension(samples): Extension<Arc<Samples>>,
    headers: HeaderMap,
) -> Result<Response, Failure> {
    let visitor = sessions::visitor(&trial, &headers).await?;
    Ok(visitor.begin(redirect(&format!("/e/{}/seats", samples.door_event))))
}

async fn join_queue(
    State(trial): State<Arc<Trial>>,
    Extension(crowds): Extension<Arc<Crowds>>,
    headers: HeaderMap,
) -> Result<Response, Failure> {
    let visitor = sessions::visitor(&trial, &headers).await?;
    let event = crowds.surround(&trial.api, &visitor.token).await?;
    // The browser repeats its POST at the waiting room's own form, which finds the visitor's position and stores the
    // queue token.
    let mut response = redirect(&format!("/e/{event}/queue"));
    *response.status_mut() = StatusCode::TEMPORARY_REDIRECT;
    Ok(visitor.begin(response))
}

async fn open_back_office(State(trial): State<Arc<Trial>>, headers: HeaderMap) -> Result<Response, Failure> {
    let organizer = sessions::organizer(&trial, &headers).await?;
    Ok(organizer.begin(redirect(ORGANIZER)))
}
