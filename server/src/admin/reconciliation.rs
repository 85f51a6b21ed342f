//! Routes for the reconciliation of a restored cluster with its payment providers.
//!
//! `POST /admin/reconcile` lists or returns the payments of lost orders. `POST /admin/skip-reconciliation` allows refunds although a
//! provider's list of payments cannot be read.

use std::collections::BTreeMap;
use std::sync::Arc;

use after_sale::restore::{LostPayment, find_lost_payments};
use api_types::problem::Problem;
use axum::extract::{Query, State};
use axum::http::StatusCode;
use axum::response::{IntoResponse, Response};
use axum::{Extension, Json};
use catalogue::backend::read_catalogue;
use catalogue::restores::{RELEASE_RETURNS_ACTION, SKIP_ACTION};
use catalogue::{Catalogue, CatalogueCommand, text};
use serde::{Deserialize, Serialize};

use super::access::Identity;
use super::commit::commit;
use super::{Admin, problem};
use crate::{held_returns, repair_wait};

/// The status warnings about a repair or restore that has not ended.
pub(super) fn warnings(admin: &Admin) -> Vec<String> {
    let accounts = &admin.context.accounts;
    let names: Vec<&str> = accounts.iter().map(|it| it.name.as_str()).collect();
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
        if catalogue.returns_are_held() {
            warnings.push(held_returns::WARNING.to_owned());
        }
        warnings
    })
}

#[derive(Clone, Copy, Debug, Default, Deserialize)]
#[serde(deny_unknown_fields, default)]
pub(super) struct ReconcileOptions {
    /// Returns the payments. Otherwise nothing is changed.
    apply: bool,
}

/// Response of `POST /admin/reconcile`.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct LostPaymentsView {
    pub payments: Vec<LostPaymentView>,
    /// The reason for each account that cannot be read, and that no house had used at the time of the backup.
    pub unread_accounts: BTreeMap<String, String>,
    /// Whether returns still wait for a request with `apply`.
    pub are_held: bool,
}

#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct LostPaymentView {
    pub order: String,
    pub reference: String,
    /// What is left of the payment, in minor units.
    pub amount: u64,
    /// ISO 4217.
    pub currency: String,
    /// Whether a part was charged back, so that a person has to refund the rest at the provider.
    pub needs_review: bool,
}

pub(super) async fn reconcile(
    State(admin): State<Arc<Admin>>,
    Extension(identity): Extension<Identity>,
    Query(options): Query<ReconcileOptions>,
) -> Result<Response, Problem> {
    let context = &admin.context;
    let refused = |detail: String| problem(StatusCode::CONFLICT, "REFUSED", detail);
    if admin.config.origin_cluster_id() == admin.config.cluster_id {
        return Ok(refused(
            "this cluster was not restored or recovered".to_owned(),
        ));
    }
    // A closed shard would reject the returns.
    for shard in context.router()?.shards() {
        if context.read(shard, |it, _| it.closed_since().is_some())? {
            return Ok(refused(format!(
                "shard {shard} is being repaired; wait until that has ended"
            )));
        }
    }
    let lost = Box::pin(find_lost_payments(context)).await?;
    if options.apply {
        for payment in &lost.payments {
            Box::pin(payment.begin_return(context)).await?;
        }
        let about = format!("{} lost payments were found", lost.payments.len());
        let entry = identity.audit_entry(RELEASE_RETURNS_ACTION, about);
        let release = CatalogueCommand::HoldReturns { are_held: false };
        if let Err(error) = commit(&admin, &entry, &release).await {
            return Ok(error.response(|rejection| refused(rejection.to_string())));
        }
    }
    let view = |lost: &LostPayment| LostPaymentView {
        order: text::id(lost.order().0),
        reference: lost.payment().reference.to_string(),
        amount: lost.amount().0,
        currency: lost.payment().currency.clone(),
        needs_review: lost.needs_review(),
    };
    let view = LostPaymentsView {
        payments: lost.payments.iter().map(view).collect(),
        unread_accounts: lost.unread_accounts.into_iter().collect(),
        are_held: !options.apply && read_catalogue(&*context.backend, Catalogue::returns_are_held),
    };
    Ok(Json(view).into_response())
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
