//! `usher cluster scrub`: has a node read back its stored files, and prints the report.

use std::process::ExitCode;
use std::time::Duration;

use ops::admin_client::AdminClient;
use server::admin::ScrubView;

use crate::{CliError, print_line};

const PATH: &str = "/admin/scrub";
const POLL_INTERVAL: Duration = Duration::from_millis(250);

#[derive(Debug, clap::Args)]
pub struct Args {
    /// Only show the report of the running or last pass.
    #[arg(long)]
    status: bool,
    /// Admin listener of the node.
    #[arg(long, default_value = "127.0.0.1:8091", value_name = "HOST:PORT")]
    admin: String,
    /// Print JSON.
    #[arg(long)]
    json: bool,
}

pub async fn run(args: Args) -> Result<ExitCode, CliError> {
    let client = AdminClient::new(&args.admin)?;
    if !args.status {
        client.post(PATH, "").await?;
    }
    let kinds = loop {
        let kinds: Vec<ScrubView> = client.get_json(PATH).await?;
        if args.status || !kinds.iter().any(|kind| kind.is_running) {
            break kinds;
        }
        tokio::time::sleep(POLL_INTERVAL).await;
    };
    if args.json {
        print_line(&serde_json::to_string(&kinds).expect("plain data under plain keys"));
    } else {
        kinds.iter().for_each(print);
    }
    let has_failed = |kind: &ScrubView| kind.error.is_some() || !kind.unrepaired.is_empty();
    Ok(if kinds.iter().any(has_failed) {
        ExitCode::FAILURE
    } else {
        ExitCode::SUCCESS
    })
}

fn print(view: &ScrubView) {
    let finished = view.finished_at_ms.and_then(|ms| {
        let ms = i64::try_from(ms).ok()?;
        jiff::Timestamp::from_millisecond(ms).ok()
    });
    let state = match (&view.error, finished) {
        _ if view.is_running => "running".to_owned(),
        (Some(error), _) => format!("failed: {error}"),
        (None, Some(at)) => format!("finished at {at:.0}"),
        (None, None) => "not started".to_owned(),
    };
    let mib = view.bytes as f64 / f64::from(1 << 20);
    print_line(&format!(
        "{:<14}{:>7} files{:>11.1} MiB  {state}",
        view.kind, view.files, mib
    ));
    for file in &view.repaired {
        print_line(&format!("  repaired: {file}"));
    }
    for (file, reason) in &view.unrepaired {
        print_line(&format!("  NOT REPAIRED: {file}: {reason}"));
    }
}
