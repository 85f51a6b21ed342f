//! A whole sale in one process: the HTTP API over real ledgers and a real catalogue, with a clock that tests
//! can move and a payment provider whose answers tests can choose.

pub mod backend;
mod backup;
pub mod blobs;
pub mod disputes;
pub mod gateway;
pub mod human_check;
mod placement;
mod purchases;
pub mod rebuilt;
pub mod server;

pub use backend::LocalBackend;
pub use backup::Backup;
pub use gateway::ScriptedGateway;
pub use placement::Placement;
pub use purchases::{best, best_in, order_id, order_path};
pub use server::TestServer;
