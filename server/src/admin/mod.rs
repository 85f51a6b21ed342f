//! The HTTP API and web page for operators, on a listener of their own (loopback by default).

pub mod access;
mod alarm_checks;
mod audit_log;
pub mod backup;
#[cfg(not(madsim))]
pub mod backup_source;
mod bootstrap;
mod browser;
mod check;
mod clock;
mod commit;
#[cfg(not(madsim))]
pub mod debug;
mod during_raise;
mod events;
mod gate;
mod houses;
mod init;
mod key_revocation;
mod keys;
mod losses_view;
mod member_warnings;
mod members;
#[cfg(not(madsim))]
mod page;
mod payments;
mod postings;
mod reconciliation;
mod record;
mod rehearsal;
mod repair;
mod roles;
mod scrub;
mod skip_entry;
mod staff;
mod status;
mod suspensions;
pub mod token;
mod verification;
mod version;

use std::sync::Arc;

use api::AppState;
use api_types::problem::{Code, Problem};
use axum::Router;
use axum::http::{Method, StatusCode};
use axum::middleware::from_fn_with_state;
use axum::response::{IntoResponse, Response};
use axum::routing::{delete, get, post};
pub use back_office::rehearsal::{BusyQueue, Original};
use base::Context;
use raft_node::Node;
use raft_node::scrub::Scrubber;

pub use self::access::Permission;
use self::access::{Route, list, read, router as checked_router, write};
pub(crate) use self::alarm_checks::alarm_checks;
pub use self::audit_log::{AuditLogView, AuditRecordView};
pub(crate) use self::bootstrap::bootstrap;
use self::browser::{HostNames, refuse_other_origins};
pub use self::check::{CheckRequest, CheckView, FindingView, ReplicaCheckView, TrustRequest};
pub use self::clock::ClockResetView;
pub use self::gate::{GateSetupRequest, GateSetupView};
pub use self::houses::HouseView;
pub use self::key_revocation::{RemainingMemberView, RevocationView, SetupView};
pub use self::keys::{KeyRequest, KeyView};
pub use self::losses_view::{LossView, LossesView};
pub use self::members::{
    AddRequest, AddShardsRequest, BlockedView, ChangeView, GroupPlacementView, MembersView, NodeView, RebalanceRequest,
};
pub use self::payments::{
    AttemptId, AttemptView, AttemptsView, ForeignFee, ProviderPageView, ProviderPaymentView, SettlementView,
};
pub use self::postings::{PostedOrderView, PostedSuspensionView, PostingView, PostingsView, StatedTaxView};
pub use self::reconciliation::{ReconcileOptions, ReconciliationSkipView};
pub use self::repair::{RepairPlanView, RepairRequest, RepairView};
pub use self::scrub::ScrubView;
pub use self::skip_entry::{SkipRequest, SkipView};
pub use self::staff::{ErasedEntry, ErasedView, RevokedView, StaffRequest, StaffView};
pub use self::status::{ClockView, GroupView, HealthView, StatusView};
pub use self::suspensions::DecisionRequest;
pub use self::verification::DigestView;
use super::config::Config;
use super::machines::Replicas;
use crate::backup_status::BackupStatus;
use crate::backup_violations::BackupViolations;
use crate::membership::ReconcilerStatus;
use crate::version::Raise;

/// The parts of a node that the routes use.
pub struct Admin {
    pub config: Config,
    pub node: Arc<Node>,
    pub replicas: Arc<Replicas>,
    pub reconciler: Arc<ReconcilerStatus>,
    pub raise: Arc<Raise>,
    pub violations: Arc<BackupViolations>,
    pub backups: Arc<BackupStatus>,
    pub scrubber: Arc<Scrubber>,
    /// State of the public API: authentication and request ids.
    pub api: AppState,
    pub context: Context,
    /// [`crate::payment_accounts::keys_fingerprint`] at the node's start.
    pub payment_keys: String,
}

impl Admin {
    /// Number of shards that events can use; 0 before the cluster is initialized.
    fn shards(&self) -> u16 {
        self.api.backend.router().map_or(0, |router| router.count())
    }
}

const ROUTES: &[Route<Arc<Admin>>] = &[
    read("/admin/status", || get(status::status)),
    read("/admin/digests", || get(verification::digests)),
    read("/admin/audit", || get(verification::replica)),
    read("/admin/archive", || get(verification::archive)),
    read("/admin/archive/audit", || get(verification::archived_file)),
    read("/admin/feed", || get(verification::feed)),
    read("/admin/payments", || get(payments::attempts)),
    read("/admin/payments/provider", || get(payments::provider)),
    read("/admin/payments/test-orders", || get(payments::test_orders)),
    write(Method::POST, "/admin/payments/decide", || post(suspensions::decide)),
    read("/admin/postings", || get(postings::list)),
    read("/admin/members", || get(members::show)),
    read("/admin/version", || get(version::show)),
    write(Method::POST, "/admin/version", || post(version::raise)),
    read("/admin/trail", || get(audit_log::show)),
    read("/admin/houses", || get(houses::list)),
    read("/admin/events/{id}/original", || get(rehearsal::original)),
    read("/admin/queues", || get(rehearsal::queues)),
    read("/admin/keys", || get(keys::list)),
    read("/admin/staff", || get(staff::list)),
    read("/admin/erased", || get(staff::erased)),
    write(Method::POST, "/admin/init", || post(init::init)),
    write(Method::POST, "/admin/members", || post(members::add)),
    write(Method::DELETE, "/admin/members/{node}", || delete(members::remove)),
    write(Method::POST, "/admin/members/{node}/drain", || post(members::drain)),
    write(Method::POST, "/admin/members/{node}/undrain", || post(members::undrain)),
    write(Method::POST, "/admin/members/{node}/address", || {
        post(members::set_address)
    }),
    write(Method::POST, "/admin/rebalance", || post(members::rebalance)),
    write(Method::POST, "/admin/shards", || post(members::add_shards)),
    read("/admin/repair", || get(repair::show)),
    write(Method::POST, "/admin/repair", || post(repair::begin)),
    write(Method::POST, "/admin/move-leader", || post(members::move_leader)),
    write(Method::POST, "/admin/reset-clock", || post(clock::reset)),
    read("/admin/scrub", || get(scrub::show)),
    write(Method::POST, "/admin/scrub", || post(scrub::start)),
    write(Method::POST, "/admin/check", || post(check::check)),
    write(Method::POST, "/admin/trust-replica", || post(check::trust)),
    write(Method::POST, "/admin/skip-entry", || post(skip_entry::skip)),
    write(Method::POST, "/admin/reconcile", || post(reconciliation::reconcile)),
    write(Method::POST, "/admin/skip-reconciliation", || {
        post(reconciliation::skip)
    }),
    write(Method::POST, "/admin/keys", || post(keys::create)),
    write(Method::POST, "/admin/gate/setups", || post(gate::set_up)),
    write(Method::POST, "/admin/events/{id}/archive", || post(events::archive)),
    write(Method::POST, "/admin/events/{id}/restore", || post(events::restore)),
    write(Method::POST, "/admin/staff", || post(staff::change)),
    write(Method::DELETE, "/admin/keys/{id}", || delete(key_revocation::revoke)),
];

/// Method, path and needed permission of every route, for tests.
pub fn table() -> Vec<(Method, &'static str, Permission)> {
    let routes = list(ROUTES).chain(list(backup::ROUTES));
    let routes = routes.chain(list(record::ROUTES));
    #[cfg(not(madsim))]
    let routes = routes.chain(list(page::ROUTES)).chain(list(debug::ROUTES));
    routes.collect()
}

/// All routes of the operators' listener.
pub fn router(admin: Admin) -> Router {
    let api = admin.api.clone();
    let config = admin.config.clone();
    let admin = Arc::new(admin);
    let router = checked_router(ROUTES, &api)
        .with_state(admin.clone())
        .merge(backup::router(admin.clone()))
        .merge(record::router(admin.clone()));
    #[cfg(not(madsim))]
    let router = router.merge(debug::router(&admin)).merge(page::router(admin.clone()));
    let router = router.layer(from_fn_with_state(admin, during_raise::refuse));
    with_checks(router, &config, api)
}

/// Adds what the operators' listener has in every role.
pub(crate) fn with_checks(router: Router, config: &Config, api: AppState) -> Router {
    let names = HostNames::new(config.admin_host_names());
    router
        .layer(from_fn_with_state((config.role, api.clone()), roles::refuse))
        .layer(from_fn_with_state((names, api.clone()), refuse_other_origins))
        // Probes and metrics are public, like on the public listener.
        .merge(api::admin_router(api))
}

/// A refusal with a code that only this listener uses. The middleware writes its document.
fn problem(status: StatusCode, error: &'static str, detail: String) -> Response {
    Problem::new(Code::new(status, error, error), detail).into_response()
}
