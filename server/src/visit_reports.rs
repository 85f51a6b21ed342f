//! The schedule on which a node reports the visits that it has counted.

use base::SaleContext;
use base::sources::REPORT_INTERVAL;

use crate::background_task::BackgroundTask;

pub(crate) fn spawn(context: SaleContext) -> BackgroundTask {
    BackgroundTask::spawn(async move {
        loop {
            tokio::time::sleep(REPORT_INTERVAL).await;
            context.report_visits().await;
        }
    })
}

/// Does not wait long, because the other nodes may have stopped too.
#[cfg(not(madsim))]
pub(crate) async fn send_last(context: &SaleContext) {
    let wait = std::time::Duration::from_secs(1);
    if tokio::time::timeout(wait, context.report_visits()).await.is_err() {
        tracing::warn!("the last visits were not reported");
    }
}
