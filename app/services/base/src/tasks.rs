//! Background tasks that continue after a request is answered. Their number is bounded, and they end with the
//! node.

use std::future::Future;
use std::sync::Arc;

use tokio::sync::{Semaphore, watch};

/// Owns its tasks: dropping it cancels them.
pub struct Tasks {
    slots: Arc<Semaphore>,
    cancel: watch::Sender<()>,
}

impl Tasks {
    pub fn new(tasks_max: usize) -> Self {
        Self {
            slots: Arc::new(Semaphore::new(tasks_max)),
            cancel: watch::channel(()).0,
        }
    }

    /// # Errors
    /// Returns `work` when too many tasks are running.
    pub fn spawn<F>(&self, work: F) -> Result<(), F>
    where
        F: Future<Output = ()> + Send + 'static,
    {
        let Ok(slot) = self.slots.clone().try_acquire_owned() else {
            return Err(work);
        };
        self.spawn_always(async move {
            work.await;
            drop(slot);
        });
        Ok(())
    }

    /// Starts a task however many are running. The caller has to bound the number of such tasks.
    pub fn spawn_always(&self, work: impl Future<Output = ()> + Send + 'static) {
        let mut cancelled = self.cancel.subscribe();
        tokio::spawn(async move {
            tokio::select! {
                biased;
                () = work => {}
                // Nothing is sent: this resolves when the sender is dropped.
                _ = cancelled.changed() => {}
            }
        });
    }
}
