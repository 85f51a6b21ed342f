//! The shop's pages for buyers, rendered on the server.
//!
//! The pages are a client of the public HTTP API ([`api_client`]) and contain no rules of the sale. Everything up to
//! the payment works without scripts: a form is sent with POST and answered with a redirect (status 303). Each form has
//! an idempotency key, so that a double click or the back button repeats the first order instead of making another one.
//! Scripts add a countdown, live changes and polling.
//!
//! Requests and answers are the types of [`api_types`], so a renamed field is a compile error here. Pages use the
//! services' context directly only for what has no route or is the same for every visitor:
//!
//! - the clock, random bytes and settings;
//! - parsed hall plans, the sizes of pictures, the event that a ticket code or a slug names, and whether an id is that
//!   of a sale phase;
//! - the brand of a page;
//! - the payment provider's form and methods, and whether wallets are configured;
//! - a member's house, event and rights, for the navigation of the back office;
//! - the admission of a form before it is read: its sender's right, and the node's budget for request bodies (ADR
//!   0126);
//! - the sealed email address in a sign-in link, and the house to whose domain a payment returns;
//! - the start of a session after a sign-in at an identity provider, which is the only change that bypasses the API.
//!
//! This module re-exports the items that most pages need.
//!
//! | module | contents |
//! |---|---|
//! | `pages` | one file for each page |
//! | `routing`, `extract` | the route table and the signature of handlers; their extractors |
//! | `visitor` | the middleware around every page: session, language, protection of forms, failures |
//! | `edits` | forms that save only what their user has changed |
//! | `navigation` | menu and tabs of the back office |
//! | `texts` | all texts, in every language |
//! | `api_client` | transport of the typed client to the API in this process |
//! | `assets` | stylesheet, scripts and fonts; sources in `web/assets/shop/` |

pub(crate) mod after_sale;

pub(crate) mod api_client;
pub(crate) mod areas;
pub mod assets;
pub(crate) mod calendar;
pub mod categories;
pub(crate) mod compression;
pub mod cookies;
mod edits;
pub mod embed;
pub mod event_facts;
mod extract;
pub mod format;
pub mod frame;
pub mod hall_drawing;
pub mod image;
mod layout;
pub(crate) mod link_preview;
pub mod markdown;
pub(crate) mod navigation;
pub mod own_path;
mod packed;
pub mod pages;
pub(crate) mod payment_module;
pub mod places;
pub(crate) mod poster;
mod productions;
pub(crate) mod public_files;
pub mod render;
mod routing;
mod seats_in_hall;
pub(crate) mod slugs;
mod structured_data;
pub mod texts;
pub mod visitor;

use std::collections::BTreeSet;
use std::sync::Arc;

use api_types::events::EventView;
use api_types::problem::Code;
use axum::extract::Request;
use base::config::domains::Domain;
use base::{Context, SaleContext};
use catalogue::{DocumentId, text};
use http::HeaderMap;
use ledger::Timestamp;

use base::caches::halls::LoadedHall;

use self::api_client::ApiClient;
pub use self::api_client::{Caller, Refusal};
use self::cookies::Cookies;
pub use self::extract::{Done, Id, Params};
pub use self::frame::Frame;
use self::poster::DrawnPosters;
pub use self::render::{download, form_status, invalid_form, private_html, private_html_with, redirect, with_status};
pub(crate) use self::routing::DomainPaths;
pub use self::routing::{PageResult, Pages};
pub use self::texts::Language;
pub use self::visitor::{Failure, Form, Visitor};

/// Settings of the pages.
#[derive(Clone, Debug)]
pub struct ShopConfig {
    /// The address that buyers use, without a path, as in `https://tickets.example`. With https, sessions are
    /// restricted to TLS. `None` in development.
    pub public_url: Option<String>,
    /// Whether the node itself encrypts its connections. Sessions are restricted to TLS then as well.
    pub has_tls: bool,
    /// Shown on every page.
    pub name: Arc<str>,
    /// Whether sent e-mails can be read at `/dev/mail`, as in development.
    pub dev_mailbox: bool,
}

/// State that all pages share.
#[derive(Clone)]
pub struct Shop {
    pub config: Arc<ShopConfig>,
    /// The house's domain at which the page is requested; `None` at the operator's.
    pub domain: Option<Arc<Domain>>,
    pub(crate) api: ApiClient,
    /// For the reads that the module's documentation lists.
    pub state: SaleContext,
    /// For the admission of forms.
    pub(crate) http: api::AppState,
    /// First segments of all paths that belong to the API.
    pub(crate) api_segments: Arc<BTreeSet<String>>,
    pub(crate) posters: Arc<DrawnPosters>,
    pub(crate) tour_lists: Arc<pages::tour::RenderedLists>,
}

impl Shop {
    /// The shop as the domain of a request shows it.
    pub(crate) fn at_domain(self, headers: &HeaderMap) -> Self {
        let Some(domain) = self.state.domain(headers).cloned() else {
            return self;
        };
        let config = ShopConfig {
            public_url: Some(domain.url.clone()),
            name: domain.host.as_str().into(),
            ..ShopConfig::clone(&self.config)
        };
        Self {
            config: Arc::new(config),
            domain: Some(domain),
            ..self
        }
    }

    /// The client of the API for the sender of a request, at the request's domain.
    pub(crate) fn caller(&self, request: &Request) -> Caller {
        let caller = Caller::new(&self.api, request);
        match self.state.domain(request.headers()) {
            Some(domain) => caller.with_header("host", &domain.host),
            None => caller,
        }
    }

    /// For a page that a front does not show itself.
    pub fn core(&self) -> Result<Context, Failure> {
        let refused = |_| Failure::Refused(Code::NO_REPLICA.into());
        self.state.core().map_err(refused)
    }

    pub fn now(&self) -> Timestamp {
        self.state.backend.now()
    }

    /// The address that buyers use, without a slash at the end; empty if it is not configured.
    pub fn address(&self) -> &str {
        // A development node links to itself.
        let own = self.state.config.shop.public_url.as_deref();
        self.config.public_url.as_deref().or(own).unwrap_or_default()
    }

    /// [`Self::address`] for links that the house of an event gives to its buyers.
    pub fn address_of(&self, event_id: &str) -> &str {
        let house = text::parse_event(event_id).and_then(|event| self.state.organizer_of(event));
        let domain = house.and_then(|house| self.state.config.shop.domains.of_house(house));
        domain.map_or(self.address(), |domain| &domain.url)
    }

    /// The event that a segment of a path names by its id or a slug.
    pub fn event_named(&self, segment: &str) -> Option<ledger::EventId> {
        let of_slug = || slugs::event_of_slug(&self.state, self.domain.as_deref(), segment);
        text::parse_event(segment).or_else(of_slug)
    }

    /// The hall of an event with a hall plan.
    pub fn hall(&self, event: &EventView) -> Option<Arc<LoadedHall>> {
        let chart = event.chart_id.as_deref().and_then(text::parse_id)?;
        self.state.hall(DocumentId(chart))
    }

    pub fn cookies(&self) -> Cookies {
        let url = self.config.public_url.as_deref().unwrap_or_default();
        let has_prefix = url.starts_with("https://");
        Cookies {
            has_prefix,
            // Earlier releases wrote cookies without a prefix here, and people stay signed in.
            secure: has_prefix || self.config.has_tls,
        }
    }

    /// A new idempotency key for a form.
    pub fn new_key(&self) -> String {
        let mut random = [0; 16];
        self.state.backend.entropy(&mut random);
        text::hex(&random)
    }
}
