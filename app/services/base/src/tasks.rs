//! Background tasks that continue after a request is answered. Their number is bounded, and they end with the
//! node.

use std::collections::BTreeMap;
use std::future::Future;
use std::sync::{Arc, Mutex};

use tokio::sync::{Semaphore, watch};

/// Owns its tasks: dropping it cancels them.
pub struct Tasks {
    slots: Arc<Semaphore>,
    cancel: watch::Sender<()>,
    /// Dropping a sender cancels the task with its key.
    keyed: Mutex<BTreeMap<u128, watch::Sender<()>>>,
}

impl Tasks {
    pub fn new(tasks_max: usize) -> Self {
        Self {
            slots: Arc::new(Semaphore::new(tasks_max)),
            cancel: watch::channel(()).0,
            keyed: Mutex::default(),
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

    /// Starts a task, and cancels the one that has the same key. The caller has to bound the number of keys.
    pub fn spawn_replacing(&self, key: u128, work: impl Future<Output = ()> + Send + 'static) {
        let (sender, mut replaced) = watch::channel(());
        {
            let mut keyed = self.keyed.lock().expect("no holder of the lock panics");
            keyed.retain(|_, it| !it.is_closed());
            keyed.insert(key, sender);
        }
        self.spawn_always(async move {
            tokio::select! {
                biased;
                _ = replaced.changed() => {}
                () = work => {}
            }
        });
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
