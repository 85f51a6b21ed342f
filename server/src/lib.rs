//! The node process: composition of consensus, state machines, the HTTP API and the operators' API.
//!
//! [`run`] starts a node on this machine. The simulator starts the same node with [`run_with`], over a
//! simulated platform and payment provider; modules that need real sockets or files are excluded there
//! (`cfg(madsim)`).

#[cfg(not(madsim))]
pub mod acme;
pub mod admin;
mod alarm_reporter;
#[cfg(all(test, not(madsim)))]
mod answering_server;
#[cfg(not(madsim))]
mod apple_push;
pub mod archive_index;
pub mod archive_view;
mod audit_records;
#[cfg(not(madsim))]
mod authorities;
pub mod backend;
mod background_task;
pub mod backup_status;
pub mod backup_violations;
#[cfg(not(madsim))]
mod beacon_client;
pub mod blobs;
#[cfg(not(madsim))]
pub mod checks;
#[cfg(not(madsim))]
pub mod clock_watch;
pub mod closed_shop;
pub mod config;
#[cfg(not(madsim))]
pub mod durable_file;
#[cfg(not(madsim))]
mod erasure_purge;
#[cfg(not(madsim))]
mod exposure;
mod feed;
mod front;
#[cfg(not(madsim))]
mod google_wallet;
#[cfg(not(madsim))]
mod http_server;
mod incident_reports;
// Private, so that a task which `run` does not start is reported as dead code.
mod leader_tasks;
pub mod ledgers;
#[cfg(not(madsim))]
mod listeners;
pub mod machines;
pub mod membership;
#[cfg(not(madsim))]
pub mod metric_rates;
mod metrics;
mod node_config;
mod node_identity;
#[cfg(not(madsim))]
pub mod old_shop;
pub mod origin_cluster;
#[cfg(not(madsim))]
mod os_setup;
#[cfg(not(madsim))]
pub mod payment_accounts;
mod planted_panic;
#[cfg(not(madsim))]
pub mod process_limits;
pub mod providers;
mod public_api;
pub mod read_model;
pub mod readiness;
#[cfg(not(madsim))]
pub mod recent_log;
mod refund_check;
mod repair_wait;
mod repeated_proposal;
pub mod root_secret;
mod routes;
mod run;
#[cfg(not(madsim))]
pub mod secret_fingerprint;
#[cfg(not(madsim))]
mod sent_answers;
#[cfg(not(madsim))]
mod serve;
mod service_url;
mod service_watch;
#[cfg(not(madsim))]
pub mod settings;
mod shared_settings;
pub mod shared_state;
#[cfg(not(madsim))]
mod site_verify;
pub mod snapshot_header;
#[cfg(all(test, not(madsim)))]
mod snapshot_memory;
mod start_checks;
#[cfg(not(madsim))]
pub mod telemetry;
#[cfg(not(madsim))]
pub mod texts;
#[cfg(not(madsim))]
mod tls;
pub mod verification_view;
pub mod version;
mod visit_reports;
#[cfg(not(madsim))]
mod wallet_keys;
#[cfg(not(madsim))]
mod webhook_client;

#[cfg(not(madsim))]
pub use front::serve_front;
pub use front::{Front, FrontPlatform};
#[cfg(not(madsim))]
pub use http_server::{ListenError, PendingRequests, PublicTls, RouterListener};
pub use node_config::{Instruments, StepObserver, Tune, WrapMachine};
pub use planted_panic::PlantedPanic;
pub use run::{RunError, Server, run_with};
#[cfg(not(madsim))]
pub use run::{check_settings, refusals, run, run_with_panic};
#[cfg(not(madsim))]
pub use serve::{LastStep, ServerState};
#[cfg(not(madsim))]
pub use tls::{OPERATOR, READER, peer_tls};
