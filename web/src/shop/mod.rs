//! The shop's pages for buyers, rendered on the server.
//!
//! The pages are a client of the public HTTP API ([`api_client`]) and contain no rules of the sale. Everything up to the
//! payment works without scripts: a form is sent with POST and answered with a redirect (status 303). Each form has an
//! idempotency key, so that a double click or the back button repeats the first order instead of making another one.
//! Scripts add a countdown, live changes and polling.
//!
//! | module | contents |
//! |---|---|
//! | `pages` | one file for each page |
//! | `visitor` | the middleware around every page: session, language, protection of forms, failures |
//! | `texts` | all texts, in every language |
//! | `answers`, `api_client` | the API in this process |
//! | `assets` | stylesheet, scripts and fonts; sources in `web/assets/shop/` |

mod after_sale;
mod answers;
mod api_client;
mod assets;
mod calendar;
mod categories;
mod compression;
mod cookies;
mod embed;
mod event_facts;
mod format;
mod frame;
mod hall_drawing;
mod link_preview;
mod own_path;
mod pages;
mod payment_module;
mod places;
mod poster;
mod render;
mod seats_in_hall;
mod structured_data;
mod texts;
mod visitor;

use std::collections::BTreeSet;
use std::sync::Arc;

use api::AppState;
use api::halls::LoadedHall;
use axum::Router;
use axum::extract::{Request, State};
use axum::middleware::{from_fn, from_fn_with_state};
use axum::routing::get;
use catalogue::DocumentId;
use catalogue::text;
use ledger::Timestamp;

use self::answers::Event;
use self::api_client::ApiClient;
use self::cookies::Cookies;
use self::poster::DrawnPosters;
use self::visitor::Failure;

/// Settings of the pages.
#[derive(Clone, Debug)]
pub struct ShopConfig {
    /// The address that buyers use, without a path, as in `https://tickets.example`. With https, sessions are restricted
    /// to TLS. `None` in development.
    pub public_url: Option<String>,
    /// Whether the node itself encrypts its connections. Sessions are restricted to TLS then as well.
    pub has_tls: bool,
    /// Shown on every page.
    pub name: Arc<str>,
    /// Whether sent e-mails can be read at `/dev/mail`, as in development.
    pub dev_mailbox: bool,
}

/// What all pages share.
#[derive(Clone)]
struct Shop {
    config: Arc<ShopConfig>,
    api: ApiClient,
    state: AppState,
    /// First segments of all paths that belong to the API.
    api_segments: Arc<BTreeSet<String>>,
    posters: Arc<DrawnPosters>,
}

impl Shop {
    fn now(&self) -> Timestamp {
        self.state.backend.now()
    }

    /// The address that buyers use, without a slash at the end; empty if it is not configured.
    fn address(&self) -> &str {
        // A development node links to itself.
        let own = self.state.config.shop.public_url.as_deref();
        self.config
            .public_url
            .as_deref()
            .or(own)
            .unwrap_or_default()
    }

    /// The hall of an event with a hall plan.
    fn hall(&self, event: &Event) -> Option<Arc<LoadedHall>> {
        let chart = event.chart_id.as_deref().and_then(text::parse_id)?;
        self.state.hall(DocumentId(chart))
    }

    fn cookies(&self) -> Cookies {
        let url = self.config.public_url.as_deref().unwrap_or_default();
        let has_prefix = url.starts_with("https://");
        Cookies {
            has_prefix,
            // Earlier releases wrote cookies without a prefix here, and people stay signed in.
            secure: has_prefix || self.config.has_tls,
        }
    }

    /// A new idempotency key for a form.
    fn new_key(&self) -> String {
        let mut random = [0; 16];
        self.state.backend.entropy(&mut random);
        text::hex(&random)
    }
}

/// The public HTTP API and the shop's pages. Unknown paths of the API are answered with a problem document, all others
/// with a page.
pub fn router(state: AppState, config: ShopConfig) -> Router {
    let api = api::router(state.clone());
    let first_segment = |path: &str| path.split('/').nth(1).unwrap_or_default().to_owned();
    let documented = api::routes().into_iter().map(|route| route.path);
    let undocumented = ["/docs", "/openapi.json"].map(str::to_owned);
    let api_segments = documented.chain(undocumented);
    let shop = Shop {
        config: Arc::new(config),
        api: ApiClient::new(api.clone()),
        state,
        api_segments: Arc::new(api_segments.map(|path| first_segment(&path)).collect()),
        posters: Arc::default(),
    };
    let visitor = from_fn_with_state(shop.clone(), visitor::run);
    let unknown_page = Router::new()
        .fallback(async || Failure::NotFound)
        .layer(visitor.clone());
    let unknown = move |State(shop): State<Shop>, request: Request| async move {
        match shop
            .api_segments
            .contains(&first_segment(request.uri().path()))
        {
            true => shop.api.forward(request).await,
            false => ApiClient::new(unknown_page).forward(request).await,
        }
    };
    let pages = Router::new()
        .merge(pages::routes().layer(visitor))
        .merge(pages::foreign_forms())
        .route("/poster/{file}", get(poster::poster))
        .route(hall_drawing::ROUTE, get(hall_drawing::picture))
        .route(embed::SCRIPT, get(embed::script))
        .route(embed::EVENT, get(embed::event))
        .route(embed::EVENTS, get(embed::events))
        .merge(crate::gate::routes())
        .layer(from_fn(compression::compress))
        .route(assets::ROUTE, get(assets::serve))
        .route(assets::COLOUR_ROUTE, get(assets::colour))
        .route("/service-worker.js", get(assets::service_worker))
        .route(payment_module::ROUTE, get(payment_module::serve))
        .fallback(unknown)
        .with_state(shop);
    // Requests to the API take the same way as without pages.
    api.reset_fallback().merge(pages)
}
