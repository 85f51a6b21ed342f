//! Long calculations that any client can request: searches, routes through halls, exports of plans, the reading of files.
//!
//! They run on threads of their own, a few at a time, so that the rest of the machine is left for holds and payments. Their pool
//! lets houses and callers take turns, so one that asks for many does not keep the others out.

use api_types::problem::{Code, Problem};

use super::pool::Pool;
use super::tenant::Tenant;
use crate::address_block::AddressBlock;
use crate::blocking;

/// A pool of threads, as one tenant uses it.
pub struct Calculations {
    pool: Pool,
    tenant: Tenant,
}

impl Calculations {
    pub fn new(pool: &Pool, tenant: Tenant) -> Self {
        let pool = pool.clone();
        Self { pool, tenant }
    }

    /// Runs `work` when it is the tenant's turn. `client` tells callers apart who have not signed in.
    ///
    /// # Errors
    /// `OVERLOADED` if too many calculations of this caller or house wait.
    pub async fn run<T: Send + 'static>(
        &self,
        client: Option<AddressBlock>,
        work: impl FnOnce() -> T + Send + 'static,
    ) -> Result<T, Problem> {
        let turn = self.pool.enter(self.tenant.or_client(client), 1).await?;
        let result = blocking::run(move || {
            // Kept to the end of the calculation, also if its request is dropped.
            let _turn = turn;
            work()
        });
        result
            .await
            .ok_or_else(|| Problem::new(Code::INTERNAL, "the calculation failed"))
    }
}

#[cfg(test)]
mod tests {
    use futures::FutureExt;

    use super::*;
    use crate::config::Limits;
    use crate::metrics::Metrics;
    use crate::pools::node::Pools;

    const PLACES_PER_CLIENT: usize = 8;

    impl Calculations {
        pub(crate) fn on_one_thread() -> Self {
            let pools = Pools::new(&Limits::default(), &Metrics::new());
            Self::new(&pools.imports, Tenant::default())
        }
    }

    fn client(number: u8) -> Option<AddressBlock> {
        Some(AddressBlock::of_network([10, 0, number, 1].into()))
    }

    /// Regression test: one client could request so many paths through a hall that the node stopped answering.
    #[tokio::test]
    async fn a_client_that_asks_for_much_is_refused_and_others_wait_their_turn() {
        let calculations = Calculations::on_one_thread();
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
        assert_eq!(other.await.expect("it is next"), 2);
        for asked in waiting {
            assert_eq!(asked.await.expect("it had a place"), 1);
        }
        assert_eq!(ask(1).await.expect("its places are free again"), 1);
    }
}
