//! What a restored node can find out about the shop from which its backup came.

use futures::future::BoxFuture;
use ledger::Timestamp;

pub trait OldShop: Send + Sync + 'static {
    /// When this node's data directory was restored; `None` if that is not known.
    fn restored_at(&self) -> Option<Timestamp>;

    /// The address at which another cluster with the same origin answers now.
    fn answers_at(&self) -> BoxFuture<'_, Option<String>>;
}
