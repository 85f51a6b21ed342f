//! Long calculations that any client can request: searches, routes through halls, exports of plans, the reading of
//! files.
//!
//! They run on threads of their own, a few at a time, so that the rest of the machine is left for holds and payments.
//! Their pool lets houses and callers take turns, so one that asks for many does not keep the others out.

use api_types::problem::{Code, Problem};

use super::pool::ResourcePool;
use super::tenant::Tenant;
use crate::address_block::AddressBlock;
use crate::blocking;

/// A pool of threads, as one tenant uses it.
pub struct Calculations {
    pool: ResourcePool,
    tenant: Tenant,
}

impl Calculations {
    pub fn new(pool: &ResourcePool, tenant: Tenant) -> Self {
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
