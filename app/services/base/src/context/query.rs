//! Queries of the node's read model.

use api_types::problem::{Code, Problem};

use crate::read_model::{History, HistoryError};
use crate::{Context, blocking};

/// Runs a query of the read model on a thread for blocking calls, with a deadline, because its disk may hang.
pub async fn query<T: Send + 'static>(
    context: &Context,
    run: impl FnOnce(&dyn History) -> Result<T, HistoryError> + Send + 'static,
) -> Result<T, Problem> {
    let not_ready = || Problem::new(Code::NOT_READY, "this node's history is not ready");
    let history = context.history.get().cloned().ok_or_else(not_ready)?;
    let result = blocking::run(move || run(&*history));
    match tokio::time::timeout(context.config.limits.deadline, result).await {
        Ok(Some(Ok(result))) => Ok(result),
        Ok(Some(Err(_)) | None) | Err(_) => Err(not_ready()),
    }
}
