//! `PATCH /admin/events/{id}/sale`: lets operators run any sale, by the same rules as its organizer.

use std::sync::Arc;

use api::extract::Json;
use api_types::events::SaleAnswer;
use api_types::events::SaleRequest;
use api_types::problem::Problem;
use axum::Extension;
use axum::extract::{Path, State};
use back_office::phases::operator::change_sale;

use super::Page;
use crate::admin::access::Identity;

pub(super) async fn change(
    State(page): State<Arc<Page>>,
    Extension(identity): Extension<Identity>,
    Path(event): Path<String>,
    request: Result<Json<SaleRequest>, Problem>,
) -> Result<axum::Json<SaleAnswer>, Problem> {
    let Json(request) = request?;
    let entry = |action: &str, about: String| identity.audit_entry(action, about);
    // The route's permission is enough: no further check.
    let sale = change_sale(&page.admin.context, &event, &request, entry).await?;
    Ok(axum::Json(sale))
}
