//! The operators' web page. Its files are in the crate `web`; this module serves them and their data.
//!
//! The page shows one snapshot of the cluster per second, which is built once for all open pages. Its buttons
//! use the same routes as the command line.

mod live;
mod sale;
mod snapshot;

use std::sync::Arc;

use axum::Router;
use axum::http::Method;
use axum::routing::{get, patch};

use self::live::Subscriptions;
use super::Admin;
use super::access::{Route, read, router as checked_router, write};

pub struct Page {
    admin: Arc<Admin>,
    subscriptions: Subscriptions,
}

pub(super) const ROUTES: &[Route<Arc<Page>>] = &[
    #[cfg(not(madsim))]
    read("/", || get(web_back_office::operator::page)),
    #[cfg(not(madsim))]
    read("/page/{name}", || get(web_back_office::operator::asset)),
    read("/admin/live", || get(live::stream)),
    write(Method::PATCH, "/admin/events/{id}/sale", || patch(sale::change)),
];

pub(super) fn router(admin: Arc<Admin>) -> Router {
    let router = checked_router(ROUTES, &admin.api);
    router.with_state(Arc::new(Page {
        admin,
        subscriptions: Subscriptions::default(),
    }))
}
