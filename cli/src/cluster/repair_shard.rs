//! `usher cluster repair-shard`: continues shards that have lost their voters, and reports what the repair has found.

use std::io::IsTerminal;
use std::process::ExitCode;
use std::time::Duration;

use ops::admin_client::AdminClient;
use server::admin::{RepairPlanView, RepairRequest, RepairView};
use tokio::time::{Instant, sleep};

use crate::{CliError, print_line};

const POLL_INTERVAL: Duration = Duration::from_millis(100);

#[derive(Debug, clap::Args)]
pub struct Args {
    /// A shard that has lost its majority. Name all of them. Without it, the findings of the latest repair are shown.
    #[arg(long = "shard", value_name = "NUMBER", value_delimiter = ',')]
    shards: Vec<u16>,
    /// Admin listener of any core node, as HOST:PORT.
    #[arg(long, default_value = "127.0.0.1:8091")]
    admin: String,
    /// Show which copy would be used, and change nothing.
    #[arg(long)]
    dry_run: bool,
    /// Do not ask for confirmation.
    #[arg(long)]
    yes: bool,
    /// Seconds to wait for the end of the repair, which continues afterwards.
    #[arg(long, value_name = "SECONDS", default_value_t = 300)]
    timeout: u32,
}

pub async fn run(mut args: Args) -> Result<ExitCode, CliError> {
    let client = AdminClient::new(&args.admin)?;
    args.shards.sort_unstable();
    args.shards.dedup();
    for shard in &args.shards {
        print_line(&describe(&request(&client, *shard, true).await?));
    }
    if !args.shards.is_empty() {
        print_line(
            "Later changes may be missing. Orders that other shards or the payment provider know of are completed or refunded.\n\
             The newest holds, transfers and scans can be lost without a trace.\n\
             Unreachable members can have these changes: first start those that still have their disks. The others must never run again.",
        );
        let RepairView { mut lost, .. } = client.get_json("/admin/repair").await?;
        lost.retain(|group| !args.shards.iter().any(|it| u32::from(*it) == *group));
        print_lost(&lost);
        if args.dry_run {
            return Ok(ExitCode::SUCCESS);
        }
        if !args.yes && !is_confirmed() {
            print_line("Nothing was changed. Answer \"yes\" in a terminal, or pass --yes.");
            return Ok(ExitCode::FAILURE);
        }
    }
    for shard in &args.shards {
        let RepairPlanView { generation, .. } = request(&client, *shard, false).await?;
        print_line(&format!("shard {shard} continues in generation {generation}"));
    }
    let seconds = if args.shards.is_empty() { 0 } else { args.timeout };
    report(&client, Duration::from_secs(seconds.into())).await
}

fn print_lost(shards: &[u32]) {
    for shard in shards {
        print_line(&format!(
            "WARNING: shard {shard} has no majority. No repair ends before it has one, or is repaired too."
        ));
    }
}

async fn request(client: &AdminClient, shard: u16, dry_run: bool) -> Result<RepairPlanView, CliError> {
    let request = serde_json::to_string(&RepairRequest { shard });
    let request = request.expect("a request is plain data");
    let path = format!("/admin/repair?dry_run={dry_run}");
    Ok(client.parse(&client.post(&path, &request).await?)?)
}

fn describe(plan: &RepairPlanView) -> String {
    let list = |nodes: &[u64]| {
        let nodes: Vec<String> = nodes.iter().map(u64::to_string).collect();
        if nodes.is_empty() {
            "none".to_owned()
        } else {
            nodes.join(", ")
        }
    };
    let sales = if plan.missing_cores.is_empty() {
        "continue, because every issued ticket is in the copy".to_owned()
    } else {
        format!(
            "WILL BE PAUSED, because tickets can be missing. Core nodes that are unreachable or have restarted: {}",
            list(&plan.missing_cores)
        )
    };
    format!(
        "shard {}:\n  best copy:    node {}, up to log entry {}, complete until {}\n  unreachable:  {}\n  new voters:   {}\n  its sales:    {sales}",
        plan.shard,
        plan.node,
        plan.entry,
        plan.complete_until,
        list(&plan.unreachable),
        list(&plan.voters)
    )
}

fn is_confirmed() -> bool {
    let (input, mut answer) = (std::io::stdin(), String::new());
    if !input.is_terminal() {
        return false;
    }
    print_line("Repair? This cannot be undone. [yes/no]");
    input.read_line(&mut answer).is_ok() && answer.trim() == "yes"
}

async fn report(client: &AdminClient, timeout: Duration) -> Result<ExitCode, CliError> {
    let end = Instant::now() + timeout;
    let repair = loop {
        let repair: RepairView = client.get_json("/admin/repair").await?;
        if !repair.is_running || Instant::now() >= end {
            break repair;
        }
        sleep(POLL_INTERVAL).await;
    };
    repair.findings.iter().for_each(|it| print_line(it));
    if repair.is_running {
        print_lost(&repair.lost);
    }
    if let Some(cause) = &repair.waits_for {
        print_line(&format!("The repair waits for: {cause}"));
    }
    print_line(&match (repair.is_running, repair.findings.len()) {
        (true, _) => "The repair is still running. It needs a leader in every shard, and the payment provider: see `usher cluster status`, \
                      and the log of the system group's leader."
            .to_owned(),
        (false, 0) if repair.generations.is_empty() => "No shard has been repaired.".to_owned(),
        (false, 0) => "The repair is complete, without findings.".to_owned(),
        (false, count) => format!("The repair is complete, with {count} findings: see docs/operators/lost-shard.md."),
    });
    Ok(if repair.is_running {
        ExitCode::FAILURE
    } else {
        ExitCode::SUCCESS
    })
}
