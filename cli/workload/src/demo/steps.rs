//! Lets buyers wait for the next step of an upgrade, so that orders which were opened before a step are paid after it.

use std::time::Duration;

use tokio::sync::watch;

/// The number of completed steps; `None` while nothing is upgraded.
#[derive(Debug)]
pub struct Steps(watch::Sender<Option<u32>>);

impl Default for Steps {
    fn default() -> Self {
        Self(watch::channel(None).0)
    }
}

impl Steps {
    pub fn begin(&self) {
        self.0.send_replace(Some(0));
    }

    pub fn complete_one(&self) {
        self.0.send_modify(|done| *done = done.map(|done| done + 1));
    }

    pub fn end(&self) {
        self.0.send_replace(None);
    }

    pub fn completed(&self) -> Option<u32> {
        *self.0.borrow()
    }

    /// Returns after the next step, at the end of the upgrade, or after `limit`. Returns at once if nothing is
    /// upgraded.
    pub async fn wait_for_next(&self, limit: Duration) {
        let mut changes = self.0.subscribe();
        if changes.borrow_and_update().is_some() {
            // The limit is no failure: then the order is paid before the step.
            let _ = tokio::time::timeout(limit, changes.changed()).await;
        }
    }
}
