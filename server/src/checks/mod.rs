//! Checks that feed the list of the shop's problems ([`base::alarms`]). Each problem ends by itself after its remedy.

pub mod certificates;
pub mod clock;
mod files;
mod held_money;
pub(crate) mod mail_server;
mod payment_accounts;
pub(crate) mod probes;
pub mod sender_domain;

use std::sync::Arc;

use base::Context;
use raft_node::scrub::Scrubber;

use crate::background_task::BackgroundTask;
use crate::config::{Config, Role};

/// Tries in a row without an answer, after which a check is listed as one that could not run.
const UNANSWERED_MAX: u32 = 3;

/// Starts the checks that need neither a listener nor a mail server.
pub(crate) fn start(config: &Config, context: &Context, scrubber: &Arc<Scrubber>) -> Vec<BackgroundTask> {
    let alarms = &context.alarms;
    files::add(alarms, Arc::downgrade(scrubber));
    payment_accounts::add_signatures(alarms, context.metrics.payments.signatures.clone());
    let keys = payment_accounts::watch_keys(context.clone());
    let mut tasks = vec![BackgroundTask::spawn(keys)];
    if config.role == Role::Core {
        tasks.push(BackgroundTask::spawn(held_money::watch(context.clone())));
    }
    // The nodes of a cluster compare their clocks with each other.
    if let Some(reference) = clock::Reference::of(config).filter(|_| config.peers.len() == 1) {
        tasks.push(BackgroundTask::spawn(reference.watch(alarms.clone())));
    }
    tasks
}
