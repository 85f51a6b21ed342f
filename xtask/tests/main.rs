//! Tests of the repository as a whole. One program, because each takes seconds to build.

mod alarms;
mod architecture;
mod comment_width;
mod ledger_hooks;
mod ledger_lists;
mod manifests;
mod manual_links;
mod replica_reads;
mod scripts;
mod tiers;
mod version;
