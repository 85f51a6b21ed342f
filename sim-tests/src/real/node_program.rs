//! The program `usher-on-test-disk`, which the nodes of process tests run.

use std::ffi::OsString;
use std::process::ExitCode;
use std::sync::Arc;

use clap::Parser;
use raft_node::platform::Platform;
use test_disks::volatile_cache_disk::{CacheMode, VolatileCacheDisk};

#[derive(Parser)]
enum Command {
    Start {
        #[command(flatten)]
        start: cli::start::Args,
        /// `lose-unsynced[:SEED]` or `ignore-syncs:SEED`; see [`CacheMode`].
        #[arg(long)]
        disk: CacheMode,
    },
    #[command(external_subcommand)]
    Other(#[expect(dead_code, reason = "`cli::main` parses the arguments again")] Vec<OsString>),
}

pub fn main() -> ExitCode {
    let Command::Start { start, disk } = Command::parse() else {
        return cli::main();
    };
    let on_test_disk = |platform: Platform| Platform {
        disk: Arc::new(VolatileCacheDisk::new(platform.disk.clone(), disk)),
        ..platform
    };
    cli::run_to_exit(cli::start::run_on(start, on_test_disk))
}
