//! `usher cluster reset-clock`: repairs the clocks of groups after a jump.

use std::process::ExitCode;

use crate::{CliError, print_line};
use ops::admin_client::AdminClient;
use server::admin::ClockResetView;

/// Sets the clocks of shards and of the system group to the time of the nodes, after a jump.
///
/// Correct the nodes' clocks first. Each group takes the time on which a majority of its voters agrees; groups
/// whose clock is right do not change. Holds, payments, waiting rooms and sessions go on with deadlines by the
/// corrected clock, and events that were archived too early are restored.
#[derive(Debug, clap::Args)]
pub struct Args {
    /// Only this group: 0 is the system group, the others are shards.
    #[arg(long)]
    group: Option<u32>,
    /// Only show the clocks.
    #[arg(long)]
    dry_run: bool,
    /// Admin listener of any core node.
    #[arg(long, default_value = "127.0.0.1:8091", value_name = "HOST:PORT")]
    admin: String,
    /// Print JSON.
    #[arg(long)]
    json: bool,
}

/// Exit code 1 if the clock of a group is wrong afterwards.
pub async fn run(args: Args) -> Result<ExitCode, CliError> {
    let client = AdminClient::new(&args.admin)?;
    let group = args.group.map_or(String::new(), |group| format!("&group={group}"));
    let path = format!("/admin/reset-clock?dry_run={}{group}", args.dry_run);
    let groups: Vec<ClockResetView> = client.parse(&client.post(&path, "").await?)?;
    if args.json {
        print_line(&serde_json::to_string(&groups).expect("plain data under plain keys"));
    } else {
        for view in &groups {
            print_line(&line(view, args.dry_run));
        }
    }
    Ok(if groups.iter().any(|view| view.is_wrong) {
        ExitCode::FAILURE
    } else {
        ExitCode::SUCCESS
    })
}

fn line(view: &ClockResetView, dry_run: bool) -> String {
    let (group, seconds) = (view.group, view.was_ahead_ms / 1_000);
    let state = match (dry_run, view.is_wrong) {
        (true, _) => return format!("group {group}: off by {seconds:+} s"),
        (false, true) => "still wrong, because no majority of its voters agrees on the time",
        (false, false) => "correct",
    };
    format!("group {group}: was off by {seconds:+} s; {state}")
}
