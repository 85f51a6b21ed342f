//! The reads of `usher rehearse`.

use std::sync::Arc;

use api_types::problem::Problem;
use axum::Json;
use axum::extract::{Path, State};
use back_office::rehearsal::{self, BusyQueue, Original};

use super::Admin;

pub(super) async fn original(
    State(admin): State<Arc<Admin>>,
    Path(name): Path<String>,
) -> Result<Json<Original>, Problem> {
    rehearsal::original(&admin.context, &name).await.map(Json)
}

pub(super) async fn queues(State(admin): State<Arc<Admin>>) -> Result<Json<Vec<BusyQueue>>, Problem> {
    rehearsal::busy_queues(&admin.context).map(Json)
}
