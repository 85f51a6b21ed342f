//! The router of the public listener: the API, the shop, the back office and the scanner.

use std::collections::BTreeSet;
use std::sync::Arc;

use api::{AppState, OfficeThreads};
use axum::extract::{Request, State};
use axum::middleware::{Next, from_fn, from_fn_with_state};
use axum::response::{IntoResponse, Response};
use axum::routing::get;
use axum::{Extension, Router};
use base::SaleContext;
use http::{HeaderValue, Method, StatusCode, header};
use sale::accounts::codes::is_own_path;

use crate::domains::{self, HousePages, first_segment};
use crate::front::{self, FrontPages};
use crate::shop::api_client::ApiClient;
use crate::shop::visitor::session::SitePart;
use crate::shop::visitor::{self, Failure};
use crate::shop::{
    Pages, Shop, ShopConfig, assets, compression, embed, hall_drawing, pages, payment_module, poster, public_files,
};

/// The public HTTP API, the shop's pages and those of `back_office`. Unknown paths of the API are answered with a
/// problem document, all others with a page.
pub fn router(state: AppState, config: ShopConfig, back_office: Pages) -> Router {
    let api = api::router(state.clone());
    let documented = api::routes().into_iter().map(|route| route.path);
    let undocumented = ["/docs", "/openapi.json"];
    let api_segments = documented.chain(undocumented).map(first_segment);
    let api_segments: Arc<BTreeSet<_>> = Arc::new(api_segments.map(str::to_owned).collect());
    let front = state.is_front().then(|| state.clone());
    let shop = Shop {
        config: Arc::new(config),
        domain: None,
        api: ApiClient::new(api.clone()),
        state: SaleContext::clone(&state),
        http: state.clone(),
        api_segments,
        posters: Arc::default(),
        tour_lists: Arc::default(),
    };
    let visitor = from_fn_with_state(shop.clone(), visitor::run);
    let unknown_page = Router::new()
        .fallback(async || Failure::NotFound)
        .layer(visitor.clone());
    let unknown_at_house = ApiClient::new(unknown_page.clone());
    let has_domains = !state.config.shop.domains.is_empty();
    let front = front.map(|state| {
        let page = Router::new().fallback(async |Extension(failure): Extension<Failure>| failure);
        FrontPages {
            state,
            api_segments: shop.api_segments.clone(),
            failure_page: ApiClient::new(page.layer(visitor.clone())),
        }
    });
    let unknown = move |State(shop): State<Shop>, request: Request| async move {
        if shop.api_segments.contains(first_segment(request.uri().path())) {
            return shop.api.forward(request).await;
        }
        match without_final_slash(&request) {
            Some(location) => (StatusCode::MOVED_PERMANENTLY, [(header::LOCATION, location)]).into_response(),
            None => ApiClient::new(unknown_page).forward(request).await,
        }
    };
    let or_forwarded = |routes: Router| match front.clone() {
        Some(pages_of_front) => routes.layer(from_fn_with_state(pages_of_front, front::run)),
        None => routes,
    };
    let files = Router::new()
        .route("/poster/{file}", get(poster::poster))
        .route(hall_drawing::ROUTE, get(hall_drawing::picture))
        .route(payment_module::ROUTE, get(payment_module::serve))
        .layer(from_fn(compression::compress))
        .with_state(shop.clone());
    let files = or_forwarded(files).layer(from_fn_with_state(state.clone(), public_files::cache));
    let (with_visitor, mut paths) = pages::routes().merge(back_office).into_parts();
    let mut at_all_domains = |path: &'static str| {
        paths.at_all_domains.push(path.to_owned());
        path
    };
    let pages = Router::new()
        .merge(with_visitor.layer(visitor))
        .merge(pages::foreign_forms())
        .route(at_all_domains(embed::SCRIPT), get(embed::script))
        .route(at_all_domains(embed::EVENT), get(embed::event))
        .route(at_all_domains(embed::EVENTS), get(embed::events))
        .merge(crate::gate::routes())
        .layer(from_fn(compression::compress))
        .layer(from_fn_with_state(state.office_threads.clone(), on_own_threads))
        .route(at_all_domains(assets::ROUTE), get(assets::serve))
        .route(at_all_domains(assets::COLOUR_ROUTE), get(assets::colour))
        .route(at_all_domains("/service-worker.js"), get(assets::service_worker))
        .fallback(unknown)
        .with_state(shop.clone());
    let of_houses = HousePages::new(state, paths, &shop.api_segments, unknown_at_house);
    let pages = if has_domains {
        pages.layer(from_fn_with_state(Arc::new(of_houses), domains::run))
    } else {
        pages
    };
    // Requests to the API take the same way as without pages.
    api.reset_fallback().merge(files).merge(or_forwarded(pages))
}

/// Middleware that keeps the pages of the back office, with their forms and compression, off the threads of buyers.
async fn on_own_threads(State(office): State<OfficeThreads>, request: Request, next: Next) -> Response {
    match SitePart::of(request.uri().path()) {
        SitePart::Organizer => office.answer(request, next).await,
        SitePart::Shop => next.run(request).await,
    }
}

/// The address of a page whose path was written with slashes at its end, as people and website builders do.
fn without_final_slash(request: &Request) -> Option<HeaderValue> {
    let uri = request.uri();
    let path = uri.path().strip_suffix('/')?.trim_end_matches('/');
    let query = uri.query().map_or(String::new(), |it| format!("?{it}"));
    let location = format!("{path}{query}");
    let is_read = matches!(*request.method(), Method::GET | Method::HEAD);
    HeaderValue::try_from(&location)
        .ok()
        .filter(|_| is_read && is_own_path(&location))
}
