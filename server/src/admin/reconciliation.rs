//! Routes for the reconciliation of a restored cluster with its payment providers.
//!
//! `POST /admin/reconcile` lists what was lost, or resumes the shop. `POST /admin/skip-reconciliation` allows refunds
//! although a provider's list of payments cannot be read.

use std::sync::Arc;

use after_sale::restore::{Resume, awaits_payments, losses, resume};
use api_types::problem::Problem;
use axum::extract::{Query, State};
use axum::http::StatusCode;
use axum::response::{IntoResponse, Response};
use axum::{Extension, Json};
use catalogue::backend::read_catalogue;
use catalogue::restores::{RELEASE_RETURNS_ACTION, SKIP_ACTION};
use catalogue::{Catalogue, CatalogueCommand};
use serde::{Deserialize, Serialize};

use super::access::Identity;
use super::commit::commit;
use super::{Admin, LossesView, problem};
use crate::{closed_shop, repair_wait};

/// The status warnings about a repair or restore that has not ended.
pub(super) fn warnings(admin: &Admin) -> Vec<String> {
    let accounts = &admin.context.accounts;
    let names: Vec<&str> = accounts.iter().map(|it| it.name.as_str()).collect();
    let awaits_payments = awaits_payments(&admin.context);
    read_catalogue(&*admin.context.backend, |catalogue| {
        let mut warnings = Vec::from_iter(repair_wait::cause(catalogue).map(|cause| {
            format!("a shard is being repaired, and sells nothing until that ends (usher cluster repair-shard). It waits for: {cause}")
        }));
        if catalogue.awaits_reconciliation() {
            let is_missing = |name: &&str| {
                accounts.may_have_been_used(name, catalogue.payment_accounts())
                    && !catalogue.is_account_reconciled(name)
            };
            let missing: Vec<&str> = names.into_iter().filter(is_missing).collect();
            warnings.push(format!(
                "refunds wait until the restored cluster is reconciled with its payment provider (accounts: {})",
                missing.join(", ")
            ));
        }
        if catalogue.is_closed() {
            warnings.push(closed_shop::WARNING.to_owned());
        }
        if awaits_payments {
            let warning = "sales are paused until the payments after the backup can be read (usher backup reconcile --admin HOST:PORT --apply)";
            warnings.push(warning.to_owned());
        }
        warnings
    })
}

#[derive(Clone, Copy, Debug, Default, Deserialize)]
#[serde(deny_unknown_fields, default)]
pub struct ReconcileOptions {
    /// Resumes the shop, and returns the lost payments. Otherwise nothing is changed.
    pub apply: bool,
    /// Also if the old shop seems to run, or a provider does not answer.
    pub force: bool,
}

impl From<ReconcileOptions> for Resume {
    fn from(ReconcileOptions { force, .. }: ReconcileOptions) -> Self {
        Self {
            force,
            accepts_unread: force,
            seen: None,
        }
    }
}

pub(super) async fn reconcile(
    State(admin): State<Arc<Admin>>,
    Extension(identity): Extension<Identity>,
    Query(options): Query<ReconcileOptions>,
) -> Result<Response, Problem> {
    let context = &admin.context;
    let refused = |detail: String| Ok(problem(StatusCode::CONFLICT, "REFUSED", detail));
    if admin.config.origin_cluster_id() == admin.config.cluster_id {
        return refused("this cluster was not restored or recovered".to_owned());
    }
    let losses = if options.apply {
        let by = identity.audit_entry(RELEASE_RETURNS_ACTION, "");
        let resumed = Box::pin(resume(context, by, options.into())).await?;
        if let Some(refusal) = resumed.refusal {
            return refused(refusal.to_string());
        }
        resumed.losses
    } else {
        Box::pin(losses(context)).await?
    };
    let is_closed = read_catalogue(&*context.backend, Catalogue::is_closed);
    Ok(Json(LossesView::new(&losses, is_closed)).into_response())
}

#[derive(Clone, Copy, Debug, Default, Deserialize)]
#[serde(deny_unknown_fields, default)]
pub(super) struct SkipOptions {
    accept_double_refunds: bool,
}

/// Response of `POST /admin/skip-reconciliation`.
#[derive(Clone, Copy, Debug, Serialize, Deserialize)]
pub struct ReconciliationSkipView {
    /// `false` if refunds were allowed already. Nothing has changed then.
    pub skipped: bool,
}

pub(super) async fn skip(
    State(admin): State<Arc<Admin>>,
    Extension(identity): Extension<Identity>,
    Query(options): Query<SkipOptions>,
) -> Response {
    let backend = &admin.context.backend;
    if !backend.awaits_reconciliation() {
        return Json(ReconciliationSkipView { skipped: false }).into_response();
    }
    let refused = |detail: String| problem(StatusCode::CONFLICT, "REFUSED", detail);
    if !options.accept_double_refunds {
        return refused(
            "without a reconciliation, money that was refunded or charged back after the backup can be returned a second time. \
             Confirm with --accept-double-refunds"
                .to_owned(),
        );
    }
    let about = "refunds and chargebacks after the cut may be missing";
    let entry = identity.audit_entry(SKIP_ACTION, about);
    if let Err(error) = commit(&admin, &entry, &CatalogueCommand::EndReconciliation).await {
        return error.response(|rejection| refused(rejection.to_string()));
    }
    tracing::warn!("an operator has skipped the reconciliation: {about}");
    Json(ReconciliationSkipView { skipped: true }).into_response()
}
