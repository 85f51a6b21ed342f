//! Tests of clusters and their storage. One program, because each takes seconds to build.

mod blobs;
mod certificates;
mod checks;
mod clocks;
mod failover;
mod halts;
mod log_limit;
mod lost_data;
mod membership;
mod node_health;
mod scrub;
mod snapshots;
mod spare_segments;
mod storage_refusals;
mod storage_suite;
mod storage_support;
mod three_nodes;
mod tls;
mod toy;
mod traced_requests;
mod versions;
mod wal_crash;
