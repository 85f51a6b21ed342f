//! Tests of the rules. One program, because each takes seconds to build.

mod archive;
mod changes;
mod cross_shard;
mod idempotency;
mod journal;
mod lossy_run;
mod model;
mod payments;
mod refund_reports;
mod replay;
mod script;
mod ticket_histories;
mod tours;
mod transactions;
