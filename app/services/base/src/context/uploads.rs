//! The memory budget for reading uploaded files (ADR 0126).
//!
//! A small file can expand a hundredfold. A node therefore reads one file at a time, and keeps the results of only a
//! few. Each reader has to bound its own memory; `docs/reference/limits.md` has the figures.

use api_types::problem::Problem;

use super::SaleContext;
use crate::address_block::AddressBlock;
use crate::pools::{Calculations, Permit};

/// A unit of the pool `uploads`. It has to last as long as the result of [`Self::read`] is in memory.
pub struct UploadPermit {
    _permit: Permit,
    imports: Calculations,
    client: Option<AddressBlock>,
}

impl SaleContext {
    /// Waits until the tenant may read a file. `client` tells callers apart who have not signed in.
    ///
    /// # Errors
    /// `OVERLOADED` if too many files wait.
    pub async fn admit_upload(&self, client: Option<AddressBlock>) -> Result<UploadPermit, Problem> {
        Ok(UploadPermit {
            _permit: self.pools.uploads.enter(self.tenant, 1).await?,
            imports: Calculations::new(&self.pools.imports, self.tenant),
            client,
        })
    }
}

impl UploadPermit {
    /// Runs `read` on the pool `imports`, where it does not delay the requests of buyers.
    ///
    /// # Errors
    /// `OVERLOADED` if too many files wait.
    pub async fn read<T: Send + 'static>(&self, read: impl FnOnce() -> T + Send + 'static) -> Result<T, Problem> {
        self.imports.run(self.client, read).await
    }
}
