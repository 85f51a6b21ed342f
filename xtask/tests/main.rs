//! Tests of the repository as a whole. One program, because each takes seconds to build.

mod alarms;
mod architecture;
mod ledger_hooks;
mod manifests;
mod manual_links;
mod replica_reads;
mod version;
