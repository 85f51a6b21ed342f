//! `usher cluster skip-entry`: makes a halted group go on without the entry that panics.

use std::process::ExitCode;

use crate::{CliError, print_line};
use ops::admin_client::AdminClient;
use server::admin::{SkipRequest, SkipView};

#[derive(Debug, clap::Args)]
pub struct Args {
    /// Number of the group: 0 is the system group, shards are from 1 on.
    #[arg(long)]
    group: u32,
    /// Index of the entry at which the group has halted, as `usher cluster status` shows it.
    #[arg(long, value_name = "INDEX")]
    entry: u64,
    /// Admin listener of any core node, as HOST:PORT.
    #[arg(long, default_value = "127.0.0.1:8091")]
    admin: String,
    /// Show whether it is possible, and change nothing.
    #[arg(long)]
    dry_run: bool,
    /// Skip an entry that may have been acknowledged. All orders and payments from this entry on can be lost.
    #[arg(long)]
    accept_loss: bool,
}

pub async fn run(args: Args) -> Result<ExitCode, CliError> {
    let Args { group, entry, .. } = args;
    let client = AdminClient::new(&args.admin)?;
    let request = serde_json::to_string(&SkipRequest { group, entry });
    let request = request.expect("a request is plain data");
    let path = format!(
        "/admin/skip-entry?dry_run={}&accept_loss={}",
        args.dry_run, args.accept_loss
    );
    let view: SkipView = client.parse(&client.post(&path, &request).await?)?;
    print_line(&match view.marker {
        Some(marker) => {
            format!("group {group} has skipped entries {entry} to {marker}, and goes on")
        }
        None => {
            format!("all replicas of group {group} have halted at entry {entry}: it can be skipped")
        }
    });
    Ok(ExitCode::SUCCESS)
}
