//! Bounded pool for long calculations that any client can request: searches, routes through halls, exports of plans.
//!
//! They run on threads of their own, a few at a time, so that the rest of the machine is left for reserving and paying. Each
//! client can have a few of them waiting, so one that asks for many does not keep the others out.

use std::collections::HashMap;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

use api_types::problem::{Code, Problem};
use tokio::sync::Semaphore;

use crate::blocking;
use crate::clients::AddressBlock;

/// Calculations that wait or run.
const PLACES: usize = 64;

const PLACES_PER_CLIENT: usize = 8;

/// Of the machine's cores, one in this number calculates, but at least one.
const CORES_PER_CALCULATION: usize = 4;

pub struct Calculations {
    running: Arc<Semaphore>,
    /// Taken places by client.
    taken: Mutex<HashMap<Option<AddressBlock>, usize>>,
}

/// A place among those who wait or calculate, until it is dropped.
struct Place<'a> {
    taken: &'a Mutex<HashMap<Option<AddressBlock>, usize>>,
    client: Option<AddressBlock>,
}

impl Calculations {
    pub fn new() -> Self {
        let cores = std::thread::available_parallelism().map_or(1, usize::from);
        Self::with_running_max((cores / CORES_PER_CALCULATION).max(1))
    }

    fn with_running_max(max: usize) -> Self {
        Self {
            running: Arc::new(Semaphore::new(max)),
            taken: Mutex::default(),
        }
    }

    /// Runs `work` for a client; `None` stands for those whose address is not known.
    ///
    /// # Errors
    /// `OVERLOADED` if too many calculations wait, of this client or altogether.
    pub async fn run<T: Send + 'static>(
        &self,
        client: Option<AddressBlock>,
        work: impl FnOnce() -> T + Send + 'static,
    ) -> Result<T, Problem> {
        let _place = self.take_place(client)?;
        let slot = self.running.clone().acquire_owned().await;
        let slot = slot.expect("the semaphore is never closed");
        let result = blocking::run(move || {
            // Kept to the end of the calculation, also if nobody waits for the result any more.
            let _slot = slot;
            work()
        });
        result
            .await
            .ok_or_else(|| Problem::new(Code::INTERNAL, "the calculation failed"))
    }

    fn take_place(&self, client: Option<AddressBlock>) -> Result<Place<'_>, Problem> {
        let mut taken = lock(&self.taken);
        let own = taken.get(&client).copied().unwrap_or(0);
        let is_over = client.is_some() && own >= PLACES_PER_CLIENT;
        if is_over || taken.values().sum::<usize>() >= PLACES {
            let detail = "too many long requests are waiting; try again shortly";
            return Err(Problem::new(Code::OVERLOADED, detail));
        }
        taken.insert(client, own + 1);
        let taken = &self.taken;
        Ok(Place { taken, client })
    }
}

impl Drop for Place<'_> {
    fn drop(&mut self) {
        let mut taken = lock(self.taken);
        let own = taken.remove(&self.client).unwrap_or(0);
        if own > 1 {
            taken.insert(self.client, own - 1);
        }
    }
}

fn lock<T>(mutex: &Mutex<T>) -> MutexGuard<'_, T> {
    mutex.lock().unwrap_or_else(PoisonError::into_inner)
}

#[cfg(test)]
mod tests {
    use futures::FutureExt;

    use super::*;

    fn client(number: u8) -> Option<AddressBlock> {
        Some(AddressBlock::of_network([10, 0, number, 1].into()))
    }

    /// One client could ask for so many ways through a hall that the node answered nobody.
    #[tokio::test]
    async fn a_client_that_asks_for_much_is_refused_and_others_wait_their_turn() {
        let calculations = Calculations::with_running_max(1);
        let (finish, finished) = std::sync::mpsc::channel::<()>();
        let first = calculations.run(client(1), move || finished.recv().is_ok());
        let mut first = Box::pin(first);
        assert!(first.as_mut().now_or_never().is_none());

        let ask = |number| Box::pin(calculations.run(client(number), move || number));
        let mut waiting: Vec<_> = (1..PLACES_PER_CLIENT).map(|_| ask(1)).collect();
        for asked in &mut waiting {
            assert!(asked.as_mut().now_or_never().is_none());
        }
        let refused = ask(1).now_or_never().expect("it does not wait");
        let problem = refused.expect_err("it has no place left");
        assert_eq!(problem.code().error, "OVERLOADED");
        let mut other = ask(2);
        assert!(other.as_mut().now_or_never().is_none(), "it has a place");

        finish.send(()).expect("the calculation runs");
        assert!(first.await.expect("it had a place"));
        for asked in waiting {
            assert_eq!(asked.await.expect("it had a place"), 1);
        }
        assert_eq!(other.await.expect("it had a place"), 2);
        assert_eq!(ask(1).await.expect("its places are free again"), 1);
        assert!(lock(&calculations.taken).is_empty());
    }
}
