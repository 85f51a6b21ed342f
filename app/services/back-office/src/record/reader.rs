//! The thread on which rows are made. There is one per node, so any number of exporters takes at most one core from the
//! sale.

use std::collections::BTreeMap;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

use api_types::problem::{Code, Problem};
use base::{Context, blocking};
use ledger::{EventId, OrderId};
use tokio::sync::Semaphore;

#[derive(Clone)]
pub struct Reader {
    pub context: Context,
    thread: Arc<Semaphore>,
    archived_orders: Arc<Mutex<BTreeMap<OrderId, EventId>>>,
}

impl Reader {
    pub fn new(context: Context) -> Self {
        Self {
            context,
            thread: Arc::new(Semaphore::new(1)),
            archived_orders: Arc::default(),
        }
    }

    /// Runs `work` when the thread is free.
    pub async fn run<T: Send + 'static>(
        &self,
        work: impl FnOnce(&Self) -> Result<T, Problem> + Send + 'static,
    ) -> Result<T, Problem> {
        let turn = self.thread.clone().acquire_owned().await;
        let (turn, reader) = (turn.expect("the semaphore is never closed"), self.clone());
        let result = blocking::run(move || {
            let _turn = turn;
            work(&reader)
        });
        let failed = || Problem::new(Code::INTERNAL, "the rows could not be read");
        result.await.ok_or_else(failed)?
    }

    /// Orders with a contact that were found in the archive. Contacts are compared often, and an order never changes
    /// its event.
    pub(super) fn archived_orders(&self) -> MutexGuard<'_, BTreeMap<OrderId, EventId>> {
        self.archived_orders.lock().unwrap_or_else(PoisonError::into_inner)
    }
}
